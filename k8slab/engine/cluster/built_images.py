"""Built images as inputs of a cluster: storing, tagging, pushing and loading them.

Each change is a journal entry of the kind `image`. A layer or an image is journalled once, and later entries name it by
its digest. Entries also come from saved labs, links and submissions, so `apply` validates them.
"""

from __future__ import annotations

import json
import re
from typing import TYPE_CHECKING, Any, Literal

import msgspec
from msgspec.structs import replace

from k8slab.base.sim.journal import JournalError
from k8slab.errors import K8sLabError
from k8slab.programs.containers.images import Image, parse_reference
from k8slab.programs.containers.images.builds import Builds, DockerStore
from k8slab.programs.containers.images.built import base_image, runnable
from k8slab.programs.runtime import image_queries as queries
from k8slab.programs.runtime.built_image import BuiltImage, Layer, digest
from k8slab.programs.runtime.filesystem import IMAGES_BUILT, MARK, Attributes

if TYPE_CHECKING:
    from k8slab.engine.cluster.cluster import Cluster

MAX_SIZE, MAX_IMAGES, MAX_CACHED, MAX_LAYERS = 64_000_000, 500, 5000, 500
"""The limits of a lab's contents in characters and its images, of a node's cache keys, and of an image's layers."""
_PORT = re.compile(r"[0-9]{1,5}/(tcp|udp|sctp)")


class ImageLimitError(K8sLabError):
    """The built images of a lab would exceed a limit."""

    def __init__(self) -> None:
        super().__init__(
            f"k8slab: a lab stores at most {MAX_SIZE // 1_000_000} MB of layers, {MAX_IMAGES} images of {MAX_LAYERS} "
            f"layers each, and {MAX_CACHED} cached steps, including removed ones. Copy fewer files into the image, for "
            "example with a .dockerignore file, or start a new lab"
        )


class Change(msgspec.Struct, frozen=True, omit_defaults=True):
    """A journal entry, made on `node`. `target` is an image's ID or a layer's digest.

    `layer` and `image` add contents, and an image's layers are the digests in `layers`. `cache` has its key in `names`.
    """

    verb: Literal["layer", "image", "cache", "tag", "remove", "publish", "load"]
    node: str
    target: str = ""
    names: tuple[str, ...] = ()
    nodes: tuple[str, ...] = ()
    layer: Layer | None = None
    image: BuiltImage | None = None
    layers: tuple[str, ...] = ()


def apply(cluster: Cluster, data: dict[str, Any], time: int) -> None:
    """Apply and journal a change that was made at a lab time. Raises JournalError and ImageLimitError."""
    with cluster.gate.lock:
        cluster.gate.require_writable()
        cluster.gate.account()
        try:
            _apply(cluster, msgspec.convert(data, Change), time)
        except (KeyError, ValueError, TypeError) as error:
            raise JournalError(f"a built image is invalid, or one of its parts is missing: {error}") from None
        cluster.gate.record("image", data)


def _apply(cluster: Cluster, change: Change, time: int) -> None:
    builds = cluster.images.builds
    store = builds.stores.setdefault(cluster.kubelets[change.node].node.name, DockerStore())
    if change.verb == "layer" and change.layer:
        _check_files(change.layer)
        builds.size += _checked_size(builds, change.layer)
        builds.layers[digest(change.layer)] = change.layer
    elif change.verb == "image" and change.image:
        _add_image(cluster, change.image, [builds.layers[each] for each in change.layers], time)
    elif change.verb == "cache":
        if len(store.cache) >= MAX_CACHED:
            raise ImageLimitError
        if change.target not in builds.layers:
            raise KeyError(change.target)
        store.cache |= dict.fromkeys(change.names, change.target)
    elif change.verb == "remove":
        is_named = store.names.pop(change.target, None)
        if is_named and cluster.images.desktop:
            cluster.kubelets[change.node].image_removed(change.target)
        if change.target not in store.names.values():
            store.images.pop(change.target, None)
    else:
        _name(cluster, change, store)


def _check_files(layer: Layer) -> None:
    for path, text in layer.files.items():
        if not path.startswith("/"):
            raise ValueError(f"the path {path!r} is not absolute")
        if path.endswith(MARK) and text:
            Attributes.parse(text)


def _checked_size(builds: Builds, part: Layer | BuiltImage) -> int:
    """Return the size of new content. Raises ImageLimitError if it does not fit."""
    size = _size(part)
    if builds.size + size > MAX_SIZE:
        raise ImageLimitError
    return size


def _size(part: Layer | BuiltImage) -> int:
    if isinstance(part, BuiltImage):
        return len(json.dumps(msgspec.to_builtins(part)))
    files = sum(len(path) + len(text or "") for path, text in part.files.items())
    return files + len(json.dumps(msgspec.to_builtins(replace(part, files={}))))


def _add_image(cluster: Cluster, header: BuiltImage, layers: list[Layer], time: int) -> None:
    builds = cluster.images.builds
    if len(builds.images) >= MAX_IMAGES or len(layers) > MAX_LAYERS or sum(map(_size, layers)) > MAX_SIZE:
        raise ImageLimitError
    if not all(map(_PORT.fullmatch, header.config.ports)):
        raise ValueError("a port is not written like 8080/tcp")
    size, image = _checked_size(builds, header), replace(header, layers=tuple(layers))
    builds.images[image.id] = runnable(image, cluster.images)
    builds.created.setdefault(image.id, time)
    builds.size += size


