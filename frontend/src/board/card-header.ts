// The content of a node's card other than the user's Pods: name, status, components, meters, taints and timers.

import { CORDONED, POWERED_OFF, READY } from "../../../k8slab/widgets/static/replica.js";
import { _, ngettext } from "../i18n";
import { type CardDetails, type Meters, shortages } from "./card-details";
import type { ClusterNode, Measure, Rect } from "./types";
import { cores, gib } from "./usage";

export const PAD = 10;
const LINE = 17;
const SECOND_LINE = 13;
const SMALL = 11;
const TITLE = 14;
const SPACE = 8;
const BADGE = 16;
const NOTE_LINE = 15;
const CLOCK = 14;
const SHORT_BAR = 30;
const SHORTEST_BAR = 24;
/** Taints that repeat what the node's status says. */
const STATUS_TAINT = /^node\.kubernetes\.io\/(unreachable|not-ready|unschedulable):/;

/** A text with its baseline at `y`, relative to the card. */
export interface Label {
  text: string;
  x: number;
  y: number;
  colour: string;
  size: number;
  weight: number;
}

export interface Meter {
  x: number;
  y: number;
  w: number;
  /** The requested share of the node, and the used share if that is known. */
  share: number;
  used: number | null;
  /** The distance to the bar of the usage if that has its own line, or else 0. */
  pitch: number;
}

/** A part of the header that takes clicks, relative to the card: a component, or the count of the system Pods. */
export interface Control extends Rect {
  /** The component to select; empty for the system Pods. */
  target: string;
  tip: string;
  look: "plain" | "stopped" | "link";
}

/** Equal cells in rows, relative to the card. */
export interface Grid {
  x: number;
  y: number;
  w: number;
  h: number;
  columns: number;
  gap: number;
}

/**
 * `detailed` has meters with numbers, and `brief` small ones. `minimal` omits the meters, taints and count of system
 * Pods that need another line. `bare` also omits such a kubelet unless it matters, and `barest` the timers too.
 */
export type HeaderForm = "detailed" | "brief" | "minimal" | "bare" | "barest";

interface Resource {
  name: string;
  share: number;
  used: number | null;
  /** The amounts in words, in forms from the widest to the narrowest. A form has one line or two. */
  texts: string[][];
}

function amountTexts(requested: number, used: number | undefined, total: number, unit: string): string[][] {
  const amounts = { requested, used: used ?? "", total, unit };
  const long = _("{requested} requested / {total}{unit}", amounts);
  const short = _("{requested} req / {total}{unit}", amounts);
  if (used === undefined) return [[long], [long], [long], [short]];
  const second = _("{used}{unit} used", amounts);
  return [
    [_("{requested} requested, {used} used / {total}{unit}", amounts)],
    [_("{requested} req, {used} used / {total}{unit}", amounts)],
    [long, second],
    [short, second],
  ];
}

/** Texts of typical width. They keep the layout from changing whenever a number gains a digit. */
const USUAL_TEXTS = amountTexts(0.1, 0.5, 15.9, "Gi");

function resourcesOf(node: ClusterNode, { cpu, memory }: Meters): Resource[] {
  const { usage } = node;
  const share = (amount: number, total: number) => (total ? Math.min(1, amount / total) : 0);
  const resources = [
    {
      name: "CPU",
      share: share(node.usedCpu, node.cpu),
      used: usage && share(usage.cpu, node.cpu),
      texts: amountTexts(cores(node.usedCpu), usage ? cores(usage.cpu) : undefined, cores(node.cpu), ""),
    },
    {
      name: _("Mem"),
      share: share(node.usedMemory, node.memory),
      used: usage && share(usage.memory, node.memory),
      texts: amountTexts(gib(node.usedMemory), usage ? gib(usage.memory) : undefined, gib(node.memory), "Gi"),
    },
  ];
  // The Pod limit matters only on a node that may reach it.
  const texts = USUAL_TEXTS.map(() => [`${node.count} / ${node.most}`]);
  const pods = { name: _("Pods"), share: share(node.count, node.most), used: null, texts };
  return [...resources, pods].filter((_each, index) => [cpu, memory, pods.share >= 0.5][index]);
}

