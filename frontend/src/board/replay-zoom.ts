// Enlarges a small diagram or interactive view until it fills the space that a replay has for it.

const MAX_ZOOM = 2;
const STEP = 0.96;
/** A zoom narrows the layout, so text wraps. The content may become this many times as high in its own pixels. */
const MAX_WRAPPING = 1.15;

/** Return how many elements hide some of their width, behind an ellipsis or a scroll bar. */
const countCut = (content: HTMLElement) =>
  [content, ...content.querySelectorAll("*")].filter((part) => part.scrollWidth > part.clientWidth + 1).length;

export class ReplayZoom {
  private space = "";
  private shown: unknown;
  private zoom = MAX_ZOOM;

  /**
   * Give the content of a scrolling element the largest zoom at which it keeps its layout and fits into `height`.
   * `shown` identifies the content. The element's `data-min-width` is the width that this layout needs.
   */
  fit(element: HTMLElement, height: number, shown: unknown): void {
    const content = element.lastElementChild as HTMLElement;
    // A full-screen slide has its own zoom.
    const isWanted = element.closest(".k8slab-replay:not(:fullscreen)") !== null;
    const space = isWanted ? [element.dataset.mode, element.offsetWidth, height].join() : "";
    if (space === this.space && shown === this.shown) return;
    // In the same space the picture only shrinks, so that it does not pulse while the replay plays.
    if (space !== this.space) this.zoom = MAX_ZOOM;
    [this.space, this.shown] = [space, shown];
    content.style.zoom = "";
    if (!isWanted || content.offsetHeight >= height) return;
    const [maxHeight, maxCut] = [content.offsetHeight * MAX_WRAPPING, countCut(content)];
    const fits = () =>
      content.offsetHeight <= Math.min(maxHeight, height / this.zoom - 1) &&
      content.offsetWidth >= Number(element.dataset.minWidth ?? 0) &&
      countCut(content) <= maxCut;
    for (; this.zoom > 1; this.zoom *= STEP) {
      content.style.zoom = String(this.zoom);
      if (fits()) return;
    }
    content.style.zoom = "";
  }
}
