// Hides Jupyter's menus, tabs, toolbar, side bars and status bar while only the course's own views are in view.

import type { JupyterFrontEnd } from "@jupyterlab/application";
import { MessageLoop } from "@lumino/messaging";
import type { Widget } from "@lumino/widgets";
import { _ } from "../../i18n";
import { button } from "../../terminal/dom";

const KEY = "k8slab:show-menus";
/** The class of the shell for which `style.css` hides those parts. */
const QUIET = "k8slab-quiet";

const wishes = new Map<Widget, boolean>();
const toggles = new Map<Widget, HTMLElement>();
const showsMenus = () => localStorage.getItem(KEY) === "true";

/** Lay out a widget and its descendants again, because Lumino does not notice that a style has changed their sizes. */
function refit(widget: Widget): void {
  widget.fit();
  if (!widget.hasClass("jp-Notebook")) for (const child of widget.children()) refit(child);
}

/** The left side panel, which the shells of JupyterLab and Jupyter Notebook have beyond their declared interface. */
interface LeftPanel {
  leftCollapsed?: boolean;
  collapseLeft?(): void;
  expandLeft?(): void;
}

/** Whether the left side panel was open before the screen became quiet. */
let wasLeftOpen = false;

function arrangeLeft(shell: LeftPanel, isQuiet: boolean): void {
  if (isQuiet && shell.leftCollapsed === false) {
    wasLeftOpen = true;
    shell.collapseLeft?.();
  } else if (!isQuiet && wasLeftOpen) {
    wasLeftOpen = false;
    // A lesson needs the room for its board.
    if (!document.querySelector<HTMLElement>("#k8slab-dock")?.offsetWidth) shell.expandLeft?.();
  }
}

function update({ shell, restored }: JupyterFrontEnd): void {
  const visible = [...shell.widgets("main")].filter((one) => one.isVisible);
  const isQuiet = !showsMenus() && visible.length > 0 && visible.every((one) => wishes.get(one));
  const label = showsMenus() ? _("Hide Jupyter's menus") : _("Show Jupyter's menus");
  for (const [tab, toggle] of toggles) {
    if (toggle.textContent !== label) toggle.textContent = label;
    // The button would do nothing in a tab that always has the menus.
    toggle.hidden = wishes.get(tab) === false;
  }
  if (isQuiet === shell.hasClass(QUIET)) return;
  shell.toggleClass(QUIET, isQuiet);
  refit(shell);
  // The saved layout would overwrite what is done before it is restored.
  void restored.then(() => arrangeLeft(shell as LeftPanel, shell.hasClass(QUIET)));
}

/** Say whether a tab wants a quiet screen. */
export function wantQuiet(app: JupyterFrontEnd, tab: Widget, isWanted: boolean): void {
  if (wishes.get(tab) === isWanted) return;
  const updateSoon = () => queueMicrotask(() => update(app));
  if (!wishes.has(tab)) {
    MessageLoop.installMessageHook(tab, (_tab, { type }) => {
      if (["after-show", "after-hide", "after-attach", "resize"].includes(type)) updateSoon();
      return true;
    });
    tab.disposed.connect(() => {
      wishes.delete(tab);
      toggles.delete(tab);
      updateSoon();
    });
  }
  wishes.set(tab, isWanted);
  update(app);
}

/** Return a tab's button that shows and hides Jupyter's menus. The choice holds for all tabs, and is remembered. */
export function menusButton(app: JupyterFrontEnd, tab: Widget): HTMLElement {
  const toggle = button("", () => {
    localStorage.setItem(KEY, String(!showsMenus()));
    update(app);
  });
  toggles.set(tab, toggle);
  update(app);
  return toggle;
}
