// Paints a small cluster: node cards, the tray of unscheduled Pods, and the Pods, which move to their places.

import type { Painter } from "../../../k8slab/widgets/static/paint.js";
import { POWERED_OFF, READY } from "../../../k8slab/widgets/static/replica.js";
import { _, ngettext } from "../i18n";
import { type Control, type Meter, PAD, shorten, shortenName } from "./card-header";
import { BADGE_INSET, type Card, type CardPlan, CHIP_INSET, NAME_SIZE, NOT_SCHEDULED, statusText } from "./card-layout";
import { LOAD_COLOUR, paintLoadIcon } from "./load-generators";
import type { Cluster, Look, Rect } from "./types";
import { BAR_COLOURS, OVERLOADED, paintOverloadMark } from "./usage";

/** The opacity of a Pod that does not match the search, and of any other. */
const OPACITIES = [0.2, 1];

declare const LOOK: Look;

// Durations in milliseconds.
const MOVE = 450;
const FADE = 260;
const PULSE = 700;
const MAX_MOVING = 400;
const NEARLY_FULL = 0.85;

/** A box on its way from one place to another. */
interface Motion {
  from: Rect;
  to: Rect;
  start: number;
}

interface ShownPod extends Motion {
  state: number;
  born: number;
  pulse: number;
}

export interface Scene {
  now: number;
  /** The Pods that match the search, by slot; null without a search. */
  found: Uint8Array | null;
  created: Set<number>;
  /** The load generators, as `namespace/name`. */
  loads: Set<string>;
}

const progress = (start: number, now: number, duration: number) => (start ? Math.min(1, (now - start) / duration) : 1);

function position({ from, to, start }: Motion, now: number): Rect {
  const rest = (1 - progress(start, now, MOVE)) ** 3;
  const between = (key: keyof Rect) => to[key] + (from[key] - to[key]) * rest;
  return { x: between("x"), y: between("y"), w: to.w, h: between("h") };
}

function redirect(before: Motion | undefined, to: Rect, now: number): Motion {
  if (!before) return { from: to, to, start: 0 };
  const same = before.to.x === to.x && before.to.y === to.y && before.to.h === to.h;
  return same ? { from: before.from, to, start: before.start } : { from: position(before, now), to, start: now };
}

export class Cards {
  private boxes = new Map<number, Motion>();
  private pods = new Map<number, ShownPod>();
  private fading: [slot: number, pod: ShownPod, since: number][] = [];
  private restsAt = 0;
  private snapshot = -1;

  constructor(private painter: Painter) {}

  /** Adopt a new layout. With `animate`, cards and Pods move there, and a new Pod comes from the control plane. */
  follow(replica: Cluster, plan: CardPlan, now: number, animate: boolean): void {
    const slots = plan.cards.flatMap(({ node }) => [...node.own.slots, ...node.theirs.slots]);
    const origin = plan.cards.find((card) => card.isSlim);
    const pods = new Map<number, ShownPod>();
    let changes = 0;
    for (const slot of [...slots, ...replica.waiting.slots, ...plan.deleted]) {
      const to = slot < 0 ? null : plan.place(slot);
      if (!to) continue;
      const before = this.pods.get(slot);
      const state = replica.state[slot];
      const pulse = before && before.state !== state && state ? now : (before?.pulse ?? 0);
      const pod = { ...redirect(before, to, now), state, pulse, born: before?.born ?? now };
      if (!before && origin && state && !replica.theirs[slot]) {
        Object.assign(pod, { from: { ...to, x: origin.x + PAD, y: origin.y }, start: now });
      }
      if (!before || pod.start === now || pulse === now) changes += 1;
      pods.set(slot, pod);
      this.pods.delete(slot);
    }
    // A new snapshot numbers its Pods afresh, so the earlier ones have no names to fade out with.
    const isSameCluster = this.snapshot === replica.snapshot;
    this.snapshot = replica.snapshot;
    const moves = animate && isSameCluster && changes + this.pods.size <= MAX_MOVING;
    const boxes = plan.cards.map((card) => {
      const before = moves ? this.boxes.get(card.node.slot) : undefined;
      return [card.node.slot, redirect(before, card, now)] as const;
    });
    if (moves) for (const [slot, pod] of this.pods) this.fading.push([slot, pod, now]);
    else {
      this.fading = [];
      for (const pod of pods.values()) pod.start = pod.born = pod.pulse = 0;
    }
    const changed = changes > 0 || this.pods.size > 0 || boxes.some(([, box]) => box.start === now);
    if (changed || !moves) this.restsAt = moves ? now + PULSE : 0;
    this.boxes = new Map(boxes);
    this.pods = pods;
  }

