// Saves a course notebook soon after each change, from one browser tab only.

import type { JupyterFrontEnd, JupyterFrontEndPlugin } from "@jupyterlab/application";
import { PageConfig } from "@jupyterlab/coreutils";
import { INotebookTracker, type NotebookPanel } from "@jupyterlab/notebook";
import { PromiseDelegate } from "@lumino/coreutils";
import { BoxLayout, Widget } from "@lumino/widgets";
import { _ } from "../../i18n";
import { button, element } from "../../terminal/dom";
import { saveProjectFile } from "../project/files";
import { courseMetadata, forEachNotebook, sitePage, whenMetadata } from "./notebooks";
import { TabLock } from "./tab-lock";

const SAVE_MILLISECONDS = 500;
/** JupyterLab reports each failed save in a dialog, so the next attempt waits longer. */
const RETRY_MILLISECONDS = 30_000;

type Context = NotebookPanel["context"];

/** The savers by document, because several views in one page can show the same document. */
const savers = new WeakMap<Context, Saver>();

class Saver {
  /** Resolves when this tab may write the notebook, and has its newest version. */
  readonly writable = new PromiseDelegate<void>();
  private readonly lock: TabLock;
  private isWriter = false;
  private isSaveDue = false;
  private savedCells = "";
  private queue = Promise.resolve();

  constructor(
    private readonly app: JupyterFrontEnd,
    private readonly panel: NotebookPanel,
  ) {
    const { context } = panel;
    const save = context.save.bind(context);
    // Saves must not overlap, or JupyterLab takes the first one for another program's change to the file.
    context.save = () => {
      this.queue = this.queue.catch(() => {}).then(() => (this.isWriter ? save() : undefined));
      return this.queue;
    };
    const name = () => `k8slab:${PageConfig.getBaseUrl()}${context.path}`;
    this.lock = new TabLock(name, () => this.reopen());
    context.pathChanged.connect(() => this.isWriter && this.lock.steal());
    context.disposed.connect(() => this.lock.release());
    void this.start();
  }

  /** Wait for the saves in progress, which fail if the notebook is closed, and save what has changed during them. */
  async finish(): Promise<void> {
    const [{ context }, cells] = [this.panel, this.cells()];
    if (this.isWriter && cells !== this.savedCells && context.contentsModel?.writable) await context.save();
    this.savedCells = cells;
    for (let awaited: unknown; awaited !== this.queue; ) {
      awaited = this.queue;
      await this.queue.catch(() => {});
    }
  }

  private async start(): Promise<void> {
    const { context } = this.panel;
    if (!(await this.lock.tryAcquire())) {
      const uncover = cover(this.panel, () => this.lock.steal());
      await this.lock.acquire();
      await context.revert();
      uncover();
    }
    this.isWriter = true;
    this.savedCells = this.cells();
    context.model.contentChanged.connect(() => this.saveAfter(SAVE_MILLISECONDS));
    this.writable.resolve();
  }

  /** Only changed cells cause a save. The kernel writes metadata into a notebook that is merely opened. */
  private cells(): string {
    return JSON.stringify(this.panel.context.model.sharedModel.cells.map((cell) => cell.toJSON()));
  }

  private saveAfter(milliseconds: number): void {
    if (this.isSaveDue) return;
    this.isSaveDue = true;
    setTimeout(() => this.saveChanges(), milliseconds);
  }

  private async saveChanges(): Promise<void> {
    const { context } = this.panel;
    if (context.isDisposed) return;
    const cells = this.cells();
    let delay = SAVE_MILLISECONDS;
    try {
      if (cells !== this.savedCells && context.contentsModel?.writable) await context.save();
      this.savedCells = cells;
    } catch {
      delay = RETRY_MILLISECONDS;
    }
    this.isSaveDue = false;
    if (context.isDisposed || this.cells() === this.savedCells) return;
    // JupyterLab clears this flag when a save ends, even if the notebook has changed meanwhile.
    context.model.dirty = true;
    this.saveAfter(delay);
  }

  /** Close the notebook, which another tab has taken over, and open it again to wait for that tab. */
  private async reopen(): Promise<void> {
    const { context, sessionContext } = this.panel;
    this.isWriter = context.model.dirty = false;
    // In the browser site each tab has its own kernel, whose state is now out of date.
    if (sitePage() && sitePage() !== "notebooks") await sessionContext.shutdown();
    await reopen(this.app, this.panel);
  }
}

/** Close all views of a notebook without saving it, and open it again. */
export async function reopen(app: JupyterFrontEnd, { context }: NotebookPanel): Promise<void> {
  const { path } = context;
  // Jupyter Notebook has one page for each document.
  if (sitePage() === "notebooks" || PageConfig.getOption("notebookPage") === "notebooks") return location.reload();
  for (const widget of [...app.shell.widgets("main")]) {
    if ((widget as NotebookPanel).context === context) widget.dispose();
  }
  await app.commands.execute("docmanager:open", { path });
}

/** Show a notice in place of a notebook. Returns the function that shows the notebook again. */
function cover(panel: NotebookPanel, takeOver: () => void): () => void {
  const node = element(
    "div",
    { class: "k8slab-other-tab", role: "alert" },
    element("h2", {}, _("This notebook is open in another tab")),
    element("p", {}, _("Only that tab saves your work. Close it, or continue here with everything that it has saved.")),
    button(_("Continue here"), takeOver, { class: "jp-mod-styled jp-mod-accept" }),
  );
  const notice = new Widget({ node });
  const parts = [panel.toolbar, panel.contentHeader, panel.content].filter((part) => !part.isHidden);
  for (const part of parts) part.hide();
  BoxLayout.setStretch(notice, 1);
  (panel.layout as BoxLayout).addWidget(notice);
  return () => {
    notice.dispose();
    for (const part of parts) part.show();
  };
}

/** Save a lesson, an exercise or a practice from now on. Resolves when this tab is the one that writes the notebook. */
export async function whenWritable(app: JupyterFrontEnd, panel: NotebookPanel): Promise<void> {
  const { lesson, exercise, review, practice } = courseMetadata(panel);
  if (!(lesson || exercise || review || practice)) return;
  const saver = savers.get(panel.context) ?? new Saver(app, panel);
  savers.set(panel.context, saver);
  await saver.writable.promise;
}

/** Save a notebook before it is closed, and tell whether that has worked. JupyterLab reports a failure itself. */
export async function save({ context }: NotebookPanel): Promise<boolean> {
  try {
    if (context.model.dirty) await context.save();
    await savers.get(context)?.finish();
  } catch {
    return false;
  }
  return !context.model.dirty;
}

export const savingPlugin: JupyterFrontEndPlugin<void> = {
  id: "k8slab:saving",
  description: "Saves course notebooks after each change, from one browser tab only.",
  autoStart: true,
  requires: [INotebookTracker],
  activate(app, tracker: INotebookTracker) {
    app.docRegistry.addWidgetExtension("Editor", { createNew: (_editor, context) => saveProjectFile(app, context) });
    forEachNotebook(tracker, (panel) => {
      const start = () => whenWritable(app, panel);
      void whenMetadata(
        panel,
        ({ lesson, exercise, review, practice }) => lesson || exercise || review || practice,
        start,
      );
    });
  },
};
