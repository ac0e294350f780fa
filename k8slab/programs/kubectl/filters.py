"""Pipe filters after kubectl in a cell, as in `kubectl get pods | grep web`, run by the simulated shell.

A notebook has no shell of its own. The filters see an empty file system and cannot reach the learner's files.
"""

from __future__ import annotations

import re
import shlex
from collections.abc import Sequence

from k8slab.base.lazy import lazy_imports
from k8slab.programs.kubectl.failure import CommandError
from k8slab.programs.runtime.registry import plugins

with lazy_imports(globals()):
    from k8slab.programs.shell import Shell
    from k8slab.programs.shell.commandline import command_node

_SHELL = {">": "redirection", ">>": "redirection", "<": "redirection", "&&": "chains", "||": "chains", ";": "chains"}
_QUOTED = re.compile(r"""'[^']*'|"(?:\\.|[^"\\])*"|\\.""", re.DOTALL)
_ESCAPED = re.compile(r"\\(.)", re.DOTALL)
FILTERS = frozenset(
    "awk base64 cat column cut diff egrep fgrep grep head jq less more nl paste rev sed sha256sum sort tac tail tee tr "
    "uniq wc xargs".split()
) & set(plugins().commands)
"""The commands allowed after a pipe, all of which only transform text."""
_COMMENT = re.compile(rf"({_QUOTED.pattern})|(?<!\S)#[^\n]*", re.DOTALL)
"""Matches a quoted string, which is kept, or a shell comment, which is removed."""


def commands(line: str) -> list[list[str]]:
    """Split a pipeline into the words of each command.

    Raises ValueError for unclosed quotes, and CommandError for unsupported syntax.
    """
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
    """Remove the backslashes that bash removes but shlex keeps: at line ends, and before `$` in double quotes."""
    return _QUOTED.sub(lambda hit: hit[0] if hit[0][0] == "'" else _ESCAPED.sub(_unescaped, hit[0]), line)


def _unescaped(hit: re.Match[str]) -> str:
    if hit[1] == "\n":
        return ""
    return hit[1] if hit.string[0] == '"' and hit[1] in "$`" else hit[0]


def filtered(text: str, pipe: Sequence[list[str]]) -> tuple[str, str, int]:
    """Run text through the filters. Return their stdout, their stderr and the last one's exit code."""
    shell = Shell({}, {}, raw=True)
    shell.stdin = text
    outcome = shell.run(command_node(["bash", "-c", " | ".join(shlex.join(words) for words in pipe)]))
    texts = {kind: "".join(value for _, each, value, _ in outcome.effects if each == kind) for kind in ("out", "err")}
    return texts["out"], texts["err"], outcome.code


def check(pipe: Sequence[list[str]]) -> None:
    """Raise CommandError if the pipeline contains anything but filters. Call this before running kubectl."""
    for words in pipe:
        stray = next((_SHELL[word] for word in words if word in _SHELL), None)
        if words and words[0] in FILTERS and not stray:
            continue
        what = stray or (words[0] if words else "an empty command")
        raise CommandError(
            f"{what}: not supported after kubectl, because there is no shell here. The available filters are "
            f"{', '.join(sorted(FILTERS))}. In Python, lab.kubectl(..., echo=False).text returns the output"
        )
