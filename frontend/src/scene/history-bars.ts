// The chapter bars of the original and the other history, above each other on one time scale.

import { el } from "../../../k8slab/widgets/static/elements.js";
import { clockText } from "../../../k8slab/widgets/static/timeline.js";
import { _ } from "../i18n";
import type { ChapterBar } from "./alternatives";

export const [ORIGINAL, OTHER] = [0, 1];
const SECOND = 1e6;

/**
 * The scale that both bars share. Length is proportional to time, except that each chapter's start takes the room of
 * a dot, so that chapters of one instant stay apart. Both bars leave that room, so equal times are above each other.
 */
class Scale {
  /** The number of dots that each time has room for. */
  private readonly dots = new Map<number, number>();
  private readonly total: number;
  readonly end: number;

  constructor(bars: ChapterBar[]) {
    for (const { chapters } of bars) {
      for (const { start } of chapters) {
        const count = chapters.filter((other) => other.start === start).length;
        this.dots.set(start, Math.max(count, this.dots.get(start) ?? 0));
      }
    }
    this.total = this.dotsBefore(Infinity);
    this.end = Math.max(0, ...bars.flatMap(({ chapters }) => chapters.map(({ end }) => end)));
  }

  /** Return the CSS position of a time, after a number of its dots. */
  at(time: number, dots = 0): string {
    // A few dots get more room than they need, and many share most of the bar.
    const room = `clamp(min(1.1em, ${60 / this.total}%), ${35 / this.total}%, 2.2em)`;
    const dot = this.end ? room : `${100 / this.total}%`;
    const share = time / (this.end || 1);
    return `calc(${this.dotsBefore(time) + dots - share * this.total} * ${dot} + ${100 * share}%)`;
  }

  /** Return roughly which share of the scale is before a time, at the width of the dock. */
  share(time: number): number {
    const dots = this.end ? Math.max(0.35, Math.min(0.04 * this.total, 0.6)) : 1;
    return (dots * this.dotsBefore(time)) / (this.total || 1) + ((1 - dots) * time) / (this.end || 1);
  }

  private dotsBefore(time: number): number {
    return [...this.dots].reduce((sum, [start, count]) => sum + (start < time ? count : 0), 0);
  }
}

function timeText(time: number): string {
  const rounded = time < 10 * SECOND ? time : Math.round(time / SECOND) * SECOND;
  return clockText(rounded).replace(/\.0s$/, "s").replace(/m00s$/, "m");
}

export class HistoryBars {
  readonly element: HTMLElement = el("div", { class: "k8slab-histories" });
  private readonly current: HTMLElement = el("span", { "aria-hidden": "true" });
  private readonly headings: HTMLElement[];
  private readonly chapters: HTMLElement[][];

  /** `common` is the last step that both histories have. `choose` shows a history, at a step or at the nearest one. */
  constructor(
    private readonly bars: ChapterBar[],
    partsAt: number | null,
    common: number,
    private readonly choose: (history: number, step?: number) => void,
  ) {
    const scale = new Scale(bars);
    this.headings = bars.map((_bar, history) => this.heading(history));
    this.chapters = bars.map((_bar, history) => this.chaptersOf(history, scale));
    const [above, below] = this.chapters.map((buttons) => el("div", { class: "k8slab-track" }, ...buttons));
    const tracks = el("div", { class: "k8slab-tracks" }, above, this.axis(scale, partsAt, common), below);
    this.element.append(this.headings[ORIGINAL], tracks, this.headings[OTHER]);
  }

  /** Mark the history that is shown, and the chapter of its step. */
  mark(shown: number, index: number): void {
    for (const [history, { chapters }] of this.bars.entries()) {
      const current = history === shown ? chapters.findLastIndex(({ step }) => step <= index) : -1;
      if (chapters[current]) this.current.textContent = _("Now: {chapter}", { chapter: chapters[current].title });
      this.headings[history].ariaPressed = String(history === shown);
      for (const [at, button] of this.chapters[history].entries()) button.ariaCurrent = at === current ? "step" : null;
    }
  }

  /** Give the keyboard focus to the heading of the other history. */
  focus(): void {
    this.headings[OTHER].focus({ preventScroll: true });
  }

  private heading(history: number): HTMLElement {
    const { label, result, state } = this.bars[history];
    const name = history === ORIGINAL ? _("Original:") : _("What if:");
    const title = history === ORIGINAL ? _("Show the original history") : _("Show the other history");
    return el(
      "button",
      { type: "button", class: "k8slab-history", title, onclick: () => this.choose(history) },
      el("span", { title: label }, el("b", {}, name), " ", label),
      " ",
      el("strong", { "data-state": state }, result),
    );
  }

  private chaptersOf(history: number, scale: Scale): HTMLElement[] {
    const { chapters } = this.bars[history];
    const rank = (index: number) => index - chapters.findIndex(({ start }) => start === chapters[index].start);
    return chapters.map(({ title, start, end, step, kind }, index) => {
      const next = chapters[index + 1];
      const left = scale.at(start, rank(index));
      const last = end > start ? scale.at(end) : scale.at(start, rank(index) + 1);
      const right = next ? scale.at(next.start, rank(index + 1)) : last;
      const name = `${title} (+${timeText(start)})`;
      // The keyboard reaches every step with a heading and the arrow keys, so a chapter is no stop of the Tab key.
      const button: HTMLElement = el(
        "button",
        { type: "button", title: name, "aria-label": name, tabindex: -1, "data-kind": kind },
        el("span", {}, el("span", {}, title)),
      );
      button.addEventListener("click", () => this.choose(history, step));
      Object.assign(button.style, { left, width: `calc(${right} - ${left})` });
      return button;
    });
  }

  /** Return the row between the bars, with the mark where they part and the title of the current chapter. */
  private axis(scale: Scale, partsAt: number | null, common: number): HTMLElement {
    const axis: HTMLElement = el("div", { class: "k8slab-axis" });
    if (partsAt === null) {
      axis.append(el("b", {}, _("Both histories have the same steps.")));
      return axis;
    }
    const shared = this.bars[OTHER].chapters.filter(({ start, step }) => start === partsAt && step <= common);
    const text = el("b", {}, _("First difference at {time}", { time: timeText(partsAt) }));
    const [before, after] = [el("span", { class: "k8slab-parting" }), el("span")];
    before.style.width = scale.at(partsAt, shared.length);
    const isLate = scale.share(partsAt) > 0.5;
    (isLate ? before : after).append(text);
    after.append(this.current);
    axis.append(before, after);
    return axis;
  }
}
