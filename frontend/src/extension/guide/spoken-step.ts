// What a screen reader gets of a lesson's step: its text with the focus, then its results and the next key.

import type { Cell, CodeCell } from "@jupyterlab/cells";
import type { Notebook } from "@jupyterlab/notebook";
import { announceWhenRendered, displayedLines, liveRegion, sentences, spokenText } from "../../announce";
import { _ } from "../../i18n";
import { forEachCodeCell } from "../notebook/notebooks";
import { allShortcutHints, shortcutHint } from "../notebook/shortcuts";
import { answerFieldOf } from "./answer-field";
import { ACTION_LABELS, type Action, type Guide } from "./guide";
import { isEdited, kindOf } from "./steps";

/** A longer output is only counted, because a table is easier to read than to listen to. */
const MAX_LINES = 3;
/** An error is always spoken, but only the end of a long one, where a traceback has its message. */
const MAX_ERROR_LINES = 8;
const VERDICT = ".k8slab-task, .k8slab-feedback";
const TEXT = ".jp-RenderedText";
const ERROR = '[data-mime-type="application/vnd.jupyter.stderr"]';
/** The outputs above a question, such as the events that it asks about. */
const ABOVE_QUESTION = ".jp-OutputArea-child:has(~ * .k8slab-question) .jp-RenderedHTML";
/** The note of a question whose prediction is tested on the board. */
const WAITS_FOR_BOARD = ".k8slab-question .status.next";

export const keyHint = (action: Action): string => _("Shift+Enter: {action}", { action: _(ACTION_LABELS[action]) });

function spokenOutput(output: Element): string {
  const lines = displayedLines(output);
  if (output.matches(ERROR)) return sentences(...lines.slice(-MAX_ERROR_LINES));
  const isLong = output.matches(TEXT) && lines.length > MAX_LINES;
  return isLong ? _("The output has {count} lines.", { count: lines.length }) : sentences(...lines);
}

/** Return a cell's text or its commands. */
function spokenCell(cell: Cell): string {
  const text = cell.node.querySelector(".jp-MarkdownOutput");
  // The title gets its number later, and a screen reader would repeat the changed description.
  if (text) return sentences(...[...text.querySelectorAll(":scope > :not(h1)")].map(spokenText));
  const lines = kindOf(cell).isHidden ? [] : [...cell.node.querySelectorAll(".cm-line")];
  return sentences(...lines.map((line) => line.textContent));
}

export class SpokenStep {
  /** Whether the learner has acted on the step. Its description would then be read again after each change. */
  isHeard = false;
  private described?: Element;
  private readonly changed = new Set<Cell>();
  private readonly known = new WeakSet<Element>();
  /** What the next announcement starts with. */
  private opening = "";
  /** The step and what it waits for. The next key is announced when these change. */
  private state = "";
  private isKeyDue = false;
  private isScheduled = false;

  constructor(
    private readonly notebook: Notebook,
    private readonly guide: Guide,
    private readonly isGuided: () => boolean,
  ) {
    liveRegion();
    forEachCodeCell(notebook, (cell) =>
      cell.model.outputs.changed.connect(() => {
        // A restore replays the cells of earlier steps, which answer nothing that the learner has just done.
        if (guide.isLost) return;
        this.changed.add(cell);
        this.announce();
      }, notebook),
    );
  }

  /** Follow the step's texts, which are rendered after it appears. `control` is the element that gets the focus. */
  update(control: Element | undefined): void {
    const { index, step, isBusy } = this.guide;
    this.isHeard ||= Boolean(step.stop?.editor?.hasFocus() && isEdited(step.stop));
    this.describe(this.isHeard ? undefined : control);
    const waiting = [WAITS_FOR_BOARD, ".k8slab-question"].map((one) => Boolean(step.stop?.node.querySelector(one)));
    const state = JSON.stringify([index, this.guide.actions()[0], waiting]);
    if (index && !isBusy && state !== this.state) this.isKeyDue = true;
    if (!isBusy) this.state = state;
    // This method runs for each frame, and each call of `announce` would postpone the announcement.
    if (this.isKeyDue && !isBusy && !this.isScheduled) this.announce();
  }

  /** Announce a text, and then the next key. */
  say(text: string): void {
    this.opening = text;
    this.isKeyDue = true;
    this.announce();
  }

  /** Announce the step again. Orca would speak a description twice if it came back together with the focus. */
  repeat(): void {
    this.isHeard = true;
    this.describe(undefined);
    this.say(this.text);
  }

  private get text(): string {
    return sentences(...this.guide.step.cells.map(spokenCell));
  }

  private describe(control: Element | undefined): void {
    if (control !== this.described) this.described?.removeAttribute("aria-description");
    this.described = control;
    const text = control && this.text;
    if (!text) return;
    // The introduction follows no action, so nothing else names its keys.
    const description = this.guide.index ? text : sentences(text, allShortcutHints(), keyHint("start"));
    if (description !== control.getAttribute("aria-description")) control.setAttribute("aria-description", description);
  }

  /** Announce all that is new as one text, because Orca speaks simultaneous announcements in any order. */
  private announce(): void {
    this.isScheduled = true;
    announceWhenRendered(this.notebook.node, () => {
      const [opening, results] = [this.opening, this.newResults()];
      this.isKeyDue ||= results.length > 0;
      const hasKey = this.isKeyDue && this.isGuided() && !this.guide.isBusy;
      if (hasKey) this.isKeyDue = false;
      this.opening = "";
      this.isScheduled = false;
      return this.notebook.isVisible ? sentences(opening, ...results, hasKey ? this.nextKey() : "") : "";
    });
  }

  /** Return the new verdicts and hints of all cells, and the other new outputs of the current step. */
  private newResults(): string[] {
    const { stop } = this.guide.step;
    // A question is rendered long after the outputs above it.
    const cells = this.notebook.widgets.filter(
      (cell) => this.changed.has(cell) || (cell === stop && cell.node.querySelector(".k8slab-question")),
    );
    this.changed.clear();
    const results: string[] = [];
    for (const cell of cells) {
      const isCurrent = cell === stop || cell === this.notebook.activeCell;
      const wanted = isCurrent ? `${VERDICT}, ${TEXT}, ${ABOVE_QUESTION}` : VERDICT;
      for (const output of (cell as CodeCell).outputArea.node.querySelectorAll(wanted)) {
        if (!this.known.has(output)) results.push(spokenOutput(output));
        this.known.add(output);
      }
    }
    return results.filter(Boolean);
  }

  /** Return the key with which the learner goes on from where the focus is. */
  private nextKey(): string {
    const [{ stop }, [action], focus] = [this.guide.step, this.guide.actions(), document.activeElement];
    if (!stop || !action) return "";
    const isInTerminal = action === "continue" && focus?.closest(".k8slab-terminal-below");
    const isInStep = isInTerminal || focus === document.body || this.notebook.node.contains(focus);
    if (action === "skip" && stop.node.querySelector(WAITS_FOR_BOARD)) return isInStep ? shortcutHint("board") : "";
    if (!isInStep) return shortcutHint("task");
    if (action === "skip") return focus?.closest(".k8slab-question") ? "" : _("Shift+Enter: go to the question");
    const isEditable =
      action !== "continue" && ["task", "challenge"].includes(kindOf(stop).role) && !answerFieldOf(stop);
    return sentences(isEditable && focus === stop.node ? _("Enter: edit the cell") : "", keyHint(action));
  }
}
