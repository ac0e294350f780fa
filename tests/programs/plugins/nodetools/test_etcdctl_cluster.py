"""`etcdctl` on a cluster of three masters: leases, locks, members and accounts, in the words of 3.6."""

from __future__ import annotations

import re

import pytest

from k8slab import Lab

PKI = "/etc/kubernetes/pki/etcd"
ETCDCTL = (
    f"etcdctl --cacert={PKI}/ca.crt --cert={PKI}/server.crt --key={PKI}/server.key --endpoints=https://127.0.0.1:2379"
)
PEER = "https://192.168.0.12:2380"


@pytest.fixture(scope="module")
def original():
    lab = Lab(workers=1, control_planes=3)
    lab.run("5s")
    return lab


@pytest.fixture
def ask(original):
    lab = original.fork()

    def command(text, seconds=0):
        wait = f"timeout {seconds} " if seconds else ""
        output = lab.node("control-plane-1").sh(f"{wait}{ETCDCTL} {text}", echo=False)
        return output.stdout + output.stderr

    command.lab = lab
    return command


def test_a_key_vanishes_with_its_lease(ask):
    lease = re.fullmatch(r"lease ([0-9a-f]{16}) granted with TTL\(20s\)\n", ask("lease grant 20"))[1]
    assert ask(f"put k v --lease={lease}") == "OK\n"
    assert re.search(
        r"granted with TTL\(20s\), remaining\(1\ds\), attached keys\(\[k\]\)", ask(f"lease timetolive {lease} --keys")
    )
    assert ask(f"lease keep-alive {lease}", seconds=30).count(f"lease {lease} keepalived with TTL(20)\n") == 5
    assert ask("get k --print-value-only") == "v\n"
    ask.lab.run("21s")
    assert ask("get k") == ""
    assert ask("lease list") == "found 0 leases\n"
    assert ask(f"lease timetolive {lease}") == f"lease {lease} already expired\n"
    assert ask(f"lease revoke {lease}") == "Error: failed to revoke lease (etcdserver: requested lease not found)\n"


def test_a_lock_is_held_by_one_at_a_time(ask):
    assert ask("lock backup", seconds=4).startswith("backup/")
    # Its owner is gone without a word: the lock is free when its lease expired.
    assert ask("lock backup echo mine", seconds=4) == ""
    ask.lab.run("12s")
    assert ask("lock backup echo mine") == "mine\n"
    assert ask("elect boss me", seconds=2).endswith("\nme\n")
    assert ask("elect -l boss", seconds=2).endswith("\nme\n")


def members(ask):
    return {line.split(", ")[3]: line.split(", ") for line in ask("member list").splitlines()}


def test_a_member_is_removed_and_taken_in_again(ask):
    third = members(ask)[PEER][0]
    assert ask(f"member promote {third}") == "Error: etcdserver: can only promote a learner member\n"
    assert ask(f"member add new --peer-urls={PEER}") == "Error: etcdserver: Peer URLs already exists\n"
    assert ask(f"member remove {third}").startswith(f"Member {third:>16} removed from cluster ")
    ask.lab.run("10s")
    assert len(members(ask)) == 2
    assert ask.lab.cluster.etcd.serving == {"control-plane-1", "control-plane-2"}
    answer = ask(f"member add control-plane-3 --peer-urls={PEER} --learner")
    assert 'ETCD_INITIAL_CLUSTER_STATE="existing"' in answer
    assert members(ask)[PEER][1:3] == ["unstarted", ""]
    ask.lab.run("30s")
    assert members(ask)[PEER][1::4] == ["started", "true"]
    ask(f"member promote {third}")
    assert members(ask)[PEER][5] == "false"
    ask.lab.fail_node("control-plane-1")
    ask.lab.run("5s")
    assert ask.lab.cluster.etcd.serving == {"control-plane-2", "control-plane-3"}


def test_what_would_stop_the_cluster_is_refused(ask):
    ids = {address: line[0] for address, line in members(ask).items()}
    ask.lab.faults.crash("etcd-3")
    ask.lab.run("2s")
    second = next(each for address, each in ids.items() if address.endswith("11:2380"))
    assert ask(f"member remove {second}") == "Error: etcdserver: unhealthy cluster\n"
    assert ask(f"member remove {ids[PEER]}").startswith("Member")  # who is down may go


@pytest.mark.parametrize(
    ("commands", "said"),
    [
        (["user add joe:secret", "role add r", "role grant-permission r read /a", "user grant-role joe r",
          "user get joe"], "User: joe\nRoles: r\n"),
        (["user add joe:secret", "user add joe:secret"], "Error: etcdserver: user name already exists\n"),
        (["role get nobody"], "Error: etcdserver: role name not found\n"),
        (["auth enable"], "Error: etcdserver: root user does not exist\n"),
        (["lease grant"], "Error: lease grant command needs TTL argument\n"),
        (["member add x http://y"], "Error: too many arguments, did you mean --peer-urls=http://y\n"),
        (["endpoint hashkv --rev=99999999"], "required revision is a future revision"),
    ],
)  # fmt: skip
def test_words(ask, commands, said):
    answers = [ask(command) for command in commands]
    assert said in answers[-1]


def test_all_members_have_the_same_history(ask):
    rows = [line.split(", ") for line in ask("endpoint hashkv --cluster").splitlines()]
    assert len(rows) == 3
    assert len({tuple(row[1:]) for row in rows}) == 1
    assert ask("member").startswith("NAME:\n\tmember - Membership related commands\n")
