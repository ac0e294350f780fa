// The board: the workloads above a canvas of nodes and Pods, with the pointer's actions and the hidden grid for keyboards.

import { el } from "../../../k8slab/widgets/static/elements.js";
import { blocks, CHIPS, DENSITY, detail, hit, SQUARES, TILES } from "../../../k8slab/widgets/static/layout.js";
import { Mirror, nodeText, podText } from "../../../k8slab/widgets/static/mirror.js";
import { Painter } from "../../../k8slab/widgets/static/paint.js";
import type { Session } from "../../../k8slab/widgets/static/session.js";
import { type CardDetails, cardDetails, spokenDetails } from "./card-details";
import type { Control } from "./card-header";
import { type CardPlan, layoutCards } from "./card-layout";
import { Cards } from "./cards";
import { ControlPlane } from "./control-plane";
import { FlashLimit } from "./flash-limit";
import type { Overview } from "./overview";
import css from "./overview.css";
import type { Changes, Cluster, ClusterNode, Rect, Thing } from "./types";
import { WorkloadStrip } from "./workloads";

/** The scheduler places most Pods at once. The tray opens only for those that wait this long, in milliseconds. */
const TRAY_DELAY = 200;
/** The board keeps its height unless it could shrink by this many pixels, so that the page below it rarely moves. */
const SHRINK = 100;
/** Up to this many Pods keep their names even if the board has to scroll. */
const ALWAYS_NAMED = 12;
/** A board of blocks grows to at most this height in pixels, because each frame repaints the whole canvas. */
const MAX_BLOCKS_HEIGHT = 2000;

/** The workloads get one line for this many pixels of the board's height, and at most `MAX_LINES`. */
const HEIGHT_PER_LINE = 120;
const MAX_LINES = 4;

/** How many spare pixels the cards may absorb. In the dock, that is any space too low for the events. */
const STRETCH = { scroll: 0, grow: 0, shrink: 68, fill: Infinity };

interface BoardActions {
  select(target: string): void;
  tip(text: string, event?: PointerEvent): void;
  refresh(): void;
}

/** The space that the view gives to the board. */
export interface Space {
  /** The height in pixels that the board tries to stay within. */
  height: number;
  /** `scroll` is for a page, `shrink` for the dock, `grow` follows the picture, and `fill` takes the whole height. */
  fit: "scroll" | "shrink" | "grow" | "fill";
  scales: number[];
  /** The size in pixels that the Pods' text should have, on a slide. */
  textSize?: number;
  /** The height that the board may take if no layout fits into `height`. */
  limit?: number;
  /** Whether the inspector has taken some of the height. Named Pods do not turn into icons because of that. */
  shared: boolean;
}

interface BoardScene {
  still: boolean;
  found: Uint8Array | null;
  changes: Changes;
}

type Plan = Pick<CardPlan, "lod" | "height" | "place"> & { byNode: Map<number, Rect> };

export class Board {
  /** What is above the canvas, and the canvas's scrolling frame. */
  readonly head: HTMLElement;
  readonly element: HTMLElement;
  readonly mirror: Mirror;
  readonly painter: Painter;
  private readonly canvas: HTMLCanvasElement = el("canvas", { "aria-hidden": "true" });
  private readonly spacer: HTMLElement = el("div", { class: "k8slab-spacer" }, this.canvas);
  private readonly replica: Cluster;
  private readonly cards: Cards;
  private readonly controlPlane = new ControlPlane();
  private readonly flashLimit = new FlashLimit();
  private readonly workloads: WorkloadStrip;
  private readonly spoken: HTMLElement = el("p", { class: "k8slab-hidden" });
  /** The nodes whose system Pods the user has unfolded, or folded if the view unfolds all, by name. */
  private readonly toggled = new Set<string>();
  private details = new Map<number, CardDetails>();
  private detailed: { overview?: Overview; state?: string; key: string } = { key: "" };
  private plan: Plan | null = null;
  private cardPlan: CardPlan | null = null;
  private scale = 1;
  private height = 0;
  private arranged = { content: "", size: "" };
  private waitingSince = 0;
  private mirrorVersion = -1;
  private mirroring = 0;
  private hover: Thing | null = null;
  private focus: Thing | null = null;
  private lastFound: (Thing & { target: string; snapshot: number }) | null = null;

