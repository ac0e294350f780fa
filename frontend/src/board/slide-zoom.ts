// Scales a diagram or an interactive view to the space that a full-screen slide leaves for it.

/** The map and the owners need these widths for their usual columns. */
const WIDTHS: Record<string, number> = { map: 700, owners: 900 };
/** To fit, a view shrinks until the screen is this many of its pixels wide. Anything larger scrolls. */
const MAX_WIDTH = 1200;
const STEP = 0.97;

/** Return the width in pixels for which a mode is laid out. On a 16:9 screen its text is about 3 % of the height. */
export function slideWidth(mode = ""): number {
  return WIDTHS[mode] ?? 840;
}

export class SlideZoom {
  private fitted: unknown[] = [];
  private zoom = 1;

  /** Give an element the largest zoom at which it needs no scrolling. `content` identifies what it shows. */
  fit(element: HTMLElement, height: number, content: unknown): void {
    const largest = innerWidth / slideWidth(element.dataset.mode);
    const inputs = [element, height, largest, content];
    // A diagram rearranges itself after a zoom, so the same content only shrinks. It could oscillate otherwise.
    if (inputs.some((each, index) => each !== this.fitted[index])) this.zoom = largest;
    this.fitted = inputs;
    const fits = () => {
      const size = `${height / this.zoom}px`;
      Object.assign(element.style, { zoom: String(this.zoom), height: size, maxHeight: size });
      return element.scrollHeight <= element.clientHeight;
    };
    while (!fits() && this.zoom > innerWidth / MAX_WIDTH) this.zoom *= STEP;
  }
}
