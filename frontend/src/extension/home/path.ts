// The home page's Continue button, and the path through the course.

import { _, ngettext } from "../../i18n";
import { recordsOf } from "../../next-step";
import { button, element } from "../../terminal/dom";
import { isDownload, isSkipped } from "../../tracks";
import { isOnHub } from "../hub/service";
import {
  type AnyStep,
  type Course,
  isFinished,
  isLesson,
  isMilestone,
  isNotebook,
  kindOf,
  partsOf,
  pointsOf,
  type Row,
} from "./outline";
import { bar, card, link, note, stepAnchor } from "./parts";
import { type Saved, unfinishedAttempt } from "./practice";

/** All parts of a track with at most this many steps are unfolded. */
const SHORT_TRACK = 12;

export interface Actions {
  showFinish(): void;
  openSandbox(): void;
}

const minutes = (count: number) => _("{minutes} min", { minutes: count });
const total = (steps: AnyStep[], count: (step: AnyStep) => number) => steps.reduce((sum, step) => sum + count(step), 0);
const checksPassed = (steps: AnyStep[]) =>
  total(steps, ({ passed }) => passed) / (total(steps, (one) => one.total) || 1);
/** Tell whether a step stays visible while its part is folded: a milestone of the project, an incident or an exam. */
const isLandmark = (step: AnyStep) => isMilestone(step) || !isNotebook(step);
const stepsIn = (rows: Row[]) => rows.flatMap(({ step, exercises }) => [step, ...exercises]);

function pointsAndTime(course: Course): HTMLElement[] {
  const { earned, available } = pointsOf(course, course.chosen?.steps ?? course.steps);
  // On a hub, learners would mistake the points of public checks for their mark.
  const points = isOnHub() ? _("Your progress") : _("{earned} of {available} points", { earned, available });
  return available
    ? [
        bar(earned / available),
        note([course.chosen?.track.title, points, course.chosen?.time].filter(Boolean).join(" · ")),
      ]
    : [];
}

function placementLink(course: Course): HTMLElement[] {
  if (!course.chosen?.track.placement) return [];
  const text = recordsOf(course.records, "placement").length
    ? _("Take the placement test again")
    : _("Skip what you know: placement test, 20 min");
  return [link(course, "placement.ipynb", "is-button", text)];
}

export function continueCard(course: Course, next: AnyStep | undefined, saved: Saved, actions: Actions): HTMLElement {
  const [{ chosen }, primary] = [course, "is-button is-primary"];
  const body = (...first: HTMLElement[]) => [
    element("div", { class: "is-buttons" }, ...first),
    ...pointsAndTime(course),
  ];
  if (next && isDownload(next) && chosen?.isFinished) {
    const results = button(_("See your results"), actions.showFinish, { class: "is-button" });
    const finished = _("You have finished “{title}”", { title: chosen.track.title });
    return card("continue", finished, ...body(stepAnchor(course, next, primary, next.title), results));
  }
  if (!next) {
    if (!chosen) return card("continue", _("You have passed every check in the course."), ...body());
    const finish = button(_("See your results"), actions.showFinish, { class: primary });
    return card("continue", _("You have finished “{title}”", { title: chosen.track.title }), ...body(finish));
  }
  const part = partsOf(course).find(({ rows }) => stepsIn(rows).includes(next));
  const about = [kindOf(next), minutes(next.minutes), !chosen && part?.title];
  const label = course.hasBegun ? _("Continue") : _("Start the course");
  const attempt = !isNotebook(next) && unfinishedAttempt(course, saved, next);
  const start = attempt ? link(course, attempt, primary, label) : stepAnchor(course, next, primary, label);
  const node = card("continue", next.title, ...body(start), ...placementLink(course));
  node.prepend(note(about.filter(Boolean).join(" · ")));
  return node;
}

export function sandboxCard(actions: Actions): HTMLElement {
  const open = button(_("Open the sandbox"), actions.openSandbox, { class: "is-button" });
  const about = note(_("A cluster of your own, with a terminal and no tasks."));
  return card("sandbox", _("Sandbox"), about, element("div", { class: "is-buttons" }, open));
}

function markOf({ records }: Course, step: AnyStep): [state: string, mark: string, label: string] {
  if (isFinished(step)) return ["done", "✓", _("Complete")];
  if (isSkipped(step, records)) return ["skipped", "–", _("Skipped")];
  return step.passed ? ["begun", "", _("Some checks passed")] : ["open", "", _("No checks passed yet")];
}

function stepLink(course: Course, step: AnyStep, next: AnyStep | undefined): HTMLElement {
  const [state, mark, label] = markOf(course, step);
  const symbol = element("span", { class: `is-mark is-${state}`, role: "img", "aria-label": label }, mark);
  const node = stepAnchor(course, step, "is-step", symbol, element("span", {}, step.title));
  if (isLandmark(step)) node.classList.add("is-landmark");
  if (step === next) node.ariaCurrent = "step";
  return node;
}

function rowItem(course: Course, row: Row, next: AnyStep | undefined): HTMLElement {
  const exercises = row.exercises.map((one) => element("li", {}, stepLink(course, one, next)));
  return element(
    "li",
    {},
    stepLink(course, row.step, next),
    note(isSkipped(row.step, course.records) ? _("Skipped") : minutes(row.step.minutes)),
    ...(exercises.length ? [element("ul", { "aria-label": _("Exercises") }, ...exercises)] : []),
  );
}

/** Return the parts of the track or the course. A part is a milestone, which is reached when all of its checks have passed. */
export function pathCard(course: Course, next: AnyStep | undefined, actions: Actions): HTMLElement {
  const parts = partsOf(course).map(({ title, rows }, index) => {
    const steps = stepsIn(rows).filter((step) => !isSkipped(step, course.records));
    const checked = steps.filter((step) => step.total);
    const done = checked.filter(isFinished).length;
    const isReached = done > 0 && done === checked.length;
    const isCurrent = steps.some((step) => step === next);
    const lessons = rows.filter(({ step }) => isLesson(step)).length;
    const count = lessons ? ngettext("{n} lesson", "{n} lessons", lessons) : "";
    const status = done ? _("{done} of {all} complete", { done, all: checked.length }) : count;
    const summary = element(
      "summary",
      {},
      element(
        "span",
        { class: "is-milestone", style: `--share: ${checksPassed(steps)}` },
        isReached ? "★" : `${index + 1}`,
      ),
      element("h3", {}, title || _("Lessons")),
      element("span", { class: "is-note" }, isReached ? _("Milestone reached") : status),
    );
    const list = (listed: Row[]) => element("ol", {}, ...listed.map((one) => rowItem(course, one, next)));
    const details = element("details", {}, summary, list(rows));
    details.open = isCurrent || (course.chosen?.steps.length ?? Infinity) <= SHORT_TRACK;
    const landmarks = rows.filter(({ step }) => isLandmark(step)).map(({ step }) => ({ step, exercises: [] }));
    const node = element("div", { class: "is-part" }, details, ...(landmarks.length ? [list(landmarks)] : []));
    node.classList.toggle("is-reached", isReached);
    return node;
  });
  const results = course.chosen ? [button(_("Results to print"), actions.showFinish, { class: "is-button" })] : [];
  return card("path", _("Your path"), ...results, ...parts);
}
