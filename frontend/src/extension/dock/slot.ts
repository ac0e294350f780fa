// A place outside the notebook that shows one of its kernel's widgets.

import type { NotebookPanel } from "@jupyterlab/notebook";
import { Panel, Widget } from "@lumino/widgets";
import { _ } from "../../i18n";
import { instruction } from "../../restart-notice";
import { button, element } from "../../terminal/dom";

export const WIDGET_MIME_TYPE = "application/vnd.jupyter.widget-view+json";

export class WidgetSlot extends Panel {
  private modelId: string | null = null;

  /** `placeholder` is the text that is shown while there is no widget. */
  constructor(
    private readonly notebook: NotebookPanel,
    private readonly placeholder: string,
  ) {
    super();
    this.addClass("k8slab-docked");
    this.display("");
  }

  /** Show the widget with this model ID, or the placeholder for an empty ID. */
  display(modelId: string): void {
    if (modelId === this.modelId) return;
    this.modelId = modelId;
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
  }
}
