// The layout of a small cluster: a card for each node, in the most detailed style that shows every Pod without scrolling.

import { CHIPS, TILES } from "../../../k8slab/widgets/static/layout.js";
import { CONTROL_PLANE, NO_NODE } from "../../../k8slab/widgets/static/replica.js";
import { _ } from "../i18n";
import type { CardDetails } from "./card-details";
import { CardHeader, type Grid, type HeaderForm, PAD } from "./card-header";
import { type Revision, revisionsOf } from "./revisions";
import type { Cluster, ClusterNode, Measure, Rect } from "./types";

const MARGIN = 10;
const GAP = 8;
const CHIP_GAP = 4;
const NARROW = 136;
/** In the small room above a lesson on a phone, three workers share a row, even if that shortens the Pods' names. */
const PHONE = { width: 420, height: 300, card: 112 };
const TRAY_TITLE = 28;
export const NOT_SCHEDULED = _("Not scheduled");
/** A roomier style must fit with this much height to spare, so that a board at the limit does not switch to and fro. */
const SLACK = 30;
export const NAME_SIZE = 13;
const STATUS_SIZE = 11;
/** The width that a revision's badge needs besides its text. */
export const BADGE_INSET = 14;
/** The width of a chip that is not available for text. */
export const CHIP_INSET = 34;

export interface Style {
  lod: string;
  chipHeight: number;
  header: HeaderForm;
  /** Whether cards are closer together, and a chip may leave out the end of the Pod's name. */
  tight?: boolean;
}

const STYLES: Style[] = [
  { lod: CHIPS, chipHeight: 38, header: "detailed" },
  { lod: CHIPS, chipHeight: 38, header: "brief" },
  { lod: CHIPS, chipHeight: 24, header: "brief" },
  { lod: CHIPS, chipHeight: 22, header: "minimal", tight: true },
  { lod: CHIPS, chipHeight: 22, header: "bare", tight: true },
  { lod: CHIPS, chipHeight: 22, header: "barest", tight: true },
  { lod: TILES, chipHeight: 18, header: "detailed" },
  { lod: TILES, chipHeight: 18, header: "minimal", tight: true },
  { lod: TILES, chipHeight: 18, header: "barest", tight: true },
];

export interface Card extends Rect {
  node: ClusterNode;
  header: CardHeader;
  details: CardDetails;
  /** Whether it is a control plane node without user Pods. */
  isSlim: boolean;
  /** The grid of its Pods; null for a slim card that shows none. */
  grid: Grid | null;
}

export interface CardPlan {
  lod: string;
  style: Style;
  scale: number;
  /** The further magnification of the chips. */
  zoom: number;
  statusSize: number;
  revisions: Map<number, Revision>;
  width: number;
  height: number;
  cards: Card[];
  byNode: Map<number, Card>;
  /** The box of the Pods that have no node; null while there are none. */
  tray: Rect | null;
  /** The deleted Pods that are still shown. */
  deleted: number[];
  place(slot: number): Rect | null;
}

export interface Room {
  width: number;
  height: number;
  /** The magnifications to try, largest first. */
  scales: number[];
  /** The size in pixels that all text in a chip should have, if the chips fit; 0 for the usual sizes. */
  textSize: number;
  /** The cards grow to fill the height if at most this many pixels are left. */
  stretch: number;
  /** The levels of detail to choose from. */
  lods: string[];
}

export interface Content {
  replica: Cluster;
  details: Map<number, CardDetails>;
  measure: Measure;
  deleted: number[];
  showTray: boolean;
}

/** Return the layout for a room. If nothing fits, the board scrolls in the lowest layout of the first level of detail. */
export function layoutCards(content: Content, room: Room, before: CardPlan | null): CardPlan {
  const plan = firstThatFits(content, room, before);
  if (!room.textSize || plan.zoom > 1 || !content.deleted.length) return plan;
  // On a slide, large text matters more than the Pods that were deleted.
  const shorter = firstThatFits({ ...content, deleted: [] }, room, before);
  return shorter.zoom > 1 ? shorter : plan;
}

