// The workbench: task, editor, terminal and board. It takes the place of the cells inside a notebook's panel,
// because Jupyter Notebook, which the browser site uses, has room for only one main widget.

import type { Cell, ICodeCellModel } from "@jupyterlab/cells";
import type { IEditorLanguageRegistry } from "@jupyterlab/codemirror";
import type { NotebookPanel } from "@jupyterlab/notebook";
import type { Kernel } from "@jupyterlab/services";
import { BoxPanel, type Widget } from "@lumino/widgets";
import { announceWhenRendered, sentences, spokenText } from "../../announce";
import { _ } from "../../i18n";
import { button, element } from "../../terminal/dom";
import type { NotebookDock } from "../dock/notebook-dock";
import { clearRecorded } from "../dock/recorded";
import { hasVariable } from "../notebook/kernel-variables";
import { courseMetadata } from "../notebook/notebooks";
import { allShortcutHints, onShortcut } from "../notebook/shortcuts";
import { isTemporary } from "../site/temporary-storage";
import { cellsToReplay, hiddenCells, type Part, partsOf, setSkipped } from "./cells";
import type { ExerciseBar } from "./exercise-bar";
import { type PaneName, Panes } from "./panes";
import { confirmed, type Exits, PracticeView } from "./practice-view";
import { TaskPane } from "./task";

export class Workbench extends BoxPanel {
  private readonly parts: Part[];
  private readonly task: TaskPane;
  private readonly terminal: Widget;
  private readonly panes: Panes;
  private readonly status = element("span", { class: "k8slab-workbench-status", role: "status" });
  private readonly restart = button(_("Start again"), () => this.startAgain());
  /** The layout that the panel of an incident or an exam last asked for. */
  private layoutAsked = "";
  private isSetUp = false;
  private restarted = false;

  constructor(
    private readonly panel: NotebookPanel,
    private readonly dock: NotebookDock,
    bar: ExerciseBar,
    languages: IEditorLanguageRegistry,
    leave: () => void,
    exits: Exits,
    reopen: (text: string) => void,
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
      () => this.goTo("editor"),
      reopen,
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
    const panes = new Map<PaneName, Widget>();
    if (hasTask) panes.set("task", this.task);
    else this.disposed.connect(() => this.task.dispose());
    if (!this.task.editors.isEmpty) panes.set("editor", this.task.editors);
    panes.set("terminal", terminal).set("board", board);
    this.panes = new Panes(panes, (name) => this.goTo(name));
    dock.connection.tabRequested.connect(() => this.panes.reveal("board"), this);
    bar.showForWorkbench(
      [this.status, this.panes.tabs],
      [
        this.panes.toggles,
        button(_("Show notebook"), leave),
        this.restart,
        ...(practice ? [practice.toolbar] : []),
        ...(isTemporary() ? [] : [button(_("Save"), () => panel.context.save())]),
      ],
    );
    this.addWidget(this.panes);
    BoxPanel.setStretch(this.panes, 1);
    onShortcut(panel.node, (area) => this.goTo(area));
    this.node.addEventListener("k8slab-ready", () => this.afterStart());
    panel.sessionContext.statusChanged.connect(this.onKernelStatus, this);
    panel.context.saveState.connect(this.onSaveState, this);
    if (isPractice) this.onPractice();
    else this.makeRoomForQuiz();
  }

  /** Create the lab, unless the kernel already has one. */
  async start(): Promise<void> {
    this.task.enabled = this.isSetUp = false;
    this.status.removeAttribute("aria-live");
    this.status.textContent = _("Starting the cluster…");
    await this.panel.sessionContext.ready;
    const kernel = this.panel.sessionContext.session?.kernel;
    if (!kernel) {
      this.status.textContent = _("This notebook has no kernel. Press Show notebook, and select one.");
      return;
    }
    await this.setUp(!(await hasVariable(this.panel, "lab")));
  }

  /** Open the editor of a text of the author's task, by its cell's ID. */
  editText(id: string): void {
    this.panes.reveal("task");
    this.task.editText(id);
  }

  protected override onResize(): void {
    const { clientWidth, clientHeight } = this.node;
    if (clientWidth) this.panes.adapt(clientWidth, clientHeight);
  }

