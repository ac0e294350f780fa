// The nodes' CPU and memory usage and the overloaded Pods over time. k8slab/widgets/usage.py describes the message.

import { el, svg } from "../../../k8slab/widgets/static/elements.js";
import type { Painter } from "../../../k8slab/widgets/static/paint.js";
import { POWERED_OFF } from "../../../k8slab/widgets/static/replica.js";
import { _ } from "../i18n";
import type { Cluster, ClusterNode, Look } from "./types";

declare const LOOK: Look;

/** A lab time and the values from then on. A row without values means "unknown" or "not overloaded". */
type Row = number[];

export interface UsageMessage {
  from: number;
  nodes: Record<string, Row[]>;
  overloaded: Record<string, Row[]>;
}

/** The colours of a meter's upper bar (requests) and lower bar (usage). */
export const BAR_COLOURS = { requested: "accent", used: "purple-line" };
export const OVERLOADED = _("Overloaded");

export const cores = (milli: number): number => Math.round(milli / 10) / 100;
export const gib = (mib: number): number => Math.round(mib / 102.4) / 10;

/** Return the number of rows up to and including a lab time. */
function rowsUntil(rows: Row[], time: number): number {
  let [low, high] = [0, rows.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (rows[middle][0] <= time) low = middle + 1;
    else high = middle;
  }
  return low;
}

const valuesAt = (rows: Row[] | undefined, time: number): number[] => rows?.[rowsUntil(rows, time) - 1]?.slice(1) ?? [];

/** Replace the rows from a lab time on. */
function replaceFrom(known: Map<string, Row[]>, from: number, news: Record<string, Row[]>): void {
  const added = new Map(Object.entries(news));
  for (const name of new Set([...known.keys(), ...added.keys()])) {
    const rows = known.get(name) ?? [];
    rows.length = rowsUntil(rows, from - 1);
    for (const row of [[from], ...(added.get(name) ?? [])]) {
      if (rows.at(-1)?.[0] === row[0]) rows.pop();
      if (String(rows.at(-1)?.slice(1) ?? []) !== String(row.slice(1))) rows.push(row);
    }
    known.set(name, rows);
  }
}

export class UsageHistory {
  private nodes = new Map<string, Row[]>();
  private overloaded = new Map<string, Row[]>();
  /** The lab time and the replica's version after the last `show`. */
  private shown = "";

  take(message: UsageMessage): void {
    replaceFrom(this.nodes, message.from, message.nodes);
    replaceFrom(this.overloaded, message.from, message.overloaded);
    this.shown = "";
  }

  /** Return the first lab time after `time` at which a Pod's overload begins or ends, or Infinity. */
  nextOverloadChange(time: number): number {
    let next = Infinity;
    for (const rows of this.overloaded.values()) next = Math.min(next, rows[rowsUntil(rows, time)]?.[0] ?? Infinity);
    return next;
  }

  /** Whether any Pod is overloaded at any time, so that the board needs the Pods' names. */
  get hasOverload(): boolean {
    return this.overloaded.size > 0;
  }

  /** Give the replica the values of a lab time, and return whether that changed it. */
  show(replica: Cluster, time: number): boolean {
    if (this.shown === `${time}|${replica.version}`) return false;
    let changed = false;
    for (const node of replica.nodes) {
      // A node can lose power between two samples.
      const [cpu, memory] = node.flags & POWERED_OFF ? [] : valuesAt(this.nodes.get(node.name), time);
      changed ||= cpu !== node.usage?.cpu || memory !== node.usage?.memory;
      node.usage = cpu === undefined ? null : { cpu, memory };
    }
    const slots = this.overloadedSlots(replica, time);
    changed ||= String(slots) !== String([...replica.overloaded]);
    replica.overloaded = new Set(slots);
    if (changed) replica.version += 1;
    this.shown = `${time}|${replica.version}`;
    return changed;
  }

