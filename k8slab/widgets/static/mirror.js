// The same board as a grid of elements that nobody sees: for the keyboard and for people who hear pages.

import { resourceTexts } from "../../../frontend/src/board/usage";
import { _ } from "../../../frontend/src/i18n";
import { CORDONED, POWERED_OFF, READY } from "./replica.js";

const MAX_ROWS = 200;
const MAX_PODS = 60;
const MANY = 3000; // of more Pods, only those beside the keyboard's place are in the grid

export function nodeText(node) {
  const state = node.state === READY ? "Ready" : "NotReady";
  const more = [
    node.flags & CORDONED ? _("cordoned") : "",
    node.flags & POWERED_OFF ? _("powered off") : "",
    node.taints ? _("taints {taints}", { taints: node.taints }) : "",
  ].filter(Boolean);
  return [_("Node {name}", { name: node.name }), state, ...more, _("{n} Pods", { n: node.count }), ...resourceTexts(node)].join(", ");
}

export function podText(replica, slot) {
  const state = LOOK.states[replica.state[slot]].name;
  const reason = replica.reasonOf(slot);
  const word = reason && reason !== state ? `${state}, ${reason}` : state;
  const overload = replica.overloaded.has(slot) ? [_("overloaded: requests queue or are dropped")] : [];
  return [`Pod ${replica.names[slot]}`, _("namespace {name}", { name: replica.spaceOf(slot) }), word, ...overload, ...(replica.revisions[slot] || "").split(" ").slice(1)].join(", ");
}

// A grid with one row a node: first the node, then its Pods; arrow keys move, one cell is in the tab order.
export class Mirror {
  constructor(replica, onFocus) {
    this.replica = replica;
    this.onFocus = onFocus;
    this.page = 0;
    this.at = { row: 0, column: 0 };
    this.rows = [];
    this.element = document.createElement("div");
    this.element.className = "k8slab-mirror";
    this.element.setAttribute("role", "grid");
    this.element.setAttribute("aria-label", _("Nodes and their Pods. Left and Right move between nodes, Down moves to a node's Pods, Enter shows details, and question mark lists the shortcuts."));
    this.element.addEventListener("focusin", (event) => this.focused(event.target));
  }

  update() {
    const rows = this.model();
    this.element.setAttribute("aria-rowcount", String(this.replica.list().length + 1));
    rows.forEach((cells, index) => this.updateRow(index, cells));
    while (this.rows.length > rows.length) this.rows.pop().element.remove();
    this.clamp();
    this.rove();
  }

  model() {
    const { replica } = this;
    const nodes = replica.list();
    if (this.page * MAX_ROWS >= nodes.length) this.page = 0;
    this.sparse = replica.pods > MANY;
    this.filled = this.at.row;
    const row = (head, pods, index) => {
      const listed = this.sparse && index !== this.filled ? [] : pods().slice(0, MAX_PODS);
      return [head, ...listed.map((slot) => ({ kind: "pod", slot, text: podText(replica, slot) }))];
    };
    const waiting = replica.waiting.slots.filter((slot) => slot >= 0);
    const head = { kind: "strip", slot: -1, text: _("Not scheduled: {n} Pods", { n: waiting.length }) };
    const part = nodes.slice(this.page * MAX_ROWS, (this.page + 1) * MAX_ROWS);
    return [
      row(head, () => waiting, 0),
      ...part.map((node, index) => row({ kind: "node", slot: node.slot, text: nodeText(node) }, () => replica.podsOf(node), index + 1)),
    ];
  }

  updateRow(index, cells) {
    let row = this.rows[index];
    if (!row) {
      row = { element: document.createElement("div"), cells: [] };
      row.element.setAttribute("role", "row");
      this.element.appendChild(row.element);
      this.rows[index] = row;
    }
    cells.forEach((cell, column) => {
      let made = row.cells[column];
      if (!made) {
        made = { element: document.createElement("div") };
        made.element.setAttribute("role", column ? "gridcell" : "rowheader");
        made.element.tabIndex = -1;
        made.element.dataset.row = String(index);
        made.element.dataset.column = String(column);
        row.element.appendChild(made.element);
        row.cells[column] = made;
      }
      if (made.text !== cell.text) made.element.textContent = made.text = cell.text;
      made.thing = cell;
    });
    while (row.cells.length > cells.length) row.cells.pop().element.remove();
  }

  clamp() {
    this.at.row = Math.max(0, Math.min(this.at.row, this.rows.length - 1));
    const row = this.rows[this.at.row];
    this.at.column = row ? Math.max(0, Math.min(this.at.column, row.cells.length - 1)) : 0;
  }

  cell() {
    const row = this.rows[this.at.row];
    return row && row.cells[this.at.column];
  }

  // What has the focus, as {kind, slot}.
  thing() {
    const cell = this.cell();
    return cell && cell.thing.kind !== "strip" ? cell.thing : null;
  }

  rove() {
    if (this.open && this.open !== this.cell()) this.open.element.tabIndex = -1;
    this.open = this.cell();
    if (this.open) this.open.element.tabIndex = 0;
  }

  focused(element) {
    if (element.dataset.row === undefined) return;
    this.at = { row: Number(element.dataset.row), column: Number(element.dataset.column) };
    if (this.sparse && this.filled !== this.at.row) this.update();
    this.rove();
    this.onFocus(this.thing());
  }

  focus() {
    const cell = this.cell();
    if (cell) cell.element.focus({ preventScroll: true });
  }

  // Move the focus to a thing on the board, where it is on this page.
  goTo(thing) {
    if (this.sparse && thing.kind === "pod") {
      const node = this.replica.node[thing.slot];
      this.at = { row: Math.max(0, this.rows.findIndex(({ cells: [{ thing: head }] }) => head.kind === "node" && head.slot === node)), column: 0 };
      this.update();
    }
    for (let row = 0; row < this.rows.length; row++) {
      const column = this.rows[row].cells.findIndex((cell) => cell.thing.kind === thing.kind && cell.thing.slot === thing.slot);
      if (column >= 0) {
        this.at = { row, column };
        this.rove();
        this.focus();
        return true;
      }
    }
    return false;
  }

  // An arrow, Home, End or a page key; returns whether the key was one.
  key(name) {
    const { at } = this;
    if (name.startsWith("Arrow")) this.step(name);
    else if (name === "Home") at.column = 0;
    else if (name === "End") at.column = Infinity;
    else if (name === "PageDown") at.row += 10;
    else if (name === "PageUp") at.row -= 10;
    else return false;
    this.clamp();
    this.rove();
    this.focus();
    return true;
  }

  // As on the picture: nodes lie side by side, their Pods below each. From the last Pod it goes on to the next node.
  step(name) {
    const { at } = this;
    const last = this.rows[at.row].cells.length - 1;
    const forth = name === "ArrowRight" || name === "ArrowDown";
    if (name === "ArrowDown" && !at.column && last) at.column = 1;
    else if (at.column && (forth ? at.column < last : true)) at.column += forth ? 1 : -1;
    else {
      at.row += forth ? 1 : -1;
      at.column = 0;
      this.turn();
    }
  }

  // Past the last row begins the next page of very many nodes.
  turn() {
    const pages = Math.ceil(this.replica.list().length / MAX_ROWS);
    if (this.at.row >= this.rows.length && this.page + 1 < pages) {
      this.page += 1;
      this.at.row = 1;
      this.update();
    } else if (this.at.row < 0 && this.page > 0) {
      this.page -= 1;
      this.update();
      this.at.row = this.rows.length - 1;
    }
  }
}
