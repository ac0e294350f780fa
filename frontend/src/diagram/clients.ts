// The colours, shapes and labels by which the lines of different clients can be told apart.

import { el, svgEl } from "../../../k8slab/widgets/static/elements.js";
import { _ } from "../i18n";
import type { Layout } from "./cards";
import type { Link, Point } from "./model";

const COLOURS = ["blue", "purple", "green", "orange", "grey", "yellow"];
/** The corners of the shape that goes with each colour: a square, triangles, a diamond, an hourglass and a bar. */
const SHAPES = [
  "-3,-3 3,-3 3,3 -3,3",
  "0,-4.5 4,3 -4,3",
  "0,-4.5 3.5,0 0,4.5 -3.5,0",
  "0,4.5 4,-3 -4,-3",
  "-3.5,-4 3.5,-4 -3.5,4 3.5,4",
  "-1.5,-5 1.5,-5 1.5,5 -1.5,5",
];
/** The lines of up to this many clients are easy to follow without labels. */
const FEW_CLIENTS = 2;

export function isCall(link: Link): boolean {
  return ["calls", "refers", "routes"].includes(link.kind);
}

/** Return the CSS colour of each client's lines. */
export function clientColours({ links }: Layout): Map<string, string> {
  const clients = [...new Set(links.filter(isCall).map((link) => link.source))];
  return new Map(clients.map((name, index) => [name, `var(--k8s-${COLOURS[index % COLOURS.length]}-line)`]));
}

/** Return a client's shape at a point, or nothing if the clients need no labels. */
export function clientMarker(colours: Map<string, string>, client: string, at: Point): SVGElement[] {
  if (colours.size <= FEW_CLIENTS) return [];
  const points = SHAPES[[...colours.keys()].indexOf(client) % SHAPES.length];
  const place = { points, transform: `translate(${at})` };
  return [svgEl("polygon", { class: "k8slab-marker", style: `fill: ${colours.get(client)}`, ...place })];
}

/** Give each client's card the colour of its lines, and name the clients at each target, because they may be out of sight. */
export function labelClients(layout: Layout): void {
  const colours = clientColours(layout);
  if (colours.size <= FEW_CLIENTS) return;
  for (const [name, { element, cardElement }] of layout.boxes) {
    if (colours.has(name)) cardElement.style.borderLeft = `4px solid ${colours.get(name)}`;
    const labels = layout.links
      .filter((link) => link.target === name && isCall(link))
      .map(({ source }) => {
        const title = layout.boxes.get(source)?.card.boxes.find((box) => box.title)?.title;
        const symbol = svgEl("svg", { width: 10, height: 10, viewBox: "-5 -5 10 10", "aria-hidden": "true" });
        symbol.append(...clientMarker(colours, source, [0, 0]));
        return el("span", {}, symbol, title);
      });
    if (labels.length) element.append(el("div", { class: "k8slab-clients" }, _("Clients:"), ...labels));
  }
}
