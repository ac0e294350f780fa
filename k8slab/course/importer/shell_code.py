"""The commands in a block of code, which may also have prompts and sample output."""

from __future__ import annotations

import re
import textwrap
from contextlib import suppress

from k8slab.programs.shell import syntax
from k8slab.programs.shell.syntax import BASH, ShellSyntaxError, UnfinishedScript, parse

_SHELLS = frozenset("bash sh shell zsh console shell-session shellsession terminal".split())
#: The prompts `$`, `[root@node dir]#`, `user@host:~/dir$`, that of macOS, and that of Oh My Zsh.
_PROMPT = re.compile(
    r"(?:\$|\[[\w@.-]+ [^\]]{1,80}\] ?[$#]|[\w.-]+@[\w.-]+:[~/]\S{0,200} ?[$#]|[\w.-]+:\S{1,80} \w+\$"
    r"|➜ +\S+(?: git:\(\S+\))?(?: ✗)?) +"
)
_PROGRAM = re.compile(
    r"(?:kubectl|k|helm|kustomize|kubeadm|minikube|kubens|kubectx|docker|git|curl|wget|cd|ls|cat|echo|export|mkdir"
    r"|sleep|watch|sudo|yq|jq|sed|awk|grep|base64|openssl|envsubst|printf|touch|cp|mv|rm|chmod|tar|sh|bash|alias|unset"
    r"|kind|k3d|etcdctl|crictl|systemctl|journalctl|apt|apt-get) (?![=:] )"
)
#: An assignment, a loop or a condition. Sample output and other languages can also start like this.
_STATEMENT = re.compile(r"\w+=|(?:for|while|until|if) ")
_INNER_PROGRAM = re.compile(rf"(?:^|[\s(`]){_PROGRAM.pattern}")
#: A table's header, kubectl's report of a change, a field such as `Name:`, a sentence, and the lines of `tree`.
_OUTPUT = re.compile(
    r"[A-Z][A-Z-]+ {2,}[A-Z]|[\w.]+(?:/\S+| \"\S+\") "
    r"(?:created|configured|unchanged|deleted(?: from \S+ namespace)?|scaled|exposed|labeled|patched|replaced)$"
    r"|[A-Za-z][\w-]*:(?: |$)|[A-Z][a-z]+ [a-z]+ |[├└│]|\.$"
)


def commands_and_output(code: str, language: str) -> tuple[str, str]:
    """Return the commands of a code block, or "" if it has none, and the sample output between them."""
    if all(line.startswith(" ") for line in code.split("\n") if line):
        code = textwrap.dedent(code)  # An indented end of a here-document would not be recognized.
    lines = code.split("\n")
    first = next((line for line in lines if line.strip() and not line.startswith("#")), "")
    if language not in _SHELLS and (language or not _is_shell(first, code)):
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


def _is_shell(first_line: str, code: str) -> bool:
    """Return whether a block that names no language is shell code."""
    if _STATEMENT.match(first_line):
        return bool(_INNER_PROGRAM.search(code))
    return bool(_PROMPT.match(first_line) or _PROGRAM.match(first_line))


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
