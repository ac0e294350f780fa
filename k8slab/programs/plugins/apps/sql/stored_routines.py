"""Stored routines and triggers in MySQL and PostgreSQL: how they are created, called and listed."""

from __future__ import annotations

import json
import re
from collections.abc import Callable
from typing import TYPE_CHECKING, Any, TypeAlias

from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.plugins.apps.sql.columns import Kind, of_column
from k8slab.programs.plugins.apps.sql.engine import Engine
from k8slab.programs.plugins.apps.sql.routine_parser import read
from k8slab.programs.plugins.apps.sql.routines import Call, Raised, Rows, Values
from k8slab.programs.plugins.apps.sql.statements import outside_quotes, parts
from k8slab.programs.plugins.apps.sql.tables import bare

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.sql.mysql.server import Talk as MySQLTalk
    from k8slab.programs.plugins.apps.sql.postgres.server import Talk as PostgresTalk

    Talk: TypeAlias = MySQLTalk | PostgresTalk
Found = re.Match[str]
Routine = dict[str, str]
DIRECT = re.compile(
    r"\s*(select|insert|update|delete|replace|with|values)\b(?!.*\b(?:pg_|information_schema))", re.I | re.S
)
"""Matches the statements that use only tables. The server handles all others."""
REOPEN_STEPS = 1500
"""The budget steps for any other statement in a routine, which has to reopen the database."""
FIRED = "fired_"
"""The SQL function through which a trigger calls its routine."""
TRIGGER = (
    r"create\s+(?:definer\s*=\s*\S+\s+)?(?:or\s+replace\s+)?(?:constraint\s+)?trigger\s+(?:if\s+not\s+exists\s+)?([\w\"`]+)\s+"
    r"(before|after|instead\s+of)\s+(.*?)\s+on\s+([\w.\"`]+)\s+(?:(?:not\s+)?deferrable\s+)?(?:for\s+(?:each\s+)?(row|statement)\s+)?"
    r"(?:when\s*\(.*?\)\s*(?=execute))?(.*)"
)
ROUTINE = (
    r"create\s+(?:definer\s*=\s*\S+\s+)?(?:or\s+replace\s+)?(?:definer\s*=\s*\S+\s+)?(procedure|function)\s+"
    r"(?:if\s+not\s+exists\s+)?([\w.\"`]+)\s*\((.*)"
)
DROPPED = r"drop\s+(procedure|function|trigger)\s+(if\s+exists\s+)?([\w.\"`]+).*"


def plain_name(text: str) -> str:
    """Return a name in lower case, without its schema and quotes."""
    return bare(text).rpartition(".")[2].strip('`"').lower()


def known(talk: Talk, kind: str = "") -> dict[str, Routine]:
    """Return the database's routines of one kind by name, or all of them keyed by "kind name"."""
    found = json.loads(talk.files.get(talk.routines_path) or "{}")
    if not kind:
        return dict(found)
    return {name.partition(" ")[2]: each for name, each in found.items() if name.startswith(kind + " ")}


def keep(talk: Talk, kind: str, name: str, routine: Routine | None) -> None:
    """Store a routine, or delete it if `routine` is None."""
    there = known(talk)
    there.pop(f"{kind} {name}", None)
    if routine is not None:
        there[f"{kind} {name}"] = routine
    talk.write(talk.routines_path, json.dumps(there))


def make_trigger(talk: Talk, found: Found) -> str:
    """Handle `CREATE TRIGGER`, and return the trigger's name."""
    name, when, events, table, _, body = found.groups()
    call = re.match(r"execute\s+(?:function|procedure)\s+([\w.\"]+)", body, re.IGNORECASE)
    keep(talk, "trigger", plain_name(name), {
        "when": when.upper(), "events": " ".join(events.upper().split()), "table": plain_name(table),
        "function": plain_name(call[1]) if call else "", "body": "" if call else body.strip(),
    })  # fmt: skip
    return plain_name(name)


def arguments(text: str) -> list[tuple[str, str, str]]:
    """Parse a routine's parameters into (mode, name, type).

    >>> arguments("IN n INT, OUT total decimal(10, 2), word text default 'a'")
    [('in', 'n', 'INT'), ('out', 'total', 'decimal(10, 2)'), ('in', 'word', 'text')]
    """
    found = []
    for each in parts(text):
        hit = re.match(r"(?:(in|out|inout)\s+)?([\w`\"]+)\s*(.*?)(?:\s+default\b.*|\s*=.*)?$", each, re.I | re.DOTALL)
        if hit:
            found.append(((hit[1] or "in").lower(), bare(hit[2]).strip("`"), hit[3].strip()))
    return found


class Workplace:
    """The tables that a routine works on, opened once for all its statements.

    Args:
        talk: the server's handler for the statement.
        engine: an engine that is already open, if any.
    """

    def __init__(self, talk: Talk, engine: Engine | None = None) -> None:
        self.talk, self.engine, self.lent = talk, engine, engine is not None
        self.changed = 0

    def run(self, text: str) -> Rows:
        """Run a statement. Raises Refusal."""
        if not DIRECT.match(text) and not self.lent:
            self.close()
            self.talk.budget.spend(REOPEN_STEPS)
            reply = self.talk.statement(text)
            return reply.get("columns", []), reply.get("rows", [])
        if self.engine is None:
            self.engine = self.talk.engine(None)
        result = self.talk.execute(self.engine, text)
        if result.columns is None:
            self.changed = result.changed
        return result.columns or [], result.rows

    def close(self) -> None:
        """Save the changes and close the engine, unless the caller supplied it."""
        if self.engine is not None and not self.lent:
            self.talk.keep(self.engine)
            self.engine.close()
            self.engine = None


