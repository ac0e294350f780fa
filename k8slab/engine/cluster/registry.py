"""The images that users add to a lab.

They are journalled as data, so a lab that is loaded, forked or graded pulls the same images with the same behaviour.
"""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING, Any

from k8slab.base.sim.journal import JournalError
from k8slab.kube.api import yaml_reader
from k8slab.kube.api.documents import DocumentError, explain, load_own
from k8slab.programs.containers.images import (
    Image,
    ImageRegistry,
    InvalidReference,
    dump_image,
    load_image,
    parse_reference,
)
from k8slab.programs.containers.images.registry import UNKNOWN
from k8slab.programs.containers.images.serialization import merged
from k8slab.programs.runtime.program import Program
from k8slab.programs.runtime.program_checks import ProgramError

if TYPE_CHECKING:
    from k8slab.engine.cluster.gate import Gate

PLAUSIBLE, STRICT = "plausible", "strict"
EXAMPLE = '{"shop:v2": {"program": {"ready_after": "3s"}}}'
PUSH, DELETE, PROTECT, IMPORT = "push", "delete", "protect", "import"
IMPORTED = "A placeholder runs in place of the real program, and behaves as the imported container did."


class Registry(ImageRegistry):
    """The images that a lab's nodes can pull, available as ``lab.images``.

    Assign a ``Program`` to a name to add an image, and use ``del`` to make further pulls fail. Forks and saved labs
    include these changes.

    Examples:
        >>> from k8slab import Program
        >>> lab = Lab(images="strict")
        >>> lab.images["shop:v2"] = Program(ready_after="3s")
        >>> "shop:v2" in lab.images, "shop:v3" in lab.images
        (True, False)
    """

    #: In a twin, the packed objects of the real cluster. It is empty if an earlier release has saved the twin.
    dump = ""

    def __init__(self, gate: Gate, rule: str = PLAUSIBLE) -> None:
        if rule not in (PLAUSIBLE, STRICT):
            raise ProgramError(f"images must be {STRICT!r} or {PLAUSIBLE!r} (the default), not {rule!r}")
        super().__init__(strict=rule == STRICT)
        self._gate = gate

    def __setitem__(self, name: str, program: Program | Image) -> None:
        """Add an image. Raises InvalidReference for an invalid name, and ProgramError for an invalid program."""
        image = self.made(name, program)
        self._enter({"verb": PUSH, "name": parse_reference(name).canonical, "image": dump_image(name, image)})

    def __delitem__(self, name: str) -> None:
        """Make an image unavailable to further pulls."""
        self._enter({"verb": DELETE, "name": parse_reference(name).canonical})

    def protect(self, repositories: str, username: str, password: str) -> None:
        """Make a registry or a path in it private, so that Pods need ``imagePullSecrets`` to pull from it.

        Args:
            repositories: A registry such as ``"registry.example.com"``, optionally with a path.
            username: The user name that the registry accepts.
            password: The password that it accepts.
        """
        self._enter({"verb": PROTECT, "name": repositories, "username": str(username), "password": str(password)})

    def bring(self, text: str) -> None:
        """Add the images that a YAML or JSON document describes. If one is invalid, none is added.

        Args:
            text: A mapping from image names to descriptions. ``null`` removes an image.

        Raises:
            DocumentError: The text is not valid YAML or JSON.
            ProgramError: A name or description is invalid.

        Examples:
            >>> Lab().images.bring('{"shop:v2": {"size": "90M", "program": {"ready_after": "3s"}}}')
        """
        with yaml_reader.naming_pasted(text):
            try:
                self._bring(load_own(text, yaml_reader.warning("the description of images")))
            except DocumentError as error:
                error.args = (explain(error, text),)
                raise

    def _bring(self, documents: list[Any]) -> None:
        found: dict[str, Image | None] = {}
        for described in documents:
            if not isinstance(described, dict) or not described:
                raise ProgramError(
                    f"expected a mapping from image names to descriptions, such as {EXAMPLE}, not {described!r}"
                )
            for name, data in described.items():
                found[_canonical(name)] = None if data is None else self._described(name, data)
        for name, image in found.items():
            if image is None:
                del self[name]
            elif name in self.removed or self.own.get(name) != image:
                self[name] = image

    def _described(self, name: str, data: Any) -> Image:
        """Build an image from its description. An image without a command accepts any command."""
        if isinstance(data, dict) and "like" in data:
            other = str(data["like"])
            if other not in self:
                raise ProgramError(f"images[{name!r}].like: there is no image {other!r}")
            data = merged(dump_image(other, self[other]), data)
        image = load_image(name, data)
        return image if image.entrypoint or image.cmd or image.binaries else replace(image, any_command=True)

    def described(self) -> dict[str, Any]:
        """Return the images that were added to this lab, in the format of ``bring``."""
        return {name: dump_image(name, image) for name, image in self.own.items() if name not in self.removed}

    def apply(self, data: dict[str, Any]) -> None:
        """Replay a journal entry. Raises JournalError if it is invalid."""
        if data.get("verb") not in (PUSH, DELETE, PROTECT, IMPORT):
            raise JournalError(f"unknown image operation {data.get('verb')!r}")
        self._enter(data)

    def _enter(self, data: dict[str, Any]) -> None:
        gate, verb, name = self._gate, data["verb"], data["name"]
        image = load_image(name, data["image"]) if verb == PUSH else None
        with gate.lock:
            gate.record("image", data)
            if image is not None:
                super().__setitem__(name, image)
            elif verb == DELETE:
                super().__delitem__(name)
            elif verb == IMPORT:
                self._import(data["images"], data["programs"])
                self.dump = data.get("dump", "")
            else:
                super().protect(name, data["username"], data["password"])

    def _import(self, images: list[str], programs: dict[str, dict[str, Any]]) -> None:
        """Make a real cluster's images available, and give its containers their behaviour (`Lab.from_cluster`)."""
        self.own |= {name: UNKNOWN for name in images if name not in self}
        self.imported = {
            key: Image(Program(memory="1Mi", **arguments), any_command=True, user="65532", about=IMPORTED)
            for key, arguments in programs.items()
        }


def _canonical(name: Any) -> str:
    """Return an image's canonical name. Raise ProgramError if the name is invalid."""
    try:
        return parse_reference(str(name)).canonical
    except InvalidReference as error:
        raise ProgramError(f"{name!r} is not a valid image name: {error}") from None
