"""`jq` 1.6 as on Debian, with some functions of later versions. Modules are not supported."""

from __future__ import annotations

import json
from collections.abc import Iterator
from functools import lru_cache
from typing import TYPE_CHECKING, Any

from k8slab.programs.plugins.commands.unix.jq.forms import Node
from k8slab.programs.plugins.commands.unix.jq.grammar import Reader
from k8slab.programs.plugins.commands.unix.jq.interpreter import Machine
from k8slab.programs.plugins.commands.unix.jq.json_input import InputFault, documents
from k8slab.programs.plugins.commands.unix.jq.options import Settings
from k8slab.programs.plugins.commands.unix.jq.paths import streamed
from k8slab.programs.plugins.commands.unix.jq.scope import Halt, Jump
from k8slab.programs.plugins.commands.unix.jq.tokens import JqSyntaxError
from k8slab.programs.plugins.commands.unix.jq.values import JqFault, true, written
from k8slab.programs.runtime.input_files import inputs

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, TerminalContext

UNUSABLE, NOT_UNDERSTOOD, NO_OUTPUT, FAILED = 2, 3, 4, 5
"""Exit codes."""
_MISSING = "{tool}: error: Could not open file {name}: {reason}"


@lru_cache(maxsize=256)
def _program(text: str, names: frozenset[str]) -> Node:
    return Reader(text, names).program()


def jq(shell: TerminalContext, argv: list[str]) -> int:
    """Run `jq`. The options for modules and colours are not supported."""
    try:
        settings = Settings(argv[1:], lambda name: shell.files.get(shell.path(name)))
    except InputFault as fault:
        shell.complain(str(fault))
        return UNUSABLE
    if "V" in settings.flags:
        shell.write("jq-1.6\n")
        return 0
    text, *names = settings.words or ["."]
    if "f" in settings.flags:
        path = shell.path(text)
        if path not in shell.files:
            shell.complain(f"jq: error: Could not open {text}: No such file or directory")
            return UNUSABLE
        text = shell.files[path]
    variables = {**settings.variables, "ENV": {name: shell.vars.get(name, "") for name in sorted(shell.exported)}}
    try:
        program = _program(text, frozenset(variables))
    except (JqSyntaxError, RecursionError) as error:
        said = str(error) if isinstance(error, JqSyntaxError) else "memory exhausted"
        shell.complain(f"jq: error: {said} at <top-level>, line 1:\n{text}\njq: 1 compile error")
        return NOT_UNDERSTOOD
    variables["*now"] = (shell.wall + shell.now) / 1_000_000
    return _run(shell, program, variables, settings, names)


def _run(shell: TerminalContext, program: Node, variables: dict[str, Any], settings: Settings, names: list[str]) -> int:
    flags = settings.flags
    quiet = "n" in flags and not names and not _reads(program)
    texts = (
        [None if lines is None else "".join(lines) for _, lines in inputs(shell, "jq", names, _MISSING, _MISSING)]
        if not quiet
        else []
    )
    status, last, some = UNUSABLE if None in texts else 0, None, False
    given = _inputs("".join(text or "" for text in texts), flags)
    machine = Machine(variables, (value for _, value in given), shell.complain, shell.budget)
    try:
        for line, value in [(0, None)] if "n" in flags else given:
            try:
                for last in machine.run(program, value):
                    some = True
                    machine.meter.reserve(machine.visit(last, 8))
                    _show(shell, last, settings)
            except (JqFault, Jump, RecursionError) as fault:
                place = "<unknown>" if "n" in flags else f"<stdin>:{line}"
                said = (
                    "break"
                    if isinstance(fault, Jump)
                    else str(fault)
                    if isinstance(fault, JqFault)
                    else "this is nested too deeply"
                )
                shell.complain(f"jq: error (at {place}){'' if said.startswith('(not a string)') else ':'} {said}")
                status = FAILED
    except InputFault as fault:
        shell.complain(f"parse error: {fault}")
        return NO_OUTPUT if "n" not in flags else FAILED
    except Halt as halt:
        shell.write(halt.args[1], 2)
        return int(halt.args[0])
    if status or "e" not in flags:
        return status
    return NO_OUTPUT if not some else int(not true(last))


def _reads(node: Any) -> bool:
    """Return whether a jq program calls `input` itself."""
    return isinstance(node, tuple) and (node[:1] == ("input",) or any(map(_reads, node)))


def _inputs(text: str, flags: set[str]) -> Iterator[tuple[int, Any]]:
    if "R" in flags:
        lines = text.removesuffix("\n").split("\n") if text else []
        yield from [(text.count("\n"), text)] if "s" in flags else enumerate(lines, 1)
    elif "s" in flags:
        yield text.count("\n"), [value for _, value in documents(text)]
    elif "T" in flags:
        yield from ((line, event) for line, value in documents(text) for event in streamed(value, ()))
    else:
        yield from documents(text)


def _show(shell: Context, value: Any, settings: Settings) -> None:
    flags = settings.flags
    if isinstance(value, str) and flags & {"r", "j"}:
        text = value
    else:
        text = written(value, settings.indent, "S" in flags)
        text = (
            text
            if "a" not in flags
            else json.dumps(text)[1:-1].replace('\\"', '"').replace("\\\\", "\\").replace("\\n", "\n")
        )
    shell.write(("\x1e" if "q" in flags else "") + text + ("" if "j" in flags else "\n"))
