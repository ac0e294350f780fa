"""Full-width punctuation in YAML and in commands, which a Chinese input method types in place of ASCII.

Such a character is hard to see, and the parser's own error does not name it. Chinese text in values and comments uses
the same characters, so they are reported only in positions that require ASCII.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from k8slab.base.i18n import _, ngettext

#: The character to type instead of each full-width one.
ASCII = {chr(code): chr(code - 0xFEE0) for code in range(0xFF01, 0xFF5F)} | dict(
    zip("\u3000“”‘’。、【】《》￥", " \"\"''./[]<>$", strict=True)
)
MAX_REPORTED = 6
_TO_ASCII = str.maketrans(ASCII)
#: The apostrophe in "it’s" is not a mistake.
_FULL_WIDTH = re.compile(f"(?!(?<=[a-zA-Z])’[a-z])[{''.join(ASCII)}]")
#: A Chinese, Japanese or Korean letter.
_LETTER = re.compile("[\u3040-\u30ff\u3400-\u9fff\uac00-\ud7a3\U00020000-\U0003ffff]")
_QUOTES = "“”‘’"

#: The indentation of a line of YAML, with the dashes of lists, and its key.
_INDENT = re.compile(r"[ \u3000]*(?:[-－](?:[ \u3000]+|$))*")
_KEY = re.compile(r"(?:[^\s:：#\"'\[{]+|\"[^\"]*\"|'[^']*')(?::(?:[ \u3000]+|$)|：[ \u3000]*)")
_COMMENT = re.compile(r"(?:^|(?<=[ \u3000]))#")
#: A piece of a quoted value, of ``[a, b]`` or of JSON: a string, a string in full-width quotes, or other text.
_PIECE = re.compile(r"""\"(?:[^"\\]|\\.)*"?|'[^']*'?|[“‘][^“”‘’]*[”’]|(?<!\S)#.*|[^ "'“‘,\[\]{}]+|.""")

#: A piece of a shell script: a comment, a string, an escape, the start of a here-document, other text, or a separator.
_WORD = re.compile(
    r"""(?<!\S)#.*|"(?:[^"\\]|\\[\s\S])*"?|'[^']*'?|\\[\s\S]|<<-? *['"]?(?P<end>\w+)['"]?"""
    r"""|(?<![^\s=])[“‘][^“”‘’\n]*[”’]|[^ \t\n"'\\;|&<=]+=?|[\s\S]"""
)
#: Options whose values are never prose, even in quotes.
_OPTION = re.compile(r" (?:-[lno]|--(?:field-)?selector|--image|--namespace|--output|--for)[ =]\Z")
_PRINTS_TEXT = re.compile(rf"[ \t]*(?:echo|printf)\b[^\n;|&#]*?{_LETTER.pattern}")


class Mistake(NamedTuple):
    """A full-width character, at a line and column that count from 1.

    ``is_syntax`` is true if the character replaces a part of YAML's own syntax, which causes further errors.
    """

    line: int
    column: int
    character: str
    is_syntax: bool = False


def to_ascii(text: str) -> str:
    """Replace each full-width character with its ASCII form."""
    return text.translate(_TO_ASCII)


def report(mistakes: Iterable[Mistake], is_error: bool = False, file: str = "") -> str:
    """Format full-width character mistakes as error or hint lines, followed by one line of advice.

    Return "" if there are no mistakes.

    >>> print(report(in_script("kubectl get pods －A")).splitlines()[0])
    Hint: line 1, column 18: － is a full-width character. Type - instead.
    """
    first: dict[tuple[int, str], Mistake] = {}
    for one in sorted(mistakes):
        first.setdefault((one.line, one.character), one)
    if not first:
        return ""
    template = "error: {text}" if is_error else _("Hint: {text}")
    lines = [template.format(text=_describe(one, file)) for one in list(first.values())[:MAX_REPORTED]]
    if (more := len(first) - MAX_REPORTED) > 0:
        lines.append(ngettext("There is {n} more of them.", "There are {n} more of them.", more).format(n=more))
    lines.append(_("Switch your input method to English when you type YAML or commands."))
    return "".join(f"{line}\n" for line in lines)


