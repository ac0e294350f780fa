"""MySQL replication, in which replicas copy the changed databases from their source, and xtrabackup, which clones them.

A replica stores its source's address in its data directory, like MySQL's master.info. Replication starts with the
server and runs until it is stopped.
"""

from __future__ import annotations

import json
import re
from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

from k8slab.base.sim.clock import SECOND
from k8slab.programs.plugins.apps.sql import followers
from k8slab.programs.plugins.apps.sql.mysql.accounts import ACCOUNTS, RIGHTS, rights
from k8slab.programs.plugins.apps.sql.mysql.privileges import holds
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.exchange import REFUSED
from k8slab.programs.runtime.options import no_effect

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.sql.mysql.server import Talk
    from k8slab.programs.runtime.context import Context

Argv = list[str]
Reply = dict[str, Any]
INFO = "/var/lib/mysql/master.info"
"""The file with the values of `OPTIONS`, one per line."""
RELAY = "/var/lib/mysql/mysql/relay.json"
"""The file with a replica's latest state of its source: name, log position and file checksums."""
REPLICAS = "/var/lib/mysql/mysql/replicas.json"
OPTIONS = {"host": "", "user": "root", "log_file": "", "log_pos": "", "password": "", "port": "3306",
           "connect_retry": "60", "auto_position": "0"}  # fmt: skip
STOPPED = "replica stopped"
"""The key of the "stopped" flag in the server's memory, so that a restart clears it."""
SOURCE = r"change\s+(?:master|replication\s+source)\s+to\b(.*)"
"""Matches the statement that makes a server a replica."""
SHARED = re.compile(r"/var/lib/mysql/(?:[^/]+/tables\.ibd|mysql/routines/.*|mysql/(?:accounts|rights)\.json)")
WAITING = "Waiting for master to send event"


def _worded(talk: Talk, text: str) -> str:
    """Adapt a message to the server's version: source/replica from MySQL 8 on, and master/slave before."""
    if talk.server.maria or talk.server.version.startswith("5."):
        return text
    for old, new in (("master", "source"), ("Master", "Source"), ("slave", "replica"), ("Slave", "Replica")):
        text = text.replace(old, new)
    return text


def _options(talk: Talk) -> dict[str, str]:
    return {**OPTIONS, **dict(zip(OPTIONS, talk.files.get(INFO, "").splitlines(), strict=False))}


def _follows(talk: Talk) -> bool:
    return INFO in talk.files and not talk.site.memory.get(STOPPED)


def _shared(talk: Talk) -> dict[str, str]:
    own = {path: str(text) for path, text in talk.files.items() if SHARED.fullmatch(path)}
    return {**own, RIGHTS: json.dumps(rights(talk))}


# -- between servers ------------------------------------------------------------------------------------------------


def follow(talk: Talk) -> tuple[str, int, str]:
    """Apply the source's changes. Return whether replication is running, and an error's number and message."""
    if not _follows(talk):
        return "No", 0, ""
    to, seen = _options(talk), json.loads(talk.files.get(RELAY, "{}"))
    own = {"name": talk.site.hostname, "port": int(talk.settings["port"]), "id": talk.settings["server_id"]}
    asked = {"user": to["user"], "password": to["password"], "local": False, "fetch": seen.get("marks", {}), **own}
    answer = followers.exchange(talk, to["host"], int(to["port"]), asked)
    reply: Reply = json.loads(answer.body) if answer.status == 200 else {"error": _unreached(talk, answer.status)}
    if "error" in reply:
        code, _, text = reply["error"]
        where = f"{_worded(talk, 'master')} '{to['user']}@{to['host']}:{to['port']}'"
        if talk.server.maria or talk.server.version.startswith("5."):
            said = f"error connecting to {where} - retry-time: {to['connect_retry']}  retries: 1  message: {text}"
        else:
            delay = f"with a delay of {to['connect_retry']} seconds between attempts"
            said = f"Error connecting to {where}. This was attempt 1/10, {delay}. Message: {text}"
        return "Connecting", code, said
    if "ended" in reply:
        running, code, said = reply["ended"]
        return running, code, said
    _take(talk, reply)
    return "Yes", 0, ""


