// The `_esm` of a widget whose bundle is large: it fetches that bundle from the kernel and renders with it.

import type { RenderProps } from "@anywidget/types";
import { loadBundle } from "../bundles";
import { reconnect } from "../reconnect";
import { shareStyles } from "../shadow-dom";

/** The name of the bundle to load. `k8slab/widgets/frontend_bundles.py` declares it. */
declare const BUNDLE: string;

type Cleanup = (() => void) | undefined;

interface Widget {
  render(props: Pick<RenderProps, "model" | "el">): Cleanup | Promise<Cleanup>;
}

/** A kernel answers within this many milliseconds, unless it is busy. */
const PATIENCE = 800;

/** Show the widget's saved HTML if no kernel answers, as in an exported page. Return a function that removes it. */
function showFallback({ model, el }: Pick<RenderProps, "model" | "el">): () => void {
  const saved = Object.assign(document.createElement("div"), { className: "k8slab-fallback" });
  const timer = setTimeout(() => {
    // A widget with an output of its own has its saved picture in the output above it.
    if (model.get("kept") || !model.get("fallback")) return;
    // The kernel's views produce this HTML and escape all names in it.
    saved.innerHTML = model.get("fallback");
    Object.assign(el.style, { flex: "1 1 640px", minWidth: "0" });
    el.append(saved);
  }, PATIENCE);
  return () => {
    clearTimeout(timer);
    if (saved.parentNode) Object.assign(el.style, { flex: "", minWidth: "" });
    saved.remove();
  };
}

export default () => {
  let widget: Widget | undefined;
  return {
    render({ model, el }: RenderProps) {
      let closed = false;
      const removeStyles = shareStyles(el);
      const removeFallback = showFallback({ model, el });
      reconnect(model);
      const rendered = loadBundle<{ default: () => Widget }>(model, BUNDLE).then((module) => {
        removeFallback();
        if (closed) return;
        widget ??= module.default();
        return widget.render({ model, el });
      });
      return () => {
        closed = true;
        removeFallback();
        removeStyles();
        void rendered.then((cleanup) => cleanup?.());
      };
    },
  };
};
