// The rules for tracks, which the home page and the browser site's first page share.

import { _ } from "./i18n";
import { type Candidate, type Entry, nextStep, type Records, recordsOf } from "./next-step";

/** An incident, a mock exam or the download of the learner's manifests. `link` has the values of a practice link. */
export interface Practice {
  title: string;
  minutes: number;
  link: { practice: string; level?: number };
  /** The notebook that opens in place of a practice link, relative to the course's folder. Only the download has one. */
  notebook?: string;
}

/** A track, as `k8slab/course/publishing/outline.py` describes it. Without steps, it is the whole course. */
export interface Track {
  name: string;
  title: string;
  summary: string;
  afterwards: string;
  /** The name of the track that comes before this one. */
  follows?: string;
  placement: boolean;
  steps: (string | Practice)[];
}

export type PracticeStep = Practice & Candidate;

export interface TrackProgress<Step> {
  track: Track;
  steps: (Step | PracticeStep)[];
  next?: Step | PracticeStep;
  isFinished: boolean;
  /** The time that is left, as text. */
  time: string;
}

/** The key of the learner's choice in `.k8slab/track.json`. The choice has a `name`, and its time in `at`. */
export const CHOICE = "track/chosen";
export const PASS_PERCENT = 66;

/** Return the key in `localStorage` under which the site's first page leaves a choice for the extension to save. */
export const pendingKey = (site: string) => `k8slab-track ${new URL(site, location.href).pathname}`;

/** Return the choice that the site's first page has left, if it is newer than the saved one. */
export function pendingChoice(site: string, saved?: Entry): Entry | undefined {
  try {
    const pending = JSON.parse(localStorage.getItem(pendingKey(site)) ?? "");
    return !saved || pending.at > String(saved.at) ? pending : undefined;
  } catch {
    return undefined;
  }
}

/** Return the choice for a new learner. It has no time, so that an imported choice replaces it. */
export const suggestion = ([first]: Track[]): Entry => ({ name: first.name, at: "" });

/** Tell whether the placement test lets the learner skip an unfinished lesson. */
export const isSkipped = ({ names, passed, total }: Candidate, records: Records) =>
  (passed < total || !total) && names.some((name) => records[`placement/${name}`]?.passed === true);

export const isDownload = (step: object): step is PracticeStep & { notebook: string } => "notebook" in step;

/** Return the records of the solved incidents of a step's level, of the passed exams of its kind, or of the download. */
export function successes({ link, notebook }: Practice, records: Records): Entry[] {
  if (notebook) return recordsOf(records, "download").map(([, one]) => one);
  const isSuccess = (one: Entry) =>
    link.level
      ? one.level === link.level && one.score === 1
      : one.practice === link.practice && !one.domain && Number(one.percent) >= PASS_PERCENT;
  return recordsOf(records, link.level ? "incident" : "exam")
    .map(([, one]) => one)
    .filter(isSuccess);
}

function duration(total: number): string {
  const [hours, minutes] = [Math.floor(total / 60), total % 60];
  if (!hours) return _("{minutes} min", { minutes });
  return minutes ? _("{hours} h {minutes} min", { hours, minutes }) : _("{hours} h", { hours });
}

function stepsIn<Step extends Candidate>(track: Track, all: Step[], records: Records): (Step | PracticeStep)[] {
  if (!track.steps.length) return all;
  return track.steps.flatMap((step, at): (Step | PracticeStep)[] => {
    if (typeof step === "string") return all.filter(({ names }) => names[0] === step);
    // A track's second incident of a level needs a second solved incident.
    const earlier = track.steps.slice(0, at).filter((one) => typeof one !== "string" && one.title === step.title);
    return [{ ...step, names: [], total: 1, passed: Number(successes(step, records).length > earlier.length) }];
  });
}

/** Return the learner's progress in a track. `all` has every lesson and exercise of the course. */
export function progressIn<Step extends Candidate & { minutes: number }>(
  track: Track,
  all: Step[],
  records: Records,
): TrackProgress<Step> {
  const steps = stepsIn(track, all, records);
  const wanted = steps.filter((step) => !isSkipped(step, records));
  // The learner's place in a former track must not lead Continue past lessons that only this track has.
  const recent = Object.entries(records).filter(([, one]) => String(one?.at) > String(records[CHOICE]?.at ?? ""));
  const next = nextStep(wanted, Object.fromEntries(recent));
  const open = wanted.filter((step, at) =>
    step.total ? step.passed < step.total : next && at >= wanted.indexOf(next),
  );
  // The download is optional, so a track that was finished before it had that step stays finished.
  const isFinished = steps.some(({ total }) => total) && !open.some((step) => step.total && !isDownload(step));
  const time = duration(open.reduce((sum, { minutes }) => sum + minutes, 0));
  const left = open.length < steps.length ? _("{time} left", { time }) : time;
  return { track, steps, next, isFinished, time: isFinished ? _("Finished") : left };
}

/** The number at the start of a lesson's title. Other steps have none. */
export const LESSON_NUMBER = /^\d+\. /;

/** Return a title with the lesson's number in a track. A lesson outside the track has no number. */
export function titleIn({ track, steps }: TrackProgress<{ title: string }>, step: { title: string }): string {
  if (!track.steps.length || !LESSON_NUMBER.test(step.title)) return step.title;
  const number = steps.filter(({ title }) => LESSON_NUMBER.test(title)).indexOf(step) + 1;
  return step.title.replace(LESSON_NUMBER, number ? `${number}. ` : "");
}

export const queryOf = (values: object) =>
  new URLSearchParams(Object.entries(values).map(([name, value]) => [name, String(value)]));
