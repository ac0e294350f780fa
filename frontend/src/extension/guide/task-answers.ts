// Stores work from the terminal and the board in the notebook: a task's solution in its cell, and the rest as metadata.

import { NotebookActions, type NotebookPanel } from "@jupyterlab/notebook";
import { _ } from "../../i18n";
import type { LessonWork, TaskAnswer } from "../dock/connection";
import { sourceOf } from "../workbench/cells";
import { taskName } from "./steps";

const WORK = "k8slab_work";

export function storeAnswer(panel: NotebookPanel, { task, original, source, runs }: TaskAnswer): void {
  const cell = panel.content.widgets.find((one) => one.model.type === "code" && taskName(one) === task);
  if (!cell || (sourceOf(cell).startsWith(source) && !runs)) return;
  const commands = (text: string) => (text.match(/(.*\\\n)*.*\S/g) ?? []) as string[];
  const known = new Set(commands(`${original}\n${source}`));
  const draft = commands(sourceOf(cell)).flatMap((command) => (known.has(command) ? [] : command.split("\n")));
  const comments = draft.length ? [_("Your earlier text in this cell:"), ...draft].map((line) => `# ${line}`) : [];
  cell.model.sharedModel.setSource([source, ...comments].join("\n"));
  if (!runs) return;
  // Running a cell takes the keyboard, and the learner may be typing the next command.
  const focused = document.activeElement as HTMLElement | null;
  void NotebookActions.runCells(panel.content, [cell], panel.sessionContext).catch(() => {});
  focused?.focus({ preventScroll: true });
}

export function storeWork({ content }: NotebookPanel, work: object): void {
  content.widgets.find(({ model }) => model.type === "code")?.model.setMetadata(WORK, work);
}

export function storedWork({ content }: NotebookPanel): LessonWork {
  const cells = content.widgets.filter(({ model }) => model.type === "code");
  const tasks: Record<string, string> = {};
  for (const cell of cells.filter(taskName)) tasks[taskName(cell)] ??= sourceOf(cell);
  return { work: cells.map(({ model }) => model.getMetadata(WORK)).find(Boolean) ?? {}, tasks };
}
