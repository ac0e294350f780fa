// The content of a node's card other than the user's Pods: name, status, resource meters, taints and system Pods.

import { CORDONED, POWERED_OFF, READY } from "../../../k8slab/widgets/static/replica.js";
import { _ } from "../i18n";
import type { ClusterNode, Measure } from "./types";
import { cores, gib } from "./usage";

export const PAD = 10;
const LINE = 17;
const SECOND_LINE = 13;
const SMALL = 11;
const TITLE = 14;
const SPACE = 8;
const SYSTEM_ICON = 14;
const SYSTEM_PITCH = 16;
const SHORT_BAR = 30;
const SHORTEST_BAR = 24;
const SYSTEM = "kube-system";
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
 * `detailed` has meters with numbers, and `brief` small ones. `minimal` omits the meters and taints that need another
 * line. `slim` is for a node without user Pods, and omits such meters only.
 */
export type HeaderForm = "detailed" | "brief" | "minimal" | "slim";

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

function resourcesOf(node: ClusterNode): Resource[] {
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
  return pods.share >= 0.5 ? [...resources, pods] : resources;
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
  system: Grid = { x: 0, y: 0, w: SYSTEM_ICON, h: SYSTEM_ICON, columns: 1, gap: SYSTEM_PITCH - SYSTEM_ICON };
  /** The height above the user's Pods, and the height below them. */
  readonly top: number;
  bottom = PAD - 2;
  private systemInFooter = false;
  private x = PAD;
  private y = 21;
  private readonly end: number;
  /** The right end of the free space on the current line. */
  private right: number;

  constructor(
    private node: ClusterNode,
    width: number,
    private measure: Measure,
    form: HeaderForm,
    nodeNames: () => string[],
  ) {
    this.end = this.right = width - PAD;
    const name = shortenName(node.name, nodeNames, this.end - PAD, (text) => measure(text, TITLE, 600));
    this.word(name, "ink", TITLE, 600);
    for (const [text, colour] of statusOf(node)) this.word(text, colour, 12, colour === "muted" ? 400 : 600);
    if (form === "detailed") {
      this.longMeters();
      this.systemInFooter = node.theirs.used > 0;
    } else {
      this.systemAtRight(form === "slim");
      this.shortMeters(form !== "brief");
    }
    this.taints(form);
    this.top = this.y + (form === "minimal" ? 6 : 9);
    if (form === "minimal") this.bottom -= 2;
    if (this.systemInFooter) this.bottom += 6 + this.footerRows() * SYSTEM_PITCH;
  }

  /** Place the footer, once the card's height is known. */
  finish(height: number): void {
    if (!this.systemInFooter) return;
    const y = height - PAD + 3 - this.footerRows() * SYSTEM_PITCH;
    this.labels.push({ text: SYSTEM, x: PAD, y: y + 11, colour: "muted", size: SMALL, weight: 400 });
    this.system = { ...this.system, x: this.footerStart(), y, columns: this.footerColumns() };
  }

  private footerStart(): number {
    return PAD + this.measure(SYSTEM, SMALL) + 6;
  }

  private footerColumns(): number {
    return Math.max(1, Math.floor((this.end - this.footerStart()) / SYSTEM_PITCH));
  }

  private footerRows(): number {
    return Math.ceil(this.node.theirs.slots.length / this.footerColumns());
  }

  private newLine(): void {
    [this.x, this.y, this.right] = [PAD, this.y + LINE, this.end];
  }

  private fits(width: number): boolean {
    return this.x + width <= this.right;
  }

  private word(whole: string, colour: string, size = SMALL, weight = 400): void {
    const width = (text: string) => this.measure(text, size, weight);
    if (this.x > PAD && !this.fits(width(whole))) this.newLine();
    const text = shorten(whole, this.right - this.x, width);
    this.labels.push({ text, x: this.x, y: this.y, colour, size, weight });
    this.x += width(text) + SPACE;
  }

  private small(text: string, x: number): void {
    this.labels.push({ text, x, y: this.y, colour: "muted", size: SMALL, weight: 400 });
  }

  private systemAtRight(labelled: boolean): void {
    const count = this.node.theirs.slots.length;
    if (!count) return;
    if (!this.fits(count * SYSTEM_PITCH)) this.newLine();
    this.systemInFooter = !this.fits(count * SYSTEM_PITCH);
    if (this.systemInFooter) {
      this.y -= LINE;
      this.x = this.end;
      return;
    }
    this.right -= count * SYSTEM_PITCH - this.system.gap;
    this.system = { ...this.system, x: this.right, y: this.y - 11.5, columns: count };
    const label = this.measure(SYSTEM, SMALL) + 6;
    if (labelled && this.fits(label)) {
      this.right -= label;
      this.small(SYSTEM, this.right);
    }
    this.right -= SPACE + 2;
  }

  private shortMeters(optional: boolean): void {
    const resources = resourcesOf(this.node);
    const widths = resources.map(({ name }) => this.measure(name, SMALL) + 4 + SHORT_BAR + SPACE);
    const total = widths.reduce((sum, width) => sum + width, -SPACE);
    if (this.fits(total)) {
      this.right -= total + 2 * SPACE;
      let x = this.right + 2 * SPACE;
      resources.forEach((each, index) => {
        this.shortMeter(each, x);
        x += widths[index];
      });
    } else if (!optional) {
      this.newLine();
      resources.forEach((each, index) => {
        if (!this.fits(widths[index] - SPACE)) this.newLine();
        this.shortMeter(each, this.x);
        this.x += widths[index];
      });
    }
  }

  private shortMeter({ name, share, used }: Resource, x: number): void {
    this.small(name, x);
    this.meters.push({ x: x + this.measure(name, SMALL) + 4, y: this.y - 7, w: SHORT_BAR, share, used, pitch: 0 });
  }

  private longMeters(): void {
    const resources = resourcesOf(this.node);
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

  private taints(form: HeaderForm): void {
    const taints = taintsOf(this.node);
    const width = (text: string) => this.measure(text, SMALL);
    for (const taint of taints) {
      const text = _("Taint: {taint}", { taint });
      if (this.fits(width(text))) this.word(text, "muted");
      else if (form === "minimal" || (form === "slim" && taint === "control-plane:NoSchedule")) continue;
      else if (width(text) <= this.end - PAD) this.word(text, "muted");
      else {
        this.newLine();
        for (const part of text.split(/(?<=[:：]) ?/)) this.word(part, "muted");
      }
    }
  }
}
