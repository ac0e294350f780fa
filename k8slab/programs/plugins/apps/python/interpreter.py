"""The `python` command: its options, running scripts and modules, and exit handling."""

from __future__ import annotations

import ast
import re
from collections.abc import Callable, Sequence
from contextlib import suppress
from typing import TYPE_CHECKING, Any

from k8slab.base.sim.clock import MILLISECOND
from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.plugins.apps.common.cpu_bound import computed
from k8slab.programs.plugins.apps.python.builtin import functions
from k8slab.programs.plugins.apps.python.eval_exec import parsed
from k8slab.programs.plugins.apps.python.evaluator import MAX_DEPTH, NOT_THEIRS, Return, Walker
from k8slab.programs.plugins.apps.python.limits import Busy, Unfollowed, ordinary, own_precision
from k8slab.programs.plugins.apps.python.session import OWN_MEMORY, Session
from k8slab.programs.plugins.apps.python.tracebacks import summary, told
from k8slab.programs.plugins.apps.python.values import Scope, ScriptInterrupt
from k8slab.programs.runtime.budget import OverBudget
from k8slab.programs.runtime.interaction import at_terminal
from k8slab.programs.runtime.outcome import Blocked, Horizon, Interrupted, Leave
from k8slab.programs.runtime.program import Program

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext

Argv = list[str]
START = 20 * MILLISECOND


def python(shell: JobContext, argv: Argv) -> int:
    """Run `python -c CODE`, `python FILE`, `python -m MODULE`, or the interactive prompt."""
    with own_precision():
        return _python(shell, argv)


def _python(shell: JobContext, argv: Argv) -> int:
    from k8slab.programs.plugins.apps.python.prompt import converse
    from k8slab.programs.plugins.apps.python.run_module import run_module

    flags, words = _options(argv)
    if "V" in flags:
        shell.write(f"Python {shell.vars.get('PYTHON_VERSION') or '3.14.2'}\n")
        return 0
    shell.sleep(START)
    if words[:1] == ["-m"]:
        return run_module(shell, [argv[0], *["-u"] * ("u" in flags)], words[1:])
    if not words and at_terminal(shell):
        return converse(Session(shell, "<stdin>", [""], True))
    name, source = _source(shell, words, argv[0])
    if source is None:
        return 2
    session = Session(shell, name, _own_words(words), "u" in flags)
    session.line = argv
    return run(session, source)


def _options(argv: Sequence[str]) -> tuple[str, Argv]:
    """Return Python's own option letters, and the arguments from `-c`, `-m` or the script name on."""
    flags, words = "", list(argv[1:])
    while words and words[0].startswith("-") and words[0] not in ("-c", "-m", "-"):
        word = words.pop(0)
        if word in ("-W", "-X"):
            del words[:1]
        elif word.startswith("--"):
            flags += "V" * (word == "--version")
        elif found := re.fullmatch(r"-([a-zA-VYZ]*?)(?:([cm])(.*))?", word, re.DOTALL):
            flags += found[1]
            words[:0] = filter(None, (found[2] and f"-{found[2]}", found[3]))
    return flags, words


SERVES = re.compile(r"\b(?:app|uvicorn|server|socketio)\.run\(|\bserve_forever\(|\bserve\(")
"""Matches the calls with which a script starts a server."""


def _source(shell: Context, words: Argv, program: str) -> tuple[str, str | None]:
    """Return the script's name and source. If there is no source, print an error and return None for it."""
    if words[:1] == ["-c"]:
        if len(words) < 2:
            shell.complain(
                "Argument expected for the -c option\nusage: python3 [option] ... [-c cmd | -m mod | file | -] [arg] "
                "..."
            )
            return "", None
        return "<string>", words[1]
    if not words or words[0] == "-":
        return "<stdin>", shell.slurp()
    path = shell.path(words[0])
    if path not in shell.files:
        full = path if words[0].startswith("/") else f"{shell.cwd.rstrip('/')}/{words[0]}"
        shell.complain(f"{program}: can't open file '{full}': [Errno 2] No such file or directory")
        return "", None
    # Since 3.9, Python reports a script by its absolute path.
    old = re.match(r"2\.|3\.[0-8]\.", shell.vars.get("PYTHON_VERSION", ""))
    return words[0] if old else shell.spelt(words[0]), str(shell.files[path])


def run(session: Session, source: str) -> int:
    """Run a script to its end, and return its exit code."""
    try:
        tree = parsed(source)
    except (SyntaxError, ValueError, RecursionError, MemoryError) as error:
        session.stderr.write(misspelt(error, session.name))
        return 1
    walker = Walker(functions(session), session.load, session.turn, session.weigh, session.meter)
    session.walker, session.source, walker.compute = walker, source, session.compute
    session.names["__doc__"] = ast.get_docstring(tree, clean=False)
    walker.spin = session.signals.spin
    scope = Scope(session.names)
    try:
        session.weigh(OWN_MEMORY)
        code = _walked(session, walker, tree, scope)
        session.gone()
    finally:
        session.over, walker.ended = True, not session.answers
        for action in session.undo:
            action()
    return code


