"""PostgreSQL's functions, procedures, triggers and `DO` blocks."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import TYPE_CHECKING, Any

from k8slab.programs.plugins.apps.sql import stored_routines
from k8slab.programs.plugins.apps.sql.statements import closing, masked, parts, unmasked
from k8slab.programs.plugins.apps.sql.tables import shown_type

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.sql.postgres.server import Talk

Reply = dict[str, Any]
Found = re.Match[str]


def _body(text: str) -> str:
    """Return a routine's body, which is the quoted string after `AS`."""
    _, held = masked(text)
    each = max(held, key=len, default="")
    mark = each[: each.index("$", 1) + 1] if each.startswith("$") else "'"
    inner = each[len(mark) : -len(mark)]
    return inner if mark != "'" else inner.replace("''", "'")


def create(talk: Talk, found: Found) -> Reply:
    """Run `CREATE FUNCTION` or `CREATE PROCEDURE`."""
    kind, name = found[1].lower(), stored_routines.plain_name(found[2])
    plain, held = masked("(" + found[3])
    end = closing(plain, 0)
    given, rest = unmasked(plain[1:end], held), unmasked(plain[end + 1 :], held)
    returns = re.search(
        r"\breturns\s+(.*?)(?=\s+(?:as|language|immutable|stable|volatile|strict|security)\b|\s*$)", rest, re.I | re.S
    )
    if name in stored_routines.known(talk, kind) and not re.match(r"create\s+or\s+replace\b", found[0], re.IGNORECASE):
        raise talk.raised(f'function "{name}" already exists with same argument types')
    language = re.search(
        r"\blanguage\s+'?(\w+)", re.sub(r"\$(\w*)\$.*\$\1\$", "", rest, flags=re.DOTALL), re.IGNORECASE
    )
    stored_routines.keep(
        talk,
        kind,
        name,
        {
            "arguments": given,
            "returns": returns[1] if returns else "",
            "body": _body(rest),
            "language": language[1].lower() if language else "sql",
        },
    )
    return {"tag": f"CREATE {kind.upper()}"}


def trigger(talk: Talk, found: Found) -> Reply:
    """Run `CREATE TRIGGER`. Raises Refusal."""
    name, table = stored_routines.plain_name(found[1]), stored_routines.plain_name(found[4])
    called = re.search(r"execute\s+(?:function|procedure)\s+([\w.\"]+)", found[6], re.IGNORECASE)
    engine = talk.engine()
    there = engine.tables(engine.names[0])
    engine.close()
    if table not in there:
        raise talk.raised(f'relation "{table}" does not exist')
    if called and stored_routines.plain_name(called[1]) not in stored_routines.known(talk, "function"):
        raise talk.raised(f"function {called[1]}() does not exist")
    again = re.match(r"create\s+or\s+replace\b", found[0], re.IGNORECASE)
    if not again and stored_routines.known(talk, "trigger").get(name, {}).get("table") == table:
        raise talk.raised(f'trigger "{name}" for relation "{table}" already exists')
    stored_routines.make_trigger(talk, found)
    return {"tag": "CREATE TRIGGER"}


def drop(talk: Talk, found: Found) -> Reply:
    """Run `DROP FUNCTION`, `DROP PROCEDURE` or `DROP TRIGGER`. Raises Refusal."""
    kind, name = found[1].lower(), stored_routines.plain_name(found[3])
    if name not in stored_routines.known(talk, kind):
        table = re.search(r"\bon\s+([\w.\"]+)", found[0], re.IGNORECASE)
        what = f'trigger "{name}" for table "{table[1] if table else ""}"' if kind == "trigger" else f"{kind} {name}()"
        if not found[2]:
            raise talk.raised(f"{what.replace('for table', 'for relation')} does not exist")
        return {"tag": f"DROP {kind.upper()}", "notice": f"NOTICE:  {what} does not exist, skipping"}
    stored_routines.keep(talk, kind, name, None)
    return {"tag": f"DROP {kind.upper()}"}


def call(talk: Talk, found: Found) -> Reply:
    """Run `CALL procedure(...)`. Raises Refusal."""
    routine = stored_routines.known(talk, "procedure").get(stored_routines.plain_name(found[1]))
    if routine is None:
        raise talk.raised(f"procedure {found[1]}() does not exist")
    place = stored_routines.Workplace(talk)
    given = [place.run(f"select {each}")[1][0][0] for each in parts(found[2])]
    place.close()
    names = [name.lower() for _, name, _ in stored_routines.arguments(routine["arguments"])]
    _, done = stored_routines.called(talk, routine["body"], dict(zip(names, given, strict=False)))
    return {"tag": "CALL", **({"notice": "\n".join(done.said)} if done.said else {})}


def block(talk: Talk, found: Found) -> Reply:
    """Run `DO $$ ... $$`. Raises Refusal."""
    _, done = stored_routines.called(talk, found[1], {})
    return {"tag": "DO", **({"notice": "\n".join(done.said)} if done.said else {})}


def triggers(talk: Talk, table: str) -> list[str]:
    """Return the lines about a table's triggers for `\\d`."""
    found = [
        f"    {name} {each['when']} {each['events']} ON {table} FOR EACH ROW EXECUTE FUNCTION {each['function']}()\n"
        for name, each in sorted(stored_routines.known(talk, "trigger").items())
        if each["table"] == table
    ]
    return ["Triggers:\n", *found] if found else []


def listed(talk: Talk) -> list[list[str]]:
    """Return the rows of `\\df`: schema, name, result type, parameters and kind."""
    return [
        [
            "public",
            name,
            shown_type(each["returns"], False) if each["returns"] else "",
            ", ".join(
                f"{own} {shown_type(kind, False)}" for _, own, kind in stored_routines.arguments(each["arguments"])
            ),
            {"procedure": "proc"}.get(kind, "func"),
        ]
        for kind in ("function", "procedure")
        for name, each in sorted(stored_routines.known(talk, kind).items())
    ]


def texts(talk: Talk) -> Iterator[tuple[str, str, str]]:
    """Yield the routines for `pg_dump`, as (kind, name with parameters, statement)."""
    for kind in ("function", "procedure"):
        for name, each in sorted(stored_routines.known(talk, kind).items()):
            full = f"{name}({each['arguments']})"
            returns = f" RETURNS {each['returns']}" if each["returns"] else ""
            body = f"    LANGUAGE {each['language']}\n    AS $_$" + each["body"] + "$_$;"
            yield kind.upper(), full, f"CREATE {kind.upper()} public.{full}{returns}\n{body}"


def trigger_texts(talk: Talk) -> Iterator[tuple[str, str, str]]:
    """Yield the triggers for `pg_dump`, as (table, name, statement)."""
    for name, each in sorted(stored_routines.known(talk, "trigger").items()):
        what = f"{each['when']} {each['events']} ON public.{each['table']}"
        yield (
            each["table"],
            name,
            f"CREATE TRIGGER {name} {what} FOR EACH ROW EXECUTE FUNCTION public.{each['function']}();",
        )