function firstThatFits(content: Content, room: Room, before: CardPlan | null): CardPlan {
  const arranger = new Arranger(content);
  let lowest: CardPlan | null = null;
  let slack = before ? SLACK : 0;
  const styles = STYLES.filter(({ lod }) => room.lods.includes(lod));
  const attemptsOf = (chosen: Style[], size: number) =>
    chosen.flatMap((style) =>
      room.scales.map((scale) => ({ style, scale, zoom: Math.max(1, size / (NAME_SIZE * scale)) })),
    );
  const large = room.textSize ? styles.filter(({ lod }) => lod === CHIPS) : [];
  const attempts = [...attemptsOf(large, room.textSize), ...attemptsOf(styles, 0)];
  const current = attempts.find(
    ({ style, scale, zoom }) => style === before?.style && scale === before.scale && zoom === before.zoom,
  );
  // Large text matters more on a slide than a steady layout.
  if (!current || room.textSize) slack = 0;
  for (const attempt of attempts) {
    const { style, scale, zoom } = attempt;
    if (attempt === current) slack = 0;
    arranger.magnify(zoom);
    const [width, height] = [room.width / scale, room.height / scale];
    for (const columns of arranger.columnChoices(style, width, height)) {
      const plan = arranger.arrange(style, scale, width, columns, 0);
      if (plan.height + slack <= height && (zoom === 1 || arranger.chipsFit(plan))) {
        const spare = height - plan.height;
        return spare <= room.stretch ? arranger.arrange(style, scale, width, columns, spare) : plan;
      }
      const isLower = !lowest || (plan.lod === lowest.lod && plan.height * scale < lowest.height * lowest.scale);
      if (isLower && zoom === 1) lowest = plan;
    }
  }
  return lowest as CardPlan;
}

/** Return the status that a Pod's chip shows. */
export function statusText(replica: Cluster, slot: number, stateName: string): string {
  const reason = replica.reasonOf(slot);
  return stateName === "NotReady" && reason === "Running" ? _("Not ready") : reason || stateName;
}

function cellAt(grid: Grid, cell: number, origin: Rect): Rect {
  const [row, column] = [Math.floor(cell / grid.columns), cell % grid.columns];
  const { w, h, gap } = grid;
  return { x: origin.x + grid.x + column * (w + gap), y: origin.y + grid.y + row * (h + gap), w, h };
}

function gridHeight(grid: Grid, cells: number, leastRows: number): number {
  return Math.max(leastRows, Math.ceil(cells / grid.columns)) * (grid.h + grid.gap) - grid.gap;
}

/** Spread cards evenly: five cards make rows of 3 and 2, not 4 and 1. */
function evenColumns(count: number, width: number, least: number): number {
  const most = Math.max(1, Math.min(count, Math.floor((width - 2 * MARGIN + GAP) / (least + GAP))));
  return Math.max(1, Math.ceil(count / Math.ceil(count / most)) || 1);
}

class Arranger {
  /** The position of each chip in its card or in the tray: the oldest Pod comes first, and there are no gaps. */
  private readonly order = new Map<number, number>();
  /** The number of chips of each node, by its slot. */
  private readonly chips = new Map<number, number>();
  private readonly slim: ClusterNode[];
  private readonly full: ClusterNode[];
  private readonly revisions: Map<number, Revision>;
  private widths?: Record<"app" | "name" | "oneLine" | "twoLines", number>;
  private zoom = 1;
  private statusSize = STATUS_SIZE;

  constructor(private content: Content) {
    const { replica, deleted, details } = content;
    const nodes = replica.list();
    const busy = new Set<number>();
    for (const { slot: node, own } of [...nodes, { slot: NO_NODE, own: replica.waiting }]) {
      const gone = deleted.filter((slot) => node !== NO_NODE && replica.oldNode[slot] === node);
      const slots = [...own.slots.filter((slot) => slot >= 0), ...gone].sort((a, b) => a - b);
      if (slots.length) busy.add(node);
      slots.push(...(details.get(node)?.systemPods ?? []));
      for (const [index, slot] of slots.entries()) this.order.set(slot, index);
      this.chips.set(node, slots.length);
    }
    const isSlim = (node: ClusterNode) => nodes.length > 1 && node.flags & CONTROL_PLANE && !busy.has(node.slot);
    this.slim = nodes.filter(isSlim);
    this.full = nodes.filter((node) => !isSlim(node));
    this.revisions = revisionsOf(replica, [...this.order.keys()]);
  }

