"""`etcdctl snapshot` and `etcdutl snapshot`: saving, inspecting and restoring etcd backups."""

from __future__ import annotations

import hashlib
import json
import re
from typing import TYPE_CHECKING, Any

from k8slab.base.sim.clock import MILLISECOND
from k8slab.base.sim.timestamps import rfc3339
from k8slab.programs.plugins.nodetools.etcd.client import LATE, Argv, Client, compact_json, table
from k8slab.programs.runtime.numbers_text import byte_count

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context


def save(client: Client, words: Argv) -> int:
    """Run `snapshot save FILE`."""
    found = client.ask(client.places[0], "snapshot", key="", prefix=True, limit=0, keys=False, end="")
    if found is None:
        return LATE
    shell, path = client.shell, words[0] if words else ""
    if not path:
        shell.complain("Error: snapshot save expects one argument")
        return 128
    kept = ("revision", "count", "size", "release", "db")
    shell.store(shell.path(path), json.dumps({name: found.get(name) for name in kept}))
    shell.sleep(40 * MILLISECOND)
    stamp = f'"ts":"{_stamp(shell)}","caller":"snapshot/v3_snapshot.go'
    shell.complain(
        f'{{"level":"info",{stamp}:65","msg":"created temporary db file","path":"{path}.part"}}\n'
        f'{{"level":"info",{stamp}:73","msg":"fetching snapshot","endpoint":"{client.places[0]}"}}\n'
        f'{{"level":"info",{stamp}:88","msg":"fetched snapshot","endpoint":"{client.places[0]}","size":'
        f'"{byte_count(found["size"])}","took":"now"}}\n{{"level":"info",{stamp}:97","msg":"saved","path":"{path}"}}'
    )
    shell.write(f"Snapshot saved at {path}\n")
    if _is_new(shell, found):
        shell.write(f"Server version {_storage(found)}\n")
    return 0


def _is_new(shell: Context, found: dict[str, Any]) -> bool:
    """Return whether the client is version 3.6, as in an etcd container. Nodes have version 3.5."""
    return str(found["release"]) >= "3.6" and not shell.is_machine


def _storage(found: dict[str, Any]) -> str:
    return str(found["release"]).rpartition(".")[0] + ".0"


def _stamp(shell: Context) -> str:
    return rfc3339(shell.wall + shell.now)


def _snapshot(client: Client, words: Argv) -> dict[str, Any] | None:
    path = words[0] if words else ""
    try:
        found = json.loads(str(client.shell.files[client.shell.path(path)]))
        return dict(found) if "revision" in found else None
    except (KeyError, ValueError, TypeError):
        client.shell.complain(f"Error: stat {path}: no such file or directory")
        return None


def describe(client: Client, words: Argv) -> int:
    """Run `snapshot status FILE`."""
    found = _snapshot(client, words)
    if found is None:
        return 1
    digest = hashlib.md5(json.dumps(found).encode()).hexdigest()[:8]
    row = [digest, str(found["revision"]), str(found["count"]), byte_count(found["size"])]
    heads = ["HASH", "REVISION", "TOTAL KEYS", "TOTAL SIZE"]
    if _is_new(client.shell, found):
        row.append(_storage(found))
        heads.append("VERSION")
    if client.form == "json":
        names = ("hash", "revision", "totalKey", "totalSize")
        values = (int(digest, 16), *(found[each] for each in ("revision", "count", "size")))
        client.shell.write(compact_json(dict(zip(names, values, strict=True))))
    else:
        client.shell.write(table(heads, [row], right=True) if client.form == "table" else ", ".join(row) + "\n")
    return 0


def restore(client: Client, words: Argv) -> int:
    """Run `snapshot restore FILE --data-dir DIRECTORY`, which creates the data directory of a new member."""
    shell, folder = client.shell, client.options.get("data-dir", "default.etcd")
    bump = client.options.get("bump-revision", "0")
    if not bump.isascii() or not bump.isdecimal():
        why = f'strconv.ParseUint: parsing "{bump}": invalid syntax'
        shell.complain(f'Error: invalid argument "{bump}" for "--bump-revision" flag: {why}')
        return 1
    if (int(bump) > 0) is not ("mark-compacted" in client.options):
        shell.complain("Error: --mark-compacted required if --revision-bump > 0")
        return 128
    found = _snapshot(client, words)
    if found is None:
        return 1
    found["bump"] = int(bump)
    found["members"] = len(set(re.findall(r"([^,=]+)=", client.options.get("initial-cluster", ""))))
    root = shell.path(folder).rstrip("/")
    if shell.files.names(root):
        shell.complain(f'Error: data-dir "{folder}" not empty or could not be read')
        return 1
    for place in (f"{root}/member/snap", f"{root}/member/wal"):
        for end in range(1, place.count("/") + 1):
            above = "/".join(place.split("/")[: end + 1])
            if not shell.files.is_directory(above):
                shell.store(f"{above}/", "")
    shell.store(f"{root}/member/snap/db", json.dumps(found))
    shell.store(f"{root}/member/wal/0000000000000000-0000000000000000.wal", "")
    shell.complain(f'{{"level":"info","ts":"{_stamp(shell)}","caller":"snapshot/v3_snapshot.go:293","msg":"restored '
                   f'snapshot","path":"{words[0]}","data-dir":"{folder}"}}')  # fmt: skip
    return 0
