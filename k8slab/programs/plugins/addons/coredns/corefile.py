"""The Corefile parser: server blocks with their plugins, and CoreDNS's syntax errors.

Follows `caddyfile/parse.go` of coredns/caddy. The plugins' arguments are interpreted in `plugin_options`.
"""

from __future__ import annotations

import fnmatch
import posixpath
import re
from collections.abc import Callable, Mapping
from typing import NamedTuple

KNOWN = frozenset(
    "root metadata geoip cancel quic grpc_server https https3 timeouts multisocket reload nsid bufsize bind debug "
    "trace ready health pprof prometheus errors log dnstap local dns64 any chaos loadbalance tsig rewrite autopath "
    "acl cache header dnssec tls minimal template transfer hosts route53 azure clouddns k8s_external kubernetes "
    "file auto secondary etcd loop forward grpc erratic whoami on sign view nomad".split()
)
"""The plugins that the official build has."""
MAX_IMPORTS = 1000
_TOKEN = re.compile(r'#[^\n]*|"(?:\\"|[^"])*"?|\S+')
_VARIABLE = re.compile(r"\{\$(\w+)\}|\{%(\w+)%\}")


class Mistake(Exception):
    """A configuration error that stops CoreDNS from starting, with CoreDNS's message."""


class Unreadable(Mistake):
    """A syntax error in a Corefile."""


class Token(NamedTuple):
    """A token with its file and line."""

    text: str
    file: str
    line: int

    def wrong(self, what: str) -> Mistake:
        """Return a configuration error at this token."""
        return Mistake(f"{self.file}:{self.line} - Error during parsing: {what}")

    def broken(self, what: str) -> Unreadable:
        """Return a syntax error at this token."""
        return Unreadable(str(self.wrong(what)))


class Directive(NamedTuple):
    """A directive for a plugin or one of its properties: a name, arguments and an optional block."""

    name: Token
    args: tuple[Token, ...] = ()
    block: tuple[Directive, ...] = ()

    @property
    def words(self) -> tuple[str, ...]:
        """The arguments as strings."""
        return tuple(each.text for each in self.args)

    def miscounted(self) -> Mistake:
        """Return the error for a wrong number of arguments."""
        last = (self.args or (self.name,))[-1]
        return last.wrong(f"Wrong argument count or unexpected line ending after '{last.text}'")


class Block(NamedTuple):
    """A server block: its zones as they are written, and its plugins."""

    keys: tuple[str, ...]
    directives: tuple[Directive, ...]


def tokens(text: str, file: str) -> list[Token]:
    """Split a file into tokens, dropping comments."""
    found, line, end = [], 1, 0
    for match in _TOKEN.finditer(text):
        line += text.count("\n", end, match.start())
        end, word = match.start(), match[0]
        if word[0] == "#":
            continue
        found.append(Token(word.strip('"').replace('\\"', '"') if word[0] == '"' else word, file, line))
    return found


