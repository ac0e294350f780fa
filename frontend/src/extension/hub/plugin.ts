// The plugin for a JupyterHub with k8slab's service. Elsewhere it does nothing.

import type { JupyterFrontEndPlugin } from "@jupyterlab/application";
import { INotebookTracker, type NotebookPanel } from "@jupyterlab/notebook";
import { addStyle } from "../../bundles";
import { _ } from "../../i18n";
import { element } from "../../terminal/dom";
import { forEachNotebook, whenMetadata } from "../notebook/notebooks";
import { handInButton } from "./hand-in";
import { isOnHub } from "./service";
import { reportSteps } from "./steps";
import css from "./style.css";
import { LocalTimeElement } from "./time";

/** Add the Hand in button below the text that says how to submit. */
async function offerHandIn(panel: NotebookPanel): Promise<void> {
  const text = panel.content.widgets.find(
    ({ model }) => model.type === "markdown" && model.getMetadata("tags")?.includes("submission"),
  );
  await text?.ready;
  const note = _("On this hub, use this button instead of a download.");
  text?.node.append(element("p", { class: "k8slab-hand-in-note" }, ...handInButton(panel), note));
}

export const hubPlugin: JupyterFrontEndPlugin<void> = {
  id: "k8slab:hub",
  description: "Hands in exercises on a JupyterHub, and reports the steps of lessons to it.",
  autoStart: true,
  requires: [INotebookTracker],
  activate(app, tracker: INotebookTracker) {
    if (!isOnHub()) return;
    addStyle(css);
    customElements.define("k8slab-time", LocalTimeElement);
    document.addEventListener("click", ({ target }) => {
      if ((target as Element).closest?.(".k8slab-download")) void app.commands.execute("docmanager:download");
    });
    forEachNotebook(tracker, (panel) => {
      reportSteps(panel);
      void whenMetadata(
        panel,
        ({ exercise }) => exercise,
        () => offerHandIn(panel),
      );
    });
  },
};
