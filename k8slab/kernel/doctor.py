"""``k8slab doctor``: what works in this installation, and how to fix what does not."""

from __future__ import annotations

import sys
import tempfile
from collections.abc import Callable, Iterator
from contextlib import suppress
from importlib import import_module, metadata
from importlib.util import find_spec
from pathlib import Path
from typing import NamedTuple

from k8slab.base.installer import install_command

#: The purpose of each extra, and a module that it installs.
EXTRAS = {
    "lab": ("JupyterLab with the course", "jupyterlab"),
    "widgets": ("live boards and charts", "anywidget"),
    "grading": ("grading submissions", "papermill"),
    "serve": ("a cluster for real clients", "uvicorn"),
}
#: Modules that load an extra's compiled libraries, which can be installed and still fail to load.
NATIVE = {"lab": "zmq", "grading": "nbformat", "serve": "cryptography.x509"}
REINSTALL = "install k8slab again, the same way as the first time"


class Finding(NamedTuple):
    """One check: whether it passed, its description, and the fix. An optional check is not required for the course."""

    is_good: bool
    text: str
    fix: str = ""
    is_optional: bool = False


def examine() -> Iterator[Finding]:
    """Run all checks, the most important first."""
    yield _python()
    yield _cluster()
    yield from _missing_frontend()
    for extra, (purpose, module) in EXTRAS.items():
        yield _extra(extra, purpose, module)
    yield _kernel()
    yield _folder()


def report(say: Callable[[str], None]) -> int:
    """Print all findings. Returns 0 unless something that is required fails."""
    problems = 0
    for finding in examine():
        mark = "ok" if finding.is_good else "optional" if finding.is_optional else "PROBLEM"
        say(f"{mark:8}  {finding.text}" + (f"\n{'':12}{finding.fix}" if finding.fix else ""))
        problems += not (finding.is_good or finding.is_optional)
    found = f"{problems} problem{'s' * (problems > 1)} found. The fix is shown below each."
    say(f"\n{found if problems else 'Ready.'}")
    return 1 if problems else 0


def _python() -> Finding:
    version = sys.version.split()[0]
    good = sys.version_info >= (3, 11)
    return Finding(good, f"Python {version} ({sys.executable})", "" if good else "k8slab needs Python 3.11 or later")


def _cluster() -> Finding:
    try:
        from k8slab.notebook.lab import Lab

        lab = Lab(workers=1)
        lab.kubectl("run hello --image=nginx", echo=False)
        good = lab.run_until_ready("1m")
    except Exception as error:
        return Finding(False, f"a cluster starts and runs a Pod: {type(error).__name__}: {error}", REINSTALL)
    return Finding(good, "a cluster starts and runs a Pod", "" if good else REINSTALL)


def _missing_frontend() -> Iterator[Finding]:
    # If a dependency cannot be imported, the check of the cluster has reported it.
    with suppress(ImportError):
        from k8slab.kernel import launch

        if not launch.EXTENSION.is_file():
            text = "the front end of JupyterLab and the widgets: not built in this checkout"
            yield Finding(False, text, launch.BUILD_FRONTEND, is_optional=True)


def _extra(extra: str, purpose: str, module: str) -> Finding:
    found = [(module, None)] if find_spec(module) is None else list(_required(extra))
    lacking = sorted(name for name, version in found if version is None)
    old = sorted(f"{name} {version}" for name, version in found if version)
    if not lacking and not old:
        try:
            import_module(NATIVE.get(extra, "k8slab"))
        except ImportError as error:
            return _unloadable(purpose, error)
        return Finding(True, f"{purpose} ({module} {metadata.version(module)})")
    fix = install_command(f"k8slab[{extra}]")
    if lacking:
        return Finding(False, f"{purpose}: not installed (needs {', '.join(lacking)})", fix, is_optional=True)
    return Finding(False, f"{purpose}: too old: {', '.join(old)}", fix)


def _unloadable(purpose: str, error: ImportError) -> Finding:
    fix = "the package is installed, but does not work with this Python: try a new virtual environment"
    return Finding(False, f"{purpose}: {error}", fix)


def _required(extra: str) -> Iterator[tuple[str, str | None]]:
    """Yield an extra's unmet requirements as (name, installed version or None)."""
    from packaging.requirements import Requirement

    for text in _requirements():
        wanted = Requirement(text)
        if wanted.marker is None or not wanted.marker.evaluate({"extra": extra}) or wanted.name == "k8slab":
            continue
        try:
            found = metadata.version(wanted.name)
        except metadata.PackageNotFoundError:
            yield wanted.name, None
        else:
            if not wanted.specifier.contains(found, prereleases=True):
                yield wanted.name, found


def _requirements() -> list[str]:
    """Return this package's requirements, or none if it runs from source without being installed."""
    try:
        return metadata.requires("k8slab") or []
    except metadata.PackageNotFoundError:
        return []


def _kernel() -> Finding:
    text = 'the kernel "K8s Lab" in Jupyter'
    try:
        from jupyter_client.kernelspec import KernelSpecManager
    except ModuleNotFoundError:
        return Finding(False, f"{text}: needs Jupyter", install_command("k8slab[lab]"), is_optional=True)
    except ImportError as error:
        return _unloadable(text, error)
    if "k8slab" in KernelSpecManager().find_kernel_specs():
        return Finding(True, text)
    fix = "for another Jupyter or VS Code: k8slab kernel install --user"
    return Finding(False, f"{text}: `k8slab lab` adds it when it starts", fix, is_optional=True)


def _folder() -> Finding:
    here = Path.cwd()
    try:
        # On Windows every directory is reported as writable, so try to create a file.
        tempfile.TemporaryFile(dir=here).close()
        good = True
    except OSError:
        good = False
    return Finding(
        good, f"your work can be saved in {here}", "" if good else "change to a directory that you can write to"
    )
