"""The parts of an object that the lab does not simulate, and the sentences that report them."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import Literal

from k8slab.base.i18n import _, ngettext, translate_engine
from k8slab.explain.analysis.graph import Key

Kind = Literal["program", "command", "field", "setting", "notice", "object", "kind", "cluster"]
#: A headline names at most this many objects, and a sentence this many settings.
_MAX_IN_HEADLINE, _MAX_NAMES = 3, 30


@dataclass(frozen=True)
class Unsimulated:
    """A part of an object that has an effect on a real cluster, and that the lab does not simulate.

    Attributes:
        key: The kind, namespace and name of the object.
        kind: ``"program"`` if a placeholder takes the place of a container's program, ``"command"`` for a command that
            a container could not run, ``"field"``, ``"setting"``, ``"notice"`` for what a program reports in its own
            words, ``"object"`` if nothing acts on the whole object, ``"kind"`` if its kind is not defined, or
            ``"cluster"`` if no program can be examined, as in a real cluster.
        name: The image, the field's path, the setting's name, or the notice. It is empty for a whole object.
        container: The container's name, unless that is the Pod's only container.
        is_significant: Whether a finding may depend on it. That is false for settings such as a log level.
    """

    key: Key
    kind: Kind
    name: str = ""
    container: str = ""
    is_significant: bool = True

    @property
    def place(self) -> str:
        """The object as ``Kind/name``, with the container if there is one."""
        if self.container:
            return _("{object} (container {name})").format(object=self.key, name=self.container)
        return str(self.key)

    def to_dict(self) -> dict[str, str]:
        """Return it as JSON data."""
        where = {"object": str(self.key), "namespace": self.key.namespace, "container": self.container}
        return where | {"kind": self.kind, "name": self.name}


def headline(parts: Sequence[Unsimulated]) -> str:
    """Return the sentences that replace "No problem found" if a program did not run or an object has no effect."""
    if places := _places(parts, "program"):
        return ngettext(
            "Kubernetes accepts the manifests, but the program of {names} was not run: the lab has only a placeholder "
            "for it.",
            "Kubernetes accepts the manifests, but the programs of {names} were not run: the lab has only "
            "placeholders for them.",
            len(places),
        ).format(names=_first(places))
    if places := _places(parts, "command"):
        text = _("Kubernetes accepts the manifests, but a part of the program of {names} was not run.")
    elif places := _places(parts, "object"):
        text = _("Kubernetes accepts the manifests, but nothing in the lab acts on {names}.")
    elif places := _places(parts, "kind"):
        text = _("Objects of the kind {names} were skipped. The other objects show no problem.")
    else:
        return ""
    return text.format(names=_first(places))


def not_tested(parts: Sequence[Unsimulated]) -> Iterator[str]:
    """Yield sentences that list all parts."""
    if images := [one.name for one in parts if one.kind == "program"]:
        text = _("Not tested: the programs of {images}, which give fixed answers here and call nothing.")
        yield text.format(images=_code(images))
    if objects := _places(parts, "object"):
        yield _("Not tested: {objects}, on which nothing in the lab acts.").format(objects=_code(objects))
    if kinds := _places(parts, "kind"):
        text = _("Not tested: objects of the kind {kinds}, which no manifest defines. Findings may not hold with them.")
        yield text.format(kinds=_code(kinds))
    for place, names in _by_place(parts, "field", "setting").items():
        text = _("Not tested: {names} of `{object}`, which k8slab does not simulate.")
        yield text.format(names=_code(names), object=place)
    for place, notices in _by_place(parts, "command", "notice").items():
        yield _("Not tested in `{object}`: {notices}.").format(object=place, notices=_joined(notices))


def doubts(parts: Sequence[Unsimulated]) -> Iterator[str]:
    """Yield the sentences for a finding that may not hold because of some parts."""
    if names := [one.name for one in parts if one.kind in ("field", "setting")]:
        text = _("k8slab does not simulate {names}, so this finding may not hold on a real cluster.")
        yield text.format(names=_code(names))
    if objects := _places(parts, "object"):
        text = _("Nothing in the lab acts on {objects}, so this finding may not hold on a real cluster.")
        yield text.format(objects=_code(objects))
    for place, notices in _by_place(parts, "command", "notice").items():
        text = _("This finding may not hold on a real cluster, because of a limit of the lab in `{object}`: {notices}.")
        yield text.format(object=place, notices=_joined(notices))


def _places(parts: Iterable[Unsimulated], kind: Kind) -> list[str]:
    return list(dict.fromkeys(one.place for one in parts if one.kind == kind))


def _by_place(parts: Iterable[Unsimulated], *kinds: Kind) -> dict[str, list[str]]:
    found: dict[str, list[str]] = {}
    for one in parts:
        if one.kind in kinds:
            found.setdefault(one.place, []).append(one.name)
    return found


def _first(names: Sequence[str], most: int = _MAX_IN_HEADLINE) -> str:
    shown = _(", ").join(names[:most])
    return _("{names} and {n} more").format(names=shown, n=len(names) - most) if names[most:] else shown


def _code(names: Iterable[str]) -> str:
    return _first([f"`{name}`" for name in dict.fromkeys(names)], _MAX_NAMES)


def _joined(notices: Iterable[str]) -> str:
    return _("; ").join(translate_engine(one).rstrip(".。") for one in dict.fromkeys(notices))
