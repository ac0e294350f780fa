"""A learner who passes an exercise, misses a question about the solution, and meets its idea in the review."""

from __future__ import annotations

from playwright.sync_api import expect

from tests.browser.jupyter import PATIENCE
from tests.browser.terminal import Workbench

OFFER = "Do you know your own solution?"


def pass_quota(workbench: Workbench) -> None:
    workbench.terminal.run("k set resources deployment shop --requests=cpu=500m", "updated")
    workbench.check(passed=True)


def tab_to(page, target) -> None:
    """Press Tab until an element has the focus."""
    target.first.wait_for(timeout=PATIENCE)
    for _press in range(20):
        if target.evaluate_all("all => all.includes(document.activeElement)"):
            return
        page.keyboard.press("Tab")
    raise AssertionError(f"Tab does not reach {target}")


def answer_by_keyboard(page, quiz, last: bool) -> None:
    """Give the first or the last possible reply, or type a number."""
    fields = quiz.locator("input[name=reply]")
    tab_to(page, fields)
    if fields.first.get_attribute("type") == "radio":
        page.keyboard.press("ArrowUp" if last else "Space")
    else:
        page.keyboard.type("999")
    tab_to(page, quiz.locator("button[value=answer]"))
    page.keyboard.press("Enter")


def miss_a_question(page, scope, shot) -> None:
    """Open the quiz by keyboard, and ask for other questions until a guess is wrong."""
    offer, quiz = scope.locator(".k8slab-quiz-offer"), scope.locator(".k8slab-quiz-view")
    expect(offer).to_be_in_viewport(timeout=PATIENCE)
    shot(page, "own-solution-offer")
    tab_to(page, offer.get_by_role("button", name=OFFER))
    page.keyboard.press("Enter")
    for attempt in range(5):
        answer_by_keyboard(page, quiz, last=attempt % 2 == 0)
        verdict = quiz.locator(".k8s-quiz-key")
        if "quiz-failed" in verdict.get_attribute("class", timeout=PATIENCE):
            break
        offer.get_by_role("button", name="Other questions").press("Enter")
        expect(verdict).to_have_count(0, timeout=PATIENCE)
    expect(offer).to_contain_text("Your daily review will ask again", timeout=PATIENCE)
    shot(page, "own-solution-missed")
    offer.get_by_role("button", name="Close the questions").press("Enter")
    expect(offer.get_by_role("button", name=OFFER)).to_be_focused(timeout=PATIENCE)


def answer_in_the_review(page, shot) -> None:
    review = page.locator(".k8slab-review")
    expect(review).to_contain_text("Item 1 of 1, about your solution", timeout=PATIENCE)
    review.locator("input[name=reply]").first.focus(timeout=PATIENCE)
    answer_by_keyboard(page, review, last=False)
    expect(review).to_contain_text("This item comes back in", timeout=PATIENCE)
    expect(review.get_by_role("button", name="Next item")).to_be_in_viewport(timeout=PATIENCE)
    shot(page, "own-solution-review")
    tab_to(page, review.get_by_role("button", name="Next item"))
    page.keyboard.press("Enter")
    expect(review).to_contain_text("Round finished", timeout=PATIENCE)
