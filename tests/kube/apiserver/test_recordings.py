"""The recordings of a real API server, group by group; see `tests/golden/api.py`."""

from __future__ import annotations

import pytest

from tests.golden import api
from tests.golden.files import RECORDINGS

FOLDER = RECORDINGS / "api"
EQUAL = (
    "accept",
    "auth",
    "clash",
    "delete",
    "encoding",
    "invalid",
    "object-create",
    "paging",
    "patch",
    "pod-create",
    "quota",
    "rv",
    "selectors",
    "service-create",
    "table-pod",
    "watch",
    "workload-create",
)


@pytest.mark.parametrize("group", EQUAL)
def test_answers_equal_the_recorded_ones(group: str, capsys: pytest.CaptureFixture[str]) -> None:
    code = api.main(FOLDER, group)
    assert code == 0, capsys.readouterr().out
