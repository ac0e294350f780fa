// The inspector's tab "Why" in a replay: the writes that led to an object's state.

import { el } from "../../../k8slab/widgets/static/elements.js";
import { clockText } from "../../../k8slab/widgets/static/timeline.js";
import { _, ngettext } from "../i18n";
import type { Moment, Recording, Write } from "./recording";

/** As in `lab.why`, a longer chain is no longer a useful explanation. */
const MAX_WRITES = 400;
/** Older steps are folded. */
const UNFOLDED = 12;

/** Return the revisions of an object's writes up to a moment and of their causes, newest first. */
function chain({ writes }: Recording, own: number[]): number[] {
  // A Set also iterates over what is added meanwhile, so the nearest causes of the newest writes come first.
  const found = new Set(own.slice(-MAX_WRITES / 2).reverse());
  for (const revision of found) {
    if (found.size >= MAX_WRITES) break;
    for (const cause of writes[revision]?.[6] ?? []) found.add(cause);
  }
  const timeOf = (revision: number) => writes[revision]?.[0] ?? 0;
  return [...found].sort((a, b) => timeOf(b) - timeOf(a) || b - a);
}

function row([time, lane, actor, title, detail, reason]: Write, isOwn: boolean): HTMLElement {
  const what = el("span", {}, el("b", {}, title), " ", detail.replaceAll(" -> ", " → "));
  const item: HTMLElement = el(
    "li",
    { class: isOwn && "is-own" },
    el("time", {}, time < 0 ? _("boot") : clockText(time)),
    el("div", {}, el("p", {}, what, el("i", {}, actor)), reason ? el("p", {}, el("i", {}, reason)) : null),
  );
  item.style.setProperty("--lane", `var(--k8s-${lane})`);
  return item;
}

/** Return the tab's content as HTML. All of the cluster's text is inserted as text. */
export function causesHtml(recording: Recording, target: string, moment: Moment): string {
  const hasHappened = (revision: number) =>
    revision <= moment.revision && (recording.writes[revision]?.[0] ?? Infinity) <= moment.time;
  const own = (recording.own[target] ?? []).filter(hasHappened);
  const rows = chain(recording, own).map((revision) =>
    row(recording.writes[revision] as Write, own.includes(revision)),
  );
  const folded = rows.splice(UNFOLDED);
  const summary = ngettext("{n} earlier step", "{n} earlier steps", folded.length);
  const hint = rows.length
    ? _("The writes that led to this state, newest first.")
    : _("The history has no write to this object up to this time.");
  return el(
    "div",
    { class: "k8slab-chain" },
    el("p", { class: "k8slab-hint" }, hint),
    el("ul", {}, ...rows),
    folded.length ? el("details", {}, el("summary", {}, summary), el("ul", {}, ...folded)) : null,
  ).outerHTML;
}
