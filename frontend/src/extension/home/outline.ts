// The files from which the home page is drawn: the outline that `k8slab/course/outline.py` writes, and the records.

import { PathExt } from "@jupyterlab/coreutils";
import type { Contents } from "@jupyterlab/services";
import type { Candidate, Records } from "../../next-step";
import { CourseFolder, decode, RECORD_FILES, validEntries } from "../backup/files";

export interface Step extends Candidate {
  title: string;
  minutes: number;
  /** The notebook, relative to the course's folder. */
  path: string;
  /** The points of each check. */
  checks: Record<string, number>;
  /** The points that the learner has earned. This field, `passed` and `total` are filled in from the progress. */
  points: number;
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
  /** The record files that are damaged, and those that have been set aside. */
  damaged: string[];
  setAside: string[];
  /** The record files that a newer version of k8slab has written. */
  newerFormat: string[];
}

const FOLDER = ".k8slab";

export const isFinished = ({ passed, total }: Step) => total > 0 && passed === total;
export const stepsOf = (lessons: Lesson[]): Step[] => lessons.flatMap((lesson) => [lesson, ...lesson.exercises]);

/** List a folder below `parent`. Asking for a folder that does not exist would log an error in the console. */
export async function list(contents: Contents.IManager, parent: string, name = ""): Promise<Contents.IModel[]> {
  const children: Contents.IModel[] = (await contents.get(parent, { content: true })).content;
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
  const [progress, records] = await Promise.all(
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
  return { ...outline, root, steps, records: records as Records, damaged, setAside, newerFormat };
}