def _describe(mistake: Mistake, file: str) -> str:
    if mistake.character == "\u3000":
        text = _("line {line}, column {column}: there is a full-width space (U+3000). Type a normal space instead.")
    else:
        text = _("line {line}, column {column}: {found} is a full-width character. Type {wanted} instead.")
    text = text.format(**mistake._asdict(), found=mistake.character, wanted=ASCII[mistake.character])
    return f"{file}: {text}" if file else text


def _find(text: str, start: int = 0, only: str = "") -> list[int]:
    """Return the positions of a text's full-width characters, plus ``start``. ``only`` limits the characters."""
    return [start + found.start() for found in _FULL_WIDTH.finditer(text) if not only or found[0] in only]


# -- YAML -------------------------------------------------------------------------------------------------------------


def in_yaml(text: str, errors: str = "", first_line: int = 1) -> list[Mistake]:
    """Return the full-width characters in YAML or JSON that should be ASCII.

    Args:
        text: the manifest.
        errors: kubectl's error output if it rejected the manifest. Without it, ambiguous characters count as text.
        first_line: the number of the manifest's first line.
    """
    mistakes: list[Mistake] = []
    parent: int | None = None  # Lines that are indented more than this continue a value.
    for number, line in enumerate(text.split("\n") if _FULL_WIDTH.search(text) else (), first_line):
        if parent is not None and (not line.strip(" \r") or len(line) - len(line.lstrip(" ")) > parent):
            continue
        found, parent = _yaml_line(line.rstrip(" \r"), errors)
        mistakes += [Mistake(number, at + 1, line[at], is_syntax) for at, is_syntax in found]
    return mistakes


def _yaml_line(line: str, errors: str) -> tuple[list[tuple[int, bool]], int | None]:
    """Find the misplaced full-width characters in one line of YAML.

    Return them as (position, `Mistake.is_syntax`), and the column of the key or list item that owns the line's value.
    """
    indent = _INDENT.match(line).end()
    found = [(at, True) for at in _find(line[:indent])]
    if line.startswith(("＃", "－－－"), indent):
        return [*found, (indent, True)], None
    key = _KEY.match(line, indent)
    if key and _LETTER.search(key[0]):
        # This is a Chinese key, or prose with a colon.
        key = key if "：" not in key[0] else None
    elif key and "：" in key[0] and _LETTER.search(line[key.end() :].partition(" #")[0]):
        # This can also be valid text, such as a list item that explains an English term.
        found += [(at, False) for at in _find(key[0], indent) if errors]
    elif key:
        found += [(at, line[at] in "：\u3000") for at in _find(key[0], indent)]
    start = key.end() if key else indent
    value = line[start:]
    if value[:1] in ("'", '"', "[", "{"):
        found += [(start + at, False) for at in _flow(value, errors)]
        is_text = value[0] in "'\""
    else:
        value = _COMMENT.split(value, maxsplit=1)[0].rstrip(" ")
        found += [(start + at, False) for at in _plain(value)]
        is_text = bool(value) and not re.fullmatch(r"[&!]\S*", value)
    owner = indent if key else line.rfind("-", 0, indent)
    return found, owner if is_text and owner >= 0 else None


def _plain(value: str) -> list[int]:
    """Return the positions of misplaced full-width characters in an unquoted YAML value."""
    if _LETTER.search(value):
        # Full-width quotes do not protect a colon.
        return _find(value, only=_QUOTES) if value[0] in _QUOTES and ": " in value else []
    if len(value) == 1 and not value.isalnum() and value not in "｜＞":
        return []
    is_prose = " " in value and value[0] not in _QUOTES + "【［｛"
    return [at for at in _find(value) if not (is_prose and value[at] in _QUOTES)]


