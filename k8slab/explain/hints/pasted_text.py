"""Errors and hints for the Markdown fences and invisible characters in a manifest."""

from __future__ import annotations

from k8slab.explain.hints.commands import hint_line
from k8slab.kube.api import yaml_pasted, yaml_reader

FULL_WIDTH_SPACE = "\u3000"


def breaks_syntax(text: str) -> bool:
    """Check whether a text is invalid YAML because of a fence or an invisible character."""
    try:
        if yaml_pasted.find(text):
            yaml_reader.compose_all(text)
    except yaml_reader.YamlError as error:
        return bool(error.pasted)
    return False


def describe(text: str, first_line: int = 1, ignored: str = "") -> str:
    """Return one line about a text's fences and invisible characters, or "".

    Args:
        text: The manifest.
        first_line: The number of its first line.
        ignored: A character that the caller reports in another way.
    """
    found = [
        one._replace(line=one.line + first_line - 1) for one in yaml_pasted.find(text) if one.characters != ignored
    ]
    return yaml_pasted.summary(found) if found else ""


def hint(text: str, first_line: int = 1, file: str = "", ignored: str = "") -> str:
    """Return the result of `describe` as a "Hint:" line, or ""."""
    line = describe(text, first_line, ignored)
    return line and hint_line(f"{file}, {line}" if file else line)