def _unreached(talk: Talk, status: int) -> tuple[int, str, str]:
    to = _options(talk)
    if talk.site.ask is not None and not talk.site.ask(queries.Resolve(to["host"])).addresses:
        return 2005, "", f"Unknown MySQL server host '{to['host']}' (-2)"
    return (
        2003,
        "",
        f"Can't connect to MySQL server on '{to['host']}:{to['port']}' ({111 if status == REFUSED else 110})",
    )


def _take(talk: Talk, sent: Mapping[str, Any]) -> None:
    """Apply the changes that a source sent. The replica keeps its own accounts, including root."""
    for path, text in sent["files"].items():
        if path in (ACCOUNTS, RIGHTS):
            others = {name: each for name, each in json.loads(text).items() if name != "root"}
            text = json.dumps({**json.loads(talk.files.get(path, "{}")), **others})
        if talk.files.get(path) != text:
            talk.write(path, text)
    if (seen := json.dumps(sent["seen"])) != talk.files.get(RELAY):
        talk.write(RELAY, seen)


def _sent(talk: Talk, files: Mapping[str, str | None]) -> Reply:
    about = {"name": talk.site.hostname, "id": talk.settings["server_id"], "place": _binlog_position(talk)}
    return {"files": files, "seen": {**about, "marks": followers.marks(_shared(talk))}}


def given(talk: Talk) -> Reply:
    """Return a source's reply to a replica that requests changes."""
    newer = not talk.server.maria and not talk.server.version.startswith("5.")
    if talk.asked["id"] == talk.settings["server_id"]:
        said = (
            "Fatal error: The slave I/O thread stops because master and slave have equal MySQL server ids; these ids "
            "must be different for replication to work (or the --replicate-same-server-id option must be used on slave "
            "but this does not always make sense; please check the manual before using it)."
        )
        said = said.replace("MySQL", "MariaDB") if talk.server.maria else _worded(talk, said)
        return {"ended": ["No", 13117 if newer else 1593, said]}
    if not holds(talk, "REPLICATION SLAVE") and not holds(talk, "REPLICATION REPLICA"):
        said = f"Access denied for user '{talk.asked['user']}'@'{talk.host}' (using password: YES) (Errno: 1045)"
        command = "Source command COM_REGISTER_REPLICA" if newer else "Master command COM_REGISTER_SLAVE"
        return {"ended": ["Connecting", 13120 if newer else 1597, f"{command} failed: {said}"]}
    if talk.settings["log_bin"] == "OFF":
        said = "Got fatal error 1236 from master when reading data from binary log: 'Binary log is not open'"
        return {"ended": ["No", 13114 if newer else 1236, _worded(talk, said)]}
    followers.note(talk, REPLICAS, talk.asked["name"], talk.asked["port"])
    return _sent(talk, followers.lacking(_shared(talk), talk.asked["fetch"]))


def relayed(talk: Talk) -> Reply:
    """Apply changes pushed by the source, and return this replica's identity, or {} if it has another source."""
    sent, before = talk.asked["relay"], json.loads(talk.files.get(RELAY, "{}"))
    if not _follows(talk) or before.get("name") != sent["seen"]["name"]:
        return {}
    if sent["files"]:
        _take(talk, sent)
    return {"user": _options(talk)["user"], "id": talk.settings["server_id"], "uuid": talk.settings["server_uuid"]}


def replicas(talk: Talk, changes: Mapping[str, str | None] = {}) -> list[Reply]:
    """Push changes to this server's replicas, and return those that are still replicating."""
    found = []
    for address, port in followers.known(talk, REPLICAS):
        answer = followers.exchange(talk, address, port, {"relay": _sent(talk, changes)})
        if answer.status == 200 and "uuid" in (reply := json.loads(answer.body)):
            found.append({**reply, "address": address, "port": port})
    return found


def threads(talk: Talk) -> list[list[Any]]:
    """Return the replication threads for the process list."""
    sent = _worded(talk, "Master has sent all binlog to slave; waiting for more updates")
    uptime = max(talk.site.wall - talk.site.started, 0) // SECOND
    rows = [(each["user"], f"{each['address']}:44876", "Binlog Dump", sent) for each in replicas(talk)]
    rows += [("system user", "", "Connect", _worded(talk, WAITING))] * _follows(talk)
    return [[6 + at, user, host, None, what, uptime, state, None] for at, (user, host, what, state) in enumerate(rows)]


