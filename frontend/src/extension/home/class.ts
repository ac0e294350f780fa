// The home page's card on a JupyterHub: the learner's assignments, deadlines, versions and published marks.

import { _ } from "../../i18n";
import { element } from "../../terminal/dom";
import { type Assigned, type AssignedExercise, liveNotice, type PublishedMark, request } from "../hub/service";
import { examForm, quizNotes } from "../hub/supervision";
import { isAfter, localTime } from "../hub/time";
import type { Course } from "./outline";
import { type Child, card, link, note } from "./parts";

/** The numbers of past and of future assignments that stay unfolded, so that the card stays short all term. */
const [RECENT, NEXT] = [2, 4];

const newTab = (href: string, className: string, text: string) =>
  element("a", { href, class: className, target: "_blank", rel: "noopener" }, text);

/** Ask the hub's service about the learner, and return the card. */
export async function classCard(course: Course): Promise<HTMLElement> {
  const home = await request("home");
  const show = (...children: Child[]) => card("class", _("Your class"), ...children);
  if (!home) return show(note(_("The hub's service does not answer, so your submissions cannot be listed now.")));
  const lists = assignmentLists(course, home.assignments);
  const classPage = newTab(home.classPage, "is-button is-primary", _("Open the class page"));
  if (home.classPage) return show(element("div", { class: "is-buttons" }, classPage), ...lists);
  return show(
    ...(lists.length ? lists : [note(_("You have not handed in anything yet. Each exercise has a Hand in button."))]),
    ...(home.isLive ? [note(liveNotice())] : []),
  );
}

function assignmentLists(course: Course, assignments: Assigned[]): HTMLElement[] {
  if (!assignments.length) return [];
  const list = (listed: Assigned[]) => element("ul", {}, ...listed.map((one) => assignmentItem(course, one)));
  const earlier = assignments.filter(({ due }) => isAfter(due, Date.now())).slice(0, -RECENT);
  const later = assignments.filter(({ due }) => due && !isAfter(due, Date.now())).slice(NEXT);
  const folded = (title: string, listed: Assigned[]) =>
    listed.length ? [element("details", {}, element("summary", {}, title), list(listed))] : [];
  return [
    ...folded(_("Earlier assignments ({count})", { count: earlier.length }), earlier),
    list(assignments.filter((one) => !earlier.includes(one) && !later.includes(one))),
    ...folded(_("Later assignments ({count})", { count: later.length }), later),
  ];
}

function exerciseLink(course: Course, exercise: string): HTMLElement {
  const step = course.steps.find(({ names }) => names.includes(exercise));
  return step ? link(course, step.path, "", step.title) : element("span", {}, exercise);
}

function assignmentItem(course: Course, assigned: Assigned): HTMLElement {
  const { name, due, exercises, mark } = assigned;
  const title = assigned.title || name;
  const links = exercises.map(({ exercise }) => exerciseLink(course, exercise));
  // An assignment that is named after its only exercise needs one title.
  const hasOneTitle =
    exercises.length === 1 &&
    (title === links[0].textContent || title === exercises[0].exercise || (!due && name === exercises[0].exercise));
  const isOverdue = !mark && isAfter(due, Date.now());
  const rows = exercises.map((one, at) =>
    element("div", { class: "is-exercise" }, hasOneTitle ? "" : links[at], ...versionNotes(one, isOverdue)),
  );
  return element(
    "li",
    { "data-assignment": name },
    element("div", { class: "is-heading" }, element("h3", {}, hasOneTitle ? links[0] : title), ...markParts(mark)),
    mark?.isOutdated ? note(_("This feedback is for another version than the one that counts now.")) : "",
    ...deadlineNotes(assigned),
    assigned.exam ? examForm(name, assigned.exam, links[0]) : "",
    ...rows,
    ...(assigned.quiz ? quizNotes(assigned.quiz) : []),
  );
}

const rounded = (value: number) => +value.toFixed(2);

function markParts(mark: PublishedMark | null): HTMLElement[] {
  if (!mark) return [];
  const feedback = mark.url ? [newTab(mark.url, "is-button is-primary", _("Feedback"))] : [];
  if (mark.score === null || mark.maxScore === null) return feedback;
  const text = _("Mark: {score} of {total}", { score: rounded(mark.score), total: rounded(mark.maxScore) });
  return [element("b", { class: "is-score" }, text), ...feedback];
}

function deadlineNotes(assigned: Assigned): HTMLElement[] {
  if (!assigned.due) return [];
  const time = localTime(assigned.due);
  const text = assigned.isExtended ? _("Due {time} (extended for you)", { time }) : _("Due {time}", { time });
  return [element("p", { class: "is-deadline" }, text), note(lateRule(assigned))];
}

function lateRule({ dailyPenalty, maxPenalty }: Assigned): string {
  const [percent, most] = [rounded(Math.min(dailyPenalty, maxPenalty)), rounded(maxPenalty)];
  if (!percent) return _("Late work loses no points.");
  if (percent >= 100) return _("Late work gets no points.");
  if (percent === most) return _("Late work loses {percent}%.", { percent });
  if (most >= 100) return _("Late work loses {percent}% for each started day.", { percent });
  return _("Late work loses {percent}% for each started day, up to {most}%.", { percent, most });
}

function versionNotes({ counted, newest }: AssignedExercise, isOverdue: boolean): HTMLElement[] {
  const flag = (text: string) => element("span", { class: "is-flag" }, text);
  const unused = note(_("Your version {number} does not count.", { number: newest }));
  if (!counted && newest) return [unused];
  if (!counted) return [note(isOverdue ? flag(_("Not handed in")) : _("Not handed in"))];
  const values = { number: counted.version, time: localTime(counted.time), login: counted.member };
  const text = counted.member
    ? _("Version {number} from {login} counts, handed in {time}", values)
    : _("Version {number} counts, handed in {time}", values);
  const notes = [note(text, " ", counted.isLate ? flag(_("Late")) : "")];
  if (newest && (counted.member || newest !== counted.version)) notes.push(unused);
  return notes;
}
