// Writes a task's solution from the terminal or the board into the task's cell, so that the notebook stores it.

import { NotebookActions, type NotebookPanel } from "@jupyterlab/notebook";
import { _ } from "../../i18n";
import type { TaskAnswer } from "../dock/connection";
import { sourceOf } from "../workbench/cells";
import { taskName } from "./steps";

export function storeAnswer(panel: NotebookPanel, { task, original, source, runs }: TaskAnswer): void {
  const cell = panel.content.widgets.find((one) => one.model.type === "code" && taskName(one) === task);
  if (!cell || (sourceOf(cell).startsWith(source) && !runs)) return;
  const known = new Set([...original.split("\n"), ...source.split("\n")].map((line) => line.trimEnd()));
  const draft = sourceOf(cell)
    .split("\n")
    .filter((line) => line.trim() && !known.has(line.trimEnd()));
  const comments = draft.length ? [_("Your earlier text in this cell:"), ...draft].map((line) => `# ${line}`) : [];
  cell.model.sharedModel.setSource([source, ...comments].join("\n"));
  if (!runs) return;
  // Running a cell takes the keyboard, and the learner may be typing the next command.
  const focused = document.activeElement as HTMLElement | null;
  void NotebookActions.runCells(panel.content, [cell], panel.sessionContext).catch(() => {});
  focused?.focus({ preventScroll: true });
}
