"""`ruby -e`: short Ruby scripts, translated to Python and interpreted."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from k8slab.base.sim.clock import MILLISECOND
from k8slab.programs.plugins.apps.otherlang.perl import block, cut, given, walk
from k8slab.programs.plugins.apps.python.limits import Unfollowed

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import JobContext

Argv = list[str]
ASSIGNMENT = r"(\w+)\s*([-+*/]?=)\s*([^=~>].*)"
"""Matches a variable assignment in Ruby."""
POINT = "\0"
"""A placeholder for decimal points, so that they are not mistaken for other dots."""
STRINGS = re.compile(r"(\"(?:\\.|[^\"\\])*\"|'(?:\\.|[^'\\])*')")


def _braces(text: str) -> str:
    return text.replace("{", "{{").replace("}", "}}")


# -- Ruby -----------------------------------------------------------------------------------------------------------

_RUBY = (
    (r"ENV\[(.*?)\]", r"os.environ.get(\1, '')"), (r"ENV\.fetch\(", "os.environ.get("),
    (r"Socket\.gethostname", "socket.gethostname()"), (r"RUBY_VERSION", "os.environ.get('RUBY_VERSION', '')"),
    (r"Time\.now", "stamp()"), (r"&&", " and "), (r"\|\|", " or "), (r"\btrue\b", "True"), (r"\bfalse\b", "False"),
    (r"\bnil\b", "None"), (r"\.to_i\b", ""), (r"\.to_s\b", ""), (r"\.upcase\b", ".upper()"),
    (r"\.downcase\b", ".lower()"), (r"([\w)\]]+)\.(?:length|size)\b", r"len(\1)"), (r"\.reverse\b", "[::-1]"),
)  # fmt: skip


def _divided(text: str) -> str:
    """Translate division, which in Ruby keeps integers whole. Raises Unfollowed for more than two operands."""

    def quotient(hit: re.Match[str]) -> str:
        if text[: hit.start()].rstrip()[-1:] in ("*", "/", "%", ".", ")", "]"):
            raise Unfollowed(text.strip()[:60])
        return f"quotient({hit[1]}, {hit[2]})"

    found = re.sub(r"(?<![\w.])([\w.]+)\s*/\s*([\w.]+)(?![\w.(\[])", quotient, text)
    if "/" in found:
        raise Unfollowed(text.strip()[:60])
    return found


def ruby_value(text: str) -> str:
    """Translate a Ruby expression to Python."""
    result = ""
    for piece in STRINGS.split(text):
        if piece.startswith('"'):
            parts = re.split(r"#\{(.*?)\}", piece[1:-1])
            inner = "".join(
                "{said(" + ruby_value(part) + ")}" if at % 2 else _braces(part) for at, part in enumerate(parts)
            )
            result += f'f"""{inner}"""'
        elif piece.startswith("'"):
            result += piece
        else:
            for pattern, value in _RUBY:
                piece = re.sub(pattern, value, piece)
            result += _divided(piece)
    return result


def ruby_statement(text: str, indent: str) -> str:
    """Translate a Ruby statement to Python."""
    inner = indent + "    "
    if found := re.fullmatch(r"(puts|print|p)\b\s*\(?(.*?)\)?", text, re.DOTALL):
        shown = {"puts": "lines", "p": "inspect"}.get(found[1], "said")
        parts = [f"{shown}({ruby_value(part)})" for part in cut(found[2], ",")] or ["''"]
        end = "''" if found[1] == "print" else "'\\n'"
        return f"{indent}print({', '.join(parts)}, sep={end}, end={end})\n"
    if found := re.fullmatch(r"(\d+)\.times\s*(?:\{|do)\s*(?:\|(\w+)\|)?(.*?)(?:\}|end)", text, re.DOTALL):
        return f"{indent}for {found[2] or 'each'} in range({found[1]}):\n" + block(found[3], ruby_statement, inner)
    if found := re.fullmatch(r"loop\s*(?:\{|do)(.*?)(?:\}|end)", text, re.DOTALL):
        return f"{indent}while True:\n" + block(found[1], ruby_statement, inner)
    if found := re.fullmatch(r"(exit!?|sleep)\b\s*\(?\s*(.*?)\)?", text):
        return f"{indent}{'time.sleep' if found[1] == 'sleep' else 'sys.exit'}({ruby_value(found[2]) or 0})\n"
    if found := re.fullmatch(ASSIGNMENT, text, re.DOTALL):
        if found[2] == "/=":
            return f"{indent}{found[1]} = quotient({found[1]}, {ruby_value(found[3])})\n"
        return f"{indent}{found[1]} {found[2]} {ruby_value(found[3])}\n"
    if re.match(r"(require|\$stdout\.sync|STDOUT\.sync)\b", text):
        return ""
    raise Unfollowed(text[:60])


def ruby(shell: JobContext, argv: Argv) -> int:
    """Run `ruby -e SCRIPT`, `ruby FILE` or `ruby -v`."""
    shell.sleep(40 * MILLISECOND)
    if argv[1:2] in (["-v"], ["--version"]):
        shell.write(
            f"ruby {shell.vars.get('RUBY_VERSION') or '3.4.7'} (2025-10-08 revision 7a5688e2a2) [x86_64-linux]\n"
        )
        return 0
    _, source = given(shell, argv)
    if source is None:
        if argv[1:]:
            shell.complain(f"ruby: No such file or directory -- {argv[-1]} (LoadError)")
        return int(bool(argv[1:]))
    return walk(shell, "ruby", source, ruby_statement, "\n")
