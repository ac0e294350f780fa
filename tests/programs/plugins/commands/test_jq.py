"""`jq` in containers and behind kubectl; the expected texts are those of Debian's jq 1.6."""

import json

import pytest

from k8slab.programs.kubectl.filters import filtered
from k8slab.programs.plugins.commands.unix.jq import interpreter, values


def _pod(name, app, phase, restarts):
    return {
        "metadata": {"name": name, "labels": {"app": app, "example.com/tier": "a"}},
        "spec": {"containers": [{"name": "c", "image": f"{app}:1.{restarts}"}]},
        "status": {"phase": phase, "containerStatuses": [{"restartCount": restarts}]},
    }


PODS = [_pod("web-1", "web", "Running", 0), _pod("web-2", "web", "Pending", 1), _pod("db-0", "db", "Running", 2)]
LIST = json.dumps({"kind": "List", "items": PODS}, indent=4) + "\n"
SECRET = '{"data":{"password":"czNjcmV0","user":"YWRtaW4="},"a":1,"s":"x","b":[1,2],"n":null}\n'


def jq(text, *words):
    return filtered(text, [["jq", *words]])


@pytest.mark.parametrize(
    ("words", "wanted"),
    [
        (["-r", ".items[].metadata.name"], "web-1\nweb-2\ndb-0\n"),
        (["-r", '.items[] | select(.status.phase=="Running") | .metadata.name'], "web-1\ndb-0\n"),
        ([".items | length"], "3\n"),
        (
            [".items[0].spec"],
            '{\n  "containers": [\n    {\n      "name": "c",\n      "image": "web:1.0"\n    }\n  ]\n}\n',
        ),
        (
            ["-r", '.items[] | "\\(.metadata.name): \\(.status.phase)"'],
            "web-1: Running\nweb-2: Pending\ndb-0: Running\n",
        ),
        (
            ["-r", ".items[:2][] | [.metadata.name, .status.containerStatuses[0].restartCount] | @tsv"],
            "web-1\t0\nweb-2\t1\n",
        ),
        (["-r", ".items[2] | [.metadata.name, .spec.nodeName, true] | @csv"], '"db-0",,true\n'),
        (
            ["-c", ".items | group_by(.metadata.labels.app) | map({app: .[0].metadata.labels.app, n: length})"],
            '[{"app":"db","n":1},{"app":"web","n":2}]\n',
        ),
        (
            ["-r", '.items[0].metadata.labels["example.com/tier"], .items[0].metadata.labels."example.com/tier"'],
            "a\na\n",
        ),
        (["-r", '.items | sort_by(.metadata.name) | map(.metadata.name) | join(",")'], "db-0,web-1,web-2\n"),
        (["-c", '.items[0] | keys, (.spec.nodeName // "none")'], '["metadata","spec","status"]\n"none"\n'),
        (["-r", "--arg", "n", "web-2", ".items[] | select(.metadata.name==$n) | .status.phase"], "Pending\n"),
        (["-c", '[.items[].metadata.name | if test("^web") then 1 else 0 end] | add, unique'], "2\n[0,1]\n"),
        (["-c", '[.items[] | .metadata.name | split("-")[1] | tonumber] | map(. * 2 + 1)'], "[3,5,1]\n"),
        (
            ["-c", "del(.items[0,1]) | .items[0].metadata.labels |= keys | .items[0].metadata"],
            '{"name":"db-0","labels":["app","example.com/tier"]}\n',
        ),
        (["-c", ".. | .image? // empty"], '"web:1.0"\n"web:1.1"\n"db:1.2"\n'),
        (["-c", "-s", "length, .[0].kind"], '1\n"List"\n'),
        (["-n", "-c", "[1, 2.50, 1e3, 1e20, 0.00001, 10/4, 5%3, -1]"], "[1,2.5,1000,1e+20,1e-05,2.5,2,-1]\n"),
    ],
)
def test_what_is_asked_of_lists(words, wanted):
    assert jq(LIST, *words) == (wanted, "", 0)


def test_secrets_are_decoded():
    assert (
        jq(SECRET, "-r", '.data | to_entries[] | "\\(.key)=\\(.value | @base64d)"')[0]
        == "password=s3cret\nuser=admin\n"
    )


@pytest.mark.parametrize(
    ("program", "complaint", "code"),
    [
        (".a[]", "jq: error (at <stdin>:1): Cannot iterate over number (1)", 5),
        (".n[]", "jq: error (at <stdin>:1): Cannot iterate over null (null)", 5),
        (".b.x", 'jq: error (at <stdin>:1): Cannot index array with string "x"', 5),
        (".a + .s", 'jq: error (at <stdin>:1): number (1) and string ("x") cannot be added', 5),
        ('.a | test("x")', "jq: error (at <stdin>:1): number (1) cannot be matched, as it is not a string", 5),
        (".data | tonumber", 'jq: error (at <stdin>:1): object ({"password"...) cannot be parsed as a number', 5),
        ("foo", "jq: error: foo/0 is not defined at <top-level>, line 1:\nfoo\njq: 1 compile error", 3),
    ],
)
def test_what_cannot_be_done(program, complaint, code):
    assert jq(SECRET, program) == ("", complaint + "\n", code)


@pytest.mark.parametrize(
    ("text", "complaint"),
    [
        ("No resources found\n", "Invalid numeric literal at line 1, column 3"),
        ("apiVersion: v1\nkind: Pod\n", "Invalid numeric literal at line 1, column 11"),
        ('{"a":\n', "Unfinished JSON term at EOF at line 2, column 0"),
        ('{"a" 1}\n', "Expected separator between values at line 1, column 7"),
    ],
)
def test_input_that_is_no_json(text, complaint):
    assert jq(text, ".") == ("", f"parse error: {complaint}\n", 4)


def test_exit_status():
    assert [jq(SECRET, "-e", program)[2] for program in (".a", ".zz", "empty")] == [0, 1, 4]


def test_work_without_end_is_refused(monkeypatch):
    monkeypatch.setattr(interpreter, "MAX_STEPS", 10_000)
    monkeypatch.setattr(values, "MAX_PIECES", 10_000)
    for program, end, said in (
        ("[.,.]", ".", "more text"),
        ("(.,.)", ".", "computation limit"),
        ("[.,.]", "sort", "compare"),
    ):
        _, complaint, code = jq("1", "[" + " | ".join([program] * 40) + f" | {end}]")
        assert code == 5
        assert said in complaint


def test_lists_of_large_clusters():
    assert jq(json.dumps({"items": PODS * 3000}), ".items | length") == ("9000\n", "", 0)
