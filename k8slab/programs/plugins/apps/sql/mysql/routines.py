"""MySQL's procedures, functions and triggers."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, Any

from k8slab.programs.plugins.apps.sql import stored_routines
from k8slab.programs.plugins.apps.sql.statements import closing, masked, parts, unmasked

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.sql.mysql.server import Talk

Reply = dict[str, Any]
Found = re.Match[str]
DONE = {"changed": 0, "verb": "create"}
MODE = (
    "ONLY_FULL_GROUP_BY,STRICT_TRANS_TABLES,NO_ZERO_IN_DATE,NO_ZERO_DATE,ERROR_FOR_DIVISION_BY_ZERO,"
    "NO_ENGINE_SUBSTITUTION"
)
LETTERS = ("utf8mb4", "utf8mb4_0900_ai_ci", "utf8mb4_0900_ai_ci")
PLACES = ["character_set_client", "collation_connection", "Database Collation"]


def _now(talk: Talk) -> str:
    from k8slab.programs.plugins.apps.sql.mysql.server import rfc3339_text

    return rfc3339_text(talk.site.wall)


def create(talk: Talk, found: Found) -> Reply:
    """Handle `CREATE PROCEDURE` and `CREATE FUNCTION`. Raises Refusal."""
    from k8slab.programs.plugins.apps.sql.mysql.server import Refusal

    kind, name = found[1].lower(), stored_routines.plain_name(found[2])
    if name in stored_routines.known(talk, kind):
        raise Refusal(1304, "42000", f"{kind.upper()} {name} already exists")
    plain, held = masked("(" + found[3])
    end = closing(plain, 0)
    head = re.match(
        r"\s*(?:returns\s+(\w+(?:\([\d, ]+\))?(?:\s+unsigned)?))?\s*"
        r"(?:(?:not\s+)?deterministic\s+|reads\s+sql\s+data\s+|"
        r"modifies\s+sql\s+data\s+|no\s+sql\s+|contains\s+sql\s+|language\s+sql\s+|comment\s+\S+\s+|sql\s+security\s+\w+\s+)*",
        plain[end + 1 :],
        re.IGNORECASE,
    )
    body = unmasked(plain[end + 1 + (head.end() if head else 0) :], held)
    stored_routines.keep(talk, kind, name, {
        "arguments": unmasked(plain[1:end], held), "returns": (head and head[1]) or "", "body": body, "text": found[0],
        "db": talk.db, "made": _now(talk),
    })  # fmt: skip
    return DONE


def trigger(talk: Talk, found: Found) -> Reply:
    """Handle `CREATE TRIGGER`. Raises Refusal."""
    from k8slab.programs.plugins.apps.sql.mysql.server import Refusal

    name, table = stored_routines.plain_name(found[1]), stored_routines.plain_name(found[4])
    if name in stored_routines.known(talk, "trigger"):
        raise Refusal(1359, "HY000", "Trigger already exists")
    talk.on_tables(f"select 1 from `{table}` limit 1")
    stored_routines.make_trigger(talk, found)
    made = stored_routines.known(talk, "trigger")[name]
    stored_routines.keep(talk, "trigger", name, {**made, "text": found[0], "db": talk.db, "made": _now(talk)})
    return DONE


def drop(talk: Talk, found: Found) -> Reply:
    """Handle `DROP PROCEDURE`, `DROP FUNCTION` and `DROP TRIGGER`. Raises Refusal."""
    from k8slab.programs.plugins.apps.sql.mysql.server import Refusal

    kind, name = found[1].lower(), stored_routines.plain_name(found[3])
    if name not in stored_routines.known(talk, kind):
        if found[2]:
            return DONE
        if kind == "trigger":
            raise Refusal(1360, "HY000", "Trigger does not exist")
        raise Refusal(1305, "42000", f"{kind.upper()} {talk.db}.{name} does not exist")
    stored_routines.keep(talk, kind, name, None)
    return DONE


def call(talk: Talk, found: Found) -> Reply:
    """Handle `CALL procedure(...)`. Return its last query's result and its output variables. Raises Refusal."""
    from k8slab.programs.plugins.apps.sql.mysql.server import Refusal, table

    name = stored_routines.plain_name(found[1])
    routine = stored_routines.known(talk, "procedure").get(name)
    if routine is None:
        raise Refusal(1305, "42000", f"PROCEDURE {talk.db}.{name} does not exist")
    given, wanted = parts(found[2] or ""), stored_routines.arguments(routine["arguments"])
    if len(given) != len(wanted):
        about = f"expected {len(wanted)}, got {len(given)}"
        raise Refusal(1318, "42000", f"Incorrect number of arguments for PROCEDURE {talk.db}.{name}; {about}")
    place = stored_routines.Workplace(talk)
    values = {
        own.lower(): None if way == "out" else place.run(f"select {text}")[1][0][0]
        for (way, own, _), text in zip(wanted, given, strict=True)
    }
    place.close()
    _, done = stored_routines.called(talk, routine["body"], values)
    back = {
        text.lower(): done.values[own.lower()]
        for (way, own, _), text in zip(wanted, given, strict=True)
        if way != "in" and text.startswith("@")
    }
    reply = table(*done.shown) if done.shown else {"changed": done.changed, "verb": "call"}
    return {**reply, **({"set": back} if back else {})}


def triggers(talk: Talk, found: Found) -> Reply:
    """Handle `SHOW TRIGGERS`."""
    from k8slab.programs.plugins.apps.sql.mysql.server import table

    heads = ["Trigger", "Event", "Table", "Statement", "Timing", "Created", "sql_mode", "Definer", *PLACES]
    return table(heads, [
        [name, each["events"], each["table"], each["body"], each["when"], each["made"] + ".00", MODE, "root@localhost",
         *LETTERS]
        for name, each in sorted(stored_routines.known(talk, "trigger").items()) if each["db"] == talk.db
    ])  # fmt: skip


def status(talk: Talk, found: Found) -> Reply:
    """Handle `SHOW PROCEDURE STATUS` and `SHOW FUNCTION STATUS`."""
    from k8slab.programs.plugins.apps.sql.mysql.server import table

    heads = ["Db", "Name", "Type", "Definer", "Modified", "Created", "Security_type", "Comment", *PLACES]
    return table(heads, [
        [each["db"], name, found[1].upper(), "root@localhost", each["made"], each["made"], "DEFINER", "", *LETTERS]
        for name, each in sorted(stored_routines.known(talk, found[1].lower()).items())
        if each["db"] == (found[2] or each["db"])
    ])  # fmt: skip


def shown(talk: Talk, found: Found) -> Reply:
    """Handle `SHOW CREATE PROCEDURE`. Raises Refusal."""
    from k8slab.programs.plugins.apps.sql.mysql.server import Refusal, table

    kind, name = found[1].lower(), stored_routines.plain_name(found[2])
    if name not in stored_routines.known(talk, kind):
        raise Refusal(1305, "42000", f"{kind.upper()} {name} does not exist")
    text = re.sub(
        r"^create\s+", "CREATE DEFINER=`root`@`localhost` ", stored_routines.known(talk, kind)[name]["text"], flags=re.I
    )
    title = {"trigger": "SQL Original Statement"}.get(kind, f"Create {kind.title()}")
    return table([kind.title(), "sql_mode", title, *PLACES], [[name, MODE, text, *LETTERS]])
