// The printable finish page of a track: what the learner did, their results, the next track, and a step on a real cluster.

import { Dialog, Printing, showDialog } from "@jupyterlab/apputils";
import type { Contents } from "@jupyterlab/services";
import { Widget } from "@lumino/widgets";
import { _, language, ngettext } from "../../i18n";
import { recordsOf } from "../../next-step";
import { element } from "../../terminal/dom";
import { isDownload, isSkipped, type PracticeStep, progressIn, successes, type TrackProgress } from "../../tracks";
import { isOnHub } from "../hub/service";
import { copyButton, incidentOf } from "../workbench/share-link";
import css from "./finish.css";
import { chooseTrack } from "./goals";
import { type Course, isFinished, isNotebook, partsOf, pointsOf, type Step } from "./outline";
import { type Child, percent } from "./parts";

/** A longer list gets two columns, so that it fits on one sheet. */
const ONE_COLUMN = 16;

const row = (...cells: Child[]) => element("li", {}, ...cells.map((cell) => element("span", {}, cell)));

function practiceRow({ records }: Course, step: PracticeStep): HTMLElement {
  if (isDownload(step)) return row(step.passed ? "✓" : "○", step.title, "");
  if (!step.passed) return row("○", step.title, step.link.level ? _("Not solved") : _("Not passed"));
  const [latest] = successes(step, records);
  const hints = Number(latest.hints);
  const solved = hints ? ngettext("Solved with {n} hint", "Solved with {n} hints", hints) : _("Solved");
  const passed = _("Passed: {score}", { score: percent(Number(latest.percent) / 100) });
  if (!step.link.level) return row("✓", step.title, passed);
  return row("✓", element("span", {}, step.title, ...copyButton(incidentOf(latest))), solved);
}

function lessonRow(course: Course, lesson: Step, exercises: Step[]): HTMLElement {
  const steps = [lesson, ...exercises].filter((step) => step.total && !isSkipped(step, course.records));
  const { earned, available } = pointsOf(course, steps);
  const mark = !steps.length ? "–" : steps.every(isFinished) ? "✓" : earned ? "◐" : "○";
  // On a hub, learners would mistake the points of public checks for their mark.
  const points = available && !isOnHub() ? `${earned} / ${available}` : "";
  const results = [isSkipped(lesson, course.records) && _("Skipped"), points];
  return row(mark, lesson.title, results.filter(Boolean).join(" · "));
}

function figures(course: Course, steps: Step[]): HTMLElement {
  const checked = steps.filter((step) => step.total && !isSkipped(step, course.records));
  const done = (isLesson: boolean) => checked.filter((step) => "exercises" in step === isLesson).map(isFinished);
  const answers = steps
    .flatMap(({ names }) => recordsOf(course.records, `result/${names[0]}`))
    .filter(([, { first }]) => typeof first === "boolean");
  const tasks = answers.filter(([name]) => name.startsWith("task-")).map(([, { first }]) => first === true);
  // A prediction comes before its explanation, so a wrong one is no mistake.
  const predictions = answers.filter(([name]) => !/^(task|recall)-/.test(name)).length;
  const tile = (label: string, value: string) => element("p", {}, element("b", {}, value), label);
  const figure = (label: string, count: number, all: number) => (all ? [tile(label, `${count} / ${all}`)] : []);
  const share = (label: string, results: boolean[]) => figure(label, results.filter(Boolean).length, results.length);
  const { earned, available } = pointsOf(course, steps);
  return element(
    "div",
    { class: "is-figures" },
    ...share(_("Lessons"), done(true)),
    ...share(_("Exercises"), done(false)),
    ...(isOnHub() ? [] : figure(_("Points"), earned, available)),
    ...share(_("Tasks right at the first attempt"), tasks),
    ...(predictions ? [tile(_("Predictions made"), `${predictions}`)] : []),
  );
}

/** Return the first unfinished track after a finished one, in the order of the course file. */
function nextTrack({ tracks, steps, records, chosen }: Course): TrackProgress<Step> | undefined {
  if (!chosen?.isFinished) return undefined;
  const at = tracks.indexOf(chosen.track);
  const others = [...tracks.slice(at + 1), ...tracks.slice(0, at)];
  return others.map((track) => progressIn(track, steps, records)).find(({ isFinished }) => !isFinished);
}

function offer(next?: TrackProgress<Step>): HTMLElement[] {
  if (!next) return [];
  const heading = _("Your next track: {title}", { title: next.track.title });
  return [element("h2", {}, heading), element("p", {}, next.track.summary, " ", element("small", {}, next.time))];
}

function finishPage(course: Course, { track, steps, time }: TrackProgress<Step>): HTMLElement {
  const rows = partsOf(course)
    .flatMap(({ rows }) => rows)
    .map(({ step, exercises }) => (isNotebook(step) ? lessonRow(course, step, exercises) : practiceRow(course, step)));
  const afterwards =
    track.afterwards ||
    _("Install kubectl and minikube, and run `minikube start`. Then repeat the commands of your first lesson there.");
  const date = new Date().toLocaleDateString(language(), { dateStyle: "long" });
  return element(
    "article",
    { class: "k8slab-finish" },
    // JupyterLab prints a copy of this element without the page's style sheets.
    element("style", {}, css),
    element("small", {}, `${course.title} · ${date}`),
    element("h1", {}, `${track.title} · ${time}`),
    element("p", {}, track.summary),
    figures(course, steps.filter(isNotebook)),
    element("h2", {}, _("What you did")),
    element("ul", { class: rows.length > ONE_COLUMN ? "is-long" : "" }, ...rows),
    ...offer(nextTrack(course)),
    element("h2", {}, _("Your next step on a real cluster")),
    element("p", {}, ...afterwards.split("`").map((text, at) => (at % 2 ? element("code", {}, text) : text))),
    element("small", {}, _("These results come from checks on simulated clusters. This page is not a certificate.")),
  );
}

export async function showFinish(contents: Contents.IManager, course: Course): Promise<void> {
  const { chosen } = course;
  if (!chosen) return;
  const page = () => new Widget({ node: element("div", {}, finishPage(course, chosen)) });
  const next = nextTrack(course)?.track;
  const print = Dialog.createButton({ label: _("Print"), accept: !next, actions: ["print"] });
  const onward = next ? [Dialog.okButton({ label: _("Start “{title}”", { title: next.title }) })] : [];
  const buttons = [Dialog.cancelButton({ label: _("Close") }), print, ...onward];
  const { button } = await showDialog({ title: _("Your results"), body: page(), buttons });
  if (button.actions.includes("print")) await Printing.printWidget(page());
  else if (button.accept && next) await chooseTrack(contents, course, next.name);
}
