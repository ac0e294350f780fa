// The widget of `lab.compare`: two boards on one timeline. It rewinds and replays without the kernel.

import type { AnyModel } from "@anywidget/types";
import { button, el } from "../../../k8slab/widgets/static/elements.js";
import { keepCell, passOn, takePlace } from "../../../k8slab/widgets/static/host.js";
import { clockText } from "../../../k8slab/widgets/static/timeline.js";
import { TimelineSlider } from "../board/timeline-slider";
import { _ } from "../i18n";
import { watchTheme } from "../terminal/theme";
import { Side } from "./side";
import css from "./widget.css";

/** A replay of the whole timeline takes this many milliseconds. */
const REPLAY_DURATION = 15_000;

class ForkComparison {
  readonly root: HTMLElement = el("div", { class: "k8slab-view k8slab-comparison", tabindex: -1, hidden: true });
  private readonly closing = new AbortController();
  private readonly sides: Side[];
  private readonly slider: TimelineSlider;
  private readonly play: HTMLElement = button(_("Replay"), undefined, () => this.toggleReplay(), "play");
  private readonly clock: HTMLElement = el("span", { class: "k8slab-clock", role: "timer", title: _("Lab time") });
  private readonly still = matchMedia("(prefers-reduced-motion: reduce)");
  /** The lab time that is shown, in microseconds. */
  private time: number;
  /** The real time of the replay's last frame, or 0 while it is paused. */
  private playedAt = 0;
  private hasMoved = false;
  private hasColours = false;
  private pendingFrame = 0;

  constructor(private model: AnyModel) {
    const { signal } = this.closing;
    const request = () => this.request();
    this.time = model.get("initial_time");
    this.sides = [0, 1].map((index) => new Side(model, index, this.root, request, signal));
    this.slider = new TimelineSlider((time) => this.seek(time), model.get("names"), 2);
    this.play.classList.add("k8slab-play");
    const hint = el("span", { class: "k8slab-hint" }, _("Drag the timeline, or click a mark."));
    this.root.append(
      el("style", {}, css),
      el("div", { class: "k8slab-toolbar" }, this.play, this.clock, hint, this.slider.element),
      el("div", { class: "k8slab-sides" }, ...this.sides.map((side) => side.element)),
    );
    if (model.get("theme") !== "auto") this.root.dataset.theme = model.get("theme");
    this.root.dataset.lmSuppressShortcuts = "true";
    this.root.addEventListener("keydown", (event) => passOn(event, this.root) || event.stopPropagation());
    const sizes = new ResizeObserver(request);
    sizes.observe(this.root);
    signal.addEventListener("abort", () => sizes.disconnect());
    signal.addEventListener("abort", keepCell(this.root));
    watchTheme(() => {
      this.hasColours = false;
      request();
    }, signal);
  }

  close(): void {
    this.closing.abort();
    cancelAnimationFrame(this.pendingFrame);
  }

  private get range(): [start: number, end: number] {
    const timelines = this.sides.map((side) => side.session.timeline);
    return [Math.min(...timelines.map((each) => each.start)), Math.max(...timelines.map((each) => each.now))];
  }

  private seek(time: number, plays = false): void {
    const [start, end] = this.range;
    this.time = Math.max(start, Math.min(time, end));
    this.hasMoved = true;
    this.playedAt = plays ? performance.now() : 0;
    const look = button(plays ? _("Pause") : _("Replay"), undefined, undefined, plays ? "pause" : "play");
    this.play.replaceChildren(...look.childNodes);
    this.request();
  }

  private toggleReplay(): void {
    const [start, end] = this.range;
    this.seek(this.hasMoved && this.time < end ? this.time : start, !this.playedAt);
  }

  private request(): void {
    // The notebook shows its saved picture until the kernel has sent both histories.
    if (this.sides.some((side) => side.session.timeline.seq < 0)) return;
    if (this.root.hidden) takePlace(this.root, this.model.get("kept"));
    this.pendingFrame ||= requestAnimationFrame((now) => {
      this.pendingFrame = 0;
      if (this.root.clientWidth) this.paint(now);
    });
  }

  private paint(now: number): void {
    const [start, end] = this.range;
    if (this.playedAt) {
      this.time += (Math.max(0, now - this.playedAt) / REPLAY_DURATION) * (end - start);
      this.playedAt = now;
      if (this.time >= end) this.seek(end);
    }
    if (!this.hasColours) for (const side of this.sides) side.board.painter.readColours();
    this.hasColours = true;
    this.clock.textContent = clockText(this.time);
    const marks = this.sides.map((side) => side.session.marks);
    this.slider.update(start, end, this.time, marks);
    const moving = this.sides.map((side) => side.paint(now, this.time, this.still.matches));
    if (this.playedAt || moving.includes(true)) this.request();
  }
}

export default () => ({
  render({ model, el: element }: { model: AnyModel; el: HTMLElement }) {
    const comparison = new ForkComparison(model);
    element.classList.add("k8slab-view-host");
    element.append(comparison.root);
    return () => comparison.close();
  },
});
