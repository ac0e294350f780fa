// Separators that resize a pane with the arrow keys and with a single click, as well as by dragging.

import { type Message, MessageLoop } from "@lumino/messaging";
import type { Signal } from "@lumino/signaling";
import { type SplitLayout, SplitPanel, type Widget } from "@lumino/widgets";
import { _ } from "../../i18n";

/** The pixels by which an arrow key moves a separator. */
const KEY_STEP = 24;
/** The number of clicks from a pane's smallest size to its largest. */
const CLICK_STEPS = 4;
/** A pointer that moves further than this many pixels drags. */
const CLICK_TOLERANCE = 4;
/** The smallest size of a pane in a split panel, in pixels. */
const LEAST_PIXELS = { horizontal: 240, vertical: 120 };

/** The pane that a separator resizes. All sizes are in pixels. */
export interface ResizablePane {
  /** The arrow keys that make the pane smaller and larger. */
  keys(): [smaller: string, larger: string];
  /** `total` is the room that the pane shares with its neighbour. */
  measure(): { size: number; least: number; most: number; total: number };
  resize(size: number): void;
}

export class Separator {
  constructor(
    readonly node: HTMLElement,
    label: string,
    private readonly pane: ResizablePane,
  ) {
    node.classList.add("k8slab-separator");
    node.role = "separator";
    node.tabIndex = 0;
    node.ariaLabel = label;
    node.title = _("Drag, click, or press the arrow keys to resize");
    node.dataset.lmSuppressShortcuts = "true";
    node.addEventListener("keydown", (event) => this.onKey(event));
    node.addEventListener("pointerdown", (event) => this.onPointerDown(event));
    node.addEventListener("focus", () => this.describe());
    this.describe();
  }

  /** Give screen readers the pane's share of the room, in percent. */
  describe(): void {
    const { size, least, most, total } = this.pane.measure();
    const percent = (pixels: number) => String(total ? Math.max(0, Math.round((100 * pixels) / total)) : 0);
    this.node.ariaOrientation = this.pane.keys().includes("ArrowUp") ? "horizontal" : "vertical";
    this.node.ariaValueNow = percent(size);
    this.node.ariaValueMin = percent(Math.min(least, size));
    this.node.ariaValueMax = percent(Math.max(most, size));
  }

  /** Resize the pane, within its limits. */
  resize(size: number): void {
    const { least, most } = this.pane.measure();
    this.pane.resize(Math.max(least, Math.min(most, size)));
    // The next key must find the new size, and Lumino would lay the panes out only in the next frame.
    MessageLoop.flush();
    this.describe();
  }

  /** Enlarge the pane by one step. After the largest size comes the smallest. */
  private cycle(): void {
    const { size, least, most } = this.pane.measure();
    this.resize(size + (most - least) / CLICK_STEPS);
    if (this.pane.measure().size <= size + 1) this.resize(least);
  }

  private onKey(event: KeyboardEvent): void {
    if (event.ctrlKey || event.metaKey || event.altKey || event.shiftKey) return;
    const [{ size, least, most }, [smaller, larger]] = [this.pane.measure(), this.pane.keys()];
    const sizes = { [smaller]: size - KEY_STEP, [larger]: size + KEY_STEP, Home: least, End: most };
    if (event.key in sizes) this.resize(sizes[event.key]);
    else if (event.key === "Enter" || event.key === " ") this.cycle();
    else return;
    event.preventDefault();
    event.stopPropagation();
  }

  /** Detect a click. Lumino covers the page while the button is down, so the separator gets no `click` event. */
  private onPointerDown(down: PointerEvent): void {
    if (down.button !== 0) return;
    const ending = new AbortController();
    const options = { capture: true, signal: ending.signal };
    const onMove = ({ clientX, clientY }: PointerEvent) => {
      if (Math.hypot(clientX - down.clientX, clientY - down.clientY) > CLICK_TOLERANCE) ending.abort();
    };
    const onUp = () => {
      ending.abort();
      this.cycle();
    };
    window.addEventListener("pointermove", onMove, options);
    window.addEventListener("pointercancel", () => ending.abort(), options);
    window.addEventListener("pointerup", onUp, options);
  }
}

/** A split panel whose handles are separators. */
export class SeparatorSplitPanel extends SplitPanel {
  private readonly separators = new WeakMap<HTMLElement, Separator>();

  /** `labelOf` returns the name of the separator that follows a pane. */
  constructor(
    orientation: SplitPanel.Orientation,
    private readonly labelOf: (pane: Widget) => string,
  ) {
    super({ orientation, spacing: 1 });
  }

  override processMessage(message: Message): void {
    super.processMessage(message);
    if (this.isDisposed || !["resize", "update-request", "fit-request"].includes(message.type)) return;
    for (const [index, handle] of this.handles.entries()) {
      const pane = this.widgets[index];
      if (!this.separators.has(handle))
        this.separators.set(handle, new Separator(handle, this.labelOf(pane), this.resizable(pane)));
      this.separators.get(handle)?.describe();
    }
  }

  private resizable(pane: Widget): ResizablePane {
    const isRow = () => this.orientation === "horizontal";
    const sizeOf = (one?: Widget) => (isRow() ? one?.node.offsetWidth : one?.node.offsetHeight) ?? 0;
    return {
      keys: () => (isRow() ? ["ArrowLeft", "ArrowRight"] : ["ArrowUp", "ArrowDown"]),
      measure: () => {
        const next = this.widgets.slice(this.widgets.indexOf(pane) + 1).find((one) => !one.isHidden);
        const [size, least] = [sizeOf(pane), LEAST_PIXELS[this.orientation]];
        const total = size + sizeOf(next);
        return { size, least, most: total - least, total };
      },
      resize: (size) => {
        const start = isRow() ? pane.node.offsetLeft : pane.node.offsetTop;
        (this.layout as SplitLayout).moveHandle(this.widgets.indexOf(pane), Math.round(start + size));
        // Lumino emits this signal only after a drag.
        (this.handleMoved as Signal<this, void>).emit();
      },
    };
  }
}
