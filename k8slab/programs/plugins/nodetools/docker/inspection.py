"""`docker images`, `history` and `inspect`, with `--format`."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping, Sequence
from fnmatch import fnmatchcase

from k8slab.base.sim.timestamps import rfc3339
from k8slab.programs.kubectl.gotemplate import FUNCTIONS, MAX_STEPS, MAX_TEXT, TemplateError, Templates
from k8slab.programs.plugins.nodetools.cri.list_commands import human_size, since
from k8slab.programs.plugins.nodetools.docker.arguments import parse
from k8slab.programs.plugins.nodetools.docker.store import DockerError, Store, reference
from k8slab.programs.runtime.built_image import BuiltImage, digest
from k8slab.programs.runtime.filesystem import IMAGES_BUILT
from k8slab.programs.runtime.image_queries import StoredImage
from k8slab.programs.runtime.tabwriter import table

Row = dict[str, str]
LISTING = "-q,--quiet --no-trunc --format="
IMAGE_HEADS = {"Repository": "REPOSITORY", "Tag": "TAG", "ID": "IMAGE ID", "CreatedSince": "CREATED", "Size": "SIZE"}
LAYER_HEADS = {
    "ID": "IMAGE", "CreatedSince": "CREATED", "CreatedBy": "CREATED BY", "Size": "SIZE", "Comment": "COMMENT",
}  # fmt: skip
NONE = "<none>"
BASE = "k8slab: the base's layers are shown as one"


class _Empty:
    """Go's `struct{}`, the value in a set of ports or volumes."""

    def __str__(self) -> str:
        return "{}"


def _plain(value: object) -> object:
    """Convert a value to JSON data, in which Go's empty slices and maps are null."""
    if isinstance(value, dict):
        return {key: _plain(each) for key, each in value.items()} or None
    if isinstance(value, _Empty):
        return {}
    return None if value == [] else value


_FUNCTIONS = FUNCTIONS | {
    "json": lambda value: json.dumps(_plain(value), separators=(",", ":"), ensure_ascii=False),
    "join": lambda values, separator: str.join(separator, values),
    "index": lambda *values: "" if (found := FUNCTIONS["index"](*values)) is None else found,
    "split": str.split,
    "lower": str.lower,
    "upper": str.upper,
}


def _formatted(template: str, values: Sequence[Mapping[str, object]]) -> list[str]:
    templates = Templates(_FUNCTIONS, MAX_STEPS, MAX_TEXT)
    templates.allow_missing = False
    try:
        templates.add("", "{{json .}}" if template == "json" else template)
        return [templates.execute("", value) for value in values]
    except TemplateError as error:
        raise DockerError(f"template parsing error: {error}") from None


def _write_rows(store: Store, flags: Row, heads: Row, rows: list[Row]) -> int:
    """Print a list as a table, as IDs, or in the user's format."""
    template = flags.get("format", "").replace(r"\t", "\t").replace(r"\n", "\n")
    if "quiet" in flags or not (template or "table").startswith("table"):
        store.shell.write(
            "".join(f"{line}\n" for line in _formatted("{{.ID}}" if "quiet" in flags else template, rows))
        )
        return 0
    template = template.removeprefix("table").strip() or "\t".join(f"{{{{.{name}}}}}" for name in heads)
    first, *cells = (line.split("\t") for line in _formatted(template, [heads, *rows]))
    store.shell.write(table(first, [(row + [""] * len(first))[: len(first)] for row in cells]))
    return 0


def _row(store: Store, flags: Row, identity: str, created: int, size: int) -> Row:
    shown = identity if "no-trunc" in flags else identity.removeprefix("sha256:")[:12]
    return {
        "ID": shown,
        "CreatedSince": since(store.shell.wall + store.shell.now - created),
        "Size": human_size(size, 3),
    }


