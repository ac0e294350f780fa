"""Each intended difference from the recordings has a source, and still applies."""

from __future__ import annotations

from importlib import import_module

import pytest

from tests.golden import intended
from tests.golden.files import RECORDINGS
from tests.golden.placeholders import Bindings, differences


@pytest.mark.parametrize("example", dict.fromkeys(f"{rule.area}:{rule.example}" for rule in intended.RULES))
def test_an_example_needs_its_rules(example: str, capsys: pytest.CaptureFixture[str]) -> None:
    area, _, case = example.partition(":")
    intended.used.clear()
    assert import_module(f"tests.golden.{area}").main(RECORDINGS / area, case) == 0, capsys.readouterr().out
    rules = [rule for rule in intended.RULES if (rule.area, rule.example) == (area, case)]
    assert [rule.name for rule in rules if not intended.used[rule]] == [], "remove these from differences.yaml"


def test_every_difference_has_a_source() -> None:
    assert [name for name, entry in intended.ENTRIES.items() if not entry.get("source")] == []


def test_a_new_item_of_a_list_hides_no_other_difference() -> None:
    recorded = [{"name": "a", "size": 1}, {"name": "b"}]
    found = differences(recorded, [{"name": "a", "size": 2}, {"name": "new"}, {"name": "b"}], Bindings(), "items")
    assert found == ["items: not recorded: new", "items[0].size: recorded 1 got 2"]
    assert len(differences(recorded, [*reversed(recorded), {"name": "new"}], Bindings())) > 1
