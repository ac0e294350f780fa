"""PostgreSQL's administrative statements, for databases, schemas, roles and settings."""

from __future__ import annotations

import json
import re
from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.plugins.apps.sql import stored_routines
from k8slab.programs.plugins.apps.sql.engine import SqlError
from k8slab.programs.plugins.apps.sql.postgres import materialized_views, roles, routines, sequences
from k8slab.programs.plugins.apps.sql.postgres.errors import explained, pointed
from k8slab.programs.plugins.apps.sql.postgres.parameters import measured, written
from k8slab.programs.plugins.apps.sql.postgres.privileges import Privileges
from k8slab.programs.plugins.apps.sql.postgres.server import LAYOUT, Refusal
from k8slab.programs.plugins.apps.sql.postgres.table_statements import (
    copied,
    dropped,
    from_file,
    numbered,
    owned,
    planned,
    truncated,
)
from k8slab.programs.plugins.apps.sql.statements import masked, parts
from k8slab.programs.plugins.apps.sql.tables import bare

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.sql.postgres.server import Talk

Reply = dict[str, Any]
Found = re.Match[str]
VERSIONS = {
    "adminpack": "2.1", "btree_gin": "1.3", "btree_gist": "1.7", "citext": "1.6", "cube": "1.5", "dblink": "1.2",
    "earthdistance": "1.1", "file_fdw": "1.0", "fuzzystrmatch": "1.1", "hstore": "1.8", "intarray": "1.5",
    "ltree": "1.2",
    "pageinspect": "1.11", "pg_buffercache": "1.3", "pg_prewarm": "1.2", "pg_stat_statements": "1.10", "pg_trgm": "1.6",
    "pgcrypto": "1.3", "pgrowlocks": "1.2", "pgstattuple": "1.5", "plpgsql": "1.0", "postgres_fdw": "1.1",
    "tablefunc": "1.0", "unaccent": "1.1", "uuid-ossp": "1.1",
}  # fmt: skip
"""The extensions in the official image, with their versions in PostgreSQL 15."""
ELSEWHERE = {"postgis": "3.4.0", "vector": "0.8.0", "timescaledb": "2.17.2"}
"""The extensions that are available only in images named after them."""


def extensions(talk: Talk) -> dict[str, str]:
    """Return the extensions of the current database, with their versions."""
    kept = json.loads(talk.files.get(_extensions(talk), "[]"))
    return {"plpgsql": "1.0", **{name: {**VERSIONS, **ELSEWHERE}[name] for name in kept}}


def _extensions(talk: Talk) -> str:
    return f"{talk.folder}/global/extensions/{talk.db}"


def _extend(talk: Talk, found: Found) -> Reply:
    verb, name = found[1].lower(), bare(found[3])
    there = extensions(talk)
    if verb == "create" and name in there:
        if found[2]:
            return {"tag": "CREATE EXTENSION", "notice": f'NOTICE:  extension "{name}" already exists, skipping'}
        raise Refusal(f'ERROR:  extension "{name}" already exists')
    known = name in VERSIONS or (name in ELSEWHERE and name in talk.server.image)
    if verb == "create" and not known:
        major = talk.server.version.partition(".")[0]
        path = f"/usr/share/postgresql/{major}/extension/{name}.control"
        raise Refusal(
            f'ERROR:  extension "{name}" is not available\nDETAIL:  Could not open extension control file "{path}": No '
            "such file or directory.\nHINT:  The extension must first be installed on the system where PostgreSQL is "
            "running."
        )
    left = [each for each in there if each not in (name, "plpgsql")]
    talk.write(_extensions(talk), json.dumps(sorted([*left, *([name] if verb == "create" else [])])))
    return {"tag": f"{verb.upper()} EXTENSION"}


def _create_database(talk: Talk, found: Found) -> Reply:
    name = bare(found[1])
    if "-" in name and name == found[1]:
        source = talk.asked.get("source") or found[0]
        raise Refusal('ERROR:  syntax error at or near "-"' + pointed(source, "-", source.lower().find(name)))
    if talk.begun:
        raise Refusal("ERROR:  CREATE DATABASE cannot run inside a transaction block")
    if name in talk.databases:
        raise Refusal(f'ERROR:  database "{name}" already exists')
    owner = re.search(r"\bowner\s*=?\s*([\w\"-]+)", found[2], re.IGNORECASE)
    if owner and bare(owner[1]) not in roles.of(talk):
        raise Refusal(f'ERROR:  role "{bare(owner[1])}" does not exist')
    like = re.search(r"\btemplate\s*=?\s*([\w\"-]+)", found[2], re.IGNORECASE)
    talk.write(talk.path(name), talk.files.get(talk.path(bare(like[1])), "") if like else "")
    rights = f"{talk.folder}/global/privileges/"
    talk.write(rights + name, talk.files.get(rights + bare(like[1]), "{}") if like else "{}")
    own_database(talk, name, bare(owner[1]) if owner else talk.user)
    return {"tag": "CREATE DATABASE"}


