"""Supervised work on a real JupyterHub: a quiz about each learner's hand-in, and an exam with an access code."""

import json
from datetime import UTC, datetime, timedelta

import pytest

from k8slab.classroom.grader.intake.sources import bundled_solutions
from k8slab.classroom.grader.jail import isolation
from k8slab.classroom.grader.model.quiz import SUPERVISED
from k8slab.classroom.grader.record import question_sets, values
from k8slab.classroom.grader.record.database import Key, open_gradebook
from k8slab.course.structure.release import read_exercise, with_version
from k8slab.kernel.hub import write_hub
from tests.browser.geometry import accessibility
from tests.browser.test_gradebook import Instructor
from tests.browser.test_hub import log_in
from tests.classroom.hub import mount_namespace, real_hub
from tests.classroom.hub.real_hub import INSTRUCTOR, RealHub
from tests.classroom.hub.test_exams import write_exam
from tests.classroom.hub.test_supervised_quiz import items

expect = pytest.importorskip("playwright.sync_api").expect
pytestmark = [
    pytest.mark.skipif(not real_hub.IS_INSTALLED, reason=real_hub.MISSING),
    pytest.mark.skipif(not isolation.shuts_in(), reason="needs the jail"),
]

NAME, CODE = "keep-three", "maple-4711"
COURSE = f"title: Test course\nlessons:\n- name: pods\n  exercises: [{NAME}]\n"
#: Sends a form from the page, without the browser's own checks, and returns the status and the text of the answer.
POST = """async (form) => {
  const headers = { "X-XSRFToken": document.querySelector("main").dataset.xsrf };
  const response = await fetch(location.href, { method: "POST", body: new URLSearchParams(form), headers });
  return `${response.status} ${await response.text()}`;
}"""


@pytest.fixture
def hub(tmp_path):
    if not mount_namespace.is_possible():
        pytest.skip("as root, the grader's account needs a mount namespace to reach Python")
    made = RealHub(tmp_path, COURSE, with_checks=True, course_toml=f"[assignments.{NAME}]\n")
    yield made
    made.close()


def set_quiz(you, opens, last_start):
    """Add or change the quiz. The times are in minutes from now."""
    page = you.page
    if is_change := page.get_by_text("Settings and access code").count():
        page.get_by_text("Settings and access code").click()
    for label, minutes in (("Opens", opens), ("Latest start", last_start)):
        page.get_by_label(label).fill(f"{datetime.now(UTC) + timedelta(minutes=minutes):%Y-%m-%dT%H:%M}")
    for name, value in {"zone": "UTC", "code": CODE, "minutes": "20", "points": "6"}.items():
        page.locator(f"input[name={name}]").fill(value)
    you.press("Save" if is_change else "Add the quiz")


def begin(page, code):
    with page.expect_navigation():
        page.locator("[name=code]:focus").fill(code)
        page.keyboard.press("Enter")


def answer(page, number, reply):
    """Give a reply by keyboard, and return the element that says whether it is saved."""
    fields = page.locator(f"#question-{number} [name=reply]")
    if fields.first.get_attribute("type") == "number":
        fields.press_sequentially(str(reply))
    else:
        fields.and_(page.locator(f"[value={json.dumps(str(reply), ensure_ascii=False)}]")).press("Space")
    return page.locator(f"#question-{number} output")


def stored_items(hub, learner):
    with open_gradebook(hub.data) as book:
        return question_sets.read_items(book, question_sets.read_set(book, NAME, learner, SUPERVISED))


def kinds(hub, learner):
    return sorted(one.prompt.kind for one in stored_items(hub, learner))


def replies(page):
    return page.evaluate("[...document.querySelectorAll('form.reply')].map((one) => new FormData(one).get('reply'))")