def _flow(value: str, errors: str = "") -> Iterator[int]:
    """Yield the positions of misplaced full-width characters in a quoted or flow-style YAML value."""
    for found in _PIECE.finditer(value):
        piece, start = found[0], found.start()
        if piece[0] in "\"'":
            yield from _unclosed(piece, start)
            if not _LETTER.search(piece) and piece[1:-1] in errors:
                yield from _find(piece[:-1], start)
        elif piece[0] in "“‘":
            yield from _find(piece, start, _QUOTES if _LETTER.search(piece) else "")
        elif piece[0] != "#" and not _LETTER.search(piece):
            yield from _find(piece, start)


def _unclosed(string: str, start: int) -> list[int]:
    """Return the position of the full-width quote that was meant to close a string."""
    opening, closing = "“”" if string[0] == '"' else "‘’"
    if len(string) > 1 and string.endswith(string[0]):
        return []
    if string.count(opening) == string.count(closing):
        return []
    return _find(string, start, opening + closing)[-1:]


# -- commands ---------------------------------------------------------------------------------------------------------


def in_script(text: str, first_line: int = 1, with_manifests: bool = True) -> list[Mistake]:
    """Return the full-width characters in shell commands that should be ASCII.

    With ``with_manifests``, also check here-documents that contain YAML.
    """
    mistakes: list[Mistake] = []
    position, number, marker, prints = 0, first_line, "", bool(_PRINTS_TEXT.match(text))
    while found := _WORD.match(text, position):
        piece, position = found[0], found.end()
        is_option = bool(_OPTION.search(text, max(0, found.start() - 20), found.start()))
        is_prose = prints and not piece.startswith(("echo", "printf"))
        for at in _word(piece, is_option, is_prose) if not piece.isascii() else ():
            start = text.rfind("\n", 0, found.start() + at)
            mistakes.append(Mistake(number + piece.count("\n", 0, at), found.start() + at - start, piece[at]))
        number += piece.count("\n")
        marker = found["end"] or marker
        if piece == "\n" and marker:
            end = re.compile(rf"^\t*{marker}$|\Z", re.MULTILINE).search(text, position)
            body, position, marker = text[position : end.start()], end.end(), ""
            if with_manifests and re.search("^apiVersion[:：]", body, re.MULTILINE):
                mistakes += in_yaml(body, first_line=number)
            number += body.count("\n")
        if piece in "\n;|&":
            prints = bool(_PRINTS_TEXT.match(text, position))
    return mistakes


def _word(piece: str, is_option: bool, is_prose: bool) -> list[int]:
    """Return the positions of misplaced full-width characters in one token of a shell command.

    ``is_option`` is for the value of an option such as ``-l``, and ``is_prose`` for Chinese text that ``echo`` prints.
    """
    letter = _LETTER.search(piece)
    if piece[0] in "\"'":
        if piece[0] == "'" and piece[1] in "{[":
            return _unclosed(piece, 0) + [at + 1 for at in _flow(piece[1:].removesuffix("'"))]
        return _find(piece) if is_option and not letter else _unclosed(piece, 0)
    if piece[0] in "#\\" or is_prose:
        return []
    if not letter:
        return _find(piece)
    if piece[0] in "“‘":
        # Full-width quotes do not prevent word splitting.
        return _find(piece, only=_QUOTES) if " " in piece else []
    return _find(piece[: letter.start()], only="－＝／\u3000")


def in_python(error: BaseException | None) -> list[Mistake]:
    """Return the full-width character that caused a Python SyntaxError, as a list of one or none."""
    if not isinstance(error, SyntaxError) or not (code := re.search(r"character .*U\+([0-9A-F]+)", error.msg or "")):
        return []
    character = chr(int(code[1], 16))
    return [Mistake(error.lineno or 1, error.offset or 1, character)] if character in ASCII else []