  /** `root` is the element whose colours the board takes. */
  constructor(
    private session: Session,
    private actions: BoardActions,
    root: HTMLElement,
  ) {
    this.replica = session.replica as unknown as Cluster;
    this.mirror = new Mirror(session.replica, (thing: Thing | null) => this.focusOn(thing));
    this.element = el("div", { class: "k8slab-scroll" }, this.spacer, this.mirror.element);
    this.workloads = new WorkloadStrip((target) => actions.select(target), actions.refresh);
    this.head = el("div", {}, el("style", {}, css), this.controlPlane.element, this.workloads.element, this.spoken);
    this.painter = new Painter(this.canvas, root);
    this.cards = new Cards(this.painter);
    this.element.addEventListener("scroll", () => actions.refresh());
    for (const near of ["pointerenter", "focusin"]) this.element.addEventListener(near, () => session.named());
    this.canvas.addEventListener("pointermove", (event) => this.point(event));
    this.canvas.addEventListener("pointerleave", (event) => this.point(event));
    this.canvas.addEventListener("click", (event) => this.click(event));
  }

  close(): void {
    clearTimeout(this.mirroring);
  }

  /** Paint what is in sight, and return whether something still moves. */
  paint(now: number, whole: Space, { still, found, changes }: BoardScene): boolean {
    const { painter, replica } = this;
    if (!this.flashLimit.allows(replica, now)) return true;
    // The legend was updated before this frame, so it needs another one.
    if (this.session.showUsage()) this.actions.refresh();
    const waiting = replica.waiting.used > 0;
    this.waitingSince = waiting ? this.waitingSince || (this.plan && !still ? now : -TRAY_DELAY) : 0;
    const showTray = waiting && now - this.waitingSince >= TRAY_DELAY;
    const lod = detail(replica, this.plan?.lod);
    this.showOverview(whole, lod === CHIPS || lod === TILES, found);
    const rest = (height: number) => Math.max(60, height - this.head.offsetHeight);
    const space = { ...whole, height: rest(whole.height), limit: whole.limit && rest(whole.limit) };
    this.arrange(now, space, still, changes.deleted, showTray, lod);
    const top = this.element.scrollTop / this.scale;
    const { loads } = this.session.overview.at(this.session.timeline.time);
    const scene = { now, top, found, created: changes.created, loads };
    painter.begin(top);
    let moving = waiting && !showTray;
    if (this.cardPlan) moving = this.cards.paint(replica, this.cardPlan, scene) || moving;
    else painter.blocks.paint(replica, this.plan, scene);
    painter.paintMarks(this.plan, { hover: this.hover, focus: this.focus, selected: this.selection() });
    return moving;
  }

  /** The screen's pixels for each of the board's. A replay in a large frame is zoomed. */
  private get pixelRatio(): number {
    return (devicePixelRatio || 1) * (this.element.currentCSSZoom ?? 1);
  }

  /** Whether the cards have a load generator, which the legend then explains. */
  get hasLoad(): boolean {
    const { loads } = this.session.overview.at(this.session.timeline.time);
    const { namespace } = this.replica;
    return Boolean(this.cardPlan) && [...loads].some((name) => !namespace || name.startsWith(`${namespace}/`));
  }

  /** Whether the Pods are small squares, whose shapes the legend then shows. */
  get hasSquares(): boolean {
    return this.plan?.lod === SQUARES;
  }

  /** Whether any card has a meter, which the legend then explains. */
  get hasMeters(): boolean {
    return Boolean(this.cardPlan?.cards.some(({ header }) => header.meters.length));
  }

  /** Show the workloads and the control plane's diagram, and prepare what the cards show of the overview. */
  private showOverview(space: Space, hasCards: boolean, found: Uint8Array | null): void {
    const { replica, session } = this;
    const { time } = session.timeline;
    const overview = session.overview.at(time);
    const isOnCard = (name: string) => hasCards && replica.list().some((node) => node.name === name);
    const parts = overview.components.filter(({ part }) => part !== "kubelet");
    const hasDiagram = parts.length > 0 && !parts.some(({ node }) => isOnCard(node));
    this.controlPlane.element.hidden = !hasDiagram;
    if (hasDiagram) this.controlPlane.show(overview);
    const isSqueezed = space.fit === "shrink" && space.shared;
    const most = isSqueezed ? 0 : space.fit === "fill" ? 1 : MAX_LINES;
    const lines = Math.min(most, Math.max(1, Math.floor(space.height / HEIGHT_PER_LINE)));
    const [{ namespace }, width] = [replica, this.element.clientWidth];
    this.workloads.update(overview, time, { namespace, width, lines });
    if (!hasCards) return;
    // A system Pod that is selected, has the focus or matches the search must be in sight.
    const wanted = [this.selection(), this.focus].flatMap((thing) => (thing?.kind === "pod" ? [thing.slot] : []));
    const isUnfolded = ({ name, theirs }: ClusterNode) =>
      replica.namespace === "kube-system" ||
      this.toggled.has(name) !== Boolean(this.session.model.get("unfolds_system")) ||
      theirs.slots.some((slot) => wanted.includes(slot) || found?.[slot] === 1);
    const state = `${replica.version}|${overview.timers.length && time}|${replica.list().map(isUnfolded)}`;
    if (overview === this.detailed.overview && state === this.detailed.state) return;
    this.details = cardDetails(replica, overview, { time, isUnfolded });
    this.detailed = { overview, state, key: JSON.stringify([...this.details]) };
    this.spoken.textContent = replica
      .list()
      .flatMap(({ slot, name }) => spokenDetails(name, this.details.get(slot) as CardDetails))
      .join("; ");
  }

