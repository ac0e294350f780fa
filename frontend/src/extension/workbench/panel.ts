// The workbench: task, terminal and board side by side. It takes the place of the cells inside a notebook's panel,
// because Jupyter Notebook, which the browser site uses, has room for only one main widget.

import type { Cell, ICodeCellModel } from "@jupyterlab/cells";
import type { IEditorLanguageRegistry } from "@jupyterlab/codemirror";
import { PathExt } from "@jupyterlab/coreutils";
import type { NotebookPanel } from "@jupyterlab/notebook";
import type { Kernel } from "@jupyterlab/services";
import { BoxPanel, SplitPanel, Widget } from "@lumino/widgets";
import { _ } from "../../i18n";
import { button, element } from "../../terminal/dom";
import type { NotebookDock } from "../dock/notebook-dock";
import { clearRecorded } from "../dock/recorded";
import { handInButton } from "../hub/hand-in";
import { hasVariable } from "../notebook/kernel-variables";
import { courseMetadata } from "../notebook/notebooks";
import { type Area, onShortcut, showShortcut } from "../notebook/shortcuts";
import { isTemporary } from "../site/temporary-storage";
import { cellsToReplay, hiddenCells, type Part, partsOf, setSkipped } from "./cells";
import { confirmed, type Exits, PracticeView } from "./practice-view";
import { TaskPane } from "./task";

/** In a narrower panel the three panes are stacked. */
const SIDE_BY_SIDE_PIXELS = 900;
/** The shares of task, terminal and board. On a laptop they give the terminal 80 columns. */
const SHARES = [0.245, 0.48, 0.275];
const STACKED_SHARES = [0.36, 0.36, 0.28];

export class Workbench extends BoxPanel {
  private readonly parts: Part[];
  private readonly task: TaskPane;
  private readonly terminal: Widget;
  private readonly panes = new SplitPanel({ spacing: 1 });
  private readonly status = element("span", { class: "k8slab-workbench-status", role: "status" });
  private readonly toggles = new Map<Widget, HTMLInputElement>();
  private readonly restart = button(_("Start again"), () => this.startAgain());
  /** The layout that the panel of an incident or an exam last asked for. */
  private layoutAsked = "";
  private isSetUp = false;
  private restarted = false;
  private wasDragged = false;

  constructor(
    private readonly panel: NotebookPanel,
    private readonly dock: NotebookDock,
    languages: IEditorLanguageRegistry,
    leave: () => void,
    exits: Exits,
  ) {
    super({ spacing: 0 });
    this.addClass("k8slab-workbench");
    this.parts = partsOf(panel);
    this.task = new TaskPane(
      panel,
      this.parts,
      languages,
      () => this.afterRun(),
      (change) => this.startAgain(change),
    );
    const { board, terminal } = dock.lend();
    this.terminal = terminal;
    const isPractice = courseMetadata(panel).practice;
    const practice = isPractice ? new PracticeView(panel, dock.connection, exits, () => this.resume()) : null;
    if (practice) {
      this.task.addWidget(practice);
      dock.connection.practiceChanged.connect(this.onPractice, this);
    }
    const hasTask = isPractice || this.parts.some(({ role }) => role !== "setup");
    for (const pane of [this.task, terminal, board]) this.panes.addWidget(pane);
    dock.connection.tabRequested.connect(() => board.isHidden && this.toggles.get(board)?.click(), this);
    SplitPanel.setStretch(terminal, 1);
    this.task.setHidden(!hasTask);
    const bar = element(
      "div",
      { class: "k8slab-workbench-bar" },
      button(_("← Back to the notebook"), leave),
      this.status,
      ...(hasTask ? [this.toggle(_("Task"), this.task, "task")] : []),
      this.toggle(_("Board"), board, "board"),
      this.restart,
      ...(practice ? [practice.toolbar] : []),
      ...(isTemporary() ? [] : [button(_("Save"), () => panel.context.save())]),
      button(_("Download notebook"), () => this.download(), { title: _("Download the notebook to hand in") }),
      ...handInButton(panel),
    );
    this.addWidget(new Widget({ node: bar }));
    this.addWidget(this.panes);
    BoxPanel.setStretch(this.panes, 1);
    this.panes.handleMoved.connect(() => {
      this.wasDragged = true;
    });
    onShortcut(panel.node, (area) => this.goTo(area));
    this.node.addEventListener("k8slab-ready", () => this.afterStart());
    panel.sessionContext.statusChanged.connect(this.onKernelStatus, this);
    panel.context.saveState.connect(this.onSaveState, this);
    if (isPractice) this.onPractice();
  }

