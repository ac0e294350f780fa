"""Sphinx extension that adds the navigation, the changelog, API anchors and search answers to plain Markdown."""

from __future__ import annotations

import json
import re
from pathlib import Path
from typing import Any

API_BLOCK = re.compile(r"<!-- generated: (?:api|members) ([\w.]+)\.\w+ .*?<!-- end generated -->", re.S)
#: A heading, and the phrases for which the search shows its section first.
ANSWER = re.compile(r"^#+ (.+)\n<!-- search: (.+) -->$", re.M)
CHANGELOG = "```{include} ../../CHANGELOG.md\n:relative-docs: docs/\n```\n"


def navigation(index: str) -> str:
    """Return a hidden table of contents for each section of the first page, with the pages that its table lists."""
    trees = []
    for section in re.split(r"\n#{2,3} ", index)[1:]:
        rows = re.findall(r"^\| \[([^\]]+)\]\(([^)]+)\.md\)", section, re.M)
        if not rows:
            continue
        entries = "".join(f"{title} <{page}>\n" for title, page in rows)
        trees.append(f"\n```{{toctree}}\n:hidden:\n:caption: {section.splitlines()[0]}\n\n{entries}```\n")
    return "".join(trees)


def _with_anchors(block: re.Match[str]) -> str:
    """Give each section of a block its object's full name as an anchor, as in `python.html#k8slab.Lab.run`."""
    return re.sub(r"^#+ `([\w.]+)`$", rf'<div id="{block[1]}.\1"></div>\n\n\g<0>', block[0], flags=re.M)


def _expand(_app: Any, page: str, source: list[str]) -> None:
    text = CHANGELOG if page == "reference/changelog" else API_BLOCK.sub(_with_anchors, source[0])
    source[0] = text + navigation(text) if page == "index" else text


def search_answers(docs: Path) -> list[dict[str, object]]:
    """Return the page, title, anchor and phrases of each section that has a `search` comment below its heading."""
    answers: list[dict[str, object]] = []
    for path in sorted(docs.rglob("*.md")):
        page = path.relative_to(docs).with_suffix("").as_posix()
        for title, phrases in ANSWER.findall(path.read_text("utf-8")):
            anchor = "#" + "-".join(re.findall("[a-z0-9]+", title.lower()))
            answers.append({"page": page, "title": title, "anchor": anchor, "phrases": phrases.split(";")})
    return answers


def _add_search_answers(app: Any, page: str, *_context: object) -> None:
    if page == "search":
        app.add_js_file(None, body=f"const SEARCH_ANSWERS = {json.dumps(search_answers(Path(app.srcdir)))};")
        # The script extends Sphinx's search, which the theme loads after all added scripts.
        app.add_js_file("search-answers.js", loading_method="defer")


def setup(app: Any) -> None:
    """Register the extension with Sphinx."""
    app.connect("source-read", _expand)
    app.connect("html-page-context", _add_search_answers)
