"""`etcdctl member`, `endpoint`, `alarm`, `defrag` and `move-leader`."""

from __future__ import annotations

import hashlib
from string import hexdigits
from typing import Any

from k8slab.base.sim.clock import MILLISECOND
from k8slab.programs.plugins.nodetools.etcd.client import LATE, Argv, Client, compact_json, header, table
from k8slab.programs.plugins.nodetools.etcd.output import header_fields
from k8slab.programs.runtime.numbers_text import byte_count, go_duration


def member_list(client: Client, words: Argv) -> int:
    """Run `member list`."""
    found = client.ask(client.places[0], "member_list")
    if found is None:
        return LATE
    members = found.get("members") or [{**found, "is_started": True}]
    rows = list(map(_member, members))
    head = {name: value for name, value in header(found).items() if name != "revision"}
    if client.form == "json":
        listed = [{"ID": each["id"], "name": row[2], "peerURLs": [row[3]], "clientURLs": [row[4]]}
                  for each, row in zip(members, rows, strict=True)]  # fmt: skip
        client.shell.write(compact_json({"header": head, "members": listed}))
    elif client.form == "fields":
        names = ("Name", "PeerURL", "ClientURL", "IsLearner")
        for each, row in zip(members, rows, strict=True):
            values = (*(f'"{cell}"' for cell in row[2:5]), row[5])
            told = "".join(f'"{name}" : {value}\n' for name, value in zip(names, values, strict=True))
            client.shell.write(header_fields({**found, "revision": 0}) + f'"ID" : {each["id"]}\n{told}\n')
    elif client.form == "table":
        heads = ("ID", "STATUS", "NAME", "PEER ADDRS", "CLIENT ADDRS", "IS LEARNER")
        client.shell.write(table(heads, rows, right=True))
    else:
        client.shell.write("".join(", ".join(row) + "\n" for row in rows))
    return 0


def _member(each: dict[str, Any]) -> list[str]:
    """Return a member's row. A member that was added but has not started has no name yet."""
    peer, learner = f"{each['address']}:2380", str(each.get("learner", False)).lower()
    if each["is_started"]:
        return [f"{each['id']:x}", "started", each["name"], peer, f"{each['address']}:2379", learner]
    return [f"{each['id']:x}", "unstarted", "", peer, "", learner]


def _hex(client: Client, words: Argv) -> str:
    """Parse the member ID argument. If it is missing or invalid, print an error and return ""."""
    if len(words) != 1:
        client.shell.complain("Error: member ID is not provided")
        return ""
    try:
        return f"{int(words[0], 16):x}"
    except ValueError:
        why = f'strconv.ParseUint: parsing "{words[0]}": invalid syntax'
        client.shell.complain(f"Error: bad member ID arg ({why}), expecting ID in Hex")
        return ""


def _change(client: Client, verb: str, told: str, **more: Any) -> int:
    """Request a membership change, and print etcd's confirmation."""
    found = client.ask(client.places[0], verb, **more)
    code = client.told(found)
    if found is None or code:
        return code
    if client.form == "json":
        client.shell.write(compact_json({"header": header(found)}))
    else:
        client.shell.write(f"Member {found['member']:>16} {told} cluster {found['cluster']:>16x}\n")
        client.shell.write(_next_steps(found) if verb == "member_add" else "")
    return 0


def _next_steps(found: dict[str, Any]) -> str:
    """Return the environment variables with which a new member must be started."""
    cluster = ",".join(f"{each['name']}={each['address']}:2380" for each in found["members"])
    return (
        f'\nETCD_NAME="{found["name_given"]}"\nETCD_INITIAL_CLUSTER="{cluster}"\n'
        f'ETCD_INITIAL_ADVERTISE_PEER_URLS="{found["peer"]}"\nETCD_INITIAL_CLUSTER_STATE="existing"\n'
    )


def add(client: Client, words: Argv) -> int:
    """Run `member add NAME --peer-urls=URL`, with `--learner`."""
    urls = client.options.get("peer-urls", "")
    wrong = "member name not provided" if not words else "" if urls else "member peer urls not provided"
    if len(words) > 1:
        meant = "".join(f", did you mean --peer-urls={word}" for word in words if word.lower().startswith("http"))
        wrong = f"too many arguments{meant}"
    if wrong:
        client.shell.complain(f"Error: {wrong}")
        return 128
    learner = "learner" in client.options
    return _change(client, "member_add", "added as learner to" if learner else "added to", name=words[0], peer=urls,
                   learner=learner)  # fmt: skip


def remove(client: Client, words: Argv) -> int:
    """Run `member remove ID`."""
    name = _hex(client, words)
    return _change(client, "member_remove", "removed from", id=name) if name else 128


