// Going through the past: one instant after the other, as it was, without the kernel.

import { _ } from "../../../frontend/src/i18n";
import { el } from "./elements.js";
import { clockText } from "./timeline.js";

const LONGEST = 600; // milliseconds that a replay waits between two instants at most

export class Replay {
  constructor(session) {
    this.session = session;
    this.playing = false;
    this.pill = el("div", { class: "k8slab-past", hidden: true });
  }

  toggle() {
    this.playing = !this.playing;
    this.last = 0;
  }

  scrub(cursor) {
    this.playing = false;
    this.session.seek(cursor);
  }

  slide(time) {
    this.playing = false;
    this.session.seekTime(time);
  }

  // Show what comes next, when its time has come; long pauses are cut short.
  step(now, speed) {
    const { timeline } = this.session;
    if (timeline.live) this.playing = false;
    if (!this.playing) return;
    if (!this.last) this.last = now;
    const frame = timeline.frames[timeline.cursor]?.t ?? timeline.now;
    const next = Math.min(frame, this.session.usage.nextOverloadChange(timeline.time));
    const gap = (next - timeline.time) / 1000 / speed;
    if (now - this.last >= Math.min(gap, LONGEST)) {
      this.last = now;
      if (next < frame) this.session.seekTime(next);
      else if (this.session.usage.nextOverloadChange(frame) < timeline.now) this.session.seekTime(frame);
      else this.session.seek(timeline.cursor + 1);
    }
  }

  // Say that this is the past, and what acting in it does.
  tell({ live, now, time }) {
    this.pill.hidden = live;
    if (live) return;
    const at = String(Math.round(time / 1e3) / 1e3);
    const text = _("Looking back: {time}, {age} ago", { time: clockText(time), age: clockText(now - time) });
    if (this.pill.dataset.text === text) return;
    this.pill.dataset.text = text;
    this.pill.replaceChildren(el("b", {}, text), el("span", {}, _("Actions now start a branch: "), el("code", {}, `lab.fork(at="${at}s")`)));
  }
}
