"""No command passes control characters from its input to the terminal."""

import json
import re
import sys

import pytest

from k8slab.base.terminal_escaping import escape
from k8slab.classroom.grader.run.parallel import ProgressBar
from k8slab.cli import cluster, main
from k8slab.engine.serve.auditing import FileLog
from k8slab.widgets.progress import _TerminalBar

TITLE, ESCAPED = "\x1b]0;title\x07\x9b2J\x7f\r", r"\x1b]0;title\x07\x9b2J\x7f\x0d"
CONTROL = re.compile(r"[\x00-\x08\x0b-\x1f\x7f-\x9f]")


def test_only_control_characters_are_escaped():
    assert len([code for code in range(0x3000) if escape(chr(code)) != chr(code)]) == 30 + 1 + 32
    assert escape("a\tb\r\n中文\n") == "a\tb\r\n中文\n"


def test_a_manifest_cannot_control_the_terminal(tmp_path, capsys):
    spec = {"containers": [{"name": "app", "image": "busybox:1.37", "command": [f"run{TITLE}x"]}]}
    manifest = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "app"}, "spec": spec}
    (tmp_path / "pod.yaml").write_text(json.dumps(manifest))
    assert main(["diagnose", "-f", str(tmp_path), "--no-verify", "--workers", "1"]) == 1
    printed = "".join(capsys.readouterr())
    assert r"\x1b]0;title" in printed and not CONTROL.search(printed)


@pytest.mark.parametrize("command", ["demo -f", "replay", "convert old.k8slab new.k8slab", "exercise check"])
def test_a_file_name_cannot_control_the_terminal(command, tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    streams = sys.stdout, sys.stderr
    with pytest.raises(SystemExit):
        sys.exit(main([*command.split(), f"missing{TITLE}x"]))
    printed = "".join(capsys.readouterr())
    assert ESCAPED in printed and not CONTROL.search(printed) and streams == (sys.stdout, sys.stderr)


def test_progress_bars_work_and_a_traceback_is_escaped(monkeypatch, capsys):
    def replay(arguments):
        _TerminalBar().show(1, 2)
        ProgressBar()(1, 1)
        sys.stdout.writelines([TITLE])
        raise ValueError(TITLE + "x")

    monkeypatch.setattr(cluster, "_replay", replay)
    monkeypatch.setattr(sys, "excepthook", sys.__excepthook__)
    with pytest.raises(ValueError) as caught:
        main(["replay", "saved.k8slab"])
    out, bars = capsys.readouterr()
    assert out == ESCAPED and bars.startswith("\r[###") and "\x1b[K\rgrading" in bars and "\\x" not in bars
    sys.excepthook(caught.type, caught.value, caught.tb)
    assert capsys.readouterr().err.endswith(f"ValueError: {ESCAPED}x\n")


def test_the_audit_log_is_json_without_control_characters(tmp_path):
    log = FileLog(tmp_path / "audit.log")
    log.write({"userAgent": TITLE + "中"})
    log.close()
    text = (tmp_path / "audit.log").read_bytes().decode()
    assert json.loads(text) == {"userAgent": TITLE + "中"} and not CONTROL.search(text)
