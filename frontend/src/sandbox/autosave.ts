// Decides when the sandbox is written, and knows whether it has unsaved work.

/** If only the clock runs, the sandbox is saved at this interval. */
const CLOCK_MILLISECONDS = 5000;

/** The result of `Sandbox.status` in `k8slab/notebook/sandbox/session.py`, and the editor's text. */
export interface Status {
  models: Record<string, string>;
  version: string;
  time: number;
  /** The number of writes to objects, without heartbeats. */
  writes: number;
  playing: boolean;
  /** The pane that a command has asked for, or "". */
  pane: string;
  /** The board's branch that the browser and the terminal show. */
  branch: string;
  draft: string;
}

export class Autosave {
  /** Whether the learner has changed something that is not stored. */
  isDirty = false;
  private clockDue = 0;
  private lastWrites = 0;

  /** `saved` is the status of the stored file. Without `write`, changes are only noted. */
  constructor(
    private saved: Status,
    public write?: () => Promise<unknown>,
  ) {}

  /** Write the file if it is out of date. Throws if that fails, and tries again at the next call. */
  async update(status: Status, isLeaving: boolean): Promise<void> {
    const began = Date.now();
    this.isDirty ||= status.version !== this.saved.version || status.draft !== this.saved.draft;
    const hasSettled = status.writes !== this.saved.writes && status.writes === this.lastWrites;
    this.lastWrites = status.writes;
    const isClockDue =
      status.time !== this.saved.time && (isLeaving || hasSettled || !status.playing || began > this.clockDue);
    if (!this.write || !(this.isDirty || isClockDue)) return;
    await this.write();
    this.saved = status;
    this.isDirty = false;
    // A large cluster is saved less often, because the simulation waits meanwhile.
    this.clockDue = began + Math.max(CLOCK_MILLISECONDS, 20 * (Date.now() - began));
  }
}
