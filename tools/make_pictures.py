"""Take the pictures in docs/images/ by running the manual's own examples in JupyterLab and Chromium.

Usage: python -m tools.make_pictures [animation] [dock] [dashboard] [workbench] [propose] [incident] [exam]
[report] [marking] [gallery] [home]

``gallery:map,access`` takes only those pictures of the gallery.
"""

from __future__ import annotations

import io
import json
import re
import sys
import tempfile
from pathlib import Path
from typing import Any

from PIL import Image
from playwright.sync_api import sync_playwright

from k8slab.classroom.grader.authoring.skeleton import new_authors_notebook
from k8slab.classroom.grader.authoring.wrong_solutions import load_right, load_wrong
from k8slab.classroom.grader.commands.batch import grade_folder
from k8slab.course import Exam, Incident
from k8slab.course.lessons.path import CoursePath
from k8slab.course.publishing.folder import prepare
from k8slab.course.structure.release import read_exercise, with_version
from tests.browser.jupyter import CHROMIUM, FLAGS, PATIENT_ANYWIDGET, Notebook, Server, write_notebook
from tests.browser.practice import Practice
from tests.classroom.gradebook.serving import served
from tools.readme_video import failed_node_gif

DOCS = Path(__file__).parent.parent / "docs"
IMAGES = DOCS / "images"
GROUPS = (
    "animation",
    "dock",
    "dashboard",
    "workbench",
    "propose",
    "incident",
    "exam",
    "report",
    "marking",
    "gallery",
    "home",
)
#: A code example, and the name of the picture that directly follows it, if any.
EXAMPLE = re.compile(r"^```(?:python|yaml)\n(.*?)\n```\n(?:\n!\[[^\]]*\]\(images/([\w-]+)\.png\))?", re.S | re.M)
RUN_CELL = """async index => { jupyterapp.shell.currentWidget.content.activeCellIndex = index;
  await jupyterapp.commands.execute('notebook:run-cell'); }"""
#: JupyterLab draws these over the outputs.
HIDDEN = ".jp-cell-toolbar, .jp-OutputArea-promptOverlay { display: none !important }"