def owners(talk: Talk) -> dict[str, str]:
    """Return the owner of each database that the initial superuser does not own."""
    return dict(json.loads(talk.files.get(f"{talk.folder}/global/owners.json", "{}")))


def own_database(talk: Talk, database: str, owner: str) -> None:
    """Set the owner of a database."""
    talk.write(f"{talk.folder}/global/owners.json", json.dumps({**owners(talk), database: owner}))


def _alter_database(talk: Talk, found: Found) -> Reply:
    name, rest = bare(found[1]), found[2]
    if name not in talk.databases:
        raise Refusal(f'ERROR:  database "{name}" does not exist')
    if owner := re.match(r"owner\s+to\s+([\w\"-]+)", rest, re.IGNORECASE):
        own_database(talk, name, bare(owner[1]))
    if target := re.match(r"rename\s+to\s+([\w\"-]+)", rest, re.IGNORECASE):
        talk.write(talk.path(bare(target[1])), talk.files[talk.path(name)])
        talk.write(talk.path(name), None)
        rights = f"{talk.folder}/global/privileges/"
        talk.write(rights + bare(target[1]), talk.files.get(rights + name, "{}"))
        own_database(talk, bare(target[1]), owners(talk).get(name, talk.owner))
    return {"tag": "ALTER DATABASE"}


def _drop_database(talk: Talk, found: Found) -> Reply:
    name = bare(found[2])
    if name not in talk.databases:
        if not found[1]:
            raise Refusal(f'ERROR:  database "{name}" does not exist')
        return {"tag": "DROP DATABASE", "notice": f'NOTICE:  database "{name}" does not exist, skipping'}
    if name == talk.db:
        raise Refusal("ERROR:  cannot drop the currently open database")
    for path in [path for path in talk.files if path.startswith(f"{talk.folder}/global/schemas/{name}/")]:
        talk.write(path, None)
    talk.write(talk.path(name), None)
    return {"tag": "DROP DATABASE"}


def _schema(talk: Talk, found: Found) -> Reply:
    verb, condition = found[1].lower(), found[2]
    tag = f"{verb.upper()} SCHEMA"
    for name in (bare(each.split()[0]) for each in parts(found[3])):
        path = talk.path(talk.db, name)
        there = path in talk.files and not (name == "public" and f"{path}/dropped" in talk.site.memory)
        if verb == "create" and there:
            if not condition:
                raise Refusal(f'ERROR:  schema "{name}" already exists')
            return {"tag": tag, "notice": f'NOTICE:  schema "{name}" already exists, skipping'}
        if verb != "create" and not there:
            if not condition:
                raise Refusal(f'ERROR:  schema "{name}" does not exist')
            return {"tag": tag, "notice": f'NOTICE:  schema "{name}" does not exist, skipping'}
        talk.write(path, "" if verb == "create" or name == "public" else None)
        talk.site.memory.pop(f"{path}/dropped", None)
        if verb == "create":
            owner = re.search(r"\bauthorization\s+(\S+)", found[0])
            Privileges(talk).give(name, bare(owner[1]) if owner else talk.actor)
        elif name == "public":  # The public schema shares the database's file, so it is only marked as dropped.
            talk.site.memory[f"{path}/dropped"] = True
    return {"tag": tag}


def _role(talk: Talk, found: Found) -> Reply:
    known = roles.of(talk)
    verb, what, name, rest = found[1].upper(), found[2].lower(), bare(found[4]), found[5]
    if verb == "CREATE" and name in known:
        raise Refusal(f'ERROR:  role "{name}" already exists')
    if verb != "CREATE" and name not in known:
        if found[3]:
            return {"tag": f"{verb} ROLE", "notice": f'NOTICE:  role "{name}" does not exist, skipping'}
        raise Refusal(f'ERROR:  role "{name}" does not exist')
    if verb == "DROP":
        if name == talk.user:
            raise Refusal("ERROR:  current user cannot be dropped")
        if needs := Privileges(talk).needing(name):
            raise Refusal(
                f'ERROR:  role "{name}" cannot be dropped because some objects depend on it\nDETAIL:  {needs}'
            )
        del known[name]
    else:
        before = known.get(name, roles.Role("", ("nologin",) if what == "role" else ()))
        password = re.search(r"\bpassword\s+'((?:[^']|'')*)'", rest, re.IGNORECASE)
        plain = re.sub(r"'[^']*'", "", rest)
        known[name] = before.changed(plain, password[1].replace("''", "'") if password else None)
        if groups := re.search(r"\bin\s+(?:role|group)\s+([\w\", ]+)", plain, re.IGNORECASE):
            known[name] = known[name]._replace(groups=tuple(map(bare, re.split(r"\s*,\s*", groups[1].strip()))))
    roles.save(talk, known)
    return {"tag": f"{verb} ROLE"}