  /** Enlarge the chips of the following layouts. In an enlarged chip, the status is as large as the name. */
  magnify(zoom: number): void {
    const statusSize = zoom > 1 ? NAME_SIZE : STATUS_SIZE;
    if (statusSize !== this.statusSize) this.widths = undefined;
    [this.zoom, this.statusSize] = [zoom, statusSize];
  }

  chipsFit(plan: CardPlan): boolean {
    return plan.cards.every(({ grid }) => !grid || grid.w >= this.chipWidth(plan.style));
  }

  /** Measure the widest text of each kind that a chip can hold. */
  private textWidths() {
    if (this.widths) return this.widths;
    const { replica, measure } = this.content;
    const usual = measure(this.zoom > 1 ? "Terminating" : "ContainerCreating", this.statusSize);
    const widths = { app: 0, name: 0, oneLine: 0, twoLines: usual };
    for (const slot of this.order.keys()) {
      const label = this.revisions.get(slot)?.label;
      const badge = label ? measure(label, this.statusSize, 600) + BADGE_INSET : 0;
      const app = measure(replica.apps[slot], NAME_SIZE, 600) + badge;
      const suffix = replica.suffix(slot) ? measure(replica.suffix(slot), NAME_SIZE) + 5 : 0;
      const reason = measure(replica.reasonOf(slot) || _("Deleted"), this.statusSize);
      const status = Math.max(usual, reason);
      const twoLines = Math.min(Math.max(app + suffix, status), Math.max(app, suffix + status));
      widths.app = Math.max(widths.app, app);
      widths.name = Math.max(widths.name, app + suffix);
      widths.oneLine = Math.max(widths.oneLine, app + suffix + 5 + reason);
      widths.twoLines = Math.max(widths.twoLines, twoLines);
    }
    this.widths = widths;
    return widths;
  }

  private chipWidth(style: Style): number {
    if (style.lod === TILES) return style.chipHeight;
    const { app, name, twoLines } = this.textWidths();
    if (style.tight) return this.zoom * (CHIP_INSET + (this.zoom > 1 ? name : Math.max(app, Math.min(name, 100))));
    const oneLine = name + this.content.measure("Terminating", this.statusSize) + 8;
    return this.zoom * (CHIP_INSET + (style.chipHeight > 30 ? twoLines : oneLine));
  }

  private grid(style: Style, width: number, y: number, cells: number, leastRows = 1): Grid {
    const [inner, least, h] = [width - 2 * PAD, this.chipWidth(style), style.chipHeight * this.zoom];
    const columnsOf = (chip: number) => Math.max(1, Math.floor((inner + CHIP_GAP) / (chip + CHIP_GAP)));
    let columns = columnsOf(least);
    if (style.lod === TILES) return { x: PAD, y, w: h, h, columns, gap: CHIP_GAP };
    // Chips grow to hold the name (two lines) or the status (one line), if that costs no further row.
    const { name, oneLine } = this.textWidths();
    const wide = columnsOf(Math.max(least, this.zoom * (CHIP_INSET + (style.chipHeight > 30 ? name : oneLine))));
    if (Math.ceil(cells / wide) <= Math.max(leastRows, Math.ceil(cells / columns))) columns = wide;
    return { x: PAD, y, w: (inner + CHIP_GAP) / columns - CHIP_GAP, h, columns, gap: CHIP_GAP };
  }

  /** Return the numbers of columns to try. Two columns with a gap in the last row look worse than one. */
  columnChoices(style: Style, width: number, height: number): number[] {
    const isPhone = width < PHONE.width && height < PHONE.height;
    const columns = evenColumns(this.full.length, width, Math.max(170, this.chipWidth(style) + 2 * PAD));
    if ((columns === 1 && !isPhone) || this.full.length > 8) return [columns];
    const usual = columns === 2 && this.full.length % 2 ? [1, 2] : [columns, 1];
    // Narrow cards are the last resort, because their headers wrap and their chips may hold only the workload's name.
    const chip = style.lod === CHIPS ? CHIP_INSET + this.textWidths().app + 2 * PAD : 0;
    const narrow = evenColumns(this.full.length, width, isPhone ? PHONE.card : Math.max(NARROW, chip));
    return style.tight && narrow > columns ? [...usual, narrow] : usual;
  }

