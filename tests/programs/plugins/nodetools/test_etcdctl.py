"""`etcdctl` says what the real one says: the answers are those of etcd 3.4 from Debian, asked in this order."""

from __future__ import annotations

import pytest

from k8slab import Lab

COMPACTED = "etcdserver: mvcc: required revision has been compacted"
DIALOGUE = [
    ("put foo bar", 0, "OK\n"),
    ("put foo bar2", 0, "OK\n"),
    ("put foo2 baz", 0, "OK\n"),
    ("get foo --rev=2", 0, "foo\nbar\n"),
    ("get --prefix foo --keys-only", 0, "foo\n\nfoo2\n\n"),
    ("get --prefix foo --order=DESCEND", 0, "foo2\nbaz\nfoo\nbar2\n"),
    ("get --prefix foo --limit=1", 0, "foo\nbar2\n"),
    ("get foo foo2 --print-value-only", 0, "bar2\n"),
    ("get foo -w fields | tail -8", 0, '"Key" : "foo"\n"CreateRevision" : 2\n"ModRevision" : 3\n"Version" : 2\n'
                                       '"Value" : "bar2"\n"Lease" : 0\n"More" : false\n"Count" : 1\n'),
    ("get", 128, ""),
    ("del --prefix foo", 0, "2\n"),
    ("del foo", 0, "0\n"),
    ("put a 1", 0, "OK\n"),
    ("put a 2 --prev-kv", 0, "OK\na\n1\n"),
    ('txn <<< \'value("a") = "2"\n\nput a 3\nget a\ndel b\n\nput a 4\n\'', 0, "SUCCESS\n\nOK\n\na\n3\n\n0\n"),
    ('txn <<< \'mod("a") < "1"\n\nput a 5\n\nget a\n\'', 0, "FAILURE\n\na\n3\n"),
    ("watch --prefix f --rev=3", 124, "PUT\nfoo\nbar2\nPUT\nfoo2\nbaz\nDELETE\nfoo\n\nDELETE\nfoo2\n\n"),
    ("compact 5", 0, "compacted revision 5\n"),
    ("compact 5", 1, COMPACTED),
    ("compact 5000", 1, "etcdserver: mvcc: required revision is a future revision"),
    ("get foo --rev=2", 1, COMPACTED),
    ("alarm list", 0, ""),
    ("lease list", 0, "found 0 leases\n"),
    ("put b 1 --lease=123", 1, "etcdserver: requested lease not found"),
    ("put b '' && etcdctl get b", 0, "OK\nb\n\n"),
    ("lock door echo in", 0, "in\n"),
    ("user list", 0, ""),
    ("endpoint hashkv | grep -c ' '", 0, "1\n"),
    ("member remove 8e9e05c52164694d", 1, "membership changes are simulated only"),
    ("nonsense", 1, 'unknown command "nonsense" for "etcdctl"'),
    ("get foo --prefx", 1, "Error: unknown flag: --prefx"),
    ("get foo --rev=x", 1, 'invalid argument "x" for "--rev" flag: strconv.ParseInt: parsing "x": invalid syntax'),
    ("get foo -i", 1, "Error: unknown shorthand flag: 'i' in -i"),
    ("get foo -w", 1, "Error: flag needs an argument: 'w' in -w"),
    ("get foo -w tabel", 4, "Error: unsupported output format"),
    ("snapshot save /tmp/a.db -w table", 0, "Snapshot saved at /tmp/a.db\nServer version 3.6.0\n"),
    ("get foo -w table", 4, "Error: table not supported as output format"),
    ("get foo --prefix --from-key", 128, "cannot be set at the same time"),
    ("get foo --order=UP", 4, "Error: bad sort order UP"),
    ("compact abc", 1, 'Error: strconv.ParseInt: parsing "abc": invalid syntax'),
    ("move-leader zz", 128, 'strconv.ParseUint: parsing "zz": invalid syntax'),
    ("move-leader 123", 1, "Error: etcdserver: bad leader transferee"),
    ("put -- -k -v", 0, "OK\n"),
    ("get --hex -- -k", 0, "\\x2d\\x6b\n\\x2d\\x76\n"),
    ("del '' --from-key", 0, "3\n"),
    ("memb list | wc -l", 0, "1\n"),
    ("lease time 123", 0, "lease 0000000000000123 already expired\n"),
    ("put x1 1", 0, "OK\n"),
    ("put x2 3", 0, "OK\n"),
    ("put x3 2", 0, "OK\n"),
    ("get x2 --from-key --keys-only", 0, "x2\n\nx3\n\n"),
    ("get x --prefix --sort-by=VALUE --order=DESCEND --limit=2", 0, "x2\n3\nx3\n2\n"),
    ("put x1 --ignore-value", 0, "OK\n"),
    ("put nokey --ignore-value", 1, "Error: etcdserver: key not found"),
    ('txn <<< \'value("x1") != "2"\n\nput x1 4\nput y 5\n\n\'', 0, "SUCCESS\n\nOK\n\nOK\n"),
    ("get '' --prefix -w fields | grep -c 'ModRevision. : 18'", 0, "2\n"),  # a transaction has one revision
    ("txn <<< 'garbage\n\n'", 3, "Error: malformed comparison: garbage"),
    ("txn <<< '\nfoo q 1\n\n'", 3, "Error: invalid txn request: foo q 1"),
    ("txn <<< '\nput q 1\nput q 2\n\n'", 1, "etcdserver: duplicate key given in txn request"),
    ("txn -i <<< '\nget y\n\n'", 0, "compares:\nsuccess requests (get, put, del):\nfailure requests (get, put, del):\n"
                                     "SUCCESS\n\ny\n5\n"),
    ("watch x1 --rev=18 --prev-kv -- echo seen", 124, "PUT\nx1\n1\nx1\n4\nseen\n"),
    ("watch foo --rev=2", 5, "Error: watch is canceled by the server"),
    ("get x --prefix --limit=1 -w json | cut -d, -f5-", 0,
     '"kvs":[{"key":"eDE=","create_revision":14,"mod_revision":18,"version":3,"value":"NA=="}],"more":true,"count":3}\n'),
    ("get --help | grep -c consistency", 0, "1\n"),
]  # fmt: skip


@pytest.fixture(scope="module")
def lab():
    lab = Lab(workers=1)
    lab.kubectl("run store --image=quay.io/coreos/etcd:v3.6.6", echo=False)
    lab.run("20s")
    return lab


def test_a_dialogue_with_a_store(lab):
    for command, code, said in DIALOGUE:
        answer = lab.kubectl(["exec", "store", "--", "bash", "-c", f"timeout 2 etcdctl {command}"], echo=False)
        assert answer.exit_code == code, command
        if code in (0, 124):
            assert answer.stdout == said, command
        else:
            assert said in answer.stderr, command


def test_an_endpoint_with_no_number_as_its_port_does_not_answer(lab):
    answer = lab.kubectl("exec store -- etcdctl --endpoints=127.0.0.1:door get a", echo=False)
    assert answer.exit_code == 1
    assert "dial tcp: lookup tcp/door: unknown port" in answer.stderr
    assert "Error: context deadline exceeded" in answer.stderr
