"""Every example in a docstring of the package runs and prints what it claims."""

import doctest
import re
from importlib import import_module
from pathlib import Path

import pytest

import k8slab

PACKAGE = Path(k8slab.__file__).parent
EXAMPLE = re.compile(r"^\s*>>> ", re.MULTILINE)
MODULES = sorted(
    ".".join(path.relative_to(PACKAGE.parent).with_suffix("").parts).removesuffix(".__init__")
    for path in PACKAGE.rglob("*.py")
    if EXAMPLE.search(path.read_text(encoding="utf-8"))
)


@pytest.mark.parametrize("name", MODULES)
def test_examples(name, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    report = []
    runner = doctest.DocTestRunner(verbose=False, optionflags=doctest.ELLIPSIS)
    for test in doctest.DocTestFinder().find(import_module(name), extraglobs={"Lab": k8slab.Lab}):
        runner.run(test, out=report.append)
    assert not runner.failures, "".join(report)
