"""The table of costs, `tests/costs.tsv`, which tells slow tests from quick ones and fills the shards evenly.

A row has the seconds that one case costs, and names a case, a function or a folder. The most specific row counts.
A test without a row is quick.
"""

from functools import cache
from pathlib import Path

COSTS = Path("tests/costs.tsv")


def function_of(nodeid):
    """Return a test's ID without its parameters."""
    return nodeid.partition("[")[0]


def read(root):
    """Return the seconds of each row of the table below `root`."""
    rows = (line.split("\t") for line in (root / COSTS).read_text(encoding="utf-8").splitlines()[1:])
    return {name: float(seconds) for seconds, name in rows}


def write(root, table):
    rows = [f"{seconds:.1f}\t{name}\n" for name, seconds in sorted(table.items())]
    (root / COSTS).write_text("".join(["seconds\ttest\n", *rows]), encoding="utf-8")


table_of = cache(read)


def cost_of(nodeid, root):
    """Return the seconds that a test costs, or 0 if it is quick."""
    table = table_of(root)
    folder = nodeid.partition("::")[0].rpartition("/")[0]
    return table.get(nodeid) or table.get(function_of(nodeid)) or table.get(folder, 0)
