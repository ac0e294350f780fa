// The strip above the nodes: each workload's desired and actual replicas, and the Services that matter now.

import { el } from "../../../k8slab/widgets/static/elements.js";
import { _ } from "../i18n";
import { type Overview, type ServiceFact, timerText, type Workload } from "./overview";
import { patchChildren } from "./patch";

/** A workload with more replicas than this gets only numbers. */
const MAX_SQUARES = 12;
/** With more workloads than this, the healthy ones get only their name and their squares. */
const MAX_DETAILED = 3;
const MAX_ROWS = 200;

function row(target: string, needsAttention: boolean, title: string, ...parts: (HTMLElement | null)[]): HTMLElement {
  const classes = `k8slab-workload ${needsAttention ? "needs-attention" : ""}`;
  return el("span", { class: classes, role: "listitem", "data-key": target, title }, ...parts);
}

/** Return the button with which the keyboard selects a row. The list handles its click. */
const nameButton = (name: string): HTMLElement => el("button", { type: "button" }, el("b", {}, name));

const part = (classes: string, text: string): HTMLElement | null =>
  text ? el("span", { class: classes }, text) : null;

function workloadRow(workload: Workload, timers: string[], shownName: string): HTMLElement {
  const { kind, namespace, name, desired, present, ready, summary, notes } = workload;
  const count = Math.max(desired, present) > MAX_SQUARES ? 0 : Math.max(desired, present);
  const state = (index: number) => (index < ready ? "is-ready" : index < present ? "is-present" : "");
  const squares = Array.from({ length: count }, (_each, index) => el("i", { class: state(index) }));
  const numbers = kind === "CronJob" ? summary : count && ready === desired ? "" : `${ready}/${desired}`;
  return row(
    `${kind.toLowerCase()}/${namespace}/${name}`,
    ready < desired || notes.some((note) => note.isWarning),
    [`${kind} ${namespace}/${name}`, summary, ...notes.map((note) => note.text)].filter(Boolean).join("\n"),
    part("is-detail", kind),
    nameButton(shownName),
    count ? el("span", { class: "k8slab-squares" }, ...squares) : null,
    part("is-detail is-summary", summary),
    part("is-short-form is-summary", numbers),
    ...notes.map(({ text, isWarning }) => part(isWarning ? "is-warning" : "k8slab-remark", text)),
    ...timers.map((text) => part("is-timer", text)),
  );
}

const isBad = (fact: ServiceFact) => (fact.type === "service" ? fact.percent > 0 : fact.ready === 0);

/** Return the facts of each Service that is under load or has no ready endpoint. */
function notableServices(facts: ServiceFact[]): ServiceFact[][] {
  const byService = new Map<string, ServiceFact[]>();
  for (const fact of facts) {
    const key = `${fact.namespace}/${fact.name}`;
    byService.set(key, [...(byService.get(key) ?? []), fact]);
  }
  const isNotable = (fact: ServiceFact) => fact.type === "service" || isBad(fact);
  return [...byService.values()].filter((own) => own.some(isNotable));
}

function serviceRow(facts: ServiceFact[], shownName: string): HTMLElement {
  const [{ namespace, name }] = facts;
  const isLoaded = facts.some(({ type }) => type === "service");
  // Under load, the lost requests matter more than the endpoints.
  const classOf = (fact: ServiceFact) =>
    isBad(fact) ? "is-warning" : isLoaded && fact.type === "endpoints" ? "k8slab-remark" : "";
  return row(
    `service/${namespace}/${name}`,
    facts.some(isBad) || !isLoaded,
    isLoaded ? _("In the last five seconds of lab time") : `Service ${namespace}/${name}`,
    part("", "Service"),
    nameButton(shownName),
    ...facts.map((fact) => part(classOf(fact), fact.summary)),
  );
}

/** What the strip shows: a namespace or else all but kube-system, in so many lines of a width. */
export interface StripOptions {
  namespace: string;
  width: number;
  lines: number;
}

