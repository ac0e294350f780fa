"""Likely fixes for YAML syntax errors. A parser reports where it gave up, which is often a line after the mistake."""

from __future__ import annotations

import re

import yaml

from k8slab.base.i18n import _
from k8slab.kube.api.libyaml import lines_of

KEY = r"^(?P<indent>[ ]*(?:-[ ]+)*)(?P<key>[A-Za-z][\w.-]*)"
#: `image:nginx`, but not `http://...`.
_GLUED = re.compile(KEY + r":(?=[^\s/])")
#: `replicas 3`
_NO_COLON = re.compile(KEY + r"[ ]+[^\s:#][^:]*$")
_WITH_VALUE = re.compile(KEY + r":[ ]+[^\s#|>&]")
#: `part=page`, as a label is written on the command line.
_EQUALS = re.compile(r" *(?P<key>[A-Za-z][\w./-]*) *= *(?P<value>[\w.-]+)")


def likely_fix(text: str, error: yaml.MarkedYAMLError, first_line: int) -> str:
    """Return the likely fix for a parser's error, to be appended to its message; empty if there is none.

    ``first_line`` is the line number that the user sees for the text's first line.
    """
    mark, problem = error.problem_mark, error.problem or ""
    if mark is None or not ("cannot start any token" in problem or "tab character" in problem):
        return lacking(text, error, first_line)
    character = lines_of(text.removeprefix("\ufeff"))[mark.line][mark.column : mark.column + 1]
    if character == "\t" or "tab character" in problem:
        return _(": YAML is indented with spaces, not tabs")
    return _(': a value that starts with "{character}" needs quotes').format(character=character)


def with_colon(text: str) -> str:
    """Return the fix for ``key=value`` in YAML, to be appended to an error message; empty for other text."""
    found = _EQUALS.match(text)
    return (
        _(': write "{key}: {value}", with a colon instead of "="').format(key=found["key"], value=found["value"])
        if found
        else ""
    )


def lacking(text: str, error: yaml.MarkedYAMLError, first_line: int) -> str:
    """Return the fix for a missing bracket, colon or space, or for wrong indentation. See `likely_fix`."""
    if error.context_mark is not None and "flow" in (error.context or ""):
        # If an item is missing, the parser marks its place, and not the bracket before it.
        is_item = "node" in (error.context or "")
        line = _open_bracket(text[: error.context_mark.index]) if is_item else error.context_mark.line
        return _(": a bracket is open since line {line}").format(line=line + first_line)
    lines = text.splitlines()
    line = error.problem_mark.line if error.problem_mark else len(lines)
    above = next((number for number in range(min(line, len(lines)) - 1, -1, -1) if lines[number].strip()), None)
    for number in (above, line):
        if number is not None and number < len(lines) and (fix := with_colon(lines[number])):
            return fix
        if number is not None and number < len(lines) and _GLUED.match(lines[number]):
            while number and _GLUED.match(lines[number - 1]):
                number -= 1  # the parser reads adjacent lines with this mistake as one value
            key = lines[number].partition(":")[0].lstrip(" -")
            return _(': a space is missing after "{key}:" in line {line}').format(key=key, line=number + first_line)
    if above is None:
        return ""
    found = _NO_COLON.match(lines[above])
    if found:
        return _(': a colon is missing after "{key}" in line {line}').format(key=found["key"], line=above + first_line)
    return _shifted(lines, line, above, first_line) if line < len(lines) else ""


def _open_bracket(text: str) -> int:
    """Return the index of the line with the last bracket that a text does not close."""
    depth = 0
    for position in range(len(text) - 1, -1, -1):
        if text[position] in "[{":
            depth += 1
        elif text[position] in "]}":
            depth -= 1
        if depth > 0:
            return text.count("\n", 0, position)
    return text.count("\n")


def _shifted(lines: list[str], line: int, above: int, first_line: int) -> str:
    here, there = (len(lines[number]) - len(lines[number].lstrip()) for number in (line, above))
    if here > there and _WITH_VALUE.match(lines[above]):
        return _(": it is indented more than line {line}, which already has a value").format(line=above + first_line)
    if here < there:
        return _(": it is indented less than line {line}, but does not line up with an earlier field").format(
            line=above + first_line
        )
    return ""
