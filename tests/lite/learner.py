"""Somebody who learns in the site: opens pages, runs cells, and notes what went wrong."""

from __future__ import annotations

import json
from typing import Any
from urllib.parse import urlsplit

from tests.browser.jupyter import AS_JUPYTER

PATIENCE = 180_000
"""Milliseconds; busy machines take long to start a kernel."""


class Learner:
    """A browser with its own storage. Every request to another host is noted in `strangers`, errors in `errors`."""

    def __init__(self, chromium: Any, address: str, dark: bool = False, is_new_user: bool = False) -> None:
        self.address, self.strangers, self.errors = address, [], []
        scheme = "dark" if dark else "light"
        self.context = chromium.new_context(viewport={"width": 1240, "height": 1250}, color_scheme=scheme)
        self.context.set_default_timeout(PATIENCE)
        if not is_new_user:
            self.context.add_init_script(AS_JUPYTER)
        self.context.on("request", self._note)
        self.page = self.context.new_page()
        self.page.on("pageerror", lambda error: self.errors.append(error.stack or str(error)))

    def _note(self, request: Any) -> None:
        if urlsplit(request.url).netloc not in ("", urlsplit(self.address).netloc):
            self.strangers.append(request.url)

    def open(self, notebook: str) -> None:
        """Open a notebook and wait for its kernel."""
        self.page.goto(f"{self.address}notebooks/index.html?path={notebook}")
        self.wait_for_kernel()

    def wait_for_kernel(self) -> None:
        """Wait until cells can be run."""
        self.page.wait_for_function(
            """() => window.jupyterapp?.shell.currentWidget?.sessionContext?.session?.kernel?.status === "idle" """
        )

    def run_all(self) -> None:
        """Run all cells and wait until they are done."""
        self.page.evaluate("() => window.jupyterapp.commands.execute('notebook:run-all-cells')")

    def run(self, code: str) -> str:
        """Run code in the notebook's kernel; returns what it printed and showed as text. Raises AssertionError."""
        said = self.page.evaluate(
            """async code => {
                const kernel = window.jupyterapp.shell.currentWidget.sessionContext.session.kernel;
                const future = kernel.requestExecute({code}), said = [];
                future.onIOPub = ({content}) => said.push(content.text ?? content.data?.["text/plain"] ?? "");
                const {content} = await future.done;
                return {status: content.status, why: content.evalue ?? "", text: said.join("")};
            }""",
            code,
        )
        assert said["status"] == "ok", said
        return said["text"]

    def outputs(self) -> list[tuple[str, str]]:
        """Kind and text of each output in the notebook."""
        cells = self.page.evaluate(
            "() => window.jupyterapp.shell.currentWidget.context.model.toJSON().cells.flatMap(c => c.outputs ?? [])"
        )
        return [(one["output_type"] + one.get("name", ""), json.dumps(one)) for one in cells]

    def sources(self) -> list[str]:
        """The text of each cell."""
        return self.page.evaluate(
            "() => window.jupyterapp.shell.currentWidget.content.widgets.map(cell => cell.model.sharedModel.source)"
        )

    def write(self, text: str) -> None:
        """Write into the first cell of code."""
        self.page.evaluate(
            """text => {
                const {widgets} = window.jupyterapp.shell.currentWidget.content;
                widgets.find(cell => cell.model.type === "code").model.sharedModel.source = text; }""",
            text,
        )

    def pretend_older(self) -> None:
        """Save the notebook as if the site had had another version when it was first opened."""
        self.page.evaluate(
            """() => {
                const {model} = window.jupyterapp.shell.currentWidget.context;
                model.setMetadata("k8slab", {...model.getMetadata("k8slab"), version: "of last year"}); }"""
        )
        self.save()

    def save(self) -> None:
        """Save the notebook, as Ctrl+S does."""
        self.page.evaluate("() => window.jupyterapp.commands.execute('docmanager:save')")

    def close(self) -> None:
        """Close the browser; what was stored is gone."""
        self.context.close()
