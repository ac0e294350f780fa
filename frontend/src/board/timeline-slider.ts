// The timeline: a slider for lab time, with rows of labelled marks above and below it.

import { el } from "../../../k8slab/widgets/static/elements.js";
import { clockText } from "../../../k8slab/widgets/static/timeline.js";
import { _ } from "../i18n";
import css from "./timeline-slider.css";

/** A mark, as `k8slab/widgets/marks.py` sends it. Times are in microseconds. */
export type Mark = [time: number, kind: string, text: string, label: string];

/** The slider's step in microseconds. */
const STEP = 100_000;
/** Marks that are closer than this many pixels share one tick. */
const SAME_TICK = 4;
const LABEL_GAP = 3;
const TOOLTIP_LINES = 8;
/** The kinds of marks above the slider. The cluster's reactions are below it. */
const INPUTS = ["command", "fault"];

const isFault = (mark: Mark) => mark[1] === "fault";

/** One row of marks. Each gets a label if there is room, and faults and newer marks come first. */
class MarkRow {
  readonly element: HTMLElement = el("div", { class: "k8slab-marks", "aria-hidden": "true" });
  private groups: Mark[][] = [];
  private content = "";

  constructor(private seek: (time: number) => void) {}

  show(marks: Mark[], position: (time: number) => number, width: number): void {
    this.groups = [];
    for (const mark of marks) {
      const last = this.groups.at(-1);
      if (last && position(mark[0]) - position(last[0][0]) < SAME_TICK) last.push(mark);
      else this.groups.push([mark]);
    }
    // The ticks stay while the clock runs, because a replaced element loses its tooltip and clicks.
    const content = JSON.stringify(this.groups);
    if (content !== this.content) this.element.replaceChildren(...this.groups.map((group) => this.tick(group)));
    this.content = content;
    this.place(position, width);
  }

  private tick(group: Mark[]): HTMLElement {
    const [, kind, , label] = group.findLast(isFault) ?? group[0];
    const lines = group.slice(0, TOOLTIP_LINES).map(([time, , text]) => `${clockText(time)}: ${text}`);
    const title = [...lines, ...(group.length > TOOLTIP_LINES ? ["…"] : [])].join("\n");
    const text = label && group.length > 1 ? `${label}, …` : label;
    const onclick = () => this.seek(group[group.length - 1][0]);
    return el("span", { class: `is-${kind}`, title, onclick }, el("span", {}, text));
  }

  private place(position: (time: number) => number, width: number): void {
    const ticks = this.groups.map((group, index) => {
      const tick = this.element.children[index] as HTMLElement;
      const label = tick.firstElementChild as HTMLElement;
      const size = label.textContent ? label.offsetWidth : Infinity;
      return { tick, x: position(group[0][0]), size, rank: Number(group.some(isFault)) };
    });
    const taken: number[][] = [];
    const isFree = (from: number, to: number) =>
      from >= 0 && to <= width && taken.every(([left, right]) => to + LABEL_GAP <= left || from >= right + LABEL_GAP);
    for (const { tick, x, size } of ticks.reverse().sort((a, b) => b.rank - a.rank)) {
      const side = isFree(x, x + size) ? "right" : isFree(x - size, x) ? "left" : "";
      if (side) taken.push(side === "right" ? [x, x + size] : [x - size, x]);
      tick.style.left = `${x}px`;
      tick.dataset.label = side;
    }
  }
}

export class TimelineSlider {
  readonly element: HTMLElement;
  /** The slider's values are milliseconds. It is disabled until it knows its range. */
  readonly input: HTMLInputElement = el("input", {
    type: "range",
    class: "k8slab-bar",
    step: STEP / 1000,
    disabled: true,
  });
  private readonly rows: MarkRow[];
  private marks: Mark[][] = [];
  private layout = "";
  private time = 0;

  /** `captions` are placed beside the rows above and below the slider. Each lab has two rows. */
  constructor(
    private seek: (time: number) => void,
    captions: [above: Node | string, below: Node | string],
    labs = 1,
  ) {
    this.rows = Array.from({ length: 2 * labs }, () => new MarkRow(seek));
    const rows = this.rows.map((row) => row.element);
    this.input.setAttribute("aria-label", _("Timeline"));
    this.input.title = _("Drag to rewind. Page Up and Page Down jump between the marks.");
    this.input.addEventListener("input", () => seek(Number(this.input.value) * 1000));
    this.input.addEventListener("keydown", (event) => this.jump(event));
    this.element = el(
      "div",
      { class: "k8slab-timeline" },
      el("style", {}, css),
      el("span", {}, captions[0]),
      el("div", { class: "is-above" }, ...rows.slice(0, labs)),
      el("b", {}, _("Timeline")),
      this.input,
      el("span", {}, captions[1]),
      el("div", { class: "is-below" }, ...rows.slice(labs)),
    );
  }

  /** Show a time between `start` and `end`, and the marks of each lab. */
  update(start: number, end: number, time: number, marks: Mark[][]): void {
    const { input } = this;
    this.time = time;
    input.min = String((Math.floor(start / STEP) * STEP) / 1000);
    input.max = String((Math.ceil(end / STEP) * STEP) / 1000);
    input.value = String((Math.ceil(time / STEP) * STEP) / 1000);
    input.disabled = start === end;
    const labels = marks.flat().flatMap((mark) => (mark[0] === time && mark[3] ? [mark[3]] : []));
    input.setAttribute("aria-valuetext", [clockText(time), ...new Set(labels)].join(", "));
    const width = this.rows[0].element.clientWidth;
    const layout = `${start}|${input.max}|${width}`;
    if (layout === this.layout && marks.every((each, index) => each === this.marks[index])) return;
    [this.layout, this.marks] = [layout, marks];
    const position = (at: number) => (width * (Math.min(at, end) - start)) / Math.max(end - start, 1);
    for (const [index, row] of this.rows.entries()) {
      const belongs = ([at, kind]: Mark) => at >= start && INPUTS.includes(kind) === (index % 2 === 0);
      row.show(marks[Math.floor(index / 2)].filter(belongs), position, width);
    }
  }

  private jump(event: KeyboardEvent): void {
    const times = this.marks.flat().map(([time]) => time);
    if (event.key === "PageUp") this.seek(Math.min(...times.filter((time) => time > this.time)));
    else if (event.key === "PageDown") this.seek(Math.max(0, ...times.filter((time) => time < this.time)));
    else return;
    event.preventDefault();
  }
}
