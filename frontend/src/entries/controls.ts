// Gives the sliders of a form accessible names. ipywidgets labels a slider visually, but not its handle.

import type { RenderProps } from "@anywidget/types";

function nameSliders(panel: Element): void {
  for (const handle of panel.querySelectorAll('[role="slider"]:not([aria-label])')) {
    const label = handle.closest(".widget-slider")?.querySelector("label")?.textContent;
    if (label) handle.setAttribute("aria-label", label);
  }
}

function render({ el }: RenderProps): () => void {
  let frame = 0;
  let observer: MutationObserver | undefined;
  // A widget is rendered before it is added to its panel.
  const start = () => {
    const panel = el.closest(".k8slab-controls");
    if (!panel) {
      frame = requestAnimationFrame(start);
      return;
    }
    observer = new MutationObserver(() => nameSliders(panel));
    observer.observe(panel, { childList: true, subtree: true });
    nameSliders(panel);
  };
  start();
  return () => {
    cancelAnimationFrame(frame);
    observer?.disconnect();
  };
}

export default { render };
