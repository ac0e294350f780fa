"""`docker build` and `podman build`: the command line, the choice of the context, and the finished image."""

from __future__ import annotations

import posixpath
import re
from typing import TYPE_CHECKING

from msgspec.structs import replace

from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.plugins.nodetools.docker import context
from k8slab.programs.plugins.nodetools.docker.builder import Builder
from k8slab.programs.plugins.nodetools.docker.dockerfile import BuildError, parse
from k8slab.programs.plugins.nodetools.docker.registry import push
from k8slab.programs.plugins.nodetools.docker.store import DockerError, Store, reference
from k8slab.programs.runtime import pflag
from k8slab.programs.runtime.filesystem import ADDED_FILES, NODE_SETTINGS
from k8slab.programs.runtime.image_queries import VALUED, Entry, HostEntry, PlaceholderReason

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

SWITCHES = frozenset("-q --quiet --no-cache --pull --pull-never --load --push --rm --force-rm --layers".split())
USAGE = """\
Usage:  {} build [OPTIONS] PATH

Options: -t NAME:TAG, -f DOCKERFILE, --build-arg NAME=VALUE, --target STAGE, --label NAME=VALUE, --no-cache, --push, -q
"""


def build(store: Store, program: str, args: list[str]) -> int:
    """Build an image from a Dockerfile, and store it under the names of `-t`. Raises DockerError."""
    shell = store.shell
    every: list[tuple[str, str]] = []
    flags, words = pflag.split(args, VALUED, every)
    if "--help" in flags or "-h" in flags:
        shell.write(USAGE.format(program))
        return 0
    dockerfile = flags.get("-f") or flags.get("--file") or ""
    try:
        if unknown := [flag for flag in flags if flag not in VALUED | SWITCHES]:
            raise DockerError(
                not_simulated(f"k8slab: the option {unknown[0]} of {program} build is not simulated, or does not exist")
            )
        if flags.get("--platform", "linux/amd64") != "linux/amd64":
            shell.complain(
                not_simulated(
                    "k8slab: --platform is not simulated: the image is built for linux/amd64, like the nodes", "ignored"
                )
            )
        if len(words) > 1 or (not words and program == "docker"):
            raise DockerError(
                f"ERROR: {program} build requires 1 argument, such as `.`\n\n{USAGE.format(program).strip()}"
            )
        return _build(store, words[0] if words else ".", dockerfile, flags, every)
    except BuildError as error:
        if place := error.instruction:
            rule = "-" * 20
            shell.complain(f"{dockerfile or 'Dockerfile'}:{place.line}\n{rule}\n{place.line:>4} | >>> {place}\n{rule}")
        shell.complain(f"ERROR: failed to build: {error}")
    return 1


def _build(store: Store, folder: str, dockerfile: str, flags: dict[str, str], every: list[tuple[str, str]]) -> int:
    shell, is_quiet = store.shell, "-q" in flags or "--quiet" in flags
    tags = [store.local_name(value) for flag, value in every if flag in ("-t", "--tag")]
    if "--push" in flags and not tags:
        raise BuildError("tag is needed when pushing to registry")
    names = [reference(tag).canonical for tag in tags]
    given = [value for flag, value in every if flag == "--build-arg"]
    arguments = {name: shell.vars[name] for name in given if name in shell.exported and name in shell.vars}
    arguments |= dict(each.split("=", 1) for each in given if "=" in each)
    text, tree = _sources(shell, folder, dockerfile, store.is_podman)
    builder = Builder(shell, store, tree, arguments, "--no-cache" not in flags, len if is_quiet else shell.write)
    stage = builder.build(parse(text), flags.get("--target", ""))
    labels = dict(value.partition("=")[::2] for flag, value in every if flag == "--label")
    stage.set(labels=stage.image.config.labels | labels)
    image = replace(stage.image, placeholder=shell.ask(PlaceholderReason(stage.image)))
    store.add(image, tags)
    builder.number += 1
    builder.show("\n".join((f"writing image {image.id} done", *(f"naming to {name} done" for name in names))))
    shell.write(f"{image.id}\n" * is_quiet)
    if image.placeholder:
        shell.complain(
            f"k8slab: this image will run a placeholder instead of its program, because {image.placeholder}."
        )
    return max((push(store, "docker push", [tag]) for tag in tags if "--push" in flags), default=0)


def _sources(shell: Context, folder: str, dockerfile: str, is_podman: bool) -> tuple[str, context.Context]:
    """Return the Dockerfile's text and the context. They are on the user's computer if the node lacks them."""

    def read(path: str, is_host: bool) -> Entry | None:
        if is_host:
            return shell.ask(HostEntry(path))
        return context.entry_in(shell.files, shell.path(path).rstrip("/") or "/")

    if re.match(r"\w+://|git@", folder):
        raise BuildError(
            not_simulated("k8slab: a context at a URL is not simulated. Download its files, and name their directory")
        )
    if folder == "-":
        return shell.slurp(), context.Context(lambda path: None, shell.budget)
    usual = ("Containerfile", "Dockerfile", "dockerfile") if is_podman else ("Dockerfile", "dockerfile")
    paths = [dockerfile] if dockerfile else [posixpath.join(folder, name) for name in usual]
    places = ((path, is_host) for is_host in (False, True) for path in paths)
    found = ((path, is_host, file) for path, is_host in places if (file := read(path, is_host)))
    path, is_host, file = next(found, (paths[-1] if dockerfile else paths[-2], False, None))
    is_host = (is_host or not read(folder, False)) and read(folder, True) is not None
    if not (root := read(folder, is_host)) or root.names is None:
        raise BuildError(f'unable to prepare context: path "{folder}" not found')
    if file is None and dockerfile != "-":
        raise BuildError(f"failed to read dockerfile: open {path}: no such file or directory")
    rules = read(f"{path}.dockerignore", is_host) or read(posixpath.join(folder, ".dockerignore"), is_host)
    ignored = rules.text if rules else ""
    if ADDED_FILES in shell.files and shell.path(folder).rstrip("/") == "/root":
        # The home directory is the copy of the user's folder, which does not have the node's settings.
        ignored = "\n".join((ignored, *NODE_SETTINGS))
    tree = context.Context(lambda path: read(posixpath.join(folder, path), is_host), shell.budget, ignored, is_host)
    return file.text if file else shell.slurp(), tree
