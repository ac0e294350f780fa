// The list of events beside the board. In a notebook it shows the newest ones, and scrolls only on request.

import { Feed } from "../../../k8slab/widgets/static/controls.js";
import { el } from "../../../k8slab/widgets/static/elements.js";
import { _ } from "../i18n";

/** The height in pixels of the button below the list, with the padding. */
const FOOTER = 35;

export class EventList extends Feed {
  private readonly more: HTMLElement = el("button", { class: "k8slab-button k8slab-older" }, _("More events"));
  private scrolls = false;

  constructor() {
    super();
    this.more.addEventListener("click", () => {
      this.element.focus({ preventScroll: true });
      this.scrolls = true;
      this.trim();
    });
    this.element.append(this.more);
    new MutationObserver(() => this.trim()).observe(this.list, { childList: true });
    new ResizeObserver(() => this.trim()).observe(this.element, { box: "border-box" });
  }

  /** Hide the older events that do not fit. */
  private trim(): void {
    const items: HTMLElement[] = [...this.list.children];
    for (const item of items) item.hidden = false;
    const isTrimmed = !this.scrolls && this.element.closest('[data-place="inline"]');
    const isBelow = (item: HTMLElement) => item.offsetTop + item.offsetHeight > this.element.clientHeight - FOOTER;
    const older = isTrimmed ? items.slice(1).filter(isBelow) : [];
    for (const item of older) item.hidden = true;
    this.more.hidden = !older.length;
  }
}