  /** Paint what is in sight, and return whether something still moves. */
  paint(replica: Cluster, plan: CardPlan, scene: Scene): boolean {
    const { painter } = this;
    const { now, found } = scene;
    if (plan.tray) this.paintTray(plan.tray, replica.waiting.used, plan.style.tight);
    for (const card of plan.cards) {
      const box = position(this.boxes.get(card.node.slot) as Motion, now);
      if (painter.seen(box)) this.paintCard(replica, plan, card, box);
    }
    this.fading = this.fading.filter(([, , since]) => now - since < FADE);
    for (const [slot, pod, since] of this.fading) {
      this.paintPod(replica, plan, slot, pod, scene, 1 - progress(since, now, FADE));
    }
    // Moving Pods are painted last, so that they pass over the others.
    for (const moving of [false, true]) {
      for (const [slot, pod] of this.pods) {
        if (progress(pod.start, now, MOVE) < 1 !== moving || !painter.seen(pod.to)) continue;
        this.paintPod(replica, plan, slot, pod, scene, progress(pod.born, now, FADE) * OPACITIES[found?.[slot] ?? 1]);
      }
    }
    return now < this.restsAt;
  }

  private paintTray({ x, y, w, h }: Rect, count: number, titleOnly = false): void {
    const { painter } = this;
    painter.box(x, y, w, h, 8, "card", "yellow-line", 1.25, [5, 4]);
    painter.text(NOT_SCHEDULED, x + PAD, y + 19, "ink", 12, 600);
    const note = ngettext("{n} Pod is waiting for a node", "{n} Pods are waiting for a node", count);
    if (!titleOnly) painter.text(note, x + PAD + painter.measure(NOT_SCHEDULED, 12, 600) + 8, y + 19, "muted", 12);
  }

  private paintCard(replica: Cluster, plan: CardPlan, card: Card, { x, y, w, h }: Rect): void {
    const { painter } = this;
    const { node, header, details, grid } = card;
    const fill = node.flags & POWERED_OFF ? "hairline" : "card";
    if (node.state === READY) painter.box(x, y, w, h, 8, fill, "line");
    else painter.box(x, y, w, h, 8, fill, "vermillion-line", 1.75, [6, 4]);
    for (const control of header.controls) this.paintControl(control, x + control.x, y + control.y);
    for (const each of header.labels) {
      painter.text(each.text, x + each.x, y + each.y, each.colour, each.size, each.weight);
    }
    for (const clock of header.clocks) this.paintClock(x + clock.x, y + clock.y);
    for (const meter of header.meters) this.paintMeter(meter, x + meter.x, y + meter.y);
    const hasPods = node.own.used || details.systemPods.length || header.controls.some(({ look }) => look === "link");
    if (!grid || hasPods || plan.deleted.some((slot) => replica.oldNode[slot] === node.slot)) return;
    const empty = replica.namespace ? _("None in this namespace") : node.count ? _("Only system Pods") : _("No Pods");
    painter.text(empty, x + PAD, y + grid.y + Math.min(grid.h, 24) / 2 + 4, "muted", 12);
  }

  private paintControl({ w, h, look }: Control, x: number, y: number): void {
    const { painter } = this;
    if (look === "link") painter.box(x, y + h - 2, w, 1, 0, "line");
    else if (look === "stopped") painter.box(x, y, w, h, 5, null, "vermillion-line", 1, [3, 2]);
    else painter.box(x, y, w, h, 5, "panel", "line");
  }