def images(store: Store, command: str, args: list[str]) -> int:
    """Run `docker images [REPOSITORY[:TAG]]`."""
    flags, words = parse(command, args, f"-a,--all {LISTING}", 0, 1)
    patterns, rows = [*words, *map(store.local_name, words)], []
    for stored in store.images():
        names = [(each._replace(tag="", digest="").short, each.tag or NONE) for each in map(reference, stored.names)]
        for repository, tag in names or [(NONE, NONE)]:
            if not words or any(
                fnmatchcase(one, each) for one in (repository, f"{repository}:{tag}") for each in patterns
            ):
                row = _row(store, flags, stored.image.id, stored.created, stored.size)
                rows.append(row | {"Repository": repository, "Tag": tag})
    return _write_rows(store, flags, IMAGE_HEADS, rows)


def history(store: Store, command: str, args: list[str]) -> int:
    """Run `docker history IMAGE`."""
    flags, (name,) = parse(command, args, LISTING, 1, 1)
    stored, rows = store.require(name)[0], list[Row]()
    image, rest = stored.image, stored.size
    for layer in reversed(image.layers):
        step, rest = re.sub(r"[\t\n]", " ", layer.created_by), rest - layer.size
        step = step if "no-trunc" in flags or len(step) <= 45 else step[:44] + "…"
        comment = "k8slab: not simulated" if layer.not_simulated else "buildkit.dockerfile.v0"
        row = _row(store, flags, "<missing>" if rows else image.id, stored.created, layer.size)
        rows.append(row | {"CreatedBy": step, "Comment": comment})
    if image.base:
        row = _row(store, flags, "<missing>" if rows else image.id, IMAGES_BUILT, max(rest, 0))
        rows.append(row | {"CreatedBy": f"FROM {reference(image.base).short}", "Comment": BASE})
    return _write_rows(store, flags, LAYER_HEADS, rows)


def configuration(image: BuiltImage) -> dict[str, object]:
    """Return the `config` object of the OCI image specification, as JSON data."""
    return {key: _plain(value) for key, value in _configuration(image).items()}


def _configuration(image: BuiltImage) -> dict[str, object]:
    config = image.config
    rare = {
        "Shell": [*config.shell], "StopSignal": config.stop_signal, "OnBuild": [*config.onbuild],
        "Healthcheck": config.healthcheck and {"Test": [*config.healthcheck]},
    }  # fmt: skip
    return {
        "User": config.user, "ExposedPorts": dict.fromkeys(sorted(config.ports), _Empty()),
        "Env": [f"{name}={value}" for name, value in config.env.items()], "Entrypoint": [*config.entrypoint],
        "Cmd": [*config.cmd], "Volumes": dict.fromkeys(sorted(config.volumes), _Empty()), "WorkingDir": config.workdir,
        "Labels": dict(sorted(config.labels.items())), **{key: value for key, value in rare.items() if value},
    }  # fmt: skip


def _described(stored: StoredImage) -> dict[str, object]:
    image, names = stored.image, [reference(name) for name in stored.names]
    return {
        "Id": image.id, "RepoTags": tuple(name.short for name in names if name.tag),
        "RepoDigests": tuple(dict.fromkeys(name._replace(tag="", digest=image.id).short for name in names)),
        "Created": rfc3339(stored.created), "Architecture": "amd64", "Os": "linux", "Size": stored.size,
        "Config": _configuration(image),
        "RootFS": {"Type": "layers", "Layers": [f"sha256:{digest(layer)}" for layer in image.layers if layer.files]},
    }  # fmt: skip


def inspect(store: Store, command: str, args: list[str]) -> int:
    """Run `docker inspect IMAGE...`."""
    flags, words = parse(command, args, "-f,--format= --type=", 1)
    found = {word: store.find(word) if flags.get("type", "image") == "image" else None for word in words}
    values = [_described(each[0]) for each in found.values() if each]
    if flags.get("format", "json") == "json":
        indent = None if "format" in flags else 4
        store.shell.write(json.dumps([*map(_plain, values)], indent=indent, ensure_ascii=False) + "\n")
    else:
        store.shell.write("".join(f"{line}\n" for line in _formatted(flags["format"], values)))
    missing = [word for word in words if not found[word]]
    for word in missing:
        store.shell.complain(store.absence(word) if " image " in command else f"Error: No such object: {word}")
    return int(bool(missing))
