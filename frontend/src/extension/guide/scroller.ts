// Keeps a cell's result, or a new step, on the screen while outputs arrive and grow.

import type { Cell, CodeCell } from "@jupyterlab/cells";
import type { Notebook } from "@jupyterlab/notebook";

/** A part of the notebook in screen coordinates. If it does not fit, the line `needed` stays on the screen. */
export interface Range {
  top: number;
  bottom: number;
  needed: number;
}

const MARGIN = 6;
/** The room below a range, for the buttons of a step or the first lines of the next cell. */
export const ROOM_BELOW = 56;
const BUTTONS = 40;
const FIRST_LINES = 150;
/** JupyterLab scrolls to the active cell some frames after a change. */
const CORRECT_MILLISECONDS = 500;
const USER_EVENTS = ["wheel", "touchstart", "pointerdown", "keydown"];

/** Return the range of cells that have run, in which the start of each result matters more than the code. */
export function results(cells: CodeCell[]): Range {
  const { top, bottom } = whole(cells);
  // The verdict of a check matters more than the outputs above it.
  const first =
    cells.find(({ node }) => node.querySelector(".k8slab-feedback")) ?? cells.find(({ model }) => model.outputs.length);
  return { top, bottom, needed: first?.outputArea.node.getBoundingClientRect().top ?? bottom - ROOM_BELOW };
}

/** Return the range of a question's choices and its answer. A long walkthrough may stand above them. */
export function fromChoices(cell: Cell): Range {
  const { top } = (cell.node.querySelector(".k8slab-question") ?? cell.node).getBoundingClientRect();
  return { ...whole([cell]), top, needed: top };
}

/** Return the range of cells that are read from the top. */
export function whole(cells: Cell[]): Range {
  const { top } = cells[0].node.getBoundingClientRect();
  return { top, bottom: cells[cells.length - 1].node.getBoundingClientRect().bottom, needed: top };
}

/** Return the range of new cells, whose first lines matter most, and then the results above them. */
export function belowResults(ran: CodeCell[], cells: Cell[], height: number): Range {
  const { top, bottom } = whole(cells);
  const needed = Math.min(top, Math.max(results(ran).needed, top + FIRST_LINES + ROOM_BELOW - height));
  return { top: needed, bottom, needed };
}

export class Scroller {
  private held?: AbortController;

  constructor(private readonly notebook: Notebook) {
    notebook.disposed.connect(() => this.release());
  }

  /** Keep a range in view until the learner scrolls, clicks or types. */
  hold(range: (height: number) => Range): void {
    this.release();
    this.held = new AbortController();
    const [{ signal }, { outerNode, viewportNode }] = [this.held, this.notebook];
    let changedAt = 0;
    const observer = new ResizeObserver(() => {
      changedAt = performance.now();
      this.show(range(outerNode.clientHeight));
    });
    observer.observe(viewportNode);
    observer.observe(outerNode);
    signal.addEventListener("abort", () => observer.disconnect());
    const correct = () =>
      performance.now() < changedAt + CORRECT_MILLISECONDS && this.show(range(outerNode.clientHeight));
    outerNode.addEventListener("scroll", correct, { signal });
    for (const type of USER_EVENTS)
      window.addEventListener(type, () => this.release(), { capture: true, passive: true, signal });
  }

  release(): void {
    this.held?.abort();
  }

  /** Tell whether the learner has yet to scroll down to a cell: to its end, or to the first part of a tall one. */
  isBelow({ node }: Cell): boolean {
    const [view, { top, bottom }] = [this.notebook.outerNode.getBoundingClientRect(), node.getBoundingClientRect()];
    return Math.min(bottom, top + view.height / 2) > view.bottom - BUTTONS;
  }

  /** Scroll towards a cell, but by less than a screen, so that no text is passed unread. */
  pageTo(cell: Cell): void {
    const { bottom } = this.notebook.outerNode.getBoundingClientRect();
    const range = whole([cell]);
    this.release();
    this.show({ ...range, needed: Math.min(range.top, bottom - 2 * BUTTONS) });
  }

  /** Scroll as little as possible. */
  private show({ top, bottom, needed }: Range): void {
    const { outerNode } = this.notebook;
    const view = outerNode.getBoundingClientRect();
    if (!view.height) return;
    const fitting = bottom + ROOM_BELOW - view.height;
    const latest = Math.min(Math.max(top - MARGIN, fitting), needed - MARGIN);
    const distance = Math.min(Math.max(view.top, fitting), latest) - view.top;
    if (Math.abs(distance) >= 1) outerNode.scrollTop += distance;
  }
}
