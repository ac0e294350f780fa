// The dock's Task tab in a stage, which keeps the instruction and the latest verdict beside the learner's code.

import type { Cell, CodeCell } from "@jupyterlab/cells";
import type { NotebookPanel } from "@jupyterlab/notebook";
import { SimplifiedOutputArea } from "@jupyterlab/outputarea";
import { Panel } from "@lumino/widgets";
import type { Dock } from "../dock/dock";
import { sourceOf } from "../workbench/cells";
import { kindOf } from "./steps";

/** The class of a stage's code cell while its Task tab is on the screen. */
export const HAS_TASK_PANE = "k8slab-has-task-pane";

class StagePane extends Panel {
  cell?: Cell;

  /** Show the text above a challenge from its last heading on, below its own outputs and those of its check. */
  fill({ content }: NotebookPanel, cell: Cell): void {
    const [{ widgets, rendermime }, at] = [content, content.widgets.indexOf(cell)];
    const check = widgets.slice(at).find((one) => kindOf(one).role === "check") as CodeCell | undefined;
    const texts = widgets.slice(0, at).filter(({ model }) => model.type === "markdown");
    const sections = texts
      .map(sourceOf)
      .join("\n\n")
      .split(/^(?=## )/m);
    for (const old of [...this.widgets]) old.dispose();
    this.cell = cell;
    // The verdict names the line of an exception.
    void cell.ready.then(() => cell.editor?.setOption("lineNumbers", true));
    for (const { model } of [cell as CodeCell, ...(check ? [check] : [])]) {
      this.addWidget(new SimplifiedOutputArea({ model: model.outputs, rendermime }));
      model.outputs.changed.connect(() => this.node.scrollTo(0, 0), this);
    }
    const instruction = rendermime.createRenderer("text/markdown");
    this.addWidget(instruction);
    void instruction.renderModel(rendermime.createModel({ data: { "text/markdown": sections.at(-1) ?? "" } }));
  }

  protected override onAfterShow(): void {
    this.cell?.addClass(HAS_TASK_PANE);
  }

  protected override onAfterHide(): void {
    this.cell?.removeClass(HAS_TASK_PANE);
  }
}

export function addStagePane(panel: NotebookPanel, dock: Dock): void {
  const [{ content }, { board }] = [panel, dock.of(panel)];
  if (!content.widgets.some((cell) => /^lesson *= *Stage\(/m.test(sourceOf(cell)))) return;
  const pane = new StagePane();
  pane.addClass("k8slab-stage-pane");
  pane.node.tabIndex = 0;
  pane.hide();
  content.activeCellChanged.connect((_sender, cell) => {
    if (!cell || cell === pane.cell || kindOf(cell).role !== "challenge" || !dock.fits) return;
    if (!pane.cell) board.addTask(pane);
    pane.fill(panel, cell);
    board.select("task");
  }, pane);
}
