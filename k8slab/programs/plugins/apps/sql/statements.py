"""SQL text utilities: splitting statements, and handling quoting that differs from SQLite's."""

from __future__ import annotations

import difflib
import re
from collections.abc import Callable, Iterator, Mapping
from itertools import pairwise

from k8slab.base.sim.not_simulated import not_simulated

_PIECE = re.compile(
    r"""(?P<comment>--[^\n]*|\#(?![>-])[^\n]*|/\*.*?\*/)|(?P<single>'(?:[^'\\]|\\.|'')*'?)|(?P<double>"(?:[^"\\]|\\.|"")*"?)"""
    r"""|(?P<dollar>\$(\w*)\$.*?(?:\$\5\$|\Z))|(?P<back>`[^`]*`?)|(?P<end>;)|(?P<space>\s+)|(?P<word>\w+)|(?P<sign>.)""",
    re.DOTALL,
)
_COARSE = re.compile(r"""(?P<plain>[^-#/'"$`]+)|""" + _PIECE.pattern.replace(r"\5", r"\6"), re.DOTALL)
_NAME = r"((?:[\w$]+|`[^`]*`|\"[^\"]*\")(?:\.(?:[\w$]+|`[^`]*`|\"[^\"]*\"))?)"
_TARGET = re.compile(
    r"\s*(?:(insert|update|delete|truncate)\s+(?:(?:ignore|into|from|table|only)\s+)*|"
    r"(create|drop|alter)\s+(?:or\s+replace\s+)?(?:table|view)\s+(?:if\s+(?:not\s+)?exists\s+)?(?:only\s+)?|"
    rf"create\s+(?:unique\s+)?(index)\b.*?\bon\s+){_NAME}",
    re.IGNORECASE | re.DOTALL,
)
_COMMON = "select from where insert into values update delete create table order group having limit".split()
"""The keywords whose misspellings are certainly errors."""
_RARE = "value tables groups grouping rollup int to here createdb created updated deleted format stable".split()
"""Valid words that resemble misspellings of those keywords."""


def pieces(text: str, coarse: bool = False) -> Iterator[tuple[str, str]]:
    """Yield the kind and text of each token: comment, single, double, dollar, back, end, space, word, sign.

    With `coarse`, the text outside quotes and comments is yielded in a few `plain` tokens, which is much faster.
    """
    for found in (_COARSE if coarse else _PIECE).finditer(text):
        yield str(found.lastgroup), found[0]


def split(text: str) -> tuple[list[str], str]:
    """Return the statements that end in a semicolon, and the remaining text."""
    done: list[str] = []
    current = ""
    for kind, part in pieces(text):
        if kind == "end":
            if current.strip():
                done.append(current.strip())
            current = ""
        elif kind != "comment":
            current += part
    return done, current.strip()


def outside_quotes(text: str, change: Callable[[str], str]) -> str:
    """Apply a function to the parts of a statement that are outside quotes."""
    plain, result = "", ""
    for kind, part in pieces(text):
        if kind in ("single", "double", "dollar", "back"):
            result += change(plain) + part
            plain = ""
        else:
            plain += part
    return result + change(plain)


def folded(text: str) -> str:
    r"""Fold unquoted identifiers to lower case, as PostgreSQL does.

    >>> folded("SELECT \"Id\", NAME FROM Staff WHERE Name = 'Ann'")
    'select "Id", name from staff where name = \'Ann\''
    """
    words = pieces(text, text.isascii() and "CURRENT_" not in text)
    return "".join(
        part.lower() if kind in ("word", "plain") and part.isascii() and not part.startswith("CURRENT_") else part
        for kind, part in words
    )


def quoted(text: str) -> str:
    """Format a string as a single-quoted SQL literal."""
    return "'" + text.replace("'", "''") + "'"


def plain_quotes(text: str, double: bool) -> str:
    """Rewrite string literals in SQLite's syntax: single quotes, without backslash escapes.

    Args:
        double: whether double quotes also delimit strings, as in MySQL.
    """
    result = ""
    for kind, part in pieces(text, True):
        if kind == "dollar":
            mark = part[: part.index("$", 1) + 1]
            part = quoted(part[len(mark) : -len(mark)])
        elif kind == "single" or (kind == "double" and double):
            inner = part[1:-1].replace(part[0] * 2, part[0])
            marked = not double and re.search(r"(?<!\w)[eE]$", result[-2:])  # PostgreSQL's E'a\n'
            result = result[:-1] if marked else result
            part = quoted(re.sub(r"\\(.)", _unescaped, inner) if double or marked else inner)
        result += part
    return result


