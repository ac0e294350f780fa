"""A quiz with every form of question in JupyterLab, by keyboard."""

from playwright.sync_api import expect

from tests.browser.jupyter import SharedNotebook, write_notebook

CELL = """from k8slab.widgets import QuizView
from tests.widgets.quiz_questions import scaled_down, written
quiz = QuizView(written(scaled_down(), "number", "line", "seconds", "repair"), 5)
quiz"""


def test_a_quiz_is_taken_by_keyboard(chromium, server, folder):
    write_notebook(folder / "quiz.ipynb", CELL)
    notebook = SharedNotebook(chromium, server, "quiz.ipynb")
    notebook.run_all()
    page = notebook.page
    card, spoken = page.locator(".k8slab-quiz-view"), page.locator("#k8slab-announcements")

    def press(*keys):
        for key in keys:
            page.keyboard.press(key)

    def go_on(heading):
        expect(card.get_by_role("button", name="Watch it happen")).to_be_focused()
        press("Tab", "Enter")
        expect(card.get_by_role("heading", name=heading)).to_be_focused()

    expect(card.get_by_role("heading")).to_have_text("Question 1 of 5, about your own solution")
    expect(page.locator("[data-k8slab-kept]")).to_be_hidden()
    card.get_by_role("heading").focus()
    press("Tab", "Tab", "ArrowRight", "ArrowRight", "Enter")
    expect(spoken).to_contain_text("Not quite. Your answer. 2. The lab's result. 3.")
    press("Enter")
    expect(card.get_by_role("dialog")).to_contain_text("scales Deployment shop")
    press("Escape")

    go_on("Question 2 of 5")
    expect(spoken).to_contain_text("Which line forbids a sixth Pod?")
    press("Tab", *["ArrowDown"] * 9)
    expect(card.get_by_role("radio", name="10 maxSurge: 0")).to_be_checked()
    press("Enter")
    expect(card).to_contain_text("Right.")

    go_on("Question 3 of 5")
    press("Tab", "Tab", "Enter")
    expect(card).to_contain_text("Give an answer first.")
    press(*"320", "Enter")
    expect(card).to_contain_text("Any time from 300 to 400 s is right.")

    go_on("Question 4 of 4")
    press("Tab", "Tab", "Enter")
    expect(card).to_contain_text("The symptom is still there.")
    terminal = page.locator(".k8slab-terminal")
    expect(terminal).to_contain_text("root@")
    terminal.locator("textarea").focus()
    page.keyboard.type("kubectl scale deployment shop --replicas=5\n")
    expect(terminal).to_contain_text("scaled")
    card.get_by_role("button", name="Check").press("Enter")
    expect(card).to_contain_text("Repaired.")
    expect(terminal).to_have_count(0)

    go_on("Questions about your own solution")
    expect(card).to_contain_text("You answered 3 of 4 right.")
    assert notebook.ask("quiz.replies") == [2, 10, 320, 5]
    errors = notebook.errors
    notebook.close()
    assert errors == []
