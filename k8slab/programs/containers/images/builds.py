"""The built images of a lab: their contents, each node's Docker store and build cache, and what was pushed."""

from __future__ import annotations

from dataclasses import dataclass, field

from k8slab.programs.containers.images.reference import Reference
from k8slab.programs.containers.images.repository import Image
from k8slab.programs.runtime.built_image import Layer


@dataclass
class DockerStore:
    """Docker's data on one node: its images' IDs, the ID for each name, and the layer digest for each cache key."""

    images: dict[str, None] = field(default_factory=dict)
    names: dict[str, str] = field(default_factory=dict)
    cache: dict[str, str] = field(default_factory=dict)


@dataclass
class Builds:
    """All that builds have added to a lab. Contents are never dropped, because the journal holds them anyway.

    Args:
        layers: the layers by digest.
        images: the images that a kubelet can run, by ID.
        created: the lab time at which each image first appeared, by ID.
        stores: Docker's data, by node.
        names: the ID that each built name had last. No placeholder takes the place of these names.
        pushed: the IDs in the registry, by name and by `repository@ID`.
        size: the characters in all layers and configurations.
    """

    layers: dict[str, Layer] = field(default_factory=dict)
    images: dict[str, Image] = field(default_factory=dict)
    created: dict[str, int] = field(default_factory=dict)
    stores: dict[str, DockerStore] = field(default_factory=dict)
    names: dict[str, str] = field(default_factory=dict)
    pushed: dict[str, str] = field(default_factory=dict)
    size: int = 0

    def in_registry(self, reference: Reference) -> Image | None:
        """Return the pushed image that a reference names. A digest takes precedence over a tag."""
        name = f"{reference.repository}@{reference.digest}" if reference.digest else reference.canonical
        return self.images.get(self.pushed.get(name, ""))