  private arrange(now: number, space: Space, still: boolean, deleted: number[], showTray: boolean, lod: string): void {
    const { replica, painter } = this;
    const width = Math.max(150, this.element.clientWidth);
    const content = `${replica.version}|${deleted}|${showTray}|${this.detailed.key}`;
    const size = `${width}|${space.height}|${space.limit}|${space.textSize}|${space.fit}|${space.scales}|${this.pixelRatio}`;
    if (content === this.arranged.content && size === this.arranged.size) return;
    const resized = size !== this.arranged.size;
    this.arranged = { content, size };
    const before = this.cardPlan;
    if (lod === CHIPS) this.session.named();
    if (lod === CHIPS || lod === TILES) {
      const count = replica.list().reduce((sum, node) => sum + node.own.used, replica.waiting.used);
      const iconsAllowed = count > ALWAYS_NAMED && (!space.shared || before?.lod !== CHIPS);
      const lods = lod === TILES ? [TILES] : iconsAllowed ? [CHIPS, TILES] : [CHIPS];
      const room = {
        width,
        height: space.height,
        scales: space.scales,
        textSize: space.textSize ?? 0,
        stretch: STRETCH[space.fit],
        lods,
      };
      const measure = painter.measure.bind(painter);
      const plan = layoutCards(
        { replica, details: this.details, measure, deleted, showTray },
        room,
        resized ? null : before,
      );
      const sameForm = before?.style === plan.style && before.width === plan.width && before.zoom === plan.zoom;
      this.cards.follow(replica, plan, now, sameForm && !still);
      this.plan = this.cardPlan = plan;
    } else {
      this.cardPlan = null;
      this.plan = blocks(replica, width, lod) as unknown as Plan;
      if (space.fit === "grow" && lod !== DENSITY && this.plan.height > MAX_BLOCKS_HEIGHT) {
        this.plan = blocks(replica, width, DENSITY) as unknown as Plan;
      }
    }
    this.scale = this.cardPlan?.scale ?? 1;
    const isNarrower = width / this.scale < painter.width;
    this.resize(width, Math.round(this.plan.height * this.scale), space, resized);
    // The inspector has opened beside the blocks, which moves the one that was chosen.
    if (isNarrower && !this.cardPlan) this.revealInPage(this.focus);
    this.reflect();
  }

  private resize(width: number, whole: number, space: Space, resized: boolean): void {
    const { painter, scale } = this;
    let height = space.fit === "fill" ? space.height : Math.min(whole, space.limit ?? space.height);
    if (space.fit === "grow" && (this.cardPlan || whole <= MAX_BLOCKS_HEIGHT)) height = whole;
    if (space.fit !== "shrink" && !resized && this.height - height < SHRINK) height = Math.max(height, this.height);
    this.height = height;
    this.spacer.style.height = `${Math.max(whole, height)}px`;
    this.element.style.height = `${height}px`;
    const ratio = this.pixelRatio * scale;
    if (painter.width !== width / scale || painter.height !== height / scale || painter.ratio !== ratio) {
      painter.resize(width / scale, height / scale, ratio);
      this.canvas.style.width = `${width}px`;
      this.canvas.style.height = `${height}px`;
    }
    if (resized) this.reveal(this.selection());
  }

  /** Update the grid for keyboards a little later, because it costs more than a frame of the canvas. */
  private reflect(): void {
    this.mirroring ||= window.setTimeout(
      () => {
        this.mirroring = 0;
        if (this.mirrorVersion === this.replica.version) return;
        this.mirrorVersion = this.replica.version;
        this.mirror.update();
      },
      this.mirrorVersion < 0 ? 0 : 300,
    );
  }

