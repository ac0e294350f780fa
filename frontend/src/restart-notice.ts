// The one instruction after a kernel restart. While a notebook's banner offers to restore it, the dock and the
// notebook's widgets repeat the banner's words. They are in different bundles, so the text passes through the DOM.

const CHANGED = "k8slab-restart-notice";

/** Set the instruction of the notebook with this node. An empty text removes it. */
export function setRestartNotice(notebook: HTMLElement, text: string): void {
  notebook.dataset.k8slabRestart = text;
  for (const node of [notebook, ...notebook.querySelectorAll(`.${CHANGED}`)]) node.dispatchEvent(new Event(CHANGED));
}

/** Return the instruction of the notebook that contains a node; empty if there is none. */
export function restartNotice(node: HTMLElement): string {
  return node.closest<HTMLElement>("[data-k8slab-restart]")?.dataset.k8slabRestart ?? "";
}

/** Call `update` whenever the instruction changes in the notebook that contains `node`. */
export function onRestartNotice(node: HTMLElement, update: () => void): void {
  node.classList.add(CHANGED);
  node.addEventListener(CHANGED, update);
}

/** Return a paragraph that shows a notebook's instruction, or `text` while there is none. */
export function instruction(notebook: HTMLElement, text: string, className: string): HTMLElement {
  const node = Object.assign(document.createElement("p"), { className });
  const update = () => {
    node.textContent = restartNotice(notebook) || text;
  };
  notebook.addEventListener(CHANGED, update);
  update();
  return node;
}
