"""cqlsh's `COPY table [(columns)] FROM|TO 'file'`, which runs in the client and uses its local files."""

from __future__ import annotations

import csv
import io
import json
import re
from typing import TYPE_CHECKING

from k8slab.programs.runtime import queries
from k8slab.programs.runtime.exchange import Answer, HTTPRequest

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

COPY = re.compile(
    r"\s*copy\s+([\w.\"]+)\s*(?:\(([^)]*)\))?\s*(from|to)\s+'([^']+)'(?:\s+with\s+(.*?))?\s*;?\s*",
    re.IGNORECASE | re.DOTALL,
)
LUMP = 200
"""The number of rows that are sent to the server in one batch."""
CHILDREN = "Using 1 child processes\n\nStarting copy of {} with columns [{}].\n"


def wanted(text: str) -> bool:
    """Return whether a statement is a COPY command."""
    return COPY.fullmatch(text) is not None


def run(shell: Context, text: str, keyspace: str, server: tuple[str, int]) -> int:
    """Import a file into a table or export a table to a file, and return the exit code."""
    found = COPY.fullmatch(text)
    assert found is not None
    table, given, way, path, more = found.groups()
    options = {name.lower(): value for name, value in re.findall(r"(\w+)\s*=\s*'?([^'\s]*)'?", more or "")}
    full = table if "." in table or not keyspace else f"{keyspace}.{table}"

    def ask(statement: str) -> tuple[int, str]:
        body = json.dumps({"argv": ["cql", statement], "keyspace": keyspace})
        request = HTTPRequest(protocol="cassandra", body=body, host=server[0], port=server[1])
        answer = Answer(*shell.ask(queries.Exchange(*server, request)))
        if answer.status != 200:
            return 1, "Connection refused"
        reply = json.loads(answer.body)
        return int(reply["code"]), str(reply["err"] or reply["out"])

    names = [name.strip() for name in (given or "").split(",") if name.strip()]
    code, told = ask(f"select {', '.join(names) or '*'} from {full}")
    if code:
        shell.complain(told.rstrip("\n"))
        return code
    lines = [[cell.strip() for cell in line.split(" | ")] for line in told.splitlines() if line.strip()]
    names, mark = lines[0], options.get("delimiter") or ","
    shell.write(CHILDREN.format(full, ", ".join(names)))
    if way.lower() == "to":
        rows = [line for line in lines[2:-1] if len(line) == len(names)]
        kept = io.StringIO()
        writer = csv.writer(kept, delimiter=mark, lineterminator="\n")
        writer.writerows([names] * (options.get("header", "").lower() == "true") + rows)
        shell.save(path, kept.getvalue(), False)
        shell.write(f"{len(rows)} rows exported to 1 files in 0.112 seconds.\n")
        return 0
    place = shell.path(path)
    if place not in shell.files:
        shell.complain(f"Can't open '{path}' for reading: no matching file found")
        return 0
    rows = list(csv.reader(io.StringIO(str(shell.files[place])), delimiter=mark))
    rows = [row for row in rows[options.get("header", "").lower() == "true" :] if row]
    fitting = [row for row in rows if len(row) == len(names)]
    for at in range(0, len(fitting), LUMP):
        values = (", ".join("'" + cell.replace("'", "''") + "'" if cell else "null" for cell in row)
                  for row in fitting[at : at + LUMP])  # fmt: skip
        code, told = ask("; ".join(f"insert into {full} ({', '.join(names)}) values ({each})" for each in values))
        if code:
            shell.complain(told.rstrip("\n"))
            return code
    shell.write(f"Processed: {len(fitting)} rows; Rate:    1204 rows/s; Avg. rate:    1204 rows/s\n")
    left = len(rows) - len(fitting)
    shell.write(f"{len(fitting)} rows imported from 1 files in 0.379 seconds ({left} skipped).\n")
    return 0