  protected override onAfterShow(): void {
    requestAnimationFrame(() => this.focusTerminal());
  }

  /** Move the focus to a pane, and show it if the learner may. */
  private goTo(name: PaneName): boolean {
    if (!this.isVisible) return false;
    if (!this.panes.reveal(name)) return true;
    if (name === "task") this.task.node.focus();
    else if (name === "editor") this.task.editors.focusEditor();
    else if (name === "board") this.dock.board.focusBoard();
    else this.tellTerminal("k8slab-focus");
    return true;
  }

  /** Let the quiz below a passed check fill the workbench while it is open, because the task pane is too narrow. */
  private makeRoomForQuiz(): void {
    const { node } = this.task;
    const observer = new MutationObserver(() => {
      const offer = node.querySelector(".k8slab-quiz-offer.is-open");
      if (Boolean(offer) === this.panes.isTaskOnly) return;
      for (const part of node.children) part.classList.toggle("has-quiz", part.contains(offer));
      node.classList.toggle("shows-quiz", Boolean(offer));
      this.panes.showTaskOnly(Boolean(offer));
    });
    observer.observe(node, { childList: true, subtree: true });
    this.disposed.connect(() => observer.disconnect());
  }

  /** Show the panes that the page of an incident or an exam needs. The learner's own choice lasts until that changes. */
  private onPractice(): void {
    const { wide, board, toolbar } = this.dock.connection.practice ?? { wide: true, board: false, toolbar: [] };
    this.restart.hidden = toolbar !== null;
    if (this.layoutAsked === `${wide} ${board}`) return;
    this.layoutAsked = `${wide} ${board}`;
    this.toggleClass("is-wide", wide);
    this.panes.showPage(wide, board);
  }

  /** Let lab time run and give the terminal the keyboard, after the set-up or a click in the panel of a practice. */
  private resume(): void {
    if (this.panes.isTaskOnly) {
      this.enterPage();
      return;
    }
    this.tellTerminal("k8slab-use");
    // A button that was pressed with a key keeps the focus, because a new focus would interrupt the spoken verdict.
    if (!this.task.node.querySelector(":focus-visible")) this.tellTerminal("k8slab-focus");
  }

  /** Give the focus to a page without a terminal, such as the post-mortem, if the button that opened it is gone. */
  private enterPage(): void {
    if (document.activeElement !== document.body || !this.isVisible) return;
    const { node } = this.task;
    node.focus({ preventScroll: true });
    announceWhenRendered(node, () =>
      sentences(...[...node.querySelectorAll("h1, h2, [role=heading]")].slice(0, 1).map(spokenText)),
    );
  }

  private async setUp(needsLab: boolean): Promise<void> {
    if (this.isDisposed) return;
    const roleOf = (cell: Cell) => this.parts.find((part) => part.cell === cell)?.role;
    const cells = cellsToReplay(this.panel).filter((cell) => needsLab || roleOf(cell) === "task");
    if (needsLab) this.task.reset();
    // Keys and clicks during the replay would land between the recorded actions.
    this.setInert(true);
    let hasFailed = false;
    for (const cell of cells) {
      hasFailed = !(await this.task.runCell(cell)) && roleOf(cell) === "setup";
      if (hasFailed || this.isDisposed) break;
    }
    if (!hasFailed && !this.isDisposed && !this.task.editors.isEmpty) await this.task.applies.start();
    this.setInert(false);
    this.status.removeAttribute("aria-live");
    this.status.textContent = hasFailed ? _("The set-up failed. Press Show notebook to see the error.") : "";
    this.task.enabled = this.isSetUp = !hasFailed;
    this.afterStart();
    // The focus goes to the terminal, so a screen reader would not mention the task.
    if (!hasFailed && this.isVisible && !this.panes.isTaskOnly)
      announceWhenRendered(this.node, () => sentences(_("The cluster is ready."), allShortcutHints()));
  }

  private setInert(isInert: boolean): void {
    for (const pane of [this.terminal, this.task, this.task.editors]) pane.node.inert = isInert;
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
    const isInTask = [this.task, this.task.editors].some(({ node }) => node.contains(document.activeElement));
    if (this.isVisible && !isInTask) this.tellTerminal("k8slab-focus");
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
}