class Studio:
    """A JupyterLab server and a browser in which to take the pictures."""

    def __init__(self, browser: Any, server: Server, folder: Path) -> None:
        self.browser, self.server, self.folder = browser, server, folder

    def gallery(self, *names: str) -> None:
        """Save the output of the named examples in the gallery, or of all."""
        examples = _examples("gallery.md")
        while names and examples[-1][1] not in names:
            examples.pop()
        notebook = self._open("gallery", [code for code, _ in examples], 1000, 1500)
        for index, (_, name) in enumerate(examples):
            if name and names and name not in names:
                notebook.run(f"{examples[index][0]}\nNone")
                continue
            output = _run(notebook, index)
            if name == "terminal":
                _type_command(output)
            if name == "present":
                for _step in range(2):
                    output.get_by_role("button", name="Next →").click()
                    notebook.page.wait_for_timeout(6000)
            if name == "diagnosis":
                output.evaluate("output => output.querySelectorAll('details').forEach(step => step.open = true)")
            if name:
                _save(output.screenshot(), name)
                # A live view that stays open would be redrawn after every later cell.
                notebook.page.evaluate("jupyterapp.commands.execute('notebook:clear-cell-output')")
        _close(notebook)

    def dock(self) -> None:
        """Follow the tutorial, and save the window with the board, at the scheduler's step, and with the what-if."""
        cells = [code for code, _ in _examples("tutorial.md")[:4]]
        notebook = self._open("tutorial", cells, 1366, 768)
        notebook.run_cells(2)
        page = notebook.page
        page.locator(".k8slab-docked canvas").first.wait_for()
        page.wait_for_timeout(4000)
        _save(page.screenshot(), "dock")
        page.get_by_role("button", name="Step through").click()
        for _step in range(3):
            page.get_by_role("button", name="Next", exact=True).click()
        page.wait_for_timeout(4000)
        _save(page.screenshot(), "walkthrough")
        page.get_by_role("button", name="Close", exact=True).click()
        for index in (2, 3):
            _run(notebook, index)
        page.get_by_role("button", name="Step through").click()
        page.locator("text", has_text="Wait 5m").click(force=True)
        page.get_by_role("button", name=re.compile("What if.*tolerationSeconds")).first.click()
        page.get_by_role("button", name="Try 30").click()
        page.get_by_role("button", name="Pause").click()
        page.wait_for_timeout(3000)
        _save(page.screenshot(), "what-if")
        _close(notebook)

    def dashboard(self) -> None:
        """Save the dashboard of widgets.md after its slider has moved, and that with the author's own figures."""
        scale = "sliders = _.children[1].children[0]; lab.run('20s'); sliders.replicas = 5; lab.run('20s')"
        notebook = self._open("dashboard", [code for code, _ in _examples("widgets.md")], 1300, 1100)
        notebook.page.evaluate(f"() => {PATIENT_ANYWIDGET}")
        output = _run(notebook, 0)
        notebook.run(scale)
        notebook.page.wait_for_timeout(4000)
        _save(output.screenshot(), "dashboard")
        notebook.run("sliders.replicas = 2; lab.run('20s')")
        output = _run(notebook, 1)
        output.locator(".js-plotly-plot .textpoint").first.wait_for()
        _save(output.screenshot(), "own-dashboard")
        _close(notebook)

    def workbench(self) -> None:
        """Save the whole window with an exercise in the workbench."""
        prepare(self.folder / "course")
        path = "course/exercises/settings-that-follow/exercise.ipynb"
        notebook = Notebook(self.browser, self.server, path, is_new_user=True, viewport={"width": 1366, "height": 768})
        notebook.page.set_default_timeout(90_000)
        notebook.page.get_by_role("button", name="Apply", exact=True).click()
        notebook.page.get_by_role("region", name="Editor").get_by_text("created").wait_for()
        _type_command(notebook.page.locator("body"))
        notebook.page.wait_for_timeout(4000)
        _save(notebook.page.screenshot(), "workbench")
        _close(notebook)

    def propose(self) -> None:
        """Save the whole window with the checks that are proposed for the example of a new exercise."""
        new_authors_notebook("web-servers", self.folder / "own/exercises", self.folder / "own/grading")
        path = "own/exercises/web-servers/exercise.ipynb"
        notebook = Notebook(self.browser, self.server, path, is_new_user=True, viewport={"width": 1366, "height": 768})
        page = notebook.page
        page.get_by_role("button", name="Apply", exact=True).click()
        page.get_by_role("region", name="Editor").get_by_text("created").wait_for()
        page.get_by_role("button", name="+1m").click()
        page.get_by_text("3 desired, 3 ready").wait_for()
        page.get_by_role("button", name="Propose checks").click()
        page.get_by_role("button", name="Test the checks").wait_for()
        _save(page.screenshot(), "propose")
        _close(notebook)

    def home(self) -> None:
        """Save the home page of a learner who has finished the first part of the course."""
        prepare(root := self.folder / "home")
        overview = CoursePath(root, root)
        for entry in overview.course.entries[:17]:
            overview.progress.note(entry.name, overview.checks(entry))
        page = self.browser.new_page(viewport={"width": 1200, "height": 800})
        page.set_default_timeout(90_000)
        page.goto(f"{self.server.url}/lab/workspaces/home/tree/home/start.ipynb?reset")
        page.get_by_text("Your path").wait_for()
        page.evaluate("jupyterapp.restored.then(() => jupyterapp.shell.collapseLeft())")
        page.wait_for_timeout(4000)
        _save(page.locator(".k8slab-home").screenshot(), "home")
        page.close()

    def incident(self) -> None:
        """Save an incident in the workbench, and its post-mortem after the reference fix."""
        notebook, practice = self._practice("incident", "Incident(seed=7, level=1, topics=['services'])")
        practice.shows("of requests succeed")
        _type_command(practice.root)
        notebook.page.wait_for_timeout(4000)
        _save(notebook.page.screenshot(), "incident")
        practice.terminal.button("+1m").click()
        practice.type(Incident(seed=7, level=1, topics=["services"]).task.solution)
        practice.terminal.button("+1m").click()
        practice.shows("100 %")
        practice.press("Check")
        practice.press("Post-mortem")
        notebook.page.wait_for_timeout(4000)
        _save(notebook.page.screenshot(), "post-mortem")
        _close(notebook)

    def exam(self) -> None:
        """Save the result of a mock exam in which the first five tasks were solved."""
        notebook, practice = self._practice("exam", "Exam('cka', seed=7)")
        practice.press("Start the exam")
        for one in Exam("cka", seed=7).tasks[:5]:
            practice.shows(one.template.title)
            practice.terminal.wait_for_prompt()
            practice.type(one.task.solution)
            practice.press("Next →")
        practice.press("Finish", confirm=True)
        practice.shows("Not passed")
        notebook.page.wait_for_timeout(2000)
        _save(notebook.page.screenshot(), "exam-result")
        _close(notebook)

    def report(self) -> None:
        """Save the class report for the sample solutions of one exercise."""
        exercises, rubrics, name = DOCS.parent / "exercises", DOCS.parent / "grading", "self-healing"
        submissions, grades = self.folder / "submissions", self.folder / "grades"
        submissions.mkdir()
        reference = read_exercise(exercises / name)
        reference["metadata"] = with_version(reference["metadata"])
        samples = [*load_right(rubrics / name), *load_wrong(rubrics / name)]
        for number, sample in enumerate(samples, 1):
            (submissions / f"learner-{number:02}.ipynb").write_text(json.dumps(sample.notebook(reference)), "utf-8")
        grade_folder(submissions, exercises, rubrics, grades, exercise=name)
        page = self.browser.new_page(viewport={"width": 1100, "height": 900})
        page.goto((grades / "class.html").as_uri())
        _save(page.screenshot(), "class-report")
        page.close()

    def marking(self) -> None:
        """Save the gradebook's marking page for a learner of the demonstration."""
        with served(self.folder / "demo", "--demo") as url:
            page = self.browser.new_page(viewport={"width": 1366, "height": 768})
            page.goto(f"{url}marking?name=one-time-task&learner=learner-02@example.org")
            page.locator("iframe").wait_for(timeout=120_000)
            page.wait_for_timeout(1000)
            _save(page.screenshot(), "marking")
            page.close()

    def animation(self) -> None:
        """Save the video of the README's first example, followed by one what-if."""
        names: dict[str, Any] = {}
        exec(_examples("../README.md")[0][0], names)
        (IMAGES / "node-failure.gif").write_bytes(failed_node_gif(names["lab"]))

    def _practice(self, name: str, code: str) -> tuple[Notebook, Practice]:
        cells = ["%load_ext k8slab\nfrom k8slab.course import Exam, Incident", code]
        notebook = self._open(name, cells, 1366, 768, is_new_user=True)
        notebook.run_all()
        return notebook, Practice(notebook.page)

    def _open(self, name: str, cells: list[str], width: int, height: int, is_new_user: bool = False) -> Notebook:
        write_notebook(self.folder / f"{name}.ipynb", *cells)
        viewport = {"width": width, "height": height}
        notebook = Notebook(self.browser, self.server, f"{name}.ipynb", is_new_user=is_new_user, viewport=viewport)
        notebook.page.set_default_timeout(90_000)
        notebook.page.add_style_tag(content=HIDDEN)
        return notebook