def _name(cluster: Cluster, change: Change, store: DockerStore) -> None:
    """Give names to an image in Docker's store, in the registry, or in the container runtime of nodes."""
    registry, target = cluster.images, change.target
    builds, image = registry.builds, registry.builds.images[target]
    references = [parse_reference(name) for name in change.names]
    kubelets = [cluster.kubelets[name] for name in change.nodes]
    if change.verb == "tag":
        store.images[target] = None
        store.names |= {each.canonical: target for each in references}
        kubelets = [cluster.kubelets[change.node]] if registry.desktop else []
    for reference in references:
        name = reference.canonical
        if change.verb == "publish":
            builds.pushed |= {name: target, f"{reference.repository}@{target}": target}
            registry.removed.discard(name)
        pulled = _as_pulled(cluster, image, name)
        if pulled is None:
            _claim(cluster, name, target, is_newest=change.verb == "tag")
        for kubelet in kubelets:
            kubelet.image_arrived(name, pulled or image)


def _as_pulled(cluster: Cluster, image: Image, name: str) -> Image | None:
    """Return the registry's image if `image` is only a copy of it under the same name."""
    built = image.built
    if built is None or built.layers or not built.base or parse_reference(built.base).canonical != name:
        return None
    return cluster.images.original(name)


def _claim(cluster: Cluster, name: str, target: str, is_newest: bool) -> None:
    """Mark a name as built, and take its placeholder off the nodes."""
    registry = cluster.images
    # Users refer to podman's `localhost/site:1` as `site:1`, so a placeholder would hide that mistake.
    for each in dict.fromkeys((name, parse_reference(name.removeprefix("localhost/")).canonical)):
        if is_newest or each not in registry.builds.names:
            registry.builds.names[each] = target
        for kubelet in cluster.kubelets.values():
            present = kubelet.images.images.get(each)
            if present is not None and present.built is None and registry.original(each, assumes=False) is None:
                kubelet.image_removed(each)


def by_name(cluster: Cluster) -> dict[str, BuiltImage]:
    """Return the built images in Docker's stores by their short names. The newest wins if nodes differ."""
    builds = cluster.images.builds
    named = [pair for store in builds.stores.values() for pair in store.names.items() if pair[0] in builds.names]
    named.sort(key=lambda pair: builds.created[pair[1]])
    return {parse_reference(name).short: built for name, each in named if (built := builds.images[each].built)}


class Answers:
    """The answers to the `image_queries` of a login on a node."""

    def __init__(self, cluster: Cluster, node: str) -> None:
        self.cluster, self.node = cluster, node
        self.builds: Builds = cluster.images.builds
        self.store = self.builds.stores.get(node) or DockerStore()

    def answer(self, query: queries.ImageQuery[Any]) -> object:
        """Answer one query. The caller holds the gate's lock."""
        match query:
            case queries.StoredImages():
                return sorted(self._stored(), key=lambda each: -each.created)
            case queries.CachedLayer(key):
                return self.builds.layers.get(self.store.cache.get(key, ""))
            case queries.ImageNote(name):
                return self.cluster.images.about(name)
            case queries.NodeImages(name):
                found = {node: each.images.present(name) for node, each in self.cluster.kubelets.items()}
                pulled = getattr(base_image(name, self.cluster.images), "id", "")
                ids = {node: one.built.id if one.built else pulled for node, one in found.items() if one}
                return {node: ids.get(node, "") for node in found}
        try:
            return self._change(query)
        except ImageLimitError as error:
            return str(error)
        except JournalError as error:
            return f"k8slab: {error}"

    def _stored(self) -> list[queries.StoredImage]:
        clock, found = self.cluster.clock, []
        for identity in reversed(self.store.images):
            image = self.builds.images[identity]
            assert image.built is not None
            names = tuple(sorted(name for name, each in self.store.names.items() if each == identity))
            created = clock.unix_us - clock.now + self.builds.created[identity] if image.built.layers else IMAGES_BUILT
            found.append(queries.StoredImage(image.built, names, image.size, created))
        return found

    def _change(self, query: queries.ImageQuery[Any]) -> str:
        match query:
            case queries.CacheLayer(key, layer):
                if self.store.cache.get(key) != (target := self._layer(layer)):
                    self._enter(Change("cache", self.node, target, (key,)))
            case queries.AddImage(image, names):
                self._enter(Change("tag", self.node, self._image(image), names))
            case queries.RemoveImage(name):
                self._enter(Change("remove", self.node, name))
            case queries.PushImage(image, name):
                if refusal := self.cluster.images.push_error(parse_reference(name)):
                    return refusal
                self._enter(Change("publish", self.node, self._image(image), (name,)))
            case queries.LoadImage(image, names, nodes):
                for node in nodes:
                    if not (self.cluster.kubelets[node].powered and self.cluster.kubelets[node].runtime.up):
                        return f"k8slab: nothing was loaded, because {node} or its containerd is down. Start it first"
                self._enter(Change("load", self.node, self._image(image), names, nodes))
        return ""

    def _layer(self, layer: Layer) -> str:
        """Journal a layer if it is new, and return its digest."""
        target = digest(layer)
        if target not in self.builds.layers:
            self._enter(Change("layer", self.node, layer=layer))
        return target

    def _image(self, image: BuiltImage) -> str:
        """Journal an image if it is new, and return its ID."""
        if image.id not in self.builds.images:
            layers = tuple(map(self._layer, image.layers))
            self._enter(Change("image", self.node, image=replace(image, layers=()), layers=layers))
        return image.id

    def _enter(self, change: Change) -> None:
        apply(self.cluster, msgspec.to_builtins(change), self.cluster.clock.now)
