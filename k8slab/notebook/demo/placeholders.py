"""Placeholders in manifests, such as `<your-registry>/shop`, `${TAG}` and `ACCOUNT_ID`.

Projects normally fill them in with scripts, `envsubst` or a pipeline. The demo fills in only names, and only in
built-in kinds. Scripts and ConfigMap data are left unchanged.
"""

from __future__ import annotations

import base64
import re
from typing import Any

from k8slab.programs.containers.images.reference import InvalidReference, parse_reference

MARKED = re.compile(
    r"<[^<>\n]+>|\$\{\w+(?::?-(?P<usual>[^{}]*))?\}|\$[A-Z][A-Z0-9_]*|(?<!\w)__[A-Z][A-Z0-9_]*?__(?!\w)|%[A-Z_]+%"
)
CAPITALS = re.compile(r"(?<![A-Za-z0-9])[A-Z][A-Z0-9]*(?:[-_][A-Z0-9]+)*(?![A-Za-z0-9])")
NAMES = frozenset(("name", "namespace", "storageClassName", "serviceAccountName", "secretName", "claimName", "host"))
SECRET = base64.b64encode(b"changeme").decode()
TAG = "latest"

Filled = dict[str, str]


def is_foreign(api_version: Any) -> bool:
    """Return whether an API version is third-party. Such objects may have their own placeholder syntax.

    >>> is_foreign("argoproj.io/v1alpha1"), is_foreign("rbac.authorization.k8s.io/v1"), is_foreign("v1")
    (True, False, False)
    """
    group = str(api_version).rpartition("/")[0]
    return "." in group and not group.endswith(".k8s.io")


def fill(obj: Any, filled: Filled) -> Any:
    """Return an object with its placeholders filled in, and record each substitution in `filled`."""
    if not isinstance(obj, dict) or is_foreign(obj.get("apiVersion")):
        return obj
    if str(obj.get("kind")).endswith("List") and isinstance(obj.get("items"), list):
        return {**obj, "items": [fill(each, filled) for each in obj["items"]]}
    if obj.get("kind") not in ("ConfigMap", "Secret"):
        return _inside(obj, "", filled)
    changed = {**obj, "metadata": _inside(obj.get("metadata"), "", filled)}
    if obj["kind"] == "Secret" and isinstance(data := obj.get("data"), dict):
        changed["data"] = {key: _secret(value, filled) for key, value in data.items()}
    return changed


def _inside(value: Any, key: str, filled: Filled) -> Any:
    if isinstance(value, dict):
        kept = ("name",) if key == "env" else ()  # environment variable names are not placeholders
        return {name: each if name in kept else _inside(each, str(name), filled) for name, each in value.items()}
    if isinstance(value, list):
        return [_inside(each, key, filled) for each in value]
    if isinstance(value, str) and key == "image":
        return _image(value, filled)
    return MARKED.sub(lambda place: _put(place, filled), value) if isinstance(value, str) and key in NAMES else value


def _image(name: str, filled: Filled) -> str:
    """Fill in an image name.

    A tag placeholder becomes `latest`, and uppercase words count as placeholders if the name is otherwise invalid.
    """
    head, _, tag = name.rpartition(":")
    if head and (place := MARKED.fullmatch(tag)):
        filled[tag] = place["usual"] or TAG
        name = f"{head}:{filled[tag]}"
    name = MARKED.sub(lambda place: _put(place, filled), name)
    try:
        parse_reference(name)
    except InvalidReference:
        if "/" in name or "_" in name:
            return CAPITALS.sub(lambda place: _put(place, filled), name)
    return name


def _put(place: re.Match[str], filled: Filled) -> str:
    """Return and record a placeholder's value: its own default, or its text converted to a valid name."""
    usual = place.groupdict().get("usual")
    filled[place[0]] = usual or re.sub(r"[^a-z0-9]+", "-", place[0].lower()).strip("-") or "name"
    return filled[place[0]]


def _secret(value: Any, filled: Filled) -> Any:
    if not isinstance(value, str) or not MARKED.search(value):
        return value
    filled[value] = SECRET
    return SECRET
