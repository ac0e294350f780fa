"""The contents manager of JupyterLab under ``k8slab lab``, named in ``settings/jupyter_server_config.json``.

Jupyter's own one rewrites a file in place, so a crash or a full disk can cut a notebook off. This one renames a
complete file over it, but only where nobody can tell the difference. In all other cases, Jupyter's code runs.
"""

from __future__ import annotations

import errno
import io
import os
import stat
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from functools import cached_property
from pathlib import Path
from typing import IO, Any

from jupyter_server.services.contents.filecheckpoints import AsyncFileCheckpoints
from jupyter_server.services.contents.largefilemanager import AsyncLargeFileManager
from tornado.web import HTTPError
from traitlets import default

from k8slab.base import storage
from k8slab.base.storage import files

#: The numbers that JupyterLab gives to the chunks of an upload.
FIRST_CHUNK, LAST_CHUNK = 1, -1


def _is_replaceable(path: Path) -> bool:
    """Return whether a new file can take the place of a real path, with the same owner, group and names."""
    if not os.access(path.parent, os.W_OK):
        return False
    if not os.path.exists(path):
        return not os.path.islink(path)
    found = path.stat()
    if not stat.S_ISREG(found.st_mode) or found.st_nlink > 1 or os.path.ismount(path) or not os.access(path, os.W_OK):
        return False
    if os.name == "nt" or os.geteuid() == 0:
        return True
    return found.st_uid == os.geteuid() and found.st_gid in (os.getegid(), *os.getgroups())


@contextmanager
def _unless_rename_is_refused() -> Iterator[None]:
    """Ignore the error for a file that can be written only in place: a bind mount, or an open file on Windows."""
    try:
        yield
    except OSError as error:
        if error.errno != errno.EBUSY and not isinstance(error, PermissionError):
            raise


class AtomicCheckpoints(AsyncFileCheckpoints):
    """Checkpoints that are created and restored atomically."""

    async def _copy(self, src: str, dest: str) -> None:
        target = files.real_path(Path(dest))
        if _is_replaceable(target):
            with _unless_rename_is_refused(), files.temporary_file(target, b"", sync=False) as temporary:
                await super()._copy(src, str(temporary))
                files.flush(temporary)
                return storage.rename(temporary, target)
        return await super()._copy(src, dest)


class AtomicContentsManager(AsyncLargeFileManager):
    """A contents manager that replaces files atomically.

    If another program has changed a file since this server opened or saved it, a save keeps that program's version as
    ``NAME.conflict.ipynb``.
    """

    @default("checkpoints_class")
    def _checkpoints_class_default(self) -> type[AtomicCheckpoints]:
        return AtomicCheckpoints

    @cached_property
    def _opened(self) -> dict[Path, storage.WorkFile]:
        """The files that this server has opened, by real path, because a link may later lead elsewhere."""
        return {}

    def _real_path(self, path: str) -> Path:
        return files.real_path(Path(self._get_os_path(path.strip("/"))))

    def _remember(self, target: Path) -> storage.WorkFile:
        """Take a file's current content as the version that the next save may replace."""
        file = self._opened[target] = storage.WorkFile(target)
        with suppress(OSError):
            if target.is_file():
                file.read()
        return file

    async def get(self, path: str, content: bool = True, *args: object, **options: object) -> Any:
        """Return the model of a file or a directory, and remember the version of a file whose content is sent."""
        if content and os.path.isfile(target := self._real_path(path)):
            self._remember(target)
        return await super().get(path, content, *args, **options)

    async def rename_file(self, old_path: str, new_path: str) -> None:
        """Rename a file or a directory. Its files stay open under their new names."""
        old = self._real_path(old_path)
        await super().rename_file(old_path, new_path)
        new = self._real_path(new_path)
        moved = [new / one.relative_to(old) for one in self._opened if one.is_relative_to(old)]
        for one in [one for one in self._opened if one.is_relative_to(old) or one.is_relative_to(new)]:
            del self._opened[one]
        for one in moved:
            self._remember(one)

    async def restore_checkpoint(self, checkpoint_id: str, path: str) -> None:
        """Restore a checkpoint, which is no change by another program."""
        await super().restore_checkpoint(checkpoint_id, path)
        self._remember(self._real_path(path))

    async def save(self, model: dict[str, Any], path: str = "") -> Any:
        """Save a file. An upload in chunks replaces an existing file only when its last chunk has arrived."""
        target, chunk = self._real_path(path), model.get("chunk")
        upload = files.temporary_name(target.parent, target.name)
        if chunk == FIRST_CHUNK:
            files.remove(upload)
            is_staged = self.use_atomic_writing and os.path.isfile(target) and _is_replaceable(target)
        else:
            is_staged = chunk is not None and os.path.isfile(upload)
        if is_staged and model.get("type") == "file" and "content" in model:
            saved = await self._save_chunk(model, path.strip("/"), upload, target)
        else:
            saved = await super().save(model, path)
        if chunk is None:
            self._remember(target)  # A post-save hook may have changed the file.
        else:
            self._opened.pop(target, None)
        return saved

    async def _save_chunk(self, model: dict[str, Any], path: str, upload: Path, target: Path) -> Any:
        await self.get(path, content=False)  # This refuses a hidden file before anything is written.
        try:
            if model["chunk"] == FIRST_CHUNK:
                self.run_pre_save_hooks(model=model, path=path)
                storage.write(upload, b"", private=True, sync=False)
            await self._save_large_file(str(upload), model["content"], model.get("format"))
            if model["chunk"] == LAST_CHUNK:
                files.copy_permissions(target, upload)
                files.flush(upload)
                await self._finish_upload(upload, target)
        except OSError as error:
            files.remove(upload)
            raise HTTPError(500, "Cannot upload %s: %s", path, error.strerror) from error
        saved = await self.get(path, content=False)
        if model["chunk"] == LAST_CHUNK:
            self.run_post_save_hooks(model=saved, os_path=self._get_os_path(path))
        self.emit(data={"action": "save", "path": path})
        return saved

    async def _finish_upload(self, upload: Path, target: Path) -> None:
        with _unless_rename_is_refused():
            return storage.rename(upload, target)
        await self._copy(str(upload), str(target))
        return files.remove(upload)

    @contextmanager
    def atomic_writing(self, os_path: str, text: bool = True, **options: object) -> Iterator[IO[Any]]:
        """Yield a file object whose content replaces a file afterwards."""
        buffer = io.StringIO() if text else io.BytesIO()
        yield buffer
        value, target = buffer.getvalue(), files.real_path(Path(os_path))
        if self.use_atomic_writing and _is_replaceable(target):
            with _unless_rename_is_refused():
                known = self._opened.get(target) or self._remember(target)
                if copy := known.overwrite(value.encode() if isinstance(value, str) else value):
                    self.log.warning("Another program had changed %s. Its version is kept as %s.", target, copy.name)
                return
        with super().atomic_writing(os_path, text=text, **options) as file:
            file.write(value)
