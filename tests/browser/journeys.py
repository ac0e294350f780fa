"""A lesson, an exercise and an incident with keys alone, and what a screen reader is told on the way.

Each journey starts in an open page, and runs in Chromium, in Firefox and in the browser site. So it uses the methods of
`KeyboardLearner`, and no Playwright locators.
"""

from __future__ import annotations

import json
import re

from k8slab.course import Incident
from tests.browser.guide import answers
from tests.browser.keyboard import BOARD, TASK, TERMINAL, KeyboardLearner

FIRST = "first-cluster"
EXERCISE = "dead-scheduler"
INCIDENT = {"seed": 7, "level": 2}

_NOTEBOOK = "jupyterapp.shell.currentWidget.content"
_ACTIONS = ".k8slab-guide button:not(.k8slab-guide-all)"
_SWITCH_IS_ON = ".k8slab-terminal [role=switch]:is(:checked, [aria-checked=true])"
_ONE_MINUTE = r"\+1m|.*1 minute.*"


class LessonLearner(KeyboardLearner):
    def buttons(self):
        """Wait until the step's cells have run, and return its actions."""
        self.wait_until("document.querySelector('.k8slab-guide [aria-disabled=false]')")
        self.page.evaluate("new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)))")
        shown = f"[...document.querySelectorAll('{_ACTIONS}')].filter(one => one.checkVisibility())"
        return self.read(f"{shown}.map(one => one.innerText)")

    @staticmethod
    def cell(cell_id):
        """Return a JavaScript expression for a cell's element."""
        return f"{_NOTEBOOK}.widgets.find(cell => cell.model.id === {json.dumps(cell_id)}).node"

    def start(self):
        assert self.buttons() == ["Start"]
        introduction = f"{_NOTEBOOK}.widgets[0].node.getAttribute('aria-description')"
        self.wait_until(f"/^Applications crash.*Ctrl.Shift.2.*Shift.Enter: Start.$/.test({introduction})")
        self.press("Shift+Enter")
        self.hears(r"^1 of \d+$")

    def go_on(self, cell_id):
        """Press Shift+Enter until the step with this cell offers Run or Skip."""
        for _ in range(6):
            buttons, active = self.buttons(), self.read(f"{_NOTEBOOK}.activeCell.model.id")
            if buttons != ["Continue"] and active == cell_id:
                return
            self.press("Shift+Enter")
        raise AssertionError(f"Shift+Enter leads to {active}, and not to {cell_id}")

    def go_on_to_end(self):
        for _ in range(6):
            if not self.buttons():
                return
            self.press("Shift+Enter")
        raise AssertionError(f"the lesson ends with {self.buttons()}")

    def go_to_choices(self, cell_id):
        """Move the focus to a question's first choice, and return a JavaScript expression for all its choices."""
        self.go_on(cell_id)
        choices = f"{self.cell(cell_id)}.querySelectorAll('[type=radio], [role=radio]')"
        self.wait_until(f"{choices}[0]?.checkVisibility()")
        self.go_on(cell_id)
        self.press("Shift+Enter")
        self.wait_until(f"{choices}[0] === document.activeElement")
        return choices

    def fill_blank(self, cell_id, text):
        self.go_on(cell_id)
        self.has_focus("[role=textbox], input[type=text], textarea")
        self.keyboard.type(text)
        self.press("Shift+Enter")


def do_first_lesson(learner: LessonLearner) -> None:
    learner.start()
    _create_the_deployment(learner)
    _answer_the_questions(learner)
    _list_nodes_in_the_terminal(learner)
    learner.fill_blank("task-delete", "kubectl delete pod --all")
    learner.hears("✓ Correct")
    learner.go_on("why")
    # The question makes no sense without the events above it.
    learner.hears(r"Your command \(kubectl delete\) deletes 3 Pods")
    learner.go_to_choices("why")
    learner.press("Space")
    learner.hears("correct answer: ")
    assert learner.name == "Answer", "without a name, the question is read again"
    learner.fill_blank("task-drain", "kubectl drain worker-1")
    learner.hears("cannot delete DaemonSet-managed Pods")
    learner.hears("Read the error message above", or_last=True)
    learner.buttons()
    learner.press("Enter")
    learner.keyboard.type(" --ignore-daemonsets")
    learner.press("Shift+Enter")
    learner.hears("✓ Correct")
    _solve_the_challenge(learner)
    assert [text for text in learner.heard if "nodes Ready" in text] == [], "the board has talked without the focus"


