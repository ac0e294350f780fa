"""Image archives, and `docker save` and `load`.

An archive has Docker's layout, which is also an OCI layout. It lacks the base's layers, so only a lab can load it: each
configuration holds the whole `BuiltImage` under the key `k8slab`. An archive is untrusted, and is read in memory.
"""

from __future__ import annotations

import hashlib
import io
import json
import posixpath
import tarfile
import zlib
from collections.abc import Mapping
from typing import TYPE_CHECKING

import msgspec

from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.plugins.nodetools.docker.arguments import parse
from k8slab.programs.plugins.nodetools.docker.inspection import configuration
from k8slab.programs.plugins.nodetools.docker.store import DockerError, Store, reference
from k8slab.programs.runtime.built_image import BuiltImage, Layer
from k8slab.programs.runtime.filesystem import MARK, Attributes
from k8slab.programs.runtime.outcome import Refused

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

MAX_SIZE, MAX_IMAGES = 100_000_000, 100
"""The limits of an archive: its bytes after decompression, and its images."""
OCI = "application/vnd.oci.image."


class _Entry(msgspec.Struct, rename="pascal"):
    """An image in `manifest.json`."""

    config: str
    repo_tags: list[str] | None = None
    layers: list[str] = []


def _tar(files: Mapping[str, bytes], attributes: Mapping[str, str | None]) -> bytes:
    """Pack files, and directories whose names end with a slash. `attributes` has the files of a layer."""
    buffer = io.BytesIO()
    with tarfile.open(fileobj=buffer, mode="w", format=tarfile.GNU_FORMAT, encoding="utf-8") as archive:
        for path, data in sorted(files.items()):
            member, is_folder = tarfile.TarInfo(path), path.endswith("/")
            own = Attributes.parse(attributes.get(f"/{path.rstrip('/')}{MARK}") or f"{755 if is_folder else 644} 0 0")
            member.mode, member.uid, member.gid = own.mode & 0o7777, own.uid % 2**32, own.gid % 2**32
            if own.is_link:
                member.type, member.linkname = tarfile.SYMTYPE, data.decode(errors="replace")
            else:
                member.type, member.size = tarfile.DIRTYPE if is_folder else tarfile.REGTYPE, len(data)
            archive.addfile(member, io.BytesIO(data))
    return buffer.getvalue()


def _layer(layer: Layer) -> bytes:
    """Pack a layer. A deleted file becomes a whiteout file, as in the OCI image specification."""
    files = {}
    for path, text in layer.files.items():
        folder, name = posixpath.split(path.strip("/"))
        if name and not path.endswith(MARK):
            member = posixpath.join(folder, f".wh.{name}") if text is None else path.lstrip("/")
            files[member] = (text or "").encode("utf-8", "surrogateescape")
    return _tar(files, layer.files)


def _digest(data: bytes) -> str:
    return "sha256:" + hashlib.sha256(data).hexdigest()


def _path(data: bytes) -> str:
    return "blobs/" + _digest(data).replace(":", "/")


def _descriptor(kind: str, data: bytes) -> dict[str, object]:
    return {"mediaType": OCI + kind, "digest": _digest(data), "size": len(data)}


def _json(value: object) -> bytes:
    return json.dumps(msgspec.to_builtins(value), separators=(",", ":")).encode()


def blobs_of(shell: Context, image: BuiltImage) -> list[bytes]:
    """Return an image's layers that have files, then its configuration, and then its manifest."""
    shell.budget.check(sum(512 + 3 * len(text or "") for layer in image.layers for text in layer.files.values()))
    try:
        layers = [_layer(layer) for layer in image.layers if layer.files]
    except UnicodeError:
        raise DockerError("k8slab: this image cannot be packed, because one of its files is not valid text") from None
    config = _json({
        "architecture": "amd64", "os": "linux", "config": configuration(image),
        "history": [{"created_by": each.created_by, "empty_layer": not each.files} for each in image.layers],
        "rootfs": {"type": "layers", "diff_ids": [*map(_digest, layers)]}, "k8slab": image,
    })  # fmt: skip
    parts = {
        "config": _descriptor("config.v1+json", config),
        "layers": [_descriptor("layer.v1.tar", x) for x in layers],
    }
    return [*layers, config, _json({"schemaVersion": 2, "mediaType": f"{OCI}manifest.v1+json", **parts})]


