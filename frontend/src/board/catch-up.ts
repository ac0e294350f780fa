// A cell can advance the lab by minutes in one message. The board shows such a jump step by step, and then keeps
// marking the Pods that it created and deleted.

import type { Session } from "../../../k8slab/widgets/static/session.js";
import type { Changes, Cluster } from "./types";

// Real time, in milliseconds.
const LONGEST_STEP = 750;
const SHORTEST_STEP = 120;
const WHOLE_JUMP = 2500;
const BETWEEN_CELLS = 1500;
// Lab time, in microseconds.
const SECOND = 1_000_000;
const SAME_STEP = SECOND / 4;
const OUTDATED = 5 * SECOND;

const MAX_PODS = 2000;
const MAX_DELETED = 8;
const NO_CHANGES: Changes = { created: new Set(), deleted: [] };

interface Delta {
  k: string;
  t: number;
  history?: boolean;
}

export class CatchUp {
  /** The Pods' states before the latest changes. */
  private before: { states: Uint8Array; snapshot: number } | null = null;
  /** The lab time at which the current cell began, until it changes something. */
  private quietSince: number | null = 0;
  private heard = { at: -BETWEEN_CELLS, time: 0 };
  private deadline = 0;
  private steppedAt = -LONGEST_STEP;
  private timer = 0;

  /** `animates` tells whether any view wants movement. */
  constructor(
    private session: Session,
    private animates: () => boolean,
  ) {
    session.timeline.defer = (message: Delta) => this.defer(message);
    session.model.on("msg:custom", (message: Delta) => message.k === "d" && this.hear(message));
    session.model.on("change:paused", () => {
      if (!session.model.get("paused")) this.before = null;
    });
  }

  /** Stop marking the Pods of earlier changes, however recent those are. */
  clearMarks(): void {
    this.before = null;
  }

  /** Return the Pods to mark as new or deleted. */
  changes(): Changes {
    const replica = this.session.replica as unknown as Cluster;
    if (this.before?.snapshot !== replica.snapshot || !this.session.timeline.live) return NO_CHANGES;
    const created = new Set<number>();
    const deleted: number[] = [];
    for (let slot = 0; slot < replica.pods; slot++) {
      const existed = Boolean(this.before.states[slot]);
      if (existed === Boolean(replica.state[slot]) || replica.theirs[slot] || !replica.visible(slot)) continue;
      if (existed) deleted.push(slot);
      else created.add(slot);
    }
    return { created, deleted: deleted.length <= MAX_DELETED ? deleted : [] };
  }

  private hear(message: Delta): void {
    const now = performance.now();
    if (now - this.heard.at > BETWEEN_CELLS) this.quietSince = this.heard.time;
    if (this.quietSince !== null && message.t - this.quietSince > OUTDATED) this.before = null;
    this.heard = { at: now, time: message.t };
  }

  /** Decide whether the frames of a message wait for `step`. The timeline applies them at once otherwise. */
  private defer(message: Delta): boolean {
    const { timeline, model } = this.session;
    const replica = this.session.replica as unknown as Cluster;
    if (message.history || replica.pods > MAX_PODS) {
      this.before = null;
      return false;
    }
    if (timeline.cursor === timeline.frames.length) return false;
    const now = performance.now();
    const paused = model.get("paused");
    const newCell = this.quietSince !== null || now - this.heard.at > BETWEEN_CELLS;
    if (paused && (newCell || this.before?.snapshot !== replica.snapshot)) {
      this.before = { states: replica.state.slice(), snapshot: replica.snapshot };
    }
    const isJump = paused || message.t - this.heard.time > model.get("speed") * SECOND;
    this.quietSince = null;
    this.heard.at = now;
    if (!this.animates() || !(isJump || this.timer)) return false;
    if (isJump) this.deadline = now + WHOLE_JUMP;
    this.timer ||= window.setTimeout(() => this.step(), this.steppedAt + LONGEST_STEP - now);
    return true;
  }

  private step(): void {
    const { timeline } = this.session;
    this.timer = 0;
    const ends = timeline.live ? this.stepEnds() : [];
    if (!ends.length) return;
    this.steppedAt = performance.now();
    const each = Math.max(1, this.deadline - this.steppedAt) / ends.length;
    const count = Math.min(ends.length, Math.ceil(SHORTEST_STEP / each));
    timeline.apply(ends[count - 1]);
    if (count < ends.length) {
      timeline.behind = timeline.frames[timeline.cursor - 1].t;
      this.timer = window.setTimeout(() => this.step(), Math.min(LONGEST_STEP, each * count));
    }
    this.session.changed();
  }

  /** Group the waiting frames into steps, and return the cursor after each. */
  private stepEnds(): number[] {
    const { frames, cursor } = this.session.timeline;
    const ends: number[] = [];
    for (let first = cursor, next = cursor + 1; next <= frames.length; next++) {
      if (next < frames.length && frames[next].t - frames[first].t <= SAME_STEP) continue;
      ends.push(next);
      first = next;
    }
    return ends;
  }
}
