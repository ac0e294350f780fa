// Passes Ctrl+S and Shift+Enter from the widgets to the notebook. The widgets keep all other keys from JupyterLab.

import type { JupyterFrontEndPlugin } from "@jupyterlab/application";
import { INotebookTracker } from "@jupyterlab/notebook";

export const keysPlugin: JupyterFrontEndPlugin<void> = {
  id: "k8slab:keys",
  description: "Keeps the notebook's shortcuts for saving and running cells working on the board.",
  autoStart: true,
  requires: [INotebookTracker],
  activate(_app, tracker: INotebookTracker) {
    const onKey = (event: KeyboardEvent) => {
      const { key, code, keyCode, shiftKey, ctrlKey, metaKey, altKey } = event;
      const isIn = (selector: string) => event.composedPath().some((node) => (node as Element).matches?.(selector));
      const notebook = tracker.currentWidget?.content;
      let target: HTMLElement | undefined;
      if (key.toLowerCase() === "s" && (ctrlKey || metaKey) && !altKey) {
        // In the terminal, Ctrl+S belongs to the shell and to nano.
        if (isIn('[class^="k8slab-"], .k8slab-docked') && !(ctrlKey && isIn(".k8slab-terminal")))
          target = document.body;
      } else if (key === "Enter" && (shiftKey || ctrlKey || metaKey || altKey)) {
        // The workbench hides the cells, so only the dock runs them. Inline widgets find their notebook themselves.
        if (isIn("#k8slab-dock") && !isIn(".k8slab-terminal") && notebook?.isVisible) {
          target = notebook.activeCell?.node;
          target?.focus({ preventScroll: true });
        }
      }
      if (!target || !event.isTrusted) return;
      event.preventDefault();
      event.stopPropagation();
      const copy = { key, code, keyCode, shiftKey, ctrlKey, metaKey, altKey, bubbles: true, cancelable: true };
      target.dispatchEvent(new KeyboardEvent("keydown", copy));
    };
    window.addEventListener("keydown", onKey, true);
  },
};