# -- statements -----------------------------------------------------------------------------------------------------


def _halted(talk: Talk, code: int, text: str) -> None:
    """Raise Refusal if replication is running, for operations that need it stopped."""
    from k8slab.programs.plugins.apps.sql.mysql.server import Refusal

    if _follows(talk) and talk.server.maria:
        said = "This operation cannot be performed as you have a running slave ''; run STOP SLAVE '' first"
        raise Refusal(1198, "HY000", said)
    if _follows(talk):
        raise Refusal(
            code, "HY000", "This operation cannot be performed with " + text.format(_worded(talk, "slave").upper())
        )


def change(talk: Talk, found: re.Match[str]) -> Reply:
    """Handle `CHANGE MASTER TO ...`. Options that it omits keep their values."""
    from k8slab.programs.plugins.apps.sql.mysql.server import Refusal

    _halted(talk, 3021, "a running replica io thread; run STOP {} IO_THREAD FOR CHANNEL '' first.")
    pairs = re.findall(r"(?:master|source)_(\w+)\s*=\s*('[^'\n]*'|\"[^\"\n]*\"|\w+)", found[1], re.IGNORECASE)
    told = {**_options(talk), **{name.lower(): value.strip("'\"") for name, value in pairs}}
    told["port"] = told["port"] if told["port"].isdecimal() else OPTIONS["port"]
    if told["auto_position"] == "1" and talk.settings.get("gtid_mode") == "OFF":
        what = "CHANGE MASTER TO MASTER" if talk.server.version < "8" else "CHANGE REPLICATION SOURCE TO SOURCE"
        raise Refusal(1777, "HY000", f"{what}_AUTO_POSITION = 1 cannot be executed because @@GLOBAL.GTID_MODE = OFF.")
    talk.write(INFO, "".join(f"{told[name]}\n" for name in OPTIONS))
    talk.site.memory[STOPPED] = True
    return {"changed": 0, "verb": "change"}


def switch(talk: Talk, found: re.Match[str]) -> Reply:
    """Handle `START SLAVE`, `STOP SLAVE` and `RESET SLAVE [ALL]`."""
    from k8slab.programs.plugins.apps.sql.mysql.server import Refusal

    verb = found[1].lower()
    if verb == "start" and INFO not in talk.files:
        how = "CHANGE MASTER TO" if _worded(talk, "slave") == "slave" else "CHANGE REPLICATION SOURCE TO"
        raise Refusal(
            1200, "HY000", _worded(talk, f"The server is not configured as slave; fix in config file or with {how}")
        )
    if verb == "reset":
        _halted(talk, 3081, "running replication threads; run STOP {} FOR CHANNEL '' first")
    if verb == "reset" and "all" in found[2].lower():
        talk.write(INFO, None)
    talk.site.memory[STOPPED] = verb != "start"
    follow(talk)
    return {"changed": 0, "verb": "set"}


def hosts(talk: Talk, found: re.Match[str]) -> Reply:
    """Handle `SHOW SLAVE HOSTS` and `SHOW REPLICAS`."""
    from k8slab.programs.plugins.apps.sql.mysql.server import table

    newer = "replicas" in found[0].lower()
    heads = "Server_Id Host Port Source_Id Replica_UUID" if newer else "Server_id Host Port Master_id Slave_UUID"
    width = 4 if talk.server.maria else 5
    rows = [[each["id"], "", each["port"], talk.settings["server_id"], each["uuid"]][:width] for each in replicas(talk)]
    return table(heads.split()[:width], rows)


