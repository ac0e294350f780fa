"""The translatable parts of Markdown: paragraphs, headings, list items, table cells and summaries."""

from __future__ import annotations

import re
from collections.abc import Callable

#: A function that returns the translation of a text, or the text itself.
Convert = Callable[[str], str]

CODE_SPAN = re.compile(r"(`+)(?!`).+?(?<!`)\1(?!`)")
_PREFIX = re.compile(r"\s*(?:> ?)*\s*(?:#{1,6} +|[-*+] +|\d+[.)] +)?")
_FENCE = re.compile(r"[\s>]*(```+|~~~+)[^`]*")
_SUMMARY = re.compile(r"(?<=<summary>).+?(?=</summary>)")
_MARKUP = re.compile(r"\s*(?:(?:</?\w[^>]*>\s*)+|<!--.*-->\s*|[-=*_]{3,}\s*)?")
_CELL = re.compile(r"(?<=\|)((?:\\\||[^|])+)")
_BOLD_LINK = re.compile(r"\*\*\[([^\]]+)\](\([^)]+\))\*\*")
_BOLD = re.compile(r"\*\*(?=\S)(.+?)(?<=\S)\*\*")


def converted(markdown: str, convert: Convert) -> str:
    """Pass each part of a Markdown text to ``convert`` as one line, and put the results in their places.

    >>> converted("# One\\n\\n- two\\n  three\\n\\n```\\nfour\\n```", str.upper)
    '# ONE\\n\\n- TWO THREE\\n\\n```\\nfour\\n```'
    """
    return "\n".join(_block(lines, convert) if is_text else lines[0] for is_text, lines in _blocks(markdown))


def has_words(text: str) -> bool:
    """Return whether a text has a word outside its code spans, placeholders and link targets."""
    return bool(re.search(r"[A-Za-z]{2}", re.sub(r"\{\w*\}|\]\([^)]*\)|<[^>]*>|&\w+;", "", CODE_SPAN.sub("", text))))


def _blocks(markdown: str) -> list[tuple[bool, list[str]]]:
    """Group the lines of each paragraph. Code, HTML and empty lines are marked as not being text."""
    blocks: list[tuple[bool, list[str]]] = []
    fence, is_open = "", False
    for line in markdown.split("\n"):
        prefix = _PREFIX.match(line)[0]
        if is_open and re.match(r"(?!1\D)\d", prefix) and not _PREFIX.match(blocks[-1][1][0])[0]:
            prefix = ""  # A wrapped line may begin with a number. Only "1." starts a list inside a paragraph.
        mark = _FENCE.fullmatch(line)
        if fence or mark or _MARKUP.fullmatch(line[len(prefix) :]):
            if mark:
                fence = mark[1] if not fence else "" if mark[1].startswith(fence) else fence
            blocks.append((False, [line]))
            is_open = False
            continue
        stands_alone = "#" in prefix or line.lstrip().startswith("|") or "<summary>" in line
        if is_open and not stands_alone and not prefix.strip("> "):
            blocks[-1][1].append(line[len(prefix) :])
        else:
            blocks.append((True, [line]))
        is_open = not stands_alone and not line.endswith(("  ", "\\"))
    return blocks


def _block(lines: list[str], convert: Convert) -> str:
    def part(text: str) -> str:
        source = text.strip()
        result = convert(source) if has_words(source) else source
        return text if result == source else text.replace(source, _with_working_bold(result))

    if "<summary>" in lines[0]:
        return _SUMMARY.sub(lambda found: part(found[0]), lines[0])
    if lines[0].lstrip().startswith("|"):
        return _CELL.sub(lambda found: part(found[0]), lines[0])
    prefix = _PREFIX.match(lines[0])[0]
    text = " ".join(lines)[len(prefix) :]
    result = part(text)
    return "\n".join(lines) if result == text and not prefix.strip() else prefix + result


def _with_working_bold(text: str) -> str:
    """Keep bold text bold in languages without spaces: CommonMark ignores ``**`` between a letter and punctuation."""

    def spaced(bold: re.Match[str]) -> str:
        before, after = bold.string[: bold.start()][-1:], bold.string[bold.end() :][:1]
        left = " " if before.isalnum() and not bold[1][0].isalnum() else ""
        right = " " if after.isalnum() and not bold[1][-1].isalnum() else ""
        return left + bold[0] + right

    return _BOLD.sub(spaced, _BOLD_LINK.sub(r"[**\1**]\2", text))
