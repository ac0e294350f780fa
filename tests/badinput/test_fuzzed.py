"""The kinds of input that crashed a reader under ``tools/fuzz.py``: each gets a clear error."""

from __future__ import annotations

import hashlib
import json

import pytest

from k8slab import Lab
from k8slab.engine.cluster.persistence.formats import FormatError
from k8slab.engine.cluster.persistence.packing import pack, unpack
from k8slab.engine.serve.protobuf import decode
from k8slab.errors import ApiError
from k8slab.programs.shell import syntax, words
from tests.engine.serve.go_encoding import body, message

NESTED = ["( ", "$( ", '"$( ', "{ ", "${a:-", "! ", "time ", "if ", "while ", "f() ", "coproc ", "cat <( ", "${a["]


@pytest.mark.parametrize("text", [*(part * 500 for part in NESTED), "[[ " + "( " * 500, "$((" * 500 + "))" * 500])
def test_deeply_nested_scripts_are_syntax_errors(text):
    with pytest.raises(syntax.ShellSyntaxError, match="nested too deeply"):
        syntax.parse(text, syntax.BASH)


def test_a_container_reports_a_deeply_nested_script_and_runs_a_usual_one():
    lab = Lab(workers=1)
    for name, depth in (("usual", 20), ("deep", 500)):
        container = {"name": "c", "image": "busybox", "command": ["sh", "-c", "( " * depth + "echo hi" + " )" * depth]}
        spec = {"containers": [container], "restartPolicy": "Never"}
        lab.apply({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name}, "spec": spec}, echo=False)
    lab.run("20s")
    assert lab.kubectl("logs usual", echo=False).stdout == "hi\n"
    assert "nested too deeply" in lab.kubectl("logs deep", echo=False).stdout
    assert lab.get("pod/deep").status.containerStatuses[0].state.terminated.exitCode == 2


def test_nested_bad_substitutions_are_each_read_once(monkeypatch):
    calls, read = [], words.Words._parameter
    monkeypatch.setattr(words.Words, "_parameter", lambda self, quoted: calls.append(self.at) or read(self, quoted))
    syntax.parse("echo " + "${a[x} " * 12, syntax.BASH)
    assert len(calls) == 12


def test_an_arithmetic_for_loop_with_one_closing_parenthesis():
    with pytest.raises(syntax.ShellSyntaxError, match="bad for loop variable"):
        syntax.parse("for ((i=0; i<3; i++) ; do :; done", syntax.BASH)


def _within(*numbers: int, value: bytes) -> bytes:
    for number in reversed(numbers):
        value = message((number, value))
    return value


@pytest.mark.parametrize(
    "data",
    [
        body("v1", "Pod", _within(1, 17, 7, 1, value=b"[" * 5000)),
        body("apps/v1", "ControllerRevision", _within(2, 1, value=b"[" * 5000)),
    ],
    ids=["fieldsV1", "RawExtension"],
)
def test_malformed_protobuf_is_a_bad_request(data):
    with pytest.raises(ApiError, match="couldn't read the protobuf message") as raised:
        decode(data)
    assert raised.value.code == 400


@pytest.fixture(scope="module")
def saved(tmp_path_factory):
    lab, path = Lab(workers=1), tmp_path_factory.mktemp("saved") / "lab.k8slab"
    lab.kubectl("run web --image nginx", echo=False)
    lab.run("5s")
    lab.save(path)
    return path.read_text()


def _changed(saved: str, path, kind: str, field: str, value, replay: bool = False):
    """Write the lab with one field changed (`...` deletes it), and with a checksum that matches."""
    head, *journal, state = map(json.loads, saved.splitlines())
    records = list(unpack(state["records"]))
    head["simulation"] *= replay

    def change(candidates):
        found = next((one for one in candidates if one["kind"] == kind), {field: None})
        found.pop(field) if value is ... else found.update({field: value})

    change(records)
    state["records"] = pack(json.dumps(record).encode() for record in records)
    change([*journal, state])
    text = "\n".join(map(json.dumps, [*journal, state]))
    head["sha256"] = hashlib.sha256(text.encode()).hexdigest()
    change([head])
    path.write_text(f"{json.dumps(head)}\n{text}")
    return path


@pytest.mark.parametrize(
    ("kind", "field", "value"),
    [
        *(("lab", field, ...) for field in ("lines", "sha256", "simulation")),
        ("lab", "lines", []),
        ("state", "records", ...),
        ("cluster", "setup", "x"),
        ("cluster", "calendar", [[]]),
        ("cluster", "epoch", 10**30),
        ("keys", "authority", "x"),
        ("keys", "ends", 10**30),
        ("write", "revision", {}),
        ("write", "key", ...),
        ("renewal", "period", "x"),
        ("disk", "machine", 1.5),
        ("faults", "failed", [[]]),
        ("machine", "images", 1.5),
        ("machine", "name", ...),
    ],
)
def test_a_saved_lab_with_an_invalid_value_is_damaged(saved, tmp_path, kind, field, value):
    with pytest.raises(FormatError, match=r"bad\.k8slab is damaged"):
        Lab.load(_changed(saved, tmp_path / "bad.k8slab", kind, field, value))


def test_an_endless_journal_is_not_replayed(saved, tmp_path):
    path = _changed(saved, tmp_path / "bad.k8slab", "advance", "until", 10**30, replay=True)
    assert Lab.load(path).get("pod/web").status.phase == "Running"
    # Format 1 is a journal alone, so there is no state to open.
    path.write_text("\n".join(path.read_text().splitlines()[1:-1]))
    with pytest.raises(FormatError, match="more than 100 years"):
        Lab.load(path)
