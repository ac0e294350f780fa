// Hides Jupyter's menus, tabs and toolbars on a phone while a lesson's board is pinned. `guide.css` names them.

import type { JupyterFrontEnd } from "@jupyterlab/application";
import type { Widget } from "@lumino/widgets";
import { _ } from "../../i18n";
import { button } from "../../terminal/dom";

export const PHONE = matchMedia("(width <= 760px)");
const WITHOUT_MENUS = "k8slab-without-menus";

/** Lay out a widget and its descendants again, because Lumino does not notice that a style has changed their sizes. */
function refit(widget: Widget): void {
  widget.fit();
  if (!widget.hasClass("jp-Notebook")) for (const child of widget.children()) refit(child);
}

/** Return the button that shows and hides the menus. */
export function foldMenus({ shell }: JupyterFrontEnd, pinned: Widget): HTMLElement {
  let wantsMenus = false;
  let isFolded = false;
  const update = () => {
    toggle.ariaExpanded = String(wantsMenus);
    const folds = PHONE.matches && pinned.isVisible && !wantsMenus;
    if (folds === isFolded) return;
    isFolded = folds;
    shell.toggleClass(WITHOUT_MENUS, folds);
    refit(shell);
  };
  const onClick = () => {
    wantsMenus = !wantsMenus;
    update();
  };
  const toggle = button(_("Menu"), onClick, { class: "k8slab-menu-toggle" });
  new ResizeObserver(() => requestAnimationFrame(update)).observe(pinned.node);
  return toggle;
}
