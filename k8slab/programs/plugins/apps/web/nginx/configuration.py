"""The parser and validator for nginx configuration files, with nginx's own error messages."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from fnmatch import fnmatchcase
from typing import Any, NamedTuple

from k8slab.programs.plugins.apps.web.nginx.directives import directive
from k8slab.programs.runtime.filesystem import MARK

PLACES = {
    "events": "e", "http": "h", "server": "s", "location": "l", "upstream": "u", "limit_except": "x",
    "mail": "*", "stream": "*",
}  # fmt: skip
FREE = ("map", "geo", "types", "split_clients", "charset_map")
"""Blocks that contain data lines instead of directives."""
MAX_TOKENS = 100_000
MAX_DEPTH = 10
REPEATED = frozenset(
    "ssl_certificate ssl_certificate_key proxy_hide_header proxy_pass_header fastcgi_hide_header fastcgi_pass_header "
    "debug_connection env load_module include allow deny set_real_ip_from mirror http2_push auth_request aio "
    "directio".split()
)
"""Single-argument directives that may appear more than once in a block."""


SINGLE = frozenset("root alias proxy_pass try_files worker_processes user events http keepalive_timeout".split())
"""Directives that parse their own arguments and may appear only once in a block."""


WORDS = {
    "location": (slice(-1), r"=|~\*?|\^~", "location modifier"),
    "rewrite": (slice(2, 3), "last|break|redirect|permanent", "parameter"),
    "ssl_protocols": (slice(None), r"SSLv[23]|TLSv1(\.[123])?", "value"),
    "server": (
        slice(1, None),
        r"(weight|max_conns|max_fails|fail_timeout|service)=.*|backup|down|resolve",
        "parameter",
    ),
}
"""Keyword arguments by directive: their positions, valid values, and name in error messages."""


class Mistake(Exception):
    """Raised for an invalid nginx configuration, with nginx's own error message."""


class Entry(NamedTuple):
    """A parsed nginx directive: its name, arguments, file location and nested directives."""

    name: str
    args: tuple[str, ...]
    place: str
    block: tuple[Any, ...] = ()

    def all(self, name: str) -> list[Entry]:
        """Return the directives with this name that are directly inside this block."""
        return [each for each in self.block if each.name == name]

    def below(self) -> list[Entry]:
        """Return all directives inside this block, including those in nested blocks."""
        return [each for inner in self.block for each in (inner, *inner.below())]

    def get(self, name: str, default: str = "") -> str:
        """Return the first argument of the named directive in this block, or `default`."""
        found = next((each for each in self.block if each.name == name and each.args), None)
        return found.args[0] if found is not None else default


class Token(NamedTuple):
    """A token of an nginx configuration (a word, `;`, `{` or `}`) and its line number."""

    text: str
    line: int
    sign: bool


_TOKEN = re.compile(
    r"""(?P<space>\s+|\#[^\n]*)|(?P<sign>[;{}])|"(?P<double>(?:\\.|[^"\\])*)"|'(?P<single>(?:\\.|[^'\\])*)'"""
    r"""|(?P<word>(?:\\.|\$\{|[^\s;{}"'\\]|(?<=[^\s;{}])["'])(?:\\.|\$\{[^}]*\}|[^\s;{\\])*)""",
    re.DOTALL,
)
_ESCAPES = {"\\n": "\n", "\\t": "\t", "\\r": "\r", '\\"': '"', "\\'": "'", "\\\\": "\\"}


def placed(name: str) -> str:
    """Return the absolute path of a file in the configuration; relative paths start at /etc/nginx."""
    return name if name.startswith("/") else f"/etc/nginx/{name}"


def tokens(text: str, path: str) -> Iterator[Token]:
    """Split an nginx configuration file into tokens. Raises Mistake."""
    position, line = 0, 1
    while position < len(text):
        found = _TOKEN.match(text, position)
        if found is None:
            raise Mistake(f'unexpected end of file, expecting ";" or "}}" in {path}:{text.count(chr(10)) + 1}')
        if found.lastgroup == "sign":
            yield Token(found[0], line, True)
        elif found.lastgroup != "space":
            word = found[found.lastgroup or 0]
            yield Token(re.sub(r"\\[ntr\"'\\]", lambda each: _ESCAPES[each[0]], word), line, False)
        line += found[0].count("\n")
        position = found.end()
        if found.lastgroup in ("double", "single") and not re.match(r"[\s;{}#)]|$", text[position:]):
            raise Mistake(f'unexpected "{text[position]}" in {path}:{line}')
    yield Token("", line, True)