function statusOf(node: ClusterNode): [text: string, colour: string][] {
  const words: [string, string][] = [node.state === READY ? ["Ready", "muted"] : ["NotReady", "vermillion-line"]];
  if (node.flags & POWERED_OFF) words.push([_("Powered off"), "vermillion-line"]);
  if (node.flags & CORDONED) words.push([_("Cordoned"), "orange-line"]);
  return words;
}

function taintsOf(node: ClusterNode): string[] {
  const shown = node.taints ? node.taints.split(", ").filter((taint) => !STATUS_TAINT.test(taint)) : [];
  return shown.map((taint) => taint.slice(taint.lastIndexOf("/") + 1));
}

/** Shorten a text in the middle until it fits, because generated names differ at the end. */
export function shorten(text: string, room: number, width: (text: string) => number): string {
  let shown = text;
  for (let kept = text.length - 1; kept > 1 && width(shown) > room; kept--) {
    shown = `${text.slice(0, Math.ceil(kept / 2))}…${text.slice(text.length - Math.floor(kept / 2))}`;
  }
  return shown;
}

/** Shorten a name. If that hides its difference from another of `names`, show the words in which they differ. */
export function shortenName(
  name: string,
  names: () => string[],
  room: number,
  width: (text: string) => number,
): string {
  const shown = shorten(name, room, width);
  if (shown === name) return name;
  const [head, tail] = shown.split("…");
  const start = name.slice(0, -tail.length);
  const differsInGap = (other: string) => !other.startsWith(start) || (other !== name && other.endsWith(tail));
  const alike = names().filter((other) => other?.startsWith(head) && differsInGap(other));
  if (!alike.length) return shown;
  const split = (text: string) => text.split(/(?<=[-.])/);
  const others = alike.map(split);
  const own = split(name);
  for (let at = own.length - 1; at >= 0; at--) {
    if (others.every((words) => words[at] === own[at])) own[at] = "…";
    const label = own.join("").replace(/[-.]?…+/g, "…");
    if (width(label) <= room) return label;
  }
  const first = [...name].findIndex((letter, at) => alike.some((other) => other[at] !== letter));
  return shorten(`…${name.slice(first)}`, room, width);
}

/** Lays out one card from the top. What does not fit on a line moves to the next one, so nothing overlaps. */
export class CardHeader {
  readonly labels: Label[] = [];
  readonly meters: Meter[] = [];
  readonly controls: Control[] = [];
  /** The height above the Pods, and the height of the timers below them. */
  readonly top: number;
  readonly footer: number;
  /** The centres of the timers' clock faces. */
  readonly clocks: { x: number; y: number }[] = [];
  private readonly timers: Label[];
  private x = PAD;
  private y = 21;
  private readonly end: number;
  /** The right end of the free space on the current line. */
  private right: number;

  constructor(
    private node: ClusterNode,
    private details: CardDetails,
    width: number,
    private measure: Measure,
    { form, isSlim }: { form: HeaderForm; isSlim: boolean },
    nodeNames: () => string[],
  ) {
    this.end = this.right = width - PAD;
    const isBare = form === "bare" || form === "barest";
    const isTight = isBare || form === "minimal";
    const name = shortenName(node.name, nodeNames, this.end - PAD, (text) => measure(text, TITLE, 600));
    this.word(name, "ink", TITLE, 600);
    // The control plane's components need the room of a plain "Ready" to share the name's line.
    const status = statusOf(node).filter(([text]) => !(isBare && isSlim && text === "Ready"));
    for (const [text, colour] of status) this.word(text, colour, 12, colour === "muted" ? 400 : 600);
    this.components(isBare);
    const resources = resourcesOf(node, isSlim ? shortages(node) : details.meters);
    const hasLongMeters = form === "detailed" && !isSlim;
    if (!hasLongMeters) this.shortMeters(resources, isTight);
    this.taints(isTight);
    this.systemPods(isTight);
    if (hasLongMeters) this.longMeters(resources);
    this.top = this.y + (isTight ? 7 : 9);
    this.timers = form === "barest" ? [] : this.timerLabels(isBare);
    this.footer = this.timers.length && this.timers[this.timers.length - 1].y + 2;
  }

