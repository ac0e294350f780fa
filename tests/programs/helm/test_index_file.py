"""Helm's rules for a repository's index. The expected values are those of Helm 4.2."""

import json

import pytest

from k8slab import Lab
from k8slab.notebook.terminal.command_line import run_script
from k8slab.programs.helm import index_file
from tests.notebook.terminal.file_server import file_server

URL = "https://a.example/b/c/index.yaml?sig=1/"
HEAD = "apiVersion: v1\nentries:\n  demo:\n"


def versions(*entries):
    index, warnings = index_file.parse((HEAD + "".join(f"  - {each}\n" for each in entries)).encode(), URL)
    return index["demo"], warnings


@pytest.mark.parametrize(
    ("written", "expected"),
    [
        ("x.tgz", "https://a.example/b/c/x.tgz?sig=1/"),
        ("../x.tgz?a=b", "https://a.example/b/x.tgz?sig=1/"),
        ("/x.tgz", "https://a.example/x.tgz?sig=1/"),
        ("https://d.example/x.tgz", "https://d.example/x.tgz"),
    ],
)
def test_a_relative_url_gets_the_repositorys_query(written, expected):
    assert versions(f"{{name: demo, version: 1.0.0, urls: ['{written}', other]}}")[0][0]["url"] == expected


@pytest.mark.parametrize(
    ("entry", "problem"),
    [
        ("null", "empty entry"),
        ("{version: 2.0.0}", "name is required"),
        ("{name: demo}", "version is required"),
        ("{name: a/b, version: 2.0.0}", 'name "a/b" is invalid'),
        ("{name: demo, version: latest}", 'version "latest" is invalid'),
        ("{name: demo, version: 2.0.0-01}", 'version "2.0.0-01" is invalid'),
        ("{name: demo, version: 2.0.0-a..b}", 'version "2.0.0-a..b" is invalid'),
        ("{name: demo, version: 2.0.0, type: x}", "type must be application or library"),
        ("{name: demo, version: 2.0.0, maintainers: [null]}", "maintainers must not contain empty or null nodes"),
        ("{name: demo, version: 2.0.0, dependencies: [{name: a, alias: a b}]}", "disallowed characters in the alias"),
    ],
)
def test_an_invalid_entry_is_skipped_with_a_warning(entry, problem):
    entries, [warning] = versions(entry, "{name: demo, version: 1.0.0, appVersion: null}")
    assert [(each["version"], each["appVersion"]) for each in entries] == [("1.0.0", "")]
    assert warning.endswith(problem)


def test_aliases_are_resolved():
    entries, _ = versions(
        "&a {name: demo, version: 1.0.0, urls: &u [x.tgz]}", "{name: demo, version: 2.0.0, urls: *u}", "{<<: *a}"
    )
    assert [each["url"] for each in entries] == ["https://a.example/b/c/x.tgz?sig=1/"] * 3


def test_aliases_cannot_fill_the_memory():
    with pytest.raises(ValueError, match="excessive aliasing"):
        versions(f"&a {{name: demo, version: 1.0.0, description: {'x' * 10_000}}}", *["*a"] * 500)


def test_json_may_have_surrogates():
    entry = {"name": "demo", "version": "1.0.0", "description": "\N{ROCKET}\ud800\nb\x01"}
    index, _ = index_file.parse(json.dumps({"apiVersion": "v1", "entries": {"demo": [entry]}}).encode(), URL)
    assert index["demo"][0]["description"] == "\N{ROCKET}\ufffd b"


@pytest.mark.parametrize(
    "data",
    [
        b"",
        b"null",
        b"<html>",
        b"entries: {}",
        b"apiVersion: v1\nentries: [a]",
        b'{"a":' * 50_000,
        b"[" * 5_000,
        b"\xff",
    ],
    ids=lambda data: repr(data[:20]),
)
def test_other_files_are_no_index(data):
    with pytest.raises(ValueError, match=r"\w"):
        index_file.parse(data, URL)


@pytest.fixture(scope="module")
def repository():
    numbers = ("1.0.0", "v1.2.0", "2.0.0-rc.1", "1.3.0+a", "1.3.0+b")
    entries = [{"name": "demo", "version": each, "urls": [each]} for each in numbers]
    index = {"apiVersion": "v1", "entries": {"demo": entries, "lost": [{"name": "lost", "version": "1.0.0"}]}}
    with file_server({"/index.yaml?sig=1/": json.dumps(index).encode()}) as server:
        lab = Lab(workers=0, downloads=True)
        assert run_script(lab, f"helm repo add r '{server.url}?sig=1/'").exit_code == 0
        yield lab, server


@pytest.mark.parametrize(
    ("flags", "chosen"),
    [
        ("", "1.3.0+a"),
        ("--version 1.3.0+b", "1.3.0+b"),
        ("--version 1.3.0+c", "1.3.0+a"),
        ("--version 1.2.0", "v1.2.0"),
        ("--devel", "2.0.0-rc.1"),
        ("--devel --version ^1", "1.3.0+a"),
    ],
)
def test_the_version_that_is_requested(repository, flags, chosen):
    lab, server = repository
    server.paths.clear()
    run_script(lab, f"helm pull r/demo {flags}")
    assert server.paths == [f"/{chosen}?sig=1/"]


def test_an_entry_without_a_url(repository):
    assert run_script(repository[0], "helm pull r/lost").stderr == 'Error: chart "r/lost" has no downloadable URLs\n'