def update(client: Client, words: Argv) -> int:
    """Run `member update ID --peer-urls=URL`."""
    name, urls = _hex(client, words), client.options.get("peer-urls", "")
    if name and not urls:
        client.shell.complain("Error: member peer urls not provided")
    return _change(client, "member_update", "updated in", id=name, peer=urls) if name and urls else 128


def promote(client: Client, words: Argv) -> int:
    """Run `member promote ID`, which makes a learner a voting member."""
    name = _hex(client, words)
    return _change(client, "member_promote", "promoted in", id=name) if name else 128


def hash_kv(client: Client, words: Argv) -> int:
    """Run `endpoint hashkv`. Members with the same data print the same hash."""
    answered, lost = _ask_endpoints(client, "hash", rev=client.options.get("rev", "0"))
    found = [each for each in answered if "refused" not in each]
    if client.form == "json":
        told = [{"header": header(each), "hash": each["hash"], "hash_revision": each["at"]} for each in found]
        listed = [{"Endpoint": each["endpoint"], "HashKV": one} for each, one in zip(found, told, strict=True)]
        client.shell.write(compact_json(listed))
    rows = [[each["endpoint"], str(each["hash"]), str(each["at"])] for each in found]
    if client.form == "table":
        client.shell.write(table(("ENDPOINT", "HASH", "HASH REVISION"), rows, right=True))
    elif client.form != "json":
        client.shell.write("".join(", ".join(row) + "\n" for row in rows))
    for place in lost:
        client.shell.complain(f"Failed to get the hash of endpoint {place} (context deadline exceeded)")
    for each in answered:
        client.told(each)
    return int(len(found) < len(answered) + len(lost))


def _ask_endpoints(client: Client, verb: str, **more: Any) -> tuple[list[dict[str, Any]], list[str]]:
    """Send a request to each endpoint.

    Return the responses, and the endpoints that did not respond. `--cluster` uses all members that the first endpoint
    knows.
    """
    places = client.places
    if "cluster" in client.options:
        first = client.ask(places[0], "status") or {}
        places = [f"{each['address']}:2379" for each in first.get("members", ())] or places
    answers = {place: client.ask(place, verb, **more) for place in places}
    return [found for found in answers.values() if found], [place for place, found in answers.items() if not found]


def health(client: Client, words: Argv) -> int:
    """Run `endpoint health`, which checks that each endpoint can commit a proposal."""
    found, lost = _ask_endpoints(client, "member_list")
    took = [
        f"{8 + int(hashlib.md5(each['endpoint'].encode()).hexdigest()[:6], 16) / 0xFFFFFF * 4:.6f}ms" for each in found
    ]
    if client.form == "json":
        rows = [
            {"endpoint": each["endpoint"], "health": True, "took": time} for each, time in zip(found, took, strict=True)
        ]
        client.shell.write(compact_json([*rows, *({"endpoint": place, "health": False} for place in lost)]))
    elif client.form == "table":
        cells = [[each["endpoint"], "true", time, ""] for each, time in zip(found, took, strict=True)]
        cells.extend([place, "false", "5.00s", "context deadline exceeded"] for place in lost)
        client.shell.write(table(("ENDPOINT", "HEALTH", "TOOK", "ERROR"), cells, right=True))
    else:
        for each, time in zip(found, took, strict=True):
            client.shell.write(f"{each['endpoint']} is healthy: successfully committed proposal: took = {time}\n")
        for place in lost:
            client.shell.complain(f"{place} is unhealthy: failed to commit proposal: context deadline exceeded")
    if lost:
        client.shell.complain("Error: unhealthy cluster")
    return int(bool(lost))


def status(client: Client, words: Argv) -> int:
    """Run `endpoint status`."""
    found, lost = _ask_endpoints(client, "status")
    if client.form == "json":
        client.shell.write(compact_json([{"Endpoint": each["endpoint"], "Status": {
            "header": header(each), "version": each["release"], "dbSize": each["size"], "leader": each["leader"],
            "raftIndex": _index(each), "raftTerm": each["term"], "raftAppliedIndex": each.get("applied", _index(each)),
            "dbSizeInUse": each.get("used", each["size"]), **_since_36(each)}} for each in found]))  # fmt: skip
    heads = ["ENDPOINT", "ID", "VERSION", "DB SIZE", "IS LEADER", "IS LEARNER", "RAFT TERM", "RAFT INDEX",
             "RAFT APPLIED INDEX", "ERRORS"]  # fmt: skip
    rows = list(map(_row, found))
    if rows and len(rows[0]) > len(heads):
        heads[3:4] = ["STORAGE VERSION", "DB SIZE", "IN USE", "PERCENTAGE NOT IN USE", "QUOTA"]
        heads.extend(["DOWNGRADE TARGET VERSION", "DOWNGRADE ENABLED"])
    if client.form == "table":
        client.shell.write(table(heads, rows, right=True))
    elif client.form == "fields":
        client.shell.write("".join(map(_status_fields, found)))
    elif client.form != "json":
        client.shell.write("".join(", ".join(row) + "\n" for row in rows))
    for place in lost:
        client.shell.complain(f"Failed to get the status of endpoint {place} (context deadline exceeded)")
    return int(bool(lost))