def _unescaped(found: re.Match[str]) -> str:
    return {"n": "\n", "t": "\t", "r": "\r", "0": "\0"}.get(found[1], found[1])


def parts(text: str) -> list[str]:
    """Split at the commas that are outside quotes and parentheses."""
    found, depth = [""], 0
    for kind, part in pieces(text):
        if kind == "sign":
            depth += (part == "(") - (part == ")")
        if part == "," and not depth:
            found.append("")
        else:
            found[-1] += part
    return [each.strip() for each in found if each.strip()]


def masked(text: str) -> tuple[str, list[str]]:
    """Replace each quoted part with a marker such as `«0»`. Return the masked text and the parts."""
    plain, held = "", list[str]()
    for kind, part in pieces(text, True):
        if kind in ("single", "double", "dollar", "back"):
            plain += f"«{len(held)}»"
            held.append(part)
        else:
            plain += part
    return plain, held


def unmasked(text: str, held: list[str]) -> str:
    """Restore the quoted parts that `masked` replaced."""
    return re.sub("«(\\d+)»", lambda hit: held[int(hit[1])], text) if "«" in text else text


def placed(text: str, places: Mapping[str, str]) -> str:
    """Rename the databases that qualify table names in a statement."""
    if "." not in text:
        return text
    result, parts_ = "", [part for _, part in pieces(text)]
    for at, part in enumerate(parts_):
        place = places.get(part.strip('`"')) if parts_[at + 1 : at + 2] == ["."] and result[-1:] != "." else None
        result += place or part
    return result


def touched(text: str) -> list[tuple[str, str]]:
    """Return a statement's (verb, table) pairs: the table that it changes, then `select` for each that it reads.

    >>> touched("INSERT INTO `a`.b SELECT 'from x' FROM c JOIN d"), touched("show tables from a")
    ([('insert', 'a.b'), ('select', 'c'), ('select', 'd')], [])
    """
    plain = "".join("''" if kind in ("single", "dollar", "comment") else part for kind, part in pieces(text, True))
    found = [(str(hit[1] or hit[2] or hit[3]).lower(), hit[4])] if (hit := _TARGET.match(plain)) else []
    if hit or re.match(r"\s*(select|with)\b", plain, re.IGNORECASE):
        read = re.findall(rf"\b(?:from|join)\s+{_NAME}", plain[hit.end() if hit else 0 :], re.IGNORECASE)
        found += [("select", name) for name in read]
    return [(verb, re.sub('[`"]', "", name)) for verb, name in found]


def doubt(said: str, text: str) -> str:
    """Return a `k8slab:` line if SQLite's error does not prove that the statement is wrong."""
    name, plain = said.rpartition(": ")[2], masked(text)[0].lower()
    if said.startswith("no such function"):
        return not_simulated(f"k8slab: the function {name}() is not simulated, or does not exist")
    if said.startswith(("no such table", "no such column", "unknown database")):
        call = plain.startswith("select") and re.search(rf"\b{re.escape(name.rpartition('.')[2])}\s*\(", plain)
        own = re.search(r"\b(pg_\w+|\w+_schema|mysql\.\w+|ctid|xmin|xmax|tableoid)\b", plain)
        return not_simulated(f"k8slab: {name} is not simulated, or does not exist") if call or own else ""
    if not (near := re.match(r'near "(.*?)": syntax error', said)) or near[1] == "auto_increment":
        return ""
    words = re.findall(r"\w+|\S", plain)
    suspects = {*next((pair for pair in pairwise(["", *words]) if pair[1] == near[1].lower()), ())} - {*_COMMON, *_RARE}
    typo = any(difflib.get_close_matches(each, _COMMON, 1, 0.75) for each in suspects)
    if typo or "." in suspects or words.count("(") != words.count(")") or re.search(r",\s*(from\b|where\b|\))", plain):
        return ""
    return not_simulated(f'k8slab: the syntax at or near "{near[1]}" is not simulated, or is a syntax error')


def closing(text: str, at: int) -> int:
    """Return the position of the parenthesis that closes the one at `at`, or the text's length if none does."""
    depth = 0
    for place in range(at, len(text)):
        depth += (text[place] == "(") - (text[place] == ")")
        if not depth:
            return place
    return len(text)
