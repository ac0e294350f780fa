"""One JupyterLab and one Chromium for all tests here; skipped, with the reason, where they are missing."""

from __future__ import annotations

import importlib.util
import os
from pathlib import Path

import pytest

from tests.browser.canvas import RECORDER
from tests.browser.jupyter import CHROMIUM, FLAGS, PATIENCE, Server

SHOTS = os.environ.get("K8SLAB_SHOTS")


def pytest_collection_modifyitems(items):
    missing = _missing()
    for item in items:
        if "tests/browser" in str(item.path):
            item.add_marker(pytest.mark.browser)
            if missing:
                item.add_marker(pytest.mark.skip(reason=missing))


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item):
    report = yield
    if report.failed and (server := item.funcargs.get("server")):
        report.sections.append(("JupyterLab's log", server.log()))
    return report


def _missing() -> str:
    for module in ("playwright", "jupyterlab", "anywidget"):
        if importlib.util.find_spec(module) is None:
            return f"{module} is not installed"
    return "" if Path(CHROMIUM).exists() else f"no Chromium at {CHROMIUM}"


@pytest.fixture(scope="package")
def playwright():
    """Drives browsers. It stops after this folder's tests, because its event loop would break the later ones."""
    from playwright.sync_api import expect, sync_playwright

    expect.set_options(timeout=PATIENCE)
    with sync_playwright() as started:
        yield started


@pytest.fixture(scope="package")
def chromium(playwright):
    browser = playwright.chromium.launch(executable_path=CHROMIUM, args=FLAGS)
    yield browser
    browser.close()


@pytest.fixture(scope="session")
def folder(tmp_path_factory):
    return tmp_path_factory.mktemp("notebooks")


@pytest.fixture(scope="package")
def server(folder):
    made = Server(folder)
    yield made
    made.close()


@pytest.fixture
def shot(request, tmp_path):
    """Take a picture: into the folder that K8SLAB_SHOTS names, for people to look at, or a temporary one."""

    def take(locator, name):
        target = Path(SHOTS) if SHOTS else tmp_path
        target.mkdir(parents=True, exist_ok=True)
        path = target / f"{name}.png"
        locator.screenshot(path=str(path))
        assert path.stat().st_size > 10_000, "the picture is empty"
        return path

    return take


@pytest.fixture
def open_page(chromium):
    """Open a file. The test fails if the page reports an error or asks for anything but local files."""
    pages, problems = [], []

    def open_file(path, width=800, height=500, **options):
        page = chromium.new_page(viewport={"width": width, "height": height}, reduced_motion="reduce", **options)
        page.on("pageerror", lambda error: problems.append(str(error)))
        page.on("console", lambda message: message.type == "error" and problems.append(message.text))
        page.on("request", lambda request: request.url.startswith("file:") or problems.append(request.url))
        page.add_init_script(f"({RECORDER})()")
        page.goto(path.as_uri())
        pages.append(page)
        return page

    yield open_file
    for page in pages:
        page.close()
    assert problems == []
