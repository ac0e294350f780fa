"""The commands in a block of code, which may also have prompts and sample output."""

from __future__ import annotations

import re
import textwrap
from contextlib import suppress

from k8slab.shell import syntax
from k8slab.shell.syntax import BASH, ShellSyntaxError, UnfinishedScript, parse

_SHELLS = frozenset("bash sh shell zsh console shell-session shellsession terminal".split())
#: The prompts `$`, `[root@node dir]#`, `user@host:~/dir$`, that of macOS, and that of Oh My Zsh.
_PROMPT = re.compile(
    r"(?:\$|\[[\w@.-]+ [^\]]{1,80}\] ?[$#]|[\w.-]+@[\w.-]+:[~/]\S{0,200} ?[$#]|[\w.-]+:\S{1,80} \w+\$"
    r"|➜ +\S+(?: git:\(\S+\))?(?: ✗)?) +"
)
_PROGRAM = re.compile(
    r"(?:kubectl|k|helm|kustomize|kubeadm|minikube|kubens|kubectx|docker|git|curl|wget|cd|ls|cat|echo|export|mkdir"
    r"|sleep|watch|sudo) (?![=:] )"
)
#: A table's header, kubectl's report of a change, a field such as `Name:`, an error, and the lines of `tree`.
_OUTPUT = re.compile(
    r"[A-Z][A-Z-]+ {2,}[A-Z]|[\w.]+(?:/\S+| \"\S+\") (?:created|configured|unchanged|deleted|scaled|exposed|labeled)$"
    r"|[A-Za-z][\w-]*:(?: |$)|Error from server|[├└│]|\.$"
)


def commands_and_output(code: str, language: str) -> tuple[str, str]:
    """Return the commands of a code block, or "" if it has none, and the sample output between them."""
    if all(line.startswith(" ") for line in code.split("\n") if line):
        code = textwrap.dedent(code)  # An indented end of a here-document would not be recognized.
    lines = code.split("\n")
    first = next((line for line in lines if line.strip() and not line.startswith("#")), "")
    if language not in _SHELLS and (language or not (_PROMPT.match(first) or _PROGRAM.match(first))):
        return "", ""
    if not any(_PROMPT.match(line) or _OUTPUT.match(line) for line in lines):
        return code if first else "", ""
    commands, output = _separated(lines, has_prompts=bool(_PROMPT.match(first)))
    if not any(line.strip() and not line.startswith("#") for line in commands):
        return "", ""
    return "\n".join(commands), "\n".join(output).strip("\n")


def changes_directory(script: str) -> bool:
    """Return whether a script has the command `cd`, `pushd` or `popd`, according to the shell's parser."""
    pending: list[object] = [syntax.script(script, BASH)]
    while pending:
        match pending.pop():
            case ("cmd", _, ((("text", "cd" | "pushd" | "popd", _),), *_), *_):
                return True
            case ("subshell", _):
                pass
            case tuple(children):
                pending += children
    return False


def fenced(code: str, language: str) -> str:
    """Return code as a Markdown block whose fence is longer than any inside it."""
    fence = "`" * max([3, *(len(run) + 1 for run in re.findall("`+", code))])
    return f"{fence}{language}\n{code}\n{fence}"


def _separated(lines: list[str], has_prompts: bool) -> tuple[list[str], list[str]]:
    """Return the lines of commands, without their prompts, and the lines of output."""
    commands: list[str] = []
    output: list[str] = []
    unfinished, is_output = "", False
    for line in lines:
        if unfinished:
            line = line.removeprefix("> ") if has_prompts else line
        elif prompt := _PROMPT.match(line):
            line, is_output = line[prompt.end() :], False
        elif has_prompts or _OUTPUT.match(line) or (is_output and not _PROGRAM.match(line)):
            output.append(line)
            is_output = True
            continue
        else:
            is_output = False
        commands.append(line)
        statement = f"{unfinished}{line}\n"
        unfinished = "" if _is_finished(statement) else statement
    return commands, output


def _is_finished(statement: str) -> bool:
    if statement.endswith("\\\n"):
        return False
    # A placeholder such as `<pod>` is a syntax error, but its line is a whole command.
    with suppress(ShellSyntaxError):
        try:
            parse(statement, BASH, typed=True)
        except UnfinishedScript:
            return False
    return True
