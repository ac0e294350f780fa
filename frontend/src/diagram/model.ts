// The messages that describe a diagram. `k8slab/explain/views/diagram/model.py` documents the fields.

export interface Box {
  name: string;
  title: string;
  note: string;
  about: string;
  tone: "" | "bad" | "off";
  state: number;
  switches: [kind: string, works: boolean][];
}

export interface Card {
  boxes: Box[];
  columns: number[];
  section: number;
  tall: boolean;
}

export interface Link {
  source: string;
  target: string;
  kind: "owns" | "selects" | "uses" | "calls" | "refers" | "routes" | "talks";
}

export interface Diagram {
  title: string;
  cards: Card[];
  links: Link[];
  note: string;
  card_width: number;
}

/** A request or a write. `way` names the boxes that it passes; `at` is when it starts, from 0 to 1 of its message. */
export interface Flight {
  way: string[];
  title: string;
  detail: string;
  good: boolean;
  took: number;
  at: number;
  probe?: boolean;
}

export interface FlightMessage {
  mode: string;
  /** The lab time that the message covers, in microseconds. */
  length: number;
  flights: Flight[];
  /** The latest writes as HTML. */
  lanes: string;
}

export type Point = [x: number, y: number];

/** Return whether a box is an object or component that the inspector can show. */
export function isSelectable(name: string): boolean {
  return name !== "you" && !name.startsWith("label/");
}
