"""`perl -e`, and helpers for the other languages whose short scripts are translated to Python."""

from __future__ import annotations

import re
from collections.abc import Callable
from typing import TYPE_CHECKING

from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.plugins.apps.python.interpreter import run
from k8slab.programs.plugins.apps.python.limits import Unfollowed
from k8slab.programs.plugins.apps.python.session import Session

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext

Argv = list[str]
OPENING, CLOSING = "([{", ")]}"
Translate = Callable[[str], str]


def cut(text: str, signs: str) -> list[str]:
    """Split a string at the given characters, except inside quotes and brackets."""
    found, depth, quote = [""], 0, ""
    at = 0
    while at < len(text):
        sign = text[at]
        if quote:
            quote = "" if sign == quote else quote
            if sign == "\\":
                found[-1] += sign
                at += 1
                sign = text[at] if at < len(text) else ""
        elif sign in "\"'`":
            quote = sign
        elif sign in OPENING:
            depth += 1
        elif sign in CLOSING:
            depth -= 1
            ends = sign == "}" and depth == 0 and ";" in signs and not re.match(r"\s*[),.]", text[at + 1 :])
            if ends and not re.search(r"(\b(map|grep)\s*|\$\w+)\{[^{}]*$", found[-1]):
                found[-1] += sign
                found.append("")
                at += 1
                continue
        if sign in signs and not quote and not depth:
            found.append("")
        else:
            found[-1] += sign
        at += 1
    return [each.strip() for each in found if each.strip()]


def block(text: str, statement: Callable[[str, str], str], indent: str = "") -> str:
    """Translate statements to lines of Python."""
    return "".join(statement(each, indent) for each in cut(text, ";\n")) or f"{indent}pass\n"


# -- Perl -----------------------------------------------------------------------------------------------------------


_TEXT = re.compile(r"(\"(?:\\.|[^\"\\])*\"|'[^']*')")


def _perl_value(text: str) -> str:
    if found := re.fullmatch(r"join\s*\(?(.*?)\)?", text, re.DOTALL):
        between, *rest = cut(found[1], ",")
        return f"{_perl_value(between)}.join(map(text, {_perl_list(', '.join(rest))}))"
    result = ""
    for piece in _TEXT.split(text):
        if piece.startswith('"'):
            inner = piece[1:-1].replace("{", "{{").replace("}", "}}")
            inner = re.sub(r"\$ENV\{\{(\w+)\}\}", r"{os.environ.get('\1', '')}", inner)
            result += 'f"""' + re.sub(r"\$(\w+)", r"{text(\1)}", inner) + '"""'
        elif piece.startswith("'"):
            result += piece
        else:
            piece = re.sub(r"\$ENV\{['\"]?(\w+)['\"]?\}", r"os.environ.get('\1', '')", piece)
            piece = re.sub(r"\bx\b(?=\s*\d)", "*", re.sub(r"\$(\w+)", r"\1", piece))
            piece = re.sub(r"\beq\b", "==", re.sub(r"\bne\b", "!=", piece))
            result += re.sub(r"\btime\b", "int(time.time())", piece).replace("&&", " and ").replace("||", " or ")
    return result


def _perl_list(text: str) -> str:
    """Translate a Perl list: `(1..5)`, `(1, 2)`, `@names` or `map { ... } LIST`."""
    text = text.strip()
    if found := re.fullmatch(r"\(?\s*(\S+?)\s*\.\.\s*([^\s)]+)\s*\)?", text):
        return f"range({_perl_value(found[1])}, {_perl_value(found[2])} + 1)"
    if found := re.fullmatch(r"(map|grep)\s*\{(.*?)\}\s*(.*)", text, re.DOTALL):
        inner = _perl_value(found[2].replace("$_", "$it"))
        values = _perl_list(found[3])
        return f"[{inner} for it in {values}]" if found[1] == "map" else f"[it for it in {values} if {inner}]"
    if found := re.fullmatch(r"@(\w+)", text):
        return found[1]
    return f"[{', '.join(map(_perl_value, cut(text.removeprefix('(').removesuffix(')'), ',')))}]"


