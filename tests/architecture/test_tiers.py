"""Each test that `tests/tiers.py` names exists, so that renaming one cannot move it to another tier."""

from pathlib import Path

import pytest

from tests.tiers import MARKED


@pytest.mark.parametrize("name", [name for names in MARKED.values() for name in names])
def test_a_marked_test_exists(name):
    file, _, function = name.partition("::")
    path = Path(__file__).parents[1] / file
    assert path.exists()
    assert not function or f"def {function}(" in path.read_text(encoding="utf-8")
