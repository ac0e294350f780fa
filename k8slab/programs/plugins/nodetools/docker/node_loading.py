"""Loading images into the nodes' container runtime, for `kind load`, `minikube image load` and `k3d image import`."""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import TYPE_CHECKING, NamedTuple

from k8slab.programs.plugins.nodetools.docker import archive
from k8slab.programs.plugins.nodetools.docker.store import DockerError, Store, reference
from k8slab.programs.runtime import image_queries, node_queries
from k8slab.programs.runtime.built_image import BuiltImage

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context


class Loaded(NamedTuple):
    """An image that was loaded under a short name, and the nodes that did not have it before."""

    name: str
    image: BuiltImage
    nodes: list[str]


def is_archive(shell: Context, word: str) -> bool:
    """Return whether an argument that can be an image or a file means a file."""
    return word == "-" or bool(re.search(r"\.(tar|tgz|tar\.gz)$", word)) or shell.path(word) in shell.files


def load(shell: Context, names: Sequence[str], files: Sequence[str], missing: str, nodes: str = "") -> list[Loaded]:
    """Load images from Docker's store and from archives. If one is missing, none is loaded. Raises DockerError.

    `missing` is the tool's error, with `{}` for the image. `nodes` has names with commas, or is empty for all nodes.
    """
    store, loaded = Store(shell), []
    if not names and not files:
        raise DockerError("k8slab: name the image or the archive to load")
    known = list(store.on_nodes("scratch"))
    chosen = tuple(nodes.split(",") if nodes else known)
    if unknown := [node for node in chosen if node not in known]:
        raise DockerError(f'k8slab: there is no node "{unknown[0]}". The nodes are {", ".join(known)}')
    images = [each for name in names for each in _from_store(store, name, missing)]
    images += [each for file in files for each in archive.read(shell, file)]
    if not all(tags for _, tags in images):
        raise DockerError(
            "k8slab: nothing was loaded, because a Pod cannot use an image by its ID. Use its name and tag"
        )
    for image, tags in images:
        before = {tag: store.on_nodes(tag) for tag in tags}
        store.change(image_queries.LoadImage(image, tags, chosen))
        loaded += [Loaded(reference(x).short, image, [n for n in chosen if before[x][n] != image.id]) for x in tags]
    return loaded


def _from_store(store: Store, word: str, missing: str) -> list[tuple[BuiltImage, tuple[str, ...]]]:
    """Return the image that a word names, or nothing if the lab only pretends that it was built."""
    shell, wanted = store.shell, reference(word)
    stored, name = store.find(word) or (None, "")
    if stored is not None:
        if name not in ("", wanted.canonical):
            shell.complain(
                f"k8slab: podman named this image {name}, and it is loaded under both names. On a real cluster, load "
                f"the archive of `podman save`, and use {name} in the Pod"
            )
        return [(stored.image, tuple(dict.fromkeys((wanted.canonical, name))) if name else ())]
    tags = (reference(tag) for each in store.images() for tag in each.names)
    others = [tag.short for tag in tags if tag.repository == wanted.repository]
    refusal = shell.ask(node_queries.PullError(wanted.canonical))
    if others or refusal:
        hint = [f"k8slab: Docker has only {', '.join(others)}"] if others else []
        raise DockerError("\n".join([missing.format(word), *hint]))
    shell.complain(
        f"k8slab: {word} was not loaded, because it was not built or pulled on this node. Pods can still use the name: "
        "they run the image from k8slab's catalogue, or a placeholder server"
    )
    return []
