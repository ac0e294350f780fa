"""Python's interactive prompt (REPL)."""

from __future__ import annotations

import ast
import codeop
from typing import Any

from k8slab.programs.plugins.apps.python.builtin import functions
from k8slab.programs.plugins.apps.python.evaluator import Walker
from k8slab.programs.plugins.apps.python.interpreter import attempt, exit_code, misspelt
from k8slab.programs.plugins.apps.python.session import Session
from k8slab.programs.plugins.apps.python.values import Scope
from k8slab.programs.runtime.outcome import Interrupted

SHOW = " show"
"""The name of the function that displays a value. No script can use this name."""
BANNER = """\
Python {} (main, Dec  8 2025, 23:05:28) [GCC 14.2.0] on linux
Type "help", "copyright", "credits" or "license" for more information.
"""


def converse(session: Session) -> int:
    """Read statements and run them until the end of input or `exit()`; returns the exit code."""
    shell, known = session.shell, functions(session)
    scope = Scope(session.names)

    def shown(value: Any) -> None:
        if value is not None:
            known["_"] = value
            session.stdout.write(known["repr"](value) + "\n")

    known[SHOW] = shown
    session.walker = walker = Walker(known, session.load, session.turn, session.weigh, session.meter)
    shell.write(BANNER.format(session.version))
    typed, count = "", 0
    while True:
        shell.write("... " if typed else ">>> ")
        try:
            line = shell.readline()
        except Interrupted:
            shell.write("\nKeyboardInterrupt\n")
            typed = ""
            continue
        if not line or (not typed and line.strip() in ("exit", "quit")):
            shell.write("" if line else "\n")
            return 0
        typed += line
        tree = _parsed(session, typed, f"<python-input-{count}>")
        if tree is None:
            continue
        session.source, session.name, typed, count = typed, f"<python-input-{count}>", "", count + 1
        walker.nodes = 0
        try:
            attempt(session, walker, tree, scope)
        except SystemExit as leave:
            return exit_code(session, leave.code)
        shell.tick()


def _parsed(session: Session, typed: str, name: str) -> ast.Module | None:
    """Parse the input so that its last value is displayed. Return None if the input is incomplete."""
    try:
        if codeop.compile_command(typed.removesuffix("\n"), name, "single") is None:
            return None
        tree = ast.parse(typed)
    except (SyntaxError, ValueError, RecursionError, MemoryError, OverflowError) as error:
        session.stderr.write(misspelt(error, name))
        return ast.Module([], [])
    for at, node in enumerate(tree.body):
        if isinstance(node, ast.Expr):
            call = ast.Call(ast.copy_location(ast.Name(SHOW, ast.Load()), node), [node.value], [])
            tree.body[at] = ast.copy_location(ast.Expr(ast.copy_location(call, node)), node)
    return tree