def _grant(talk: Talk, found: Found) -> Reply:
    """Run `GRANT` or `REVOKE`. The named roles must exist."""
    verb, rest = found[1].upper(), found[2]
    known = roles.of(talk)
    whom = re.search(r"\b(?:to|from)\s+([^;]*?)(?:\s+(?:with|granted|cascade|restrict)\b.*)?$", rest, re.I | re.DOTALL)
    names = [bare(re.sub(r"(?i)^group\s+", "", each)) for each in parts(whom[1])] if whom else []
    named = re.search(r"\bon\s+(database|schema|(?:table\s+)?(?!all\b)(?=[\w\"]))\s*([\w\".]+)", rest, re.IGNORECASE)
    place = bare(named[2]) if named else ""
    what = named[1].lower().strip() if named else ""
    if what == "database" and place not in talk.databases:
        raise Refusal(f'ERROR:  database "{place}" does not exist')
    if what == "schema" and place not in talk.schemas:
        raise Refusal(f'ERROR:  schema "{place}" does not exist')
    for name in names:
        if name not in known and name.lower() not in ("public", "current_user", "session_user"):
            raise Refusal(f'ERROR:  role "{name}" does not exist')
    if re.search(r"\bon\b", rest, re.IGNORECASE):
        Privileges(talk).change(found[0])
        return {"tag": verb}
    groups = [bare(each) for each in parts(re.split(r"\s+(?:to|from)\s+", rest, flags=re.IGNORECASE)[0])]
    for name in names:
        kept = [each for each in known[name].groups if each not in groups]
        known[name] = known[name]._replace(groups=tuple(kept + (groups if verb == "GRANT" else [])))
    if missing := [each for each in groups if each not in known and not each.startswith("pg_")]:
        raise Refusal(f'ERROR:  role "{missing[0]}" does not exist')
    roles.save(talk, known)
    return {"tag": f"{verb} ROLE"}


def _alter_default_privileges(talk: Talk, found: Found) -> Reply:
    Privileges(talk).change(found[0])
    return {"tag": "ALTER DEFAULT PRIVILEGES"}


def _disown(talk: Talk, found: Found) -> Reply:
    Privileges(talk).disown(bare(found[2]), bare(found[3] or ""))
    return {"tag": f"{found[1].upper()} OWNED"}


def _set_role(talk: Talk, found: Found) -> Reply:
    """Run `SET ROLE` or `RESET ROLE`."""
    return {"tag": found[1].upper(), "set": {"role": "" if found[2] in ("", "none") else found[2]}}


def _show(talk: Talk, found: Found) -> Reply:
    known = talk.settings
    if found[1].lower() == "all":
        rows = [
            [name, measured(each.value, each.unit), ""]
            for name, each in sorted(known.items(), key=lambda pair: pair[0].lower())
        ]
        return {"columns": ["name", "setting", "description"], "rows": rows, "tag": ""}
    asked = {"time zone": "timezone", "transaction isolation level": "transaction_isolation"}.get(
        found[1].lower(), found[1]
    )
    name = next((name for name in known if name.lower() == asked.lower()), None)
    if name is None:
        raise Refusal(f'ERROR:  unrecognized configuration parameter "{found[1]}"')
    return {"columns": [name], "rows": [[measured(known[name].value, known[name].unit)]], "tag": ""}


def _set(talk: Talk, found: Found) -> Reply:
    name, value = found[1], found[2].strip()
    name = "TimeZone" if name.lower() == "time zone" else name
    if not any(each.lower() == name.lower() for each in talk.settings) and "." not in name:
        raise Refusal(f'ERROR:  unrecognized configuration parameter "{name}"')
    value = ", ".join(part.strip().strip("'") for part in value.split(","))
    return {"tag": "SET", "set": {name: value}}


