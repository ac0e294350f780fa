"""Every kubectl, helm and ssh command of a lesson also works when it is pasted into the terminal."""

import re

import pytest

from k8slab.kernel.cells import speak_kubernetes
from k8slab.notebook.terminal.shell_session import ShellSession
from tests.notebooks.lessons import NAMES, cells, source, tags
from tests.tiers import thorough_except

COMMAND = re.compile(r"^((?:kubectl|helm|ssh) (?:.*\\\n)*.*)$", re.MULTILINE)
ERROR = re.compile(r"^(error(?!.*will retry)|Error|bash: |The \w+ \S+ is invalid|command terminated)", re.MULTILINE)


def paste(session, text):
    """Return the output of some lines. A command that has not ended after ten minutes is interrupted."""
    lab, output, started = session.lab, "", session.lab.now
    session.send_line(text)
    while (update := session.poll()).mode == "busy" and lab.now - started < 600:
        output += update.output
        lab.run("100ms" if lab.now - started < 1 else "2s")
    if update.mode != "line":
        assert re.search(r"--watch|-w\b|logs.* -f\b|port-forward", text), f"{text} does not end"
        session.interrupt()
    return output + update.output


@pytest.mark.parametrize("name", thorough_except(["first-cluster"], NAMES))
def test_a_lesson_can_be_done_in_the_terminal(name, run_cell):
    session = None
    for cell in cells(name, "code")[:-1]:
        text = source(cell)
        magic = speak_kubernetes(text.splitlines(keepends=True))[0]
        if magic == "%%terminal\n":
            parts = ["", text.removeprefix(magic)]
        else:
            parts = [text] if magic.startswith("%%") else COMMAND.split(text)
        for index, part in enumerate(parts):
            if index % 2 == 0:
                run_cell(part)
                continue
            lab = run_cell("lab")[0]
            if session is None or session.lab is not lab or session.poll().mode == "closed":
                session = ShellSession(lab, next(name for name, node in lab.cluster.kubelets.items() if node.powered))
            output = paste(session, part)
            assert not re.search(r"\{[a-z_]+\}", re.sub("'[^']*'", "", part)), f"{part} needs a Python variable"
            assert "shows-error" in tags(cell) or not ERROR.search(output), f"{cell['id']}: {part}\n{output}"
    result = run_cell(source(cells(name, "code")[-1]))[0]
    assert result.passed, result
