// The files from which the home page is drawn: the outline that `k8slab/course/publishing/outline.py` writes, and the records.

import { PageConfig, PathExt } from "@jupyterlab/coreutils";
import type { Contents } from "@jupyterlab/services";
import { _ } from "../../i18n";
import type { Candidate, Records } from "../../next-step";
import {
  CHOICE,
  isDownload,
  isSkipped,
  type PracticeStep,
  pendingChoice,
  progressIn,
  type Track,
  type TrackProgress,
  titleIn,
} from "../../tracks";
import { CourseFolder, decode, RECORD_FILES, validEntries } from "../backup/files";
import { listFolder } from "../backup/records-drive";

export interface Step extends Candidate {
  title: string;
  minutes: number;
  /** The notebook, relative to the course's folder. */
  path: string;
  /** The points of each check. */
  checks: Record<string, number>;
  /** The points that the learner has earned. This field, `passed` and `total` are filled in from the progress. */
  points: number;
  /** Whether the step is a milestone of the project. */
  isMilestone?: boolean;
}

export interface Lesson extends Step {
  exercises: Step[];
  /** The names of the lesson's review items. */
  reviews: string[];
}

export interface Domain {
  name: string;
  title: string;
  percent: number;
  steps: string[];
}

export interface Outline {
  title: string;
  tracks: Track[];
  language: string;
  languages: Record<string, string>;
  parts: { title: string; lessons: Lesson[] }[];
  exams: Record<string, Domain[]>;
  newer: { title: string; path: string }[];
  /** The notice about lessons from an earlier release, or "". */
  earlier: string;
}

export interface Course extends Outline {
  /** The folder of this edition of the course. */
  root: string;
  steps: Step[];
  records: Records;
  /** The progress in the chosen track, if there is one. */
  chosen?: TrackProgress<Step>;
  /** Whether the learner has any results. */
  hasBegun: boolean;
  /** The record files that are damaged, and those that have been set aside. */
  damaged: string[];
  setAside: string[];
  /** The record files that a newer version of k8slab has written. */
  newerFormat: string[];
}

export type AnyStep = Step | PracticeStep;

/** A lesson, a milestone of the project, an incident or a mock exam, with the exercises that follow it. */
export interface Row {
  step: AnyStep;
  exercises: Step[];
}

export const FOLDER = ".k8slab";

export const isFinished = ({ passed, total }: Candidate) => total > 0 && passed === total;
export const stepsOf = (lessons: Lesson[]): Step[] => lessons.flatMap((lesson) => [lesson, ...lesson.exercises]);
export const isNotebook = (step: AnyStep): step is Step => "path" in step;
export const isLesson = (step: AnyStep): boolean => "exercises" in step;
export const isMilestone = (step: AnyStep) => isNotebook(step) && Boolean(step.isMilestone);

const kindOfPart = (step: AnyStep) => (isDownload(step) ? _("After the lab") : _("Practice"));

export function kindOf(step: AnyStep): string {
  if (!isNotebook(step)) return kindOfPart(step);
  return isLesson(step) ? _("Lesson") : step.isMilestone ? _("Project") : _("Exercise");
}

/** Return the earned and the available points of steps. Lessons that the learner can skip have none. */
export function pointsOf({ records }: Course, steps: AnyStep[]) {
  const counted = steps.filter(isNotebook).filter((step) => !isSkipped(step, records));
  const sum = (values: number[]) => +values.reduce((a, b) => a + b, 0).toFixed(2);
  const available = sum(counted.flatMap(({ checks }) => Object.values(checks)));
  return { earned: sum(counted.map(({ points }) => points)), available };
}