  /** Create the lab, unless the kernel already has one. */
  async start(): Promise<void> {
    this.task.enabled = this.isSetUp = false;
    this.status.removeAttribute("aria-live");
    this.status.textContent = _("Starting the cluster…");
    await this.panel.sessionContext.ready;
    const kernel = this.panel.sessionContext.session?.kernel;
    if (!kernel) {
      this.status.textContent = _("This notebook has no kernel. Go back to the notebook and select one.");
      return;
    }
    await this.setUp(!(await hasVariable(this.panel, "lab")));
  }

  protected override onResize(): void {
    const width = this.node.clientWidth;
    const orientation = width < SIDE_BY_SIDE_PIXELS ? "vertical" : "horizontal";
    if (!width || (this.wasDragged && orientation === this.panes.orientation)) return;
    this.panes.orientation = orientation;
    this.arrange();
  }

  protected override onAfterShow(): void {
    requestAnimationFrame(() => this.focusTerminal());
  }

  private arrange(): void {
    const shares = this.panes.orientation === "vertical" ? STACKED_SHARES : SHARES;
    this.panes.setRelativeSizes(this.panes.widgets.map((pane, index) => (pane.isHidden ? 0 : shares[index])));
  }

  /** Return a checkbox that shows or hides a pane, which makes room for wide output in the terminal. */
  private toggle(name: string, pane: Widget, area: Area): HTMLElement {
    const box = element("input", { type: "checkbox", checked: "" });
    this.toggles.set(pane, box);
    box.addEventListener("change", () => {
      pane.setHidden(!box.checked);
      this.arrange();
      this.tellTerminal("k8slab-focus");
    });
    const label = element("label", {}, box, name);
    showShortcut(label, area);
    return label;
  }

  /** Move the focus for a shortcut, and show the pane if the learner may. */
  private goTo(area: Area): boolean {
    if (!this.isVisible) return false;
    const pane = { task: this.task, terminal: this.terminal, board: this.dock.board }[area];
    if (pane.isHidden) this.toggles.get(pane)?.click();
    if (pane.isHidden) return true;
    if (area === "task") this.task.node.focus();
    else if (area === "board") this.dock.board.focusBoard();
    else this.tellTerminal("k8slab-focus");
    return true;
  }

  /** Show the panes that the page of an incident or an exam needs. The learner's own choice lasts until that changes. */
  private onPractice(): void {
    const { wide, board, toolbar } = this.dock.connection.practice ?? { wide: true, board: false, toolbar: [] };
    this.restart.hidden = toolbar !== null;
    if (this.layoutAsked === `${wide} ${board}`) return;
    this.layoutAsked = `${wide} ${board}`;
    this.toggleClass("is-wide", wide);
    this.terminal.setHidden(wide);
    for (const [pane, box] of this.toggles) {
      box.checked = pane === this.task || (board && !wide);
      box.disabled = wide;
      pane.setHidden(!box.checked);
    }
    this.arrange();
  }

  /** Let lab time run and give the terminal the keyboard, after the set-up or a click in the panel of a practice. */
  private resume(): void {
    if (this.terminal.isHidden) return;
    this.tellTerminal("k8slab-use");
    this.tellTerminal("k8slab-focus");
  }

