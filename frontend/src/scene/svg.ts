// Shapes as SVG elements, as `k8slab/explain/views/scene/svg.py` writes them. A shape keeps its elements while it moves.

import { svgEl } from "../../../k8slab/widgets/static/elements.js";
import { corners, distance, type Point, type Shape, towards } from "./shapes";

const FONT = "Arial, Helvetica, 'Liberation Sans', Arimo, sans-serif";
/** The length and half the width of an arrowhead, and the distance between the dots of a flow. */
const [ARROW, BARB, FLOW] = [10, 5, 46];
/** The distance from the top of a text's bounds to its baseline, as a share of the font size. */
const BASELINE = 0.92;

type Attributes = Record<string, string | number | undefined>;
type Part = [tag: string, attributes: Attributes, text?: string];

export class ShapeGroup {
  readonly element: SVGElement = svgEl("g", {
    "font-family": FONT,
    "stroke-linecap": "round",
    "stroke-linejoin": "round",
  });
  private drawn = new Map<string, { shape?: Shape; group: Element }>();

  /** Show these shapes, from back to front. */
  draw(shapes: Shape[]): void {
    const earlier = this.drawn;
    this.drawn = new Map();
    for (const shape of shapes) {
      let name = `${shape.kind} ${shape.key}`;
      // A line's old route fades out while its new one appears.
      while (this.drawn.has(name)) name = ` ${name}`;
      const { group, shape: old } = earlier.get(name) ?? { group: svgEl("g") };
      if (shape !== old) update(group, shape);
      earlier.delete(name);
      this.drawn.set(name, { shape, group });
    }
    for (const { group } of earlier.values()) group.remove();
    let next = this.element.firstElementChild;
    for (const { group } of this.drawn.values()) {
      if (group === next) next = group.nextElementSibling;
      else this.element.insertBefore(group, next);
    }
  }
}

function update(group: Element, shape: Shape): void {
  const opacity = shape.opacity < 1 ? shape.opacity.toFixed(2) : undefined;
  const [step, target] = [shape.step ?? undefined, shape.target || undefined];
  assign(group, { "data-key": shape.key, "data-step": step, "data-target": target, opacity });
  const parts = partsOf(shape);
  if (shape.title) parts.unshift(["title", {}, shape.title]);
  if (String(parts.map(([tag]) => tag)) !== String([...group.children].map(({ tagName }) => tagName))) {
    group.replaceChildren(...parts.map(([tag]) => svgEl(tag)));
  }
  for (const [index, [, attributes, text = ""]] of parts.entries()) {
    const element = group.children[index];
    assign(element, attributes);
    if (element.textContent !== text) element.textContent = text;
  }
}

/** Give an element exactly these attributes. Setting an equal value would make the browser lay out a text again. */
function assign(element: Element, attributes: Attributes): void {
  for (const name of element.getAttributeNames()) if (attributes[name] === undefined) element.removeAttribute(name);
  for (const [name, value] of Object.entries(attributes)) {
    if (value !== undefined && element.getAttribute(name) !== String(value)) element.setAttribute(name, String(value));
  }
}

function partsOf(shape: Shape): Part[] {
  const { kind, x, y, width, height } = shape;
  const paint: Attributes = { fill: colour(shape.fill), "stroke-dasharray": shape.isDashed ? "5 5" : undefined };
  if (shape.stroke !== "none") Object.assign(paint, { stroke: colour(shape.stroke), "stroke-width": shape.line });
  if (kind === "rect") return [["rect", { x, y, width, height, rx: shape.radius, ...paint }]];
  if (kind === "arc") return [["path", { d: arc(shape), ...paint }]];
  return kind === "text" ? [text(shape, paint)] : line(shape, paint);
}

function colour(name: string): string {
  return name === "none" ? name : `var(--k8s-${name})`;
}

function text(shape: Shape, paint: Attributes): Part {
  const attributes = {
    x: shape.x,
    y: (shape.y + BASELINE * shape.size).toFixed(1),
    "font-size": shape.size,
    textLength: shape.width || undefined,
    lengthAdjust: "spacingAndGlyphs",
    "font-weight": shape.isBold ? 700 : undefined,
  };
  return ["text", { ...attributes, ...paint }, shape.text];
}

function arc({ x, y, width, share }: Shape): string {
  const radius = width / 2;
  // An arc whose ends coincide is not drawn, so a full circle keeps a tiny gap.
  const angle = 2 * Math.PI * Math.min(share, 0.999);
  const end: Point = [x + radius * (1 + Math.sin(angle)), y + radius * (1 - Math.cos(angle))];
  return `M${pair([x + radius, y])}A${radius} ${radius} 0 ${Number(angle > Math.PI)} 1 ${pair(end)}`;
}

function line(shape: Shape, paint: Attributes): Part[] {
  const points = corners(shape);
  const [last, tip] = points.slice(-2);
  if (shape.hasArrow) points[points.length - 1] = towards(tip, last, Math.min(ARROW, distance(tip, last)));
  const [d, ink] = [rounded(points, shape.radius), colour(shape.stroke)];
  const parts: Part[] = [["path", { d, ...paint }]];
  if (shape.hasFlow) {
    const dots = { fill: "none", stroke: ink, "stroke-width": 8, "stroke-dasharray": `0.1 ${FLOW}` };
    parts.push(["path", { d, ...dots, class: "k8slab-flow" }]);
  }
  if (shape.hasArrow) {
    const [x, y] = towards(tip, last, ARROW);
    const [across, down] = [((y - tip[1]) * BARB) / ARROW, ((tip[0] - x) * BARB) / ARROW];
    const head = `M${pair(tip)}L${pair([x + across, y + down])}L${pair([x - across, y - down])}Z`;
    parts.push(["path", { d: head, fill: ink }]);
  }
  return parts;
}

function rounded(points: Point[], radius: number): string {
  let path = `M${pair(points[0])}`;
  for (let index = 1; index < points.length - 1; index++) {
    const [before, corner, after] = points.slice(index - 1, index + 2);
    const size = Math.min(radius, distance(before, corner) / 2, distance(corner, after) / 2);
    path += `L${pair(towards(corner, before, size))}Q${pair(corner)} ${pair(towards(corner, after, size))}`;
  }
  return `${path}L${pair(points[points.length - 1])}`;
}

function pair(point: Point): string {
  return point.map((value) => Number(value.toFixed(1))).join(" ");
}
