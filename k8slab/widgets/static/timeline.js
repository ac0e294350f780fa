// What has happened since the snapshot, forwards and backwards: messages in, and a way back in time without the kernel.

import { RECORD_SIZE } from "./replica.js";

const MARK_SIZE = 16;
const MAX_BYTES = 24 * 1024 * 1024;

export class Timeline {
  constructor(replica) {
    this.replica = replica;
    this.seq = -1;
    /** @type {any[]} */
    this.frames = [];
    this.cursor = this.start = 0;
    /** @type {((message: any) => boolean) | null} Returns whether its owner applies the new frames later. */
    this.defer = null;
    this.now = 0; // lab time of the newest message, microseconds
    this.reset();
  }

  reset() {
    this.frames = []; // {t, view, from, to, looks}: the records of one instant, and how nodes look after it
    this.cursor = 0; // how many frames are applied
    this.past = null; // the lab time that is looked at, where it is not now
    this.behind = null; // the lab time that is shown while a jump is animated
    this.start = this.now;
    this.bytes = 0;
  }

  get live() {
    return this.past === null;
  }

  // The lab time that is shown.
  get time() {
    return this.past ?? this.behind ?? this.now;
  }

  // Take a message; returns false where one is missing and everything must be asked for again.
  take(message, buffers) {
    if (message.k === "snap") {
      if (message.seq === this.seq) return true;
      this.seq = message.seq;
      this.now = message.t;
      this.reset();
      this.replica.load(message, buffers);
      return true;
    }
    if (this.seq < 0 || message.seq <= this.seq) return true;
    if (message.seq !== this.seq + 1) return false;
    this.seq = message.seq;
    const shown = this.time;
    this.now = message.t;
    if (buffers.length) this.add(message, buffers, shown);
    return true;
  }

  add(message, [records, marks, nodes, pods, strings], shown) {
    const looks = this.replica.learn(message, nodes, pods, strings, false);
    let from = 0;
    let next = this.frames.length;
    for (let at = 0; at < marks.byteLength; at += MARK_SIZE) {
      const to = marks.getUint32(at + 8, true);
      this.frames.push({ t: marks.getFloat64(at, true), view: records, from, to, looks: [] });
      this.bytes += (to - from) * RECORD_SIZE;
      from = to;
    }
    looks.forEach((look, index) => {
      const t = message.node_times[index];
      while (next < this.frames.length && this.frames[next].t < t) next += 1;
      if (this.frames[next]?.t !== t) this.frames.splice(next, 0, { t, view: records, from: 0, to: 0, looks: [] });
      this.frames[next].looks.push(look);
    });
    if (this.live && this.defer?.(message)) this.behind = shown;
    else if (this.live) this.apply(this.frames.length);
    while (this.bytes > MAX_BYTES && this.cursor > 1) this.forget();
  }

  forget() {
    const oldest = this.frames.shift();
    this.bytes -= (oldest.to - oldest.from) * RECORD_SIZE;
    this.start = oldest.t;
    this.cursor -= 1;
  }

  // Show the cluster as it was after `cursor` frames; after the last, it is now.
  seek(cursor) {
    this.apply(cursor);
    if (this.cursor === this.frames.length) this.past = null;
    else this.past = this.cursor ? this.frames[this.cursor - 1].t : this.start;
  }

  // Show the cluster as it was at a lab time.
  seekTime(time) {
    let [low, high] = [0, this.frames.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.frames[middle].t <= time) low = middle + 1;
      else high = middle;
    }
    this.apply(low);
    this.past = time >= this.now ? null : Math.max(time, this.start);
  }

  apply(cursor) {
    this.behind = null;
    const wanted = Math.max(0, Math.min(cursor, this.frames.length));
    while (this.cursor < wanted) this.run(this.frames[this.cursor++], false);
    while (this.cursor > wanted) this.run(this.frames[--this.cursor], true);
  }

  run(frame, back) {
    const { view, from, to, looks } = frame;
    for (const [slot, before, after] of back ? looks.toReversed() : looks) this.replica.dress(slot, back ? before : after);
    if (back) for (let i = to - 1; i >= from; i--) this.replica.apply(view, i * RECORD_SIZE, true);
    else for (let i = from; i < to; i++) this.replica.apply(view, i * RECORD_SIZE, false);
  }
}

// A lab time for people, as k8slab writes durations: 12.5s, 5m03s, 1h02m.
export function clockText(us) {
  if (us < 0) return "-" + clockText(-us);
  const tenths = Math.floor(us / 100000);
  const seconds = Math.floor(tenths / 10);
  if (seconds < 60) return `${seconds}.${tenths % 10}s`;
  const two = (number) => String(number).padStart(2, "0");
  const minutes = Math.floor(seconds / 60);
  if (minutes < 60) return `${minutes}m${two(seconds % 60)}s`;
  return `${Math.floor(minutes / 60)}h${two(minutes % 60)}m${two(seconds % 60)}s`;
}
