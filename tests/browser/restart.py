"""A page reload and a server restart, after which a screen must show what it showed before."""

from __future__ import annotations

import subprocess
import time
from collections.abc import Callable
from difflib import unified_diff
from pathlib import Path
from pprint import pformat
from typing import Any
from urllib.parse import urlsplit

from tests.browser.jupyter import PATIENCE, Notebook, Server

#: A function that returns what a screen shows, as texts, lists or dicts that can be compared.
Shown = Callable[[], Any]
#: A screen has settled when it has not changed for this many milliseconds.
QUIET = 500
_IS_SAVED = """() => [...jupyterapp.shell.widgets("main")].every(({ context }) => !context?.model.dirty)"""
_HAS_KERNEL = """() => [...window.jupyterapp?.shell.widgets("main") ?? []]
    .some(({ sessionContext }) => sessionContext?.session?.kernel?.status === "idle")"""


def texts(page: Any, *selectors: str) -> dict[str, list[str]]:
    """Return the lines of the visible elements that match each selector."""
    found = {selector: page.locator(selector).filter(visible=True).all_inner_texts() for selector in selectors}
    # The offer of a quiz needs the kernel that ran the check, so a sentence takes its place after a restart.
    offer = ("Do you know your own solution?", "Four questions about")
    return {
        selector: [line for line in "\n".join(parts).splitlines() if line and not line.startswith(offer)]
        for selector, parts in found.items()
    }


def settled(page: Any, shown: Shown) -> Any:
    """Return what a screen shows once it has stopped changing, and the page has saved its documents by itself."""
    earlier, deadline = shown(), time.monotonic() + PATIENCE / 1000
    while True:
        page.wait_for_timeout(QUIET)
        page.wait_for_function(_IS_SAVED)
        if (now := shown()) == earlier:
            return now
        assert time.monotonic() < deadline, f"the screen keeps changing: {earlier} became {now}"
        earlier = now


def expect_shown(page: Any, shown: Shown, expected: Any) -> None:
    """Wait until a screen shows what is expected and keeps it, because widgets appear some time after the page."""
    deadline = time.monotonic() + PATIENCE / 1000
    while shown() != expected and time.monotonic() < deadline:
        page.wait_for_timeout(250)
    found = settled(page, shown)
    difference = unified_diff(pformat(expected).splitlines(), pformat(found).splitlines(), lineterm="")
    assert found == expected, "\n".join(difference)


def stop_server(server: Server) -> None:
    """Stop a server and its kernels, as Ctrl+C does. Its settings and files stay."""
    # The page that other tests share would keep a dialog about the lost connection.
    if server.idle is not None:
        server.idle.context.close()
        server.idle = None
    server.stop()


def start_server(server: Server) -> None:
    """Start a stopped server on its former port, because the browser's storage belongs to that origin."""
    port = f"--port={urlsplit(server.url).port}"
    command = [port if word.startswith("--port=") else word for word in server.process.args]
    (root,) = (Path(word.partition("=")[2]) for word in command if word.startswith("--ServerApp.root_dir="))
    server.process = subprocess.Popen(
        command, env=server._environment(), cwd=root, stdout=server._log, stderr=server._log
    )
    server._wait()


def reload(notebook: Notebook) -> None:
    """Reload the page, and wait for its kernel."""
    notebook.page.reload(wait_until="domcontentloaded")
    notebook.page.wait_for_function(_HAS_KERNEL)


def restart(notebook: Notebook, server: Server) -> None:
    """Leave the page, restart the server, open the same URL again, and wait for the new kernel."""
    page, url = notebook.page, notebook.page.url
    page.goto("about:blank")
    stop_server(server)
    start_server(server)
    page.goto(url, wait_until="domcontentloaded")
    page.wait_for_function(_HAS_KERNEL)


def expect_same_after_reload(notebook: Notebook, shown: Shown) -> None:
    """Reload the page, whose kernel keeps running, and compare what it shows."""
    before = settled(notebook.page, shown)
    reload(notebook)
    expect_shown(notebook.page, shown, before)


def expect_same_after_restart(
    notebook: Notebook, server: Server, shown: Shown, resume: Callable[[], object] = lambda: None
) -> None:
    """Restart the server, and compare what the page shows. `resume` does what the user must do to continue."""
    before = settled(notebook.page, shown)
    restart(notebook, server)
    resume()
    expect_shown(notebook.page, shown, before)


def restore_my_place(page: Any) -> None:
    """Click the button that a lesson or an exercise offers in a new kernel, and wait until its cells have run."""
    page.get_by_role("button", name="Restore my place").click()
    page.locator(".k8slab-restore").wait_for(state="hidden")
