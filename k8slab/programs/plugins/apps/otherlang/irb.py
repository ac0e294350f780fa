"""`irb`: the interactive Ruby shell, for the supported subset of Ruby."""

from __future__ import annotations

import ast
import re
from typing import TYPE_CHECKING

from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.plugins.apps.otherlang.perl import PRELUDE
from k8slab.programs.plugins.apps.otherlang.ruby import ASSIGNMENT, ruby, ruby_statement, ruby_value
from k8slab.programs.plugins.apps.python.builtin import functions
from k8slab.programs.plugins.apps.python.evaluator import Walker
from k8slab.programs.plugins.apps.python.interpreter import exit_code
from k8slab.programs.plugins.apps.python.limits import Unfollowed, ordinary
from k8slab.programs.plugins.apps.python.session import Session
from k8slab.programs.plugins.apps.python.values import Scope
from k8slab.programs.runtime.interaction import at_terminal
from k8slab.programs.runtime.outcome import Interrupted

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import JobContext


def irb(shell: JobContext, argv: list[str]) -> int:
    """Read lines and show their values until the end of input or `exit`."""
    if not at_terminal(shell):
        return ruby(shell, ["ruby", *argv[1:]])
    session = Session(shell, "(irb)", [""], True)
    session.walker = walker = Walker(functions(session), session.load, session.turn, session.weigh, session.meter)
    scope, count = Scope(session.names), 1
    walker.run(ast.parse(PRELUDE).body, scope)
    while True:
        shell.write(f"irb(main):{count:03}> ")
        try:
            line = shell.readline()
        except Interrupted:
            shell.write("\n")
            continue
        if not line or line.strip() in ("exit", "quit"):
            shell.write("" if line else "\n")
            return 0
        if not line.strip():
            continue
        count, walker.nodes = count + 1, 0
        try:
            walker.run(ast.parse(followed(line.strip())).body, scope)
        except SystemExit as leave:
            return exit_code(session, leave.code)
        except Exception as error:
            if not ordinary(error):
                raise
            shell.complain(not_simulated(f"k8slab: `{line.strip()[:60]}` is not simulated in Ruby"))
        shell.tick()


def followed(line: str) -> str:
    """Translate a line to Python that also prints its value. Raises Unfollowed, SyntaxError.

    >>> followed("1 + 1")
    "print('=> ' + inspect(1 + 1))"
    """
    if found := re.fullmatch(ASSIGNMENT, line):
        return f"{ruby_statement(line, '')}print('=> ' + inspect({found[1]}))"
    if found := re.fullmatch(r"p\b\s*\(?(.+?)\)?", line):
        return f"value = {ruby_value(found[1])}\nprint(inspect(value))\nprint('=> ' + inspect(value))"
    try:
        statement = ruby_statement(line, "")
    except Unfollowed:
        return f"print('=> ' + inspect({ruby_value(line)}))"
    times = re.match(r"(\d+)\.times\b|sleep\b\s*\(?\s*(\d+)", line)
    return f"{statement}print('=> {(times[1] or times[2]) if times else 'nil'}')"