  /** Return what is selected. It stays selected after it is deleted, so that its past can be inspected. */
  selection(): Thing | null {
    const target: string = this.session.model.get("selected");
    if (!target) return null;
    this.session.named();
    const found = this.replica.find(target);
    if (found) this.lastFound = { target, snapshot: this.replica.snapshot, ...found };
    const last = this.lastFound;
    return found ?? (last?.target === target && last.snapshot === this.replica.snapshot ? last : null);
  }

  targetOf(thing: Thing): string {
    return thing.kind === "node" ? `node/${this.replica.nodes[thing.slot].name}` : this.replica.target(thing.slot);
  }

  /** Return the pointer's position in the units of the layout. */
  private pointOf(event: MouseEvent): [x: number, y: number] {
    const box = this.canvas.getBoundingClientRect();
    // A slide deck scales its slides, and the pointer's position is in the pixels of the screen.
    const zoom = box.width / this.canvas.offsetWidth || 1;
    const [x, y] = [(event.clientX - box.left) / zoom, (event.clientY - box.top) / zoom + this.element.scrollTop];
    return [x / this.scale, y / this.scale];
  }

  private thingAt(event: MouseEvent): Thing | null {
    return this.plan && hit(this.replica, this.plan, ...this.pointOf(event));
  }

  private controlAt(event: MouseEvent, thing: Thing | null): Control | undefined {
    const card = thing?.kind === "node" ? this.cardPlan?.byNode.get(thing.slot) : undefined;
    if (!card) return;
    const [left, top] = this.pointOf(event);
    const isWithin = (at: number, start: number, length: number) => at >= start && at <= start + length;
    return card.header.controls.find(({ x, y, w, h }) => isWithin(left, card.x + x, w) && isWithin(top, card.y + y, h));
  }

  private point(event: PointerEvent): void {
    const { replica } = this;
    const thing = event.type === "pointerleave" ? null : this.thingAt(event);
    const same = thing && thing.kind === this.hover?.kind && thing.slot === this.hover.slot;
    this.hover = thing;
    this.canvas.style.cursor = thing ? "pointer" : "default";
    const control = this.controlAt(event, thing);
    if (control) this.actions.tip(control.tip, event);
    else if (thing) {
      const text = thing.kind === "node" ? nodeText(replica.nodes[thing.slot]) : podText(replica, thing.slot);
      this.actions.tip(text.split(", ").join("\n"), event);
    } else this.actions.tip("", event);
    if (!same) this.actions.refresh();
  }

  private click(event: MouseEvent): void {
    const thing = this.thingAt(event);
    const control = this.controlAt(event, thing);
    if (thing && control?.look === "link") {
      const { name } = this.replica.nodes[thing.slot];
      if (!this.toggled.delete(name)) this.toggled.add(name);
    } else if (control && !this.session.model.get("recorded_modes")) this.actions.select(control.target);
    else this.session.named(() => this.actions.select(thing ? this.targetOf(thing) : ""));
    if (thing) this.mirror.goTo(thing);
    this.actions.tip("");
    this.focusOn(null);
  }

  /** Select a node or Pod and scroll to it. */
  choose(thing: Thing): void {
    this.actions.select(this.targetOf(thing));
    this.focusOn(thing);
  }

  focusOn(thing: Thing | null): void {
    const moved = thing?.kind !== this.focus?.kind || thing?.slot !== this.focus?.slot;
    this.focus = thing;
    this.reveal(thing);
    if (moved && !this.cardPlan) this.revealInPage(thing);
    this.actions.refresh();
  }

  /** Scroll the page to a block or one of its Pods, because the board may be taller than the window. */
  private revealInPage(thing: Thing | null): void {
    const place: Rect | null = thing && this.plan && this.painter.placeOf(this.plan, thing);
    if (!place) return;
    const marker = document.createElement("div");
    marker.style.cssText = `position: absolute; top: ${place.y}px; width: 1px; height: ${place.h}px`;
    this.element.append(marker);
    marker.scrollIntoView({ block: "nearest" });
    marker.remove();
  }

  private reveal(thing: Thing | null): void {
    const place: Rect | null = thing && this.plan && this.painter.placeOf(this.plan, thing);
    if (!place) return;
    const { scrollTop, clientHeight } = this.element;
    const top = place.y * this.scale;
    const bottom = top + Math.min(place.h * this.scale, clientHeight);
    if (top < scrollTop) this.element.scrollTop = top - 12;
    else if (bottom > scrollTop + clientHeight) this.element.scrollTop = bottom - clientHeight + 12;
  }
}
