// The data of **What if…?**, as `k8slab/widgets/alternatives.py` sends it. All texts are translated, and values are YAML.

import type { Walkthrough } from "./steps";

/** A deciding field of a step that the user can change. */
export interface ChangeableField {
  /** The `target` of its shape in the scene. It also names the field in requests. */
  target: string;
  /** Its short name, such as `tolerationSeconds`. */
  label: string;
  value: string;
}

/** How to enter another value for a field. */
export interface FieldControl {
  target: string;
  kind: "slider" | "choice" | "text";
  /** The values of a choice, or the stops of a slider in order. They include the current and the suggested value. */
  values: string[];
  /** A value that was tried, and changes the result. It is null if none was found. */
  suggestion: string | null;
  /** Why the field cannot be changed. */
  error?: string;
}

/** One history's chapters. Times are microseconds since the first step, and `step` is a chapter's first one. */
export interface ChapterBar {
  /** The field with its value in this history. */
  label: string;
  chapters: { title: string; start: number; end: number; step: number; kind: "action" | "refusal" | "wait" }[];
  /** How it ended, in a few words, such as "Replaced after 80s". */
  result: string;
  state: "finished" | "waiting" | "stuck";
}

/** The history with another value. If the value was refused, it has only `target`, `value` and `error`. */
export interface Alternative {
  target: string;
  value: string;
  error?: string;
  /** The other history. Its `first` step is the last common one, or the one before the field decides. */
  walkthrough?: Walkthrough;
  bars?: [original: ChapterBar, other: ChapterBar];
  /** The time at which the histories part, on the scale of the bars. It is null if their steps are the same. */
  partsAt?: number | null;
  /** The actions that were not repeated exactly. */
  notes?: string[];
  change?: { instruction: string; yaml: string; command: string };
}

/** What a replay carries for a field, because it has no Python to ask. */
export interface Prepared {
  control: FieldControl;
  alternative: Alternative;
}