def _create_the_deployment(learner: LessonLearner) -> None:
    bindings = learner.read("jupyterapp.commands.keyBindings.map(({ keys }) => keys[0])")
    assert "Shift Enter" in bindings and not {"Ctrl Shift 1", "Ctrl Shift 2", "Ctrl Shift 3"} & set(bindings)
    # The focus skips the step's text, so that text describes the editor.
    learner.has_description("ask for three replicas")
    learner.has_description("Run an application. A site")
    learner.has_description("--replicas=___")
    assert learner.read("document.querySelectorAll('.jp-Cell[aria-description]').length") == 0, "the text comes twice"
    learner.hears(r"Shift\+Enter: Run\.$")
    learner.fill_blank("task-create", "1")
    assert "--replicas=3" not in learner.hears("Not correct yet.*the task needs 3"), "the answer is given away"
    learner.hears(r"Enter: edit the cell\. Shift\+Enter: Run\.$", or_last=True)
    assert not learner.description, "the text precedes the verdict"
    learner.tab_to("Run")
    learner.activate("Hint", limit=1)
    learner.hears("^Hint. Write the number in digits")
    learner.tab_to("Terminal")
    learner.has_focus(f"[aria-keyshortcuts='{TERMINAL}']")
    learner.tab_to("Run", "Shift+Tab", limit=4)
    learner.press(TASK)
    learner.wait_until(f"{learner.cell('task-create')} === document.activeElement")
    learner.hears("ask for three replicas.*--replicas=1")
    assert not learner.description, "the text comes twice"
    learner.press("Enter", "Control+End", "Backspace", "3", "Shift+Enter")
    learner.hears("✓ Correct")
    learner.hears(r"Shift\+Enter: Continue\.$", or_last=True)


def _answer_the_questions(learner: LessonLearner) -> None:
    choices = learner.go_to_choices("predict-dead-node")
    learner.press("ArrowUp", "ArrowDown", "ArrowDown")
    learner.wait_until(f"{choices}[1] === document.activeElement")
    is_chosen = learner.read(f"{choices}[1].matches(':checked, [aria-checked=true]')")
    assert not is_chosen, "an arrow key would be the final answer to a review question"
    learner.press("Space")
    learner.hears(r"^Shift\+Enter: Continue\.$")
    learner.go_on("fail")
    learner.press("Shift+Enter")
    learner.hears(r"your prediction: After about a minute\. By then.*correct answer: After about six minutes")

    learner.go_to_choices("why-wait")
    learner.hears("taints Node worker-2")
    assert len([text for text in learner.heard if "taints Node" in text]) == 1, "the scene has talked without the focus"
    learner.press(BOARD)
    learner.hears("taints Node worker-2 .* Why: .* Which of these fields")
    learner.activate(r"spec\.tolerations.*")
    learner.hears("correct answer: spec.tolerations")
    learner.sees(".k8slab-walkthrough:focus-within")
    learner.hears(r"Go to the task: Ctrl\+Shift\+1\.$")
    learner.press(TASK)

    learner.go_to_choices("apply")
    learner.press("Enter")
    learner.hears("^Now test your prediction")
    learner.hears(r"Go to the board: Ctrl\+Shift\+3\.$")
    learner.sees("button", "^Try 30$")
    learner.press(BOARD)
    learner.activate("Try 30", limit=0)
    learner.hears(r"^Original: 300 Replaced after 6 minutes\. What if: 30 Replaced after 8\d seconds\.$")
    learner.hears("correct answer: After about 80 seconds")
    learner.press(TASK)


def _list_nodes_in_the_terminal(learner: LessonLearner) -> None:
    learner.go_on("task-nodes")
    learner.press(TERMINAL)
    learner.sees_in_terminal()
    learner.has_description("turn on the switch Screen reader")
    learner.press("Shift+Tab", "Space")
    learner.has_focus(_SWITCH_IS_ON)
    assert learner.name == "Screen reader"
    learner.press("Tab")
    learner.keyboard.type("kubectl get nodes\n")
    # The terminal and the cell announce independently, so either may be first.
    first = learner.hears("worker-3 Ready|✓ Correct")
    learner.hears("worker-3 Ready" if "✓ Correct" in first else "✓ Correct")
    assert not learner.read("document.querySelector('.live-region').checkVisibility()"), "Orca would drop the output"
    assert "# kubectl get nodes" not in " ".join(learner.heard), "the command is repeated"
    assert " ".join(learner.heard).count("worker-3 Ready") == 1, "the output is repeated"
    learner.sees(".k8slab-terminal [role=listitem]:not([aria-hidden=true] *)", "worker-3")
    learner.press(TASK)