class Reader:
    """A parser for an nginx configuration and the files that it includes.

    Args:
        files: the container's file system.
    """

    def __init__(self, files: Mapping[str, str]) -> None:
        self.files, self.seen, self.texts = files, 0, dict[str, str]()

    def read(self, path: str, given: str = "") -> Entry:
        """Parse a configuration file, and return an unnamed root entry that holds its directives.

        The directives of `-g` (`given`) come first.

        Raises Mistake.
        """
        if given.strip() and not given.rstrip().endswith(";"):
            raise Mistake('unexpected end of parameter, expecting ";" in command line')
        found = self._block(tokens(given, "command line"), "command line", "m", False, 0)
        for each in self._file(path, "m", 0):
            found.append(each)
            _refuse_twice(found, "m")
        entry = Entry("", (), path, tuple(found))
        if not entry.all("events"):
            raise Mistake('no "events" section in configuration')
        return entry

    def _file(self, path: str, place: str, depth: int) -> list[Entry]:
        if path not in self.files:
            raise Mistake(f'open() "{path}" failed (2: No such file or directory)')
        if depth > MAX_DEPTH:
            raise Mistake(f'open() "{path}" failed (24: Too many open files)')
        self.texts[path] = str(self.files[path])
        stream = tokens(self.texts[path], path)
        return self._block(stream, path, place, False, depth)

    def _block(self, stream: Iterator[Token], path: str, place: str, inner: bool, depth: int) -> list[Entry]:
        found: list[Entry] = []
        words: list[str] = []
        for token in stream:
            self.seen += 1
            where = f" in {path}:{token.line}"
            if self.seen > MAX_TOKENS:
                raise Mistake("the configuration is too long for this lab" + where)
            if not token.sign:
                words.append(token.text)
            elif token.text in (";", "{") and not words:
                raise Mistake(f'unexpected "{token.text}"{where}')
            elif token.text in (";", "{"):
                for entry in self._entry(words, token, stream, path, place, depth):
                    found.append(entry)
                    _refuse_twice(found, place)
                words = []
            elif token.text == "}" and inner and not words:
                return found
            elif token.text == "}":
                raise Mistake(f'unexpected "}}"{where}')
            elif words or inner:
                raise Mistake("unexpected end of file, expecting " + ('";" or "}"' if words else '"}"') + where)
        return found

    def _entry(
        self, words: list[str], token: Token, stream: Iterator[Token], path: str, place: str, depth: int
    ) -> list[Entry]:
        name, args, where = words[0], tuple(words[1:]), f"{path}:{token.line}"
        opens = token.text == "{"
        if place == "*" and not (name == "include" and len(args) == 1):
            return [Entry(name, args, where, tuple(self._block(stream, path, place, True, depth)) if opens else ())]
        check(name, args, opens, place, where)
        if name == "include":
            return [each for file in self._included(args[0], where) for each in self._file(file, place, depth + 1)]
        if name == "location" and len(args) == 1 and (joined := re.fullmatch(r"(=|~\*?)(.+)", args[0])):
            args = joined.groups()
        if not opens:
            return [Entry(name, args, where)]
        inside = "*" if name in FREE else ("S" if place == "s" else "L") if name == "if" else PLACES.get(name, "*")
        return [Entry(name, args, where, tuple(self._block(stream, path, inside, True, depth)))]

    def _included(self, pattern: str, where: str) -> list[str]:
        full = placed(pattern)
        if not re.search(r"[*?\[]", full):
            if full not in self.files:
                raise Mistake(f'open() "{full}" failed (2: No such file or directory) in {where}')
            return [full]
        near = (name for name in self.files if name.count("/") == full.count("/") and name[-1] not in ("/", MARK))
        return sorted(name for name in near if fnmatchcase(name, full))


def check(name: str, args: tuple[str, ...], opens: bool, place: str, where: str) -> None:
    """Raise Mistake if a directive is unknown, not allowed in its context, or has invalid arguments."""
    known = directive(name, place)
    if known is None:
        raise Mistake(f'unknown directive "{name}" in {where}')
    if place not in known.places and known.places != "*":
        raise Mistake(f'"{name}" directive is not allowed here in {where}')
    if opens and not known.block:
        raise Mistake(f'directive "{name}" is not terminated by ";" in {where}')
    if known.block and not opens:
        raise Mistake(f'directive "{name}" has no opening "{{" in {where}')
    if not known.takes(len(args)):
        raise Mistake(f'invalid number of arguments in "{name}" directive in {where}')
    if known.kind == "flag" and args[0].lower() not in ("on", "off"):
        raise Mistake(f'invalid value "{args[0]}" in "{name}" directive, it must be "on" or "off" in {where}')
    chosen, allowed, what = WORDS.get(name, (slice(0), "", ""))
    if strange := next((word for word in args[chosen] if not re.fullmatch(allowed, word)), ""):
        raise Mistake(f'invalid {what} "{strange}" in {where}')
    pattern = {"number": r"\d+", "size": r"\d+[kKmMgG]?", "time": r"(\d+(ms|[smhdwMy])?\s*)+"}.get(known.kind)
    if pattern and not re.fullmatch(pattern, args[0]):
        said = "invalid number" if known.kind == "number" else f'"{name}" directive invalid value'
        raise Mistake(f"{said} in {where}")


def _refuse_twice(found: list[Entry], place: str) -> None:
    """Raise Mistake if the last directive duplicates one that may appear only once in a block."""
    if place == "*" or len(found) < 2:
        return
    last = found[-1]
    if last.name == "location" and any(each.name == "location" and each.args == last.args for each in found[:-1]):
        raise Mistake(f'duplicate location "{last.args[-1]}" in {last.place}')
    if last.name == "log_format" and any(
        (each.name, each.args[:1]) == (last.name, last.args[:1]) for each in found[:-1]
    ):
        raise Mistake(f'duplicate "log_format" name "{last.args[0]}" in {last.place}')
    known = directive(last.name, place)
    once = known is not None and (known.kind != "-" or last.name in SINGLE) and last.name not in REPEATED
    if once and any(each.name == last.name for each in found[:-1]):
        raise Mistake(f'"{last.name}" directive is duplicate in {last.place}')
