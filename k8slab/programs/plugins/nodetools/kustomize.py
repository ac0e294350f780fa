"""`kustomize`: `build` runs `kubectl kustomize`, and `create` and `edit` write the kustomization file."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

import yaml

from k8slab.base.sim.not_simulated import not_simulated
from k8slab.kube.api import yaml_reader
from k8slab.programs.runtime import pflag

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

VERSION = "v5.8.1"
FILES = ("kustomization.yaml", "kustomization.yml", "Kustomization")
HEAD = {"apiVersion": "kustomize.config.k8s.io/v1beta1", "kind": "Kustomization"}
FIELDS = {"namespace": "namespace", "nameprefix": "namePrefix", "namesuffix": "nameSuffix"}


def kustomize(shell: Context, argv: list[str]) -> int:
    """Run `kustomize build|create|edit|version`."""
    words = argv[1:]
    if words[:1] == ["build"]:
        return shell.command(["kubectl", "kustomize", *words[1:]])
    if words[:1] == ["version"]:
        shell.write(f"{VERSION}\n")
        return 0
    if words[:1] == ["create"]:
        return _create(shell, words[1:])
    if words[:1] == ["edit"]:
        return _edit(shell, words[1:])
    shell.complain(
        "Manages declarative configuration of Kubernetes.\n\nUsage:\n  kustomize [command]\n\n"
        "Available Commands:\n  build    Build a kustomization target\n  create   Create a new kustomization\n"
        "  edit     Edits a kustomization file\n  version  Prints the kustomize version"
    )
    return int(bool(words) and words[0] not in ("help", "-h", "--help"))


def _create(shell: Context, words: list[str]) -> int:
    if any(shell.path(name) in shell.files for name in FILES):
        shell.complain("Error: kustomization file already exists")
        return 1
    made: dict[str, Any] = dict(HEAD)
    given, _ = pflag.split(words, {"--resources", *(f"--{flag}" for flag in FIELDS)})
    names = [name for name in given.get("--resources", "").split(",") if name]
    if "--autodetect" in given:
        folder = shell.cwd.rstrip("/") + "/"
        below = (path[len(folder) :] for path in shell.files if path.startswith(folder))
        names += sorted(name for name in below if "/" not in name and name.endswith((".yaml", ".yml")))
    if names:
        made["resources"] = names
    made |= {field: given[f"--{flag}"] for flag, field in FIELDS.items() if f"--{flag}" in given}
    _write(shell, FILES[0], made)
    return 0


def _edit(shell: Context, words: list[str]) -> int:
    file = next((name for name in FILES if shell.path(name) in shell.files), "")
    if not file:
        shell.complain(f"Error: Missing kustomization file '{FILES[0]}'.")
        return 1
    try:
        found = yaml_reader.load(shell.files[shell.path(file)]) or dict(HEAD)
    except yaml_reader.YamlError as error:
        shell.complain(f"Error: invalid Kustomization: {error.reason}")
        return 1
    if not isinstance(found, dict):
        shell.complain(f"Error: invalid Kustomization: {file} must be a mapping of fields")
        return 1
    verb, what, *values = [*words, "", ""][: max(2, len(words))]
    if verb == "set" and what in FIELDS and values:
        found[FIELDS[what]] = values[0]
    elif verb == "set" and what == "image":
        for value in values:
            _set(found.setdefault("images", []), _image(value))
    elif verb == "set" and what == "replicas":
        for name, _, count in (value.partition("=") for value in values):
            _set(found.setdefault("replicas", []), {"name": name, "count": int(count) if count.isdigit() else count})
    elif verb == "add" and what in ("resource", "component"):
        kept = found.setdefault(f"{what}s", [])
        for value in values:
            if shell.path(value) not in shell.files and not shell.files.is_directory(shell.path(value)):
                shell.complain(f"Error: {value} has no match")
                return 1
            kept += [value] if value not in kept else []
    elif (verb, what) in (("add", "label"), ("set", "label"), ("add", "annotation"), ("set", "annotation")):
        pairs = dict(pair.split(":", 1) for value in values for pair in value.split(",") if ":" in pair)
        found.setdefault("commonLabels" if what == "label" else "commonAnnotations", {}).update(pairs)
    else:
        shell.complain(
            not_simulated(f"Error: k8slab: `kustomize edit {' '.join(words)}` is not simulated: edit {file} by hand")
        )
        return 1
    _write(shell, file, found)
    return 0


def _image(value: str) -> dict[str, str]:
    """
    >>> _image("nginx=example.com/web:1.2")
    {'name': 'nginx', 'newName': 'example.com/web', 'newTag': '1.2'}
    """
    old, _, new = value.rpartition("=")
    new, at, digest = new.partition("@")
    name, colon, tag = new.rpartition(":") if ":" in new.rpartition("/")[2] else (new, "", "")
    found = {"name": old or name} | ({"newName": name} if old and name not in ("*", old) else {})
    return found | ({"digest": digest} if at else {"newTag": tag} if colon else {})


def _set(entries: list[dict[str, Any]], new: dict[str, Any]) -> None:
    """Add an entry, replacing any entry of the same name."""
    others = [each for each in entries if each["name"] != new["name"]]
    entries[:] = sorted([*others, new], key=lambda each: str(each["name"]))


def _write(shell: Context, file: str, value: dict[str, Any]) -> None:
    shell.store(shell.path(file), yaml.safe_dump(value, sort_keys=False))
