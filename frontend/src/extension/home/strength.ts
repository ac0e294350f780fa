// The learner's strength in an exam's domains, and the reviews that are due. `docs/reference/records.md` states the rules.

import { type Entry, recordsOf } from "../../next-step";
import { type Course, type Domain, isFinished, type Step } from "./outline";

/** An exam task or an incident counts as much as this many lessons or exercises. */
const PRACTICE_WEIGHT = 3;
/** A domain needs at least this weight of results to reach 100 %. */
const LEAST_WEIGHT = 9;
const INCIDENT_DOMAINS = ["troubleshooting", "observability"];

export interface Strength extends Domain {
  /** From 0 to 1, or undefined without results. */
  score?: number;
  /** The first unfinished lesson or exercise of the domain. */
  open?: Step;
}

const sum = (values: number[]) => values.reduce((total, value) => total + value, 0);
const mean = (values: number[]) => sum(values) / values.length;
const scores = (entries: [string, Entry][]) =>
  entries.map(([, { score }]) => score).filter((x) => typeof x === "number");

/** Return the records of one kind for a lesson's items, by item. Those under its current name take precedence. */
function itemsOf({ records }: Course, kind: string, { names }: Step): Map<string, Entry> {
  return new Map([...names].reverse().flatMap((name) => recordsOf(records, `${kind}/${name}`)));
}

/** Return the share of a step's checks that passed, averaged with the share of its questions that the learner knew. */
function scoreOf(course: Course, step: Step): number | undefined {
  const [results, cards] = [itemsOf(course, "result", step), itemsOf(course, "card", step)];
  const verdicts = [...new Set([...results.keys(), ...cards.keys()])]
    .map((item) => cards.get(item)?.correct ?? results.get(item)?.first)
    .filter((verdict) => typeof verdict === "boolean");
  if (!verdicts.length && !step.passed) return undefined;
  return mean([
    ...(step.total ? [step.passed / step.total] : []),
    ...(verdicts.length ? [mean(verdicts.map(Number))] : []),
  ]);
}

export function strengths(course: Course, exam: string): Strength[] {
  return course.exams[exam].map((domain) => {
    const steps = course.steps.filter(({ names }) => domain.steps.includes(names[0]));
    const studied = steps.map((step) => scoreOf(course, step)).filter((score) => score !== undefined);
    const practised = scores([
      ...recordsOf(course.records, "task").filter(([, { domains }]) => (domains as Entry)?.[exam] === domain.name),
      ...(INCIDENT_DOMAINS.includes(domain.name) ? recordsOf(course.records, "fault") : []),
    ]);
    const weight = studied.length + PRACTICE_WEIGHT * practised.length;
    const score = (sum(studied) + PRACTICE_WEIGHT * sum(practised)) / Math.max(weight, steps.length, LEAST_WEIGHT);
    const open = steps.find((step) => step.passed < step.total && (course.chosen ?? course).steps.includes(step));
    return { ...domain, score: weight ? score : undefined, open };
  });
}

/** Return the domain in which the most exam points are missing, or undefined if none are. */
export function weakest(domains: Strength[]): Strength | undefined {
  const missing = ({ percent, score = 0 }: Strength) => percent * (1 - score);
  return domains.filter((domain) => missing(domain) > 0).sort((one, other) => missing(other) - missing(one))[0];
}

/** Return the cards of the ideas that the learner missed in quizzes. `course/records/missed_questions.py` writes them. */
function missedIdeas({ records, steps }: Course): (Entry | undefined)[] {
  return recordsOf(records, "own-solution")
    .filter(([step, { missed }]) => missed?.constructor === Object && steps.some(({ names }) => names.includes(step)))
    .flatMap(([step, { missed }]) => Object.keys(missed as Entry).map((idea) => `card/own-solution/${step}/${idea}`))
    .map((key) => records[key]);
}

/** Return the due date of each review item, in milliseconds. An item without a card has 0. */
export function dueDates(course: Course): number[] {
  const lessons = course.parts.flatMap((part) => part.lessons);
  const finished = lessons.filter((lesson) => isFinished(lesson) && (course.chosen ?? course).steps.includes(lesson));
  const ofLessons = finished.flatMap((lesson) => {
    const cards = itemsOf(course, "card", lesson);
    return lesson.reviews.map((item) => cards.get(item));
  });
  return [...ofLessons, ...missedIdeas(course)].map((card) => Date.parse(String(card?.due)) || 0);
}