class Reader:
    """A parser for one Corefile.

    Args:
        path: the Corefile's path.
        files: the container's files, for imports.
        env: the environment, for `{$NAME}`.
    """

    def __init__(self, path: str, files: Mapping[str, str], env: Mapping[str, str]) -> None:
        self.path, self.files, self.env = path, files, env
        self.snippets: dict[str, list[Token]] = {}
        self.rest: list[Token] = []
        self.last = Token("", path, 1)
        self.imports = 0

    def read(self) -> tuple[Block, ...]:
        """Parse the server blocks. Raises Mistake."""
        self.rest = tokens(self.files.get(self.path, ""), self.path)[::-1]
        found = []
        while self.rest:
            keys = self._keys()
            braces = bool(self.rest) and self.rest[-1].text == "{"
            if len(keys) == 1 and keys[0].startswith("(") and keys[0].endswith(")"):
                self._snippet(keys[0][1:-1])
            else:
                found.append(Block(keys, self._directives(braces)))
        return tuple(found)

    # -- words ------------------------------------------------------------------------------------------------------

    def _next(self) -> Token:
        self.last = self.rest.pop()
        return self.last

    def _on_this_line(self) -> bool:
        """Return whether the next token is on the same line as the last one."""
        ahead = self.rest[-1] if self.rest else None
        return ahead is not None and (ahead.file, ahead.line) == (self.last.file, self.last.line)

    def _filled(self, text: str) -> str:
        return _VARIABLE.sub(lambda found: self.env.get(found[1] or found[2], ""), text) if "{" in text else text

    def _keys(self) -> tuple[str, ...]:
        """Parse the zones before a block. They are on one line, or continue after commas."""
        found: list[str] = []
        another = True
        while self.rest and self.rest[-1].text != "{" and (another or self._on_this_line()):
            if self.rest[-1].text == "import" and not found:
                self._import(self._next())
                continue
            text = self._filled(self._next().text)
            another = text.endswith(",")
            found.append(text.removesuffix(","))
        if another and found:
            raise self.last.broken("Unexpected EOF" if not self.rest else "Expected another address but had '{'")
        return tuple(found)

    def _snippet(self, name: str) -> None:
        if name in self.snippets:
            raise self.last.broken(f"redeclaration of previously declared snippet {name}")
        depth, body = 0, []
        while self.rest:
            word = self._next()
            depth += {"{": 1, "}": -1}.get(word.text, 0)
            if depth <= 0:
                break
            body.append(word)
        if depth or not body:
            raise self._expected("}" if body else "{")
        self.snippets[name] = body[1:]

    def _expected(self, what: str) -> Unreadable:
        last = self.last
        return Unreadable(f"{last.file}:{last.line} - Syntax error: Unexpected token '{last.text}', expecting '{what}'")

    def _import(self, word: Token) -> None:
        """Replace an `import` line with the tokens of the snippet or files that it names."""
        if not self._on_this_line():
            raise word.broken("Wrong argument count or unexpected line ending after 'import'")
        name = self._filled(self._next().text)
        self.imports += 1
        if self.imports > MAX_IMPORTS:
            raise word.broken(f"maximum snippet import depth ({MAX_IMPORTS}) exceeded")
        if name in self.snippets:
            self.rest += self.snippets[name][::-1]
            return
        pattern = posixpath.normpath(posixpath.join(posixpath.dirname(word.file), name))
        matching = sorted(path for path in self.files if fnmatch.fnmatchcase(path, pattern))
        if not matching and not set("*?[") & set(pattern):
            raise word.broken(f"File to import not found: {name}")
        for path in reversed(matching):
            self.rest += tokens(self.files[path], path)[::-1]

    # -- directives -------------------------------------------------------------------------------------------------

    def _directives(self, braces: bool) -> tuple[Directive, ...]:
        """Parse the plugins of a server block. The braces are optional if it is the only block."""
        if braces:
            self._next()
        found, _ = self._listed(self._plugin)
        # Like the real parser, this accepts a plugin's closing brace at the end of the file as the block's.
        if braces and self.last.text != "}":
            raise self._expected("}")
        return found

    def _listed(self, read: Callable[[Token], Directive]) -> tuple[tuple[Directive, ...], bool]:
        """Parse directives up to the closing brace, following imports. Also return whether the brace was found."""
        found: list[Directive] = []
        while self.rest:
            word = self._next()
            if word.text == "}":
                return tuple(found), True
            if word.text == "import":
                self._import(word)
            else:
                found.append(read(word))
        return tuple(found), False

    def _plugin(self, word: Token) -> Directive:
        name = self._filled(word.text)
        if name not in KNOWN:
            raise word.wrong(f"Unknown directive '{name}'")
        return self._directive(word)

    def _directive(self, name: Token) -> Directive:
        args: list[Token] = []
        while self._on_this_line():
            word = self._next()
            if word.text == "{":
                return Directive(name, tuple(args), self._inner())
            if word.text == "}":
                raise word.broken("Unexpected '}' because no matching opening brace")
            args.append(word._replace(text=self._filled(word.text)))
        return Directive(name, tuple(args))

    def _inner(self) -> tuple[Directive, ...]:
        """Parse the properties in a plugin's block, one per line."""
        found, closed = self._listed(self._property)
        if not closed:
            raise self.last.broken("Unexpected EOF")
        return found

    def _property(self, name: Token) -> Directive:
        """Parse one property. The block's closing brace may be at the end of its line."""
        args: list[Token] = []
        while self._on_this_line() and self.rest[-1].text != "}":
            word = self._next()
            if word.text == "{":
                return Directive(name, tuple(args), self._inner())
            args.append(word._replace(text=self._filled(word.text)))
        return Directive(name, tuple(args))
