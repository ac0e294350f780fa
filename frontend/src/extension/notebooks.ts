// What the extension needs to know about a notebook, and how it visits all of them.

import type { INotebookTracker, NotebookPanel } from "@jupyterlab/notebook";

interface CourseMetadata {
  lesson?: string;
  exercise?: string;
  /** Whether the notebook opens in the workbench. */
  workbench?: boolean;
}

/** Call `visit` for every notebook that is open now or is opened later. */
export function forEachNotebook(tracker: INotebookTracker, visit: (panel: NotebookPanel) => void): void {
  tracker.forEach(visit);
  tracker.widgetAdded.connect((_, panel) => visit(panel));
}

/** Return the notebook's `k8slab` metadata, which names the lesson or exercise that it is. */
export function courseMetadata(panel: NotebookPanel): CourseMetadata {
  return panel.model?.getMetadata("k8slab") ?? {};
}

/** Tell whether a notebook uses k8slab. The extension leaves all other notebooks alone. */
export function usesK8slab(panel: NotebookPanel): boolean {
  const { model } = panel;
  if (!model) return false;
  if (model.getMetadata("k8slab") || model.defaultKernelName === "k8slab") return true;
  const loads = /^(%(re)?load_ext|import|from) +k8slab\b/m;
  return [...model.cells].some((cell) => cell.type === "code" && loads.test(cell.sharedModel.source));
}
