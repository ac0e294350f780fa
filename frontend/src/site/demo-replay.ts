// The replay of a node failure that the first page shows while Python loads. The site builder records it
// (lite/start/replay.py). Its frame has the page's origin, so the page can follow its time and the visitor's input.

import { part } from "./page";

export interface Step {
  title: string;
  text: string;
  last: boolean;
}

/** The last caption stays for this long, and the board stays for this long after the pointer has moved over it. */
const READING_MILLISECONDS = 4000;
const POLL_MILLISECONDS = 100;
/** The replay plays while this share of it is in the window. */
const VISIBLE_SHARE = 0.4;

const pause = () => new Promise((resume) => setTimeout(resume, POLL_MILLISECONDS));

export class DemoReplay {
  private readonly frame = part<HTMLIFrameElement>("#replay");
  /** The captions, each with the lab time in seconds at which it begins. */
  private readonly captions: [number, Step][] = JSON.parse(part("#replay-captions").textContent ?? "");
  /** Whether the visitor has clicked or typed in the replay. */
  private isInUse = false;
  private busyUntil = 0;
  private step?: Step;
  private page?: Document;

  /** Resolves when the replay has been downloaded, or could not be. */
  readonly loaded = this.load();

  /** Report each new caption until the replay is removed. There is none before the failure. */
  async follow(onStep: (step?: Step) => void): Promise<void> {
    await this.loaded;
    while (this.frame.isConnected && !this.board()) await pause();
    this.playOnlyInView();
    for (; this.frame.isConnected; await pause()) {
      const seconds = Number(this.board()?.dataset.time) / 1e6;
      const step = this.captions.findLast(([time]) => time <= seconds)?.[1];
      if (step === this.step) continue;
      this.step = step;
      this.stayBusy();
      onStep(step);
    }
  }

  /** Resolve when the replay can go without interrupting the visitor. That is never once they have used it. */
  async finished(): Promise<void> {
    const isBusy = () => this.isInUse || this.playsByItself() || performance.now() < this.busyUntil;
    while (this.frame.isConnected && isBusy()) await pause();
  }

  remove(): void {
    this.frame.remove();
  }

  private board(): HTMLElement | null | undefined {
    return this.page?.querySelector<HTMLElement>(".k8slab-view");
  }

  private playsByItself(): boolean {
    const isStill = matchMedia("(prefers-reduced-motion: reduce)").matches;
    return Boolean(this.board()) && !this.isInUse && !this.step?.last && !isStill;
  }

  /** Pause the replay while it is out of view, as it is at first on a phone. It takes the messages of a slide deck. */
  private playOnlyInView(): void {
    const follow = (entries: IntersectionObserverEntry[]) => {
      const isInView = entries[entries.length - 1].intersectionRatio >= VISIBLE_SHARE;
      if (this.playsByItself()) this.frame.contentWindow?.postMessage(isInView ? "slide:start" : "slide:stop");
    };
    new IntersectionObserver(follow, { threshold: VISIBLE_SHARE }).observe(this.frame);
  }

  private stayBusy(): void {
    this.busyUntil = performance.now() + READING_MILLISECONDS;
  }

  private async load(): Promise<void> {
    // A frame begins with an empty document. An error page of the browser has another origin, and shows none.
    const isLoading = (page: Document | null) => page && (page.URL === "about:blank" || page.readyState !== "complete");
    while (isLoading(this.frame.contentDocument)) await pause();
    this.page = this.frame.contentDocument ?? undefined;
    this.page?.addEventListener("pointermove", () => this.stayBusy(), true);
    // A touch that only scrolls the page causes no click.
    for (const name of ["click", "mousedown", "input", "keydown", "focusin"])
      this.page?.addEventListener(name, () => Object.assign(this, { isInUse: true }), true);
  }
}
