// Keeps a tooltip in place while the pointer moves onto it, and closes it on Escape (WCAG 1.4.13).

/** A tooltip follows a pointer that keeps moving, because it would otherwise block the Pods that it covers. */
const REST_MILLISECONDS = 250;
/** The pointer may miss the tooltip, or the straight path to it, by this many pixels. */
const SLACK = 6;

export class TipHold {
  /** The pointer's event that placed the tooltip. */
  private origin: MouseEvent | undefined;
  /** The text of what is under the pointer, which is shown when the pointer leaves the tooltip. */
  private deferred: string | undefined;
  private timer = 0;
  private shown = new AbortController();

  constructor(
    private readonly tip: HTMLElement,
    private readonly show: (text: string, event?: MouseEvent) => void,
  ) {}

  /** Return whether a change of the tooltip must wait. A change without a pointer's event never waits. */
  defers(text: string, event?: MouseEvent): boolean {
    if (event && this.holds(event)) {
      this.deferred = text;
      return true;
    }
    this.shown.abort();
    clearTimeout(this.timer);
    this.tip.classList.remove("is-resting");
    [this.origin, this.deferred] = [event, undefined];
    if (text) this.watch();
    return false;
  }

  private watch(): void {
    this.shown = new AbortController();
    const options = { signal: this.shown.signal, capture: true };
    this.timer = window.setTimeout(() => this.tip.classList.add("is-resting"), REST_MILLISECONDS);
    // The keyboard's focus may be anywhere on the page, and the tooltip may reach beyond the picture.
    window.addEventListener("keydown", (event) => event.key === "Escape" && this.show(""), options);
    const release = (event: MouseEvent) => this.deferred !== undefined && this.show(this.deferred, event);
    window.addEventListener("pointermove", release, options);
  }

  /** Return whether the pointer is on a resting tooltip, or in the triangle between that and its origin. */
  private holds({ clientX: x, clientY: y }: MouseEvent): boolean {
    if (!this.origin || !this.tip.classList.contains("is-resting")) return false;
    const { clientX: startX, clientY: startY } = this.origin;
    const { left, right, top, bottom } = this.tip.getBoundingClientRect();
    if (y < Math.min(startY, top) - SLACK || y > Math.max(startY, bottom) + SLACK) return false;
    const edge = top > startY ? top : bottom;
    const share = Math.max(0, Math.min(1, (y - startY) / (edge - startY)));
    return x >= startX + share * (left - startX) - SLACK && x <= startX + share * (right - startX) + SLACK;
  }
}