def _perl(text: str, indent: str) -> str:
    """Translate a Perl statement to Python."""
    hidden = _TEXT.sub(lambda hit: "'" * len(hit[0]), text)
    if found := re.fullmatch(r"([^{}]+?)\s+(for|foreach|if|unless|while)\b(.+)", hidden, re.DOTALL):
        first, rest = text[: found.end(1)], text[found.start(3) :].strip()
        if found[2] in ("for", "foreach"):
            return f"{indent}for it in {_perl_list(rest)}:\n" + _perl(first.replace("$_", "$it"), indent + "    ")
        word = "if not " if found[2] == "unless" else f"{found[2]} "
        return f"{indent}{word}({_perl_value(rest)}):\n" + _perl(first, indent + "    ")
    if found := re.fullmatch(r"(print|say)\b\s*(.*)", text, re.DOTALL):
        end = "'\\n'" if found[1] == "say" else "ending"
        parts = "".join(f"text({_perl_value(part)}), " for part in cut(found[2], ","))
        return f"{indent}print({parts}sep='', end={end})\n"
    if found := re.fullmatch(r"printf\b\s*\(?(.*?)\)?", text, re.DOTALL):
        form, *values = (_perl_value(part) for part in cut(found[1], ","))
        return f"{indent}print({form} % ({''.join(value + ',' for value in values)}), end='')\n"
    if found := re.fullmatch(r"(?:my\s*)?@(\w+)\s*=\s*(.*)", text, re.DOTALL):
        return f"{indent}{found[1]} = {_perl_list(found[2])}\n"
    if found := re.fullmatch(r"(?:for|foreach)\s*(?:my)?\s*\$(\w+)\s*\((.*?)\)\s*\{(.*)\}", text, re.DOTALL):
        return f"{indent}for {found[1]} in {_perl_list(found[2])}:\n" + block(found[3], _perl, indent + "    ")
    if found := re.fullmatch(r"(exit|sleep)\b\s*\(?\s*(.*?)\)?", text):
        return f"{indent}{'sys.exit' if found[1] == 'exit' else 'time.sleep'}({_perl_value(found[2]) or 0})\n"
    if found := re.fullmatch(r"die\b\s*(.*)", text):
        said = _perl_value(found[1]) or repr("Died")
        return f"{indent}print({said}, end='', file=sys.stderr)\n{indent}sys.exit(255)\n"
    if found := re.fullmatch(r"(while|if)\s*\((.*?)\)\s*\{(.*)\}", text, re.DOTALL):
        return f"{indent}{found[1]} {_perl_value(found[2])}:\n" + block(found[3], _perl, indent + "    ")
    if found := re.fullmatch(r"(?:my\s*)?\$(\w+)\s*([-+*/]?=)\s*(.*)", text, re.DOTALL):
        return f"{indent}{found[1]} {found[2]} {_perl_value(found[3])}\n"
    raise Unfollowed(text[:60])


PRELUDE = """\
import datetime, json, os, socket, sys, time
def stamp():
    return datetime.datetime.now().strftime('%Y-%m-%dT%H:%M:%S.000Z')
def text(value):
    if isinstance(value, bool) or value is None:
        return '1' if value else ''
    return '%.*g' % (digits, value) if isinstance(value, float) else str(value)
def quotient(left, right):
    return left // right if isinstance(left, int) and isinstance(right, int) else left / right
def said(value):
    if value is None or isinstance(value, bool):
        return '' if value is None else str(value).lower()
    return inspect(value) if isinstance(value, list) else str(value)
def lines(value):
    return '\\n'.join([lines(each) for each in value]) if isinstance(value, list) else said(value)
def inspect(value):
    if isinstance(value, str):
        return json.dumps(value)
    if isinstance(value, list):
        return '[' + ', '.join([inspect(each) for each in value]) + ']'
    return 'nil' if value is None else said(value)
"""


def walk(shell: JobContext, name: str, source: str, statement: Callable[[str, str], str], ending: str) -> int:
    """Translate a script to Python and run it. `ending` is the string that its `print` appends."""
    try:
        text = block(source, statement)
    except Unfollowed as error:
        shell.complain(not_simulated(f"k8slab: `{error}` is not simulated in {name}: the script exits with code 1"))
        return 1
    session = Session(shell, "<string>", ["-e"], False)
    return run(session, f"{PRELUDE}ending, digits = {ending!r}, {14 if name == 'php' else 15}\n{text}")


def given(shell: Context, argv: Argv) -> tuple[str, str | None]:
    """Return the option letters and the script from a command line. The script is None if none is given."""
    letters = ""
    if argv[1:] in ([], ["-"]):
        return "", shell.slurp()
    for at, word in enumerate(argv[1:], 1):
        if not word.startswith("-"):
            return letters, str(shell.files[shell.path(word)]) if shell.path(word) in shell.files else None
        if word in ("-e", "--eval", "-p", "--print", "-E") or re.fullmatch(r"-[a-zA-Z]*[eE]", word):
            return letters + word, argv[at + 1] if at + 1 < len(argv) else None
        letters += word
    return letters, None


def perl(shell: JobContext, argv: Argv) -> int:
    """Run `perl -e SCRIPT`, including the pi example from the Kubernetes documentation on Jobs."""
    digits = re.search(r"bpi\((\d+)\)", " ".join(argv))
    if digits:
        shell.sleep(4 * SECOND)
        shell.write(_pi(min(int(digits[1]), 2000)) + "\n")
        return 0
    if argv[1:2] == ["-v"]:
        shell.write("\nThis is perl 5, version 36, subversion 0 (v5.36.0) built for x86_64-linux-gnu-thread-multi\n")
        return 0
    letters, source = given(shell, argv)
    if source is None:
        shell.complain(f'Can\'t open perl script "{argv[-1]}": No such file or directory')
        return 2
    return walk(shell, "perl", source, _perl, "\n" if "l" in letters else "")


def _pi(digits: int) -> str:
    unity = 10 ** (digits + 10)
    total = 4 * (4 * _arctan(5, unity) - _arctan(239, unity))
    text = str(total // 10**11 + (1 if total // 10**10 % 10 >= 5 else 0))
    return text[0] + "." + text[1:]


def _arctan(inverse: int, unity: int) -> int:
    power = total = unity // inverse
    n, square = 3, inverse * inverse
    sign = -1
    while power:
        power //= square
        total += sign * (power // n)
        sign, n = -sign, n + 2
    return total
