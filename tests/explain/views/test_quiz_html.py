"""The HTML of quiz questions and their keys."""

from __future__ import annotations

import re
from html import unescape

import pytest
from msgspec.structs import replace

from k8slab.explain.quiz.model import Edit, Key, Prompt
from k8slab.explain.views.quiz.key import course_svg, key_html, verdict_html
from k8slab.explain.views.quiz.prompt import listing_html, prompt_html
from k8slab.explain.views.quiz.replies import parse_reply

LISTING = ("kind: Service", "spec:", "  port: 80", "---", "kind: Pod")
LINE = Prompt("find", "line", ("Which line sets `port`?",), LISTING)
NUMBER = Prompt("predict", "number", ("How many?",), LISTING, most=3)
CHOICE = Prompt("predict", "choice", ("What happens?",), LISTING, choices=("It answers", 'It says "no"'))
SECONDS = Prompt("predict", "seconds", ("How long?",), LISTING)


def values(html: str) -> list[str]:
    return [unescape(one) for one in re.findall(r'type="radio" name="q" value="([^"]*)"', html)]


def rows(html: str) -> list[str]:
    return [
        " ".join(re.sub("<[^>]*>", " ", one).split()) for one in re.split('<div class="k8s-quiz-row[^>]*>', html)[1:]
    ]


@pytest.mark.parametrize(
    ("prompt", "replies"), [(LINE, [1, 2, 3, 5]), (NUMBER, [0, 1, 2, 3]), (CHOICE, list(CHOICE.choices))]
)
def test_a_form_sends_each_possible_reply(prompt, replies):
    assert [parse_reply(prompt, one) for one in values(prompt_html(prompt, name="q"))] == replies
    assert prompt_html(prompt, name="q", reply=replies[0]).count(" checked") == 1
    assert "<input" not in prompt_html(prompt)


@pytest.mark.parametrize(
    ("prompt", "text"),
    [(LINE, "0"), (LINE, "6"), (NUMBER, ""), (NUMBER, "-1"), (SECONDS, "1.5"), (SECONDS, "9" * 5000), (CHOICE, "1")],
    ids=range(7),
)
def test_an_impossible_reply_is_none(prompt, text):
    assert parse_reply(prompt, text) is None


@pytest.mark.parametrize(
    ("edit", "expected"),
    [
        (Edit(3, 1, ("  port: 81",)), ["2 spec:", "3 − Removed: port: 80", "+ Added: port: 81"]),
        (Edit(3, 0, ("  type: NodePort",)), ["2 spec:", "+ Added: type: NodePort", "3 port: 80"]),
    ],
)
def test_an_edit_is_a_diff_at_its_line(edit, expected):
    assert rows(listing_html(replace(NUMBER, edit=edit)))[1:4] == expected


def test_only_a_key_marks_the_right_line():
    assert "✓" not in prompt_html(LINE, reply=1)
    marked = rows(listing_html(LINE, reply=1, key=Key(3, "Services", ())))
    assert marked[:3] == ["1 ✗ kind: Service", "2 spec:", "3 ✓ port: 80"]


def test_a_time_in_the_range_is_right():
    key = Key(40, "Probes", ("It waits.",), low=30, high=50)
    assert "Right." in verdict_html(SECONDS, key, 31)
    assert "Not quite." in verdict_html(SECONDS, key, 51)
    assert "from 30 to 50 s" in key_html(SECONDS, key)


def test_several_right_lines_are_given_as_ranges_and_list_items_have_their_own_lines():
    html = verdict_html(LINE, Key(1, "Services", ("Two steps:", "1. First.", "2. Second."), also=(2, 3, 5)), 5)
    assert "Any of these lines is right: 1–3, 5." in html and html.count("Line 5") == 2
    assert re.findall(r'quiz-item">(.*?)<', html) == ["1. First.", "2. Second."]


def test_the_texts_and_numbers_of_a_stored_question_are_not_trusted():
    text = '"><img src=x>`<img>`'
    prompt = Prompt("change", "choice", (text,), (text,), Edit(-5, 10**9, (text,)), (text,))
    key = Key(text, text, (text,), also=(text + "2",), course=((float("nan"), 1), (0, 10**400), (1, 1), (1, 1)))
    assert "<img" not in prompt_html(prompt, name=text, reply=text) + verdict_html(prompt, key, text, whose=text)
    assert "<img" not in prompt_html(SECONDS, name="q", reply=text)
    assert 'type="number"' in prompt_html(replace(NUMBER, most=10**9), name="q")


def test_the_chart_is_described_for_screen_readers():
    assert "starts at 5, stays between 3 and 5, and ends at 4" in course_svg([(0, 5), (2.5, 3), (9, 4)])
    assert course_svg([(0, 5)]) == ""
