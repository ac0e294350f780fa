"""The shell interpreter: runs a parsed script on virtual time, up to a time limit, and records its effects.

No state of a running script is kept. To see further, the script is rerun from the start with a later limit. This keeps
containers copyable, and a script that is never observed costs nothing. Responses from outside, such as a Service's, are
stored in `answers`, so that every run has the same history.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from typing import Any

from k8slab.base.patterns import PatternError
from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.runtime import titles
from k8slab.programs.runtime.budget import OutOfMemory, OutOfSteps
from k8slab.programs.runtime.console import ERR, OUT
from k8slab.programs.runtime.crash import CRASHED, crashed
from k8slab.programs.runtime.globs import glob, literal, regex, without_digits
from k8slab.programs.runtime.host_barrier import confined
from k8slab.programs.runtime.outcome import (
    FOREVER,
    KILLED,
    LOST,
    MAX_STEPS,
    STEP,
    Blocked,
    Horizon,
    Interrupted,
    Jump,
    Leave,
    Outcome,
    Refused,
)
from k8slab.programs.runtime.signals import SIGNALS
from k8slab.programs.shell.calls import Calls
from k8slab.programs.shell.checkpoint import Checkpoint, checkpoint
from k8slab.programs.shell.commandline import command_node
from k8slab.programs.shell.endless import endless, only_waits
from k8slab.programs.shell.error_messages import refusal_of, told_by_bash, worded
from k8slab.programs.shell.pacing import Pacer
from k8slab.programs.shell.pipelines import CORE
from k8slab.programs.shell.syntax import BASH, Node, ShellSyntaxError, Word, parse
from k8slab.programs.shell.time_select import elapsed, menu
from k8slab.programs.shell.tracing import traced


class Shell(Calls):
    """One run of a script.

    Attributes:
        main: the commands after each loop whose iterations are checkpoints, keyed by the `id` of the loop's body.
        point: the last checkpoint.
        first: true if this is the process's top-level shell and reads typed input, so that nothing runs after it.
    """

    main: Mapping[int, tuple[Node, ...]] = {}
    point: Checkpoint | None = None
    pacer: Pacer | None = None
    debt = 0
    """The amount of work by which the main loop is ahead of lab time; see `pacing`."""
    first = False
    marks_prompts = False
    """True if prompts are checkpoints, as for a container's plain shell in the lab's terminal."""
    glance = FOREVER
    """The virtual time for which the user watches a foreground command that never exits."""
    patience = FOREVER
    """The virtual time for which the user waits for a loop whose condition polls something outside the script."""
    skips = True
    """True if iterations that only wait are skipped in one step. Callers that count a script's steps turn this off."""

    @confined
    def run(self, node: Node) -> Outcome:
        """Run the script and return its outcome. Errors in the script never raise an exception."""
        exit_at: int | None = None
        again_at: int | None = None
        stopped_at: int | None = None
        code, spent, killed = 0, False, False
        try:
            code = self.leaving(node)
            exit_at = self.now
        except Interrupted:
            exit_at, code = self.now, 130
        except Horizon:
            again_at, spent = self.now, self.steps > self.max_steps
        except Blocked:
            pass
        except OutOfSteps as error:
            # Shell commands take lab time and interpreter steps do not, so the time shows which kind exceeded the
            # limit.
            self.report(not_simulated(LOST if min(self.steps, self.now // STEP) > MAX_STEPS else str(error)))
            self.effects.append((self.now, "cpu", CORE, FOREVER))
            spent, stopped_at = True, self.now
        except OutOfMemory as error:
            self.report(not_simulated(str(error)))
            exit_at, code, killed = self.now, KILLED, True
        except Exception as error:
            self.complain(crashed(self.name, error))
            exit_at, code = self.now, CRASHED
        self.flush()
        if spent and again_at is not None and self.now <= self.steps * STEP and not self.main:  # a busy loop
            self.effects.append((0, "cpu", CORE, FOREVER))
        horizons = [job.horizon for job in self.jobs if job.horizon is not None]
        if exit_at is not None and any(self.asking_until < each < exit_at for each in horizons):
            self.settle(exit_at)
            # the results of its background jobs are not known yet
            return Outcome(self.effects, None, 0, min(horizons), self.files.plain())
        left = self.settle(exit_at)
        horizons = horizons if exit_at is None else [job.horizon for job in left if job.horizon is not None]
        horizons = [] if stopped_at is not None else horizons
        again_at = min([*horizons, *([again_at] if again_at is not None else [])], default=None)
        return Outcome(self.effects, exit_at, code & 255, again_at, self.files.plain(), spent, killed, stopped_at)

    def leaving(self, node: Node) -> int:
        """Run a script to its end, including its EXIT trap, and return its exit code."""
        try:
            self.execute(node)
            code = self.status
        except Leave as leave:
            code = leave.args[0]
        except Jump:
            code = self.status
        except RecursionError:
            self.fault("out of memory")
            code = 2
        if self.sinks:
            self.drain(0)
        handler = self.traps.pop("EXIT", "")
        if handler:
            self.status = code
            try:
                self.trapped(handler)
            except Leave as leave:
                code = leave.args[0]
        return code

    def parsed(self, script: str | Node) -> Node:
        """Parse a script in this shell's dialect. Raises Leave on a syntax error."""
        if not isinstance(script, str):
            return script
        self.budget.spend(4 * len(script))
        try:
            return parse(script, self.dialect)
        except ShellSyntaxError as error:
            self.fault(self.worded(str(error)))
            raise Leave(2) from None

    def parse_sh(self, line: str) -> Node:
        """Parse a line as plain `sh` does, for `system()` and similar calls. Raises ShellSyntaxError."""
        return parse(line)

    def run_sh(self, line: str) -> Outcome:
        """Run a line as `sh -c` does."""
        return self.run(command_node(["sh", "-c", line], {}))

    def worded(self, error: str) -> str:
        """Reword a syntax error for this shell's dialect."""
        return worded(error, self.dialect)

    def signal(self, name: str) -> None:
        """Handle a signal: run the script's trap, or exit."""
        code = 128 + SIGNALS.get(name, 15)
        handler = self.traps.get(name, self.traps.get("EXIT", f"exit {code}"))
        if name not in self.traps:
            self.traps.pop("EXIT", None)
        status = self.status
        self.execute(self.parsed(handler))
        if name not in self.traps:
            raise Leave(code)
        self.status = status

    def execute(self, node: Node) -> int:
        """Run one syntax node, and store and return its exit code."""
        getattr(self, "_" + node[0])(*node[1:])
        return self.status

    def failed(self) -> None:
        """Handle a failed command: run the ERR trap, and exit under `set -e`."""
        if "ERR" in self.traps and not self.tolerant and not self.trapping:
            self.trapped(self.traps["ERR"])
        if "e" in self.options and not self.tolerant:
            raise Leave(self.status)

    def trapped(self, action: str | Node) -> None:
        """Run a trap's action, preserving the script's exit code, line number and current command."""
        held = self.status, self.trapping
        self.trapping = True
        try:
            self.execute(self.parsed(action))
        finally:
            self.status, self.trapping = held

    def _script(
        self, node: Node, dialect: str, name: str, arguments: tuple[str, ...], options: tuple[str, ...]
    ) -> None:
        """Run the script of `sh -c` as the first process."""
        self.dialect, self.name, self.arguments = dialect, name, list(arguments)
        self.options.update(options)
        self.scripted = True
        self.successor = titles.becomes(("script", node, dialect)) or ()
        # Other shells drop variables whose names are not identifiers, such as file names from a ConfigMap.
        if dialect != "bash" and not (dialect == "ash" and "apk" in (self.commands or ())):
            self.exported = {name for name in self.exported if name.isidentifier()}
        for variable, value in (("SHLVL", "1"), ("PWD", self.cwd)) if dialect != "dash" else (("PWD", self.cwd),):
            if variable not in self.vars:
                self.vars[variable] = value
                self.exported.add(variable)
        self.execute(node)

    def _typed(self, node: Node) -> None:
        """Run the rest of a typed line, then any input typed after it."""
        from k8slab.programs.shell.interactive import interact

        self.first = True
        self.status = interact(self, self.name.rpartition("/")[2], node)

    def note_command(self, text: str) -> None:
        """Receive the text of a command that was read from standard input, before it runs."""

    def entered(self, node: Node) -> None:
        """Run a command that was typed at a prompt."""
        self.execute(node)

    def _callback(self, action: Callable[..., Any], *values: Any) -> None:
        """Call a program's own signal handler."""
        action(*values)

    # -- lists ------------------------------------------------------------------------------------------------------

    def _seq(self, nodes: tuple[Node, ...]) -> None:
        self.status = 0 if not nodes else self.status
        for node in nodes:
            self.execute(node)

    def _and(self, left: Node, right: Node) -> None:
        if self.tested(left) == 0:
            self.execute(right)

    def _or(self, left: Node, right: Node) -> None:
        if self.tested(left) != 0:
            self.execute(right)

    def _not(self, node: Node) -> None:
        self.status = 0 if self.tested(node) else 1

    def tested(self, node: Node) -> int:
        """Run a condition, whose failure does not end the script under `set -e`."""
        held, self.tolerant = self.tolerant, True
        try:
            self.execute(node)
        finally:
            self.tolerant = held
        return self.status

    def _group(self, node: Node) -> None:
        self.execute(node)

    def _subshell(self, node: Node) -> None:
        with self.apart():
            self.status = self.leaving(node)
        if self.status:
            self.failed()

    def _function(self, name: str, body: Node, source: str = "") -> None:
        self.functions[name] = body
        self.sources[name] = source
        self.homes[name] = self.sourced or (self.name if self.from_file else "environment")
        self.status = 0

    def _time(self, node: Node, posix: bool) -> None:
        start = self.now
        self.execute(node)
        form = (
            "real %2R\nuser %2U\nsys %2S"
            if posix
            else self.vars.get("TIMEFORMAT", "\nreal\t%3lR\nuser\t%3lU\nsys\t%3lS")
        )
        if form:
            self.complain(elapsed(form, self.now - start))

    def _bg(self, node: Node) -> None:
        job = self.launch(node)
        self.detached += (job.pid,)
        self.status = 0

    def _coproc(self, name: str, node: Node, source: str) -> None:
        from k8slab.programs.shell.coprocess import begin

        begin(self, name, node, source)
        self.status = 0

    def _pipe(self, nodes: tuple[Node, ...]) -> None:
        codes = self.pipeline(nodes)
        self.arrays["PIPESTATUS"] = dict(enumerate(map(str, codes)))
        failures = [code for code in codes if code]
        self.status = failures[-1] if failures and "pipefail" in self.options else codes[-1]
        if self.status:
            self.failed()

    # -- conditions and loops ---------------------------------------------------------------------------------------

    def _if(self, branches: tuple[tuple[Node, Node], ...], otherwise: Node) -> None:
        for condition, body in branches:
            if self.tested(condition) == 0:
                self.execute(body)
                return
        self.status = self.execute(otherwise) if otherwise != ("seq", ()) else 0

    def _while(self, condition: Node, body: Node, wanted: bool) -> None:
        status = 0
        self.loops += 1
        self.repeats += 1
        loop = ("while", condition, body, wanted)
        waits, before = self.skips and only_waits(condition) and only_waits(body), self._surroundings()
        end = self.now + self.glance if self.glance < FOREVER and endless(loop) else FOREVER
        last, asked = self.now + self.patience, self.answered
        turn = self.loop()
        while self._begins(body, loop):
            status = turn(status)
            if (self.tested(condition) == 0) != wanted:
                break
            end = min(end, last) if self.answered > asked else end
            self.tick()
            if self.turn(body):
                status = self.status
                break
            status = self.status
            self.watched(end)
            asked = self.answered
            if waits:
                before = self._skip_turns(before)
        self.loops -= 1
        self.repeats -= 1
        self.status = status

    def watched(self, end: int) -> None:
        """Raise Horizon if the user would have pressed Ctrl-C by now on a command that never exits."""
        if self.now >= end and self.limit == FOREVER and not self.background:
            raise Horizon

    def _surroundings(self) -> tuple[int, ...]:
        """Return the time and the event counters that a command which only waits can observe or change."""
        return self.now, self.seen, len(self.interrupts), self.term_at or -1, len(self.effects)

    def _skip_turns(self, before: tuple[int, ...]) -> tuple[int, ...]:
        """After an iteration that only waited, skip all identical iterations until the next event."""
        period, after = self.now - before[0], self._surroundings()
        known = self.functions.keys() | self.aliases.keys()
        if period > 0 and after[1:] == before[1:] and "x" not in self.options and not known & {"true", ":", "sleep"}:
            events = [self.limit, *self.interrupts[:1], *(each[0] for each in self.coming[self.seen : self.seen + 1])]
            if self.term_at is not None:
                events.append(self.term_at)
            self.now += max(0, (min(events) - self.now) // period - 1) * period
        return self._surroundings()

    def _begins(self, body: Node, loop: Node) -> bool:
        """Start a loop iteration, and take a checkpoint if it is a main loop. `loop` is the rest of the loop."""
        if id(body) in self.main:
            if self.pacer is not None and loop[0] == "while":
                self.pacer.turn(self)
            rest: Node = ("seq", (loop, *self.main[id(body)]))
            self._mark(checkpoint(self, ("typed", rest) if self.first else rest))
            self.rapid = 0 if not self.jobs else self.rapid
        return True

    def _mark(self, point: Checkpoint | None) -> None:
        if point is not None and self.point is not None:
            is_over = self.point.state["now"] <= self.asking_until
            point = point._replace(before=self.point._replace(before=None) if is_over else self.point.before)
        self.point = point or self.point

    def mark_prompt(self) -> None:
        """Make a prompt a checkpoint, so that the next line does not run all earlier ones again."""
        # A Ctrl-C of this instant would be delivered again after the checkpoint.
        is_plain = self.outputs == {1: OUT, 2: ERR} and self.inputs == {0: self.tty}
        if self.marks_prompts and is_plain and self.now not in self.tty.interrupts():
            self._mark(checkpoint(self, ("typed", ("seq", ()))))

    def _for(self, name: str, words: tuple[Word, ...], body: Node) -> None:
        values = tuple(self.fields(words))
        self.status = self.status if values else 0
        self._turns(name, values, 0, body)

    def _turns(self, name: str, values: tuple[str, ...], first: int, body: Node) -> None:
        """Run a `for` loop, starting at the value with index `first`."""
        self.loops += 1
        turn, at = self.loop(), first - 1
        while (at := turn(at + 1)) < len(values):
            self._begins(body, ("turns", name, values, at, body))
            if "x" in self.options and self.dialect == BASH:
                self.trace(f"for {name} in {' '.join(values)}")
            self.put(name, values[at])
            self.tick()
            if self.turn(body):
                break
        self.loops -= 1

    def _select(self, name: str, words: tuple[Word, ...], body: Node) -> None:
        values = self.fields(words)
        self.status, shows = 0, True
        self.loops += 1
        while values:
            self.tick()
            if shows:
                self.write(menu(values), 2)
            self.write(self.vars.get("PS3", "#? "), 2)
            line = self.readline()
            if not line:
                self.write("\n")
                self.status = 1
                break
            reply = line.strip()
            self.put("REPLY", line.removesuffix("\n"))
            shows = not reply
            if shows:
                continue
            chosen = int(reply) if reply.isdigit() else 0
            self.put(name, values[chosen - 1] if 0 < chosen <= len(values) else "")
            if self.turn(body):
                break
        self.loops -= 1

    def _steps(self, start: Word, condition: Word, step: Word, body: Node) -> None:
        self._calculated(start)
        self.status = 0
        self.loops += 1
        loop = ("steps", (), condition, step, body)
        turn = self.loop()
        while turn(self._begins(body, loop)) and (not condition or self._calculated(condition)):
            self.tick()
            if self.turn(body):
                break
            self._calculated(step)
        self.loops -= 1

    def turn(self, body: Node) -> bool:
        """Run one loop iteration. Return True if the loop must end."""
        try:
            self.execute(body)
        except Jump as jump:
            kind, levels = jump.args
            if kind == "return":
                raise
            if levels > 1 and self.loops > 1:
                self.loops -= 1
                raise Jump(kind, levels - 1) from None
            return kind == "break"
        return False

    def _case(self, subject: Word, arms: tuple[tuple[tuple[Word, ...], Node, str], ...]) -> None:
        value = self.text(subject)
        if "x" in self.options and self.dialect == BASH:
            self.trace(f"case {traced(value, BASH)} in")
        through, status = False, 0
        for patterns, body, ending in arms:
            if through or any(self._fits(value, self.pattern(pattern)) for pattern in patterns):
                status = self.execute(body) if body != ("seq", ()) else 0
                through = ending == ";&"
                if ending not in (";&", ";;&"):
                    break
        self.status = status

    def _fits(self, text: str, pattern: str) -> bool:
        """Return whether a pattern of `case` or `[[ ]]` matches."""
        if "nocasematch" in self.options:
            text, pattern = text.lower(), pattern.lower()
        return bool(glob(pattern).fullmatch(text))

    def _redirect(self, node: Node, redirections: tuple[Any, ...]) -> None:
        held = len(self.sinks)
        broken = self.redirected(redirections, self.execute, node)
        if len(self.sinks) > held:
            self.drain(held)
        if broken:
            self.failed()

    def _count(self, word: Word) -> None:
        self.sleep_step()
        self.status = 0 if self._calculated(word) else 1
        if self.status:
            self.failed()

    def _calculated(self, word: Word) -> int:
        """Evaluate an expression in `(( ))`. An empty expression gives 1."""
        text = self.text(word)
        if not text.strip():
            return 1
        if "x" in self.options:
            self.trace(f"(( {text} ))")
        return self.arithmetic(text, "((")

    # -- [[ ]] ------------------------------------------------------------------------------------------------------

    def _holds(self, expression: Node, line: int) -> None:
        self.line = line
        self.sleep_step()
        self.status = 0 if self.holds(expression) else 1
        if self.status:
            self.failed()

    def holds(self, node: Node, sign: str = "") -> bool:
        """Return whether an expression in `[[ ]]` is true. `sign` is the prefix to print for `set -x`."""
        kind = node[0]
        if kind == "and":
            return self.holds(node[1]) and self.holds(node[2])
        if kind == "or":
            return self.holds(node[1]) or self.holds(node[2])
        if kind == "not":
            return not self.holds(node[1], "! " if not sign and node[1][0] in ("unary", "binary") else "")
        if kind == "unary":
            value = self.text(node[2])
            self._trace_test(sign, node[1], value or "''")
            return self.check(node[1], value)
        operator, left = node[1], self.text(node[2])
        if operator in ("=", "==", "!="):
            pieces = [(self.piece(kind, value), quoted) for kind, value, quoted in node[3]]
            shown = "".join("\\" * quoted + letter for text, quoted in pieces for letter in text)
            self._trace_test(sign, left or "''", operator, shown or "''")
            pattern = "".join(literal(text) if quoted else text for text, quoted in pieces)
            return self._fits(left, pattern) == (operator != "!=")
        if operator == "=~":
            return self._matches(left, node[3], sign)
        right = self.text(node[3])
        self._trace_test(sign, left or "''", operator, right or "''")
        if operator.startswith("-") and operator not in ("-nt", "-ot", "-ef"):
            try:
                return self.compare(str(self.arithmetic(left)), operator, str(self.arithmetic(right)))
            except Leave:  # the invalid number was reported, and the script continues
                return False
        return self.compare(left, operator, right)

    def _trace_test(self, sign: str, *words: str) -> None:
        """Print the `set -x` trace of one test in `[[ ]]`."""
        if "x" in self.options:
            self.trace(f"[[ {sign}{' '.join(words)} ]]")

    def _matches(self, text: str, pattern: Word, sign: str = "") -> bool:
        """Evaluate `=~`, and store the match in BASH_REMATCH."""
        expression = self.expression(pattern)
        self._trace_test(
            sign, text or "''", "=~", re.sub(r"\\(.)", r"\1", expression) if " " in expression else expression or "''"
        )
        try:
            found = regex(without_digits(expression), True, "nocasematch" in self.options).search(text)
        except PatternError as error:
            self.fault(f"[[: invalid regular expression: {error}")
            return False
        groups = [found[0], *(group or "" for group in found.groups())] if found else []
        self.arrays["BASH_REMATCH"] = dict(enumerate(groups))
        return found is not None

    def _wrong(self, text: str, line: int, there: str, quote: str) -> None:
        """Report a line that cannot be parsed, and exit."""
        self.line = line
        if self.dialect == BASH:
            place = self.name if self.from_file else f"{self.name}: -c"
            for each in told_by_bash(text, there, quote):
                self.complain(f"{place}: line {line}: {each}")
        else:
            self.fault(self.worded(text))
        raise Leave(2)

    def refused(self, name: str, refusal: Refused) -> None:
        """Report that a command could not write a file."""
        self.complain(refusal_of(name, refusal, self.gnu))
        self.status = 1
