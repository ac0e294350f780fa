"""The style sheets have no `:has()` selector that makes the browser restyle the board at each of its changes."""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[2]
#: The presenter and the replay arrange their page around the board's state. They show the few Pods of a scenario.
EXEMPT = ("frontend/src/presenter/", "frontend/src/replay/")
#: The classes of elements that never contain a board.
WITHOUT_BOARD = {"jp-Cell-inputWrapper", "k8slab-terminal", "k8slab-terminal-below"}
ABOVE_BOARD = "it searches an element that may contain the board, and styles something inside that element"
WITHOUT_CLASS = "its target has no class, so Chromium restyles such elements for all `:has()` rules of the page"


def split(text: str, separators: str) -> list[str]:
    """Split text at the separators outside parentheses and brackets. Each separator is an item too."""
    parts, depth = [""], 0
    for character in text:
        depth += (character in "([") - (character in ")]")
        if depth == 0 and character in separators:
            parts += [character, ""]
        else:
            parts[-1] += character
    return [part.strip() for part in parts if part.strip()]


def alternatives(text: str) -> list[str]:
    return [part for part in split(text, ",") if part != ","]


def selectors(css: str) -> Iterator[str]:
    """Yield each selector of a style sheet, with nested ones written out."""
    css = re.sub(r"""/\*.*?\*/|"[^"]*"|'[^']*'""", "", css, flags=re.DOTALL)
    parents = [[""]]
    for text, end in re.findall(r"([^{};]*)([{};])", css):
        if end == "}":
            parents.pop()
        elif end == "{" and text.strip().startswith("@"):
            parents.append(parents[-1])
        elif end == "{":
            own = [one if "&" in one else f"& {one}" for one in alternatives(text)]
            parents.append([one.replace("&", parent).strip() for parent in parents[-1] for one in own])
            yield from parents[-1]


def arguments(compound: str, name: str) -> Iterator[str]:
    """Yield each selector in the parentheses of a pseudo-class, at any depth."""
    for found in re.finditer(rf":(?:{name})\(", compound):
        depth, end = 1, found.end()
        while depth:
            depth += (compound[end] == "(") - (compound[end] == ")")
            end += 1
        yield from alternatives(compound[found.end() : end - 1])


def classes(compound: str) -> set[str]:
    """Return the classes that an element must have. Those inside parentheses do not count."""
    return {name for part in split(compound, ":") for name in re.findall(r"\.([\w-]+)", re.split(r"[(\[]", part)[0])}


def fault(selector: str) -> str:
    """Return why a selector is slow, or "" if it is not."""
    parts = split(selector, " \n>+~")
    for index, compound in enumerate(parts):
        for inner in arguments(compound, "is|where|not"):
            if reason := fault(inner):
                return reason
        searched = list(arguments(compound, "has"))
        if not searched or index == len(parts) - 1:
            continue
        is_deep = any(one[0] not in ">+~" or len(split(one, " \n>+~")) > 2 for one in searched)
        if is_deep and not classes(compound) & WITHOUT_BOARD:
            return ABOVE_BOARD
        if not classes(parts[-1]):
            return WITHOUT_CLASS
    return ""


@pytest.mark.parametrize(
    ("css", "reason"),
    [
        ('.jp-NotebookPanel:has(.a[data-passed="true"]):not(:has(.b)) .check { display: none; }', ABOVE_BOARD),
        ("body:not(:has(.a)) > .b {}", ABOVE_BOARD),
        (".a:has(> .b .c) .d {}", ABOVE_BOARD),
        (".a, .b:has(> .c, .d) .e {}", ABOVE_BOARD),
        ("@media screen { .a:has(.b) { color: red; & .c { color: blue; } } }", ABOVE_BOARD),
        (".a { &:has(.b) { .c { color: blue } } }", ABOVE_BOARD),
        (".c:is(.a:has(.b) *) {}", ABOVE_BOARD),
        (".a:has(.k8slab-terminal) .b {}", ABOVE_BOARD),
        ("details:has(> [data-mark]) > div {}", WITHOUT_CLASS),
        (".k8slab-terminal:has(.a) > :not(.b) {}", WITHOUT_CLASS),
        (".a .b:has(.c .d) { color: red; } .e .f {}", ""),
        (".a:has(> .b) > .c {}", ""),
        (".k8slab-terminal:has(.a) .b {}", ""),
        ("/* .a:has(.b) .c {} */", ""),
    ],
)
def test_slow_selectors_are_recognized(css, reason):
    assert max(map(fault, selectors(css)), default="") == reason


def test_no_style_sheet_has_a_slow_selector():
    sheets = [*ROOT.glob("frontend/src/**/*.css"), *ROOT.glob("k8slab/widgets/static/*.css")]
    assert ROOT / "frontend/src/extension/guide/guide.css" in sheets
    found = []
    for path in sheets:
        name = path.relative_to(ROOT).as_posix()
        for selector in () if name.startswith(EXEMPT) else selectors(path.read_text(encoding="utf-8")):
            if reason := fault(selector):
                found.append(f"{name}: `{selector}`: {reason}. Let a script set a class instead.")
    assert not found, "\n".join(found)
