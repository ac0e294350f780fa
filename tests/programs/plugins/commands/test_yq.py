"""yq, compared with recordings of the real program."""

import json

import pytest

from k8slab import Lab
from tests.programs.plugins.commands.record_yq import RECORDING

RECORDED = json.loads(RECORDING.read_text())


@pytest.fixture(scope="module")
def node():
    node = Lab(workers=1).node("worker-1")
    for name, text in RECORDED["files"].items():
        node.sh(f"mkdir -p /given; cat > /given/{name} <<'EOF'\n{text}EOF", echo=False)
    return node


def run(node, line):
    return node.sh(f"cd /tmp; cp /given/* .; {line}", echo=False)


@pytest.mark.parametrize("line", RECORDED["lines"])
def test_the_output_is_that_of_real_yq(node, line):
    done = run(node, line)
    assert [done.exit_code, done.stdout] == RECORDED["lines"][line], done.stderr


@pytest.mark.parametrize(
    "arguments",
    ["'sort_keys(.)'", "'if .a then 1 end'", "-o xml .", "-s .kind", "'.kind style=\"double\"'", "ea '[.]'"],
)
def test_other_features_are_refused_and_change_nothing(node, arguments):
    done = run(node, f"yq -i {arguments} m.yaml || cat m.yaml")
    assert "is not simulated in yq" in done.stderr
    assert done.stdout == RECORDED["files"]["m.yaml"]
