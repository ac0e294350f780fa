"""The quiz "Do you know your own solution?" in the browser site, whose records are in the browser's storage."""

from __future__ import annotations

import pytest

from tests.lite.learner import Learner

pytest.importorskip("playwright")

from tests.browser import own_solution
from tests.browser.terminal import Workbench


@pytest.mark.thorough
def test_a_missed_question_returns_in_the_review_of_the_site(chromium, address, shot):
    learner = Learner(chromium, address)
    learner.open("exercises/quota/exercise.ipynb")
    workbench = Workbench(learner.page)
    own_solution.pass_quota(workbench)
    own_solution.miss_a_question(learner.page, workbench.root, shot)
    learner.open("review.ipynb")
    own_solution.answer_in_the_review(learner.page, shot)
    learner.close()
    assert learner.errors + learner.strangers == []