def _solve_the_challenge(learner: LessonLearner) -> None:
    learner.go_on("challenge")
    learner.has_description("kubectl delete deployment hello")
    learner.press(TASK)
    if learner.name.startswith("Code Cell"):
        learner.press("Enter")
    learner.press("Control+a")
    learner.insert(answers(FIRST)["challenge"])
    learner.press("Shift+Enter")
    learner.hears(r"Correct: 1 of 1 point\. ✓")
    learner.wait_until(f"{learner.cell('check')}.querySelector('.k8slab-feedback[data-passed=true]')")
    learner.go_on_to_end()
    learner.has_description("Show a solution. Summary.")


def find_screen_reader_switch_on(learner: KeyboardLearner) -> None:
    """Check that the first lesson's switch is still on in a page that was loaded again."""
    learner.sees("#k8slab-dock canvas")
    learner.press(TERMINAL)
    learner.sees(_SWITCH_IS_ON)


def do_exercise(learner: KeyboardLearner) -> None:
    learner.sees_in_terminal()
    learner.sees(".k8slab-workbench button:enabled", r"^\s*Check\s*$")
    learner.press(TASK)
    learner.activate("Check", limit=30)
    learner.hears("Not correct")
    assert learner.description, "the buttons Check cannot be told apart"
    learner.press(BOARD)
    learner.sees(".k8slab-view:focus-within")
    learner.press(TERMINAL)
    learner.sees_in_terminal()
    learner.keyboard.type("vi /etc/kubernetes/manifests/kube-scheduler.yaml\n")
    learner.has_focus(".k8slab-editor .cm-content")
    learner.keyboard.type(":%s/schedular/scheduler/g\n:wq\n")
    learner.has_focus(".xterm textarea")
    learner.activate(_ONE_MINUTE, "Shift+Tab")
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
    learner.wait_until(
        "[...document.querySelectorAll('.k8slab-workbench .k8slab-feedback')].at(-1).dataset.passed === 'true'"
    )


def do_incident(learner: KeyboardLearner) -> None:
    learner.sees_in_terminal()
    learner.hears(r"^The cluster is ready\. Go to the task: Ctrl\+Shift\+1")
    assert "desired" not in learner.read("document.body.innerText"), "the board gives the cause away"
    learner.press(BOARD)
    learner.sees(".k8slab-view", "nodes Ready")
    learner.press(TASK)
    for button, answer in (
        ("Check", "^Not correct"),
        ("Check", "^Not correct"),
        ("Hint", "^Hint 1"),
        ("Hint", "^Hint 2"),
    ):
        learner.activate(button)
        learner.hears(answer)
        learner.sees(".k8slab-practice:not(.is-busy)")
        assert learner.name == button, "a new focus interrupts the answer"
    learner.press(TERMINAL)
    incident = Incident(**INCIDENT)
    learner.keyboard.type(f"{incident.task.solution}\necho typed-$((6*7))\n")
    learner.sees_in_terminal(r"(?m)^typed-42\s*$")
    learner.activate(_ONE_MINUTE, "Shift+Tab")
    learner.sees(".k8slab-practice", "100 %")
    learner.press(TASK)
    learner.activate("Check")
    learner.hears("^Correct: 6 of 6 points")
    learner.has_focus(".k8slab-practice-question input")
    texts = set()
    for _ in range(2):
        learner.press("Enter")
        learner.hears("^Choose an answer first")
        texts.add(learner.read("document.getElementById('k8slab-announcements').dataset.last"))
    assert len(texts) == 2, "Orca drops a text that equals the last one"
    cause = incident._plan.faults[0].kind.title
    learner.press("ArrowDown")
    learner.tab_to(re.escape(cause), "ArrowDown", limit=4)
    learner.activate("Submit answer", limit=1)
    learner.hears(rf"^✓ Correct\. Cause: {re.escape(cause)}")
    learner.has_focus(".k8slab-practice button.is-primary")
    learner.activate("Post-mortem", limit=0)
    learner.hears("^Post-mortem")
    assert learner.name == "Task"
    assert [text for text in learner.heard if text.startswith("Saved at")] == []
