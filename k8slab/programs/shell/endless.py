"""Static analysis of whether a script ends."""

from __future__ import annotations

import re
from functools import lru_cache
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from k8slab.programs.shell.syntax import Node


#: Commands that have no side effects other than their output.
_HARMLESS = (
    re.compile(r"(sleep|usleep|true|:|echo|printf|date|false|test|\[|let|expr|seq|cat|head|grep|cut|tr|wc)( |$)|$"),
    re.compile(r"wget .*-\w*O ?(-|/dev/null)( |$)"),
    re.compile(r"curl (?!.*-\w*[oO](?! ?/dev/null))"),
)
#: Commands that affect other processes, even if their output is never read.
_FELT = ("kill", "pkill", "killall", "stress", "stress-ng")
#: Commands that use disk space. A loop of them without a pause only generates load, and is too fast to simulate.
_FILLING = ("dd", "fallocate")
#: Commands that read no file, if they get no pattern for file names and no redirected input.
_WRITING = re.compile(
    r"(sleep|usleep|true|false|:|echo|printf|hostname|seq|let|expr|break|continue|exit|wait|export|touch|sync)( |$)"
    r"|$|exec$|cd |mkdir -p |tee -a \S+$|tail -f /dev/null$|set -[eux]+$"
    r"|date( -u)?( \+.*| -I\w*| \$)?$|(\[|test) (?!.*-[a-zA-Z] )"
)
#: Commands that only wait.
_WAITING = re.compile(r"true|:|sleep \d+(\.\d+)?[smhd]?")


@lru_cache(maxsize=1024)
def endless(node: Node) -> bool:
    """Return whether a script never exits, so that it need not be run to find its exit code. See also `tails_file`.

    >>> from k8slab.programs.shell.syntax import parse
    >>> endless(parse("while true; do date; sleep 1; done")), endless(parse("sleep 5; exit 1"))
    (True, False)
    """
    node = node[1] if node[0] == "script" else node
    return (
        _loops(node) and not _mentions(node, ("exit", "break", "return", "set", "exec", "trap")) and not is_felt(node)
    )


@lru_cache(maxsize=1024)
def is_felt(node: Node) -> bool:
    """Return whether a script loops forever while sending signals or using memory, disk or CPU."""
    node = node[1] if node[0] == "script" else node
    fills = _mentions(node, _FILLING) and _mentions(node, ("sleep",))
    return _loops(node) and (_mentions(node, _FELT) or fills or _grows_variable(node))


@lru_cache(maxsize=1024)
def pours(node: Node) -> bool:
    """Return whether a script mentions a command or device that can quickly create large files."""
    return _mentions(node, (*_FILLING, "/dev/zero", "/dev/urandom"))


def _grows_variable(node: Any) -> bool:
    """Return whether a script doubles a variable, or appends to one from an unbounded source."""
    if not isinstance(node, tuple):
        return False
    for name, _, appends, value in node[1] if node[:1] == ("cmd",) and len(node) > 4 else ():
        own = appends + sum(piece[0] == "variable" and piece[1][0] == name for piece in value if piece)
        if own > 1 or (own and _mentions(value, ("/dev/zero", "/dev/urandom", "dd", "yes", "seq"))):
            return True
    return any(map(_grows_variable, node))


@lru_cache(maxsize=1024)
def tails_file(node: Node) -> bool:
    """Return whether a script runs `tail -f` on a file that may be missing, in which case `tail` exits."""
    if node[:1] != ("cmd",):
        return any(tails_file(part) for part in node if isinstance(part, tuple))
    words = [word[0][1] for word in node[2] if len(word) == 1 and word[0][0] == "text"]
    return words[:1] == ["tail"] and _blocks_forever(node) and not {"/dev/null", "-F"} & {*words}


@lru_cache(maxsize=1024)
def has_while_loop(node: Node) -> bool:
    """Return whether a script has a `while` or `until` loop, which unlike a `for` loop may never end.

    >>> from k8slab.programs.shell.syntax import parse
    >>> has_while_loop(parse("until nslookup db; do sleep 2; done")), has_while_loop(parse("for i in 1 2; do :; done"))
    (True, False)
    """
    return node[:1] == ("while",) or any(has_while_loop(part) for part in node if isinstance(part, tuple))


def spins(node: Node) -> bool:
    """Return whether a loop is a busy loop that does nothing, such as `while true; do :; done`."""
    return node[0] == "while" and only_waits(node[1]) and only_waits(node[2]) and not _mentions(node, ("sleep",))


