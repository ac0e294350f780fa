// The home page's question for the learner's goal, and the file that stores the answer.

import { showErrorMessage } from "@jupyterlab/apputils";
import { PageConfig, PathExt } from "@jupyterlab/coreutils";
import type { Contents } from "@jupyterlab/services";
import { Signal } from "@lumino/signaling";
import { _ } from "../../i18n";
import type { Entry } from "../../next-step";
import { FORMAT, FORMAT_KEY } from "../../record-format";
import { button, element } from "../../terminal/dom";
import { CHOICE, pendingChoice, pendingKey, progressIn } from "../../tracks";
import { CourseFolder, encode, TRACK } from "../backup/files";
import { type Course, readCourse } from "./outline";

/** The number of goals that are in view at first. */
const FIRST_GOALS = 3;

/** Emitted when this page has saved the choice of a track. */
export const trackChosen = new Signal<object, void>({});

/** Save the chosen track for all editions of a course. A file with a newer format stays as it is. */
export async function saveChoice(contents: Contents.IManager, course: Course, choice: Entry): Promise<void> {
  if (course.newerFormat.some((path) => path.endsWith(TRACK))) return;
  const folder = new CourseFolder(contents, course.language === "en" ? course.root : PathExt.dirname(course.root));
  await folder.write(TRACK, encode({ [FORMAT_KEY]: FORMAT, [CHOICE]: choice }));
  trackChosen.emit();
}

/** Save the track that the learner has clicked, or say why that failed. */
export async function chooseTrack(contents: Contents.IManager, course: Course, name: string): Promise<void> {
  try {
    await saveChoice(contents, course, { name, at: new Date().toISOString() });
  } catch (error) {
    await showErrorMessage(_("Your goal was not saved"), (error as Error).message);
  }
}

/** Save the choice that the site's first page has left. That page cannot write files before JupyterLite has run. */
export async function savePendingChoice(contents: Contents.IManager): Promise<void> {
  const site = PageConfig.getBaseUrl();
  const course = pendingChoice(site) && (await readCourse(contents, ""));
  if (!course) return;
  await saveChoice(contents, course, course.records[CHOICE] ?? {});
  localStorage.removeItem(pendingKey(site));
}

export function goals({ tracks, steps, records, chosen }: Course, choose: (name: string) => void): HTMLElement[] {
  if (!tracks.length) return [];
  const choices = tracks.map((track) => {
    const { time, isFinished } = progressIn(track, steps, records);
    const node = button("", () => choose(track.name), { "aria-pressed": String(track === chosen?.track) });
    node.append(
      element("b", {}, track.title),
      element("span", { class: isFinished ? "is-good" : "is-note" }, time),
      element("span", { class: "is-note" }, track.summary),
    );
    return node;
  });
  const heading = element("h2", {}, _("What is your goal?"));
  const about = element(
    "p",
    { class: "is-note" },
    _("You can change it at any time. Your results count in every track."),
  );
  // A track that follows another is no first goal.
  const first = tracks.filter(({ follows }) => !follows).slice(0, FIRST_GOALS);
  const isFirst = (_node: HTMLElement, at: number) => first.includes(tracks[at]);
  const others = choices.filter((node, at) => !isFirst(node, at));
  const more = element("details", {}, element("summary", {}, _("More goals")), element("div", {}, ...others));
  more.open = Boolean(chosen && !first.includes(chosen.track));
  const shown = [element("div", {}, ...choices.filter(isFirst)), ...(others.length ? [more] : [])];
  return [element("section", { class: "is-goals" }, heading, about, ...shown)];
}
