// The printable finish page of a track: what the learner did, their results, and the next step on a real cluster.

import { Dialog, Printing, showDialog } from "@jupyterlab/apputils";
import { Widget } from "@lumino/widgets";
import { _, language, ngettext } from "../../i18n";
import { recordsOf } from "../../next-step";
import { element } from "../../terminal/dom";
import { isSkipped, type PracticeStep, successes, type TrackProgress } from "../../tracks";
import css from "./finish.css";
import { type Course, isFinished, isNotebook, partsOf, pointsOf, type Step } from "./outline";
import { percent } from "./parts";

/** A longer list gets two columns, so that it fits on one sheet. */
const ONE_COLUMN = 16;

const row = (...cells: string[]) => element("li", {}, ...cells.map((text) => element("span", {}, text)));

function practiceRow({ records }: Course, step: PracticeStep): HTMLElement {
  if (!step.passed) return row("○", step.title, step.link.level ? _("Not solved") : _("Not passed"));
  const [latest] = successes(step, records);
  const hints = Number(latest.hints);
  const solved = hints ? ngettext("Solved with {n} hint", "Solved with {n} hints", hints) : _("Solved");
  const passed = _("Passed: {score}", { score: percent(Number(latest.percent) / 100) });
  return row("✓", step.title, step.link.level ? solved : passed);
}

function lessonRow(course: Course, lesson: Step, exercises: Step[]): HTMLElement {
  const steps = [lesson, ...exercises].filter((step) => step.total && !isSkipped(step, course.records));
  const { earned, available } = pointsOf(course, steps);
  const mark = !steps.length ? "–" : steps.every(isFinished) ? "✓" : earned ? "◐" : "○";
  const results = [isSkipped(lesson, course.records) && _("Skipped"), available && `${earned} / ${available}`];
  return row(mark, lesson.title, results.filter(Boolean).join(" · "));
}

function figures(course: Course, steps: Step[]): HTMLElement {
  const checked = steps.filter((step) => step.total && !isSkipped(step, course.records));
  const done = (isLesson: boolean) => checked.filter((step) => "exercises" in step === isLesson).map(isFinished);
  const answers = steps
    .flatMap(({ names }) => recordsOf(course.records, `result/${names[0]}`).map(([, { first }]) => first))
    .filter((first) => typeof first === "boolean");
  const figure = (label: string, count: number, all: number) =>
    all ? [element("p", {}, element("b", {}, `${count} / ${all}`), label)] : [];
  const share = (label: string, results: boolean[]) => figure(label, results.filter(Boolean).length, results.length);
  const { earned, available } = pointsOf(course, steps);
  return element(
    "div",
    { class: "is-figures" },
    ...share(_("Lessons"), done(true)),
    ...share(_("Exercises"), done(false)),
    ...figure(_("Points"), earned, available),
    ...share(_("Right at the first attempt"), answers),
  );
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
    element("h2", {}, _("Your next step on a real cluster")),
    element("p", {}, ...afterwards.split("`").map((text, at) => (at % 2 ? element("code", {}, text) : text))),
    element("small", {}, _("These results come from checks on simulated clusters. This page is not a certificate.")),
  );
}

export async function showFinish(course: Course): Promise<void> {
  const { chosen } = course;
  if (!chosen) return;
  const page = () => new Widget({ node: element("div", {}, finishPage(course, chosen)) });
  const buttons = [Dialog.cancelButton({ label: _("Close") }), Dialog.okButton({ label: _("Print") })];
  if ((await showDialog({ title: _("Your results"), body: page(), buttons })).button.accept)
    await Printing.printWidget(page());
}