def _since_36(each: dict[str, Any]) -> dict[str, Any]:
    """Return the status fields that etcd 3.6 added, or {} for an older member."""
    if each["release"] < "3.6":
        return {}
    return {"storageVersion": each["release"].rpartition(".")[0] + ".0", "downgradeInfo": {}}


def _status_fields(each: dict[str, Any]) -> str:
    """Format a member's status in the `fields` format, with one field per line."""
    newer, index = _since_36(each), _index(each)
    told: dict[str, Any] = {"Version": f'"{each["release"]}"'}
    if newer:
        told["StorageVersion"] = f'"{newer["storageVersion"]}"'
    told |= {"DBSize": each["size"]} | ({"DBSizeInUse": each.get("used", each["size"])} if newer else {})
    told |= {"Leader": each["leader"], "IsLearner": "false", "RaftIndex": index, "RaftTerm": each["term"],
             "RaftAppliedIndex": each.get("applied", index), "Errors": f"[{' '.join(_errors(each))}]",
             "Endpoint": f'"{each["endpoint"]}"'}  # fmt: skip
    return header_fields(each) + "".join(f'"{name}" : {value}\n' for name, value in told.items()) + "\n"


def _errors(each: dict[str, Any]) -> list[str]:
    """Return a member's errors: a missing leader, and alarms."""
    errors = [] if each["leader"] else ["etcdserver: no leader"]
    return errors + [f"memberID:{alarm} alarm:NOSPACE " for alarm in each["alarms"]]


def _index(found: dict[str, Any]) -> int:
    return int(found.get("index", found["revision"] + 9))


def _row(each: dict[str, Any]) -> list[str]:
    size, index, leads = byte_count(each["size"]), _index(each), each["leader"] == each["id"]
    row = [each["endpoint"], f"{each['id']:x}", each["release"], size, str(leads).lower(), "false", str(each["term"]),
           str(index), str(each.get("applied", index)), ", ".join(_errors(each))]  # fmt: skip
    if each["release"] >= "3.6":
        used = each.get("used", each["size"])
        free = f"{100 - used * 100 // each['size']}%"
        row[3:4] = [each["release"].rpartition(".")[0] + ".0", size, byte_count(used), free, "0 B"]
        row.extend(["", "false"])
    return row


def alarm(client: Client, words: Argv) -> int:
    """Run `alarm list` or `alarm disarm`."""
    found = client.ask(client.places[0], "member_list")
    if found is None:
        return LATE
    if client.form == "json":
        alarms = [{"memberID": each, "alarm": 1} for each in found["alarms"]]
        client.shell.write(compact_json({"header": header(found), **({"alarms": alarms} if alarms else {})}))
    else:
        client.shell.write("".join(f"memberID:{each} alarm:NOSPACE \n" for each in found["alarms"]))
    if client.verb == "alarm disarm" and found["alarms"]:
        return client.told(client.ask(client.places[0], "disarm"))
    return 0


def defragment(client: Client, words: Argv) -> int:
    """Run `defrag` on each endpoint."""
    found, lost = _ask_endpoints(client, "defrag")
    for each in found:
        took = go_duration(MILLISECOND * (20 + each["size"] // 100_000))
        client.shell.write(f"Finished defragmenting etcd member[{each['endpoint']}]. took {took}\n")
    for place in lost:
        client.shell.complain(f"Failed to defragment etcd member[{place}] (context deadline exceeded)")
    return int(bool(lost))


def move_leader(client: Client, words: Argv) -> int:
    """Run `move-leader ID`, which asks the leader to transfer leadership to that member."""
    if len(words) != 1:
        client.shell.complain("Error: move-leader command needs 1 argument")
        return 128
    if not all(letter in hexdigits for letter in words[0]):
        client.shell.complain(f'Error: strconv.ParseUint: parsing "{words[0]}": invalid syntax')
        return 128
    answers = [client.ask(place, "status") for place in client.places]
    leader = next((each for each in answers if each and each["leader"] == each["id"]), None)
    if leader is None:
        client.shell.complain(f"Error: no leader endpoint given at [{' '.join(client.places)}]")
        return 128
    code = client.told(client.ask(leader["endpoint"], "move_leader", to=words[0]))
    if not code:
        client.shell.write(f"Leadership transferred from {leader['id']:x} to {words[0]}\n")
    return code
