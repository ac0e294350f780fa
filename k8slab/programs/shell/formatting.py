"""Formatting of function definitions as bash prints them (`declare -f`, `type`).

Each command gets its own line, and words keep their source text.
"""

from __future__ import annotations

from typing import Any

from k8slab.programs.runtime.dialects import BASH
from k8slab.programs.shell.syntax import Parser
from k8slab.programs.shell.words import ENDS, Node, Word

INDENT = "    "


class _Source(Parser):
    """A parser that keeps the source text of each word."""

    def word(self, ends: frozenset[str] = ENDS) -> Word | None:
        start = self.at
        found = super().word(ends)
        return None if found is None else (("text", self.text[start : self.at], False),)

    def process(self) -> Word | None:
        start = self.at
        found = super().process()
        return None if found is None else (("text", self.text[start : self.at], False),)

    def counted(self, _ends: str) -> Word:
        start = self.at
        super().counted(_ends)
        return (("text", self.text[start : self.at], False),)

    def assignment(self, array_only: bool = False) -> tuple[str, Any, bool, Any] | None:
        self.blank()
        start = self.at
        found = super().assignment(array_only)
        return None if found is None else (self.text[start : self.at], None, False, ())

    def document(self, indented: bool) -> Word:
        self.blank()
        start = self.at
        end = self.text.find("\n", start)
        super().document(indented)
        delimiter = self.text[start : self.at]
        body = self.text[end + 1 : self.skips[self.line_end]]
        return (("text", f"{'-' * indented}{delimiter}\n{body}", False),)

    def alternative(self) -> Node:
        """Parse the contents of `[[ ]]`, and return their source text."""
        start = self.at
        super().alternative()
        return ("text", self.text[start : self.at].strip())


def function_text(name: str, source: str) -> str:
    """Return the output of `declare -f` for a function, given the source of its body."""
    node = _Source(source, BASH).command()
    if node[0] != "group":
        node = ("group", node)
    return f"{name} () \n{_shown(node, 0)}\n"


def _lines(node: Node, depth: int, ended: bool) -> str:
    """Format the commands of a body, one per line."""
    nodes = node[1] if node[0] == "seq" else (node,)
    texts = []
    for index, each in enumerate(nodes):
        closes = each[0] != "bg" and (ended or index < len(nodes) - 1)
        texts.append(INDENT * depth + _shown(each, depth) + ";" * closes)
    return "\n".join(texts)


def _line(node: Node, depth: int) -> str:
    """Format a list of commands on one line."""
    return "; ".join(_shown(each, depth) for each in (node[1] if node[0] == "seq" else (node,)))


def _text(word: Any) -> str:
    return "".join(str(piece[1]) for piece in word)


def _shown(node: Node, depth: int) -> str:
    kind, pad = node[0], INDENT * depth
    if kind in ("and", "or"):
        return f"{_shown(node[1], depth)} {'&&' if kind == 'and' else '||'} {_shown(node[2], depth)}"
    if kind == "pipe":
        return " | ".join(_shown(each, depth) for each in node[1])
    if kind == "group":
        return f"{{ \n{_lines(node[1], depth + 1, False)}\n{pad}}}"
    if kind == "if":
        return _conditional(list(node[1]), node[2], depth)
    if kind in ("for", "select", "steps", "while"):
        return _loop(node, depth)
    if kind == "case":
        arms = "".join(_arm(pad + INDENT, depth + 2, *arm) for arm in node[2])
        return f"case {_text(node[1])} in \n{arms}{pad}esac"
    if kind == "redirect":
        return _shown(node[1], depth) + "".join(" " + _redirected(*each) for each in node[2])
    if kind == "coproc":
        return f"coproc {node[1]} {_shown(node[2], depth)}"
    if kind == "function":
        return f"function {node[1]} () \n{pad}{_shown(node[2], depth)}"
    if kind == "cmd":
        words = [name for name, *_ in node[1]] + [_word(word) for word in node[2]]
        return " ".join(words + [_redirected(*each) for each in node[3]])
    inner = (
        _line(node[1], depth)
        if kind in ("not", "bg", "subshell", "time")
        else _text(node[1])
        if kind == "count"
        else ""
    )
    forms = {"not": "! {}", "bg": "{} &", "subshell": "( {} )", "time": "time {}", "count": "{}"}
    return forms[kind].format(inner) if kind in forms else f"[[ {node[1][1]} ]]"


def _arm(pad: str, depth: int, patterns: tuple[Word, ...], body: Node, ending: str) -> str:
    return f"{pad}{' | '.join(map(_text, patterns))})\n{_lines(body, depth, False)}\n{pad}{ending or ';;'}\n"


def _word(word: Any) -> str:
    return str(word[0][1][0]) if word[0][0] == "array" else _text(word)


def _redirected(fd: str, operator: str, word: Any) -> str:
    number = "" if fd == ("0" if operator[0] == "<" else "1") else fd
    return f"{number}{operator}{'' if operator in ('>&', '<&', '<<') else ' '}{_text(word)}"


def _conditional(branches: list[Any], otherwise: Node, depth: int) -> str:
    pad = INDENT * depth
    (condition, body), *others = branches
    text = f"if {_line(condition, depth)}; then\n{_lines(body, depth + 1, True)}\n"
    if others:
        text += f"{pad}else\n{pad}{INDENT}{_conditional(others, otherwise, depth + 1)};\n"
    elif otherwise != ("seq", ()):
        text += f"{pad}else\n{_lines(otherwise, depth + 1, True)}\n"
    return f"{text}{pad}fi"


def _loop(node: Node, depth: int) -> str:
    kind, pad = node[0], INDENT * depth
    if kind == "while":
        word = "while" if node[3] else "until"
        head = f"{word} {_line(node[1], depth)}; do"
    elif kind == "steps":
        head = f"for (({'; '.join(_text(each).strip() for each in node[1:4])}))\n{pad}do"
    else:
        values = " ".join(map(_text, node[2]))
        head = f"{kind} {node[1]} in {values};\n{pad}do"
    body = node[2] if kind == "while" else node[-1]
    return f"{head}\n{_lines(body, depth + 1, True)}\n{pad}done"