  private paintClock(x: number, y: number): void {
    this.painter.box(x - 5.5, y - 5.5, 11, 11, 5.5, "highlight", "orange-line", 1.25);
    this.painter.box(x - 0.6, y - 3, 1.2, 3.6, 0, "orange-line");
    this.painter.box(x - 0.6, y - 0.6, 3.2, 1.2, 0, "orange-line");
  }

  /** Paint the bar of the requests, and below it that of the usage if it is known. */
  private paintMeter({ w, share, used, pitch }: Meter, x: number, y: number): void {
    const bar = (top: number, h: number, part: number, colour: string) => {
      this.painter.box(x, top, w, h, h / 2, "line");
      if (part) this.painter.box(x, top, Math.max(4, w * part), h, h / 2, part > NEARLY_FULL ? "orange-line" : colour);
    };
    const [top, h] = used === null || pitch ? [y, 6] : [y - 2, 4];
    bar(top, h, share, BAR_COLOURS.requested);
    if (used !== null) bar(top + (pitch || 5.5), h, used, BAR_COLOURS.used);
  }

  private paintPod(replica: Cluster, plan: CardPlan, slot: number, pod: ShownPod, scene: Scene, alpha: number): void {
    const { painter } = this;
    const context = painter.context as CanvasRenderingContext2D;
    const place = position(pod, scene.now);
    const zoom = place.w > 20 ? plan.zoom : 1;
    const box = { x: place.x / zoom, y: place.y / zoom, w: place.w / zoom, h: place.h / zoom };
    const { x, y, w, h } = box;
    context.save();
    context.scale(zoom, zoom);
    const { name, colours } = LOOK.states[pod.state];
    const pulse = progress(pod.pulse, scene.now, PULSE);
    if (pulse < 1) {
      const out = 2 + 4 * pulse;
      context.globalAlpha = alpha * 0.7 * (1 - pulse);
      painter.box(x - out, y - out, w + 2 * out, h + 2 * out, 6 + out, null, colours.line, 2);
    }
    context.globalAlpha = alpha;
    const isOverloaded = replica.overloaded.has(slot);
    const isLoad = scene.loads.has(`${replica.spaceOf(slot)}/${replica.names[slot]}`);
    const paintIcon = (left: number, top: number, size: number) =>
      isLoad && name === "Running" ? paintLoadIcon(painter, left, top, size) : painter.icon(pod.state, left, top, size);
    if (w <= 20) {
      const revision = plan.revisions.get(slot);
      if (revision?.isMixed) this.paintBadge({ x: x - 1, y: y - 1, w: w + 2, h: h + 2 }, revision.index);
      if (pod.state) paintIcon(x, y, w);
      if (isOverloaded) paintOverloadMark(painter, x + w - 3, y + 3, 11);
    } else {
      const isNew = scene.created.has(slot);
      const radius = isLoad ? Math.min(h / 2, 14) : 6;
      painter.box(x, y, w, h, radius, "card", isLoad ? LOAD_COLOUR : null);
      context.globalAlpha = alpha * 0.14;
      if (pod.state && !isLoad) painter.box(x, y, w, h, 6, isOverloaded ? "vermillion" : colours.fill);
      context.globalAlpha = alpha;
      if (!pod.state) painter.box(x, y, w, h, 6, null, "faint", 1.25, [4, 3]);
      if (isNew) painter.box(x, y, w, h, radius, null, "accent", 1.5);
      if (isOverloaded) painter.box(x, y, w, h, 6, null, "vermillion-line", 1.5);
      // Icons are bitmaps, which the zoom would blur.
      context.scale(1 / zoom, 1 / zoom);
      paintIcon((x + 7) * zoom, (y + h / 2 - 8) * zoom, Math.round(16 * zoom));
      context.scale(zoom, zoom);
      if (isOverloaded) paintOverloadMark(painter, x + 20, y + h / 2 - 5, 11);
      let status = pod.state ? statusText(replica, slot, name) : _("Deleted");
      if (isOverloaded && status === "Running") status = OVERLOADED;
      const ink = isOverloaded || name === "Failing" || name === "Failed" ? "vermillion-line" : "muted";
      this.paintLabels(replica, plan, slot, box, { status, ink, isNew, isDeleted: !pod.state });
    }
    context.restore();
  }

