"""Command dispatch: builtins, functions, programs and script files."""

from __future__ import annotations

import re
import shlex
from typing import TYPE_CHECKING, Any

from k8slab.programs.runtime import costs
from k8slab.programs.runtime.budget import OutOfMemory
from k8slab.programs.runtime.crash import CRASHED, crashed
from k8slab.programs.runtime.host_barrier import confined
from k8slab.programs.runtime.options import GNU_VERSIONS, WrongOption, check_options
from k8slab.programs.runtime.origin import Origin
from k8slab.programs.runtime.outcome import STEP, Departure, Jump, Leave, Refused
from k8slab.programs.runtime.servers import prepared, runs_source
from k8slab.programs.runtime.versions import version_told
from k8slab.programs.shell.builtin.test_command import check, compare
from k8slab.programs.shell.command_lookup import Programs
from k8slab.programs.shell.error_messages import unstarted
from k8slab.programs.shell.syntax import Word
from k8slab.programs.shell.tracing import traced

if TYPE_CHECKING:
    from k8slab.programs.runtime.program import Program

_DECLARING = frozenset(("export", "readonly", "local", "declare", "typeset"))
_SPECIAL = frozenset(("export", "readonly", "unset", "local", "set", "shift"))
"""The special builtins, whose errors make a POSIX shell exit."""
MAX_CALLS = 200


