"""Queries of `docker` and the cluster tools: a build's context and steps, and the images that were built.

Names are canonical, such as `docker.io/library/site:1`. The answer to a change is its error, or "".
"""

from __future__ import annotations

from typing import NamedTuple

from k8slab.programs.runtime.built_image import BuiltImage, Layer
from k8slab.programs.runtime.filesystem import OMITTED, Attributes
from k8slab.programs.runtime.node_queries import NodeQuery
from k8slab.programs.runtime.queries import T

VALUED = frozenset("-t --tag -f --file --build-arg --target --label --platform --progress --format --network".split())
"""The options of `docker build` that take a value. The terminal needs them to find the typed paths."""
MAX_FILES, MAX_BYTES, MAX_DEPTH = 3000, 16 << 20, 60
"""The limits of a build context, and of a folder that is copied into a lab."""
BULKY = (".git", ".venv", "venv", "__pycache__", "node_modules")
"""Directories of the user's computer whose files no simulated program reads."""


def is_omitted(text: str) -> bool:
    """Return whether a text stands for a large file whose contents were not copied."""
    return OMITTED in text[: 2 * len(OMITTED)]


class Entry(NamedTuple):
    """A file with its text, or a directory with its names."""

    attributes: Attributes
    text: str = ""
    names: tuple[str, ...] | None = None


class StepResult(NamedTuple):
    """The result of `RUN`. `error` is empty on success, `took` is in microseconds, and `cost` in budget steps."""

    layer: Layer
    output: str = ""
    error: str = ""
    took: int = 0
    cost: int = 0


class StoredImage(NamedTuple):
    """An image in Docker's store, with its size in bytes and its creation time in Unix microseconds."""

    image: BuiltImage
    names: tuple[str, ...]
    size: int
    created: int


class HostEntry(NodeQuery[Entry | None], frozen=True):
    """Query for a file or directory of the user's computer. The answer is None unless it is under a typed path."""

    path: str


class ImageContents(NodeQuery[tuple[dict[str, str], tuple[str, ...], bool]], frozen=True):
    """Query for an image's files and packages, and for whether its base is only a placeholder."""

    image: BuiltImage


class RunStep(NodeQuery[StepResult], frozen=True):
    """Run a command inside an image, with the build's arguments as further variables."""

    image: BuiltImage
    argv: tuple[str, ...]
    arguments: dict[str, str]
    wall: int


class PlaceholderReason(NodeQuery[str], frozen=True):
    """Query for why an image's program cannot be simulated. The answer is empty if it can."""

    image: BuiltImage


class ImageQuery(NodeQuery[T | None], frozen=True):
    """A query that only a login on a node can ask. In a container, the answer is None."""


class StoredImages(ImageQuery[list[StoredImage]], frozen=True):
    """Query for the images in Docker's store on this node, newest first."""


class CachedLayer(ImageQuery[Layer], frozen=True):
    """Query for a layer in the build cache."""

    key: str


class CacheLayer(ImageQuery[str], frozen=True):
    """Request to put a layer into the build cache."""

    key: str
    layer: Layer


class AddImage(ImageQuery[str], frozen=True):
    """Request to put an image into Docker's store, and to move some names to it."""

    image: BuiltImage
    names: tuple[str, ...]


class RemoveImage(ImageQuery[str], frozen=True):
    """Request to remove a name, or the ID of an image without names, from Docker's store."""

    name: str


class PushImage(ImageQuery[str], frozen=True):
    """Request to push an image to the simulated registry."""

    image: BuiltImage
    name: str


class ImageNote(ImageQuery[str], frozen=True):
    """Query for what the lab says about an image of the registry, such as that it is a placeholder."""

    name: str


class NodeImages(ImageQuery[dict[str, str]], frozen=True):
    """Query for the ID of the image that each node's container runtime has under a name, or ""."""

    name: str


class LoadImage(ImageQuery[str], frozen=True):
    """Request to put an image into the container runtime of some nodes."""

    image: BuiltImage
    names: tuple[str, ...]
    nodes: tuple[str, ...]