  /** Paint a revision's mark, and return the colour for text on it. The marks of consecutive revisions differ in shape. */
  private paintBadge({ x, y, w, h }: Rect, index: number): string {
    const form = index % 3;
    if (form === 1) this.painter.box(x, y, w, h, 2, "ink");
    else this.painter.box(x, y, w, h, form ? 2 : h / 2, "card", "ink", 1.25, form ? [3, 2] : []);
    return form === 1 ? "card" : "ink";
  }

  /** Write a Pod's name and status into its chip, and leave out the less important parts if they do not fit. */
  private paintLabels(
    replica: Cluster,
    plan: CardPlan,
    slot: number,
    box: Rect,
    { status, ink, isNew, isDeleted }: { status: string; ink: string; isNew: boolean; isDeleted: boolean },
  ): void {
    const { painter } = this;
    const twoLines = box.h > 30;
    const start = box.x + CHIP_INSET - 5;
    const right = box.x + box.w - 4;
    const { statusSize } = plan;
    const revision = plan.revisions.get(slot);
    const badge = revision ? painter.measure(revision.label, statusSize, 600) + BADGE_INSET : 0;
    let end = right - badge;
    let [x, y] = [start, box.y + (twoLines ? 16.5 : box.h / 2 + 4.5)];
    const write = (text: string, colour: string, size: number, weight = 400, gap = 5): boolean => {
      const width = painter.measure(text, size, weight);
      if (x + width > end) return false;
      if (text) painter.text(text, x, y, colour, size, weight);
      x += text ? width + gap : 0;
      return true;
    };
    const nameInk = isDeleted ? "muted" : "ink";
    const [name, app] = [replica.names[slot], replica.apps[slot]];
    const apps = () => [...this.pods.keys()].map((each) => replica.apps[each]);
    const shortApp = shortenName(app, apps, end - start, (text) => painter.measure(text, NAME_SIZE, 600));
    // A name without a hash is written as it is. A space stands for the hash, so that nobody types the short form.
    const isWhole = name === `${app}-${replica.suffix(slot)}`;
    const rest = isWhole ? name.slice(app.length) : replica.suffix(slot);
    // The half pixel keeps a bold letter that overhangs, such as y, clear of the hyphen.
    write(shortApp, nameInk, NAME_SIZE, 600, isWhole ? 0.5 : 5);
    const named = write(rest, nameInk, NAME_SIZE);
    const baseline = y;
    if (twoLines) [x, y, end] = [start, y + 15, right];
    if (twoLines && !named) write(rest, nameInk, NAME_SIZE);
    if ((twoLines || status !== "Running") && !write(status, ink, statusSize, 400, 6)) {
      const short = status.replace(/^Container|BackOff$/, "");
      const width = (text: string) => painter.measure(text, statusSize);
      write(twoLines ? shorten(short, end - x, width) : short, ink, statusSize, 400, 6);
    }
    const namespace = replica.spaceOf(slot);
    if (twoLines && namespace !== "default" && !replica.namespace)
      write(_("in {namespace}", { namespace }), "muted", statusSize, 400, 6);
    if (isNew) write(_("new"), "blue-line", statusSize, 600);
    if (!revision) return;
    const mark = { x: right - badge + 4, y: baseline - 12.5, w: badge - 4, h: 16 };
    painter.text(
      revision.label,
      mark.x + 5,
      mark.y + 8 + 0.36 * statusSize,
      this.paintBadge(mark, revision.index),
      statusSize,
      600,
    );
  }
}
