"""The marking of replies, and the text of a prompt."""

from k8slab.explain.quiz.model import Edit, Key, Prompt
from k8slab.explain.quiz.text import prompt_text


def test_a_time_is_right_within_its_range_and_a_line_if_it_is_listed():
    time, line = Key(30, "Probes", (), low=25, high=32), Key(8, "DNS", (), also=(9,))
    assert [reply for reply in (24, 25, 32, 33, "30", None) if time.accepts(reply)] == [25, 32]
    assert [reply for reply in (7, 8, 9, 10, None) if line.accepts(reply)] == [8, 9]


def test_the_text_marks_an_edit_as_a_diff():
    prompt = Prompt("change", "number", ("How many?",), ("spec:", "  replicas: 2"), Edit(2, 1, ("  replicas: 3",)))
    assert prompt_text(prompt) == "How many?\n\n  1   spec:\n  2 -   replicas: 2\n    +   replicas: 3"