def _examples(page: str) -> list[tuple[str, str]]:
    return EXAMPLE.findall((DOCS / page).read_text(encoding="utf-8"))


def _run(notebook: Notebook, index: int) -> Any:
    """Run a cell, and return its last output once the widgets have had time to draw."""
    notebook.page.evaluate(RUN_CELL, index)
    output = notebook.page.locator(".jp-CodeCell").nth(index).locator(".jp-OutputArea-output").last
    output.scroll_into_view_if_needed()
    notebook.page.wait_for_timeout(4000)
    return output


def _type_command(area: Any) -> None:
    """Run a command in the terminal inside this part of the page."""
    terminal = area.locator(".xterm:visible")
    terminal.get_by_text("root@").click(force=True)
    area.page.keyboard.type("kubectl get pods\n")
    terminal.get_by_text("RESTARTS").wait_for()


def _save(screenshot: bytes, name: str) -> None:
    """Save a screenshot with 256 colours, which keeps the file small."""
    picture = Image.open(io.BytesIO(screenshot)).convert("RGB")
    picture = picture.quantize(256, Image.Quantize.MAXCOVERAGE, kmeans=1, dither=Image.Dither.NONE)
    picture.save(IMAGES / f"{name}.png", optimize=True)
    print(name, flush=True)


def _close(notebook: Notebook) -> None:
    if tracebacks := [error for error in notebook.errors if error not in notebook.console]:
        raise RuntimeError("\n".join(tracebacks))
    notebook.close()


def main() -> None:
    """Take the pictures of the groups that the command line names, or of all groups."""
    IMAGES.mkdir(exist_ok=True)
    with tempfile.TemporaryDirectory() as folder, sync_playwright() as playwright:
        server = Server(Path(folder))
        try:
            studio = Studio(playwright.chromium.launch(executable_path=CHROMIUM, args=FLAGS), server, Path(folder))
            for group in sys.argv[1:] or GROUPS:
                method, _, names = group.partition(":")
                getattr(studio, method)(*filter(None, names.split(",")))
        finally:
            server.close()


if __name__ == "__main__":
    main()
