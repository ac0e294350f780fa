"""Filters behind `|`, and what is no filter."""

from __future__ import annotations

import pytest

from k8slab.programs.kubectl.filters import commands, filtered

TEXT = "NAME   READY\nweb-1  1/1\nweb-2  0/1\ndb-0   1/1\ndb-0   1/1\n"


@pytest.mark.parametrize(
    ("pipe", "wanted", "code"),
    [
        ("grep web", "web-1  1/1\nweb-2  0/1\n", 0),
        ("grep -v web", "NAME   READY\ndb-0   1/1\ndb-0   1/1\n", 0),
        ("grep -ic WEB", "2\n", 0),
        ("grep nosuch", "", 1),
        ("grep -F 0/1", "web-2  0/1\n", 0),
        ("grep 'db\\|web-2'", "web-2  0/1\ndb-0   1/1\ndb-0   1/1\n", 0),
        ("head -2", "NAME   READY\nweb-1  1/1\n", 0),
        ("tail -n 1", "db-0   1/1\n", 0),
        ("tail -n +5", "db-0   1/1\n", 0),
        ("tail -n +2 | sort -u", "db-0   1/1\nweb-1  1/1\nweb-2  0/1\n", 0),
        ("sort -rk2 | head -n 1", "web-1  1/1\n", 0),
        ("uniq -c | tail -1", "      2 db-0   1/1\n", 0),
        ("wc -l", "5\n", 0),
        ("grep -A 1 web-1", "web-1  1/1\nweb-2  0/1\n", 0),
        ("awk 'NR>1 {print $1}' | sort | uniq -c | head -1", "      2 db-0\n", 0),
        ("head -1 | tr A-Z a-z | base64", "bmFtZSAgIHJlYWR5Cg==\n", 0),
    ],
)
def test_filters(pipe: str, wanted: str, code: int) -> None:
    out, _, found = filtered(TEXT, commands(f"get pods | {pipe}")[1:])
    assert (out, found) == (wanted, code)


def test_only_a_bare_bar_is_a_pipe() -> None:
    assert commands("get pods -o jsonpath='{.a|b}'") == [["get", "pods", "-o", "jsonpath={.a|b}"]]
    assert commands("get pods -l a=b|grep x") == [["get", "pods", "-l", "a=b"], ["grep", "x"]]


def test_backslashes_between_double_quotes_are_those_of_a_shell() -> None:
    assert commands(r'exec p -- sh -c "echo \$HOME \\ \" \n"') == [
        ["exec", "p", "--", "sh", "-c", r'echo $HOME \ " \n']
    ]
    assert commands(r"exec p -- sh -c 'echo \$HOME' \$x") == [["exec", "p", "--", "sh", "-c", r"echo \$HOME", "$x"]]


def test_a_pipe_of_a_command(kubectl) -> None:
    assert kubectl("get namespaces -o name | grep system").stdout == "namespace/kube-system\n"
    assert kubectl("get namespaces -o name | grep -Q x").stderr.startswith("grep: ")
    refused = kubectl("get pods | kill 1")
    assert (refused.exit_code, refused.stdout) == (1, "")
    assert refused.stderr.startswith("error: kill: not supported after kubectl, because there is no shell here")
    assert "redirection" in kubectl("get pods | sort > file").stderr
    assert kubectl("get nosuch | wc -l").stderr == 'error: the server doesn\'t have a resource type "nosuch"\n'


def test_a_command_is_a_text(kubectl) -> None:
    assert kubectl(None).stderr == "error: a command must be a string such as 'get pods', not NoneType\n"
