"""WebKitGTK, which has Safari's engine, driven over WebDriver (https://www.w3.org/TR/webdriver2/).

Playwright drives only its own build of WebKit.
"""

from __future__ import annotations

import json
import os
import shutil
import signal
import socket
import subprocess
import urllib.error
import urllib.request
from contextlib import suppress
from pathlib import Path

from tests.browser.webdriver import PATIENCE, Browser, wait_for

_DRIVER, _XVFB = shutil.which("WebKitWebDriver"), shutil.which("Xvfb")
_BROWSER = next((path for lib in Path("/usr").glob("lib*") for path in lib.glob("*/webkit2gtk-4.*/MiniBrowser")), None)
#: Why WebKit cannot run here, or "".
MISSING = "" if _DRIVER and _XVFB and _BROWSER else "WebKit is not installed: apt-get install webkit2gtk-driver xvfb"
_WIDTH, _HEIGHT = 1366, 768
#: The display has room for the browser's own toolbar.
_SCREEN = f"{_WIDTH + 100}x{_HEIGHT + 200}x24"
_COLLECT_ERRORS = """(window.uncaughtErrors = [],
    addEventListener("error", event => uncaughtErrors.push(event.message)),
    addEventListener("unhandledrejection", event => uncaughtErrors.push(String(event.reason))))"""
#: Browsers report this as an error, but nothing was thrown: the other size changes are delivered in the next frame.
_DEFERRED_RESIZE = "ResizeObserver loop completed with undelivered notifications."
#: Resolves to the errors of the next 30 frames.
_WATCH_FRAMES = """(async (count = uncaughtErrors.length) => {
    for (let frame = 0; frame < 30; frame++) await new Promise(requestAnimationFrame);
    return uncaughtErrors.slice(count); })()"""
#: A proxy in the environment must not get the requests to the driver.
_HTTP = urllib.request.build_opener(urllib.request.ProxyHandler({}))


class WebKit(Browser):
    """One window with a page of 1366 x 768 pixels, on a display of its own."""

    def __init__(self, profile: Path):
        self._log, self._processes, self._session = profile / "log", [], ""
        try:
            self._display = self._start_display()
            self._start_driver(profile)
            # With another strategy, the driver waits for ever on pages that keep loading, such as lessons.
            wanted = {"pageLoadStrategy": "none", "unhandledPromptBehavior": "accept"}
            wanted["timeouts"] = {"script": PATIENCE * 1000}
            wanted["webkitgtk:browserOptions"] = {"binary": str(_BROWSER), "args": ["--automation"]}
            reply = self._call("/session", capabilities={"alwaysMatch": wanted})
            self._session = f"/session/{reply['sessionId']}"
            self.resize(_WIDTH, _HEIGHT)
        except BaseException:
            self.close()
            raise

    def _start(self, command, **options):
        with self._log.open("a") as log:
            # The browser's processes join the driver's group, so `close` ends them too.
            self._processes.append(subprocess.Popen(command, stdout=log, stderr=log, start_new_session=True, **options))

    def _start_display(self):
        reader, writer = os.pipe()
        self._start([_XVFB, "-displayfd", str(writer), "-screen", "0", _SCREEN, "-nolisten", "tcp"], pass_fds=[writer])
        os.close(writer)
        with open(reader) as numbers:
            number = numbers.readline().strip()
        assert number, self._log.read_text()
        return f":{number}"

    def _start_driver(self, profile):
        # The driver cannot choose a free port itself.
        with socket.create_server(("127.0.0.1", 0)) as free:
            port = free.getsockname()[1]
        self._url = f"http://127.0.0.1:{port}"
        settings = {"DISPLAY": self._display, "HOME": str(profile), "WEBKIT_DISABLE_COMPOSITING_MODE": "1"}
        self._start([_DRIVER, "--host=127.0.0.1", f"--port={port}"], env=os.environ | settings | {"no_proxy": "*"})

        def is_listening():
            assert self._processes[-1].poll() is None, self._log.read_text()
            with suppress(OSError), _HTTP.open(f"{self._url}/status", timeout=PATIENCE):
                return True

        wait_for(is_listening, "WebKit's driver to start")

    def _call(self, path, **params):
        request = urllib.request.Request(self._url + self._session + path, json.dumps(params).encode())
        try:
            with _HTTP.open(request, timeout=PATIENCE) as response:
                return json.load(response)["value"]
        except urllib.error.HTTPError as error:
            raise AssertionError(error.read().decode()) from None

    @property
    def errors(self):
        """The page's uncaught exceptions since `open` returned. The driver does not report earlier ones.

        A deferred resize counts only if it still recurs, because the layout then never settles.
        """
        thrown = [one for one in self.evaluate("window.uncaughtErrors") if one != _DEFERRED_RESIZE]
        return thrown + self.evaluate(_WATCH_FRAMES)

    def resize(self, width, height):
        """Set the size of the page, which is at most the initial one."""
        self._toolbar = self.evaluate("outerHeight - innerHeight")
        self._call("/window/rect", x=0, y=0, width=width, height=height + self._toolbar)
        self.wait_for(f"innerWidth === {width} && innerHeight === {height}")

    def open(self, url):
        self.evaluate("void (window.isEarlierPage = true)")
        self._call("/url", url=url)

        def is_open():
            # A script fails if the page is replaced while it runs.
            with suppress(AssertionError):
                return self.evaluate("!window.isEarlierPage && document.readyState !== 'loading'")

        wait_for(is_open, url)
        self.evaluate(_COLLECT_ERRORS)

    def evaluate(self, expression):
        """Return the value of a JavaScript expression, if JSON can represent it."""
        return self._call("/execute/sync", script=f"return ({expression});", args=[])

    def _click_element(self, expression):
        box = self.evaluate(f"{expression}.getBoundingClientRect().toJSON()")
        self.click_at(box["x"] + box["width"] / 2, box["y"] + box["height"] / 2)

    def _perform(self, device, actions):
        self._call("/actions", actions=[{"type": device, "id": device, "actions": actions}])

    def screenshot(self, path):
        """Save a picture of the page. It comes from the display, because the driver's screenshot can hang."""
        from PIL import ImageGrab

        width, height = self.evaluate("[innerWidth, innerHeight]")
        ImageGrab.grab((0, self._toolbar, width, self._toolbar + height), xdisplay=self._display).save(path)

    def close(self):
        for process in reversed(self._processes):
            with suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGTERM)
            try:
                process.wait(30)
            except subprocess.TimeoutExpired:
                process.kill()
