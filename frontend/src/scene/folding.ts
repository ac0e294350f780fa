// Folding of the narrow form: rows that a step does not concern make way, so that its actor and objects fit together.

import { _ } from "../i18n";
import { DEFAULTS, type Shape } from "./shapes";

/** The keys of the strips that stand for folded cards and nodes begin with this text. */
export const FOLD_KEY = "fold/";
/** The height of a strip, and the widest gap between two rows of a folded picture. */
const [STRIP, GAP] = [22, 10];
/** The API server's area is the background of several rows. */
const STORE = "area/store";
const BOX = /^(card\/[^/]+|node\/[^/]+|requests)\/box$/;

/** A range of the drawing's height that is left out. A strip takes its place if it has cards or nodes. */
export interface Cut {
  top: number;
  bottom: number;
  boxes: Shape[];
}

/** Shapes that overlap in height. */
interface Row {
  top: number;
  bottom: number;
  shapes: Shape[];
}

/** Return the fewest cuts after which the needed shapes end within a height, or all cuts if that is impossible. */
export function cutsFor(shapes: Shape[], isNeeded: (shape: Shape) => boolean, height: number): Cut[] {
  const rows = rowsOf(shapes);
  const end = Math.max(0, ...rows.filter((row) => row.shapes.some(isNeeded)).map((row) => row.bottom));
  if (end <= height) return [];
  const foldable = rows.filter((row) => row.bottom < end && boxesOf(row).length && !row.shapes.some(isNeeded));
  let cuts = cutsOf(rows, []);
  for (let count = 1; count <= foldable.length && foldedY(cuts, end) > height; count++) {
    cuts = cutsOf(rows, foldable.slice(0, count));
  }
  return cuts;
}

/** Return where a height of the drawing is after the cuts. */
export function foldedY(cuts: Cut[], y: number): number {
  let removed = 0;
  for (const { top, bottom, boxes } of cuts) {
    const share = Math.max(0, Math.min((y - top) / (bottom - top), 1));
    removed += share * (bottom - top - (boxes.length ? STRIP : 0));
  }
  return y - removed;
}

/** Return the shapes with their strips, at a share of the way from one step's cuts to another's. */
export function folded(shapes: Shape[], before: Cut[], after: Cut[], share: number): Shape[] {
  if (!before.length && !after.length) return shapes;
  const mix = (value: (cuts: Cut[]) => number) => value(before) * (1 - share) + value(after) * share;
  const place = (y: number) => mix((cuts) => foldedY(cuts, y));
  const moved = shapes.map((shape) => {
    if (shape.kind === "line") return { ...shape, points: shape.points.map((one, at) => (at % 2 ? place(one) : one)) };
    const y = place(shape.y);
    const height = shape.kind === "rect" ? place(shape.y + shape.height) - y : shape.height;
    const shown = mix((cuts) => Number(!cuts.some(({ top, bottom }) => top <= shape.y && shape.y < bottom)));
    return { ...shape, y, height, opacity: shape.opacity * shown };
  });
  const strips = (cuts: Cut[], opacity: number) => cuts.flatMap((cut) => strip(cut, place(cut.top), opacity));
  const leaving = before === after ? [] : strips(before, 1 - share);
  return [...moved, ...leaving, ...strips(after, before === after ? 1 : share)].filter(({ opacity }) => opacity > 0);
}

function strip({ top, boxes }: Cut, y: number, opacity: number): Shape[] {
  if (!boxes.length) return [];
  const [{ x, width }] = boxes;
  const label = _("Show {number} more", { number: boxes.length });
  const [key, text] = [`${FOLD_KEY}${top}/`, `▸ ${label}`];
  return [
    { ...DEFAULTS, key: `${key}strip`, x, y, width, height: STRIP, fill: "card", stroke: "line", radius: 10, opacity },
    { ...DEFAULTS, key: `${key}text`, kind: "text", x: x + 11, y: y + 3, text, fill: "accent", opacity },
  ];
}

function rowsOf(shapes: Shape[]): Row[] {
  const parts: Row[] = [];
  for (const shape of shapes.filter(({ kind }) => kind !== "line")) {
    const [top, bottom] = [shape.y, shape.y + shape.height];
    if (shape.key === STORE) parts.push({ top, bottom: top, shapes: [] }, { top: bottom, bottom, shapes: [] });
    else parts.push({ top, bottom, shapes: [shape] });
  }
  const rows: Row[] = [];
  for (const part of parts.sort((one, other) => one.top - other.top)) {
    const last = rows.at(-1);
    if (last && part.top < last.bottom) {
      last.bottom = Math.max(last.bottom, part.bottom);
      last.shapes.push(...part.shapes);
    } else rows.push(part);
  }
  return rows;
}

function boxesOf({ shapes }: Row): Shape[] {
  return shapes.filter(({ key }) => BOX.test(key));
}

/** Return the cuts that close the gaps and fold some rows. Neighbouring rows share a strip. */
function cutsOf(rows: Row[], hidden: Row[]): Cut[] {
  const cuts: Cut[] = [];
  for (const [index, row] of rows.entries()) {
    const [above, last] = [rows[index - 1], cuts.at(-1)];
    if (last && hidden.includes(row) && hidden.includes(above)) {
      last.bottom = row.bottom;
      last.boxes.push(...boxesOf(row));
      continue;
    }
    if (above && row.top - above.bottom > GAP) {
      cuts.push({ top: above.bottom + GAP / 2, bottom: row.top - GAP / 2, boxes: [] });
    }
    if (hidden.includes(row)) cuts.push({ top: row.top, bottom: row.bottom, boxes: boxesOf(row) });
  }
  return cuts;
}
