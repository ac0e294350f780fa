"""The option `--shard NUMBER/COUNT`, which runs one of several equally costly parts of the selected tests.

A shard is a run of neighbouring tests, so that few shards start the same server or browser. pytest-split does the same,
but needs a second table, with the duration of every case on one machine.
"""

import re

import pytest

from tests.runner.cost_table import cost_of

#: The seconds that are assumed for a test without a row in the table of costs.
QUICK = 0.1


def pytest_addoption(parser):
    parser.addoption("--shard", metavar="NUMBER/COUNT", help="run one of COUNT parts of the tests")


def split(nodeids, count, root):
    """Return the cost of each test, by its ID, in each of `count` shards. The order of the IDs has no effect."""
    # The cases of a file keep together. Sorting also undoes `--shuffle` and the order that a conftest.py prefers.
    costs = {nodeid: cost_of(nodeid, root) or QUICK for nodeid in sorted(nodeids)}
    share = sum(costs.values()) / count
    shards, before = [{} for _ in range(count)], 0
    for nodeid, cost in costs.items():
        middle = before + cost / 2
        shards[int(middle / share)][nodeid] = cost
        before += cost
    return shards


# This runs last, so that it splits what `--tier` has selected.
@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(config, items):
    if (text := config.getoption("shard")) is None:
        return
    found = re.fullmatch(r"(\d+)/(\d+)", text)
    if not found or not 1 <= int(found[1]) <= int(found[2]):
        raise pytest.UsageError(f"--shard {text}: give NUMBER/COUNT, with a number from 1 to the count")
    shard = split([item.nodeid for item in items], int(found[2]), config.rootpath)[int(found[1]) - 1]
    config.hook.pytest_deselected(items=[item for item in items if item.nodeid not in shard])
    items[:] = [item for item in items if item.nodeid in shard]
