// The data of a replay, as `k8slab/export/recording.py` writes it. Times are in microseconds.

import type { Mark } from "../board/timeline-slider";
import type { Page } from "../presenter/content";

/** A message of the live view's protocol. */
export type Message = { k: string } & Record<string, unknown>;

/** One write to the store. `lane` is the name of its actor's colour. */
export type Write = [
  time: number,
  lane: string,
  actor: string,
  title: string,
  detail: string,
  reason: string,
  causes: number[],
];

/** What happened between two moments. In a scenario, each slide is one part. */
export interface Part {
  time: number;
  revision: number;
  messages: [content: Message, buffers: string[]][];
  events: unknown[];
  marks: Mark[];
  /** The diagnosed causes at the end of the part, as HTML, by object. */
  problems?: Record<string, string[]>;
  page?: Page;
  view?: { mode: string; namespace: string; system: boolean; selected: string };
  drawings?: Message[];
}

export interface Recording {
  options: {
    mode: string;
    namespace: string;
    system: boolean;
    selected: string;
    theme: string;
    height: number | null;
    time: number | null;
    speed: number | null;
    paused: boolean;
  };
  parts: Part[];
  /** The drawings of a mode other than the board, each with the time from which it holds. */
  drawings: [time: number, drawing: Message][];
  /** The versions of each object's summary. It is null while the object does not exist. */
  cards: Record<string, [revision: number, time: number, card: object | null][] | undefined>;
  /** The revisions that wrote each object. */
  own: Record<string, number[] | undefined>;
  writes: Record<number, Write | undefined>;
}

/** A place in the recording. The revision tells apart slides that have the same lab time. */
export interface Moment {
  time: number;
  revision: number;
}
