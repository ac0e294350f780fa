"""What `make release` demands of the changelog, and what the GitHub workflows may run."""

import re
from datetime import date
from pathlib import Path

import pytest
import yaml

from tools.release.changelog import problem

ROOT = Path(__file__).parents[2]


@pytest.mark.parametrize(
    ("version", "section", "message"),
    [
        ("1.10.0", "1.10.0 (2027-02-01)\n- A change.", ""),
        ("2.0.0.dev0", "2.0.0.dev0 (2027-02-01)\n- A change.", "not the version of a release"),
        ("2.0.0", "Unreleased\n- A change.", "'## 2.0.0 (2027-02-01)'"),
        ("2.0.0", "2.0.1 (2027-02-01)\n- A change.", "the first section"),
        ("2.0.0", "2.0.0 (2027-01-32)\n- A change.", "the first section"),
        ("2.0.0", "2.0.0 (2027-02-02)\n- A change.", "in the future"),
        ("2.0.0", "2.0.0 (2027-02-01)\n", "is empty"),
        ("1.9.0", "1.9.0 (2027-02-01)\n- A change.", "not later"),
    ],
)
def test_the_changelog_must_describe_the_version(version, section, message):
    found = problem(version, f"# Changelog\n\n## {section}\n## 1.9.0 (2027-01-01)\n- Old.\n", date(2027, 2, 1))
    assert message in found and bool(found) == bool(message)


@pytest.mark.parametrize("name", ["tests", "thorough", "pages"])
def test_a_workflow_only_calls_make_targets(name):
    lines = re.findall(r"run: (.*)", (ROOT / f".github/workflows/{name}.yml").read_text())
    assert lines
    for line in lines:
        program, *targets = re.sub(r" [A-Z]+=.*", "", line).split()
        assert program == "make"
        assert set(targets) <= set(re.findall(r"^([\w-]+):", (ROOT / "Makefile").read_text(), re.M))


def test_the_site_is_deployed_only_after_the_tests():
    jobs = yaml.safe_load((ROOT / ".github/workflows/pages.yml").read_text())["jobs"]
    assert "./.github/workflows/tests.yml" in [jobs[name].get("uses") for name in jobs["deploy"]["needs"]]
    assert "if" not in jobs["deploy"]
