"""A lesson, an exercise and an incident with keys alone, and what a screen reader is told on the way."""

from __future__ import annotations

import re

import pytest

from k8slab.course import Incident
from k8slab.course.publishing.folder import prepare
from k8slab.course.structure.release import release
from tests.browser.jupyter import Notebook, write_notebook
from tests.notebooks.lessons import COURSE

expect = pytest.importorskip("playwright.sync_api").expect

from tests.browser.guide import GuidedLearner, with_python_kernel  # noqa: E402
from tests.browser.keyboard import BOARD, TASK, TERMINAL, KeyboardLearner  # noqa: E402
from tests.browser.terminal import LAPTOP, ROOT, Terminal, Workbench  # noqa: E402

FIRST = "first-cluster"


class LessonLearner(KeyboardLearner):
    def __init__(self, page):
        super().__init__(page)
        self.guide = GuidedLearner(page, FIRST)

    def go_on(self, cell_id):
        """Press Shift+Enter until the step with this cell offers Run or Skip."""
        for _ in range(6):
            if self.guide.buttons() != ["Continue"] and self.guide.active == cell_id:
                return
            self.press("Shift+Enter")
        raise AssertionError(f"Shift+Enter leads to {self.guide.active}, and not to {cell_id}")

    def go_to_choices(self, cell_id):
        self.go_on(cell_id)
        choices = self.guide.cell(cell_id).get_by_role("radio")
        choices.first.wait_for()
        self.go_on(cell_id)
        self.press("Shift+Enter")
        expect(choices.first).to_be_focused()
        return choices

    def fill_blank(self, cell_id, text):
        self.go_on(cell_id)
        expect(self.focused).to_have_role("textbox")
        self.keyboard.type(text)
        self.press("Shift+Enter")


def open_first_lesson(chromium, server, root, **options):
    prepare(root)
    place = COURSE.entry(FIRST).place
    with_python_kernel(root / place)
    notebook = Notebook(chromium, server, f"{root.name}/{place}", is_new_user=True, **options)
    learner = LessonLearner(notebook.page)
    assert learner.guide.buttons() == ["Start"]
    learner.press("Shift+Enter")
    learner.hears(r"^1 of \d+$")
    return notebook, learner


def test_the_first_lesson_with_keys_alone(chromium, server, folder):
    notebook, learner = open_first_lesson(chromium, server, folder / "keys", viewport=LAPTOP)
    page, terminal = notebook.page, Terminal(notebook.page)
    bindings = page.evaluate("jupyterapp.commands.keyBindings.map(({ keys }) => keys[0])")
    assert "Alt 1" in bindings and not {"Ctrl Shift 1", "Ctrl Shift 2", "Ctrl Shift 3"} & set(bindings)

    # The focus skips the step's text, so that text describes the editor.
    expect(learner.focused).to_have_accessible_description(re.compile("ask for three replicas"))
    learner.fill_blank("task-create", "1")
    assert "--replicas=3" not in learner.hears("Not correct yet.*the task needs 3"), "the answer is given away"
    learner.tab_to("Run")
    learner.activate("Hint", limit=1)
    learner.hears("^Hint. Write the number in digits")
    learner.tab_to("Terminal")
    expect(learner.focused).to_have_attribute("aria-keyshortcuts", TERMINAL)
    learner.tab_to("Run", "Shift+Tab", limit=4)
    learner.press(TASK)
    expect(learner.guide.cell("task-create")).to_be_focused()
    learner.press("Enter", "Control+End", "Backspace", "3", "Shift+Enter")
    learner.hears("^✓ Correct")

    choices = learner.go_to_choices("predict-dead-node")
    learner.press("ArrowUp", "ArrowDown", "ArrowDown")
    expect(choices.nth(1)).to_be_focused()
    assert not choices.nth(1).is_checked(), "an arrow key would be the final answer to a review question"
    learner.press("Space")
    expect(learner.guide.button("Continue")).to_be_visible()
    learner.go_on("fail")
    learner.press("Shift+Enter")
    learner.hears("your prediction: After about a minute.*correct answer: After about six minutes")

    learner.go_to_choices("why-wait")
    learner.press(BOARD)
    learner.activate(r"spec\.tolerations.*")
    learner.hears("correct answer: spec.tolerations")
    expect(page.locator(".k8slab-walkthrough:focus-within")).to_be_visible()
    learner.press(TASK)

    learner.go_to_choices("apply")
    learner.press("Enter")
    page.get_by_role("button", name="Try 30").wait_for()
    learner.press(BOARD)
    learner.activate("Try 30")
    learner.hears(r"Replaced after 6 minutes.*Replaced after 8\d seconds")
    learner.hears("correct answer: After about 80 seconds")
    learner.press(TASK)

    learner.go_on("task-nodes")
    learner.press(TERMINAL)
    terminal.wait_for_prompt()
    expect(learner.focused).to_have_accessible_description(re.compile("turn on the switch Screen reader"))
    learner.press("Shift+Tab", "Space")
    expect(page.get_by_role("switch", name="Screen reader")).to_be_checked()
    learner.press("Tab")
    learner.keyboard.type("kubectl get nodes\n")
    learner.hears("worker-3 Ready")
    learner.hears("^✓ Correct")
    assert "worker-3" in terminal.root.aria_snapshot()
    learner.press(TASK)

    learner.fill_blank("task-delete", "kubectl delete pod --all")
    learner.hears("^✓ Correct")
    learner.go_to_choices("why")
    learner.press("Space")
    learner.hears("correct answer: ")
    learner.fill_blank("task-drain", "kubectl drain worker-1 --ignore-daemonsets")
    learner.hears("^✓ Correct")
    learner.go_on("challenge")
    learner.press(TASK)
    if learner.name.startswith("Code Cell"):
        learner.press("Enter")
    learner.press("Control+a")
    learner.keyboard.insert_text(learner.guide.answers["challenge"])
    learner.press("Shift+Enter")
    learner.hears("^✓")
    expect(learner.guide.cell("check").locator(".k8slab-feedback")).to_have_attribute("data-passed", "true")
    assert [text for text in learner.heard if "nodes Ready" in text] == [], "the board has talked without the focus"

    page.reload()
    page.locator("#k8slab-dock canvas").wait_for()
    learner.press(TERMINAL)
    expect(page.get_by_role("switch", name="Screen reader")).to_be_checked()
    notebook.close()


