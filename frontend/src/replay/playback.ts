// The pace of a replay: quiet time is skipped, and each command stays long enough to be read.

import { el } from "../../../k8slab/widgets/static/elements.js";
import { Replay } from "../../../k8slab/widgets/static/replay.js";
import type { Session } from "../../../k8slab/widgets/static/session.js";
import { _ } from "../i18n";
import type { CommandLog } from "./command-log";

// Real milliseconds.
/** The most that one frame accounts for, so that a hidden page causes no jump. */
const MAX_STEP = 250;
/** The most that a time without any change takes, and the pause after a command. */
const QUIET = 1500;
const READING = 1500;
/** The default speed is the first of `SPEEDS` at which the changes take at most this long. */
const PLAYS_IN = 30_000;
const SPEEDS = [1, 2, 5, 10, 30, 60, 300, 3600];

/** Return the lab times at which the board changes or the timeline has a mark, in order, with the start and the end. */
function instantsOf({ timeline, marks }: Session): number[] {
  const times = [timeline.start, timeline.now, ...timeline.frames.map(({ t }) => t), ...marks.map(([time]) => time)];
  return [...new Set<number>(times)].sort((a, b) => a - b);
}

export function defaultSpeed(session: Session): number {
  const instants = instantsOf(session);
  const gaps = instants.slice(1).map((time, index) => (time - instants[index]) / 1000);
  const length = (speed: number) => gaps.reduce((sum, gap) => sum + Math.min(gap / speed, QUIET), 0);
  return SPEEDS.find((speed) => length(speed) <= PLAYS_IN) ?? SPEEDS[SPEEDS.length - 1];
}

export class Playback extends Replay {
  private instants: number[] = [];
  private pausesUntil = 0;
  private isSkipping = false;
  /** The time at which the log was last in step with the board. */
  private loggedTime = -1;

  /** With `isSteady`, waits keep their proportions, as the author of the replay has asked by giving a speed. */
  constructor(
    session: Session,
    private readonly log: CommandLog,
    private readonly isSteady: boolean,
  ) {
    super(session);
    this.pill.append(el("span", {}, _("Skipping quiet time")));
  }

  override toggle(): void {
    super.toggle();
    this.instants = instantsOf(this.session);
    this.pausesUntil = 0;
  }

  override step(now: number, speed: number): void {
    const { timeline } = this.session;
    const passed = this.last ? Math.min(now - this.last, MAX_STEP) : 0;
    this.last = now;
    this.isSkipping = false;
    if (!this.playing || now < this.pausesUntil) return;
    const time = this.isSteady ? timeline.time + passed * 1000 * speed : this.advance(timeline.time, passed, speed);
    if (!this.isSteady && this.log.nextTime <= time) {
      // The last microsecond is the end, at which playing would stop before the remaining commands.
      this.loggedTime = Math.max(timeline.start, Math.min(this.log.nextTime, timeline.now - 1));
      this.session.seekTime(this.loggedTime);
      this.log.showNext();
      this.pausesUntil = now + READING;
    } else this.session.seekTime(time);
    this.playing = !timeline.live;
  }

  /** Return the lab time after some real milliseconds. */
  private advance(time: number, passed: number, speed: number): number {
    const index = this.instants.findIndex((instant) => instant > time);
    if (index < 1) return Infinity;
    const gap = (this.instants[index] - this.instants[index - 1]) / 1000;
    this.isSkipping = gap / QUIET > 4 * speed;
    if (gap / QUIET <= speed) return time + passed * 1000 * speed;
    return Math.min(time + (passed * 1000 * gap) / QUIET, this.instants[index]);
  }

  /** Follow the time with the log. All of a recording is past, so the only note is about skipped time. */
  override tell(): void {
    const { time } = this.session.timeline;
    this.pill.hidden = !this.isSkipping;
    if (time !== this.loggedTime) this.log.showUpTo(time);
    this.loggedTime = time;
  }
}
