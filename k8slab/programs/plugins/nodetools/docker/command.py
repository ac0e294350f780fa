"""The subcommands of `docker`, `podman` and `buildah`. podman prints what Docker does, but has its own image names."""

from __future__ import annotations

import re
from collections.abc import Callable
from shlex import quote
from typing import TYPE_CHECKING

from k8slab.base.lazy import lazy_imports
from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.plugins.nodetools.docker import archive, inspection, registry
from k8slab.programs.plugins.nodetools.docker.arguments import parse
from k8slab.programs.plugins.nodetools.docker.store import DockerError, Store, reference, reporting
from k8slab.programs.runtime import image_queries, pflag

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

with lazy_imports(globals()):
    from k8slab.programs.plugins.nodetools.docker.build import build

Argv = list[str]
ALIASES = {
    "image ls": "images", "image list": "images", "image rm": "rmi", "image remove": "rmi", "buildx build": "build",
    "builder build": "build", "bud": "build", "container run": "run",
}  # fmt: skip
RUN_VALUED = """
    -p --publish -e --env -v --volume -w --workdir -u --user -l --label -m --memory -h --hostname --name --network --net
    --entrypoint --env-file --restart --mount --platform --cpus --link --add-host --cap-add --cap-drop --pull --tmpfs
""".split()


@reporting
def docker(shell: Context, argv: Argv) -> int:
    """Run `docker`, `podman` or `buildah`. Only the commands for images are simulated."""
    program, pair = argv[0].rpartition("/")[2], " ".join(argv[1:3])
    length = 2 if pair in ALIASES or pair.startswith("image ") else 1
    typed, args = " ".join(argv[1 : 1 + length]), argv[1 + length :]
    verb, command = ALIASES.get(typed, typed.removeprefix("image ")), f"{program} {typed}".strip()
    store = Store(shell, is_podman=program != "docker")
    if program == "docker-compose" or verb == "compose":
        raise DockerError(
            not_simulated(
                f"k8slab: `{command}` is not simulated, so nothing was built or started. Build each image with "
                "`docker build -t NAME DIRECTORY`, and run it with `kubectl run` or a Deployment"
            )
        )
    if verb == "build":
        store.images()  # A container gets its error before the build prints anything.
        return build(store, program, args)
    if verb not in COMMANDS:
        simulated = ", ".join(["build", *(name for name in COMMANDS if name not in ("run", "login", "logout"))])
        raise DockerError(
            not_simulated(
                f"k8slab: `{command}` is not available, because the nodes run containerd.\nUse `kubectl run` to "
                f"start a container, and `crictl ps` to list containers. For images, {program} has {simulated}"
            )
        )
    return COMMANDS[verb](store, command, args)


def _tag(store: Store, command: str, args: Argv) -> int:
    source, target = parse(command, args, "", 2, 2)[1]
    if reference(target).digest:
        raise DockerError("refusing to create a tag with a digest reference")
    store.add(store.require(source)[0].image, [store.local_name(target)])
    return 0


@reporting
def _remove_one(shell: Context, store: Store, word: str, is_forced: bool) -> int:
    stored, name = store.require(word)
    names, identity = (name,) if name else stored.names, stored.image.id
    if len({reference(each).repository for each in names}) > 1 and not is_forced:
        raise DockerError(
            f"Error response from daemon: conflict: unable to delete {identity[7:19]} (must be forced) - "
            "image is referenced in multiple repositories"
        )
    for each in names:
        store.change(image_queries.RemoveImage(each))
        shell.write(f"Untagged: {reference(each).short}\n")
    if names == stored.names:
        store.change(image_queries.RemoveImage(identity))
        shell.write(f"Deleted: {identity}\n")
    return 0


def _remove(store: Store, command: str, args: Argv) -> int:
    flags, words = parse(command, args, "-f,--force", 1)
    codes = [_remove_one(store.shell, store, word, "force" in flags) for word in words]
    return 0 if "force" in flags else max(codes)


def _run(store: Store, command: str, args: Argv) -> int:
    """Refuse to run a container, and name the commands that run its image in a Pod."""
    image = next(iter(pflag.split(args, RUN_VALUED)[1]), "")
    stored, name = store.find(image) or (None, "")
    image = reference(name).short if name else image or "IMAGE"
    pod = re.sub("[^a-z0-9]+", "-", re.split("[:@]", image.rpartition("/")[2])[0].lower()).strip("-")
    lines = [f"kubectl run {pod} --image={quote(image)}"]
    if stored and name and stored.image.layers:
        is_loaded = set(store.on_nodes(name).values()) == {stored.image.id}
        lines = [*([] if is_loaded else [f"kind load docker-image {image}"]), f"{lines[0]} --image-pull-policy=Never"]
    said = not_simulated(
        f"k8slab: `{command}` is not available, because the nodes run containerd. Run the image in a Pod:"
    )
    raise DockerError("\n  ".join((said, *lines)))


COMMANDS: dict[str, Callable[[Store, str, Argv], int]] = {
    "tag": _tag, "images": inspection.images, "history": inspection.history, "inspect": inspection.inspect,
    "rmi": _remove, "push": registry.push, "pull": registry.pull, "login": registry.login, "logout": registry.login,
    "save": archive.save, "load": archive.load, "run": _run,
}  # fmt: skip
