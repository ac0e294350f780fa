// The cells of the guided view without their code for the lab, until the learner asks for it with **Show code**.

import type { Cell } from "@jupyterlab/cells";
import type { CodeMirrorEditor } from "@jupyterlab/codemirror";
import type { NotebookPanel } from "@jupyterlab/notebook";
import { courseMetadata, forEachCodeCell } from "../notebook/notebooks";
import { sourceOf } from "../workbench/cells";
import { addAnswerField } from "./answer-field";
import { setFolding } from "./folded-lines";
import { variablesIn, withOpenTarget } from "./line-labels";
import { labelAnswer } from "./shown-answer";
import { ORIGINAL } from "./steps";

/** The class of a notebook whose cells are folded. */
const FOLDED = "k8slab-folded";

/** Tell whether a cell shows its Python as code. The notebook's setting is the default for its cells. */
function teachesPython(cell: Cell, panel: NotebookPanel): boolean {
  return Boolean(cell.model.getMetadata("k8slab")?.python ?? courseMetadata(panel).python);
}

export class PlainCells {
  private readonly updates = new Map<Cell, () => void>();
  private isFolded = false;

  /** `submit` is called with a cell in whose answer field the learner has pressed Enter. */
  constructor(
    private readonly panel: NotebookPanel,
    submit: (cell: Cell) => void,
  ) {
    const stored = panel.model?.getMetadata(ORIGINAL);
    const released: { id: string; source: string }[] = Array.isArray(stored) ? stored : [];
    const sources = panel.content.widgets.map(sourceOf).join("\n");
    const variables = variablesIn(sources);
    // The event does not bubble, and Jupyter replaces a cell's output for each attempt.
    panel.content.node.addEventListener(
      "toggle",
      ({ target }) => {
        const cell = panel.content.widgets.find(({ node }) => node.contains(target as Node));
        if (cell && !teachesPython(cell, panel)) labelAnswer(target as HTMLElement, variables);
      },
      true,
    );
    forEachCodeCell(panel.content, async (cell) => {
      const source = released.length ? released.find((one) => one?.id === cell.model.id)?.source : sourceOf(cell);
      const isChallenge = cell.model.getMetadata("tags")?.includes("challenge");
      const given = String(source ?? "")
        .split("\n")
        .filter((line) => !teachesPython(cell, panel) || line.startsWith("%%"))
        .map((line) => (isChallenge ? withOpenTarget(line) : line));
      await cell.ready;
      if (cell.isDisposed) return;
      const updateField = addAnswerField(cell, () => submit(cell));
      const update = () => {
        const { editor } = cell.editor as CodeMirrorEditor;
        editor.dispatch({ effects: setFolding.of(this.isFolded ? { given, variables } : null) });
        updateField?.();
      };
      this.updates.set(cell, update);
      cell.disposed.connect(() => this.updates.delete(cell));
      update();
    });
  }

  fold(isFolded: boolean): void {
    if (isFolded === this.isFolded) return;
    this.isFolded = isFolded;
    this.panel.content.toggleClass(FOLDED, isFolded);
    for (const update of this.updates.values()) update();
  }
}
