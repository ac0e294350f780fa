// One notebook's part of the dock: its board, and below it a terminal that opens on demand.

import { NotebookActions, type NotebookPanel } from "@jupyterlab/notebook";
import { BoxPanel, SplitPanel, Widget } from "@lumino/widgets";
import { PaneMarks } from "../../board/pane-marks";
import { _ } from "../../i18n";
import { courseMetadata } from "../notebook/notebooks";
import { SeparatorSplitPanel } from "../notebook/separator";
import { showShortcut } from "../notebook/shortcuts";
import { Connection } from "./connection";
import { WidgetSlot } from "./slot";
import { DockTabs } from "./tabs";

/** The pixels that the board needs to show its nodes above a readable inspector. */
const INSPECTING_HEIGHT = 570;

const CONTROL_KEYS: Record<string, string> = { Enter: "\r", Backspace: "\x7f" };

export class NotebookDock extends SeparatorSplitPanel {
  readonly connection: Connection;
  /** The board, and the tabs beside it. */
  readonly board: DockTabs;
  readonly terminal: WidgetSlot;
  /** Whether this notebook shows the dock at all. */
  enabled = false;
  /** Whether the dock opens only on request, because its board could show the cause of an incident. */
  staysClosed = false;
  private readonly lower = new BoxPanel({ spacing: 0 });
  private readonly toggle = document.createElement("button");
  private terminalOpen = false;
  private terminalUsed = false;
  /** What the user has typed between opening the terminal and its arrival. */
  private typed = "";
  /** The sizes to return to while the board has some of the terminal's height. */
  private usualSizes: number[] | null = null;

  constructor(notebook: NotebookPanel) {
    super("vertical", () => _("Size of the board"));
    this.connection = new Connection(notebook);
    this.board = new DockTabs(notebook, this.connection);
    this.terminal = new WidgetSlot(notebook, _("The terminal opens when the cluster has started."), () =>
      this.connection.renew("terminal"),
    );
    this.terminal.addClass("k8slab-dock-terminal");
    this.toggle.className = "k8slab-dock-toggle";
    this.toggle.textContent = _("Terminal");
    showShortcut(this.toggle, "terminal");
    this.toggle.addEventListener("click", () => {
      this.showTerminal(!this.terminalOpen);
      this.focusTerminal();
    });
    this.toggle.addEventListener("keydown", (event) => this.typeAhead(event));
    // On first use the terminal arrives later, and takes the keyboard unless the user has moved on.
    this.lower.node.addEventListener(
      "k8slab-ready",
      () => document.activeElement === this.toggle && this.focusTerminal(),
    );
    this.node.addEventListener("k8slab-inspect", (event) =>
      (event as CustomEvent<boolean>).detail ? this.shrinkTerminal() : this.restoreTerminal(),
    );
    for (const type of ["click", "keydown"])
      this.terminal.node.addEventListener(type, () => this.restoreTerminal(), true);
    this.handleMoved.connect(() => {
      this.usualSizes = null;
    });
    this.lower.addWidget(new Widget({ node: this.toggle }));
    this.addWidget(this.lower);
    BoxPanel.setStretch(this.terminal, 1);
    SplitPanel.setStretch(this.board, 1);
    this.takeBack();
    this.connection.changed.connect(this.refresh, this);
    const panes = [this.board.pane("browser"), this.terminal.node];
    const marks = new PaneMarks(this.board.pane("board"), panes, (moment) => this.connection.fork(moment.time()));
    this.connection.changed.connect((_sender, { board, branch = "", canFork = false }) => {
      if (board) marks.update(branch, canFork);
      else marks.clear();
    }, this);
    // A question's walkthrough ends with its step.
    notebook.node.addEventListener("k8slab-step", () =>
      this.board.pane("board").querySelector<HTMLElement>(".is-stepping .k8slab-close-steps")?.click(),
    );
    // A lesson's text describes the board as it is after each cell.
    NotebookActions.executionScheduled.connect((_sender, run) => {
      const { lesson, exercise } = courseMetadata(notebook);
      if (run.notebook !== notebook.content || !lesson) return;
      marks.showPresent();
      if (!exercise && this.board.pane("chaos").offsetParent) this.board.select("board");
    }, this);
  }

  /** Hand the board and the terminal to another layout, such as the workbench, until `takeBack` is called. */
  lend(): { board: DockTabs; terminal: WidgetSlot } {
    this.terminalUsed = true;
    this.terminal.show();
    this.connection.open();
    this.refresh();
    return { board: this.board, terminal: this.terminal };
  }

  /** Put the board and the terminal into the dock. */
  takeBack(): void {
    this.insertWidget(0, this.board);
    this.lower.addWidget(this.terminal);
    this.showTerminal(this.terminalOpen);
  }

  /** Give up the terminal and its button for good, so that the board has the whole dock. Returns their widget. */
  releaseTerminal(): Widget {
    this.lower.parent = null;
    return this.lower;
  }

  /** Whether another layout has the board and the terminal. */
  get isLent(): boolean {
    return this.board.parent !== this;
  }

  /** Open or close the terminal. Its shell keeps running while it is closed. */
  showTerminal(open: boolean): void {
    this.terminalOpen = open;
    this.usualSizes = null;
    this.terminalUsed ||= open;
    this.toggle.setAttribute("aria-expanded", String(open));
    this.terminal.setHidden(!open);
    this.handles[0]?.classList.toggle("k8slab-fixed", !open);
    if (this.lower.parent === this) this.setRelativeSizes(open ? [0.58, 0.42] : [1, 0]);
    // An open terminal widens the dock, and Jupyter Notebook's side panel does not pass that on by itself.
    for (let outer = this.parent; outer; outer = outer.parent) outer.fit();
    this.refresh();
  }

  /** Give the inspector or a walkthrough more height, until it closes or the learner returns to the terminal. */
  private shrinkTerminal(): void {
    if (!this.terminalOpen || this.lower.parent !== this || this.board.node.offsetHeight >= INSPECTING_HEIGHT) return;
    this.usualSizes ??= this.relativeSizes();
    const share = Math.min(1, INSPECTING_HEIGHT / this.node.offsetHeight);
    this.setRelativeSizes([share, 1 - share]);
  }

  private restoreTerminal(): void {
    if (this.usualSizes && !this.isLent) this.setRelativeSizes(this.usualSizes);
    this.usualSizes = null;
  }

  /** Open the terminal and give it the keyboard. Its button keeps what is typed until it has arrived. */
  goToTerminal(): void {
    this.toggle.focus();
    if (!this.terminalOpen) this.showTerminal(true);
    this.focusTerminal();
  }

  /** Give the terminal the keyboard. A hidden terminal cannot take it. */
  focusTerminal(): void {
    this.terminal.node
      .querySelector(".k8slab-terminal")
      ?.dispatchEvent(new CustomEvent("k8slab-focus", { detail: this.typed }));
    if (document.activeElement !== this.toggle) this.typed = "";
  }

  /** Keep a key for the terminal. Space and Enter still press the button, unless they are a part of a command. */
  private typeAhead(event: KeyboardEvent): void {
    const text = event.key.length === 1 ? event.key : CONTROL_KEYS[event.key];
    if (!this.terminalOpen || !text || !(this.typed + text).trim() || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    event.stopPropagation();
    this.typed += text;
    this.focusTerminal();
  }

  private refresh(): void {
    if (!this.terminalUsed) return;
    this.connection.request("terminal");
    this.terminal.display(this.connection.models.terminal);
  }
}
