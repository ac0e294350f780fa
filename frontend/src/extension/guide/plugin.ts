// The plugin that opens lessons in the guided view, and keeps their results and their board on the screen.

import type { JupyterFrontEndPlugin } from "@jupyterlab/application";
import { INotebookTracker } from "@jupyterlab/notebook";
import { addStyle } from "../../bundles";
import { type Dock, IDock } from "../dock/dock";
import { forEachNotebook, whenMetadata } from "../notebook/notebooks";
import css from "./guide.css";
import { pinBoard } from "./pinned-board";
import { limitResults } from "./tall-results";
import { GuidedView } from "./view";

export const guidePlugin: JupyterFrontEndPlugin<void> = {
  id: "k8slab:guide",
  description: "Shows a lesson one step at a time, and keeps each result in view.",
  autoStart: true,
  requires: [INotebookTracker, IDock],
  activate(app, tracker: INotebookTracker, dock: Dock) {
    addStyle(css);
    forEachNotebook(tracker, (panel) => {
      const start = () => {
        panel.content.addClass("k8slab-lesson");
        new GuidedView(app, panel);
        limitResults(panel.content);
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
