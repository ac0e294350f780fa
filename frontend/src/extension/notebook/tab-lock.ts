// A lock that one tab of a browser holds at a time. The browser releases it when that tab closes or crashes.

export class TabLock {
  private onAcquired = () => {};
  /** Ends the current request, whether it waits or holds the lock. */
  private current = new AbortController();

  /** `name` returns the lock's name, and `onLost` is called when another tab steals the lock. */
  constructor(
    private readonly name: () => string,
    private readonly onLost: () => void,
  ) {}

  /** Take the lock if it is free. In a page without Web Locks, this always succeeds. */
  async tryAcquire(): Promise<boolean> {
    return this.request({ ifAvailable: true });
  }

  /** Wait for the lock. A hidden tab does not queue, so that the tab in use gets its lock back after a reload. */
  async acquire(): Promise<void> {
    const waiting = new AbortController();
    const queue = () => (document.hidden ? this.current.abort() : void this.request());
    document.addEventListener("visibilitychange", queue, { signal: waiting.signal });
    this.stopWaiting = () => waiting.abort();
    queue();
    await new Promise<void>((resolve) => {
      this.onAcquired = resolve;
    });
  }

  /** Take the lock from the tab that holds it. */
  steal(): void {
    this.stopWaiting();
    void this.request({ steal: true });
  }

  /** Release the lock, or stop waiting for it. */
  release(): void {
    this.stopWaiting();
    this.current.abort();
  }

  private stopWaiting = () => {};

  private request(options?: LockOptions): Promise<boolean> {
    this.current.abort();
    this.current = new AbortController();
    const { signal } = this.current;
    const ended = new Promise((resolve) => signal.addEventListener("abort", resolve));
    return new Promise((resolve) => {
      const hold = async (lock: Lock | null) => {
        resolve(Boolean(lock));
        if (!lock || signal.aborted) return;
        this.stopWaiting();
        this.onAcquired();
        await ended;
      };
      const ask = async () => navigator.locks.request(this.name(), options ?? { signal }, hold);
      ask().catch((error: DOMException) => {
        // A browser has no locks for a site without HTTPS, and refuses them if it blocks the site's storage.
        if (error.name !== "AbortError") resolve(true);
        else if (!signal.aborted) this.onLost();
      });
    });
  }
}
