// Routes a diagram's links through the gutters between its cards, so that no line or dot crosses any text.

import { svgEl } from "../../../k8slab/widgets/static/elements.js";
import type { Layout, Placed } from "./cards";
import { clientColours, clientMarker, isCall } from "./clients";
import type { Link, Point } from "./model";

/** Pixels: from a card's left edge to the line that connects a Service to its Pods, and the radius of corners. */
const TRUNK = 11;
const CORNER = 7;
/** Lines attach within this many pixels from the top of a box. */
const ATTACH = 40;
/** A client's shape is this many pixels before the end of its line, just behind the arrowhead. */
const MARKER = 13;

export type Routes = Map<Link, Point[]>;

export interface Rect {
  left: number;
  right: number;
  top: number;
  bottom: number;
}

/** Return an element's edges relative to `origin`, in CSS pixels before any zoom. */
export function measure(element: HTMLElement, origin: HTMLElement): Rect {
  const [rect, frame] = [element.getBoundingClientRect(), origin.getBoundingClientRect()];
  const scale = frame.width / origin.offsetWidth || 1;
  const [x, y] = [(at: number) => (at - frame.left) / scale, (at: number) => (at - frame.top) / scale];
  return { left: x(rect.left), right: x(rect.right), top: y(rect.top), bottom: y(rect.bottom) };
}

export function route({ boxes, links, tracks }: Layout, origin: HTMLElement): Routes {
  const rect = (element: HTMLElement) => measure(element, origin);
  const routes: Routes = new Map();
  const entry = (link: Link) => `${link.target}/${tracks.get(link)?.gutter}`;
  const entries = new Map<string, Link[]>();
  for (const link of tracks.keys()) entries.set(entry(link), [...(entries.get(entry(link)) ?? []), link]);
  for (const link of links) {
    const [from, to, track] = [boxes.get(link.source), boxes.get(link.target), tracks.get(link)];
    if (!from || !to) continue;
    const [source, target] = [rect(from.element), rect(to.element)];
    const [fromCard, toCard] = [rect(from.cardElement), rect(to.cardElement)];
    if (from.card === to.card) {
      const [x, y1, y2] = [fromCard.left + TRUNK, attach(source, 0.5), attach(target, 0.5)];
      routes.set(link, [
        [fromCard.left, y1],
        [x, y1],
        [x, y2],
        [target.left, y2],
      ]);
    }
    if (!track) continue;
    const edge = (placed: Placed, card: Rect) => (placed.column === track.gutter ? card.left : card.right);
    const [x1, x2] = [edge(from, fromCard), edge(to, toCard)];
    const arriving = entries.get(entry(link)) ?? [];
    const y2 = to.card.tall
      ? attach(source, 0.5)
      : attach(target, (arriving.indexOf(link) + 1) / (arriving.length + 1));
    const isOnly = links.every((other) => other === link || other.source !== link.source || !tracks.has(other));
    if (from.column !== to.column && (isOnly || from.card.tall) && y2 > fromCard.top + 5 && y2 < fromCard.bottom - 5) {
      routes.set(link, [
        [x1, y2],
        [x2, y2],
      ]);
      continue;
    }
    // Lines leave a card near its bottom and arrive near the top of a box, so the two never coincide.
    const y1 = fromCard.bottom - (link.kind === "owns" || link.kind === "calls" ? 7 : 12);
    const x = (from.column === track.gutter ? fromCard.left : toCard.left) - track.offset;
    routes.set(link, [
      [x1, y1],
      [x, y1],
      [x, y2],
      [x2, y2],
    ]);
  }
  return routes;
}

function attach(box: Rect, share: number): number {
  return box.top + Math.min(box.bottom - box.top, ATTACH) * share;
}

/** Return one SVG group for each route. Every client's lines have their own colour and shape. */
export function drawLines(routes: Routes, layout: Layout): Map<Link, SVGElement> {
  const [{ tracks }, colours] = [layout, clientColours(layout)];
  const drawn = new Map<Link, SVGElement>();
  for (const [link, points] of routes) {
    const kind = tracks.has(link) ? link.kind : "member";
    const group = svgEl("g", {
      class: `k8slab-link is-${kind}`,
      "data-source": link.source,
      "data-target": link.target,
    });
    if (isCall(link)) {
      group.style.color = colours.get(link.source) ?? "";
      group.append(svgEl("circle", { cx: points[0][0], cy: points[0][1], r: 3.5 }));
      const [[fromX], [x, y]] = points.slice(-2);
      group.append(...clientMarker(colours, link.source, [x - MARKER * Math.sign(x - fromX), y]));
    }
    group.append(svgEl("path", { d: rounded(points) }));
    if (tracks.has(link)) group.append(svgEl("polygon", { points: arrowhead(points) }));
    drawn.set(link, group);
  }
  return drawn;
}

function rounded(points: Point[]): string {
  let path = `M${points[0]}`;
  for (let index = 1; index < points.length - 1; index++) {
    const corner = points[index];
    path += `L${towards(corner, points[index - 1])}Q${corner} ${towards(corner, points[index + 1])}`;
  }
  return `${path}L${points[points.length - 1]}`;
}

function towards([x, y]: Point, [toX, toY]: Point): Point {
  const share = Math.min(0.5, CORNER / Math.hypot(toX - x, toY - y));
  return [x + (toX - x) * share, y + (toY - y) * share];
}

function arrowhead(points: Point[]): string {
  const [[fromX], [x, y]] = points.slice(-2);
  const back = x - 7 * Math.sign(x - fromX);
  return `${x},${y} ${back},${y - 3.5} ${back},${y + 3.5}`;
}
