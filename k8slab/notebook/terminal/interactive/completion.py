"""Tab completion in a terminal: commands, paths, variables, nodes, and kubectl's verbs, flags and object names."""

from __future__ import annotations

import re
from collections.abc import Iterable
from typing import TYPE_CHECKING, NamedTuple

from k8slab.notebook.terminal.caller import Caller
from k8slab.notebook.terminal.node_session import NodeSession
from k8slab.programs.kubectl import completion
from k8slab.programs.runtime.filesystem import PROGRAMS

if TYPE_CHECKING:
    from k8slab.notebook.terminal.parts import Lab
    from k8slab.programs.shell import Shell

_TOKEN = re.compile(r"""(?:\\.|'[^']*'|"[^"]*"|[^\s;&|()<>`])+|[;&|(`\n]|[<>]""")
_WRAPPERS = frozenset("sudo watch time timeout xargs nohup env do then else if while until ! {".split())
_WRAPPER_ARGUMENT = re.compile(r"-.*|[\d.]+[smh]?|\w+=.*")
_FILE_FLAGS = frozenset("-f --filename -k --kustomize --kubeconfig --from-file --from-env-file --cert --key".split())
_SPECIAL = re.compile(r"""([\s;&|()<>`'"\\$*?#!\[\]{}])""")


class Completion(NamedTuple):
    """The words that may replace a line from `start` up to the cursor."""

    start: int
    candidates: list[str]


def complete(lab: Lab, shell: Shell, before: str) -> Completion:
    """Complete the last word of the text before the cursor."""
    words: list[str] = []
    start = len(before)
    for token in _TOKEN.finditer(before):
        if token[0] in tuple(";&|(`\n"):
            words = []
        elif token.end() == len(before) and token[0] not in ("<", ">"):
            start = token.start()
        else:
            words.append(token[0])
    while words and (words[0] in _WRAPPERS or _WRAPPER_ARGUMENT.fullmatch(words[0])):
        del words[0]
    if words and words[0] in shell.aliases:
        words[:1] = shell.aliases[words[0]].split()
    found = _candidates(lab, shell, words, before[start:])
    return Completion(start, [each for each in dict.fromkeys(found) if each.isprintable()])


def _candidates(lab: Lab, shell: Shell, words: list[str], word: str) -> list[str]:
    if word.startswith("$") and "/" not in word:
        return _starting(word, (f"${name}" for name in shell.vars))
    if words[-1:] in (["<"], [">"]) or (not words and "/" in word):
        return _paths(shell, word)
    if not words:
        folders = (*PROGRAMS, *shell.vars.get("PATH", "").split(":"))
        installed = (name for folder in folders for name in shell.files.names(folder))
        return _starting(word, {*shell.builtins, *shell.aliases, *shell.functions, *installed})
    if words[0] in ("kubectl", "k") and shell.is_machine:
        return _kubectl(lab, shell, words[1:], word)
    if words[0] in ("diagnose", "why"):
        return _kubectl(lab, shell, ["describe", *words[1:]], word)
    if words == ["ssh"]:
        user, at, _ = word.rpartition("@")
        return _starting(word, (user + at + name for name in lab.cluster.kubelets))
    return [path for path in _paths(shell, word) if words[0] != "cd" or path.endswith("/")]


def _kubectl(lab: Lab, shell: Shell, words: list[str], word: str) -> list[str]:
    flag, equals, value = word.partition("=")
    if equals and flag in _FILE_FLAGS:
        return [f"{flag}={path}" for path in _paths(shell, value)]
    if (words and words[-1] in _FILE_FLAGS and "logs" not in words) or (words[:1] == ["cp"] and word[:1] != "-"):
        return _paths(shell, word)
    session = NodeSession(lab, shell, Caller(is_live=True)).for_reading()
    line = " ".join(["kubectl", *words, word])
    return completion.complete(line, len(line), session)


def _paths(shell: Shell, word: str) -> list[str]:
    folder, slash, _ = word.rpartition("/")
    typed = re.sub(r"\\(.)", r"\1", folder + slash)
    base = shell.path(shell.vars.get("HOME", "") + typed[1:] if typed.startswith("~/") else typed).rstrip("/")
    names = [name for name in shell.files.names(base) if name[0] != "." or word.startswith(folder + slash + ".")]
    shown = (_SPECIAL.sub(r"\\\1", name) + "/" * shell.files.is_directory(f"{base}/{name}") for name in names)
    return _starting(word, (folder + slash + name for name in shown))


def _starting(word: str, candidates: Iterable[str]) -> list[str]:
    return sorted(each for each in candidates if each.startswith(word))
