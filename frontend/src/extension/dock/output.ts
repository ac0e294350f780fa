// The outputs of `lab.dock()`: one line while the dock has the board, and the board itself in a narrow window.

import type { NotebookPanel } from "@jupyterlab/notebook";
import type { IRenderMime } from "@jupyterlab/rendermime";
import { Panel, Widget } from "@lumino/widgets";
import { _ } from "../../i18n";
import type { Dock } from "./dock";
import { renderWithout } from "./fallback";

const MIME_TYPE = "application/vnd.k8slab.dock+json";

type Form = "inline" | "pinned" | "docked" | "closed";

class DockOutput extends Panel implements IRenderMime.IRenderer {
  private model: IRenderMime.IMimeModel | null = null;
  private form: Form | null = null;

  constructor(
    private readonly dock: Dock,
    private readonly notebook: NotebookPanel,
  ) {
    super();
    dock.changed.connect(this.draw, this);
  }

  async renderModel(model: IRenderMime.IMimeModel): Promise<void> {
    this.model = model;
    this.form = null;
    this.dock.enable(this.notebook);
    await this.draw();
  }

  private async draw(): Promise<void> {
    const { dock, model } = this;
    // `guide/pinned-board.ts` shows a lesson's board in a narrow window.
    const narrow = this.notebook.content.hasClass("k8slab-lesson") ? "pinned" : "inline";
    const form = dock.fits ? (dock.isVisible ? "docked" : "closed") : narrow;
    if (!model || form === this.form) return;
    this.form = form;
    this.widgets[0]?.dispose();
    // A live view writes two outputs, its still picture and the widget. One line is enough for both.
    const isPicture = (model.data[MIME_TYPE] as { part?: string }).part === "picture";
    this.toggleClass("k8slab-empty-output", isPicture && form !== "inline");
    if (form === "inline") await renderWithout([MIME_TYPE], model, this.notebook.content.rendermime, this);
    else if (!isPicture) this.addWidget(new Widget({ node: this.note(form) }));
  }

  private note(form: Form): HTMLElement {
    const note = document.createElement("p");
    note.className = "k8slab-note k8slab-dock-note";
    if (form !== "closed") {
      note.textContent = form === "docked" ? _("The live board is on the right →") : _("The live board is above ↑");
      return note;
    }
    const button = document.createElement("button");
    button.className = "jp-mod-styled";
    button.textContent = _("Show the board");
    button.addEventListener("click", () => this.dock.open());
    note.append(button);
    return note;
  }
}

/** Return the factory that renders the outputs of `lab.dock()` in one notebook. */
export function dockOutputs(dock: Dock, notebook: NotebookPanel): IRenderMime.IRendererFactory {
  return { safe: true, mimeTypes: [MIME_TYPE], createRenderer: () => new DockOutput(dock, notebook) };
}
