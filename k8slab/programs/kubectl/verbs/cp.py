"""kubectl cp, which runs `tar` in the container as the real one does."""

from __future__ import annotations

import io
import posixpath
import tarfile
from collections.abc import Callable, Iterator
from typing import Any, NamedTuple

from k8slab.programs.kubectl.command import Command
from k8slab.programs.kubectl.disk import Disk
from k8slab.programs.kubectl.failure import CommandError, StoppedWaiting, system_reason
from k8slab.programs.kubectl.flags import boolean, integer
from k8slab.programs.kubectl.sessions import STREAMS, check, open_session
from k8slab.programs.kubectl.verbs.logs import container_of
from k8slab.programs.kubectl.waiting import Steps, is_live


class Place(NamedTuple):
    """The source or destination of a copy. `pod` is empty for a local file."""

    namespace: str
    pod: str
    path: str


def run(inv: Any) -> Steps[None]:
    """Copy files to or from a container."""
    if len(inv.args) != 2:
        raise CommandError("source and destination are required")
    if is_live(inv):
        inv.session.streams_output = False  # The archive passes through the output.
    source, target = (_place(inv, word) for word in inv.args)
    if source.pod and target.pod:
        raise CommandError("one of src or dest must be a local file specification")
    if not source.path or not target.path:
        raise CommandError("filepath can not be empty")
    if target.pod:
        yield from _copy_to(inv, source.path, target)
    elif source.pod:
        yield from _copy_from(inv, source, target.path)
    else:
        raise CommandError("one of src or dest must be a remote file specification")


def _place(inv: Any, word: str) -> Place:
    before, colon, path = word.partition(":")
    if not colon or before.startswith((".", "/")):
        return Place("", "", word)
    namespace, slash, pod = before.rpartition("/")
    if "/" in namespace or not pod:
        raise CommandError(f"illegal character: {word}" if "/" in namespace else "pod name is empty")
    return Place(namespace if slash else inv.namespace, pod, path)


def _copy_to(inv: Any, path: str, target: Place) -> Steps[None]:
    files = {}
    for below in _files(inv.disk, path, "") if inv.disk.is_directory(path) else [""]:
        try:
            files[below] = b"" if below[-1:] == "/" else inv.read_bytes(path.rstrip("/") + below)
        except PermissionError as error:
            raise CommandError(f"open {path.rstrip('/')}{below}: {system_reason(error)}") from None
        except OSError:
            raise CommandError(f"{path} doesn't exist in local filesystem") from None
    folder, _, name = target.path.rstrip("/").rpartition("/")
    if (yield from _is_folder(inv, target)):
        folder, name = target.path.rstrip("/"), "." if path.endswith("/.") else path.rstrip("/").rsplit("/", 1)[-1]
    archive = io.BytesIO()
    with tarfile.open(fileobj=archive, mode="w") as tar:
        for below, data in files.items():
            member = tarfile.TarInfo(name + below)
            member.size, member.mode = len(data), inv.disk.mode(path.rstrip("/") + below)
            if below[-1:] == "/":
                member.type, member.mode = tarfile.DIRTYPE, 0o755
            tar.addfile(member, io.BytesIO(data))
    command = ["tar", "-xmf", "-", "-C", folder or ("/" if target.path.startswith("/") else ".")]
    check((yield from _tar(inv, target, command, archive.getvalue())))


def _files(disk: Disk, path: str, below: str) -> Iterator[str]:
    """Yield the paths of a directory's files, relative to it. Empty directories end with a slash."""
    names = disk.names(path.rstrip("/") + below)
    if not names:
        yield f"{below}/"
    for name in names:
        inner = f"{below}/{name}"
        if disk.is_directory(path.rstrip("/") + inner):
            yield from _files(disk, path, inner)
        else:
            yield inner


def _is_folder(inv: Any, target: Place) -> Steps[bool]:
    pod = inv.access.get(inv.access.scheme.resource("pods"), target.pod, target.namespace)
    command, quiet = ["test", "-d", target.path], (len(inv.out), len(inv.err))
    options = {"container": container_of(inv, pod), "command": command, "stdout": True, "stderr": True}
    status = yield from open_session(inv, "exec", pod, options).to_end()
    del inv.out[quiet[0] :], inv.err[quiet[1] :]
    return status is not None and status["status"] == "Success"


def _copy_from(inv: Any, source: Place, path: str) -> Steps[None]:
    """Copy from a container. Like the real kubectl, print tar's errors on stdout and accept a partial archive."""
    out, err = len(inv.out), len(inv.err)
    try:
        status = yield from _tar(inv, source, ["tar", "cf", "-", source.path], b"")
    finally:
        data = "".join(inv.out[out:]).encode("utf-8", "surrogateescape")
        inv.out[out:], inv.err[err:] = inv.err[err:], []
    if not data:
        check(status)
        return
    write = getattr(inv.session, "write_file", None)
    if write is None:
        raise CommandError("this session cannot write files on this machine")
    root = posixpath.normpath(source.path).strip("/")
    hint = f'kubectl exec -n "{source.namespace}" "{source.pod}" -- tar cf - "{source.path}" | tar xf -'
    hint = f' (consider using "{hint}")'
    for member, content in _members(data):
        below = posixpath.normpath(member.name).removeprefix(root).strip("/")
        place = posixpath.join(path, below) if below else posixpath.normpath(path)
        if ".." in below.split("/"):
            inv.complain(f'warning: file "{place}" is outside target destination, skipping')
        elif member.issym():
            inv.complain(f'warning: skipping symlink: "{posixpath.normpath(place)}" -> "{member.linkname}"{hint}')
            hint = ""
        else:
            _unpack(inv, write, place, content)


def _members(data: bytes) -> Iterator[tuple[tarfile.TarInfo, bytes | None]]:
    """Yield an archive's members with their content. The container's `tar` may be any program."""
    try:
        with tarfile.open(fileobj=io.BytesIO(data), mode="r:") as tar:
            for member in tar:
                # A sparse member can claim any size.
                if member.size > len(data):
                    raise CommandError("unexpected EOF")
                yield member, tar.extractfile(member).read() if member.isfile() else None
    except tarfile.TarError as error:
        is_short = "truncated" in str(error) or "end of data" in str(error)
        raise CommandError("unexpected EOF" if is_short else "archive/tar: invalid tar header") from None


def _unpack(inv: Any, write: Callable[[str, bytes], None], place: str, content: bytes | None) -> None:
    """Create a file, or a directory if `content` is None."""
    try:
        inv.disk.make_folder(place if content is None else posixpath.dirname(place) or ".")
        if content is not None:
            write(place, content)
    except OSError as error:
        raise CommandError(f"open {place}: {system_reason(error)}") from None


def _tar(inv: Any, place: Place, command: list[str], data: bytes) -> Steps[dict[str, Any]]:
    pod = inv.access.get(inv.access.scheme.resource("pods"), place.pod, place.namespace)
    options: dict[str, Any] = {"container": container_of(inv, pod), "command": command}
    options.update(stdout=True, stderr=True)
    if data:
        options["stdin"] = True
    inv.stdin = data.decode("utf-8", "surrogateescape")
    status = yield from open_session(inv, "exec", pod, options).to_end()
    if status is None:
        raise StoppedWaiting("k8slab: the lab stopped waiting for the copy. Copy fewer files at a time")
    return status


COMMAND = Command("cp", run, (STREAMS[0], STREAMS[1], boolean("no-preserve"), integer("retries")))
