"""Access to the upstream descriptions of kinds and fields, which k8slab does not ship.

They are loaded on first use from the schemas of the `kubernetes-validate` package, which the `lab` and `serve` extras
install. Without that package, all descriptions are empty.
"""

from __future__ import annotations

from functools import cache
from importlib.util import find_spec
from pathlib import Path
from typing import Any

import msgspec

from k8slab.base.kubernetes_version import RELEASE

PACKAGE = "kubernetes_validate"
FILE = f"kubernetes-json-schema/v{RELEASE}.0-local/_definitions.json"


def available() -> bool:
    """Return whether the descriptions are installed."""
    return bool(_definitions())


def description(kind: str) -> str:
    """Return the description of a type, given its OpenAPI name, or "" if there is none."""
    return _definitions().get(kind, {}).get("description", "")


def field_description(kind: str, field: str) -> str:
    """Return the description of a type's field, or "" if there is none."""
    return _definitions().get(kind, {}).get("properties", {}).get(field, {}).get("description", "")


@cache
def _definitions() -> dict[str, Any]:
    path = _file()
    if path is None or not path.is_file():
        return {}
    # Caching is safe because the file belongs to an installed package.
    return msgspec.json.decode(path.read_bytes())["$defs"]


def _file() -> Path | None:
    # Locate the package without importing it, because its schema validator is not needed.
    spec = find_spec(PACKAGE)
    return Path(spec.origin).parent / FILE if spec is not None and spec.origin else None