class Calls(Programs):
    """The part of the shell that calls commands."""

    tolerant = False
    """True while a command's exit code is being tested, so that a failure does not end the script."""
    scripted = False
    """True if a shell is running, rather than a single command."""
    starter = ""
    """The name of the program that starts the next command instead of the shell."""
    shown: list[str] | None = None
    """The command that `set -x` already printed before its output was redirected."""
    trapping = False
    """True while a trap's action is running."""
    sourcing = 0
    """The nesting depth of scripts sourced with `.`."""

    def failed(self) -> None:
        """Handle a failed command."""
        raise NotImplementedError

    def trapped(self, action: Any) -> None:
        """Run a trap's action."""
        raise NotImplementedError

    def parsed(self, script: Any) -> Any:
        """Parse a script in this shell's dialect."""
        raise NotImplementedError

    def refused(self, name: str, refusal: Refused) -> None:
        """Report that a command could not write a file."""
        raise NotImplementedError

    def sleep_step(self) -> None:
        """Charge one step, and the virtual time that one command takes."""
        self.tick()
        self.sleep(STEP)

    def check(self, operator: str, value: str) -> bool:
        """Evaluate a unary test such as `-f FILE`."""
        return check(self, operator, value)

    def compare(self, left: str, operator: str, right: str) -> bool:
        """Evaluate a binary test on two values."""
        return compare(self, left, operator, right) == 0

    def expression(self, word: Word) -> str:
        """Expand a word to a regular expression in which quoted parts match literally."""
        return "".join(
            re.sub(r"([][\\.*+?^$(){}|])", r"\\\1", self.piece(kind, value)) if quoted else self.piece(kind, value)
            for kind, value, quoted in word
        )

    # -- commands ---------------------------------------------------------------------------------------------------

    def _cmd(
        self, assignments: tuple[Any, ...], words: tuple[Word, ...], redirections: tuple[Any, ...], line: int = 1
    ) -> None:
        held = len(self.sinks)
        if not self.trapping:
            self.line, self.current = line, words
        if words and words[0] and words[0][0][1] in _DECLARING and words[0][0][0] == "text":
            argv = self._declaration(words)
        else:
            argv = self.fields(words)
        if not argv:
            # `x=$(command)` takes the command's exit code, while `x=$?` reads the previous command's.
            count = self.captured
            for assignment in assignments:
                self.assign(*assignment)
            self.status = self.status if self.captured > count else 0
            broken = self.redirected(redirections, lambda _: 0, None)
        else:
            broken = self._with(assignments, redirections, argv)
            self.last_word = argv[-1]
        if len(self.sinks) > held:
            (self.keep if argv == ["exec"] else self.drain)(held)
        if self.dialect == "bash":
            self.arrays["PIPESTATUS"] = {0: str(self.status)}
        if self.status or broken:
            self.failed()

    def _with(self, assignments: tuple[Any, ...], redirections: tuple[Any, ...], argv: list[str]) -> bool:
        """Run a command with variable assignments that apply only to that command."""
        names = [each[0] for each in assignments]
        held = [(name, self.vars.get(name), name in self.exported) for name in names]
        for assignment in assignments:
            self.assign(*assignment)
            self.exported.add(assignment[0])
        if argv[0] == "exec" and len(argv) == 1:
            self.status = 0 if self.redirect(redirections) else 1
            if self.status and self.dialect != "bash":
                raise Leave(1)
            return False
        if redirections and "x" in self.options:  # the trace goes to the shell's stderr, not the command's
            self._show(argv)
            self.shown = argv
        try:
            return self.redirected(redirections, self.command, argv)
        finally:
            for name, value, exported in held:
                self.budget.stored += costs.memory_of([value or ""]) - costs.memory_of([self.vars.pop(name, "")])
                if value is not None:
                    self.vars[name] = value
                if not exported:
                    self.exported.discard(name)

    def _show(self, argv: list[str]) -> None:
        self.trace(" ".join(traced(word, self.dialect) for word in argv))

    def _is_script(self, path: str) -> bool:
        """Return whether a path names a file with a shebang line."""
        return "/" in path and str(self.files.get(self.path(path), "")).startswith("#!")

    def command(self, argv: list[str]) -> int:
        """Run one command with its arguments, and store and return its exit code."""
        starter, self.starter = self.starter, ""
        self.tick()
        if "x" in self.options and argv is not self.shown:
            self._show(argv)
        if argv[0] in self.aliases and "expand_aliases" in self.options:
            return self._aliased(argv)
        if argv[0] in self.functions:
            return self.call(argv)
        self.sleep(STEP)
        builtin = self.builtins.get(argv[0]) if not starter or self.installed(argv[0]) else None
        name = argv[0].rpartition("/")[2]
        self.doing = tuple(argv)
        self.budget.spend(len(argv) if builtin else costs.COMMAND + 2 * len(argv))
        if builtin is not None:
            status = self.perform(name, builtin, argv)
            if status == 2 and argv[0] in _SPECIAL and self.dialect != "bash":
                raise Leave(2)
            return status
        if not self.in_path(argv[0]) and not self.script_in_path(argv[0]):
            return self._not_there(argv)
        if len(argv) > 1 and (told := version_told(name, argv, self.vars, self.image)):
            self.write(*told)
            self.status = 0
        elif name in self.checks or argv[0] in self.checks:
            self.status, text = self.checks.get(name) or self.checks[argv[0]]
            self.write(text)
        elif name in self.programs and argv[1:] in (["--help"], ["-h"], ["help"]):
            self.write(f"Usage: {name} [options]\n")  # most programs have no simulated help text
            self.status = 0
        elif name in self.programs and runs_source(argv, self.files, self.cwd):
            return self.perform(name, self.installed(name), argv)
        elif name in self.programs and self.programs[name] is None and self._is_script(argv[0]):
            self.status = self.script(self.path(argv[0]), argv)
        elif name in self.programs and self.programs[name] is None:
            self.complain(f"{name}: a simulated program, which works only as the container's own process")
            self.status = 1
        elif name in self.programs:
            self.effects.append((self.now, "serve", self._configured_program(self.programs[name], argv), argv))
            self.block()
        elif self.path(argv[0]) in self.files and "/" in argv[0] and not self.files.is_program(self.path(argv[0])):
            self.status = self.script(self.path(argv[0]), argv)
        elif script := self.script_in_path(argv[0]):
            self.status = self.script(self.path(script), [script, *argv[1:]])
        elif self.gnu and argv[1:] == ["--version"] and name in GNU_VERSIONS and self.installed(name):
            self.write(GNU_VERSIONS[name] + "\n")
            self.status = 0
        elif (found := self.installed(name)) is not None and self.is_there(name, argv[0]):
            self.hashed[name] = self.hashed.get(name, 0) + 1
            return self.perform(name, found, argv)
        elif starter and "/" not in argv[0]:
            self.complain(unstarted(starter, argv[0], self.gnu))
            self.status = 127
        else:
            return self._not_there(argv)
        return self.status

    def _not_there(self, argv: list[str]) -> int:
        """Handle a command that the lab does not simulate, even if the user installed it."""
        from k8slab.programs.runtime.packages import INSTALLED
        from k8slab.programs.shell.unsimulated import stood_in

        if f"{INSTALLED}/{argv[0]}" in self.files:
            self.status = stood_in(self, argv)
        else:
            self.missing(argv[0])
        return self.status

    def start(self, starter: str, argv: list[str]) -> int:
        """Run a command on behalf of another program, without functions or builtins. Store and return its exit code."""
        held, self.functions, self.aliases = (self.functions, self.aliases), {}, {}
        self.functions = self.handed_down(held[0]) if argv[0].rpartition("/")[2] in ("bash", "env") else {}
        self.starter = starter
        try:
            return self.command(argv)
        finally:
            self.functions, self.aliases = held

    def handed_down(self, functions: dict[str, Any]) -> dict[str, Any]:
        """Return the functions that `export -f` passes to a child bash."""
        return {name: body for name, body in functions.items() if f"{name}()" in self.exported}

    def _aliased(self, argv: list[str]) -> int:
        """Run an alias, followed by the rest of the command line."""
        held, text = self.aliases, self.aliases[argv[0]]
        self.aliases = {name: value for name, value in held.items() if name != argv[0]}
        try:
            return self.execute(self.parsed(f"{text} {shlex.join(argv[1:])}"))
        finally:
            self.aliases = held

    def missing(self, name: str) -> None:
        """Report that a command was not found or cannot be executed, and set the exit code."""
        if "/" in name and self.files.is_directory(self.path(name)):
            self.unstarted(name, "Is a directory" if self.dialect == "bash" else "Permission denied")
            self.status = 126
            return
        said = "not found"
        if self.dialect == "bash":
            said = "No such file or directory" if "/" in name else "command not found"
        self.unstarted(name, said)
        self.status = 127

    @confined
    def perform(self, name: str, command: Any, argv: list[str]) -> int:
        """Run the implementation of a simulated command, and return its exit code."""
        held = self.budget.held
        try:
            check_options(self, name, argv)
            self.status = command(self, argv)
        except WrongOption as wrong:
            self.status = wrong.args[0]
        except Refused as refusal:
            self.refused(name, Refused(self._as_given(refusal.path, argv), refusal.reason))
        except (Departure, RecursionError):
            raise
        except MemoryError:
            raise OutOfMemory from None
        except Exception as error:
            self.complain(crashed(name, error))
            self.status = CRASHED
        finally:
            self.budget.held = held
        return self.status

    def _configured_program(self, program: Program, argv: list[str]) -> Program:
        """Return a program configured by its command line, the environment and the files."""
        return prepared(program, Origin(self.image, tuple(argv)), dict(self.vars), self.files) or program

    def report_refusal(self, argv: list[str], refusal: Refused) -> None:
        """Report a failed write of a command that continues with its other files."""
        self.refused(argv[0].rpartition("/")[2], Refused(self._as_given(refusal.path, argv), refusal.reason))

    def _as_given(self, path: str, argv: list[str]) -> str:
        """Return a path in the form in which the command line gave it."""
        for word in argv[1:]:
            full = self.path(word).rstrip("/") if word and word[0] != "-" else ""
            if full and (path == full or path.startswith(full + "/")):
                return word.rstrip("/") + path[len(full) :]
        return path

    def call(self, argv: list[str]) -> int:
        """Call a function of the script."""
        if self.depth > MAX_CALLS:
            self.fault("out of memory")
            raise Leave(2)
        size = costs.memory_of(argv)
        self.budget.hold(size)
        held, self.arguments = self.arguments, argv[1:]
        self.called.append(argv[0])
        self.calls.append(self.line)
        self.frames.append((argv[0], self.homes.get(argv[0], ""), self.line))
        # Without `set -E`, a function does not inherit its caller's ERR trap.
        hidden = self.traps.pop("ERR", None) if "E" not in self.options else None
        local, self.local = self.local, {}
        loops, self.loops = self.loops, 0
        self.depth += 1
        try:
            self._body(self.functions[argv[0]])
        finally:
            if hidden is not None:
                self.traps.setdefault("ERR", hidden)
            self.budget.release(size)
            self.frames.pop()
            self.depth -= 1
            self.called.pop()
            self.line = self.calls.pop()
            for name, (value, array) in self.local.items():
                self.forget(name)
                self.readonly.discard(name)
                self.kinds.pop(name, None)
                if value is not None:
                    self.vars[name] = value
                if array is not None:
                    self.arrays[name] = array
            self.arguments, self.local, self.loops = held, local, loops
        return self.status

    def _body(self, node: Any) -> None:
        """Run a function's body, then any RETURN trap that it set."""
        before = self.traps.get("RETURN")
        try:
            self.execute(node)
        except Jump as jump:
            if jump.args[0] != "return":
                raise
        if self.traps.get("RETURN", before) is not before:
            self.trapped(self.traps["RETURN"])