export class WorkloadStrip {
  readonly element: HTMLElement;
  private readonly list: HTMLElement = el("span", { role: "list", "aria-label": _("Workloads") });
  private readonly more: HTMLElement = el("button", { type: "button", class: "k8slab-link", hidden: true });
  private isOpen = false;
  private shown: { overview?: Overview; state?: string; html?: string } = {};

  constructor(select: (target: string) => void, refresh: () => void) {
    this.element = el("div", { class: "k8slab-workloads", hidden: true }, this.list, this.more);
    this.list.addEventListener("click", (event) => {
      const target = (event.target as Element).closest<HTMLElement>("[data-key]")?.dataset.key;
      if (target) select(target);
    });
    this.more.addEventListener("click", () => {
      this.isOpen = !this.isOpen;
      refresh();
    });
  }

  update(overview: Overview, time: number, { namespace, width, lines }: StripOptions): void {
    const timers = overview.timers.filter(({ kind }) => kind !== "Pod" && kind !== "Node");
    const state = `${timers.map((timer) => timerText(timer, time))}|${namespace}|${width}|${lines}|${this.isOpen}`;
    if (overview === this.shown.overview && state === this.shown.state) return;
    const isChosen = (one: { namespace: string }) =>
      namespace ? one.namespace === namespace : one.namespace !== "kube-system";
    const nameOf = (one: Workload | ServiceFact) =>
      namespace || one.namespace === "default" ? one.name : `${one.namespace}/${one.name}`;
    const timersOf = ({ kind, namespace, name }: Workload) =>
      timers.filter((one) => one.kind === kind && one.namespace === namespace && one.name === name);
    const workloads = overview.workloads.filter(isChosen);
    const isShort = (one: Workload) => Number(one.ready < one.desired);
    const first = workloads.length > MAX_ROWS ? workloads.toSorted((a, b) => isShort(b) - isShort(a)) : workloads;
    const rows = [
      ...first.slice(0, MAX_ROWS).map((one) => {
        const texts = timersOf(one).map((timer) => timerText(timer, time));
        return workloadRow(one, texts, nameOf(one));
      }),
      ...notableServices(overview.services.filter(isChosen)).map((own) => serviceRow(own, nameOf(own[0]))),
    ];
    const wanted: HTMLElement = el("span", {}, ...rows);
    const isSame = wanted.innerHTML === this.shown.html && state === this.shown.state;
    this.shown = { overview, state, html: wanted.innerHTML };
    if (isSame) return;
    patchChildren(this.list, wanted);
    this.element.hidden = !rows.length || !lines;
    this.fit(lines, workloads.length > MAX_DETAILED, Math.max(0, workloads.length - MAX_ROWS));
  }

  /** Leave out details, and then the healthy workloads, until the strip fits. */
  private fit(lines: number, isCrowded: boolean, omitted: number): void {
    const { element, more } = this;
    const rows = [...this.list.children] as HTMLElement[];
    const most = (lines + 0.5) * Number.parseFloat(getComputedStyle(element).lineHeight);
    const fits = () => element.offsetHeight <= most;
    more.hidden = true;
    for (const form of isCrowded ? ["crowded", "brief"] : ["detailed", "brief"]) {
      element.dataset.form = form;
      if (fits()) return;
    }
    more.hidden = false;
    more.setAttribute("aria-expanded", String(this.isOpen));
    more.textContent = omitted ? _("and {n} more", { n: omitted }) : _("Show fewer");
    if (this.isOpen) return;
    const healthy = rows.filter((each) => !each.matches(".needs-attention"));
    const order = [...rows.filter((each) => !healthy.includes(each)), ...healthy];
    // One line holds at most a dozen, so most of a long list is hidden without being measured.
    let shown = Math.min(order.length, 12 * lines);
    for (const each of order.slice(shown)) each.hidden = true;
    do {
      if (shown > 1) order[--shown].hidden = true;
      more.textContent = _("and {n} more", { n: order.length - shown + omitted });
    } while (shown > 1 && !fits());
    more.hidden = shown === order.length;
  }
}
