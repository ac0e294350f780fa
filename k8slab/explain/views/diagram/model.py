"""The data model of a diagram. It has no sizes: the browser wraps the text and routes the lines."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import Any, NamedTuple

PLAIN, BAD, OFF = "", "bad", "off"
"""The tone of a box: normal, failing, or unused."""
SYSTEM = "kube-system"


class Box(NamedTuple):
    """A box in a diagram, which represents one Kubernetes object or cluster component.

    ``name`` identifies it, and is what gets selected, such as ``pod/default/web``. ``about`` is its tooltip. ``state``
    is a Pod's state code (0 for other objects), and ``switches`` are a Pod's probes and whether each works normally.
    """

    name: str
    title: str
    note: str = ""
    about: str = ""
    tone: str = PLAIN
    state: int = 0
    switches: tuple[tuple[str, bool], ...] = ()


class Card(NamedTuple):
    """A group of diagram boxes that are drawn together, such as a Service and its Pods.

    ``columns[n - 1]`` is the card's column when there is room for n columns. Linked cards must be in the same or in
    adjacent columns. Cards of one ``section`` share a horizontal band. A ``tall`` card fills the height of its band.
    """

    boxes: Sequence[Box]
    columns: Sequence[int]
    section: int = 0
    tall: bool = False


class Link(NamedTuple):
    """An arrow between two boxes.

    ``kind`` is ``owns``, ``selects``, ``uses``, ``calls``, ``refers``, ``routes`` or ``talks``.
    """

    source: str
    target: str
    kind: str


class Diagram(NamedTuple):
    """A diagram: groups of boxes (cards) and the arrows between boxes.

    ``card_width`` is the width in pixels that a column needs.
    """

    title: str
    cards: Sequence[Card]
    links: Sequence[Link] = ()
    note: str = ""
    card_width: int = 0

    @property
    def boxes(self) -> list[Box]:
        """All boxes of the diagram, in one flat list."""
        return [box for card in self.cards for box in card.boxes]


def diagram_data(diagram: Diagram) -> dict[str, Any]:
    """Return the diagram as plain data for the front end."""
    cards = [{**card._asdict(), "boxes": [box._asdict() for box in card.boxes]} for card in diagram.cards]
    return {**diagram._asdict(), "cards": cards, "links": [link._asdict() for link in diagram.links]}


def name_of(obj: Any) -> str:
    """Return a namespaced object's ID in a diagram, such as ``pod/default/web``."""
    return f"{obj.kind.lower()}/{obj.metadata.namespace}/{obj.metadata.name}"


def title_of(obj: Any, name: str = "") -> str:
    """Return an object's name (or ``name``), followed by its namespace as in DNS unless that is ``default``."""
    namespace = obj.metadata.namespace
    return (name or obj.metadata.name) + ("" if namespace == "default" else f".{namespace}")


def is_system(obj: Any) -> bool:
    """Return whether an object belongs to Kubernetes itself. Such objects are shown only in their own namespace."""
    meta = obj.metadata
    return bool(meta.namespace == SYSTEM or (meta.namespace == "default" and meta.name == "kubernetes"))


def selects(service: Any, pod: Any) -> bool:
    """Return whether a Service's selector matches a Pod."""
    selector, labels = service.spec.selector, pod.metadata.labels or {}
    same = service.metadata.namespace == pod.metadata.namespace
    return bool(selector) and same and all(labels.get(key) == value for key, value in selector.items())


def in_order(objects: Iterable[Any]) -> list[Any]:
    """Sort objects by name in natural order: worker-2 comes before worker-10."""
    return sorted(objects, key=lambda obj: _counted(obj.metadata.name))


def _counted(name: str) -> tuple[str, int, str]:
    head, _, number = name.rpartition("-")
    return (head, int(number), "") if number.isdigit() and len(number) < 5 else (name, 0, "")
