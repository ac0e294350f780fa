// A place outside the notebook that shows one of its kernel's widgets.

import type { NotebookPanel } from "@jupyterlab/notebook";
import { Panel, Widget } from "@lumino/widgets";
import { _ } from "../../i18n";
import { instruction } from "../../restart-notice";
import { button, element } from "../../terminal/dom";

export const WIDGET_MIME_TYPE = "application/vnd.jupyter.widget-view+json";

/** A widget gets this many milliseconds to appear, and twice as many after each retry. */
const PATIENCE = 8000;

export class WidgetSlot extends Panel {
  private modelId: string | null = null;
  private retries = 0;
  private timer = 0;

  /** `placeholder` is the text that is shown while there is no widget. `renew` asks the kernel for a new widget. */
  constructor(
    private readonly notebook: NotebookPanel,
    private readonly placeholder: string,
    private readonly renew: () => void,
  ) {
    super();
    this.addClass("k8slab-docked");
    this.display("");
  }

  /** Show the widget with this model ID, or the placeholder for an empty ID. */
  display(modelId: string): void {
    if (modelId === this.modelId) return;
    this.modelId = modelId;
    this.render(modelId);
  }

  private render(modelId: string): void {
    clearTimeout(this.timer);
    for (const child of [...this.widgets]) child.dispose();
    if (!modelId) {
      this.addWidget(new Widget({ node: instruction(this.notebook.node, this.placeholder, "k8slab-placeholder") }));
      return;
    }
    // Only the notebook's own registry knows the widget manager of its kernel.
    const { rendermime } = this.notebook.content;
    const renderer = rendermime.createRenderer(WIDGET_MIME_TYPE);
    this.addWidget(renderer);
    // style.css shows this note until the kernel has answered the widget.
    const reload = button(_("Reload the page"), () => location.reload(), { class: "jp-mod-styled jp-mod-accept" });
    const note = element("p", { class: "k8slab-placeholder k8slab-loading" }, _("Connecting to the kernel…"), reload);
    this.addWidget(new Widget({ node: note }));
    const data = { [WIDGET_MIME_TYPE]: { model_id: modelId, version_major: 2, version_minor: 0 } };
    void renderer.renderModel(rendermime.createModel({ data, trusted: true }));
    this.watch(modelId, note);
  }

  /** Retry while the note is shown. After a reload under load, ipywidgets may have given up on the widget's model. */
  private watch(modelId: string, note: HTMLElement): void {
    this.timer = window.setTimeout(
      () => {
        const isIdle = this.notebook.sessionContext.session?.kernel?.status === "idle";
        if (this.isDisposed) return;
        if (getComputedStyle(note).display === "none") this.retries = 0;
        else if (!isIdle || !this.isVisible || document.hidden) this.watch(modelId, note);
        else {
          // A new terminal has lost its tabs, so the first retry only draws the same widget again.
          if (this.retries++) this.renew();
          this.render(modelId);
        }
      },
      PATIENCE * 2 ** Math.max(0, this.retries - 1),
    );
  }
}