  private async setUp(needsLab: boolean): Promise<void> {
    if (this.isDisposed) return;
    const roleOf = (cell: Cell) => this.parts.find((part) => part.cell === cell)?.role;
    const cells = cellsToReplay(this.panel).filter((cell) => needsLab || roleOf(cell) === "task");
    if (needsLab) this.task.reset();
    // Keys and clicks during the replay would land between the recorded actions.
    this.terminal.node.inert = this.task.node.inert = true;
    let hasFailed = false;
    for (const cell of cells) {
      hasFailed = !(await this.task.runCell(cell)) && roleOf(cell) === "setup";
      if (hasFailed || this.isDisposed) break;
    }
    this.terminal.node.inert = this.task.node.inert = false;
    this.status.removeAttribute("aria-live");
    this.status.textContent = hasFailed ? _("The set-up failed. Go back to the notebook to see the error.") : "";
    this.task.enabled = this.isSetUp = !hasFailed;
    this.afterStart();
  }

  private afterStart(): void {
    if (!this.dock.connection.practice) this.focusTerminal();
    else if (!this.terminal.node.inert) this.resume();
  }

  private onKernelStatus(_sender: unknown, status: Kernel.Status): void {
    if (status === "restarting" || status === "autorestarting") this.restarted = true;
    else if (status === "idle" && this.restarted) {
      this.restarted = false;
      void this.start();
    }
  }

  /** Ask, and then discard the cluster. `change` alters the set-up before it runs again. */
  private async startAgain(change?: () => void): Promise<void> {
    const lost = _("You get a new cluster. Everything that you did in the terminal and on the board is discarded.");
    // An exam loses nothing when the login changes, because the notebook keeps one cell for each login's attempt.
    const isExam = Boolean(this.dock.connection.practice?.toolbar);
    if (!isExam && !(await confirmed(_("Start again"), lost))) return;
    this.task.enabled = false;
    // Running code ends the current recording, which would otherwise be stored again after it has been deleted.
    await this.panel.sessionContext.session?.kernel?.requestExecute({ code: "pass", store_history: false }).done;
    clearRecorded(this.panel);
    change?.();
    for (const cell of this.panel.content.widgets) (cell.model as Partial<ICodeCellModel>).clearExecution?.();
    await this.setUp(true);
  }

  private tellTerminal(event: string): void {
    this.terminal.node.querySelector(".k8slab-terminal")?.dispatchEvent(new Event(event));
  }

  private focusTerminal(): void {
    if (this.isVisible && !this.task.node.contains(document.activeElement)) this.tellTerminal("k8slab-focus");
  }

  /** Restart the clock, which stopped because a cell ran. */
  private afterRun(): void {
    // Later actions are recorded below the cell that has just run. Grading must not run hidden cells before them.
    for (const cell of hiddenCells(this.panel)) setSkipped(cell, cell.model.executionCount === null);
    this.tellTerminal("k8slab-use");
  }

  private onSaveState(_sender: unknown, state: string): void {
    if (!this.isSetUp || state === "started") return;
    const time = new Date().toLocaleTimeString([], { timeStyle: "short" });
    const isSaved = state === "completed" && !isTemporary();
    // The notebook is saved every few seconds, so only a failure is announced.
    this.status.setAttribute("aria-live", isSaved ? "off" : "polite");
    if (!isSaved && this.status.textContent === _("Not saved")) return;
    this.status.textContent = isSaved ? _("Saved at {time}", { time }) : _("Not saved");
  }

  private async download(): Promise<void> {
    const { context } = this.panel;
    // The download must work even if the notebook cannot be saved. JupyterLab reports that error itself.
    await context.save().catch(() => {});
    const href = URL.createObjectURL(new Blob([context.model.toString()], { type: "application/x-ipynb+json" }));
    element("a", { href, download: PathExt.basename(context.path) }).click();
    setTimeout(() => URL.revokeObjectURL(href), 60_000);
  }
}
