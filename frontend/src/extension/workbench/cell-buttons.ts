// The buttons among an exercise's cells, which replace Jupyter's Run button and File menu on the quiet screen.

import type { Cell } from "@jupyterlab/cells";
import { NotebookActions, type NotebookPanel } from "@jupyterlab/notebook";
import { type PanelLayout, Widget } from "@lumino/widgets";
import { _ } from "../../i18n";
import { button, element } from "../../terminal/dom";
import { isOnHub } from "../hub/service";
import { forEachCodeCell } from "../notebook/notebooks";
import { downloadButton } from "./download";

export function addCellButtons(panel: NotebookPanel): void {
  const { content, sessionContext } = panel;
  forEachCodeCell(content, (cell) => {
    const run = () => {
      // The notebook scrolls to its active cell after a run.
      content.activeCellIndex = content.widgets.indexOf(cell);
      NotebookActions.runCells(content, [cell], sessionContext).catch(() => {});
    };
    void addRow(cell, button(_("Run"), run, { title: _("Shift+Enter: {action}", { action: _("Run") }) }));
  });
  const submission = content.widgets.find(
    ({ model }) => model.type === "markdown" && model.getMetadata("tags")?.includes("submission"),
  );
  // On a hub, that text gets the Hand in button.
  if (submission && !isOnHub())
    void addRow(submission, downloadButton(panel), _("This button does the same as File → Download."));
}

/** Add a row between a cell's input and its output. */
async function addRow(cell: Cell, ...children: (Node | string)[]): Promise<void> {
  const row = element("div", { class: "k8slab-cell-buttons", "data-lm-suppress-shortcuts": "true" }, ...children);
  // The notebook would move the focus to its active cell.
  for (const type of ["mousedown", "focusin"]) row.addEventListener(type, (event) => event.stopPropagation());
  await cell.ready;
  if (cell.isDisposed) return;
  const layout = cell.layout as PanelLayout;
  const input = layout.widgets.findIndex((part) => part.hasClass("jp-Cell-inputWrapper"));
  layout.insertWidget(input + 1, new Widget({ node: row }));
}
