"""The generated pages are current and complete, and docstrings become valid Markdown."""

import re
import subprocess
import sys
from collections import Counter

from k8slab import Lab
from tests.notebooks.lessons import COURSE, NAMES, load, source
from tools.api_markdown import markdown, public_members
from tools.generate_docs import DOCS, END, pages

# In a new process, because other tests register magics and change the language.
OUTDATED = """
from tools.generate_docs import generated, pages
print(*(page.name for page in pages() if generated(text := page.read_text("utf-8")) != text))
"""


def test_generated_pages_are_current():
    done = subprocess.run(
        [sys.executable, "-c", OUTDATED], cwd=DOCS.parent, capture_output=True, text=True, check=False
    )
    assert done.returncode == 0, done.stderr
    assert done.stdout.split() == [], "run `make reference`"


def test_every_generated_part_has_an_end():
    for page in pages():
        text = page.read_text("utf-8")
        assert text.count("<!-- generated: ") == text.count(END), page.name


def test_every_public_member_of_lab_is_in_one_group():
    text = (DOCS / "reference/python.md").read_text("utf-8")
    assert [name for name in public_members(Lab) if text.count(f"### `Lab.{name}`\n") != 1] == []


def test_the_reference_opens_with_the_members_that_lessons_use_most():
    opening = (DOCS / "reference/python.md").read_text("utf-8").partition("\n## ")[0]
    examples = dict(re.findall(r"^\| \[`(\w+)`\]\S+ \| `(.+?)` \|", opening, re.M))
    cells = [cell for name in NAMES for cell in load(COURSE.entry(name).path)["cells"] if cell["cell_type"] == "code"]
    uses = Counter(name for cell in cells for name in re.findall(r"(?<![\w./-])lab\.(\w+)", source(cell)))
    assert len(examples) == 10
    assert round(sum(uses[name] for name in examples) / uses.total(), 1) == 0.9

    lab = Lab()
    lab.kubectl("run web --image=nginx:1.29 --port=80 --expose")
    exec("\n".join(examples.values()), {"lab": lab})


def test_a_docstring_becomes_markdown():
    docstring = """Scale ``<name>`` to <n>, as in::

    kubectl scale

Args:
    count: The number
        of replicas.
    **more: Options.

Returns:
    The Pods.

Examples:
    >>> scale(1)
    <Pod web>"""
    assert markdown(docstring).split("\n\n") == [
        r"Scale `<name>` to \<n>, as in:",
        "```text\nkubectl scale\n```",
        "**Arguments**",
        "- `count`: The number of replicas.\n- `**more`: Options.",
        "**Returns:** The Pods.",
        "**Examples**",
        "```pycon\n>>> scale(1)\n<Pod web>\n```",
    ]
