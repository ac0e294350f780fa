// The layout of the workbench: its panes side by side, stacked, or one at a time in a small window.

import { MessageLoop } from "@lumino/messaging";
import { SplitPanel, type Widget } from "@lumino/widgets";
import { _, N_ } from "../../i18n";
import { button, element } from "../../terminal/dom";
import { SeparatorSplitPanel } from "../notebook/separator";
import { showShortcut } from "../notebook/shortcuts";

/** In a narrower panel the panes are stacked. */
const SIDE_BY_SIDE_PIXELS = 900;
/** In a lower panel stacked panes would be too small, so only one is shown. */
const STACKED_PIXELS = 520;
/** The shares of the task, the middle column and the board. On a laptop the editor and the terminal get 80 columns. */
const SHARES = [0.235, 0.505, 0.26];
const STACKED_SHARES = [0.36, 0.36, 0.28];
/** The editor's share of the middle column, before and after the terminal's first command. */
const EDITOR_SHARE = { emptyTerminal: 0.79, usedTerminal: 0.58 };

export type PaneName = "task" | "editor" | "terminal" | "board";
const LABELS: Record<PaneName, string> = {
  task: N_("Task"),
  editor: N_("Editor"),
  terminal: N_("Terminal"),
  board: N_("Board"),
};

export class Panes extends SeparatorSplitPanel {
  /** The buttons that select the pane in a small window. */
  readonly tabs = element("div", { class: "k8slab-pane-tabs", role: "group", "aria-label": _("Panes"), hidden: "" });
  /** The checkboxes that hide the task and the board, which makes room for wide output in the terminal. */
  readonly toggles = element("div", { class: "k8slab-pane-toggles" });
  /** Whether the task fills the workbench, as the start page of an exam does. */
  isTaskOnly = false;
  private readonly middle = new SeparatorSplitPanel("vertical", () => _("Size of the editor"));
  private readonly buttons = new Map<PaneName, HTMLElement>();
  private readonly boxes = new Map<PaneName, HTMLInputElement>();
  private current: PaneName;
  private showsOne = false;
  private wasMoved = false;
  private editorShare = EDITOR_SHARE.emptyTerminal;

  /** `chosen` is called when the learner has selected a pane, or has shown or hidden one beside the terminal. */
  constructor(
    private readonly panes: Map<PaneName, Widget>,
    private readonly chosen: (name: PaneName) => void,
  ) {
    super("horizontal", (pane) => {
      if (pane === panes.get("task")) return _("Size of the task");
      return panes.has("editor") ? _("Size of the editor and the terminal") : _("Size of the terminal");
    });
    this.current = panes.has("task") ? "task" : "terminal";
    for (const [name, pane] of panes) {
      const isInMiddle = name === "editor" || name === "terminal";
      if (isInMiddle) this.middle.addWidget(pane);
      else this.addToggle(name);
      this.addWidget(isInMiddle ? this.middle : pane);
      this.addTab(name);
    }
    SplitPanel.setStretch(this.middle, 1);
    this.handleMoved.connect(() => {
      this.wasMoved = true;
    });
    if (panes.has("editor")) this.watchTerminal();
  }

  /** Show a pane, unless the task fills the workbench. Returns whether it is shown. */
  reveal(name: PaneName): boolean {
    const [pane, box] = [this.panes.get(name), this.boxes.get(name)];
    if (!pane || (this.isTaskOnly && name !== "task")) return false;
    this.current = name;
    if (box && !this.showsOne) box.checked = true;
    if (!pane.isHidden) return true;
    this.arrange();
    // The terminal cannot take the focus before it has a size, and Lumino would lay it out only in the next frame.
    MessageLoop.flush();
    return true;
  }

  /** Show the panes that the page of an incident or an exam asks for. */
  showPage(isTaskOnly: boolean, hasBoard: boolean): void {
    for (const [name, box] of this.boxes) box.checked = name === "task" || hasBoard;
    this.showTaskOnly(isTaskOnly);
  }

  /** Let the task fill the workbench, or bring back the panes that the learner has chosen. */
  showTaskOnly(isTaskOnly: boolean): void {
    this.isTaskOnly = isTaskOnly;
    this.current = "task";
    this.arrange();
  }

  /** Choose the layout for the workbench's size. */
  adapt(width: number, height: number): void {
    const isNarrow = width < SIDE_BY_SIDE_PIXELS;
    const orientation = isNarrow ? "vertical" : "horizontal";
    const showsOne = isNarrow && (height < STACKED_PIXELS || this.panes.has("editor"));
    if (this.wasMoved && orientation === this.orientation && showsOne === this.showsOne) return;
    // The pane in which the learner works stays in view when they zoom in.
    for (const [name, pane] of this.panes) if (pane.node.contains(document.activeElement)) this.current = name;
    this.orientation = orientation;
    this.showsOne = showsOne;
    this.arrange();
  }

  private arrange(): void {
    for (const [name, pane] of this.panes) {
      const isWanted = this.showsOne ? name === this.current : (this.boxes.get(name)?.checked ?? true);
      pane.setHidden(this.isTaskOnly ? name !== "task" : !isWanted);
      this.buttons.get(name)?.setAttribute("aria-pressed", String(name === this.current));
    }
    this.middle.setHidden(this.middle.widgets.every((pane) => pane.isHidden));
    this.tabs.hidden = this.isTaskOnly || !this.showsOne;
    this.toggles.hidden = this.isTaskOnly || this.showsOne;
    const shares = (this.orientation === "vertical" ? STACKED_SHARES : SHARES).slice(-this.widgets.length);
    this.setRelativeSizes(this.widgets.map((pane, index) => (pane.isHidden ? 0 : shares[index])));
    this.shareMiddle();
  }

  private shareMiddle(): void {
    if (this.panes.has("editor")) this.middle.setRelativeSizes([this.editorShare, 1 - this.editorShare]);
  }

  /** Give the terminal more room at its first command, unless the learner has moved the separator. */
  private watchTerminal(): void {
    const ending = new AbortController();
    const onKey = ({ key, target }: KeyboardEvent) => {
      if (key !== "Enter" || !(target as Element).closest(".k8slab-terminal-panes")) return;
      ending.abort();
      this.editorShare = EDITOR_SHARE.usedTerminal;
      this.shareMiddle();
    };
    this.middle.node.addEventListener("keydown", onKey, { capture: true, signal: ending.signal });
    this.middle.handleMoved.connect(() => {
      ending.abort();
      this.editorShare = this.middle.relativeSizes()[0];
    });
  }

  private addTab(name: PaneName): void {
    const tab = button(_(LABELS[name]), () => this.reveal(name) && this.chosen(name));
    if (name !== "editor") showShortcut(tab, name);
    this.buttons.set(name, tab);
    this.tabs.append(tab);
  }

  private addToggle(name: "task" | "board"): void {
    const box = element("input", { type: "checkbox", checked: "" });
    box.addEventListener("change", () => {
      this.arrange();
      this.chosen("terminal");
    });
    const label = element("label", {}, box, _(LABELS[name]));
    showShortcut(label, name);
    this.boxes.set(name, box);
    this.toggles.append(label);
  }
}
