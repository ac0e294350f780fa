// One of the two boards of a fork comparison, with its name and its legend.

import type { AnyModel } from "@anywidget/types";
import { Legend } from "../../../k8slab/widgets/static/controls.js";
import { el } from "../../../k8slab/widgets/static/elements.js";
import { Session } from "../../../k8slab/widgets/static/session.js";
import { clockText } from "../../../k8slab/widgets/static/timeline.js";
import { Tip } from "../../../k8slab/widgets/static/tip.js";
import { Board } from "../board/board";
import type { ClusterNode } from "../board/types";
import { _ } from "../i18n";

/** The height in pixels that a board tries to stay within. */
const HEIGHT = 380;

type Listener = (message: { side?: number }, buffers: DataView[]) => void;

/** Return a read-only model that exchanges only one side's messages with the kernel. */
function sideModel(model: AnyModel, side: number, signal: AbortSignal) {
  return {
    // A comparison has no system Pods by default, so they are drawn if they are asked for.
    get: (trait: string) => model.get(trait === "unfolds_system" ? "system" : trait),
    set() {},
    save_changes() {},
    send: (message: object) => model.send({ ...message, side }),
    on(event: string, listener: Listener) {
      if (event !== "msg:custom") return;
      const receive: Listener = (message, buffers) => message.side === side && listener(message, buffers);
      model.on(event, receive);
      signal.addEventListener("abort", () => model.off(event, receive));
    },
  };
}

export class Side {
  readonly element: HTMLElement;
  readonly session: Session;
  readonly board: Board;
  private readonly legend = new Legend((node: ClusterNode) => this.board.focusOn({ kind: "node", slot: node.slot }));
  private readonly note: HTMLElement = el("span", {});

  constructor(model: AnyModel, index: number, root: HTMLElement, refresh: () => void, signal: AbortSignal) {
    this.session = new Session(sideModel(model, index, signal));
    this.session.views.add({ request: refresh, showLoss() {} });
    const picture: HTMLElement = el("div", { class: "k8slab-board" });
    const tip = new Tip(() => picture);
    this.board = new Board(this.session, { select() {}, tip: (text, event) => tip.show(text, event), refresh }, root);
    picture.append(this.board.head, this.board.element, tip.element);
    picture.addEventListener("keydown", (event) => this.board.mirror.key(event.key) && event.preventDefault());
    picture.addEventListener("focusout", () => this.board.focusOn(null));
    const name: string = model.get("names")[index];
    const heading = el("p", { class: "k8slab-side-name" }, el("b", {}, name), this.note);
    this.element = el("div", { role: "group", "aria-label": name }, heading, picture, this.legend.element);
    signal.addEventListener("abort", () => {
      this.session.close();
      this.board.close();
    });
  }

  /** Paint the lab at a lab time, or at the nearest time that it has. Return whether something still moves. */
  paint(now: number, time: number, still: boolean): boolean {
    const { timeline, replica } = this.session;
    timeline.seekTime(time);
    const shown = { time: clockText(timeline.time) };
    if (time > timeline.now) this.note.textContent = _("This lab has run only until {time}", shown);
    else this.note.textContent = time < timeline.start ? _("This history starts at {time}", shown) : "";
    this.legend.update(replica);
    const scene = { still, found: null, changes: { created: new Set<number>(), deleted: [] } };
    const moves = this.board.paint(now, { height: HEIGHT, fit: "grow", scales: [1], shared: false }, scene);
    this.legend.usage.showBars(this.board.hasMeters);
    this.legend.element.classList.toggle("has-blocks", this.board.hasSquares);
    return moves;
  }
}
