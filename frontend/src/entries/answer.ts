// The review's answer box: a text area in which Shift+Enter submits the answer.

import type { RenderProps } from "@anywidget/types";
import { reconnecting } from "../reconnect";
import { colour } from "../theme";

interface State {
  value: string;
  label: string;
}

function render({ model, el }: RenderProps<State>): void {
  const box = document.createElement("textarea");
  const fit = () => {
    box.rows = Math.max(3, box.value.split("\n").length + 1);
  };
  box.className = "k8slab-answer";
  box.value = model.get("value");
  box.spellcheck = false;
  box.placeholder = model.get("label");
  box.setAttribute("aria-label", model.get("label"));
  // JupyterLab would run the cell on Shift+Enter, and so start the review again.
  box.dataset.lmSuppressShortcuts = "true";
  box.style.cssText = `box-sizing: border-box; width: 100%; padding: 0.4em 0.6em; resize: vertical; color: inherit;
    font: 13px/1.4 var(--jp-code-font-family, monospace); background: var(--jp-cell-editor-background, transparent);
    border: 1px solid ${colour("faint", false)}; border-radius: 4px`;
  box.addEventListener("input", () => {
    fit();
    model.set("value", box.value);
    model.save_changes();
  });
  box.addEventListener("keydown", (event) => {
    event.stopPropagation();
    if (event.key !== "Enter" || !(event.shiftKey || event.ctrlKey || event.metaKey)) return;
    event.preventDefault();
    model.send({ submit: box.value });
  });
  fit();
  el.append(box);
}

export default reconnecting({ render });
