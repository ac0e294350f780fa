// The question that covers a notebook whose recorded work is newer than its kernel's. Both versions are kept.

import { PathExt } from "@jupyterlab/coreutils";
import { type INotebookModel, NotebookModel, type NotebookPanel } from "@jupyterlab/notebook";
import type { Contents } from "@jupyterlab/services";
import { _ } from "../../i18n";
import { button, element } from "../../terminal/dom";
import type { NotebookDock } from "./notebook-dock";

export class VersionQuestion {
  private readonly node: HTMLElement;
  private readonly status = element("p");
  private readonly buttons = element("fieldset");
  /** The path of the notebook that holds the other version. */
  private copy = "";

  /** `useKernel` replaces the recorded work in a notebook with the kernel's. */
  constructor(
    private readonly contents: Contents.IManager,
    private readonly panel: NotebookPanel,
    private readonly dock: NotebookDock,
    private readonly useKernel: (model: INotebookModel) => void,
  ) {
    const choice = (label: string, step: () => Promise<void>, style: string) =>
      button(label, () => this.attempt(step), { class: `jp-mod-styled ${style}` });
    this.buttons.append(
      choice(_("Use the notebook's version"), () => this.keepNotebook(), "jp-mod-accept"),
      choice(_("Use the kernel's version"), () => this.keepKernel(), "jp-mod-reject"),
    );
    const about = _(
      "It was changed elsewhere, for example in another JupyterLab, while this kernel kept running. Using the notebook's version restarts the kernel.",
    );
    this.node = element(
      "div",
      { class: "k8slab-other-tab k8slab-version-question", role: "alert" },
      element("h2", {}, _("This notebook has newer work than its kernel")),
      element("p", {}, about),
      this.status,
      this.buttons,
    );
    panel.node.append(this.node);
    // What the learner did in the dock from now on would be in neither version.
    dock.node.inert = true;
    // The copy comes first, because the learner may close the notebook or end the kernel without an answer.
    void this.attempt(() => this.saveKernelVersion());
  }

  close(): void {
    this.node.remove();
    this.dock.node.inert = false;
  }

  private async attempt(step: () => Promise<void>): Promise<void> {
    this.buttons.disabled = true;
    try {
      await step();
      const file = PathExt.basename(this.copy);
      this.status.textContent = _("The version that you do not choose is kept as {file}, in the same folder.", {
        file,
      });
    } catch (error) {
      const reason = (error as Error).message;
      this.status.textContent = _(
        "A file could not be read or written: {reason}. Check the connection and free space.",
        { reason },
      );
    }
    this.buttons.disabled = false;
  }

  private async saveCopy(model: INotebookModel): Promise<void> {
    const [{ path }, content] = [this.panel.context, model.toJSON()];
    // The server chooses a name that no other file has.
    this.copy ||= (await this.contents.copy(path, PathExt.dirname(path))).path;
    await this.contents.save(this.copy, { type: "notebook", format: "json", content });
  }

  private async saveKernelVersion(): Promise<void> {
    const model = new NotebookModel();
    model.fromString(this.panel.context.model.toString());
    this.useKernel(model);
    await this.saveCopy(model).finally(() => model.dispose());
  }

  private async keepNotebook(): Promise<void> {
    // An earlier attempt may have failed, or have written the notebook's version.
    await this.saveKernelVersion();
    await this.panel.sessionContext.restartKernel();
  }

  private async keepKernel(): Promise<void> {
    const { model } = this.panel.context;
    await this.saveCopy(model);
    this.useKernel(model);
    this.dock.connection.reopen();
  }
}
