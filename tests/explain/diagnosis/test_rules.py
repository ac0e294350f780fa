"""The first finding names the cause of each common mistake, and its fix works."""

import pytest

from tests.explain.diagnosis.mistakes import DEBUGGING_PAGES, MISTAKES, build


@pytest.mark.thorough(keep_every=3)
@pytest.mark.parametrize("name", MISTAKES)
def test_the_first_finding_is_the_cause(name):
    mistake = MISTAKES[name]
    diagnosis = build(mistake).diagnose(mistake.get("ask", "deployment/web"))
    text = str(diagnosis)
    assert [word for word in mistake.get("says", ()) if word not in text] == [], text
    if "cause" not in mistake:
        assert diagnosis.findings == [], text
        return
    assert diagnosis.findings, text
    first, (obj, _, field) = diagnosis.findings[0], mistake["cause"].partition(" ")
    assert first.object == obj and first.field.endswith(field), text
    assert bool(first.fix and first.fix.verified) == mistake.get("verified", not {"effect", "question"} & {*mistake}), (
        text
    )
    if "effect" in mistake:
        assert first.fix.works and any(mistake["effect"] in one for one in first.fix.effects), text
    if "question" in mistake:
        assert first.fix.question == f"Did you mean `{mistake['question']}`?", text


@pytest.mark.thorough(keep_every=3)
@pytest.mark.parametrize("name", DEBUGGING_PAGES)
def test_a_mistake_from_the_debugging_pages(name):
    mistake = DEBUGGING_PAGES[name]
    diagnosis = build(mistake, with_web=False).diagnose(mistake["ask"], verify=False)
    assert [one.object for one in diagnosis.findings[:1]] in ([[one] for one in mistake["causes"]] or [[]])
    assert all(word in str(diagnosis) for word in mistake.get("says", ())), str(diagnosis)
