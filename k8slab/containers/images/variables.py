"""The environment that an image brings along."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from k8slab.containers.images.reference import parse_reference
from k8slab.runtime.origin import versions

if TYPE_CHECKING:
    from k8slab.containers.images.repository import Image

PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"


def variables(image: Image, name: str) -> dict[str, str]:
    """The variables of an image: PATH first, then its own.

    Args:
        image: the image.
        name: its name, as the Pod has it.
    """
    if not image.env:
        return {"PATH": PATH}
    known = versions(parse_reference(name).tag, image.version)
    own = {key: _filled(value, known) for key, value in image.env.items()}
    if "alpine" in name:  # its packages bear no name of a Debian
        own = {key: value.removesuffix("~trixie") for key, value in own.items()}
    return {"PATH": own.pop("PATH", PATH), **own}


def _filled(text: str, known: dict[str, str]) -> str:
    return re.sub(r"\{(version|minor|major)\}", lambda hit: known[hit[1]], text)
