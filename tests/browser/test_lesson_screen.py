"""The quiet screen of the home page and of a guided lesson, at a laptop's size."""

import re

import pytest
from playwright.sync_api import expect

from k8slab.course.publishing.folder import prepare
from tests.browser import geometry
from tests.browser.experiments import type_command
from tests.browser.guide import GuidedLearner, with_python_kernel
from tests.browser.jupyter import PATIENCE
from tests.notebooks.lessons import COURSE, NAMES, load, source

LAPTOP = {"width": 1366, "height": 768}
JUPYTER = ("#jp-MainMenu", "#jp-main-statusbar", ".jp-SideBar.jp-mod-left", ".lm-DockPanel-tabBar")
FIRST_TRACKS = [name for name in NAMES if any(name in track.steps for track in COURSE.tracks[:2])]
SOURCE = (
    "id => jupyterapp.shell.currentWidget.content.widgets.find(one => one.model.id === id).model.sharedModel.source"
)
COUNT_PRESSES = """() => { window.presses = 0;
  for (const type of ["pointerdown", "keydown"]) window.addEventListener(type, () => presses++, true); }"""
EXECUTE = (
    "code => jupyterapp.shell.currentWidget.sessionContext.session.kernel.requestExecute({code}).done.then(() => {})"
)


@pytest.fixture(scope="module")
def course(folder):
    prepare(root := folder / "quiet")
    for name in (*FIRST_TRACKS, "helm-chart", "keep-three"):
        with_python_kernel(root / COURSE.entry(name).place)
    return root


@pytest.fixture
def visit(chromium, server, course, request):
    context = chromium.new_context(viewport=LAPTOP)
    context.set_default_timeout(PATIENCE)
    page = context.new_page()

    def open_(place):
        workspace = re.sub(r"\W", "", request.node.name + place)
        page.goto(f"{server.url}/lab/workspaces/{workspace}/tree/quiet/{place}?reset")
        return page

    yield open_
    page.evaluate("jupyterapp.shell.currentWidget.sessionContext?.shutdown()")
    context.close()


def shown_parts(page):
    return [part for part in JUPYTER if page.locator(part).first.is_visible()]


def test_from_the_home_page_to_the_explanation_of_a_failed_node(visit, shot):
    page = visit("start.ipynb")
    home, replay = page.locator(".k8slab-home"), page.frame_locator(".k8slab-home iframe")
    replay.locator(".k8slab-walkthrough").wait_for()
    assert shown_parts(page) == []
    for part in (home.get_by_role("link", name="Start the course"), home.get_by_text("What is your goal?")):
        expect(part).to_be_in_viewport(ratio=1)
    assert home.locator(".is-goals button:visible").count() == 3
    shot(page, "quiet-home")

    home.get_by_role("link", name="Start the course").click()
    learner = GuidedLearner(page, "first-cluster")
    learner.button("Start").wait_for()
    page.evaluate(COUNT_PRESSES)
    learner.press("Start")
    page.keyboard.type("3")
    for action in ("Run", "Continue"):
        learner.press(action)
    learner.cell("predict-dead-node").get_by_role("radio").first.click()
    for action in ("Continue", "Run", "Continue"):
        learner.press(action)
    question, steps = learner.cell("why-wait"), page.locator("#k8slab-dock .k8slab-walkthrough")
    for part in (learner.cell("text-11").locator("p", has_text="cannot tell a dead node"), steps):
        expect(part).to_be_in_viewport(ratio=0.99)
    assert page.evaluate("presses") <= 8
    text = page.locator(".jp-Notebook:visible").inner_text()
    assert "Wait 7 minutes" in text and not re.search(r"lab\.\w|# task", text)

    expect(steps).to_contain_text("6 of 6")
    expect(question.get_by_text("The ReplicaSet controller creates")).to_be_hidden()
    expect(page.locator("#k8slab-dock .k8slab-legend")).to_be_hidden()
    question.get_by_role("radio", name="restartPolicy").click()
    expect(question.get_by_text("The ReplicaSet controller creates")).to_be_visible()
    expect(steps).to_contain_text("7 of 14")

    learner.press("Continue")
    what_if = learner.cell("apply")
    expect(steps).to_contain_text("1 of 14")
    what_if.get_by_role("radio").last.click()
    expect(steps).to_contain_text("7 of 14")
    assert learner.buttons() == ["Skip"] and "correct answer" not in what_if.inner_text()
    assert geometry.accessibility(page.locator("#jp-main-dock-panel")) == []
    steps.get_by_role("button", name="Try 30").click()
    expect(what_if.get_by_text("Replaced after 6 minutes")).to_be_in_viewport(ratio=1)
    expect(page.locator(".k8slab-experiment")).to_be_hidden()

    learner.press("Continue")
    expect(steps).to_be_hidden()
    # A letter outside an editor goes into the task. For Jupyter, this one would add a cell.
    learner.cell("task-nodes").focus()
    page.keyboard.type("a")
    assert page.evaluate(SOURCE, "task-nodes") == "# task: nodes\na"
    # Selecting all and typing replaces only what is shown.
    page.keyboard.press("Control+a")
    page.keyboard.type("k")
    assert page.evaluate(SOURCE, "task-nodes") == "# task: nodes\nk"
    page.locator(".k8slab-dock-toggle").click()
    # The terminal has not arrived yet, and must get these keys.
    page.keyboard.type("echo typed ahead\n")
    rows = page.locator(".xterm-rows > div")
    expect(rows.nth(1)).to_have_text("typed ahead")
    type_command(page, "kubectl cordon worker-1; kubectl get pods -o wide")
    expect(rows.filter(has_text=re.compile("NAME +READY.*READINESS GATES"))).to_be_in_viewport(ratio=1)
    assert rows.count() >= 12
    for part in (learner.cell("task-nodes"), page.locator("#k8slab-dock canvas"), rows.last):
        expect(part).to_be_in_viewport(ratio=0.95)
    page.get_by_role("button", name="Back to the lesson").click()
    expect(page.locator(".xterm-rows")).to_contain_text("This is the cluster of the lesson again.")
    shot(page, "quiet-lesson")

    page.get_by_role("button", name="Show code").click()
    for code in ("%load_ext k8slab", "# task: create", 'lab.run("7m")'):
        expect(page.locator(".jp-Notebook:visible").get_by_text(code).first).to_be_visible()
    assert shown_parts(page) == []
    page.get_by_role("button", name="Show Jupyter's menus").click()
    assert shown_parts(page) == list(JUPYTER)

    # The next page finds no model of the board, as if ipywidgets had given up on it.
    page.evaluate(EXECUTE, "get_ipython().k8slab_dock.view.comm.close()")
    page.evaluate("jupyterapp.commands.execute('docmanager:save').then(() => {})")
    visit(COURSE.entry("first-cluster").place)
    expect(page.locator("#k8slab-dock").get_by_text("Connecting to the kernel")).to_be_visible()
    page.locator("#k8slab-dock").get_by_text("3 desired, 3 ready").wait_for()
    assert shown_parts(page) == list(JUPYTER)