def status(talk: Talk, found: re.Match[str]) -> Reply:
    """Handle `SHOW SLAVE STATUS`."""
    if INFO not in talk.files:
        return {"columns": ["Slave_IO_State"], "rows": []}
    running, code, error = follow(talk)
    to, seen, applies = _options(talk), json.loads(talk.files.get(RELAY, "{}")), _follows(talk)
    log, place, done = seen.get("place") or (to["log_file"], to["log_pos"] or 4, "")
    state = {"Yes": WAITING, "Connecting": "Connecting to master"}.get(running, "")
    row = {
        "Slave_IO_State": _worded(talk, state), "Master_Host": to["host"], "Master_User": to["user"],
        "Master_Port": to["port"], "Connect_Retry": to["connect_retry"], "Master_Log_File": log,
        "Read_Master_Log_Pos": place, "Relay_Log_File": f"{talk.site.hostname}-relay-bin.000002",
        "Relay_Log_Pos": 320, "Relay_Master_Log_File": log, "Slave_IO_Running": running,
        "Slave_SQL_Running": "Yes" if applies else "No", "Last_Errno": 0, "Last_Error": "", "Skip_Counter": 0,
        "Exec_Master_Log_Pos": place, "Seconds_Behind_Master": 0 if running == "Yes" else "NULL",
        "Last_IO_Errno": code, "Last_IO_Error": error, "Last_SQL_Errno": 0, "Last_SQL_Error": "",
        "Master_Server_Id": seen.get("id", 0), "SQL_Delay": 0,
        "Slave_SQL_Running_State": _worded(talk, "Slave has read all relay log; waiting for more updates") * applies,
    }  # fmt: skip
    if not talk.server.maria:
        row |= {"Retrieved_Gtid_Set": done, "Executed_Gtid_Set": done, "Auto_Position": to["auto_position"]}
    if "replica" in found[0].lower() and not talk.server.maria:  # SHOW REPLICA STATUS uses the newer column names
        row = {name.replace("Master", "Source").replace("Slave", "Replica"): value for name, value in row.items()}
    return {"columns": [*row], "rows": [[str(value) for value in row.values()]], "numeric": [False] * len(row)}


def _binlog_position(talk: Talk) -> tuple[str, int, str]:
    """Return the binary log's file name and position, and the executed GTID set."""
    newer = not talk.server.maria and not talk.server.version.startswith("5.")
    settings, written = talk.settings, sum(map(len, _shared(talk).values()))
    name = settings.get("log_bin_basename", "").rpartition("/")[2]
    done = f"{settings['server_uuid']}:1-{5 + written // 100}" if settings.get("gtid_mode") == "ON" else ""
    return f"{name}.00000{2 if newer else 3}", (157 if newer else 154) + written, done


def logs(talk: Talk, found: re.Match[str]) -> dict[str, Any]:
    """Handle `SHOW MASTER STATUS` and `SHOW BINARY LOGS`, which describe the binary log that replicas read."""
    from k8slab.programs.plugins.apps.sql.mysql.server import Refusal, table

    maria, version = talk.server.maria, [int(part) for part in re.findall(r"\d+", talk.server.version)[:2]]
    newer = not maria and version >= [8, 0]
    if "master" in found[1].lower() and newer and version >= [8, 4]:
        said = (
            "You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for "
            f"the right syntax to use near '{found[0][5:].strip()}' at line 1"
        )
        raise Refusal(1064, "42000", said)
    *row, done = _binlog_position(talk)
    off = talk.settings["log_bin"] == "OFF"
    if found[2].lower() == "logs" and off:
        raise Refusal(1381, "HY000", "You are not using binary logging")
    if found[2].lower() == "logs":
        return table(["Log_name", "File_size", *["Encrypted"] * newer], [[*row, *["No"] * newer]])
    columns = ["File", "Position", "Binlog_Do_DB", "Binlog_Ignore_DB", *["Executed_Gtid_Set"] * (not maria)]
    return table(columns, [] if off else [[*row, "", "", *[done] * (not maria)]])


def xbstream(shell: Context, argv: Argv) -> int:
    """Run `xbstream -x -C DIRECTORY`, which extracts a backup streamed from another server."""
    folder = shell.path(argv[argv.index("-C") + 1] if "-C" in argv[:-1] else ".").rstrip("/")
    shell.slurp()
    shell.sleep(2 * SECOND)
    shell.store(f"{folder}/xtrabackup_binlog_info", "mysql-bin.000002\t154\n")
    shell.store(f"{folder}/xtrabackup_checkpoints", "backup_type = full-backuped\n")
    return 0


def xtrabackup(shell: Context, argv: Argv) -> int:
    """Run `xtrabackup --prepare --target-dir=DIRECTORY` or `xtrabackup --backup`."""
    shell.sleep(SECOND)
    shell.complain("xtrabackup version 2.4.4 based on MySQL server 5.7.13 Linux (x86_64) (revision id: df58cf2)")
    if "--backup" in argv and not any(word.startswith("--stream") for word in argv):
        return no_effect(shell, argv)
    shell.complain("completed OK!")
    return 0
