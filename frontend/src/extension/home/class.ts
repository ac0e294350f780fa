// The home page's card on a JupyterHub: what the learner has handed in, and the instructor's feedback.

import { _, language } from "../../i18n";
import { element } from "../../terminal/dom";
import { liveNotice, request, type Work } from "../hub/service";
import type { Course } from "./outline";
import { type Child, card, link, note } from "./parts";

const newTab = (href: string, className: string, text: string) =>
  element("a", { href, class: className, target: "_blank", rel: "noopener" }, text);

/** Ask the hub's service about the learner, and return the card. */
export async function classCard(course: Course): Promise<HTMLElement> {
  const home = await request("home");
  const show = (...children: Child[]) => card("class", _("Your class"), ...children);
  if (!home) return show(note(_("The hub's service does not answer, so your submissions cannot be listed now.")));
  const rows = home.work.map((work) => row(course, work));
  const classPage = newTab(home.classPage, "is-button is-primary", _("Open the class page"));
  if (home.classPage) return show(element("div", { class: "is-buttons" }, classPage), element("ul", {}, ...rows));
  return show(
    rows.length
      ? element("ul", {}, ...rows)
      : note(_("You have not handed in anything yet. Each exercise has a Hand in button.")),
    ...(home.isLive ? [note(liveNotice())] : []),
  );
}

function row(course: Course, { exercise, version, time, feedback }: Work): HTMLElement {
  const step = course.steps.find(({ names }) => names.includes(exercise));
  const when = new Date(time).toLocaleString(language(), { dateStyle: "medium", timeStyle: "short" });
  const title = step ? link(course, step.path, "", step.title) : exercise;
  const text = element("div", {}, title, note(_("Version {number}, {time}", { number: version, time: when })));
  if (!feedback) return element("li", {}, text);
  const isOlder = feedback.version && feedback.version !== version;
  const label = isOlder ? _("Feedback on version {number}", { number: feedback.version }) : _("Feedback");
  return element("li", {}, text, newTab(feedback.url, "is-button is-primary", label));
}