def test_a_find_out_question_has_a_field(visit):
    page = visit(COURSE.entry("nodes").place)
    learner = GuidedLearner(page, "nodes")
    learner.button("Start").wait_for()
    learner.press("Start")
    learner.play(until="task-system-pods")
    cell = learner.cell("task-system-pods")
    expect(cell.get_by_label("Your answer")).to_be_focused()
    page.keyboard.type("7 pods\n")
    expect(cell).to_contain_text("Not correct yet")
    assert page.evaluate(SOURCE, "task-system-pods") == "# task: system-pods\n# Answer: 7 pods"
    learner.buttons()
    cell.get_by_role("button", name="Run a command here").click()
    page.keyboard.type("k get ns")
    cell.get_by_label("Your answer").fill("eight")
    page.keyboard.press("Shift+Enter")
    expect(cell).to_contain_text(re.compile("kube-node-lease.*✓ Correct", re.S))
    assert geometry.accessibility(cell) == []

    learner.play(until="task-requests")
    learner.read()
    page.keyboard.type("cpu")
    page.keyboard.press("Tab")
    page.keyboard.type("2")
    assert "--requests=cpu=2\n" in page.evaluate(SOURCE, "task-requests"), "Tab leads to the second blank"

    # A later cell is there before its step, so this needs no run.
    page = visit(COURSE.entry("helm-chart").place)
    expect(page.locator(".k8slab-yaml-key", has_text="readinessProbe").first).to_be_attached()
    expect(page.locator(".k8slab-yaml-template", has_text="{{ .Release.Name }}").first).to_be_attached()


def test_a_line_with_a_fault_shows_its_label(visit):
    lines = visit(COURSE.entry("first-cluster").place).locator(".cm-line")
    labels = ["Power off worker-2", "Power on worker-2", "On the fork: Power off worker-2"]
    expect(lines.filter(has_text="Power o")).to_have_text(labels)


@pytest.mark.thorough
@pytest.mark.parametrize("name", FIRST_TRACKS)
def test_the_first_two_tracks_show_no_python(visit, course, name):
    page = visit(COURSE.entry(name).place)
    cells = load(course / COURSE.entry(name).place)["cells"]
    expect(page.locator(".k8slab-folded .cm-content").nth(len(cells) - 1)).to_be_attached()
    assert any("lab." in source(cell) for cell in cells[3:])
    lines = page.locator(".jp-CodeCell:not(.k8slab-without-code) .cm-line")
    expect(lines.filter(has_text=re.compile(r'^(\w+\.\w+\(|\w+ = |%|"""|# task)'))).to_have_text([])
