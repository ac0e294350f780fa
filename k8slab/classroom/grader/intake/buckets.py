"""Binary file access to Amazon S3, Google Cloud Storage and Azure Blob Storage, with the libraries of papermill's
extras.

papermill's own handlers are made for notebooks: they decode every file as UTF-8 and change its line endings.
"""

from __future__ import annotations

import mimetypes
import re
from collections.abc import Iterator
from datetime import datetime
from importlib import import_module
from pathlib import Path
from typing import Any, NamedTuple, Protocol

from k8slab.errors import K8sLabError

_AZURE = re.compile(r"abs://(?P<host>\w+\.blob\.core\.windows\.net)/(?P<box>[^/?]+)(?P<key>[^?]*)\??(?P<token>.*)")
#: Only Python's built-in media types, because the Windows registry may map CSV files to Excel.
_TYPES = mimetypes.MimeTypes()


class Stored(NamedTuple):
    """A file in a bucket: its full key, and its modification time in Unix seconds (0 if unknown)."""

    key: str
    changed: float


class Bucket(Protocol):
    """A location in cloud storage. ``key`` is the file or folder in its URL, without leading or trailing slashes."""

    key: str

    def files(self) -> Iterator[Stored]:
        """Yield the file at ``key`` or all files below it. Other files with the same prefix may be included."""

    def read(self, key: str, path: Path) -> None:
        """Download a file."""

    def write(self, key: str, path: Path) -> None:
        """Upload a file."""


class S3:
    """An Amazon S3 location, ``s3://BUCKET/KEY``. It uses the same credentials and endpoint as papermill."""

    def __init__(self, address: str) -> None:
        from papermill import iorw

        self._client = iorw.S3().s3.meta.client
        self._bucket, self.key = _split(address)

    def files(self) -> Iterator[Stored]:
        """Yield all files whose names start with the key."""
        for page in self._client.get_paginator("list_objects_v2").paginate(Bucket=self._bucket, Prefix=self.key):
            yield from (Stored(one["Key"], _seconds(one.get("LastModified"))) for one in page.get("Contents", ()))

    def read(self, key: str, path: Path) -> None:
        """Download a file."""
        with path.open("wb") as file:
            self._client.download_fileobj(self._bucket, key, file)

    def write(self, key: str, path: Path) -> None:
        """Upload a file and give the bucket's owner full control of it, as papermill does."""
        options = {"ACL": "bucket-owner-full-control", "ContentType": content_type(path)}
        self._client.put_object(Bucket=self._bucket, Key=key, Body=path.read_bytes(), **options)


class Google:
    """A Google Cloud Storage location, ``gs://BUCKET/KEY``."""

    def __init__(self, address: str) -> None:
        from papermill import iorw

        self._system = iorw.GCSFileSystem()
        self._bucket, self.key = _split(address)

    def files(self) -> Iterator[Stored]:
        """Yield the file at the key, or all files below that folder."""
        for name, about in self._system.find(f"{self._bucket}/{self.key}", detail=True).items():
            if about["type"] == "file":
                yield Stored(name.lstrip("/").partition("/")[2], _seconds(about.get("mtime")))

    def read(self, key: str, path: Path) -> None:
        """Download a file."""
        path.write_bytes(self._system.cat_file(f"{self._bucket}/{key}"))

    def write(self, key: str, path: Path) -> None:
        """Upload a file."""
        self._system.pipe_file(f"{self._bucket}/{key}", path.read_bytes(), content_type=content_type(path))


class Azure:
    """An Azure Blob Storage location, ``abs://ACCOUNT.blob.core.windows.net/CONTAINER/KEY?TOKEN``.

    Without a token, the credentials come from the environment.
    """

    def __init__(self, address: str) -> None:
        from papermill import iorw

        iorw.AzureBlobStore()  # If the Azure extra is missing, this raises an error that names it.
        found = _AZURE.fullmatch(address)
        if found is None:
            raise K8sLabError(
                "an Azure Storage address has the form abs://ACCOUNT.blob.core.windows.net/CONTAINER/FOLDER"
            )
        credential = found["token"] or import_module("azure.identity").EnvironmentCredential()
        connect = import_module("azure.storage.blob").ContainerClient
        self._container = connect(f"https://{found['host']}", found["box"], credential=credential)
        self.key = found["key"].strip("/")

    def files(self) -> Iterator[Stored]:
        """Yield all files whose names start with the key."""
        for blob in self._container.list_blobs(name_starts_with=self.key or None):
            yield Stored(blob.name, _seconds(blob.last_modified))

    def read(self, key: str, path: Path) -> None:
        """Download a file."""
        with path.open("wb") as file:
            self._container.download_blob(key).readinto(file)

    def write(self, key: str, path: Path) -> None:
        """Upload a file."""
        settings = import_module("azure.storage.blob").ContentSettings(content_type=content_type(path))
        self._container.upload_blob(key, path.read_bytes(), overwrite=True, content_settings=settings)


def content_type(path: Path) -> str:
    """Return the media type of a file, so that a browser shows a page instead of downloading it."""
    if path.suffix == ".ipynb":
        return "application/x-ipynb+json"
    found = _TYPES.guess_type(path.name)[0] or "application/octet-stream"
    return f"{found}; charset=utf-8" if found.startswith("text/") else found


def _split(address: str) -> tuple[str, str]:
    bucket, _, key = address.partition("://")[2].partition("/")
    return bucket, key.strip("/")


def _seconds(moment: Any) -> float:
    return moment.timestamp() if isinstance(moment, datetime) else 0.0
