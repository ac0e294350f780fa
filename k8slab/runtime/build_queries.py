"""Queries of `docker build`: the context on the user's computer, an image's files, and commands inside an image."""

from __future__ import annotations

from typing import NamedTuple

from k8slab.runtime.built_image import BuiltImage, Layer
from k8slab.runtime.filesystem import Attributes
from k8slab.runtime.node_queries import NodeQuery

VALUED = frozenset("-t --tag -f --file --build-arg --target --label --platform --progress --format --network".split())
"""The options of `docker build` that take a value. The terminal needs them to find the typed paths."""
OMITTED = "\0k8slab: the contents of this large file are not simulated "
"""The text that follows the first bytes of a large file, and precedes its checksum."""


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
