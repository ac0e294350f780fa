"""The YAML of a scenario, laid out for a person who edits it."""

from __future__ import annotations

import textwrap
from collections.abc import Iterable
from typing import Any

import yaml

from k8slab.kube.api import documents
from k8slab.notebook.lab.scenario.script import Scenario, ScenarioStep

#: The fields of a step, in the order in which they appear and run.
_FIELDS = ("say", "notes", "images", "files", "apply", "do", "wait")
_WIDTH = 100


class _Inline(dict[str, Any]):
    """A mapping that is written on one line."""


class _Dumper(yaml.SafeDumper):
    """A dumper that writes no anchors."""

    def ignore_aliases(self, data: Any) -> bool:
        return True


def _represent_text(dumper: _Dumper, text: str) -> yaml.Node:
    # kubectl's dumper knows which texts the lab's reader would take for numbers or Booleans.
    needs_quotes = len(text) < _WIDTH and documents.dump(text).startswith(('"', "'"))
    style = "|" if "\n" in text else '"' if needs_quotes and '"' not in text else None
    return dumper.represent_scalar("tag:yaml.org,2002:str", str(text), style)


_Dumper.add_representer(str, _represent_text)
_Dumper.add_representer(_Inline, lambda dumper, data: dumper.represent_mapping("tag:yaml.org,2002:map", data, True))


def document(scenario: Scenario, comments: Iterable[str]) -> str:
    """Return the text of a scenario's file, which starts with comments and has an empty line before each step."""
    printable = ("".join(letter if letter.isprintable() else " " for letter in comment) for comment in comments)
    head = "".join(f"# {line}\n" for comment in printable for line in textwrap.wrap(comment, _WIDTH))
    head += _dump({"title": scenario.title, "about": scenario.about, "lab": _Inline(scenario.lab)})
    return head + "steps:\n" + "\n".join(_dump([_fields(step)]) for step in scenario.steps)


def _fields(step: ScenarioStep) -> dict[str, Any]:
    fields = {name: getattr(step, name) for name in _FIELDS}
    fields["images"] = {name: _Inline(image) for name, image in step.images.items()}
    # A single text would be split into its lines.
    fields["do"] = step.lines[0] if len(step.lines) == 1 and len(step.lines[0].splitlines()) == 1 else list(step.lines)
    return {name: value for name, value in fields.items() if value}


def _dump(value: Any) -> str:
    text: str = yaml.dump(value, Dumper=_Dumper, sort_keys=False, allow_unicode=True, width=1 << 30)
    # PyYAML ends a document after a text with trailing empty lines, but more steps follow here.
    return text[:-4] if text.endswith("\n...\n") else text
