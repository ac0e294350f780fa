"""The images that learners bring to a lab: inputs like any other, journalled as data.

So a lab that is loaded, forked at an earlier time or graded pulls the same images with the same behaviour.
"""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING, Any

from k8slab.api.documents import load_all
from k8slab.containers.images import Image, ImageRegistry, InvalidReference, dump_image, load_image, parse_reference
from k8slab.containers.images.form import merged
from k8slab.runtime.program import Program
from k8slab.runtime.program_checks import ProgramError
from k8slab.sim.journal import JournalError

if TYPE_CHECKING:
    from k8slab.cluster.gate import Gate

PLAUSIBLE, STRICT = "plausible", "strict"
EXAMPLE = '{"shop:v2": {"program": {"ready_after": "3s"}}}'
PUSH, DELETE, PROTECT = "push", "delete", "protect"


class Registry(ImageRegistry):
    """A lab's registries of images: what changes them passes the gate.

    Args:
        gate: notes what comes in.
        rule: `plausible`: every image can be pulled that may exist in reality; `strict`: only those that are described.

    Raises ProgramError for another rule.
    """

    def __init__(self, gate: Gate, rule: str = PLAUSIBLE) -> None:
        if rule not in (PLAUSIBLE, STRICT):
            raise ProgramError(f"images is {rule!r}: write {STRICT!r} or {PLAUSIBLE!r}, which is the default")
        super().__init__(strict=rule == STRICT)
        self._gate = gate

    def __setitem__(self, name: str, program: Program | Image) -> None:
        """Bring an image. Raises InvalidReference, and ProgramError for what is no data."""
        image = self.made(name, program)
        self._enter({"verb": PUSH, "name": parse_reference(name).canonical, "image": dump_image(name, image)})

    def __delitem__(self, name: str) -> None:
        """Make an image unavailable to further pulls."""
        self._enter({"verb": DELETE, "name": parse_reference(name).canonical})

    def protect(self, repositories: str, username: str, password: str) -> None:
        """As `ImageRegistry.protect`."""
        self._enter({"verb": PROTECT, "name": repositories, "username": str(username), "password": str(password)})

    def bring(self, text: str) -> None:
        """Bring the images that a text (YAML or JSON) describes by name; `null` takes one away.

        The form is that of the catalogue: `{"shop:v2": {"size": "90M", "program": {"ready_after": "3s"}}}`. Raises
        DocumentError and ProgramError; then nothing was brought.
        """
        found: dict[str, Image | None] = {}
        for described in load_all(text):
            if not isinstance(described, dict) or not described:
                raise ProgramError(f"images are described by name, such as {EXAMPLE}, not {described!r}")
            for name, data in described.items():
                found[_canonical(name)] = None if data is None else self._described(name, data)
        for name, image in found.items():
            if image is None:
                del self[name]
            elif name in self.removed or self.own.get(name) != image:
                self[name] = image

    def _described(self, name: str, data: Any) -> Image:
        """The image of a description. What says no command has none but its program."""
        if isinstance(data, dict) and "like" in data:
            other = str(data["like"])
            if other not in self:
                raise ProgramError(f"images[{name!r}] is to be like {other!r}: there is no such image")
            data = merged(dump_image(other, self[other]), data)
        image = load_image(name, data)
        return image if image.entrypoint or image.cmd or image.binaries else replace(image, any_command=True)

    def described(self) -> dict[str, Any]:
        """The images that were brought, as `bring` takes them."""
        return {name: dump_image(name, image) for name, image in self.own.items() if name not in self.removed}

    def apply(self, data: dict[str, Any]) -> None:
        """Do again what a journal tells. Raises JournalError for what cannot be."""
        if data.get("verb") not in (PUSH, DELETE, PROTECT):
            raise JournalError(f"there is no way to {data.get('verb')!r} an image")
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
            else:
                super().protect(name, data["username"], data["password"])


def _canonical(name: Any) -> str:
    """An image's full name. Raises ProgramError for what cannot be one."""
    try:
        return parse_reference(str(name)).canonical
    except InvalidReference as error:
        raise ProgramError(f"no image can be called {name!r}: {error}") from None
