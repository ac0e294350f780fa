"""Interpreter for MySQL and PostgreSQL stored procedures, functions and triggers.

Both languages have the same few constructs with slightly different keywords: declarations, assignments, conditionals
and loops around plain SQL. A body is parsed once and then interpreted with a step limit.
"""

from __future__ import annotations

import re
from collections.abc import Callable
from typing import Any

from k8slab.base.sim.not_simulated import collecting
from k8slab.programs.plugins.apps.sql.routine_parser import RoutineStatement
from k8slab.programs.plugins.apps.sql.statements import masked, parts, quoted, unmasked
from k8slab.programs.runtime.budget import Budget

ERROR_STEPS = 500
"""The budget steps for formatting an error that a routine catches."""
Values = dict[str, Any]
Rows = tuple[list[str], list[tuple[Any, ...]]]


class Raised(Exception):
    """An error that a routine raised with `RAISE EXCEPTION` or `SIGNAL`."""


class Leave(Exception):
    """Raised to exit a loop, continue it (`again`), or return a value from the routine."""

    def __init__(self, kind: str, label: str = "", value: Any = None) -> None:
        super().__init__(kind)
        self.kind, self.label, self.value = kind, label, value


class Call:
    """One call of a stored routine.

    Args:
        run: runs an SQL statement, and returns its columns and rows.
        values: the variables, by lowercase name.
        errors: the exceptions that an `EXCEPTION` block can catch.
        budget: the request's budget.
    """

    def __init__(
        self, run: Callable[[str], Rows], values: Values, errors: tuple[type[Exception], ...], budget: Budget
    ) -> None:
        self.run, self.values, self.errors = run, values, errors
        self.budget = budget
        self.said: list[str] = []
        """The notices raised so far."""
        self.shown: Rows | None = None
        """The result of the procedure's last query."""
        self.changed = 0
        """The number of rows that the last statement changed."""

    def all(self, body: tuple[RoutineStatement, ...]) -> Any:
        """Run a routine's body, and return its return value."""
        try:
            self.body(body)
        except Leave as leave:
            return leave.value
        return None

    def body(self, steps: tuple[RoutineStatement, ...]) -> None:
        """Run a list of statements. Raises Leave, Raised, and the errors of SQL statements."""
        self.budget.spend(5 + 10 * len(steps))
        for step in steps:
            getattr(self, f"_{step.kind}")(step)

    # -- values -----------------------------------------------------------------------------------------------------

    def filled(self, text: str) -> str:
        """Substitute the variables' values into a statement."""
        plain, held = masked(text)
        names = "|".join(sorted(map(re.escape, self.values), key=len, reverse=True))
        if not names:
            return text
        head = re.match(r"\s*(?:insert|replace)\s+into\s+\S+\s*\([^()]*\)", plain, re.IGNORECASE)
        start = head.end() if head else 0

        def value(found: re.Match[str]) -> str:
            return literal(self.values[found[0].lower()])

        plain = plain[:start] + re.sub(rf"(?<![\w.@])(?:{names})(?![\w(.])", value, plain[start:], flags=re.I)
        return unmasked(plain, held)

    def value(self, expression: str) -> Any:
        """Evaluate an expression."""
        rows = self.run(f"select {self.filled(expression)}")[1]
        return rows[0][0] if rows else None

    def true(self, expression: str) -> bool:
        """Return whether a condition is true."""
        return self.value(expression) in (1, True, "1", "t", "true")

    def set(self, name: str, value: Any) -> None:
        """Assign a value to a variable."""
        self.values[name.lower().strip()] = value

    # -- statements -------------------------------------------------------------------------------------------------

    def _declare(self, step: RoutineStatement) -> None:
        found = re.match(
            r"((?:\w+\s*,\s*)*\w+)\s+(?:constant\s+)?(.*?)(?:(?:\bdefault\b|:=|=)\s*(.*))?$",
            step.texts[0],
            re.I | re.DOTALL,
        )
        if found and found[2].split()[:1] not in (["handler"], ["cursor"]):
            value = self.value(found[3]) if found[3] else None
            for name in found[1].split(","):
                self.set(name, value)

    def _block(self, step: RoutineStatement) -> None:
        try:
            with collecting() as results:
                self.body(step.inside[0])
        except Leave as leave:
            if leave.kind != "leave" or not step.texts[0] or leave.label != step.texts[0].lower():
                raise
        except self.errors as raised:
            # The real server has no error to catch where the lab refuses a statement.
            if not step.inside[1] or any(each.effect == "refused" for each in results):
                raise
            self.budget.spend(ERROR_STEPS)
            self.set("sqlerrm", str(raised))
            self.body(step.inside[1])

    def _if(self, step: RoutineStatement) -> None:
        for at, inside in enumerate(step.inside):
            if at >= len(step.texts) or self.true(step.texts[at]):
                self.body(inside)
                return

    def _turn(self, step: RoutineStatement) -> bool:
        """Run one iteration of a loop, and return whether the loop continues."""
        try:
            self.body(step.inside[0])
        except Leave as leave:
            if leave.kind == "return" or leave.label not in ("", step.texts[0].lower()):
                raise
            return leave.kind == "again"
        return True

    def _while(self, step: RoutineStatement) -> None:
        while self.true(step.texts[1]) and self._turn(step):
            pass

    def _loop(self, step: RoutineStatement) -> None:
        while self._turn(step):
            pass

    def _repeat(self, step: RoutineStatement) -> None:
        while self._turn(step) and not self.true(step.texts[1]):
            pass

    def _range(self, step: RoutineStatement) -> None:
        _, name, backwards, first, last = step.texts
        last, _, by = re.sub(r"\s+by\s+", "\0", last, flags=re.IGNORECASE).partition("\0")
        low, high, width = int(self.value(first)), int(self.value(last)), int(self.value(by) if by else 1)
        for number in range(low, high - 1, -width) if backwards else range(low, high + 1, width):
            self.set(name, number)
            if not self._turn(step):
                return

    def _rows(self, step: RoutineStatement) -> None:
        columns, rows = self.run(self.filled(step.texts[2]))
        for row in rows:
            for column, value in zip(columns, row, strict=True):
                self.set(f"{step.texts[1]}.{column}", value)
            if not self._turn(step):
                return

    def _plain(self, step: RoutineStatement) -> None:
        text = step.texts[0]
        for pattern, action in _PLAIN:
            if found := pattern.fullmatch(text):
                action(self, found)
                return
        rows = self.run(self.filled(text))
        if rows[0] and re.match(r"select\b|with\b", text, re.IGNORECASE):
            self.shown = rows

    def _assign(self, found: re.Match[str]) -> None:
        if found[1].lower() not in self.values and not found[1].lower().startswith("new."):
            self.run(self.filled(found[0]))
            return
        self.set(found[1], self.value(found[2]))

    def _assign_all(self, found: re.Match[str]) -> None:
        for each in parts(found[1]):
            name, _, value = re.sub(r"^([@\w.]+)\s*:?=", "\\1\0", each).partition("\0")
            if name.startswith("@"):
                self.run(f"set {name} = {self.filled(value)}")
            else:
                self.set(name, self.value(value))

    def _into(self, found: re.Match[str]) -> None:
        rows = self.run(self.filled(f"{found[1]} {found[3] or ''}"))[1]
        names = parts(found[2])
        for name, value in zip(names, rows[0] if rows else [None] * len(names), strict=False):
            self.set(name, value)
        self.set("found", bool(rows))

    def _return(self, found: re.Match[str]) -> None:
        text = (found[1] or "").strip()
        if query := re.match(r"query\s+(.*)", text, re.IGNORECASE | re.DOTALL):
            self.shown = self.run(self.filled(query[1]))
            return
        raise Leave("return", value=self.value(text) if text and text.lower() not in ("new", "old") else None)

    def _raise(self, found: re.Match[str]) -> None:
        level, (form, *given) = (found[1] or "exception").lower(), parts(found[2]) or ["''"]
        text = form.strip("'").replace("''", "'")
        for each in given:
            value = self.value(each) if not re.match(r"using\b", each, re.IGNORECASE) else ""
            text = text.replace("%", "<NULL>" if value is None else str(value), 1)
        if level == "exception":
            raise Raised(text)
        self.said.append(f"{level.upper()}:  {text}")

    def _signal(self, found: re.Match[str]) -> None:
        raise Raised(str(self.value(found[1])))

    def _leave(self, found: re.Match[str]) -> None:
        kind, label, test = found.groups()
        if not test or self.true(test):
            raise Leave("again" if kind.lower() in ("continue", "iterate") else "leave", (label or "").lower())

    def _perform(self, found: re.Match[str]) -> None:
        self.run(f"select {self.filled(found[1])}")

    def _execute(self, found: re.Match[str]) -> None:
        self.run(str(self.value(found[1])))

    def _nothing(self, found: re.Match[str]) -> None:
        """Ignore `NULL;` and condition handlers, whose conditions never occur."""


