"""The parts of a command's output that a slide highlights."""

import pytest

from k8slab.notebook.lab.scenario.highlights import highlights, named_values

SLICES = """\
NAME        ADDRESSTYPE   PORTS     ENDPOINTS   AGE
web-zlnwt   IPv4          <unset>   <unset>     42s"""
PODS = """\
NAME    READY   STATUS     RESTARTS      NOMINATED NODE
web-2   2/2     NotReady   12 (2m ago)   <none>
db      1/2     Ready      2 (41s ago)   worker-2"""


def marked(output, spans):
    """Return each line that has a highlight, with the highlight in brackets."""
    for start, end in reversed(spans):
        output = f"{output[:start]}[{output[start:end]}]{output[end:]}"
    return [" ".join(line.split()) for line in output.splitlines() if "[" in line]


@pytest.mark.parametrize(
    ("output", "text", "expected"),
    [
        (PODS, "2", ["db 1/2 Ready [2] (41s ago) worker-2"]),
        (PODS, "Ready", ["db 1/2 [Ready] 2 (41s ago) worker-2"]),
        (PODS, "db 1/2", ["[db 1/2] Ready 2 (41s ago) worker-2"]),
        (PODS, "web", []),
        (PODS, "", []),
        (SLICES, "<unset>", []),
        ("Sent: 1,500. Lost: 500%, or 500.", "500", ["Sent: 1,500. Lost: 500%, or [500]."]),
        ("CPU   MEM\n2m    1\n2m    1", "2m", ["[2m] 1", "[2m] 1"]),
    ],
)
def test_a_text_is_highlighted_as_whole_words_in_one_column(output, text, expected):
    assert marked(output, highlights(output, text)) == expected


@pytest.mark.parametrize(
    ("output", "name", "value", "expected"),
    [
        (SLICES, "ENDPOINTS", "<unset>", ["web-zlnwt IPv4 <unset> [<unset>] 42s"]),
        (SLICES, "AGE", "<unset>", []),
        (SLICES, "AGE", "*", ["web-zlnwt IPv4 <unset> <unset> [42s]"]),
        (PODS, "NOMINATED NODE", "worker-2", ["db 1/2 Ready 2 (41s ago) [worker-2]"]),
        ("Sent: 5. Lost: 5%", "Lost", "*", ["Sent: 5. [Lost: 5%]"]),
        ("Status:   Running\nState:    Running", "State", "Running", ["[State: Running]"]),
        ("Sent: 5. Lost: 50%", "Lost", "5", []),
    ],
)
def test_a_name_selects_a_column_or_a_field(output, name, value, expected):
    assert marked(output, named_values(output, name, value)) == expected