def save(store: Store, command: str, args: list[str]) -> int:
    """Run `docker save [-o FILE] IMAGE...`."""
    flags, words = parse(command, args, "-o,--output=" + " -q,--quiet --format=" * store.is_podman, 1, MAX_IMAGES)
    if flags.get("format", "oci-archive") not in ("oci-archive", "docker-archive"):
        raise DockerError(not_simulated("k8slab: only the formats docker-archive and oci-archive are simulated"))
    if "output" not in flags and not getattr(store.shell, "captures", False):
        raise DockerError("cowardly refusing to save to a terminal. Use the -o flag or redirect")
    files = {"oci-layout": _json({"imageLayoutVersion": "1.0.0"})}
    entries: dict[str, _Entry] = {}
    index = []
    for stored, name in [store.require(word) for word in words]:
        *layers, config, manifest = blobs = blobs_of(store.shell, stored.image)
        files |= {_path(blob): blob for blob in blobs}
        store.shell.budget.check(sum(map(len, files.values())))
        entry = entries.setdefault(stored.image.id, _Entry(_path(config), None, [*map(_path, layers)]))
        entry.repo_tags = [*(entry.repo_tags or ()), reference(name).short] if name else entry.repo_tags
        index.append(_descriptor("manifest.v1+json", manifest) | {"annotations": {"io.containerd.image.name": name}})
    files |= {
        "manifest.json": _json([*entries.values()]),
        "index.json": _json({"schemaVersion": 2, "manifests": index}),
    }
    text = _tar(files, {}).decode("utf-8", "surrogateescape")
    if "output" not in flags:
        store.shell.write(text)
        return 0
    try:
        store.shell.save(store.shell.path(flags["output"]), text, False)
    except Refused as error:
        raise DockerError(f"open {flags['output']}: {error.args[1].lower()}") from None
    return 0


def read(shell: Context, name: str) -> list[tuple[BuiltImage, tuple[str, ...]]]:
    """Return the images in an archive with their canonical names. `-` is standard input. Raises DockerError."""
    path = shell.path(name)
    if name != "-" and (path not in shell.files or not shell.readable(path)):
        raise DockerError(f"open {name}: {'permission denied' if path in shell.files else 'no such file or directory'}")
    try:
        data = (shell.slurp() if name == "-" else shell.content(path)).encode("utf-8", "surrogateescape")
        data = zlib.decompressobj(31).decompress(data, MAX_SIZE + 1) if data.startswith(b"\x1f\x8b") else data
        if len(data) > MAX_SIZE:
            raise DockerError(
                not_simulated(f"k8slab: archives of more than {MAX_SIZE // 1_000_000} MB are not simulated")
            )
        shell.budget.check(len(data))
        return _images(_members(shell, data))
    except (tarfile.TarError, zlib.error, ValueError, TypeError, KeyError, OverflowError, RecursionError):
        raise DockerError(
            not_simulated(
                "k8slab: this archive is damaged, or was not written by `docker save` in a lab. Images from a real "
                "Docker are not simulated: build the image here with `docker build`"
            )
        ) from None


def _members(shell: Context, data: bytes) -> dict[str, bytes]:
    """Return the regular files of an archive, and check that each blob has the digest in its name."""
    files, end = {}, 0
    with tarfile.TarFile(fileobj=io.BytesIO(data)) as archive:
        for member in archive:
            shell.budget.spend(100)
            if member.size < 0 or member.offset < end:  # A negative size makes `tarfile` read the same member again.
                raise ValueError(member.name)
            name, end = posixpath.normpath(member.name), member.offset_data
            if member.isfile():
                files[name] = data[member.offset_data : (end := member.offset_data + member.size)]
                if name.startswith("blobs/") and _path(files[name]) != name:
                    raise ValueError(name)
    return files


def _images(files: dict[str, bytes]) -> list[tuple[BuiltImage, tuple[str, ...]]]:
    entries = msgspec.convert(json.loads(files["manifest.json"]), list[_Entry])
    is_whole = all(layer in files for entry in entries for layer in entry.layers)
    if not is_whole or not 0 < len({entry.config for entry in entries}) == len(entries) <= MAX_IMAGES:
        raise ValueError("manifest.json")
    return [
        (msgspec.convert(json.loads(files[entry.config])["k8slab"], BuiltImage), names)
        for entry in entries
        for names in [tuple(reference(tag).canonical for tag in entry.repo_tags or ())]
    ]


def load(store: Store, command: str, args: list[str]) -> int:
    """Run `docker load [-i FILE]`."""
    flags = parse(command, args, "-i,--input= -q,--quiet", 0, 0)[0]
    if "input" not in flags and getattr(store.shell, "is_terminal", False):
        raise DockerError("requested load from stdin, but stdin is empty")
    for image, names in read(store.shell, flags.get("input", "-")):
        store.add(image, names)
        lines = [f"Loaded image: {reference(name).short}\n" for name in names]
        store.shell.write("".join(lines) or f"Loaded image ID: {image.id}\n")
    return 0