def _alter_system(talk: Talk, found: Found) -> Reply:
    """Run `ALTER SYSTEM`. The setting takes effect after a reload or a restart."""
    path, name = f"{talk.folder}/postgresql.auto.conf", found[2]
    known = next((each for each in talk.settings if each.lower() == name.lower()), None)
    if known is None:
        raise Refusal(f'ERROR:  unrecognized configuration parameter "{name}"')
    talk.site.memory.setdefault("waiting", {}).setdefault(known, talk.settings[known].value)
    kept = {key: value for key, value in written(talk.files.get(path, "")).items() if key != known}
    if found[1].lower() == "set":
        kept[known] = (found[3] or "").strip().strip("'")
    lines = [f"{key} = '{value}'" for key, value in kept.items()]
    talk.write(path, "\n".join([LAYOUT["postgresql.auto.conf"].rstrip(), *lines, ""]))
    return {"tag": "ALTER SYSTEM"}


def reload(talk: Talk) -> str:
    """Implement `pg_reload_conf()`, which applies the pending settings that need no restart."""
    waiting = talk.site.memory.get("waiting", {})
    for name in [name for name in waiting if not talk.settings[name].waits]:
        del waiting[name]
    return "t"


def _begin(talk: Talk, found: Found) -> Reply:
    if talk.begun:
        implicit = talk.site.memory.pop("implicit", None) == talk.number
        return {
            "tag": "BEGIN",
            **({} if implicit else {"notice": "WARNING:  there is already a transaction in progress"}),
        }
    talk.begin()
    if talk.asked.get("implicit"):
        talk.site.memory["implicit"] = talk.number
    return {"tag": "START TRANSACTION" if found[0].lower().startswith("start") else "BEGIN"}


def _end(talk: Talk, found: Found) -> Reply:
    keep, failed = found[1].lower() in ("commit", "end"), talk.failed
    if not talk.begun:
        return {"tag": "COMMIT" if keep else "ROLLBACK", "notice": "WARNING:  there is no transaction in progress"}
    talk.end(keep)
    return {"tag": "COMMIT" if keep and not failed else "ROLLBACK"}


def _type(talk: Talk, found: Found) -> Reply:
    """Store the labels of an enum, or the base type of a domain without constraints."""
    verb, name, rest = found[1], stored_routines.plain_name(found[3]), found[4].strip()
    body = stored_routines.known(talk, "type").get(name, {}).get("body", "")
    if added := re.fullmatch(r"add\s+value\s+(?:if\s+not\s+exists\s+)?('[^']*')", rest):
        body = body if added[1] in body else f"{body[:-1]}, {added[1]})"
    elif verb == "create":
        body = "" if re.search(r"\b(check|not\s+null|default)\b", masked(rest)[0]) else re.sub(r"^as\s+|\n", "", rest)
    elif verb == "alter" and not rest.startswith("owner"):
        raise Refusal(not_simulated(f"ERROR:  k8slab: this form of ALTER {found[2].upper()} is not simulated"))
    stored_routines.keep(talk, "type", name, None if verb == "drop" or body.startswith(",") else {"body": body})
    return {"tag": f"{verb} {found[2]}".upper()}


def _refresh(talk: Talk, found: Found) -> Reply:
    engine = talk.engine()
    try:
        materialized_views.record(talk, engine, found[1])
    except SqlError as error:
        raise Refusal(explained(error, found[0], found[0], engine)) from None
    finally:
        engine.close()
    return {"tag": "REFRESH MATERIALIZED VIEW"}


def _ignored(talk: Talk, found: Found) -> Reply:
    """Accept an unsupported statement with a warning, so that init scripts continue."""
    reply = _accept_without_effect(talk, found)
    return {
        **reply,
        "notice": not_simulated(f"WARNING:  k8slab: {reply['tag']} is not simulated and has no effect", "ignored"),
    }


def _accept_without_effect(talk: Talk, found: Found) -> Reply:
    """Accept a statement that has no visible effect, and return its command tag."""
    return {"tag": re.sub(r"\s+", " ", found[1].upper()).replace("OR REPLACE ", "")}


