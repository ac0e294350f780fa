// A tooltip for links. It opens on hover, focus or tap, stays while the pointer is on it, and closes with Escape.

import { element } from "../../terminal/dom";

/** A pointer that only passes over a link opens nothing, and one that moves onto the tooltip does not close it. */
const DELAY_MILLISECONDS = 250;
/** The distance to the link and to the edges of the window. */
const GAP = 6;

export class Tooltip {
  private readonly node = element("div", { id: "k8slab-definition", role: "tooltip" });
  private readonly openers = new WeakMap<Element, () => Promise<void>>();
  private link?: HTMLElement;
  private timer = 0;
  private frame = 0;

  constructor() {
    this.node.addEventListener("pointerenter", () => clearTimeout(this.timer));
    this.node.addEventListener("pointerleave", (event) => this.onLeave(event));
    window.addEventListener("keydown", (event) => this.onKey(event), true);
    // JupyterLab follows a link before the click reaches it.
    window.addEventListener("click", (event) => this.onClick(event), true);
    window.addEventListener("pointerdown", ({ target }) => this.contains(target) || this.close(), true);
  }

  /** Give a link a tooltip. The link then opens its target only with Ctrl, Cmd or Shift. */
  attach(link: HTMLElement, content: () => Promise<Node>): void {
    const open = () => this.open(link, content);
    link.addEventListener("pointerenter", ({ pointerType }) => pointerType === "touch" || this.later(open));
    link.addEventListener("pointerleave", (event) => this.onLeave(event));
    link.addEventListener("focus", open);
    // A click on the tooltip takes the focus from the link, and must be able to select text.
    link.addEventListener("blur", () => this.link === link && !this.node.matches(":hover") && this.close());
    this.openers.set(link, open);
  }

  private onClick(event: MouseEvent): void {
    const link = (event.target as Element).closest?.("a");
    const open = link && this.openers.get(link);
    if (!open || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    event.stopPropagation();
    void open();
  }

  private contains(target: EventTarget | null): boolean {
    return target instanceof Node && (this.node.contains(target) || Boolean(this.link?.contains(target)));
  }

  private later(action: () => unknown): void {
    clearTimeout(this.timer);
    this.timer = window.setTimeout(action, DELAY_MILLISECONDS);
  }

  private onLeave({ pointerType }: PointerEvent): void {
    if (pointerType !== "touch") this.later(() => this.link?.matches(":focus-visible") || this.close());
  }

  private onKey(event: KeyboardEvent): void {
    if (event.key !== "Escape" || !this.link) return;
    // JupyterLab would move the focus from the link to its cell. An editor elsewhere still needs the key.
    if (event.target === this.link) event.stopPropagation();
    this.close();
  }

  private async open(link: HTMLElement, content: () => Promise<Node>): Promise<void> {
    clearTimeout(this.timer);
    if (this.link === link) return;
    this.close();
    this.link = link;
    const child = await content();
    if (this.link !== link) return;
    this.node.replaceChildren(child);
    document.body.append(this.node);
    link.setAttribute("aria-describedby", this.node.id);
    this.follow(link);
  }

  private close(): void {
    clearTimeout(this.timer);
    cancelAnimationFrame(this.frame);
    this.link?.removeAttribute("aria-describedby");
    this.link = undefined;
    this.node.remove();
  }

  /** Keep the tooltip below the link, or else above it, until the link leaves the screen. */
  private follow(link: HTMLElement): void {
    const { left, top, bottom, width } = link.getBoundingClientRect();
    const { clientWidth, clientHeight } = document.documentElement;
    if (!width || bottom < 0 || top > clientHeight) {
      this.close();
      return;
    }
    const { offsetWidth, offsetHeight, style } = this.node;
    const fitsBelow = bottom + offsetHeight + 2 * GAP <= clientHeight;
    style.left = `${Math.max(GAP, Math.min(left, clientWidth - offsetWidth - GAP))}px`;
    style.top = `${fitsBelow ? bottom + GAP : Math.max(GAP, top - offsetHeight - GAP)}px`;
    cancelAnimationFrame(this.frame);
    this.frame = requestAnimationFrame(() => this.follow(link));
  }
}
