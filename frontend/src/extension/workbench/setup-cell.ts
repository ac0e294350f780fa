// Shows a button in place of an exercise's set-up code, so that the exercise opens with its task.

import type { CodeCell } from "@jupyterlab/cells";
import { NotebookActions, type NotebookPanel } from "@jupyterlab/notebook";
import { _ } from "../../i18n";
import { button, element } from "../../terminal/dom";
import { sourceOf } from "./cells";

const FOLDED = "k8slab-setup-folded";

export async function foldSetup(panel: NotebookPanel): Promise<void> {
  const { content, sessionContext } = panel;
  const cell = content.widgets.find(({ model }) => model.type === "code") as CodeCell | undefined;
  // A set-up that asks for the learner's login must stay in view.
  if (!cell || !/Exercise\(/.test(sourceOf(cell)) || /\blearner *=/.test(sourceOf(cell))) return;
  const run = () => NotebookActions.runCells(content, [cell], sessionContext).catch(() => {});
  const start = button(_("Start the exercise"), run, { class: "is-primary" });
  const toggle = button("", () => fold(!cell.hasClass(FOLDED)), { class: "k8slab-guide-all" });
  const fold = (isFolded: boolean) => {
    cell.toggleClass(FOLDED, isFolded);
    toggle.textContent = isFolded ? _("Show the first code cell (set-up)") : _("Hide the first code cell (set-up)");
    toggle.ariaExpanded = String(!isFolded);
  };
  const draw = () => {
    start.hidden = cell.model.executionCount !== null;
    start.disabled = cell.model.executionState === "running";
  };
  const bar = element("div", { class: "k8slab-setup", "data-lm-suppress-shortcuts": "true" }, start, toggle);
  // The notebook would move the focus to its active cell.
  for (const type of ["mousedown", "focusin"]) bar.addEventListener(type, (event) => event.stopPropagation());
  cell.model.stateChanged.connect(draw, cell);
  cell.model.sharedModel.changed.connect((_sender, { sourceChange }) => sourceChange && fold(false), cell);
  fold(true);
  draw();
  await cell.ready;
  cell.node.querySelector(".jp-Cell-header")?.append(bar);
}
