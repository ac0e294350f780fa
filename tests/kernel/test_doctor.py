"""`k8slab doctor` says what is missing and how to get it; `k8slab lab` ends what it began."""

from __future__ import annotations

import os
import signal
import subprocess
import sys
from importlib import metadata

import pytest

from k8slab.base import installer
from k8slab.kernel import doctor, launch

RUN = "import sys; from k8slab.kernel.launch import _until_it_ends; sys.exit(_until_it_ends(sys.argv[1:]))"


def test_an_installation_without_extras_is_ready(monkeypatch, tmp_path, capsys):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(doctor, "EXTRAS", {"grading": ("grading submissions", "nowhere_to_be_had")})
    assert doctor.report(print) == 0
    printed = capsys.readouterr().out
    assert "ok        a cluster starts and runs a Pod\n" in printed
    assert "optional  grading submissions: not installed" in printed and printed.endswith("\nReady.\n")


def test_a_library_that_does_not_load_is_a_problem_without_pip_advice(monkeypatch, tmp_path):
    (tmp_path / "broken_library.py").write_text("raise ImportError('DLL load failed')")
    monkeypatch.syspath_prepend(tmp_path)
    monkeypatch.setattr(doctor, "NATIVE", {"serve": "broken_library"})
    finding = doctor._extra("serve", "serving", "yaml")
    assert (finding.is_good, finding.is_optional, finding.text) == (False, False, "serving: DLL load failed")
    assert "pip" not in finding.fix


def test_a_package_that_is_too_old_is_a_problem(monkeypatch, tmp_path, capsys):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(doctor, "EXTRAS", {"lab": ("JupyterLab", "yaml")})
    monkeypatch.setattr(metadata, "requires", lambda name: ["pyyaml>=99; extra == 'lab'", "other; extra == 'serve'"])
    assert doctor.report(print) == 1
    printed = capsys.readouterr().out
    assert "PROBLEM   JupyterLab: too old: pyyaml" in printed and "1 problem found" in printed


@pytest.mark.parametrize(
    ("marker", "command"),
    [
        ("pipx_metadata.json", 'pipx runpip k8slab install "a>=1" "b"'),
        ("uv-receipt.toml", 'uv pip install --python "/my tools/python" "a>=1" "b"'),
        ("pyvenv.cfg", '"/my tools/python" -m pip install "a>=1" "b"'),
    ],
)
def test_advice_fits_the_installer(monkeypatch, tmp_path, marker, command):
    (tmp_path / "k8slab").mkdir()
    (tmp_path / "k8slab" / marker).touch()
    monkeypatch.setattr(sys, "prefix", str(tmp_path / "k8slab"))
    monkeypatch.setattr(sys, "executable", "/my tools/python")
    monkeypatch.setattr(installer, "_installer", lambda: "pip")
    declared = ["base", "a>=1; extra == 'lab'", "k8slab[ui]; extra == 'lab'", "b; extra == 'ui'", "c; extra == 'labs'"]
    monkeypatch.setattr(metadata, "requires", lambda name: declared)
    assert installer.install_command("k8slab[lab]") == command


@pytest.mark.parametrize(
    ("has_uv", "has_pip", "uses_uv"), [(True, True, True), (False, True, False), (False, False, True)]
)
def test_advice_names_pip_if_the_uv_that_installed_is_not_on_the_path(monkeypatch, has_uv, has_pip, uses_uv):
    monkeypatch.setattr(installer, "_installer", lambda: "uv")
    monkeypatch.setattr(installer.shutil, "which", lambda name: has_uv)
    monkeypatch.setattr(installer, "find_spec", lambda name: has_pip)
    assert installer.install_command("nbgrader").startswith("uv pip") == uses_uv


def test_the_kernel_is_installed_for_the_user_where_python_is_everybodys(monkeypatch):
    calls = []

    def install(user=False):
        calls.append(user)
        if not user:
            raise PermissionError(13, "Permission denied")

    monkeypatch.setattr(launch, "install", install)
    monkeypatch.setattr(launch, "NAME", "not-installed")
    launch._make_kernel_known()
    assert calls == [False, True]


@pytest.mark.skipif(not hasattr(signal, "SIGTERM") or sys.platform == "win32", reason="signals of POSIX")
def test_what_was_started_ends_with_the_one_who_started_it(tmp_path):
    mark = tmp_path / "ended"
    child = (
        "import os, signal, sys, time\n"
        f"signal.signal(signal.SIGTERM, lambda *_: (open({str(mark)!r}, 'w').close(), sys.exit(0)))\n"
        "os.write(1, b'begun\\n')\ntime.sleep(60)"
    )
    # Each process prints a line when it has installed its signal handlers.
    tell = (
        "import os; from k8slab.kernel import launch; wait = launch._wait\n"
        "launch._wait = lambda process: os.write(1, b'begun\\n') and wait(process)\n"
    )
    command = [sys.executable, "-c", tell + RUN, sys.executable, "-c", child]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as process:
        assert [process.stdout.readline(), process.stdout.readline()] == ["begun\n", "begun\n"]
        process.send_signal(signal.SIGTERM)
        assert process.wait(30) == 0
    assert mark.exists()


def test_jupyterlab_is_started_with_our_defaults_for_its_settings(monkeypatch, tmp_path):
    pytest.importorskip("jupyter_server")
    monkeypatch.setenv("JUPYTER_CONFIG_PATH", str(tmp_path))
    environment = launch.jupyter_environment()
    assert environment["JUPYTER_CONFIG_PATH"].endswith(os.pathsep + str(tmp_path))
    read = (
        "from jupyter_server.services.config.manager import ConfigManager\n"
        "print(ConfigManager(config_dir_name='labconfig').get('default_setting_overrides'))"
    )
    found = subprocess.run([sys.executable, "-c", read], env=environment, capture_output=True, text=True, check=True)
    assert "'fetchNews': 'false'" in found.stdout
