"""The package's version and its declared dependencies."""

import ast
import json
import re
import sys
import tomllib
from importlib.metadata import packages_distributions
from pathlib import Path

from packaging.requirements import Requirement
from packaging.utils import canonicalize_name
from packaging.version import Version

import k8slab
from k8slab.kernel import install, launch
from k8slab.widgets import frontend_bundles

ROOT = Path(__file__).parents[2]
PROJECT = tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))["project"]
EXTRAS = [line for name, lines in PROJECT["optional-dependencies"].items() if name != "dev" for line in lines]
DECLARED = {canonicalize_name(one.name): one for one in map(Requirement, PROJECT["dependencies"] + EXTRAS)}
#: The browser site has the first two. nbgrader is imported only to write into the database of an installed nbgrader.
OF_THE_HOST = {"pyodide_js", "pyodide_kernel", "nbgrader"}


def test_the_version_is_later_than_every_release():
    """pip keeps an installed package if a wheel has the same version, even if the wheel has a security fix."""
    newest, *released = re.findall(r"^## (\S+)", (ROOT / "CHANGELOG.md").read_text(encoding="utf-8"), re.M)
    assert newest == ("Unreleased" if Version(k8slab.__version__).is_devrelease else k8slab.__version__)
    assert Version(k8slab.__version__) > max(map(Version, released))


def test_every_imported_package_is_declared():
    imported = set()
    for path in (ROOT / "k8slab").rglob("*.py"):
        text = path.read_text(encoding="utf-8")
        # Parsing only the files that may import another package takes a fraction of the time.
        if set(re.findall(r"^\s*(?:from|import) (\w+)", text, re.M)) - {*sys.stdlib_module_names, "k8slab", "msgspec"}:
            for node in ast.walk(ast.parse(text)):
                if isinstance(node, ast.Import | ast.ImportFrom):
                    imported |= {getattr(node, "module", alias.name).partition(".")[0] for alias in node.names}
    packages, others = packages_distributions(), imported - {*sys.stdlib_module_names, "k8slab", *OF_THE_HOST}
    assert "jupyter_server" in others
    assert {canonicalize_name(packages.get(name, [name])[0]) for name in others} - set(DECLARED) == set()


def test_jupyterlab_has_the_major_version_that_the_extension_is_built_for():
    assert "5.0.0" not in DECLARED["jupyterlab"].specifier


def test_the_wheels_kernel_is_the_one_that_the_command_installs():
    assert install.SPEC.items() <= json.loads((install.FOLDER / "kernel.json").read_bytes()).items()


def test_the_built_front_end_names_no_folder_of_the_builder():
    files = [*frontend_bundles.BUNDLES.iterdir(), *(launch.SETTINGS / "labextensions").rglob("*.js")]
    assert any(path.name.startswith("remoteEntry.") for path in files)
    texts = {path.name: path.read_text(encoding="utf-8") for path in files}
    assert [name for name, text in texts.items() if "file:///" in text or ROOT.as_posix() + "/" in text] == []
