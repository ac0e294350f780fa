"""The translatable texts in notebooks, pictures, YAML and HTML.

Each function passes the texts to ``convert`` and returns the document with the results, so that extraction and
translation cannot disagree about them.
"""

from __future__ import annotations

import html
import re
from collections.abc import Collection
from typing import Any

from k8slab.base.i18n import _
from k8slab.base.i18n.markdown import Convert, converted, has_words

_COMMENT = re.compile(r"""(?P<code>(?:(?:[^#"']|"[^"]*"|'[^']*')*\s)?# )(?P<text>\S.*)""")
#: In these cells, a line that looks like a comment may be data.
_HAS_LITERAL_TEXT = re.compile(r"""\"\"\"|'''|<<|^%%(?!node |terminal$)|[ =]["']$|[:-] +[|>][-+]?\s*$|\\$""", re.M)
_CODE_IN_COMMENT = re.compile(r"kubectl |lab\.|helm |[\w.-]+:( \S+)?$|- |\w+ = ")
_SVG_TEXT = re.compile(r"(<(?:text|tspan|title|desc)\b[^>]*>|</tspan>)([^<]+)")
_NAME = re.compile(r"\S*(?:\d|[a-z][A-Z]|\w[./=:]\w)\S*")
_HTML_TEXT = re.compile(r"<(script|style)\b.*?</\1>|<!--.*?-->|(?<=>)((?:[^<]|</?(?:kbd|em|code)>)+)", re.S)
_HTML_ATTRIBUTE = re.compile(r'(\b(?:alt|title|aria-label|(?:description|image:alt)" content)=")([^"]+)')


def notebook(source: dict[str, Any], convert: Convert) -> dict[str, Any]:
    """Return a notebook with `convert` applied to its Markdown cells and code comments."""
    cells = []
    for cell in source["cells"]:
        text = "".join(cell["source"])
        if cell["cell_type"] != "raw":
            text = converted(text, titled(convert)) if cell["cell_type"] == "markdown" else comments(text, convert)
        cells.append({**cell, "source": text.splitlines(keepends=True)})
    return {**source, "cells": cells}


def titled(convert: Convert) -> Convert:
    """Wrap `convert` so that a heading such as "Exercise: find it" uses the message "Find it".

    The course overview has the same title.
    """

    def heading(text: str) -> str:
        title = text.removeprefix("Exercise: ")
        if title == text:
            return convert(text)
        title = title[:1].upper() + title[1:]
        result = convert(title)
        return text if result == title else _("Exercise: {title}").format(title=result)

    return heading


def comments(code: str, convert: Convert) -> str:
    """Apply `convert` to a code cell's comments, except possible data and commented-out code."""
    lines = code.split("\n")
    literal = _HAS_LITERAL_TEXT.search(code)
    for index, line in enumerate(lines[: code.count("\n", 0, literal.start())] if literal else lines):
        found = _COMMENT.fullmatch(line)
        if found and has_words(found["text"]) and not _CODE_IN_COMMENT.match(found["text"]):
            # A line break in a translation would turn the rest of the comment into code.
            lines[index] = found["code"] + " ".join(convert(found["text"]).splitlines())
    return "\n".join(lines)


def glossary(markdown: str, convert: Convert) -> str:
    """Translate a Markdown glossary with `convert`.

    Its terms stay English, because links lead to them; their translations follow in bold.
    """
    parts = re.split(r"^### +(.+)\n", markdown, flags=re.M)
    result = converted(parts[0], convert)
    for term, definition in zip(parts[1::2], parts[2::2], strict=True):
        translated = convert(term)
        result += f"### {term}\n" + (f"**{translated}**\n\n" if translated != term else "")
        result += converted(definition, convert)
    return result


def picture(svg: str, convert: Convert) -> str:
    """Translate an SVG's labels, title and description with `convert`, except names like ``worker-1``."""

    def label(found: re.Match[str]) -> str:
        text = " ".join(html.unescape(found[2]).split())
        result = convert(text) if has_words(text) and not _NAME.fullmatch(text) else text
        return found[0] if result == text else found[1] + found[2].replace(found[2].strip(), html.escape(result, False))

    return _SVG_TEXT.sub(label, svg)


def fields(value: Any, names: Collection[str], convert: Convert, name: str = "") -> Any:
    """Return parsed YAML with `convert` applied to the string fields in `names`, at any depth."""
    if isinstance(value, dict):
        return {key: fields(inner, names, convert, key) for key, inner in value.items()}
    if isinstance(value, list):
        return [fields(inner, names, convert, name) for inner in value]
    return converted(value, convert) if isinstance(value, str) and name in names else value


def page(template: str, convert: Convert) -> str:
    """Translate an HTML template's text and descriptive attributes with `convert`. Placeholders look like ``$name``."""

    def part(source: str) -> str:
        text = " ".join(source.split())
        if not has_words(re.sub(r"\$\w+|k8slab", "", text)):
            return source
        # A letter directly after `$name` would become part of the name.
        result = re.sub(r"\$([a-z]+)", r"${\1}", convert(text))
        return source.replace(source.strip(), result)

    template = _HTML_TEXT.sub(lambda found: part(found[2]) if found[2] else found[0], template)
    return _HTML_ATTRIBUTE.sub(lambda found: found[1] + part(found[2]).replace('"', "&quot;"), template)
