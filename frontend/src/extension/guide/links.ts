// Links to a heading or a cell of a lesson. The guided view shows all cells when the active one is ahead.

import type { Cell } from "@jupyterlab/cells";
import type { Notebook } from "@jupyterlab/notebook";

/** Tell whether a cell has this ID, or a heading with it. The cell need not be rendered yet. */
function hasAnchor({ model }: Cell, anchor: string): boolean {
  const headings = model.type === "markdown" ? (model.sharedModel.source.match(/(?<=^#+ +).+/gm) ?? []) : [];
  const ids = [model.id, ...headings.map((text) => text.trim().replace(/[`*]/g, "").replaceAll(" ", "-"))];
  return ids.some((id) => anchor === id || anchor === encodeURI(id));
}

/** Make the target of a link the active cell before JupyterLab scrolls to it, which only some versions do. */
export function activateLinkTargets(notebook: Notebook, onFollow: () => void): void {
  const activate = (fragment: string) => {
    const anchor = fragment.replace(/^#(heading=|cell-id=)?/, "");
    const target = anchor && notebook.widgets.find((cell) => hasAnchor(cell, anchor));
    if (!target) return;
    onFollow();
    notebook.mode = "command";
    notebook.activeCellIndex = notebook.widgets.indexOf(target);
  };
  const setFragment = notebook.setFragment.bind(notebook);
  notebook.setFragment = (fragment) => {
    activate(fragment);
    return setFragment(fragment);
  };
  const onClick = ({ target }: Event) =>
    activate((target as Element).closest('a[href^="#"]')?.getAttribute("href") ?? "");
  notebook.node.addEventListener("click", onClick, true);
}
