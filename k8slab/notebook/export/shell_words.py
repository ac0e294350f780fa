"""The simple commands of a shell script, without their quoting, for the scan for secrets."""

from __future__ import annotations

from typing import Any, NamedTuple

#: This character stands for a variable or a command substitution, whose value the script does not show.
EXPANSION = "\0"


class SimpleCommand(NamedTuple):
    """A command's variables and words, its here-documents and here-strings, and the file that it writes, or ""."""

    assignments: list[tuple[str, str]]
    words: list[str]
    inputs: list[str]
    output: str


def simple_commands(text: str) -> tuple[list[SimpleCommand], bool]:
    """Return a script's simple commands in the order of its text, and whether it has a syntax error.

    >>> simple_commands("A=1 cat <<< 'a b' > out")
    ([SimpleCommand(assignments=[('A', '1')], words=['cat'], inputs=['a b'], output='out')], False)
    """
    from k8slab.programs.shell.syntax import BASH, script, walk

    commands, is_invalid = [], False
    for node in walk(script(text, BASH)):
        if node[:1] == ("cmd",) and len(node) == 5:
            commands.append(_command(node[1], node[2], node[3]))
        elif node[:1] == ("for",) and len(node) > 3 and isinstance(node[2], tuple):
            commands.append(_command((), node[2], ()))
        elif node[:1] == ("redirect",) and len(node) == 3 and isinstance(node[2], tuple):
            commands.append(_command((), (), node[2]))
        is_invalid |= node[:1] == ("wrong",) and len(node) == 5
    return commands, is_invalid


def _command(assignments: Any, words: Any, redirections: Any) -> SimpleCommand:
    variables = [(name, _text(value)) for name, _index, _appends, value in assignments if value[:1] != ("array",)]
    inputs = [_text(word) for _descriptor, operator, word in redirections if operator.startswith("<<")]
    outputs = (_text(word) for _descriptor, operator, word in redirections if operator in (">", ">>"))
    return SimpleCommand(variables, [_text(word) for word in words], inputs, next(outputs, ""))


def _text(word: Any) -> str:
    return "".join(value if kind == "text" else EXPANSION for kind, value, *_rest in word)
