// The home page's cards for the review, incidents and exams, and the strength in each exam's domains.

import { PathExt } from "@jupyterlab/coreutils";
import type { Contents } from "@jupyterlab/services";
import { _, language, ngettext } from "../../i18n";
import { type Entry, recordsOf } from "../../next-step";
import { element } from "../../terminal/dom";
import { PASS_PERCENT, type Practice } from "../../tracks";
import { type Course, list } from "./outline";
import { bar, type Child, card, link, note, percent, practiceLink } from "./parts";
import { dueDates, strengths, weakest } from "./strength";

/** Older attempts are folded. */
const RECENT = 3;
const INCIDENT = /^incident-(\d+)-level-(\d)/;
const EXAM = /^(ckad?)(?:-([a-z]+))?-\d+$/;

/** The time at which each notebook in the folder `practice` was saved, by name without the suffix. */
export type Saved = Map<string, string>;

export async function readSaved(contents: Contents.IManager, root: string): Promise<Saved> {
  const notebooks = (await list(contents, root, "practice")).filter(({ type }) => type === "notebook");
  return new Map(notebooks.map((file) => [PathExt.basename(file.name, ".ipynb"), file.last_modified]));
}

const day = (time: string | number) =>
  new Date(time).toLocaleDateString(language(), { month: "short", day: "numeric" });
const buttons = (...children: Child[]) => element("div", { class: "is-buttons" }, ...children);

/** Return the notebook of the latest attempt at a track's incident or mock exam, if that attempt is still open. */
export function unfinishedAttempt({ records }: Course, saved: Saved, { link }: Practice): string | undefined {
  const [name, latest] =
    recordsOf(records, link.level ? "incident" : "exam").find(
      ([name, one]) => saved.has(name) && one.practice === link.practice && one.level === link.level && !one.domain,
    ) ?? [];
  return latest && !latest.score && !latest.finished ? `practice/${name}.ipynb` : undefined;
}

/** Return the exams that the chosen track prepares for. The whole course prepares for all. */
export function examsOf({ exams, chosen }: Course): string[] {
  const steps = chosen?.track.steps ?? [];
  const isInTrack = (kind: string) => steps.some((step) => typeof step !== "string" && step.link.practice === kind);
  return Object.keys(exams).filter((kind) => !steps.length || isInTrack(kind));
}

export function reviewCard(course: Course): HTMLElement[] {
  const dates = dueDates(course);
  const hasItems = course.parts.some(({ lessons }) => lessons.some(({ reviews }) => reviews.length));
  if (!hasItems && !dates.length) return [];
  const due = dates.filter((date) => date <= Date.now()).length;
  if (due) {
    const count = element("p", { class: "is-due" }, ngettext("{n} item is due", "{n} items are due", due));
    const start = link(course, "review.ipynb", "is-button is-primary", _("Review for five minutes"));
    return [card("review", _("Review"), count, buttons(start))];
  }
  const text = dates.length
    ? _("Nothing is due. Your next review is on {date}.", {
        date: day(Math.min(...dates)),
      })
    : _("When you finish a lesson, its questions and tasks come back here, so that you remember them.");
  return [card("review", _("Review"), note(text))];
}

/** List the attempts of one kind, newest first. A notebook from before there were records is listed without a result. */
function history(
  course: Course,
  saved: Saved,
  kind: string,
  pattern: RegExp,
  describe: (match: RegExpExecArray, record?: Entry) => [title: string, result: string, isGood: boolean],
): HTMLElement[] {
  const records = new Map(recordsOf(course.records, kind));
  const time = (name: string) => Date.parse(String(records.get(name)?.at ?? saved.get(name))) || 0;
  const names = [...new Set([...records.keys(), ...saved.keys()])].sort((one, other) => time(other) - time(one));
  const rows = names.flatMap((name) => {
    const match = pattern.exec(name);
    if (!match) return [];
    const [title, result, isGood] = describe(match, records.get(name));
    const label = saved.has(name)
      ? link(course, PathExt.join("practice", `${name}.ipynb`), "", title)
      : element("span", {}, title);
    return element("li", {}, label, element("span", { class: isGood ? "is-good" : "" }, result), note(day(time(name))));
  });
  const table = (items: HTMLElement[]) => element("ul", { class: "is-history" }, ...items);
  const more = element("summary", {}, _("{n} earlier", { n: rows.length - RECENT }));
  const earlier = rows.length > RECENT ? [element("details", {}, more, table(rows.slice(RECENT)))] : [];
  return rows.length ? [table(rows.slice(0, RECENT)), ...earlier] : [];
}

export function incidentCard(course: Course, saved: Saved): HTMLElement {
  const levels = [_("Level 1: one fault"), _("Level 2: with distractions"), _("Level 3: two faults")];
  return card(
    "incidents",
    _("Incidents"),
    note(_("A cluster is failing its users. Find the cause, repair it, and read the post-mortem.")),
    buttons(...levels.map((text, at) => practiceLink({ practice: "incident", level: at + 1 }, "is-button", text))),
    ...history(course, saved, "incident", INCIDENT, ([, seed, level], record) => {
      const hints = Number(record?.hints);
      const solved = hints ? ngettext("Solved with {n} hint", "Solved with {n} hints", hints) : _("Solved");
      const result = !record ? "" : record.score === 1 ? solved : _("Not solved");
      return [_("Incident {seed} · level {level}", { seed, level }), result, record?.score === 1];
    }),
  );
}

export function examCard(course: Course, saved: Saved): HTMLElement {
  const title = (kind: string) => _("{exam} mock exam", { exam: kind.toUpperCase() });
  return card(
    "exams",
    _("Mock exams"),
    note(_("Solve 17 tasks in two hours. Tasks that you have not seen come first.")),
    buttons(...Object.keys(course.exams).map((kind) => practiceLink({ practice: kind }, "is-button", title(kind)))),
    ...history(course, saved, "exam", EXAM, ([, kind, name], record) => {
      const domain = course.exams[kind].find((one) => one.name === name)?.title;
      const label = domain ? _("{exam} drill: {domain}", { exam: kind.toUpperCase(), domain }) : title(kind);
      if (typeof record?.percent !== "number") return [label, record ? _("Not finished") : "", false];
      const [score, isGood] = [percent(record.percent / 100), record.percent >= PASS_PERCENT];
      return [
        label,
        domain ? score : isGood ? _("Passed: {score}", { score }) : _("Not passed: {score}", { score }),
        isGood,
      ];
    }),
  );
}

export function strengthCard(course: Course, kind: string): HTMLElement {
  const domains = strengths(course, kind);
  const drill = (name: string, className: string, text: string) =>
    practiceLink({ practice: kind, domain: name }, className, text);
  const rows = domains.map(({ name, title, score }) => {
    const label = drill(name, "", title);
    label.title = _("Drill this domain");
    return element("li", {}, label, bar(score ?? 0), element("span", {}, score === undefined ? "–" : percent(score)));
  });
  const weak = weakest(domains);
  const advice =
    weak && domains.some(({ score }) => score !== undefined)
      ? [
          element("p", {}, _("Practice next: {domain}", { domain: weak.title })),
          buttons(
            drill(weak.name, "is-button", _("Drill this domain")),
            ...(weak.open ? [link(course, weak.open.path, "is-button", weak.open.title)] : []),
          ),
        ]
      : [
          note(
            weak
              ? _("The bars fill as you finish lessons, exercises and exam tasks.")
              : _("You have full marks in every domain."),
          ),
        ];
  const title = _("{exam} strength by domain", { exam: kind.toUpperCase() });
  return card("strength", title, element("ul", {}, ...rows), ...advice);
}
