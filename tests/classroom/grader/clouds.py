"""What the libraries of three storages answer, from files in memory. Each has the calls that `buckets.py` makes."""

import sys
from datetime import UTC, datetime
from types import SimpleNamespace

import papermill.iorw

STORED = datetime(2026, 3, 1, 12, tzinfo=UTC)
TOKEN = "sv=2026-02-06&sig=c2VjcmV0"
#: The content type of each uploaded file.
TYPES = {}


def _store(files, key, data, content_type):
    files[key], TYPES[key] = data, content_type


def amazon(monkeypatch, files):
    def pages(Bucket, Prefix):
        found = [{"Key": key, "LastModified": STORED} for key in sorted(files) if key.startswith(Prefix)]
        return [{"Contents": found[:2]}, {"Contents": found[2:]}] if found else [{}]

    client = SimpleNamespace(
        get_paginator=lambda name: SimpleNamespace(paginate=pages),
        download_fileobj=lambda bucket, key, file: file.write(files[key]),
        put_object=lambda **given: _store(files, given["Key"], given["Body"], given["ContentType"]),
    )
    made = SimpleNamespace(s3=SimpleNamespace(meta=SimpleNamespace(client=client)))
    monkeypatch.setattr(papermill.iorw, "S3", lambda: made)
    return "s3://class/{}"


def google(monkeypatch, files):
    def find(path, detail):
        names = (f"class/{key}" for key in sorted(files))
        below = [name for name in names if name == path or name.startswith(path.rstrip("/") + "/")]
        return {name: {"type": "file", "mtime": STORED} for name in below}

    made = SimpleNamespace(
        find=find,
        cat_file=lambda path: files[path.removeprefix("class/")],
        pipe_file=lambda path, data, content_type: _store(files, path.removeprefix("class/"), data, content_type),
    )
    monkeypatch.setattr(papermill.iorw, "GCSFileSystem", lambda: made)
    return "gs://class/{}"


def azure(monkeypatch, files):
    def blobs(name_starts_with):
        keys = [key for key in sorted(files) if key.startswith(name_starts_with or "")]
        return [SimpleNamespace(name=key, last_modified=STORED) for key in keys]

    def connect(url, container, credential):
        if (url, container, credential) != ("https://school.blob.core.windows.net", "class", TOKEN):
            raise PermissionError(f"Server failed to authenticate {url}/{container}?{credential}\nRequestId:1")
        return SimpleNamespace(
            list_blobs=blobs,
            download_blob=lambda key: SimpleNamespace(readinto=lambda file: file.write(files[key])),
            upload_blob=lambda key, data, overwrite, content_settings: _store(files, key, data, content_settings),
        )

    monkeypatch.setattr(papermill.iorw, "AzureBlobStore", object)
    monkeypatch.setitem(
        sys.modules,
        "azure.storage.blob",
        SimpleNamespace(ContainerClient=connect, ContentSettings=lambda content_type: content_type),
    )
    return "abs://school.blob.core.windows.net/class/{}?" + TOKEN


def texts(monkeypatch, files):
    """A handler that somebody has registered with papermill; it lists paths, as that of HDFS does."""

    def key(address):
        return address.removeprefix("own://class/")

    def listdir(address):
        below = {name.removeprefix(key(address)).partition("/")[0] for name in files if name.startswith(key(address))}
        return [f"class/{key(address)}{name}" for name in sorted(below)]

    made = SimpleNamespace(
        listdir=listdir,
        read=lambda address: files[key(address)].decode(),
        write=lambda text, address: files.update({key(address): text.encode()}),
    )
    known = papermill.iorw.papermill_io
    monkeypatch.setattr(known, "_handlers", [("own://", made), *known._handlers])
    return "own://class/{}"