  /** Put the timers below the node's Pods, which end at `y`. */
  finish(y: number): void {
    this.labels.push(...this.timers.map((label) => ({ ...label, y: y + label.y })));
    for (const clock of this.clocks) clock.y += y;
  }

  private timerLabels(isBare: boolean): Label[] {
    const first = this.labels.length;
    [this.x, this.y, this.right] = [PAD, 0, this.end];
    for (const { owner, text } of this.details.timers) {
      this.newLine(NOTE_LINE);
      this.clocks.push({ x: PAD + 5, y: this.y - 4 });
      this.x += CLOCK;
      const isOneLine = this.fits(this.measure(owner, SMALL) + SPACE + this.measure(text, SMALL, 600));
      if (owner && (isOneLine || !isBare)) this.word(owner, "muted", SMALL, 400, NOTE_LINE);
      this.sentence(text, "ink", 600);
    }
    return this.labels.splice(first);
  }

  private newLine(height = LINE): void {
    [this.x, this.y, this.right] = [PAD, this.y + height, this.end];
  }

  private fits(width: number): boolean {
    return this.x + width <= this.right;
  }

  private word(whole: string, colour: string, size = SMALL, weight = 400, line = LINE): void {
    const width = (text: string) => this.measure(text, size, weight);
    if (this.x > PAD && !this.fits(width(whole))) this.newLine(line);
    const text = shorten(whole, this.right - this.x, width);
    this.labels.push({ text, x: this.x, y: this.y, colour, size, weight });
    this.x += width(text) + SPACE;
  }

  /** Write a text, and break it between words or Chinese characters if it is wider than the card. */
  private sentence(text: string, colour: string, weight = 400): void {
    const lines = [""];
    for (const piece of text.split(/(?<=[ \u3000-\u9fff])/)) {
      const longer = `${lines.at(-1)}${piece}`.trimEnd();
      if (lines.at(-1) && this.measure(longer, SMALL, weight) > this.end - PAD) lines.push("");
      lines[lines.length - 1] += piece;
    }
    for (const line of lines) this.word(line.trimEnd(), colour, SMALL, weight, NOTE_LINE);
  }

  private small(text: string, x: number): void {
    this.labels.push({ text, x, y: this.y, colour: "muted", size: SMALL, weight: 400 });
  }

  private components(isBare: boolean): void {
    const { node, details } = this;
    // "Powered off" already says why all of a node's components are stopped.
    const badges = details.components.map((component) => {
      const title = node.flags & POWERED_OFF ? component.title : `${component.title} ${component.trouble}`.trim();
      const text = shorten(title, this.end - PAD - 10, (each) => this.measure(each, SMALL));
      return { component, text, w: this.measure(text, SMALL) + 10 };
    });
    const width = () => badges.reduce((sum, { w }) => sum + w + 3, -3);
    const last = badges.at(-1)?.component;
    const isKubeletPlain = last?.part === "kubelet" && (!last.trouble || node.flags & POWERED_OFF);
    if (isBare && isKubeletPlain && !this.fits(width())) badges.pop();
    if (!badges.length) return;
    if (!this.fits(width())) this.newLine(BADGE + 3);
    for (const { component, text, w } of badges) {
      const { name, part, title, trouble } = component;
      if (!this.fits(w)) this.newLine(BADGE + 3);
      const look = trouble ? "stopped" : "plain";
      const target = part === "kubelet" ? name : part ? `component/${name}` : `node/${node.name}`;
      const tip = `${title}\n${trouble || _("running")}`;
      this.controls.push({ x: this.x, y: this.y - 12, w, h: BADGE, target, tip, look });
      const colour = trouble ? "vermillion-line" : "ink";
      this.labels.push({ text, x: this.x + 5, y: this.y, colour, size: SMALL, weight: 400 });
      this.x += w + 3;
    }
    this.x += 3;
  }

