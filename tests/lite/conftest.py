"""The built site, which nginx serves below a path, and one Chromium for all tests here."""

from __future__ import annotations

import importlib.util
import shutil
import subprocess
import threading
from contextlib import contextmanager
from pathlib import Path

import pytest

from lite.serve import Handler, server
from tests.browser.conftest import playwright, shot  # noqa: F401
from tests.browser.jupyter import CHROMIUM, FLAGS
from tests.lite import nginx

ROOT = Path(__file__).parents[2]
SITE = ROOT / "dist/lite"


class WithoutDotFiles(Handler):
    """A host that drops every file and folder whose name starts with a dot."""

    def send_head(self):
        return self.send_error(404) if "/." in self.path else super().send_head()


def pytest_collection_modifyitems(items):
    # One worker builds the site at the start, so that no worker has to wait for it later.
    items.sort(key=lambda item: item.path != ROOT / "tests/lite/test_embed.py")
    missing = _missing()
    for item in items:
        if "tests/lite" in str(item.path):
            item.add_marker(pytest.mark.browser)
            if missing:
                item.add_marker(pytest.mark.skip(reason=missing))


def _missing() -> str:
    for program in ("node", "npm", CHROMIUM):
        if shutil.which(program) is None:
            return f"{program} is not installed"
    return "" if importlib.util.find_spec("playwright") else "playwright is not installed"


@pytest.fixture(scope="session")
def address(tmp_path_factory):
    """Where the site is served; it is built if anything has changed since it was."""
    subprocess.run([ROOT / "lite/build"], check=True)
    root = tmp_path_factory.mktemp("server")
    (root / "school").mkdir()
    (root / "school/kubernetes").symlink_to(SITE)
    host = nginx.serving(root, tmp_path_factory.mktemp("nginx")) if nginx.IS_INSTALLED else _own_server(root)
    with host as port:
        yield f"http://127.0.0.1:{port}/school/kubernetes/"


@contextmanager
def _own_server(root):
    with server(root, handler=WithoutDotFiles) as serving:
        threading.Thread(target=serving.serve_forever, daemon=True).start()
        yield serving.server_port
        serving.shutdown()


@pytest.fixture(scope="package")
def chromium(playwright):  # noqa: F811
    browser = playwright.chromium.launch(executable_path=CHROMIUM, args=FLAGS)
    yield browser
    browser.close()
