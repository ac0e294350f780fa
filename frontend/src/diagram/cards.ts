// Builds a diagram's cards as HTML in columns, with gutters between the columns for the lines.

import { el, stateIcon } from "../../../k8slab/widgets/static/elements.js";
import { type Box, type Card, type Diagram, isSelectable, type Link } from "./model";

/** Pixels: a gutter without tracks, the distance between tracks, and the most that a gutter's tracks may take. */
const GUTTER = 22;
const TRACK = 11;
const MAX_TRACKS = 77;
const TYPICAL_GUTTER = 44;
/** The state code of a running and ready Pod (`RUNNING` in `k8slab/explain/views/state.py`). */
const READY = 3;

export interface Placed {
  box: Box;
  card: Card;
  column: number;
  element: HTMLElement;
  cardElement: HTMLElement;
}

/** The vertical line that all links of one source and kind share, in the gutter to the left of a column. */
export interface Track {
  gutter: number;
  /** The distance in pixels from the column. */
  offset: number;
}

export interface Layout {
  sections: HTMLElement[];
  boxes: Map<string, Placed>;
  links: Link[];
  tracks: Map<Link, Track>;
}

/** Return how many columns a diagram gets in a width. */
export function columnCount(diagram: Diagram, width: number): number {
  const fitting = Math.floor((width + TYPICAL_GUTTER) / (diagram.card_width + TYPICAL_GUTTER));
  return Math.max(1, Math.min(fitting, diagram.cards[0]?.columns.length ?? 1));
}

/** Return the smallest width at which a diagram has all the columns that it uses. */
export function minWidth(diagram: Diagram): number {
  const used = new Set(diagram.cards.map((card) => card.columns.at(-1)));
  return used.size * (diagram.card_width + TYPICAL_GUTTER);
}

export function layOut(diagram: Diagram, count: number): Layout {
  const used = [...new Set(diagram.cards.map((card) => card.columns[count - 1]))].sort();
  const sections: HTMLElement[] = [];
  const boxes = new Map<string, Placed>();
  for (const card of diagram.cards) {
    const column = used.indexOf(card.columns[count - 1]);
    const cardElement = el("div", { class: `k8slab-card${card.tall ? " is-tall" : ""}` });
    for (const box of card.boxes) {
      const element = boxElement(box);
      cardElement.append(element);
      boxes.set(box.name, { box, card, column, element, cardElement });
    }
    sections[card.section] ??= el("div", { class: "k8slab-section" }, ...used.map(columnElement));
    sections[card.section].children[column].append(cardElement);
  }
  const { tracks, gutters } = assignTracks(diagram.links, boxes, used.length);
  const template = gutters.map((width, index) => `${width}px var(--column-${index}, var(--column))`).join(" ");
  for (const section of sections) section.style.gridTemplateColumns = template;
  return { sections, boxes, links: diagram.links, tracks };
}

function columnElement(_: number, index: number): HTMLElement {
  return el("div", { class: "k8slab-column", style: `grid-column: ${2 * index + 2}` });
}

function boxElement(box: Box): HTMLElement {
  const classes = ["k8slab-box", box.state && "is-pod", box.tone && `is-${box.tone}`].filter(Boolean).join(" ");
  const button = isSelectable(box.name) ? { role: "button", tabindex: -1 } : {};
  const title = el(
    "span",
    { class: "k8slab-name" },
    box.state ? stateIcon(box.state) : null,
    el("span", {}, box.title),
  );
  const switches = box.switches.map(([kind, works]) => {
    const look = kind === "Readiness" && box.state !== READY ? " is-on is-unready" : " is-on";
    return el("span", { class: `k8slab-switch${works ? look : ""}`, "data-probe": kind }, kind[0]);
  });
  const note = box.note || switches.length ? el("span", { class: "k8slab-caption" }, el("span", {}, box.note)) : null;
  note?.append(...switches);
  const label = button.role && box.about.replaceAll("\n", ", ");
  return el(
    "div",
    { class: classes, "data-name": box.name, "aria-description": label, ...button },
    box.title ? title : null,
    note,
  );
}

/** Give every link between two cards a track, and return the gutter widths that the tracks need. */
function assignTracks(links: Link[], boxes: Map<string, Placed>, columns: number) {
  const lanes = new Map<string, { gutter: number; bundles: Map<string, Link[]> }>();
  for (const link of links) {
    const [from, to] = [boxes.get(link.source), boxes.get(link.target)];
    if (!from || !to || from.card === to.card || Math.abs(from.column - to.column) > 1) continue;
    const gutter = Math.max(from.column, to.column);
    const laneKey = `${from.card.section}/${gutter}`;
    const lane = lanes.get(laneKey) ?? { gutter, bundles: new Map<string, Link[]>() };
    lanes.set(laneKey, lane);
    // Links to and from a tall card are straight, so they need no tracks of their own.
    const key = from.card.tall || to.card.tall ? "" : `${link.source}/${link.kind}`;
    lane.bundles.set(key, [...(lane.bundles.get(key) ?? []), link]);
  }
  const tracks = new Map<Link, Track>();
  const gutters: number[] = Array.from({ length: columns }, (_, index) => (index ? GUTTER / 2 : 0));
  for (const { gutter, bundles } of lanes.values()) {
    const spacing = Math.min(TRACK, MAX_TRACKS / bundles.size);
    // The first source gets the track farthest from the column, which avoids most crossings.
    [...bundles.values()].reverse().forEach((bundle, index) => {
      for (const link of bundle) tracks.set(link, { gutter, offset: 0.7 * GUTTER + index * spacing });
    });
    gutters[gutter] = Math.max(gutters[gutter], Math.round(GUTTER + (bundles.size - 1) * spacing + (gutter ? 4 : 0)));
  }
  return { tracks, gutters };
}
