"""The questions about a hand-in and their scenes. Both are untrusted, because a jailed process sends them."""

from __future__ import annotations

from typing import Annotated, Any, Literal, TypeVar

import msgspec

from k8slab.classroom.grader.model.plaintext import clean_all
from k8slab.explain.quiz.model import Item

Purpose = Literal["oral", "supervised"]
ORAL: Purpose = "oral"
SUPERVISED: Purpose = "supervised"

#: The maximum size in bytes of a question with its key, and of a scene.
MAX_ITEM_BYTES, MAX_SCENE_BYTES = 2**18, 2**23
MAX_STEPS = 40
#: A view draws an element for each number that can be clicked, and for each choice.
_MAX_CHOICES = 100
_MAX_IDEA = 100

T = TypeVar("T")


class Step(msgspec.Struct):
    """A step of a scene. Its pictures are SVG images for both themes, which a page may show only as `img`."""

    text: str
    reason: str
    light: str
    dark: str


class Scene(msgspec.Struct):
    """What happened in a question's experiment, and how it ended. ``total`` also counts steps that were left out."""

    steps: Annotated[list[Step], msgspec.Meta(max_length=MAX_STEPS)] = []
    total: int = 0
    outcome: str = ""


def read_item(data: Any) -> Item | None:
    """Return untrusted plain data as a question, or None if it is not one that a page can show."""
    item = _decoded(data, Item, MAX_ITEM_BYTES)
    return item if item and _is_consistent(item) else None


def read_scene(data: Any) -> Scene | None:
    """Return untrusted plain data as a scene, or None."""
    return _decoded(data, Scene, MAX_SCENE_BYTES)


def _decoded(data: Any, kind: type[T], limit: int) -> T | None:
    try:
        text = msgspec.json.encode(clean_all(data))
        return msgspec.json.decode(text, type=kind) if len(text) <= limit else None
    except (ValueError, OverflowError, RecursionError):
        return None


def _is_consistent(item: Item) -> bool:
    prompt, key = item.prompt, item.key
    lines = range(1, len(prompt.listing) + 1)
    if not (prompt.sentences and 0 <= prompt.most <= _MAX_CHOICES and len(prompt.choices) <= _MAX_CHOICES):
        return False
    if len(key.idea) > _MAX_IDEA:
        return False
    if prompt.edit and not (prompt.edit.removed >= 0 and 1 <= prompt.edit.line <= len(lines) + 1 - prompt.edit.removed):
        return False
    if prompt.form == "choice":
        return key.answer in prompt.choices
    if prompt.form == "line":
        return all(one in lines for one in (key.answer, *key.also))
    return isinstance(key.answer, int)