/** Group the steps of the chosen track, or of the whole course, by the parts of the course. */
export function partsOf({ chosen, steps, parts }: Course): { title: string; rows: Row[] }[] {
  const groups: { title: string; rows: Row[] }[] = [];
  for (const step of chosen?.steps ?? steps) {
    const group = groups.at(-1);
    const row = group?.rows.at(-1);
    const title = parts.find(({ lessons }) => lessons.includes(step as Lesson))?.title ?? kindOfPart(step);
    const followsLesson = row && isNotebook(row.step) && isNotebook(step) && !isLesson(step);
    if (followsLesson && !step.isMilestone) row.exercises.push(step);
    else if (group && (followsLesson || group.title === title)) group.rows.push({ step, exercises: [] });
    else groups.push({ title, rows: [{ step, exercises: [] }] });
  }
  return groups;
}

/** Return the lesson that a file has under a former number or name, as the browser site and an import leave it. */
export function renumberedLesson({ parts }: Course, file: string): Lesson | undefined {
  const name = /^\d+-(.+)\.ipynb$/.exec(file)?.[1] ?? "";
  const lessons = parts.flatMap((part) => part.lessons);
  return lessons.find(({ names, path }) => names.includes(name) && path !== `lessons/${file}`);
}

/** List a folder below `parent`. Asking for a folder that does not exist would log an error in the console. */
export async function list(contents: Contents.IManager, parent: string, name = ""): Promise<Contents.IModel[]> {
  const children = await listFolder(contents, parent);
  const [first, ...rest] = name.split("/");
  if (!first) return children;
  const child = children.find((one) => one.name === first && one.type === "directory");
  return child ? list(contents, child.path, rest.join("/")) : [];
}

/** Read the course in a folder, with the learner's progress. Returns undefined if the folder has no outline. */
export async function readCourse(contents: Contents.IManager, root: string): Promise<Course | undefined> {
  const folder = new CourseFolder(contents);
  const own = await list(contents, root, FOLDER);
  const file = own.find(({ name }) => name === "outline.json");
  const outline = file && (decode((await folder.read(file)).data) as Outline | undefined);
  if (!outline) return undefined;
  // All editions share the records of the English one.
  const shared = outline.language === "en" ? own : await list(contents, PathExt.dirname(root), FOLDER);
  const damaged: string[] = [];
  const newerFormat: string[] = [];
  const [progress, results, choice] = await Promise.all(
    RECORD_FILES.map(async (path) => {
      const model = shared.find(({ name }) => name === PathExt.basename(path));
      const { entries, isDamaged, isNewer } = validEntries(path, model && (await folder.read(model)).data);
      if (model && isDamaged) damaged.push(model.path);
      if (model && isNewer) newerFormat.push(model.path);
      return Object.fromEntries(entries);
    }),
  );
  const steps = stepsOf(outline.parts.flatMap(({ lessons }) => lessons));
  for (const step of steps) {
    const names: unknown[] = step.names.flatMap((name) => progress[name] ?? []);
    const passed = Object.entries(step.checks).filter(([name]) => names.includes(name));
    step.passed = passed.length;
    step.total = Object.keys(step.checks).length;
    step.points = passed.reduce((sum, [, points]) => sum + points, 0);
  }
  const setAside = shared.filter(({ name }) => /\.damaged\d*\.json$/.test(name)).map(({ path }) => path);
  const records = { ...results, ...choice } as Records;
  records[CHOICE] = pendingChoice(PageConfig.getBaseUrl(), records[CHOICE]) ?? records[CHOICE];
  // An outline from an earlier release has no tracks.
  const tracks = outline.tracks ?? [];
  const track = tracks.find(({ name }) => name === records[CHOICE]?.name);
  const chosen = track && progressIn(track, steps, records);
  const titles = steps.map((step) => (chosen ? titleIn(chosen, step) : step.title));
  for (const [at, step] of steps.entries()) step.title = titles[at];
  const hasBegun = Object.keys({ ...progress, ...results }).length > 0;
  return { ...outline, tracks, chosen, hasBegun, root, steps, records, damaged, setAside, newerFormat };
}