def _sentence(pattern: str) -> re.Pattern[str]:
    return re.compile(pattern, re.IGNORECASE | re.DOTALL)


_PLAIN: tuple[tuple[re.Pattern[str], Callable[[Call, re.Match[str]], None]], ...] = (
    (_sentence(r"declare\s+(?:\w+\s+handler|\w+\s+cursor)\b.*|null"), Call._nothing),
    (_sentence(r"declare\s+(.*)"), lambda call, found: call._declare(RoutineStatement("declare", (found[1],)))),
    (_sentence(r"([a-z_][\w.]*)\s*:?=\s*(.*)"), Call._assign),
    (_sentence(r"set\s+(?!session\b|global\b|names\b)(.*)"), Call._assign_all),
    (_sentence(r"(select\b.*?)\s+into\s+(?:strict\s+)?([\w.]+(?:\s*,\s*[\w.]+)*)(\s+from\b.*)?"), Call._into),
    (_sentence(r"(select\b.*?\bfrom\b.*?)\s+into\s+([\w.]+(?:\s*,\s*[\w.]+)*)()"), Call._into),
    (_sentence(r"return\b(.*)"), Call._return),
    (_sentence(r"raise\s+(?:(notice|warning|info|log|debug|exception)\s+)?(.*)"), Call._raise),
    (_sentence(r"signal\s+.*?message_text\s*=\s*(.*)"), Call._signal),
    (_sentence(r"(leave|iterate|exit|continue)(?:\s+(?!when\b)(\w+))?(?:\s+when\s+(.*))?"), Call._leave),
    (_sentence(r"perform\s+(.*)"), Call._perform),
    (_sentence(r"execute\s+(.*)"), Call._execute),
)


def literal(value: Any) -> str:
    """Format a value as an SQL literal.

    >>> literal("it's"), literal(None), literal(3), literal(True)
    ("'it''s'", 'null', '3', 'true')
    """
    if value is None:
        return "null"
    if isinstance(value, bool):
        return "true" if value else "false"
    return str(value) if isinstance(value, int | float) else quoted(str(value))
