"""`kubectl get pods | grep web`: what stands behind kubectl in a cell, done by the shell that containers have.

A notebook has no shell of its own, and nothing here reaches the learner's files: the commands see an empty disk.
"""

from __future__ import annotations

import re
import shlex
from collections.abc import Sequence

from k8slab.kubectl.failure import CommandError
from k8slab.lazy import lazy_imports
from k8slab.runtime.registry import plugins
from k8slab.shell.commandline import command_node

with lazy_imports(globals()):
    from k8slab.shell import Shell
    from k8slab.shell.commandline import command_node

_SHELL = {">": "redirection", ">>": "redirection", "<": "redirection", "&&": "chains", "||": "chains", ";": "chains"}
_QUOTED = re.compile(r"""'[^']*'|"(?:\\.|[^"\\])*"|\\.""", re.DOTALL)
_ESCAPED = re.compile(r"\\(.)", re.DOTALL)
FILTERS = frozenset(
    "awk base64 cat column cut diff egrep fgrep grep head jq less more nl paste rev sed sha256sum sort tac tail tee tr "
    "uniq wc xargs".split()
) & set(plugins().commands)
"""What makes one text out of another."""
_COMMENT = re.compile(rf"({_QUOTED.pattern})|(?<!\S)#[^\n]*", re.DOTALL)
"""What is quoted, which stays, or a comment as a shell drops it."""


def commands(line: str) -> list[list[str]]:
    """The words of each command of a pipe. Raises ValueError for quotes that do not close, CommandError for more."""
    line = _as_in_bash(_COMMENT.sub(lambda hit: hit[1] or "", line))
    lexer = shlex.shlex(line, posix=True, punctuation_chars="|&;<>")
    lexer.whitespace_split, lexer.commenters = True, ""
    words = list(lexer)
    found: list[list[str]] = [[]]
    for word in words:
        if word == "|":
            found.append([])
        else:
            found[-1].append(word)
    return found if len(found) > 1 else [shlex.split(line)]


def _as_in_bash(line: str) -> str:
    """A line without what only shlex would keep: backslashes at ends of lines, and before `$` between double quotes."""
    return _QUOTED.sub(lambda hit: hit[0] if hit[0][0] == "'" else _ESCAPED.sub(_unescaped, hit[0]), line)


def _unescaped(hit: re.Match[str]) -> str:
    if hit[1] == "\n":
        return ""
    return hit[1] if hit.string[0] == '"' and hit[1] in "$`" else hit[0]


def filtered(text: str, pipe: Sequence[list[str]]) -> tuple[str, str, int]:
    """What comes out of the filters, what they complain about, and the exit code of the last one."""
    shell = Shell({}, {}, raw=True)
    shell.stdin = text
    outcome = shell.run(command_node(["bash", "-c", " | ".join(shlex.join(words) for words in pipe)]))
    texts = {kind: "".join(value for _, each, value, _ in outcome.effects if each == kind) for kind in ("out", "err")}
    return texts["out"], texts["err"], outcome.code


def check(pipe: Sequence[list[str]]) -> None:
    """Raise CommandError for what is no filter: before the command is run whose output it would get."""
    for words in pipe:
        stray = next((_SHELL[word] for word in words if word in _SHELL), None)
        if words and words[0] in FILTERS and not stray:
            continue
        what = stray or (words[0] if words else "an empty command")
        raise CommandError(
            f"{what}: not supported after kubectl, because there is no shell here. The available filters are "
            f"{', '.join(sorted(FILTERS))}. In Python, lab.kubectl(..., echo=False).text returns the output"
        )
