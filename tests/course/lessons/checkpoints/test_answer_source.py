"""The source of a task's cell that repeats work from the terminal."""

import pytest

from k8slab.course.lessons.checkpoints.answer_source import Template
from k8slab.course.lessons.checkpoints.learner_actions import LearnerAction


@pytest.mark.parametrize("start", ["<<EOF", "<< EOF", "<<- 'EOF'"])
def test_a_command_replaces_the_whole_here_document_that_has_the_blank(start):
    source = f"%%node worker-1\n# task: write\ncat > file {start}\n___\nEOF"
    template = Template("write", source, source.replace("# task: write\n", "").replace("___", "text"), "worker-1")
    cell = next(template.sources([LearnerAction("echo text > file", "worker-1")]))
    assert cell == "%%node worker-1\n# task: write\necho text > file"
