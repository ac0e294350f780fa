// The dock: a side panel with the live board of the notebook in front.

import type { JupyterFrontEnd, JupyterFrontEndPlugin } from "@jupyterlab/application";
import { INotebookTracker, type NotebookPanel } from "@jupyterlab/notebook";
import { LabIcon } from "@jupyterlab/ui-components";
import { Token } from "@lumino/coreutils";
import { MessageLoop } from "@lumino/messaging";
import { Signal } from "@lumino/signaling";
import { StackedPanel } from "@lumino/widgets";
import { announce } from "../../announce";
import { _ } from "../../i18n";
import { courseMetadata, forEachNotebook } from "../notebook/notebooks";
import { areaOf, GO_TO } from "../notebook/shortcuts";
import svgstr from "./dock.svg";
import { NotebookDock } from "./notebook-dock";
import { dockOutputs } from "./output";

/** In a narrower window the notebook would be too cramped beside the dock, so the board is shown inline. */
const WIDE_ENOUGH = "(min-width: 1000px)";
/** In a narrower window the file browser makes room for the dock. */
const ROOM_FOR_FILES = 1600;
/** The renderer with the lowest rank wins, and ipywidgets has -10. */
const BEFORE_WIDGETS = -20;

/** The class of a tab that has a board of its own, such as the sandbox. */
export const HAS_OWN_BOARD = "k8slab-has-own-board";

/** Methods that the shells of JupyterLab and Jupyter Notebook have, beyond the interface that they declare. */
interface SidePanels {
  collapseLeft?(): void;
  collapseRight?(): void;
}

export class Dock extends StackedPanel {
  /** Emitted when the dock is shown or hidden, or the window becomes too narrow for it. */
  readonly changed = new Signal<this, void>(this);
  private readonly docks = new Map<NotebookPanel, NotebookDock>();
  private readonly wide = window.matchMedia(WIDE_ENOUGH);
  private readonly shell: JupyterFrontEnd.IShell & SidePanels;
  /** Whether the dock was on show at the last update. A user who closes it keeps it closed until that changes. */
  private offered = false;

  constructor(
    private readonly app: JupyterFrontEnd,
    private readonly tracker: INotebookTracker,
  ) {
    super();
    this.shell = app.shell;
    this.id = "k8slab-dock";
    this.title.icon = new LabIcon({ name: "k8slab:dock", svgstr });
    this.title.caption = _("Cluster");
    this.node.setAttribute("role", "region");
    this.node.setAttribute("aria-label", _("Cluster"));
    this.wide.addEventListener("change", () => this.arrange());
    window.addEventListener("keydown", (event) => this.onKey(event), true);
    tracker.currentChanged.connect(() => this.arrange());
    this.shell.currentChanged?.connect(() => this.arrange());
  }

  /** Whether the window has room for the dock. */
  get fits(): boolean {
    return this.wide.matches;
  }

  /** The notebook that the dock belongs to. It keeps the dock while the user edits a file beside it. */
  private get front(): NotebookPanel | undefined {
    const current = this.shell.currentWidget;
    if (current?.isVisible && current.hasClass(HAS_OWN_BOARD)) return undefined;
    return [this.tracker.currentWidget, ...this.docks.keys()].find((one) => one?.isVisible) ?? undefined;
  }

  /** Return a notebook's part of the dock. */
  of(notebook: NotebookPanel): NotebookDock {
    let dock = this.docks.get(notebook);
    if (!dock) {
      dock = new NotebookDock(notebook);
      dock.hide();
      this.docks.set(notebook, dock);
      this.addWidget(dock);
      // A tab can come to the front without taking the keyboard focus, which the shell and the tracker follow.
      MessageLoop.installMessageHook(notebook, (_notebook, { type }) => {
        if (type === "after-show" || type === "after-hide") this.arrange();
        return true;
      });
      notebook.disposed.connect(() => {
        this.docks.get(notebook)?.dispose();
        this.docks.delete(notebook);
        this.arrange();
      });
    }
    return dock;
  }

  /** Show the dock whenever this notebook is in front. */
  enable(notebook: NotebookPanel): void {
    const dock = this.of(notebook);
    dock.enabled = true;
    dock.connection.open();
    this.arrange();
  }

  /** Open or close the dock to suit the tab in front. Call it after `NotebookDock.lend` and `takeBack`. */
  arrange(): void {
    // The saved layout would overwrite what is done before it is restored.
    void this.app.restored.then(() => {
      const active = this.front && this.docks.get(this.front);
      const offered = Boolean(active?.enabled && !active.isLent && this.fits);
      for (const dock of this.docks.values()) dock.setHidden(!offered || dock !== active);
      if (offered && !this.offered && active?.staysClosed) this.addToShell();
      else if (offered && !this.offered) this.open();
      else if (!offered && this.isVisible) this.shell.collapseRight?.();
      this.offered = offered;
      this.changed.emit();
    });
  }

  /** Close the file browser, unless the window is wide. */
  makeRoom(): void {
    if (window.innerWidth < ROOM_FOR_FILES) this.shell.collapseLeft?.();
  }

  /** Show the dock. */
  open(): void {
    this.addToShell();
    this.shell.activateById(this.id);
    this.front?.activate();
  }

  private addToShell(): void {
    if (this.parent) return;
    this.shell.add(this, "right", { rank: 0 });
    this.makeRoom();
  }

  /** Move the focus for a shortcut. Jupyter's key bindings would not do, because the widgets suppress them. */
  private onKey(event: KeyboardEvent): void {
    const area = areaOf(event);
    const notebook = area && this.front;
    if (!notebook || document.querySelector(".jp-Dialog, dialog:modal")) return;
    const dock = this.of(notebook);
    if (!dock.enabled && !dock.isLent) return;
    event.preventDefault();
    event.stopPropagation();
    // Orca may miss the new focus, for example if Ctrl is released first, which makes the digit one of its commands.
    announce({ task: _("Task"), terminal: _("Terminal"), board: _("Board") }[area]);
    if (!notebook.node.dispatchEvent(new CustomEvent(GO_TO, { detail: area, cancelable: true }))) return;
    if (area === "task") notebook.content.activeCell?.node.focus();
    else if (this.offered) {
      if (!this.isVisible) this.shell.activateById(this.id);
      // A panel that has just been shown is not laid out yet, and cannot take the focus.
      MessageLoop.flush();
      if (area === "board") dock.board.focusBoard();
      else dock.goToTerminal();
    }
  }

  protected override onAfterShow(): void {
    this.changed.emit();
  }

  protected override onAfterHide(): void {
    this.changed.emit();
  }
}

export const IDock = new Token<Dock>("k8slab:IDock", "The side panel with the live board and the terminal.");

export const dockPlugin: JupyterFrontEndPlugin<Dock> = {
  id: "k8slab:dock",
  description: "Shows the live board and the terminal beside the notebook in front.",
  autoStart: true,
  requires: [INotebookTracker],
  provides: IDock,
  activate(app, tracker: INotebookTracker) {
    const dock = new Dock(app, tracker);
    forEachNotebook(tracker, (notebook) => {
      notebook.content.rendermime.addFactory(dockOutputs(dock, notebook), BEFORE_WIDGETS);
      void notebook.context.ready.then(() => {
        const { lesson, exercise } = courseMetadata(notebook);
        if (lesson || exercise) dock.enable(notebook);
      });
    });
    return dock;
  },
};