  private overloadedSlots(replica: Cluster, time: number): number[] {
    const names = new Set([...this.overloaded].filter(([, rows]) => valuesAt(rows, time).length).map(([name]) => name));
    const slots: number[] = [];
    for (let slot = 0; names.size && slot < replica.pods; slot++) {
      if (!replica.state[slot] || !names.has(`${replica.spaceOf(slot)}/${replica.names[slot]}`)) continue;
      if (!(replica.nodes[replica.node[slot]]?.flags & POWERED_OFF)) slots.push(slot);
    }
    return slots;
  }
}

/** Describe a node's requests and usage, for its tooltip and for screen readers. */
export function resourceTexts({ usedCpu, usedMemory, cpu, memory, usage }: ClusterNode): string[] {
  const requests = [
    _("CPU requests {amount} of {total}", { amount: cores(usedCpu), total: cores(cpu) }),
    _("memory requests {amount} of {total}", { amount: `${gib(usedMemory)}Gi`, total: `${gib(memory)}Gi` }),
  ];
  if (!usage) return requests;
  return [
    requests[0],
    _("CPU usage {amount}", { amount: cores(usage.cpu) }),
    requests[1],
    _("memory usage {amount}", { amount: `${gib(usage.memory)}Gi` }),
  ];
}

/** Paint the mark of an overloaded Pod around a point. */
export function paintOverloadMark(painter: Painter, x: number, y: number, size: number): void {
  const context = painter.context as CanvasRenderingContext2D;
  const colours = painter.colours as Record<string, string>;
  const [disc, arrows] = LOOK.overload.map((path) => new Path2D(path));
  context.save();
  context.translate(x - size / 2, y - size / 2);
  context.scale(size / LOOK.iconSize, size / LOOK.iconSize);
  Object.assign(context, { fillStyle: colours["vermillion-line"], strokeStyle: colours.card });
  Object.assign(context, { lineWidth: 2, lineCap: "round", lineJoin: "round" });
  context.stroke(disc);
  context.fill(disc);
  context.stroke(arrows);
  context.restore();
}

function barKey(kind: keyof typeof BAR_COLOURS, text: string, title: string): HTMLElement {
  const lane = (y: number, colour: string) => ({ d: `M0 ${y}h16v4.5h-16z`, fill: `var(--k8s-${colour})` });
  const [upper, lower] = kind === "requested" ? [BAR_COLOURS[kind], "line"] : ["line", BAR_COLOURS[kind]];
  return el("span", { class: "k8slab-usage", title }, svg(14, 16, lane(3, upper), lane(9, lower)), text);
}

/** The legend's entries for the overloaded Pods and the nodes' bars. */
export class UsageLegend {
  private readonly count: HTMLElement = el("b", {});
  private readonly overload: HTMLElement = el(
    "span",
    { class: "k8slab-usage is-overload", hidden: true },
    svg(
      14,
      LOOK.iconSize,
      { d: LOOK.overload[0], fill: "var(--k8s-vermillion-line)" },
      { d: LOOK.overload[1], fill: "none", stroke: "var(--k8s-card)", "stroke-width": 2, "stroke-linecap": "round" },
    ),
    this.count,
    _("overloaded: requests queue or are dropped"),
  );
  private readonly requested = barKey("requested", _("requested"), _("Upper bar: the requests of the node's Pods"));
  private readonly used = barKey("used", _("used"), _("Lower bar: the node's usage, as in kubectl top"));
  private readonly bars: HTMLElement = el("span", { class: "k8slab-bars", hidden: true }, this.requested, this.used);
  readonly elements: HTMLElement[] = [this.overload, this.bars];

  showBars(areShown: boolean): void {
    this.bars.hidden = !areShown;
  }

  update(replica: Cluster): void {
    this.overload.hidden = !replica.overloaded.size;
    this.count.textContent = String(replica.overloaded.size);
    this.used.hidden = !replica.nodes.some((node) => node.usage);
  }
}