def called(talk: Talk, body: str, values: Values, engine: Engine | None = None) -> tuple[Any, Call]:
    """Run a routine. Return its value, and the Call with its notices and variables. Raises Refusal."""
    place = Workplace(talk, engine)
    call = Call(place.run, values, talk.errors, talk.budget)
    try:
        return call.all(read(body)), call
    except Raised as raised:
        raise talk.raised(str(raised)) from None
    except RecursionError:
        raise talk.raised(not_simulated("k8slab: such deeply nested routine calls are not simulated")) from None
    finally:
        call.changed = place.changed
        place.close()


def attach(talk: Talk, engine: Engine) -> None:
    """Register the database's functions and triggers with an engine."""
    if talk.routines_path not in talk.files:
        return
    for name, routine in known(talk, "function").items():
        engine.define(name, _function(talk, engine, routine))
        scales = set(re.findall(r"(?is)\breturn\s+(?:round\([^;]*,\s*(\d+)\s*\)\s*;)?", routine["body"]))
        is_rounded = len(scales) == 1 and "" not in scales and routine["returns"].lower() in ("numeric", "decimal")
        engine.routines[name] = int(scales.pop()) if is_rounded else None
    for name, own in known(talk, "type").items():
        kind = of_column(own["body"]) if own["body"] else Kind("domain")
        engine.types[name] = engine.types[f"public.{name}"] = kind._replace(type=name)
    if triggers := known(talk, "trigger"):
        engine.define(FIRED, _Triggers(talk, engine, triggers).fire)


def named(talk: Talk, text: str) -> str:
    """Quote the calls of user-defined functions in a statement, because a name such as `add` is an SQLite keyword."""
    if talk.routines_path not in talk.files or not (names := "|".join(known(talk, "function"))):
        return text
    return outside_quotes(
        text, lambda plain: re.sub(rf"(?<![\w.])({names})(\s*\()", r'"\1"\2', plain, flags=re.IGNORECASE)
    )


def _function(talk: Talk, engine: Engine, routine: Routine) -> Callable[..., Any]:
    names = {name.lower(): of_column(kind).name for _, name, kind in arguments(routine["arguments"])}
    decimals = [name for name, kind in names.items() if kind in ("numeric", "float")]

    def answer(*given: Any) -> Any:
        values = dict(zip(names, given, strict=False))
        values |= {name: float(values[name]) for name in decimals if isinstance(values.get(name), int)}
        values |= {f"${at}": value for at, value in enumerate(given, 1)}
        with engine.inner():
            value, call = called(talk, routine["body"], values, engine)
        last = call.shown[1][0][0] if value is None and call.shown and call.shown[1] else value
        return "" if last is None and routine["returns"].lower() == "void" else last

    return answer


class _Triggers:
    """The triggers of the tables in an open engine."""

    def __init__(self, talk: Talk, engine: Engine, triggers: dict[str, Routine]) -> None:
        self.talk, self.engine, self.triggers = talk, engine, triggers
        self.functions = known(talk, "function")
        there = engine.tables(engine.names[0]) if engine.names else []
        for name, trigger in triggers.items():
            if trigger["table"] in there:
                self._set(name, trigger)

    def _set(self, name: str, trigger: Routine) -> None:
        columns = [each.name for each in self.engine.columns(self.engine.names[0], trigger["table"])]
        for event in re.findall(r"\b(INSERT|UPDATE|DELETE)\b", trigger["events"]):
            row = {
                side: "json_object(" + ", ".join(f"'{each}', {side}.\"{each}\"" for each in columns) + ")"
                for side in ("new", "old")
            }
            new, old = ("null" if event == "DELETE" else row["new"]), ("null" if event == "INSERT" else row["old"])
            key = "old.rowid" if event == "DELETE" else "new.rowid"
            self.engine.look(
                f'create temp trigger "{name} {event}" after {event} on "{trigger["table"]}" for each row '
                f"begin select {FIRED}('{name}', '{event}', {key}, {new}, {old}); end"
            )

    def fire(self, name: str, event: str, key: int, new: str | None, old: str | None) -> None:
        """Run a trigger for one row."""
        if self.engine.quiet:
            return
        trigger = self.triggers[name]
        given, before = json.loads(new or "{}"), json.loads(old or "{}")
        values: Values = {f"new.{column.lower()}": value for column, value in given.items()}
        values |= {f"old.{column.lower()}": value for column, value in before.items()}
        values |= {"tg_op": event, "tg_table_name": trigger["table"], "tg_when": trigger["when"], "tg_name": name}
        function = self.functions.get(trigger["function"])
        with self.engine.inner():
            _, call = called(self.talk, function["body"] if function else trigger["body"], values, self.engine)
            changed = {each: value for each in given if (value := call.values[f"new.{each.lower()}"]) != given[each]}
            if trigger["when"] == "BEFORE" and changed:
                self.engine.quiet = True
                sets = ", ".join(f'"{each}" = ?' for each in changed)
                self.engine.look(f'update "{trigger["table"]}" set {sets} where rowid = ?', *changed.values(), key)
                self.engine.quiet = False
