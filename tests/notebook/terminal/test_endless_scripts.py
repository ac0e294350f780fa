"""Which scripts end only when somebody stops them."""

import pytest

from k8slab.notebook.terminal.infinite_loops import is_endless


@pytest.mark.parametrize(
    ("script", "endless"),
    [
        ("while true; do date; sleep 1; done", True),
        ("while :\ndo date\ndone | head", True),
        ("until false; do date; done &> log", True),
        ("ls; watch -n 2 kubectl get pods", True),
        ("while true; do date; done&", False),
        ("while true; do date; done > log 2>&1 &\nsleep 9", False),
        ("while true; do date; break; done", False),
        ("while read line; do echo $line; done < log", False),
        ("echo 'while true; do date; done'", False),
        ("kubectl get pods --watch", False),
        # Long texts are no reason to wait.
        ("while true; do " + "done " * 100_000, True),
    ],
)
def test_loops_without_a_condition_have_no_end(script, endless):
    assert is_endless(script) is endless