  arrange(style: Style, scale: number, width: number, columns: number, spare: number): CardPlan {
    const { replica, measure, showTray } = this.content;
    const cards: Card[] = [];
    const nodeNames = () => replica.list().map((node) => node.name);
    // Icons keep their cells, because hundreds of them would move whenever one Pod is deleted.
    const named = style.lod === CHIPS;
    const detailsOf = (node: ClusterNode) => this.content.details.get(node.slot) as CardDetails;
    const cellsOf = (node: ClusterNode) =>
      named ? (this.chips.get(node.slot) ?? 0) : node.own.slots.length + detailsOf(node).systemPods.length;
    const busiest = Math.max(1, ...this.full.map(cellsOf));
    const [margin, gap] = style.tight ? [6, 5] : [MARGIN, GAP];
    let y = margin;
    const addRows = (nodes: ClusterNode[], inRow: number, slim: boolean) => {
      const w = (width - 2 * margin + gap) / inRow - gap;
      // Cards side by side keep room for a few Pods, so that the board rarely changes its height.
      const leastRows = slim ? 0 : inRow > 1 && style === STYLES[0] && scale === 1 && nodes.length <= inRow ? 3 : 1;
      for (let first = 0; first < nodes.length; first += inRow) {
        const row = nodes.slice(first, first + inRow);
        const form = { form: style.header, isSlim: slim };
        const headers = row.map((node) => new CardHeader(node, detailsOf(node), w, measure, form, nodeNames));
        // The Pods of a row start at the same height, unless that costs room that a tight layout lacks.
        const tops = headers.map(({ top }) => (style.tight ? top : Math.max(...headers.map((each) => each.top))));
        const grid = this.grid(style, w, 0, slim ? Math.max(...row.map(cellsOf)) : busiest, leastRows);
        const ends = row.map((node, index) => tops[index] + gridHeight(grid, cellsOf(node), slim ? 0 : 1));
        const least = tops[0] + gridHeight(grid, 0, leastRows);
        const content = Math.max(least, ...ends.map((end, index) => end + headers[index].footer));
        const h = content + (slim ? 0 : spare / Math.ceil(nodes.length / inRow)) + (style.tight || slim ? 6 : 8);
        row.forEach((node, index) => {
          headers[index].finish(ends[index]);
          const parts = { node, header: headers[index], details: detailsOf(node), isSlim: slim };
          const box = { x: margin + index * (w + gap), y, w, h };
          cards.push({ ...parts, ...box, grid: slim && !cellsOf(node) ? null : { ...grid, y: tops[index] } });
        });
        y += h + gap;
      }
    };
    addRows(this.slim, evenColumns(this.slim.length, width, style.tight ? NARROW : 200), true);
    const waiting = named ? replica.waiting.used : replica.waiting.slots.length;
    // A tight tray has its title beside the Pods instead of above them.
    const indent = style.tight ? measure(NOT_SCHEDULED, 12, 600) + PAD : 0;
    const trayGrid = this.grid(style, width - 2 * margin - indent, style.tight ? 4 : TRAY_TITLE, waiting);
    trayGrid.x += indent;
    const trayHeight = trayGrid.y + gridHeight(trayGrid, waiting, 1) + (style.tight ? 4 : PAD - 2);
    const tray = showTray ? { x: margin, y, w: width - 2 * margin, h: trayHeight } : null;
    if (tray) y += tray.h + gap;
    addRows(this.full, columns, false);

    const byNode = new Map(cards.map((card) => [card.node.slot, card]));
    const deleted = named ? this.content.deleted.filter((slot) => this.order.has(slot)) : [];
    const place = (slot: number): Rect | null => {
      const node = replica.state[slot] ? replica.node[slot] : replica.oldNode[slot];
      const card = byNode.get(node);
      let cell = named ? (this.order.get(slot) ?? -1) : replica.state[slot] ? replica.cell[slot] : -1;
      if (!named && card && replica.theirs[slot]) {
        const index = card.details.systemPods.indexOf(slot);
        cell = index < 0 ? -1 : card.node.own.slots.length + index;
      }
      if (cell < 0) return null;
      if (node === NO_NODE) return tray && cellAt(trayGrid, cell, tray);
      return card?.grid ? cellAt(card.grid, cell, card) : null;
    };
    const { zoom, statusSize, revisions } = this;
    const height = y - gap + margin;
    return {
      lod: style.lod,
      style,
      scale,
      zoom,
      statusSize,
      revisions,
      width,
      height,
      cards,
      byNode,
      tray,
      deleted,
      place,
    };
  }
}
