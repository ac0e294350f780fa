"""The text of a form that was not saved. The answer shows all of it, whatever the cause was."""

from __future__ import annotations

from collections.abc import Mapping
from html.parser import HTMLParser
from typing import NamedTuple

from k8slab.classroom.grader.model.plaintext import clean

#: The arguments in a form's URL. A hub reads the XSRF token before the body.
IN_URL = "name", "learner", "action", "seen", "_xsrf"
#: The names, up to a colon, of buttons, hidden fields and lists of checkboxes. Any other field counts as typed.
_NOT_TYPED = {
    "all",
    "digest",
    "distinct",
    "other",
    "pair",
    "same",
    "accept",
    "assignment",
    "change",
    "column",
    "concern",
    "exercise",
    "failure",
    "file",
    "fill",
    "keep",
    "line-item",
    "member",
    "next",
    "open",
    "plan",
    "present",
    "purpose",
    "replace",
    "shown",
    "submission",
    "team",
}
#: The prefix of a hidden field with the value that its page showed in another field.
_SHOWN = "shown-"


class Field(NamedTuple):
    """One value of a form. ``is_typed`` says whether a person has entered it."""

    name: str
    value: str
    is_typed: bool

    @property
    def label(self) -> str:
        """The field's name for a reader."""
        kind, _, subject = self.name.partition(":")
        return kind.replace("_", " ").capitalize() + (f" ({subject.rstrip('/')})" if subject else "")


def fields_of(arguments: Mapping[str, list[str]]) -> list[Field]:
    """Return the values in the body of a form."""
    fields = []
    for name, values in arguments.items():
        is_input = not name.startswith(_SHOWN) and name.partition(":")[0] not in _NOT_TYPED
        unchanged = {"", *map(_plain, arguments.get(_SHOWN + name, []))}
        if name not in IN_URL:
            fields += [Field(name, clean(value), is_input and _plain(value) not in unchanged) for value in values]
    return fields


def typed_in(arguments: Mapping[str, list[str]]) -> list[Field]:
    """Return the values of a form that a person has entered."""
    return [field for field in fields_of(arguments) if field.is_typed]


def missing_from(page: str, fields: list[Field]) -> list[Field]:
    """Return the fields whose values are not in the forms of a page."""
    reader = _FormReader()
    reader.feed(page)
    return [field for field in fields if (field.name, _plain(field.value)) not in reader.values]


def _plain(text: str) -> str:
    return clean(text).strip()


class _FormReader(HTMLParser):
    """Collects the names and values that the forms of a page would send."""

    def __init__(self) -> None:
        super().__init__()
        self.values: set[tuple[str, str]] = set()
        self._name = self._text = ""

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        attributes = {name: value or "" for name, value in attrs}
        if tag in ("input", "select", "textarea"):
            self._name, self._text = attributes.get("name", ""), ""
        is_choice = tag == "option" or attributes.get("type") in ("checkbox", "radio")
        if is_choice and attributes.keys() & {"checked", "selected"}:
            self.values.add((self._name, attributes.get("value", "on")))
        elif tag == "input" and not is_choice:
            self.values.add((self._name, _plain(attributes.get("value", ""))))

    def handle_data(self, data: str) -> None:
        self._text = data

    def handle_endtag(self, tag: str) -> None:
        if tag == "textarea":
            self.values.add((self._name, _plain(self._text)))
