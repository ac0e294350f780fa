"""PostgreSQL sequences: those from `CREATE SEQUENCE`, and those of serial columns."""

from __future__ import annotations

import json
import re
from typing import TYPE_CHECKING, Any

from k8slab.programs.plugins.apps.sql.statements import parts
from k8slab.programs.plugins.apps.sql.tables import COUNTING, HEAD, bare

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.sql.postgres.server import Talk

Reply = dict[str, Any]
Found = re.Match[str]


def _path(talk: Talk) -> str:
    return f"{talk.folder}/global/sequences/{talk.db}"


def known(talk: Talk) -> dict[str, list[int]]:
    """Return the last value and the increment of each sequence in the current database."""
    return dict(json.loads(talk.files.get(_path(talk), "{}")))


def keep(talk: Talk, there: dict[str, list[int]]) -> None:
    """Save the sequences."""
    talk.write(_path(talk), json.dumps(there))


def change(talk: Talk, found: Found) -> Reply:
    """Run `CREATE SEQUENCE` or `DROP SEQUENCE`. Raises Refusal."""
    verb, name, rest = found[1].lower(), bare(found[3]).rpartition(".")[2], found[4]
    there = known(talk)
    if verb == "create" and name in there:
        if not found[2]:
            raise talk.raised(f'relation "{name}" already exists')
        return {"tag": "CREATE SEQUENCE", "notice": f'NOTICE:  relation "{name}" already exists, skipping'}
    if verb == "create":
        first = re.search(r"\bstart\s+(?:with\s+)?(-?\d+)", rest, re.IGNORECASE)
        step = re.search(r"\bincrement\s+(?:by\s+)?(-?\d+)", rest, re.IGNORECASE)
        by = int(step[1]) if step else 1
        there[name] = [(int(first[1]) if first else 1) - by, by]
    else:
        there.pop(name, None)
    keep(talk, there)
    return {"tag": f"{verb.upper()} SEQUENCE"}


def beside_key(talk: Talk, text: str) -> str:
    """Rewrite a `CREATE TABLE` so that serial columns other than the primary key use their own sequences.

    SQLite auto-increments only one column, which must be the primary key.
    """
    if not (found := HEAD.match(text)) or not COUNTING.search(text):
        return text
    there, name = parts(found[4]), bare(found[3])
    keys = [at for at, part in enumerate(there) if re.search(r"\bprimary\s+key\b", part, re.IGNORECASE)]
    counting = [at for at, part in enumerate(there) if COUNTING.search(part)]
    named = {bare(each) for at in keys if re.match(r"(constraint\b.*)?primary\b", there[at], re.IGNORECASE)
             for each in re.findall(r"\(\s*([\w\"]+)\s*\)", there[at])}  # fmt: skip
    first = [at for at in counting if at in keys or bare(there[at].split()[0]) in named]
    own, numbers = (first or ([] if keys else counting))[:1], known(talk)
    for at in counting:
        if at in own:
            continue
        column = bare(there[at].split()[0])
        sequence = f"{name}_{column}_seq"
        numbers.setdefault(sequence, [0, 1])
        kind = re.search(r"\b(big|small)?serial\b|\bbigint\b", there[at], re.IGNORECASE)
        size = "bigint" if kind and (kind[0].lower() in ("bigint", "bigserial")) else "integer"
        there[at] = f"{there[at].split()[0]} {size} not null default nextval('{sequence}')"
    if len(counting) == len(own):
        return text
    keep(talk, numbers)
    return text[: found.start(4)] + ", ".join(there) + text[found.end(4) :]


def owned_by(talk: Talk, found: Found) -> Reply:
    """Run `ALTER SEQUENCE ... OWNED BY`. The column's own auto-increment then replaces the sequence."""
    there = known(talk)
    if there.pop(bare(found[1]).rpartition(".")[2], None) and found[2].lower() != "none":
        keep(talk, there)
    return {"tag": "ALTER SEQUENCE"}


def counted(talk: Talk, name: Any, steps: int = 1) -> int:
    """Implement `nextval`, or `currval` if `steps` is 0. Raises ValueError if the sequence does not exist."""
    there, name = known(talk), str(name).rpartition(".")[2]
    if name not in there:
        return _of_table(talk, name) + steps
    there[name][0] += there[name][1] * steps
    if steps:
        keep(talk, there)
    return int(there[name][0])


def _of_table(talk: Talk, sequence: str) -> int:
    """Return the last value of a serial column's sequence. Raises ValueError if there is no such sequence."""
    engine = talk.engine()
    try:
        for schema in engine.names:
            for table in engine.tables(schema):
                if re.fullmatch(rf"{re.escape(table)}_\w+_seq", sequence) and engine.counts(schema, table):
                    query = f'select seq from "{engine.place(schema)}".sqlite_sequence where name = ?'
                    return int((engine.look(query, table) or [(0,)])[0][0])
    finally:
        engine.close()
    raise ValueError(sequence)
