// The steps of a lesson, derived from its cells. `docs/reference/course-files.md` describes the rules.
// `k8slab/course/lessons/step_titles.py` must find the same steps, because it names them in the hub's live view.

import type { Cell, CodeCell, ICellModel } from "@jupyterlab/cells";
import type { Notebook } from "@jupyterlab/notebook";
import { isRecorded } from "../dock/recorded";
import { KUBECTL_LINE } from "../notebook/cell-language";
import { sourceOf } from "../workbench/cells";

/** `passive` cells are only shown. `automatic` ones reveal an answer or prepare a later part of the lesson. */
type Role = "passive" | "setup" | "question" | "automatic" | "check" | "task" | "challenge" | "run";

interface Kind {
  role: Role;
  /** Whether the cell only calls the lesson, so that it runs by itself and its code is hidden. */
  isHidden: boolean;
}

export interface Step {
  cells: Cell[];
  /** The cell at which the step waits for the learner. The last step of a lesson may have none. */
  stop?: CodeCell;
  /** The code cells that run after `stop`: the answer to a prediction, or the check of a challenge. */
  after: CodeCell[];
}

/** The notebook metadata with the released cells (`k8slab/course/structure/release.py`). */
export const ORIGINAL = "k8slab_original";

const TASK = /^# task: ([\w-]+)/m;
const CALLS: [Role, RegExp][] = [
  ["question", /^(\w+ *= *)?((lesson\.)?predict|lesson\.recall)\(/],
  ["automatic", /^(\w+\.reveal|scripts\.set_up)\(/],
  ["check", /^lesson\.check\(/],
];
/** A line that does nothing by itself: a name to display, an import, or the rest of a call. */
const INERT = /^(\w+$|(from|import) |[\s)\]])/;

/** A cell keeps its first role, so that the steps do not change while the learner types or adds cells. */
const kinds = new WeakMap<ICellModel, Kind & { source: string }>();

/** Return a cell's lines that are neither empty nor comments. */
export const codeLines = (cell: Cell): string[] => sourceOf(cell).match(/^[ \t]*[^#\s].*/gm) ?? [];

/** Return the name of the short task that a cell answers, or "". */
export function taskName(cell: Cell): string {
  return (TASK.exec(sourceOf(cell)) ?? /^task-(.+)/.exec(cell.model.id))?.[1] ?? "";
}

/** Tell whether the learner has added a cell. One that was cut and pasted has a new ID, but a released source. */
function isOwn(cell: Cell, released: unknown): boolean {
  if (!Array.isArray(released)) return false;
  return released.every((one) => one?.id && one.id !== cell.model.id && one.source !== sourceOf(cell));
}

function classify(cell: Cell, isFirstCode: boolean, released: unknown): Kind {
  const shown = (role: Role) => ({ role, isHidden: false });
  if (cell.model.type !== "code" || isRecorded(cell)) return shown("passive");
  const [tags, lines] = [cell.model.getMetadata("tags") ?? [], codeLines(cell)];
  if (tags.includes("challenge") || /^# Write your (answer|YAML) here/m.test(sourceOf(cell))) return shown("challenge");
  if (taskName(cell)) return shown("task");
  if (!lines.length || isOwn(cell, released)) return shown("passive");
  const hasCommand = lines.some((line) => KUBECTL_LINE.test(line));
  if (isFirstCode) return { role: "setup", isHidden: !hasCommand && /^(%load_ext|from) k8slab/m.test(sourceOf(cell)) };
  const [role, call] = CALLS.find(([, pattern]) => lines.some((line) => pattern.test(line))) ?? [];
  if (!role || !call) return shown("run");
  const isHidden = lines.every((line) => call.test(line) || INERT.test(line));
  return { role: isHidden || role !== "automatic" ? role : "run", isHidden };
}

export const kindOf = (cell: Cell): Kind => kinds.get(cell.model) ?? { role: "passive", isHidden: false };

/** Tell whether the learner has changed a cell since the notebook was opened. */
export const isEdited = (cell: Cell): boolean => kinds.get(cell.model)?.source !== sourceOf(cell);

/** Return the index of the last cell of the step that waits at `index`. */
function endOfStep(cells: readonly Cell[], index: number): number {
  const [role, ...later] = cells.slice(index).map((cell) => kindOf(cell).role);
  if (role === "challenge") {
    const next = later.findIndex((one) => one !== "passive" && one !== "run");
    if (later[next] === "check") return index + 1 + next;
  }
  const follows = (cell?: Cell) => cell && kindOf(cell).isHidden && kindOf(cell).role !== "question";
  return role !== "setup" && follows(cells[index + 1]) ? endOfStep(cells, index + 1) : index;
}

/** Divide a lesson into steps. The first is the introduction, up to the set-up. */
export function stepsOf({ widgets: cells, model }: Notebook): Step[] {
  // Reading metadata copies it, and this function runs for each frame.
  const released = cells.some((cell) => !kinds.has(cell.model)) && model?.getMetadata(ORIGINAL);
  let isFirstCode = true;
  for (const cell of cells) {
    if (!kinds.has(cell.model))
      kinds.set(cell.model, { ...classify(cell, isFirstCode, released), source: sourceOf(cell) });
    isFirstCode &&= kindOf(cell).role === "passive";
  }
  const isActive = (cell: Cell): cell is CodeCell => kindOf(cell).role !== "passive";
  // A code cell that the learner adds below a step belongs to that step.
  const isAdded = (cell?: Cell) => cell?.model.type === "code" && !isActive(cell);
  const steps: Step[] = [];
  for (let start = 0; start < cells.length; ) {
    const at = cells.findIndex((cell, index) => index >= start && isActive(cell) && kindOf(cell).role !== "automatic");
    let end = at < 0 ? cells.length - 1 : endOfStep(cells, at);
    while (isAdded(cells[end + 1])) end++;
    const [stop, ...after] = at < 0 ? [] : cells.slice(at, end + 1).filter(isActive);
    steps.push({ cells: cells.slice(start, end + 1), stop, after });
    start = end + 1;
  }
  return steps;
}
