"""Solve an incident and sit an exam in the workbench as a learner does, in JupyterLab or in the browser site."""

from __future__ import annotations

from playwright.sync_api import expect

from k8slab.course import Exam, Incident
from tests.browser import geometry
from tests.browser.terminal import LAPTOP, PATIENCE, Terminal


class Practice:
    """The workbench of the incident or exam that is open in a page."""

    def __init__(self, page):
        page.set_viewport_size(LAPTOP)
        self.page, self.root = page, page.locator(".k8slab-workbench:visible")
        self.header = page.locator(".k8slab-lesson-bar:visible")
        self.panel = self.root.locator(".k8slab-practice")
        self.terminal = Terminal(page, self.root)

    def shows(self, text):
        expect(self.panel).to_contain_text(text, timeout=PATIENCE)

    def press(self, name, confirm=False):
        self.panel.get_by_role("button", name=name, exact=True).click(timeout=PATIENCE)
        if confirm:
            self.page.locator(".jp-Dialog").get_by_role("button", name=name).click()
        expect(self.root.locator(".k8slab-practice.is-busy")).to_have_count(0, timeout=PATIENCE)

    def type(self, lines):
        self.terminal.focus()
        self.terminal.paste(f"{lines}\necho typed-$((6*7))\n")
        self.terminal.wait_for("^typed-42$")

    def problems(self):
        return geometry.horizontal_overflow(self.panel, allowed="pre") + geometry.accessibility(self.panel)

    def wait_until_saved(self):
        """Wait until the file has the cells as they are now, or a later version of them."""
        self.page.evaluate(
            """async patience => { const { model, path } = jupyterapp.shell.currentWidget.context;
                const text = ({ cells }) => JSON.stringify(cells.map(cell => [cell.source].flat().join("")));
                const versions = new Set(), note = () => versions.add(text(model.toJSON()));
                model.sharedModel.changed.connect(note);
                note();
                const deadline = Date.now() + patience;
                // The server rewrites the file in place, so a read during a save can fail.
                const read = () => jupyterapp.serviceManager.contents.get(path, { content: true })
                    .then(({ content }) => text(content), () => null);
                while (!versions.has(await read())) {
                    if (Date.now() > deadline) throw new Error("the notebook was not saved");
                    await new Promise(done => setTimeout(done, 200));
                }
                model.sharedModel.changed.disconnect(note); }""",
            PATIENCE,
        )


def share_between_tabs(first, url, shot):
    """Continue an exam or a drill in a second tab, close that tab, and return the first tab's workbench."""
    second = Practice(first.page.context.new_page())
    second.page.goto(url, wait_until="domcontentloaded")
    notice = "This notebook is open in another tab"
    expect(second.page.get_by_text(notice)).to_be_visible(timeout=PATIENCE)
    expect(second.root).to_have_count(0)
    shot(second.page, "other-tab")
    second.page.get_by_role("button", name="Continue here").click()
    expect(first.page.get_by_text(notice)).to_be_visible(timeout=PATIENCE)
    second.shows("Finish")
    second.type("k create configmap in-second-tab")
    second.page.wait_for_function(
        """() => { const { model } = jupyterapp.shell.currentWidget.context;
            return !model.dirty && model.toString().includes("in-second-tab"); }""",
        timeout=PATIENCE,
    )
    second.page.close()
    first.shows("Finish")
    first.terminal.focus()
    first.terminal.run("k get configmaps", "^in-second-tab ")
    return first


def solve_incident(page, seed, level, restart, shot):
    """Fail a check, take a hint, repair, lose the kernel, pass the check, answer wrongly and read the post-mortem."""
    practice = Practice(page)
    practice.shows("of requests succeed")
    practice.press("Check")
    practice.shows("Not correct yet")
    practice.press("Hint")
    practice.shows("Hint 1")
    practice.root.locator(".k8slab-workbench-task").evaluate("pane => pane.scrollTo(0, pane.scrollHeight)")
    assert practice.panel.get_by_role("button", name="Check", exact=True).evaluate(
        """button => { const { x, y } = button.getBoundingClientRect();
            return document.elementFromPoint(x + 5, y + 5) === button; }"""
    ), "Check has scrolled out of view"
    shot(page, "incident")
    assert practice.problems() == []
    incident = Incident(seed=seed, level=level)
    practice.type(incident.task.solution)
    practice.wait_until_saved()
    restart()
    practice.shows("Hint 1")
    practice.terminal.wait_for(r"\A.*#\Z")
    practice.terminal.button("+1m").click()
    practice.shows("100 %")
    practice.press("Check")
    expect(practice.panel.locator(".k8slab-feedback")).to_have_attribute("data-passed", "true")
    cause = incident._plan.faults[0].kind.title
    practice.panel.locator(".k8slab-practice-question label").filter(has_not_text=cause).first.click()
    shot(page, "question")
    assert practice.problems() == []
    practice.press("Submit answer")
    practice.shows("Not quite")
    shot(page, "verdict")
    practice.press("Post-mortem")
    expect(practice.terminal.root).to_be_hidden()
    shot(page, "post-mortem")
    practice.press("← Back to the cluster")
    expect(practice.terminal.root).to_be_visible()
    practice.wait_until_saved()
    restart()
    practice.shows("Not quite")


def sit_exam(page, kind, seed, restart, shot):
    """Solve the first task, flag the second, lose the kernel, and finish."""
    first = Exam(kind, seed=seed).tasks[0]
    practice = Practice(page)
    practice.shows("not affiliated with the CNCF")
    shot(page, "exam-start")
    practice.press("Start the exam")
    practice.shows(first.template.title)
    practice.type(first.task.solution)
    practice.press("Next →")
    practice.press("Flag")
    shot(page, "exam-task")
    assert practice.problems() == []
    practice.wait_until_saved()
    restart()
    expect(practice.panel.get_by_role("button", name="Task 2, flagged")).to_have_attribute(
        "aria-current", "step", timeout=PATIENCE
    )
    expect(practice.panel.get_by_role("timer")).to_contain_text("1:5")
    practice.press("Finish", confirm=True)
    practice.shows(f"Not passed: {int(first.points)} %")
    shot(page, "exam-result")
    practice.panel.locator("summary").nth(1).click()
    practice.shows("Worked solution")
    practice.panel.get_by_role("button", name="Open this cluster").scroll_into_view_if_needed()
    shot(page, "exam-solution")
    assert practice.problems() == []
    practice.press("Open this cluster")
    practice.terminal.wait_for_prompt()
    practice.press("← Back to the result")
    practice.press("Drill this domain")
    practice.shows("without a time limit. You can check")
