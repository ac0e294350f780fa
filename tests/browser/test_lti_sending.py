"""The table of sent marks in a browser: it keeps itself current, and its buttons work by keyboard."""

import asyncio
import math
import threading
from contextlib import closing

import pytest
from tornado import netutil, web
from tornado.httpserver import HTTPServer

pytest.importorskip("pylti1p3")

from k8slab.classroom.gradebook import local, routes
from tests.browser.geometry import accessibility
from tests.browser.jupyter import PATIENCE
from tests.classroom.gradebook.classes import NAME, result
from tests.classroom.lti.mock_platform import CANVAS, Hub, Platform, login, member

expect = pytest.importorskip("playwright.sync_api").expect
pytestmark = pytest.mark.thorough

NAMES = {"ann": "Learner Ä", "bob": "Learner B", "cem": "Learner <i>Ç</i>", "dee": "Learner D", "eli": "Learner E"}


@pytest.fixture
def hub(tmp_path):
    with closing(Platform(CANVAS)) as platform:
        platform.members = [member(*one) for one in NAMES.items()] + [member("tom", role="Instructor")]
        made = Hub(tmp_path, platform)
        made.grading_type = None
        made.run()
        yield made
        made.site.sender.close()


@pytest.fixture
def address(hub):
    """Serve the class page without JupyterHub. The test runs the sender's rounds itself."""
    sockets, loop = netutil.bind_sockets(0, "127.0.0.1"), asyncio.new_event_loop()
    application = web.Application([(rf"/[^/]+/{routes.PATTERN}", local._Handler)], site=hub.site, token="t")
    server = HTTPServer(application)
    loop.call_soon(server.add_sockets, sockets)
    thread = threading.Thread(target=loop.run_forever)
    thread.start()
    yield f"http://127.0.0.1:{sockets[0].getsockname()[1]}/t/"
    loop.call_soon_threadsafe(server.stop)
    loop.call_soon_threadsafe(loop.stop)
    thread.join()


@pytest.mark.parametrize("scheme", ["light", "dark"])
def test_an_instructor_follows_the_sending_and_decides_by_keyboard(chromium, hub, address, shot, scheme):
    platform = hub.platform
    platform.enter("ann", 90, "Oral exam on Monday: <b>very good</b>.")
    platform.enter("bob", 40)
    platform.fail("scores", 500, math.inf, about='"dee"')
    platform.fail("scores", (422, {"errors": {"message": "Not a student in this course"}}, {}), about='"eli"')
    hub.store(*(result(login(sub), 6) for sub in (*NAMES, "guest")))
    with closing(chromium.new_page(viewport={"width": 1366, "height": 768}, color_scheme=scheme)) as page:
        page.set_default_timeout(PATIENCE)

        def press(name):
            with page.expect_navigation():
                page.get_by_role("button", name=name, exact=True).press("Enter")

        page.goto(f"{address}publish?name={NAME}")
        shot(page, f"lti-before-{scheme}")
        press("Publish")
        summary = page.locator("#lti [data-summary]")
        expect(summary).to_contain_text("Needs your answer: 5.")
        shot(page, f"lti-withheld-{scheme}")
        assert accessibility(page.locator("main")) == []
        page.get_by_role("radio", name="Complete/Incomplete").press("Space")
        press("Save and send")
        expect(page.get_by_role("alert")).to_contain_text("needs a pass mark")
        page.get_by_role("radio", name="Complete/Incomplete").press("ArrowUp")
        press("Save and send")
        expect(summary).to_contain_text("Waiting: 5.")
        page.get_by_role("button", name="Check again").focus()
        hub.run(1)
        expect(summary).to_contain_text("Conflict: 2. Refused: 1. Not sent: 1. Retrying: 1. Sent and read back: 1.")
        expect(page.get_by_role("button", name="Check again")).to_be_focused()
        shot(page, f"lti-sending-{scheme}")
        assert accessibility(page.locator("main")) == []

        press("Keep the grade of Learner B")
        press("Replace the grade of Learner Ä")
        hub.run(1)
        expect(summary).to_contain_text("Kept: 1. Sent and read back: 2.")
        assert platform.grades() == {"ann": 60, "bob": 40, "cem": 60}
        shot(page, f"lti-decided-{scheme}")

        platform.faults.clear()
        press("Check again")
        expect(page.get_by_role("button", name="Check again")).to_be_focused()
        hub.run(1)
        expect(summary).to_contain_text("Kept: 1. Sent and read back: 4.")

        platform.merged |= {"cem": "other-1", "dee": "other-2"}
        assert hub.do("person", "withdraw", learner=login("cem"), accept="yes") == ""
        press("Check again")
        hub.run(1)
        expect(summary).to_contain_text("Conflict: 2.")
        page.get_by_text("The column counts in points").press("Enter")
        shot(page, f"lti-missing-{scheme}")
        press("Dismiss the conflict of Learner <i>Ç</i>")
        expect(summary).to_contain_text("Conflict: 1.")

        page.goto(address)
        platform.members[-2:] = [member("fay", "Learner F")]
        press("Read again")
        expect(summary).to_contain_text("is being read")
        hub.run(1)
        expect(page.get_by_role("link", name="Learner F")).to_be_visible()
        shot(page, f"lti-class-{scheme}")
