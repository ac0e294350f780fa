"""The start of JupyterLab by `k8slab lab`."""

import subprocess
import sys
from importlib.util import find_spec

import pytest

from k8slab.cli import main
from k8slab.kernel import doctor, launch

SCRIPT = """
import runpy, sys

sys.argv[1:] = ["--version"]
try:
    runpy.run_module("k8slab.kernel.jupyterlab_main", run_name="__main__")
except SystemExit as end:
    assert not end.code
assert "jupyter_events" in sys.modules and "rfc3987_syntax" not in sys.modules

from jsonschema import FormatChecker

assert [FormatChecker().conforms(text, "iri") for text in ("valid", "invalid")] == [True, False]
"""


@pytest.mark.skipif(not find_spec("jupyterlab"), reason="needs JupyterLab")
def test_the_server_loads_the_parser_of_iris_only_when_it_checks_one(tmp_path):
    # The real package takes seconds to import.
    (tmp_path / "rfc3987_syntax.py").write_text("def is_valid_syntax(term, value): return value == 'valid'")
    subprocess.run([sys.executable, "-c", SCRIPT], cwd=tmp_path, check=True)


def test_a_checkout_without_the_front_end_says_what_to_run(tmp_path, monkeypatch, capsys):
    monkeypatch.setattr(launch, "EXTENSION", tmp_path / "package.json")
    monkeypatch.setattr(launch, "_launch", None)
    assert main(["lab", "--dir", str(tmp_path / "course")]) == 1
    assert "run `make lab`" in capsys.readouterr().err
    assert any("run `make lab`" in finding.fix for finding in doctor.examine())