def _walked(session: Session, walker: Walker, tree: ast.Module, scope: Scope) -> int:
    try:
        try:
            code = attempt(session, walker, tree, scope)
        except SystemExit as leave:
            code = exit_code(session, leave.code)
        return _run_reporting_errors(session, walker, session.leave) or code
    except SystemExit:  # raised by an `atexit` handler
        return code
    except Leave as leave:  # `os._exit` or a signal, so buffered output is lost
        return int(leave.args[0])


def attempt(session: Session, walker: Walker, tree: ast.Module, scope: Scope) -> int:
    """Run statements, print any error, and return the resulting exit code. Raises SystemExit."""

    def walk() -> None:
        walker.run(tree.body, scope)
        session.finish()

    return _run_reporting_errors(session, walker, walk)


def _run_reporting_errors(session: Session, walker: Walker, action: Callable[[], None]) -> int:
    try:
        action()
        code = 0
    except Return:
        code = _refused(session, "'return' outside function")
    except Unfollowed as error:
        code = _refused(session, str(error), walker.at)
    except RecursionError as error:
        code = _uncaught(session, error)
        session.stderr.write(
            not_simulated(
                f"k8slab: the recursion limit is {MAX_DEPTH} in the lab, and 1000 in real Python\n", "ignored"
            )
        )
    except Busy:
        session.stdout.flush()
        grows = walker.endless and "maxlen" not in session.source and _only_adds(walker.whiles[-1][0])
        if grows and session.shell.identity.memory:
            session.weigh(session.shell.identity.memory)
        code = computed(session.shell, walker.endless)
    except (Interrupted, ScriptInterrupt):
        _uncaught(session, ScriptInterrupt())
        return 130
    except SyntaxError as error:  # from an imported module or from `exec`
        session.stderr.write(misspelt(error, session.sources.get(getattr(error, "source", ""), "<string>")))
        code = 1
    except OverBudget:
        session.stdout.flush()
        raise
    except (*NOT_THEIRS, SystemExit):
        raise
    except BaseException as error:
        if not ordinary(error):
            raise
        code = _uncaught(session, error)
    session.stdout.flush()
    return code


def _only_adds(loop: ast.While) -> bool:
    """Return whether each iteration of a loop grows a list that never shrinks, so it will reach any memory limit."""
    called = {part.attr for part in ast.walk(loop) if isinstance(part, ast.Attribute)}
    always = any(isinstance(each, ast.Expr) and ".append(" in ast.unparse(each) for each in loop.body)
    ends = any(isinstance(part, ast.If | ast.Delete | ast.Assign) for part in ast.walk(loop))
    return always and not ends and called.isdisjoint(("pop", "popleft", "clear", "remove"))


def _uncaught(session: Session, error: BaseException) -> int:
    if session.name != "<string>":  # with `-c`, Python flushes stdout only at exit
        session.stdout.flush()
    session.stderr.write(told(session, error))
    return 1


def _refused(session: Session, what: str, node: Any = None) -> int:
    """Print a notice that a feature is unsupported, so that the exit is not mistaken for the program's own."""
    where = f" (line {node.lineno})" if node is not None else ""
    serves = SERVES.search(session.source) is not None and not session.answers and not session.servers
    ending = "a placeholder server runs instead of the script" if serves else "the script exits with code 1"
    session.stdout.flush()
    session.stderr.write(
        not_simulated(
            f"k8slab: not simulated in Python: {what}{where}, so {ending}\n", "placeholder" if serves else "refused"
        )
    )
    if serves:
        body = f"A k8slab placeholder responds, because {what} is not simulated in Python\n"
        program = Program(ready_after=0, stop_code=None, body=body)
        session.shell.emit("serve", program, session.line)
        session.shell.block()
    return 1


def exit_code(session: Session, code: Any) -> int:
    """Return the process's exit code for a script's `sys.exit(code)`."""
    if code is None or isinstance(code, int):
        return int(code or 0) & 255
    session.stdout.flush()
    session.stderr.write(f"{code}\n")
    return 1


def misspelt(error: BaseException, name: str) -> str:
    """Format a syntax error as Python does."""
    if not isinstance(error, SyntaxError):
        return summary(error)
    line = (error.text or "").rstrip("\n")
    lead = len(line) - len(line.lstrip())
    text = f'  File "{name}", line {error.lineno}\n'
    if line.strip():
        start = max((error.offset or 1) - 1 - lead, 0)
        width = max(1, (error.end_offset or 0) - (error.offset or 0)) if error.end_lineno == error.lineno else 1
        marks = "" if error.msg == "unexpected indent" else f"    {' ' * start}{'^' * width}\n"
        text += f"    {line.strip()}\n{marks}"
    return text + f"{type(error).__name__}: {error.msg}\n"


def begun(argv: Sequence[str], shell: JobContext) -> Session:
    """Run a server script until it waits for requests or reaches its shell's time limit."""
    flags, words = _options(argv)
    name, source = _source(shell, words, argv[0])
    session = Session(shell, name, _own_words(words), "u" in flags)
    session.answers, session.line = True, list(argv)
    with suppress(Blocked, Horizon):
        run(session, source or "")
    session.over = False
    return session


def _own_words(words: Argv) -> Argv:
    """Return the script's `sys.argv`."""
    return [words[0] if words else "", *words[2 if words[:1] == ["-c"] else 1 :]]
