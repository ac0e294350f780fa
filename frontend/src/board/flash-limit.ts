// Limits how often many Pods change at once on the board, which would otherwise flash at a high speed (WCAG 2.3.1).

import type { Cluster } from "./types";

/** If at most this many Pods change in each frame, too small an area can flash. */
const FEW_PODS = 12;
/** The milliseconds between large changes, so that a second has at most six of them, which are three flashes. */
const INTERVAL = 210;

export class FlashLimit {
  private painted: { states: Uint8Array; version: number } | null = null;
  /** The times of the last two large changes. A second one may follow at once, because only a series flashes. */
  private times = [-Infinity, -Infinity];

  /** Return whether the Pods may be painted now, and if so remember their states. */
  allows(replica: Cluster, now: number): boolean {
    if (this.painted?.version === replica.version) return true;
    if (this.countChanges(replica) > FEW_PODS) {
      const [earlier, last] = this.times;
      if (now < Math.min(last + INTERVAL, earlier + 2 * INTERVAL)) return false;
      this.times = [last, now];
    }
    this.painted = { states: replica.state.slice(), version: replica.version };
    return true;
  }

  private countChanges({ state }: Cluster): number {
    if (!this.painted) return 0;
    const { states } = this.painted;
    let count = 0;
    for (let slot = 0; slot < Math.max(state.length, states.length); slot++) {
      if ((state[slot] ?? 0) !== (states[slot] ?? 0)) count++;
    }
    return count;
  }
}
