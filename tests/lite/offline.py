"""A web server with deployments and network faults, and two browsers with one interface, for the offline tests."""

from __future__ import annotations

import json
import os
import shutil
import threading
from urllib.parse import unquote, urlsplit

from lite import offline
from lite.serve import server
from tests.browser.firefox import Firefox
from tests.browser.jupyter import AS_JUPYTER
from tests.lite.conftest import WithoutDotFiles
from tests.lite.learner import PATIENCE

PREFIX = "/school/kubernetes/"
#: These files hold the number of their release. The download reaches one at its start and the other at its end.
MARKERS = ("a-marker.txt", "z-marker.txt")
#: A web worker that reports the first marker.
WORKER = "marker-worker.js"


class Host:
    """Serves a copy of the site. ``before(path)`` is called at each request; True drops the connection."""

    def __init__(self, site, folder):
        self.site, self.requests, self.before = folder / PREFIX.strip("/"), [], lambda _path: False
        # Hard links make the copy fast, so `write` replaces a file instead of changing it.
        shutil.copytree(site, self.site, copy_function=_link, ignore=_unused)
        self.version = json.loads((site / offline.MANIFEST).read_text())["version"]
        if not (self.site / "docs").exists():
            self.write("docs/index.html", "<h1>k8slab</h1>")
        self.write("docs/.buildinfo", "")
        self.write(WORKER, f"fetch('{MARKERS[0]}').then(response => response.text()).then(postMessage)")
        self.deploy(1)
        host = self

        class Faulty(WithoutDotFiles):
            disable_nagle_algorithm = True

            def do_GET(self):
                path = unquote(urlsplit(self.path).path).removeprefix(PREFIX)
                if host.before(path):
                    self.close_connection = True
                    return
                if "K8slab-Download" in self.headers:
                    host.requests.append(path)
                super().do_GET()

            def end_headers(self):
                # The browser's HTTP cache must not hide a file that the offline copy lacks.
                self.send_header("Cache-Control", "no-store")
                super().end_headers()

        self._server = server(folder, handler=Faulty)
        self.url = f"http://127.0.0.1:{self._server.server_port}{PREFIX}"
        threading.Thread(target=self._server.serve_forever, daemon=True).start()

    def write(self, name, text):
        path = self.site / name
        path.parent.mkdir(exist_ok=True)
        path.unlink(missing_ok=True)
        path.write_text(text, "utf-8")

    def deploy(self, number):
        for name in MARKERS:
            self.write(name, str(number))
        offline.write_manifest(self.site, self.version)

    def stop(self):
        """Close the port, and drop the connections that are still open."""
        self.before = lambda _path: True
        self._server.shutdown()
        self._server.server_close()


def _link(source, target):
    try:
        if source.endswith((".html", offline.MANIFEST)):
            shutil.copy(source, target)
        else:
            os.link(source, target)
    except OSError:
        shutil.copy(source, target)


def _unused(folder, names):
    """Leave out the Chinese edition and all exercises but one: they are two thirds of the files."""
    if folder.endswith("/exercises"):
        return [name for name in names if name != "self-healing" and os.path.isdir(f"{folder}/{name}")]
    return ["zh"]


class FirefoxTabs(Firefox):
    """Firefox with numbered tabs."""

    def __init__(self, profile):
        super().__init__(profile)
        self._tabs = [self._tab]

    def switch(self, number):
        if number == len(self._tabs):
            self._tabs.append(self._call("browsingContext.create", type="tab")["context"])
            self._call("browsingContext.setViewport", context=self._tabs[-1], viewport={"width": 1366, "height": 768})
        self._tab = self._tabs[number]
        self._call("browsingContext.activate", context=self._tab)

    def close_tabs(self):
        while self._tabs:
            self._call("browsingContext.close", context=self._tabs.pop())
        self.switch(0)

    def click(self, selector, text=""):
        # The first page scrolls smoothly, so a button would still be moving at the click.
        self.evaluate("document.documentElement.style.scrollBehavior = 'auto'")
        super().click(selector, text)

    def stop_service_worker(self):
        """Do nothing: WebDriver BiDi has no such command."""


class ChromiumTabs:
    """Chromium with the methods of `FirefoxTabs`."""

    def __init__(self, chromium):
        self.context = chromium.new_context(viewport={"width": 1366, "height": 768})
        self.context.add_init_script(AS_JUPYTER)
        self.context.set_default_timeout(PATIENCE)
        self.switch(0)

    def switch(self, number):
        self.page = self.context.pages[number] if number < len(self.context.pages) else self.context.new_page()

    def close_tabs(self):
        for page in self.context.pages:
            page.close()
        self.switch(0)

    def open(self, url):
        self.page.goto(url, wait_until="domcontentloaded")

    def evaluate(self, expression):
        return self.page.evaluate(expression)

    def wait_for(self, expression):
        self.page.wait_for_function(expression)

    def wait_for_text(self, selector, text=""):
        self.page.locator(f"{selector}:visible", has_text=text).last.wait_for()

    def click(self, selector, text=""):
        self.page.locator(f"{selector}:visible", has_text=text).last.click()

    def stop_service_worker(self):
        session = self.context.new_cdp_session(self.page)
        session.send("ServiceWorker.enable")
        session.send("ServiceWorker.stopAllWorkers")
        session.detach()

    def screenshot(self, path):
        self.page.screenshot(path=path)

    def close(self):
        self.context.close()
