"""The images on a node's disk, and its pulls."""

from __future__ import annotations

from collections.abc import Iterable
from typing import NamedTuple

from k8slab.base.lazy import lazy_imports
from k8slab.programs.containers.images.reference import image_id, parse_reference
from k8slab.programs.containers.images.registry import RESOLVE_TIME, ImageRegistry, PullError
from k8slab.programs.containers.images.repository import Image

with lazy_imports(globals()):
    from k8slab.programs.containers.pull_secrets import Credential


class Pull(NamedTuple):
    """An image pull: the times when it was requested, starts and ends, and its result."""

    asked: int
    begins: int
    ends: int
    result: Image | PullError


def digest_reference(canonical: str, image: Image) -> str:
    """Return the `imageID` of an image that a node has under a name."""
    return image_id(canonical, image.built.id if image.built else "")


class ImageStore:
    """The images on one node's disk. Pulls run one after another (serializeImagePulls is the default)."""

    __slots__ = ("_busy_until", "_coming", "images", "registry")

    def __init__(self, registry: ImageRegistry, present: tuple[str, ...] = ()) -> None:
        self.registry = registry
        self.images: dict[str, Image] = {}
        self._busy_until = -(1 << 62)
        self._coming: dict[str, int] = {}
        for name in present:
            self.images[parse_reference(name).canonical] = registry[name]

    def present(self, name: str) -> Image | None:
        """Return the image if it is on the disk. Raise InvalidReference for a malformed name."""
        return self.images.get(parse_reference(name).canonical)

    def started_from(self, name: str, identity: str) -> Image | None:
        """Return the image of a container with an `imageID`, even if a build has given its name to another image."""
        builds = self.registry.builds
        if built := builds.images.get(identity.rpartition("@")[2]):
            return built
        is_moved = identity and parse_reference(name).canonical in builds.names
        return self.registry.original(name) if is_moved else self.present(name)

    def loaded(self, name: str) -> Image | None:
        """Return the image if it was loaded onto the node without a registry.

        Raise InvalidReference for a malformed name.
        """
        return self.registry.loaded(name)

    def pull(self, name: str, now: int, credentials: Iterable[Credential] = ()) -> Pull:
        """Start a pull. The caller must call `arrived` at the pull's `ends`."""
        canonical = parse_reference(name).canonical
        result = self.registry.find(name, credentials)
        begins = max(now, self._busy_until)
        if isinstance(result, PullError):
            took = result.time
        elif canonical in self.images or canonical in self._coming:
            took = RESOLVE_TIME
        else:
            took = self.registry.pull_time(result)
            self._coming[canonical] = begins + took
        self._busy_until = begins + took
        return Pull(now, begins, begins + took, result)

    def arrived(self, name: str, image: Image) -> bool:
        """Store a pulled image, and return whether it is new on the disk."""
        canonical = parse_reference(name).canonical
        self._coming.pop(canonical, None)
        new = self.images.get(canonical) != image
        self.images[canonical] = image
        return new

    def interrupted(self, now: int) -> None:
        """Abort the pulls in progress after the node went down. Stored images stay."""
        self._coming.clear()
        self._busy_until = now