_KINDS = (
    r"type|domain|sequence|function|procedure|trigger|aggregate|cast|operator|policy|publication|subscription|tablespace|"
    r"rule|event\s+trigger|server|user\s+mapping|foreign\s+table|statistics|collation"
)
OWN: tuple[tuple[str, Callable[[Talk, Found], Reply]], ...] = (
    (r"create\s+database\s+([\w\"-]+)(.*)", _create_database),
    (r"alter\s+database\s+([\w\"-]+)\s+(.*)", _alter_database),
    (r"drop\s+database\s+(if\s+exists\s+)?([\w\"-]+).*", _drop_database),
    (
        r"(create|drop)\s+schema\s+(if\s+(?:not\s+)?exists\s+)?(?:authorization\s+)?(.*?)(?:\s+(?:cascade|restrict))?",
        _schema,
    ),
    (r"(create|drop)\s+extension\s+(if\s+(?:not\s+)?exists\s+)?([\w\"-]+).*", _extend),
    (r"(create|alter|drop)\s+(user|role|group)\s+(if\s+exists\s+)?(?!mapping\b)([\w\"-]+)(.*)", _role),
    (r"copy\s+([\w.\"]+)\s*(?:\(([^)]*)\))?\s+from\s+'([^']*)'(.*)", from_file),
    (r"(grant|revoke)\s+(.*)", _grant),
    (r"alter\s+default\s+privileges\b.*", _alter_default_privileges),
    (r"(reassign|drop)\s+owned\s+by\s+(\S+)(?:\s+to\s+(\S+))?.*", _disown),
    (r"(set|reset)\s+role\s*['\"]?([\w-]*)['\"]?", _set_role),
    (r"show\s+([\w.]+|time\s+zone|transaction\s+isolation\s+level)", _show),
    (r"alter\s+system\s+(set|reset)\s+([\w.]+)\s*(?:(?:=|\bto\b)\s*(.*))?", _alter_system),
    (
        r"set\s+(?:session\s+|local\s+)?(?!role\b|session\b|transaction\b|constraints\b)([\w.]+|time\s+zone)"
        r"\s*(?:=|\bto\b|\s)\s*(.*)",
        _set,
    ),
    (r"(?:begin|start\s+transaction)\b.*", _begin),
    (r"(commit|rollback|end|abort)(?:\s+(?:work|transaction))?", _end),
    (r"drop\s+(table|view|index|materialized\s+view)\s+(?:concurrently\s+)?(if\s+exists\s+)?(.*)", dropped),
    (
        r"truncate\s+(?:table\s+)?(?:only\s+)?(.*?)(\s+restart\s+identity)?(?:\s+continue\s+identity)?"
        r"(\s+cascade)?(?:\s+restrict)?",
        truncated,
    ),
    (r"explain\s+((?:(?:\([^)]*\)|analyze|verbose)\s+)*)(.*)", planned),
    (r"do\s+(?:language\s+\w+\s+)?\$\w*\$(.*)\$\w*\$.*", routines.block),
    (r"select\s+(?:pg_catalog\.)?setval\s*\(\s*'([\w.\"]+)'(?:::regclass)?\s*,\s*(.*)\)", numbered),
    (r"alter\s+(table|view|schema|sequence)\s+(?:if\s+exists\s+)?(?:only\s+)?([\w.\"]+)\s+owner\s+to\s+([\w\"]+)",
         owned),
    (r"copy\s+([\w.\"]+)\s*(?:\(([^)]*)\))?\s+from\s+stdin\b.*", copied),
    (
        r"(create|drop)\s+(?:temp(?:orary)?\s+)?sequence\s+(if\s+(?:not\s+)?exists\s+)?([\w.\"]+)(.*)",
        sequences.change,
    ),
    (r"alter\s+sequence\s+(?:if\s+exists\s+)?([\w.\"]+)\s+owned\s+by\s+(\S+)", sequences.owned_by),
    (stored_routines.TRIGGER, routines.trigger),
    (stored_routines.ROUTINE, routines.create),
    (stored_routines.DROPPED, routines.drop),
    (r"refresh\s+materialized\s+view\s+(?:concurrently\s+)?([\w.\"]+)(?:\s+with\s+data)?", _refresh),
    (r"call\s+([\w.\"]+)\s*\((.*)\)", routines.call),
    (r"(create|alter|drop)\s+(type|domain)\s+(?:if\s+exists\s+)?([\w.\"]+)(.*)", _type),
    (r"(create\s+(?:or\s+replace\s+)?(?:aggregate|cast|operator|policy|subscription|rule))\b.*", _ignored),
    (r"(alter\s+sequence)\b.*\b(?:restart|increment)\b.*", _ignored),
    (rf"((?:create\s+(?:or\s+replace\s+)?|alter\s+|drop\s+)(?:{_KINDS}))\b.*", _accept_without_effect),
    (r"(alter\s+(?:index|view|materialized\s+view|extension|schema))\b.*", _accept_without_effect),
    (r"(comment|reset|set|vacuum|analyze|reindex|cluster|checkpoint|discard\s+all|listen|notify|unlisten|lock\s+table|"
     r"savepoint|release|prepare|deallocate|security\s+label|"
     r"call|load)\b.*", _accept_without_effect),
)  # fmt: skip
"""The pattern and the handler of each administrative statement."""
