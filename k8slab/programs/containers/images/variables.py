"""The environment variables defined by an image."""

from __future__ import annotations

import re
from functools import lru_cache
from typing import TYPE_CHECKING

from k8slab.programs.containers.images.reference import parse_reference
from k8slab.programs.runtime.origin import versions

if TYPE_CHECKING:
    from k8slab.programs.containers.images.repository import Image

PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"


def variables(image: Image, name: str) -> dict[str, str]:
    """Return an image's environment variables, with PATH first.

    Args:
        image: the image.
        name: the image name in the Pod's spec.
    """
    if not image.env:
        return {"PATH": PATH}
    return dict(_for_tag(tuple(image.env.items()), image.version, name))


@lru_cache(maxsize=128)
def _for_tag(env: tuple[tuple[str, str], ...], newest: str, name: str) -> dict[str, str]:
    """Fill in the version of an image's tag, with a cache because many Pods have the same image."""
    known = versions(parse_reference(name).tag, newest)
    own = {key: _filled(value, known) for key, value in env}
    if "alpine" in name:  # Alpine package versions have no Debian release suffix
        own = {key: value.removesuffix("~trixie") for key, value in own.items()}
    return {"PATH": own.pop("PATH", PATH), **own}


def _filled(text: str, known: dict[str, str]) -> str:
    return re.sub(r"\{(version|minor|major)\}", lambda hit: known[hit[1]], text)
