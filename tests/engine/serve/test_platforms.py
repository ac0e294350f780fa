"""Serving with the rules of Windows and macOS, imitated on Linux. `make windows` uses the real Python for Windows."""

import resource
import ssl
import sys
from pathlib import Path

import pytest

from k8slab import Lab
from k8slab.engine.serve import command, file_limit

UNLIMITED = resource.RLIM_INFINITY


@pytest.mark.parametrize(
    ("hard", "accepted", "expected"),
    [(UNLIMITED, 24_576, 10_240), (UNLIMITED, 256, 256), (4_096, 4_096, 4_096), (524_288, 524_288, 524_288)],
)
def test_the_file_limit_is_raised_as_far_as_the_system_accepts(monkeypatch, hard, accepted, expected):
    limits = [256, hard]

    def setrlimit(which, wanted):
        if wanted[0] == UNLIMITED or wanted[0] > accepted:
            raise ValueError("current limit exceeds maximum limit")
        limits[:] = wanted

    monkeypatch.setattr(resource, "getrlimit", lambda which: tuple(limits))
    monkeypatch.setattr(resource, "setrlimit", setrlimit)
    file_limit.allow_most_files()
    assert limits == [expected, hard]


def test_the_printed_command_fits_the_shell_and_quotes_the_path(monkeypatch):
    assert command._kubeconfig_lines("/my files/config") == {"another terminal": "export KUBECONFIG='/my files/config'"}
    monkeypatch.setattr(sys, "platform", "win32")
    assert command._kubeconfig_lines(r"C:\Jo O'Neil\config") == {
        "PowerShell": r"$env:KUBECONFIG = 'C:\Jo O''Neil\config'",
        "the Command Prompt": r'''set "KUBECONFIG=C:\Jo O'Neil\config"''',
    }


@pytest.mark.skipif(sys.platform != "linux", reason="it finds open files in /proc")
def test_embedded_certificates_are_read_from_closed_files_that_are_deleted_afterwards(monkeypatch):
    pytest.importorskip("httpx2")
    read = []

    def refuse_open_files(method):
        def load(context, *arguments, **options):
            paths = [Path(one).resolve() for one in arguments if one]
            assert not {one.resolve() for one in Path("/proc/self/fd").iterdir()}.intersection(paths)
            read.extend(paths)
            return method(context, *arguments, **options)

        return load

    with Lab(workers=1).serve(port=0) as server:
        for name in ("load_verify_locations", "load_cert_chain"):
            monkeypatch.setattr(ssl.SSLContext, name, refuse_open_files(getattr(ssl.SSLContext, name)))
        twin = Lab.from_cluster(str(server.kubeconfig))
    assert twin.get("node/worker-1").metadata.name == "worker-1"
    assert [path.exists() for path in read] == [False] * 2
