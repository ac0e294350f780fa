// Scales a diagram or an interactive view to the space that a full-screen slide leaves for it.

/** The width in pixels for which a slide's view is laid out. On a 16:9 screen its text is about 3 % of the height. */
export const SLIDE_WIDTH = 840;
/** A view shrinks to this share of its size to fit. Anything larger scrolls. */
const SMALLEST = 0.55;
const STEP = 0.97;

export class SlideZoom {
  private fitted: unknown[] = [];
  private zoom = 1;

  /** Give an element the largest zoom at which it needs no scrolling. `content` identifies what it shows. */
  fit(element: HTMLElement, height: number, content: unknown): void {
    const largest = innerWidth / SLIDE_WIDTH;
    const inputs = [element, height, largest, content];
    // A diagram rearranges itself after a zoom, so the same content only shrinks. It could oscillate otherwise.
    if (inputs.some((each, index) => each !== this.fitted[index])) this.zoom = largest;
    this.fitted = inputs;
    const fits = () => {
      const size = `${height / this.zoom}px`;
      Object.assign(element.style, { zoom: String(this.zoom), height: size, maxHeight: size });
      return element.scrollHeight <= element.clientHeight;
    };
    while (!fits() && this.zoom > SMALLEST * largest) this.zoom *= STEP;
  }
}
