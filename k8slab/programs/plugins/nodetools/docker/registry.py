"""`docker push` and `pull`, with the lab's simulated registry."""

from __future__ import annotations

from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.plugins.nodetools.docker.archive import blobs_of
from k8slab.programs.plugins.nodetools.docker.arguments import parse
from k8slab.programs.plugins.nodetools.docker.store import DockerError, Store, reference
from k8slab.programs.runtime import image_queries, node_queries
from k8slab.programs.runtime.built_image import digest


def _note_default_tag(store: Store, flags: dict[str, str], name: str) -> None:
    if "quiet" not in flags and ":" not in name.rpartition("/")[2]:
        store.shell.write("Using default tag: latest\n")


def push(store: Store, command: str, args: list[str]) -> int:
    """Run `docker push NAME`, or `podman push IMAGE [DESTINATION]`."""
    flags, words = parse(command, args, "-q,--quiet --tls-verify", 1, 1 + store.is_podman)
    stored, name = store.find(words[0]) or (None, "")
    target = reference(words[1].removeprefix("docker://") if words[1:] else name or words[0])
    if target.digest:
        raise DockerError("cannot push a digest reference")
    _note_default_tag(store, flags, words[-1])
    if "quiet" not in flags:
        store.shell.write(f"The push refers to repository [{target.repository}]\n")
    if stored is None or not (name or words[1:]):
        raise DockerError(f"An image does not exist locally with the tag: {target._replace(tag='').short}")
    image = stored.image
    store.change(image_queries.PushImage(image, target.canonical))
    lines = [f"{digest(layer)[:12]}: Pushed" for layer in reversed(image.layers) if layer.files]
    lines.append(f"{target.tag}: digest: {image.id} size: {len(blobs_of(store.shell, image)[-1])}")
    store.shell.write("\n".join([target.canonical] if "quiet" in flags else lines) + "\n")
    return 0


def pull(store: Store, command: str, args: list[str]) -> int:
    """Run `docker pull NAME`."""
    flags, (word,) = parse(command, args, "-q,--quiet --tls-verify", 1, 1)
    name, before = reference(word), store.find(word)
    _note_default_tag(store, flags, word)
    image = store.shell.ask(node_queries.BaseImage(name.canonical))
    if isinstance(image, str):
        image, newline, notice = image.partition("\n")
        if "access denied" in image:
            repository = name._replace(tag="", digest="").short
            image = f"pull access denied for {repository}, repository does not exist or may require 'docker login'"
        elif image.endswith("not found"):
            image = f"manifest for {name.short} not found: manifest unknown: manifest unknown"
        raise DockerError(f"Error response from daemon: {image}{newline}{notice}")
    store.add(image, [name.canonical])
    if "quiet" not in flags:
        status = "Image is up to date" if before and before[0].image == image else "Downloaded newer image"
        store.shell.write(f"{name.digest or name.tag}: Pulling from {name.path}\nDigest: {image.id}\n")
        store.shell.write(f"Status: {status} for {name.short}\n")
    store.shell.write(f"{name.canonical}\n")
    if about := store.shell.ask(image_queries.ImageNote(name.canonical)):
        store.shell.complain(f"k8slab: {about}")
    return 0


def login(store: Store, command: str, args: list[str]) -> int:
    """Run `docker login` or `logout`, which have no effect."""
    store.shell.complain(
        not_simulated(f"k8slab: `{command}` is not simulated. Only a private repository would need it", "ignored")
    )
    return 0
