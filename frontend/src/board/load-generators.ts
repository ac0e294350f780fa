// The look of the Pods that generate load. `k8slab/explain/views/board/load_generators.py` recognizes them.

import { el, svg } from "../../../k8slab/widgets/static/elements.js";
import type { Painter } from "../../../k8slab/widgets/static/paint.js";
import { _ } from "../i18n";
import type { Look } from "./types";

declare const LOOK: Look;

export const LOAD_COLOUR = "purple-line";

/** Paint the icon of a running load generator with its upper left corner at a point. */
export function paintLoadIcon(painter: Painter, x: number, y: number, size: number): void {
  const context = painter.context as CanvasRenderingContext2D;
  const colours = painter.colours as Record<string, string>;
  context.save();
  context.translate(x, y);
  context.scale(size / LOOK.iconSize, size / LOOK.iconSize);
  Object.assign(context, { strokeStyle: colours[LOAD_COLOUR], lineWidth: 2, lineCap: "round" });
  context.stroke(new Path2D(LOOK.load));
  context.restore();
}

/** Return the legend's entry for that icon, hidden at first. */
export function loadKey(): HTMLElement {
  const stroke = { stroke: `var(--k8s-${LOAD_COLOUR})`, "stroke-width": 2, "stroke-linecap": "round" };
  const icon = svg(14, LOOK.iconSize, { d: LOOK.load, fill: "none", ...stroke });
  return el("span", { class: "k8slab-usage is-load", hidden: true }, icon, _("load generator"));
}
