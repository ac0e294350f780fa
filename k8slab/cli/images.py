"""The option ``--images``, which describes the user's own images to the commands that run manifests."""

from __future__ import annotations

import argparse
from typing import TYPE_CHECKING

from k8slab.errors import K8sLabError

if TYPE_CHECKING:
    from k8slab.engine.cluster.cluster import Cluster


def add_option(command: argparse.ArgumentParser) -> None:
    """Add the option to a command."""
    command.add_argument(
        "--images",
        action="append",
        default=[],
        metavar="FILE",
        help="a file or JSON text that describes your own images, or the word strict to refuse unknown images",
    )


def parse(given: list[str]) -> tuple[str | None, dict[str, str]]:
    """Return `strict` or None, and the text of each description by the argument that gave it."""
    from k8slab.base.textfile import read

    texts = {one: one if one.startswith("{") else read(one) for one in given if one != "strict"}
    return ("strict" if "strict" in given else None), texts


def bring(cluster: Cluster, descriptions: dict[str, str]) -> None:
    """Add the described images. An error names its file."""
    for name, text in descriptions.items():
        try:
            cluster.images.bring(text)
        except K8sLabError as error:
            raise K8sLabError(f"{name}: {error}") from None
