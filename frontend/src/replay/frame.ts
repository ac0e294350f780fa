// Fits a replay to its frame: a large frame magnifies it, and a part that does not fit says so.

import { _ } from "../i18n";

/** In a larger frame, the replay keeps the layout of this size in pixels. */
const [WIDTH, HEIGHT] = [960, 540];
/** The parts that scroll. `replay.css` draws their sign. */
const SCROLLING =
  ".k8slab-commands, .slide, .slide > *, .k8slab-scroll, .k8slab-diagram, .k8slab-interactive, .k8slab-scene";
/** So many pixels may be hidden without a sign, because a part ends with its padding. */
const PADDING = 8;

/** `limit` is the greatest height in pixels that the author allows. */
export function fitFrame(main: HTMLElement, limit: number | null): void {
  const magnify = () => {
    const zoom = Math.max(1, Math.min(innerWidth / WIDTH, Math.min(innerHeight, limit ?? Infinity) / HEIGHT));
    main.style.setProperty("--k8slab-zoom", String(zoom));
    if (limit) main.style.maxHeight = `${limit / zoom}px`;
  };
  addEventListener("resize", magnify);
  magnify();

  let isDue = false;
  const markSoon = () => {
    if (isDue) return;
    isDue = true;
    requestAnimationFrame(() => {
      isDue = false;
      for (const part of main.querySelectorAll<HTMLElement>(SCROLLING)) markHidden(part);
    });
  };
  new MutationObserver(markSoon).observe(main, {
    subtree: true,
    childList: true,
    attributeFilter: ["style", "hidden"],
  });
  main.addEventListener("scroll", markSoon, true);
  addEventListener("resize", markSoon);
}

function markHidden(part: HTMLElement): void {
  const { scrollTop, scrollHeight, clientHeight, scrollLeft, scrollWidth, clientWidth } = part;
  const hidden = {
    "↑": scrollTop,
    "↓": scrollHeight - clientHeight - scrollTop,
    "→": scrollWidth - clientWidth - scrollLeft,
  };
  const arrows = Object.entries(hidden).flatMap(([arrow, pixels]) => (pixels > PADDING ? [arrow] : []));
  if (arrows.length) part.dataset.more = `${_("Scroll for more")} ${arrows.join("")}`;
  else delete part.dataset.more;
}
