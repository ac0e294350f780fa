"""A pytest plugin that runs each test of `effects.tsv` with its field hidden from the code that acts on objects.

`python -m tests.fields.hiding [PREFIX ...]` checks the rows whose field starts with a prefix. It prints those whose
test still passes, and that therefore shows no effect of the field.
"""

from __future__ import annotations

import os
import re
import sys
import tempfile
from functools import cache
from pathlib import Path

import msgspec
import pytest
from _pytest.runner import runtestprotocol

from k8slab.kube.api.unstructured import Unstructured
from tools.api_fields import all_fields

EFFECTS = Path(__file__).with_name("effects.tsv")
#: Modules that compute on behalf of their caller, such as the matching of selectors.
SHARED = re.compile(
    r"k8slab/kube/api/(?!base|codec|decoding|differences|go\w+|size|unstructured|wire|zeros)|k8slab/objects"
)
ACTING = re.compile(r"k8slab/(engine|kube/apiserver|programs/(containers|plugins/addons))/")
#: Modules in those packages that only validate, warn, print, hash or store.
PASSIVE = re.compile(
    r"warnings|podstandards|/printing|/tables|/persistence/|/serve/|/standins/|(/oci|hash|registry/autoscaling)\.py"
)


def effects():
    """Return the test of each simulated field, which is named as `SECTION:FIELD`."""
    return dict(line.split("\t") for line in EFFECTS.read_text(encoding="utf-8").splitlines())


@cache
def _role(filename):
    path = filename.replace("\\", "/")
    return None if SHARED.search(path) else bool(ACTING.search(path)) and not PASSIVE.search(path)


def _is_acting():
    frame = sys._getframe(2)
    while (role := _role(frame.f_code.co_filename)) is None:
        frame = frame.f_back
    return role


@cache
def _fields():
    return {f"{field.section}:{field.name}": field for field in all_fields()}


def intercept(row, replacement):
    """Pass the value of a field through a function whenever acting code reads it."""
    field = _fields()[row]
    if field.owner is None:
        owner, attribute = Unstructured, "spec"
    else:
        names = {each.encode_name: each.name for each in msgspec.structs.fields(field.owner)}
        owner, attribute = field.owner, names[field.name]
    stored = getattr(owner, attribute)

    def read(self):
        value = stored.__get__(self)
        if value is None or (field.owner is None and self.kind != field.kind) or not _is_acting():
            return value
        return replacement(value) if field.owner else _replaced(value, field.name.split("."), replacement)

    setattr(owner, attribute, property(read, stored.__set__))


def _replaced(value, path, replacement):
    if not path:
        return replacement(value)
    if isinstance(value, list | tuple):
        return [_replaced(item, path, replacement) for item in value]
    if not isinstance(value, dict) or path[0] not in value:
        return value
    return {**value, path[0]: _replaced(value[path[0]], path[1:], replacement)}


def blank(value):
    """Return an empty value of the same type, so that a test fails for the lost effect and not for a TypeError."""
    if isinstance(value, bool):
        return not value
    return type(value)() if isinstance(value, str | int | tuple | list | dict) else None


def absent(_value):
    return None


def fails_without(row, item, replacement):
    """Return whether a test fails while a field is hidden. A child process runs it, so that no cache is affected."""
    if child := os.fork():
        return os.waitpid(child, 0)[1] != 0
    try:
        intercept(row, replacement)
        os._exit(any(report.failed for report in runtestprotocol(item, log=False)))
    finally:
        os._exit(0)


class Hiding:
    """The plugin, for some rows of `effects.tsv`."""

    def __init__(self, rows):
        self.rows, self.without_effect = rows, []

    def pytest_runtestloop(self, session):
        items = {item.nodeid: item for item in session.items}
        for row, test in self.rows.items():
            if test not in items or not any(fails_without(row, items[test], each) for each in (blank, absent)):
                self.without_effect.append(f"{row}: {test} does not fail without the field")
        return True


def main(prefixes):
    """Check the rows, and return the exit status."""
    plugin = Hiding({row: test for row, test in effects().items() if row.startswith(tuple(prefixes or [""]))})
    files = sorted({test.partition("::")[0] for test in plugin.rows.values()})
    if not files:
        sys.exit(f"no field in {EFFECTS} starts with {' or '.join(prefixes)}")
    with tempfile.TemporaryDirectory() as folder:
        os.environ["XDG_CACHE_HOME"] = folder
        status = pytest.main(["-q", "--timeout=60", *files], plugins=[plugin])
    print("\n".join(plugin.without_effect) or f"{len(plugin.rows)} fields have an effect")
    return int(bool(status or plugin.without_effect))


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
