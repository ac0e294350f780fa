// Divides the keys between k8slab's controls and the notebook around them.

import type { JupyterFrontEndPlugin } from "@jupyterlab/application";
import { INotebookTracker } from "@jupyterlab/notebook";
import { forEachNotebook } from "./notebooks";

const CONTROLS = '[data-lm-suppress-shortcuts], .jp-OutputArea [class^="k8slab-"], .k8slab-review button';
const MODIFIERS = ["Control", "Alt", "Meta"];

/**
 * Keep a control's key from the notebook, which moves the focus to its active cell at each key. The attribute
 * `data-lm-suppress-shortcuts` does not prevent that, and command mode ignores it on the focused element's ancestors.
 */
function keepFromNotebook(event: KeyboardEvent): void {
  const { key, shiftKey, ctrlKey, metaKey, altKey, target } = event;
  const isChord = (ctrlKey || metaKey || altKey) && !MODIFIERS.includes(key);
  if (isChord || key === "Escape" || (key === "Enter" && shiftKey)) return;
  if ((target as Element).closest(CONTROLS)) event.stopPropagation();
}

export const keysPlugin: JupyterFrontEndPlugin<void> = {
  id: "k8slab:keys",
  description: "Lets controls in a notebook have their keys, and passes Ctrl+S and Shift+Enter on to the notebook.",
  autoStart: true,
  requires: [INotebookTracker],
  activate(_app, tracker: INotebookTracker) {
    forEachNotebook(tracker, ({ content }) => content.outerNode.addEventListener("keydown", keepFromNotebook));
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