def test_an_exercise_with_keys_alone(chromium, server, folder):
    release(ROOT / "exercises" / "dead-scheduler", folder / "keys-exercise")
    notebook = Notebook(chromium, server, "keys-exercise/dead-scheduler/exercise.ipynb", viewport=LAPTOP)
    learner = KeyboardLearner(notebook.page)
    notebook.page.get_by_role("button", name="Open in workbench").wait_for()
    learner.activate("Open in workbench", "Shift+Tab", limit=30)
    terminal = Workbench(notebook.page, is_open=True).terminal
    learner.press(TASK)
    learner.activate("Check", limit=30)
    learner.hears("Not correct")
    learner.press(BOARD)
    expect(notebook.page.locator(".k8slab-view:focus-within")).to_be_visible()
    learner.press(TERMINAL)
    terminal.edit("vi /etc/kubernetes/manifests/kube-scheduler.yaml")
    terminal.leave_editor(":%s/schedular/scheduler/g\n:wq\n")
    learner.activate(r"\+1m|.*1 minute.*", "Shift+Tab")
    learner.press(TASK)
    learner.tab_to("program", limit=30)
    learner.keyboard.type("kube-scheduler")
    learner.activate("Check")
    learner.hears("^All checks passed")
    # Tab indents in an editor, unless it follows Escape.
    learner.tab_to("Your answer")
    learner.press("Escape", "Tab")
    learner.activate("Check")
    learner.hears("^(Correct|All checks passed)")
    expect(notebook.page.locator(".k8slab-workbench .k8slab-feedback").last).to_have_attribute("data-passed", "true")
    notebook.close()


def test_an_incident_with_keys_alone(chromium, server, folder):
    cells = "%load_ext k8slab\nfrom k8slab.course import Incident", "Incident(seed=7, level=2)"
    write_notebook(folder / "keys-incident.ipynb", *cells)
    notebook = Notebook(chromium, server, "keys-incident.ipynb", viewport=LAPTOP)
    learner, terminal = KeyboardLearner(notebook.page), Terminal(notebook.page)
    notebook.run_all()
    terminal.wait_for_prompt()
    for button, answer in (("Check", "Not correct yet"), ("Hint", "Hint 1")):
        learner.press(TASK)
        learner.activate(button)
        learner.hears(answer)
    learner.press(TERMINAL)
    terminal.paste(f"{Incident(seed=7, level=2).task.solution}\necho typed-$((6*7))\n")
    terminal.wait_for("^typed-42$")
    learner.activate(r"\+1m|.*1 minute.*", "Shift+Tab")
    expect(notebook.page.locator(".k8slab-practice")).to_contain_text("100 %")
    learner.press(TASK)
    learner.activate("Check")
    learner.hears("^Correct: 6 of 6 points")
    assert [text for text in learner.heard if text.startswith("Saved at")] == []
    notebook.close()
