// A place outside the notebook that shows one of its kernel's widgets.

import type { NotebookPanel } from "@jupyterlab/notebook";
import { Panel, Widget } from "@lumino/widgets";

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
    this.widgets[0]?.dispose();
    if (!modelId) {
      const node = document.createElement("p");
      node.className = "k8slab-placeholder";
      node.textContent = this.placeholder;
      this.addWidget(new Widget({ node }));
      return;
    }
    // Only the notebook's own registry knows the widget manager of its kernel.
    const { rendermime } = this.notebook.content;
    const renderer = rendermime.createRenderer(WIDGET_MIME_TYPE);
    this.addWidget(renderer);
    const data = { [WIDGET_MIME_TYPE]: { model_id: modelId, version_major: 2, version_minor: 0 } };
    void renderer.renderModel(rendermime.createModel({ data, trusted: true }));
  }
}
