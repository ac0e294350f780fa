"""Docker's images and build cache on a node. podman shares them."""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence
from contextlib import suppress
from functools import wraps
from typing import TYPE_CHECKING, Concatenate, ParamSpec

from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.containers.images.reference import InvalidReference, Reference, parse_reference
from k8slab.programs.runtime import image_queries as queries
from k8slab.programs.runtime.built_image import BuiltImage

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

P = ParamSpec("P")
MINIKUBE = "MINIKUBE_ACTIVE_DOCKERD"
"""The variable that `minikube docker-env` sets. While it is set, new images also go to the nodes."""
IN_CONTAINER = "k8slab: a container cannot use Docker's images. Run this command in the terminal, or after `ssh NODE`"


class DockerError(Exception):
    """A command fails. The message is printed as it is, and the exit code is 1."""


def reporting(command: Callable[Concatenate[Context, P], int]) -> Callable[Concatenate[Context, P], int]:
    """Make a command print a DockerError, and return 1 for it."""

    @wraps(command)
    def run(shell: Context, /, *args: P.args, **keywords: P.kwargs) -> int:
        try:
            return command(shell, *args, **keywords)
        except DockerError as error:
            shell.complain(str(error))
            return 1

    return run


def reference(name: str) -> Reference:
    """Parse an image name. Raises DockerError."""
    try:
        return parse_reference(name)
    except InvalidReference as error:
        raise DockerError(f'Error parsing reference: "{name}" is not a valid repository/tag: {error}') from None


def podman_name(name: str) -> str:
    """Return the name that podman gives to a local image.

    >>> podman_name("site:1"), podman_name("me/site"), podman_name("quay.io/me/site"), podman_name("localhost/site")
    ('localhost/site:1', 'localhost/me/site', 'quay.io/me/site', 'localhost/site')
    """
    return name if re.match(r"(localhost|[^/]*[.:][^/]*)/", name) else f"localhost/{name}"


class Store:
    """The images and the build cache of the shell's node. Every method can raise DockerError."""

    def __init__(self, shell: Context, is_podman: bool = False) -> None:
        self.shell, self.is_podman = shell, is_podman

    def local_name(self, name: str) -> str:
        """Return the name under which this program stores an image that the user tags."""
        return podman_name(name) if self.is_podman else name

    def images(self) -> list[queries.StoredImage]:
        """Return all images, newest first."""
        found = self.shell.ask(queries.StoredImages())
        if found is None:
            raise DockerError(not_simulated(IN_CONTAINER))
        return found

    def find(self, name_or_id: str) -> tuple[queries.StoredImage, str] | None:
        """Return an image and the canonical name that matched, which is "" for an ID or the start of one."""
        images, spellings = self.images(), [name_or_id, podman_name(name_or_id)]
        for spelling in reversed(spellings) if self.is_podman else spellings:
            with suppress(InvalidReference):
                name = parse_reference(spelling).canonical
                if found := [each for each in images if name in each.names]:
                    return found[0], name
        digits = name_or_id.removeprefix("sha256:")
        found = [each for each in images if digits and each.image.id.startswith(f"sha256:{digits}")]
        return (found[0], "") if len(found) == 1 else None

    def require(self, name_or_id: str) -> tuple[queries.StoredImage, str]:
        """Return the result of `find`, and raise Docker's error if there is none."""
        if found := self.find(name_or_id):
            return found
        raise DockerError(self.absence(name_or_id))

    def absence(self, name: str) -> str:
        """Return Docker's error for a missing image."""
        return f"Error response from daemon: No such image: {reference(name).short}"

    def add(self, image: BuiltImage, names: Sequence[str]) -> None:
        """Store an image, and move the names to it."""
        canonical = tuple(reference(name).canonical for name in names)
        self.change(queries.AddImage(image, canonical))
        if canonical and MINIKUBE in self.shell.exported and self.shell.vars.get(MINIKUBE):
            self.change(queries.LoadImage(image, canonical, tuple(self.on_nodes(canonical[0]))))

    def on_nodes(self, name: str) -> dict[str, str]:
        """Return the ID of the image that each node has under a name, or ""."""
        return self.shell.ask(queries.NodeImages(name)) or {}

    def change(self, request: queries.ImageQuery[str]) -> None:
        """Send a request, and raise its error."""
        error = self.shell.ask(request)
        if error != "":
            raise DockerError(error or not_simulated(IN_CONTAINER))
