// What a screen reader gets of a lesson's step: its text with the focus, and its results as they arrive.

import type { Cell, CodeCell } from "@jupyterlab/cells";
import type { Notebook } from "@jupyterlab/notebook";
import { announce, displayedText, liveRegion, sentences } from "../../announce";
import { _ } from "../../i18n";
import { element } from "../../terminal/dom";
import { forEachCodeCell } from "../notebook/notebooks";
import { answerFieldOf } from "./answer-field";
import type { Guide } from "./guide";
import { isEdited, kindOf, type Step } from "./steps";

/** Outputs arrive in pieces, and are rendered a moment later. */
const SETTLE_MILLISECONDS = 300;
/** A longer output is only counted, because a table is easier to read than to listen to. */
const MAX_LINES = 3;
const VERDICT = ".k8slab-task, .k8slab-feedback";
const TEXT = ".jp-RenderedText";

const uniqueId = () => `k8slab-text-${Math.random().toString(36).slice(2)}`;

/** The description of the places that get the focus, which skips over a step's text. */
export class StepDescription {
  /** The part that is no text of the lesson: the cell's commands, and what to press. */
  readonly node = element("span", { id: uniqueId(), hidden: "" });
  /** Whether the learner has acted on the step. Its text would then be read again before each verdict. */
  isHeard = false;

  /** Follow the step's texts and its editor, which are rendered after the step appears. `key` says what to press. */
  update({ cells, stop }: Step, key: string): void {
    // A screen reader repeats a description that changes, so it does not follow what the learner types.
    if (!stop?.editor?.hasFocus() || !isEdited(stop)) {
      const lines = stop && !kindOf(stop).isHidden ? [...stop.node.querySelectorAll(".cm-line")] : [];
      const text = sentences(...lines.map((line) => line.textContent), key);
      if (text !== this.node.textContent) this.node.textContent = text;
    }
    const texts = [...cells.flatMap(({ node }) => node.querySelector(".jp-MarkdownOutput") ?? []), this.node];
    for (const text of texts) text.id ||= uniqueId();
    const ids = this.isHeard ? "" : texts.map(({ id }) => id).join(" ");
    const cell = stop ?? cells[0];
    for (const node of [cell?.node, cell?.node.querySelector(".cm-content"), answerFieldOf(cell)])
      if (node && node.getAttribute("aria-describedby") !== ids) node.setAttribute("aria-describedby", ids);
  }
}

function spokenForm(output: HTMLElement): string {
  const text = displayedText(output);
  const count = text.split("\n").length;
  return output.matches(TEXT) && count > MAX_LINES ? _("The output has {count} lines.", { count }) : text;
}

/** Announce the new verdicts and hints of the lesson's cells, and the printed output of the current step. */
export function announceResults(notebook: Notebook, guide: Guide): void {
  liveRegion();
  const changed = new Set<Cell>();
  const known = new WeakSet<Element>();
  let timer = 0;
  const speak = () => {
    const cells = notebook.widgets.filter((cell) => changed.has(cell));
    changed.clear();
    for (const cell of cells) {
      const wanted = cell === guide.step.stop || cell === notebook.activeCell ? `${VERDICT}, ${TEXT}` : VERDICT;
      for (const output of (cell as CodeCell).outputArea.node.querySelectorAll<HTMLElement>(wanted)) {
        if (!known.has(output) && notebook.isVisible) announce(spokenForm(output));
        known.add(output);
      }
    }
  };
  forEachCodeCell(notebook, (cell) =>
    cell.model.outputs.changed.connect(() => {
      // A restore replays the cells of earlier steps, which answer nothing that the learner has just done.
      if (guide.isLost) return;
      changed.add(cell);
      clearTimeout(timer);
      timer = window.setTimeout(speak, SETTLE_MILLISECONDS);
    }, notebook),
  );
}
