// The parts of the map that need the browser: the height for "Fit", and the download of its SVG.

import type { AnyModel } from "@anywidget/types";
import { downloader } from "./download";

/** Pixels: smaller changes of the height are ignored, so that resizing causes few drawings. */
const STEP = 10;
const MIN_HEIGHT = 160;

export class MapTools {
  private reportedHeight = 0;

  constructor(
    private readonly model: AnyModel,
    private readonly element: HTMLElement,
    signal: AbortSignal,
  ) {
    const download = downloader(model, signal, {
      kind: "export",
      field: "svg",
      name: "map.svg",
      type: "image/svg+xml",
    });
    element.addEventListener("click", (event) => (event.target as Element).closest("[data-export]") && download());
  }

  /** Tell the kernel how much of a height the controls and the problems leave for the cards. */
  reportHeight(available: number): void {
    if (!this.element.querySelector(".k8s-map")) return;
    // The explanation of a clicked card must not change the zoom under the pointer.
    if (this.reportedHeight && this.element.querySelector(".k8s-chosen")) return;
    const around = [".k8s-controls", ".k8s-sticky"].map((part) => this.element.querySelector<HTMLElement>(part));
    const free = around.reduce((rest, part) => rest - (part?.offsetHeight ?? 0) - 16, available);
    const height = Math.max(MIN_HEIGHT, Math.floor(free / STEP) * STEP);
    if (height === this.reportedHeight) return;
    this.reportedHeight = height;
    this.model.set("picture_height", height);
    this.model.save_changes();
  }
}