def test_a_learner_takes_the_supervised_quiz(chromium, hub):
    notebook, url = read_exercise(bundled_solutions() / "exercises" / NAME), f"{hub.pages}quiz/{NAME}"
    notebook["metadata"] = with_version(notebook["metadata"])
    hub.client("learner-1").hand_in(NAME, json.dumps(notebook).encode())
    you = Instructor(log_in(chromium, hub, INSTRUCTOR, f"{hub.pages}supervision?name={NAME}"))
    you.page.get_by_label("Opens").wait_for()
    set_quiz(you, 120, 130)
    row = you.page.locator("#attempts tr", has_text="learner-1")
    expect(row).to_contain_text("own work", timeout=300_000)
    keys = [one.key for one in stored_items(hub, "learner-1")]

    learner, other = (log_in(chromium, hub, login, url) for login in ("learner-1", "learner-2"))
    begin(learner, CODE)
    expect(learner.get_by_role("alert")).to_have_text("This has not opened yet.")
    set_quiz(you, -5, 30)
    assert learner.evaluate(POST, {"action": "begin"}).startswith("403")
    begin(learner, "maple-4712")
    expect(learner.get_by_role("alert")).to_have_text("The access code is wrong.")
    assert learner.locator("form.reply").count() == 0

    begin(learner, CODE)
    for number in (1, 2):
        expect(answer(learner, number, keys[number - 1].answer)).to_have_text("Saved")
    learner.reload()
    given = [str(key.answer) for key in keys[:2]]
    assert replies(learner)[:2] == given and len(keys) == 3
    assert learner.locator(".k8s-quiz-key, .k8s-quiz-right").count() == 0 and CODE not in learner.content()
    for scheme in ("dark", "light"):
        learner.emulate_media(color_scheme=scheme)
        assert accessibility(learner.locator("html")) == []

    other.goto(f"{url}?learner=learner-1&login=learner-1")
    assert other.locator("form.reply").count() == 0
    assert other.evaluate(POST, {"learner": "learner-1", "question": "1", "reply": ""}).startswith("409")
    other.evaluate(POST, {"learner": "learner-1", "action": "finish"})
    assert other.goto(f"{hub.pages}supervision?name={NAME}").status == 403
    other.goto(f"{url}?language=zh")
    begin(other, CODE)
    expect(other.locator("form.reply")).to_have_count(3)
    assert kinds(hub, "learner-2") == kinds(hub, "learner-1")

    learner.reload()
    assert replies(learner)[:2] == given
    learner.get_by_text("Finish the quiz").press("Enter")
    learner.get_by_role("button", name="Finish now").press("Enter")
    expect(learner.locator("main")).to_contain_text("Saved answers: 2")
    learner.evaluate(POST, {"action": "begin", "code": CODE})
    assert learner.evaluate(POST, {"question": "3", "reply": str(keys[2].answer)}).startswith("409")

    set_quiz(you, -5, -1)
    expect(you.page.locator("#attempts header")).to_contain_text("1 finished 1 running")
    expect(you.page.locator("#attempts tr", has_text="learner-2")).to_contain_text("the reference solution")
    you.audit()
    other.evaluate(POST, {"action": "finish"})
    you.go("Refresh")
    expect(row).to_contain_text("4 of 6")
    learner.reload()
    assert learner.locator(".k8s-quiz").count() == 0
    you.publish("Will change: 1.")
    learner.reload()
    expect(learner.locator(".k8s-quiz-passed")).to_have_count(2)
    assert you.errors == []
    for page in (learner, other, you.page):
        page.context.close()


@pytest.mark.thorough
def test_a_reply_survives_a_restart_of_the_service(chromium, hub):
    you = Instructor(log_in(chromium, hub, INSTRUCTOR, f"{hub.pages}supervision?name={NAME}"))
    you.page.get_by_label("Opens").wait_for()
    with open_gradebook(hub.data) as book, book.change("", ""):
        question_sets.store(book, Key(NAME, "learner", SUPERVISED), items(10))
    set_quiz(you, -5, 30)
    page = log_in(chromium, hub, "learner", f"{hub.pages}quiz/{NAME}")
    begin(page, CODE)
    expect(answer(page, 1, 10)).to_have_text("Saved")
    hub.kill_service()
    expect(status := answer(page, 2, 11)).to_contain_text("Not saved yet")
    expect(status).to_have_text("Saved", timeout=120_000)
    page.reload()
    assert replies(page) == ["10", "11", ""]
    for one in (page, you.page):
        one.context.close()


@pytest.mark.thorough
def test_a_learner_opens_an_exam_with_its_code(chromium, hub):
    write_exam(source := hub.folder / "with-exam", f'opens = "2020-03-10 09:00"\ncode = "{CODE}"\n')
    write_hub(hub.folder / "hub", source)
    with open_gradebook(hub.data) as book, book.change("", ""):
        now = datetime.now(UTC)
        book.put(values.QUIZ, Key(NAME), values.SupervisedQuiz(6, 20, now, now + timedelta(hours=1), CODE))
    page = log_in(chromium, hub, "learner", hub.url)
    card = page.locator(".k8slab-home .is-class")
    link = card.get_by_role("link", name="Supervised quiz")
    assert link.get_attribute("href", timeout=300_000) == f"/services/k8slab/quiz/{NAME}?language=en"
    card.get_by_role("link", name="Midterm").click()
    expect(page.locator("p", has_text="You do not have this exam yet")).to_be_visible()
    page.locator(".lm-DockPanel-tabBar .lm-TabBar-tab").first.click()
    card.get_by_label("Access code").fill("maple-4712")
    page.keyboard.press("Enter")
    expect(card.get_by_role("status")).to_have_text("The access code is wrong.")
    (folder,) = hub.folder.glob("home/learner/*/exercises/midterm")
    assert list(folder.glob("*.py")) == []
    card.get_by_label("Access code").fill(CODE)
    page.keyboard.press("Enter")
    page.locator(".jp-CodeCell", has_text="import Exam").locator(".cm-content").press("Shift+Enter")
    expect(page.get_by_role("button", name="Start the exam")).to_be_visible(timeout=120_000)
    page.context.close()