@lru_cache(maxsize=1024)
def only_asks(node: Node) -> bool:
    """Return whether a script only sends requests forever, without changing files or serving clients.

    Such loops generate load. They can run thousands of iterations a minute, so they are recognized without being run.

    >>> from k8slab.programs.shell.syntax import parse
    >>> only_asks(parse("while sleep 0.01; do wget -q -O- http://web; done"))
    True
    >>> only_asks(parse("while sleep 1; do wget -q -O /tmp/page http://web || touch /tmp/lost; done"))
    False
    """
    return endless(node) and _harmless(node)


@lru_cache(maxsize=1024)
def only_waits(node: Node) -> bool:
    """Return whether commands only wait, so that every iteration of a loop over them takes equally long.

    >>> from k8slab.programs.shell.syntax import parse
    >>> only_waits(parse("true; sleep 1")), only_waits(parse("sleep 1; date")), only_waits(parse("sleep 1 >/tmp/x"))
    (True, False, False)
    """
    if node[0] == "script":
        return only_waits(node[1])
    if node[0] == "seq":
        return all(map(only_waits, node[1]))
    if node[0] != "cmd" or node[1] or node[3] or any(len(word) != 1 or word[0][0] != "text" for word in node[2]):
        return False
    return bool(_WAITING.fullmatch(" ".join(word[0][1] for word in node[2])))


@lru_cache(maxsize=1024)
def may_read_files(node: Node) -> bool:
    """Return whether a script may depend on a file's content or on a directory's entries.

    >>> from k8slab.programs.shell.syntax import parse
    >>> may_read_files(parse("while true; do echo $(date) >> /data/log; sleep 1; done"))
    False
    >>> [may_read_files(parse(each)) for each in ("cat /a", "[ -f /a ]", "echo /a/*", "echo $(< /a)")]
    [True, True, True, True]
    """
    if node[:1] == ("cmd",) and len(node) > 4:
        words = [word[0][1] if len(word) == 1 and word[0][0] == "text" else "$" for word in node[2]]
        if not _WRITING.match(" ".join(words)):
            return True
        is_test = words[:1] == ["["]
        return any(map(may_read_files, (node[1], node[2][is_test:], node[3])))
    if node[:1] == ("text",) and len(node) == 3:
        return not node[2] and any(sign in node[1] for sign in "*?[")
    if node[:1] == ("holds",) or node[1:2] in (("<",), ("<>",)):
        return True
    return any(may_read_files(part) for part in node if isinstance(part, tuple))


def _harmless(node: Any) -> bool:
    if not isinstance(node, tuple):
        return True
    if node[:1] != ("cmd",):
        return node[:1] not in (("redirect",), ("function",)) and all(map(_harmless, node))
    words = [word[0][1] if len(word) == 1 and word[0][0] == "text" else "$" for word in node[2]]
    line = " ".join(words)
    targets = [target[0][1] for _, sign, target in node[3] if ">" in sign and sign != ">&"] if len(node) > 4 else []
    quiet = all(str(target).startswith("/dev/") for target in targets)
    return quiet and any(pattern.match(line) for pattern in _HARMLESS) and all(map(_harmless, node[1:]))


def _loops(node: Node) -> bool:
    if node[0] == "seq":
        return any(_loops(part) for part in node[1])
    if node[0] in ("group", "subshell", "redirect"):
        return _loops(node[1])
    if node[0] == "cmd":
        return _blocks_forever(node)
    return node[0] == "while" and node[3] and _always(node[1])


def _blocks_forever(node: Node) -> bool:
    """Return whether a command blocks forever: `tail -f` or `sleep infinity`."""
    words = [word[0][1] for word in node[2] if len(word) == 1 and word[0][0] == "text"]
    if words[:1] == ["tail"]:
        return any(re.match(r"-\w*[fF]|--follow", word) for word in words[1:])
    return words[:2] == ["sleep", "infinity"]


def _always(node: Node) -> bool:
    if node[0] != "cmd" or not node[2] or len(node[2][0]) != 1:
        return False
    name = node[2][0][0]
    return name[0] == "text" and name[1] in ("true", ":", "sleep", "date")


def _mentions(node: Any, names: tuple[str, ...]) -> bool:
    if isinstance(node, tuple):
        return any(_mentions(part, names) for part in node)
    return node in names
