// The plugin that opens lessons in the guided view, and keeps their results and their board on the screen.

import { EditorView } from "@codemirror/view";
import type { JupyterFrontEndPlugin } from "@jupyterlab/application";
import { IEditorExtensionRegistry } from "@jupyterlab/codemirror";
import { INotebookTracker } from "@jupyterlab/notebook";
import { addStyle } from "../../bundles";
import { type Dock, IDock } from "../dock/dock";
import { forEachCodeCell, forEachNotebook, whenMetadata } from "../notebook/notebooks";
import css from "./guide.css";
import { pinBoard } from "./pinned-board";
import { ROOM_BELOW } from "./scroller";
import { limitResult } from "./tall-results";
import { GuidedView } from "./view";

/** An editor scrolls its caret into view, which must be above the buttons of the step. */
const caretMargin = EditorView.scrollMargins.of(({ dom }) =>
  dom.closest(".k8slab-guided") ? { bottom: ROOM_BELOW } : null,
);

export const guidePlugin: JupyterFrontEndPlugin<void> = {
  id: "k8slab:guide",
  description: "Shows a lesson one step at a time, and keeps each result in view.",
  autoStart: true,
  requires: [INotebookTracker, IDock, IEditorExtensionRegistry],
  activate(app, tracker: INotebookTracker, dock: Dock, editors: IEditorExtensionRegistry) {
    addStyle(css);
    editors.addExtension({
      name: "k8slab:guide",
      factory: () => ({ instance: () => caretMargin, reconfigure: () => null }),
    });
    forEachNotebook(tracker, (panel) => {
      const start = () => {
        panel.content.addClass("k8slab-lesson");
        new GuidedView(app, panel);
        forEachCodeCell(panel.content, limitResult);
        pinBoard(panel, dock);
      };
      void whenMetadata(
        panel,
        (about) => about.lesson && !about.exercise && !about.practice && !about.workbench,
        start,
      );
    });
  },
};
