"""Only the table of faults has text for a fault's verb."""

import ast
import re
from pathlib import Path

from k8slab.engine.cluster.faults.fault_table import VERBS

ROOT = Path(__file__).parents[2]
#: The other verbs, such as `stop`, are also common words.
NAMES = {verb for verb in VERBS if "_" in verb}
MENTION = re.compile("|".join(sorted(NAMES)))
ALLOWED = {
    "k8slab/engine/cluster/faults/fault_table.py",
    # Its text says what to look at after a fault, and its titles come from the table.
    "k8slab/notebook/sandbox/faults.py",
}


def strings(node):
    return [one.value for one in ast.walk(node) if isinstance(one, ast.Constant) and isinstance(one.value, str)]


def has_wording(source):
    """Return whether a dictionary's entry pairs a fault's verb with a phrase, in either direction."""
    for node in ast.walk(ast.parse(source)):
        for key, value in zip(node.keys, node.values, strict=True) if isinstance(node, ast.Dict) else ():
            found = strings(value) + (strings(key) if key else [])
            if NAMES.intersection(found) and any(re.search(r"\w [\w{]", text) for text in found):
                return True
    return False


def test_the_search_finds_tables_of_wordings():
    assert has_wording('{"fail_node": "power cut"}') and has_wording('{N_("Cut the power"): "fail_node"}')
    assert has_wording('{**dict.fromkeys(("stop", "shutdown_node"), N_("stopped {target}"))}')
    assert not has_wording('{"recover_node": "failed", "help": "some words"}')


def test_no_other_module_has_a_table_of_wordings():
    sources = {path.relative_to(ROOT).as_posix(): path.read_text("utf-8") for path in ROOT.glob("k8slab/**/*.py")}
    assert {name for name, source in sources.items() if MENTION.search(source) and has_wording(source)} == ALLOWED


def test_no_line_of_the_front_end_gives_a_fault_a_message():
    paths = [*ROOT.glob("frontend/src/**/*.ts"), *ROOT.glob("k8slab/widgets/static/*.js")]
    lines = [line for path in paths for line in path.read_text("utf-8").splitlines()]
    assert lines and [line for line in lines if re.search(rf"({MENTION.pattern}).*\bN?_\(", line)] == []
