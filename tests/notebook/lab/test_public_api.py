"""Editors and type checkers can follow the public API."""

import inspect
import re
from importlib.resources import files
from pathlib import Path

import jedi
import pytest

import k8slab
from k8slab import Lab


def function_of(name):
    member = inspect.getattr_static(Lab, name)
    return getattr(member, "fget", None) or getattr(member, "__func__", member)


PUBLIC = {name: function_of(name) for name in dir(Lab) if name[0] != "_" and callable(function_of(name))}


def test_the_package_is_marked_as_typed():
    assert files("k8slab").joinpath("py.typed").is_file()


def test_program_is_exported():
    lab = Lab()
    lab.images["shop:v2"] = k8slab.Program(ports=(8080,))
    assert lab.images["shop:v2"].program.ports == (8080,)


def test_no_public_member_of_lab_returns_any():
    assert {"get", "load", "faults", "plugin"} <= set(PUBLIC)
    returns = {name: function.__annotations__.get("return", "Any") for name, function in PUBLIC.items()}
    assert [name for name, annotation in returns.items() if re.search(r"\bAny\b", annotation)] == []


def test_docstrings_of_lab_describe_every_argument():
    missing = [
        f"{name}({argument})"
        for name, function in {**PUBLIC, "Lab": Lab}.items()
        for argument in inspect.signature(function).parameters
        if argument not in ("self", "cls") and not re.search(rf"^ +\**{argument}: ", inspect.getdoc(function), re.M)
    ]
    assert missing == []


@pytest.mark.thorough(keep_every=3)
@pytest.mark.parametrize(
    ("expression", "expected"),
    [
        ('lab.get("pod/web").', {"metadata", "spec", "status"}),
        ('lab.list("pods")[0].metadata.', {"name", "labels"}),
        ("lab.faults.", {"crash", "partition"}),
    ],
)
def test_editors_complete_results(expression, expected, tmp_path, monkeypatch):
    monkeypatch.setattr(jedi.settings, "cache_directory", str(tmp_path))
    project = jedi.Project(Path(k8slab.__file__).parents[1])
    script = jedi.Script(f"from k8slab import Lab\nlab = Lab()\n{expression}", project=project)
    assert expected <= {completion.name for completion in script.complete()}