  /** Write the number of system Pods that are not drawn. A click draws them, and another one folds them again. */
  private systemPods(isOptional: boolean): void {
    const { folded, isUnfolded, hidesTrouble, systemPods } = this.details;
    if (!(isUnfolded ? systemPods.length : folded)) return;
    const count = ngettext("{n} system Pod", "{n} system Pods", isUnfolded ? systemPods.length : folded);
    const texts = isUnfolded ? [_("Hide system Pods")] : [count, _("+{n} system", { n: folded })];
    const text = texts.find((each) => this.fits(this.measure(each, SMALL)));
    if (!text && isOptional && !isUnfolded && !hidesTrouble) return;
    this.word(text ?? texts[0], hidesTrouble ? "vermillion-line" : "muted");
    const w = this.measure(text ?? texts[0], SMALL);
    const tip = isUnfolded ? count : _("Show the Pods of kube-system");
    this.controls.push({ x: this.x - SPACE - w, y: this.y - 12, w, h: BADGE, target: "", tip, look: "link" });
  }

  private shortMeters(resources: Resource[], isOptional: boolean): void {
    const widths = resources.map(({ name }) => this.measure(name, SMALL) + 4 + SHORT_BAR + SPACE);
    const total = widths.reduce((sum, width) => sum + width, -SPACE);
    if (!resources.length || (isOptional && !this.fits(total))) return;
    if (!this.fits(total)) this.newLine();
    resources.forEach((each, index) => {
      if (!this.fits(widths[index] - SPACE)) this.newLine();
      this.shortMeter(each, this.x);
      this.x += widths[index];
    });
  }

  private shortMeter({ name, share, used }: Resource, x: number): void {
    this.small(name, x);
    this.meters.push({ x: x + this.measure(name, SMALL) + 4, y: this.y - 7, w: SHORT_BAR, share, used, pitch: 0 });
  }

  private longMeters(resources: Resource[]): void {
    if (!resources.length) return;
    const measure = (text: string) => this.measure(text, SMALL);
    const nameWidth = Math.max(...resources.map(({ name }) => measure(name))) + 6;
    const textWidths = USUAL_TEXTS.map((usual, form) =>
      Math.max(...[...usual, ...resources.flatMap(({ texts }) => texts[form])].map(measure)),
    );
    const leastOfTwo = 2 * (nameWidth + SHORT_BAR + 6 + measure(USUAL_TEXTS[0][0]) + SPACE);
    const inRow = this.end - PAD >= leastOfTwo ? 2 : 1;
    const width = (this.end - PAD - (inRow - 1) * 2 * SPACE) / inRow;
    const bars = textWidths.map((text) => width - nameWidth - text - 6);
    const fitting = bars.findIndex((bar) => bar >= SHORTEST_BAR);
    const form = fitting < 0 ? bars.length - 1 : fitting;
    // In a very narrow card, the numbers take the place of the bars.
    const w = bars[form] >= SHORTEST_BAR / 2 ? bars[form] : 0;
    resources.forEach(({ name, share, used, texts }, index) => {
      if (index % inRow === 0) this.newLine();
      const x = PAD + (index % inRow) * (width + 2 * SPACE);
      const pitch = texts[form].length > 1 ? SECOND_LINE : 0;
      this.small(name, x);
      if (w) this.meters.push({ x: x + nameWidth, y: this.y - 7, w, share, used, pitch });
      texts[form].forEach((text, line) => {
        this.y += line * pitch;
        this.small(shorten(text, width - nameWidth, measure), x + nameWidth + (w && w + 6));
      });
    });
    this.x = this.end;
  }

  private taints(isOptional: boolean): void {
    const taints = taintsOf(this.node);
    const width = (text: string) => this.measure(text, SMALL);
    for (const taint of taints) {
      const text = _("Taint: {taint}", { taint });
      if (this.fits(width(text))) this.word(text, "muted");
      else if (isOptional || taint === "control-plane:NoSchedule") continue;
      else if (width(text) <= this.end - PAD) this.word(text, "muted");
      else {
        this.newLine();
        for (const part of text.split(/(?<=[:：]) ?/)) this.word(part, "muted");
      }
    }
  }
}
