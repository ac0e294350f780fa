// Opens the project's files beside a milestone's brief: above the docked board, or in a narrow window below their links.

import type { JupyterFrontEndPlugin } from "@jupyterlab/application";
import type { Cell } from "@jupyterlab/cells";
import { IEditorLanguageRegistry } from "@jupyterlab/codemirror";
import { PathExt } from "@jupyterlab/coreutils";
import { INotebookTracker, NotebookActions, type NotebookPanel } from "@jupyterlab/notebook";
import type { Contents } from "@jupyterlab/services";
import { BoxPanel, Widget } from "@lumino/widgets";
import { addStyle } from "../../bundles";
import { _ } from "../../i18n";
import { button, element } from "../../terminal/dom";
import { type Dock, IDock } from "../dock/dock";
import { forEachNotebook, outputsOf } from "../notebook/notebooks";
import { FileEditor } from "./editor";
import css from "./style.css";

const PROJECT_FILE = /(^|\/)shop\/[^/]+\.(ya?ml|json)$/;
/** The links that `k8slab/course/project/views.py` writes. */
const LINKS = ".k8slab-files a";
/** The editor gets this many times as much of the dock's spare height as the board. */
const STRETCH = 5;

/** Return the links to files in a cell's outputs. */
function linksIn(cell: Cell): HTMLElement[] {
  const pages = outputsOf(cell).map(({ data }) => String(data["text/html"]));
  const html = pages.find((one) => one.includes("k8slab-files"));
  return html ? [...new DOMParser().parseFromString(html, "text/html").querySelectorAll<HTMLElement>(LINKS)] : [];
}

class FilePane {
  private pane?: Widget;
  private editor?: FileEditor;

  constructor(
    private readonly panel: NotebookPanel,
    private readonly contents: Contents.IManager,
    private readonly dock: Dock,
    private readonly languages: IEditorLanguageRegistry,
  ) {
    panel.node.addEventListener("click", (event) => this.onClick(event), true);
    panel.disposed.connect(() => this.close());
    NotebookActions.executed.connect(
      (_sender, { notebook, cell }) => notebook === panel.content && this.onRun(cell),
      panel,
    );
  }

  private pathOf({ title }: HTMLElement): string {
    return PathExt.join(PathExt.dirname(this.panel.context.path), title);
  }

  private onClick(event: MouseEvent): void {
    const link = (event.target as Element).closest<HTMLElement>(LINKS);
    const cell = this.panel.content.widgets.find(({ node }) => node.contains(link));
    if (!link || !cell || event.ctrlKey || event.metaKey || !PROJECT_FILE.test(this.pathOf(link))) return;
    event.preventDefault();
    event.stopPropagation();
    void this.open(cell, this.pathOf(link), true);
  }

  private onRun(cell: Cell): void {
    const first = linksIn(cell).find((link) => link.matches(".is-first"));
    // The focus stays in the notebook, so that Shift+Enter goes on to the next cell.
    if (first && PROJECT_FILE.test(this.pathOf(first))) void this.open(cell, this.pathOf(first), false);
    else this.editor?.reload();
  }

  /** Open a file, with a tab for each file that the cell lists. */
  private async open(cell: Cell, path: string, takesFocus: boolean): Promise<void> {
    const language = await this.languages.getLanguage("text/x-yaml").catch(() => null);
    if (this.panel.isDisposed) return;
    this.close();
    const paths = linksIn(cell).map((link) => this.pathOf(link));
    const tab = (one: string) =>
      button(PathExt.basename(one), () => this.open(cell, one, true), { "aria-pressed": String(one === path) });
    const tabs = paths.filter((one) => PROJECT_FILE.test(one)).map(tab);
    const leave = () => {
      this.close();
      this.panel.activate();
    };
    const bar = element(
      "div",
      { class: "k8slab-file-tabs", role: "group", "aria-label": _("Your files") },
      element("div", {}, ...tabs),
      button("×", leave, { title: _("Close the editor"), "aria-label": _("Close the editor") }),
    );
    this.editor = new FileEditor(this.contents, path, language?.support ?? []);
    this.pane = new Widget({ node: element("div", { class: "k8slab-file-pane" }, bar, this.editor.node) });
    const docked = this.dock.of(this.panel);
    if (this.dock.fits && docked.enabled) {
      BoxPanel.setStretch(this.pane, STRETCH);
      docked.board.insertWidget(0, this.pane);
      if (!this.dock.isVisible) this.dock.open();
    } else {
      cell.node.querySelector(".k8slab-files")?.after(this.pane.node);
      this.pane.node.scrollIntoView({ block: "nearest" });
    }
    if (takesFocus) this.editor.focus();
  }

  private close(): void {
    this.editor?.dispose();
    this.pane?.dispose();
    this.pane?.node.remove();
    this.editor = this.pane = undefined;
  }
}

export const projectEditorPlugin: JupyterFrontEndPlugin<void> = {
  id: "k8slab:project-editor",
  description: "Edits the project's files beside a milestone's notebook.",
  autoStart: true,
  requires: [INotebookTracker, IDock, IEditorLanguageRegistry],
  activate(app, tracker: INotebookTracker, dock: Dock, languages: IEditorLanguageRegistry) {
    addStyle(css);
    forEachNotebook(tracker, (panel) => new FilePane(panel, app.serviceManager.contents, dock, languages));
  },
};
