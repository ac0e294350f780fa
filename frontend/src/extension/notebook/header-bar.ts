// The header of a lesson, an exercise, an incident or an exam. It replaces Jupyter's tabs and toolbar on the quiet screen.

import type { JupyterFrontEnd } from "@jupyterlab/application";
import { PathExt } from "@jupyterlab/coreutils";
import type { NotebookPanel } from "@jupyterlab/notebook";
import { Widget } from "@lumino/widgets";
import { _ } from "../../i18n";
import { element } from "../../terminal/dom";
import { addressOf } from "./course-links";
import { menusButton } from "./quiet-screen";

export class HeaderBar extends Widget {
  private readonly main = element("div", { class: "k8slab-header-main" });
  private readonly actions = element("div", { class: "k8slab-header-actions" });
  private readonly more = element("button", { type: "button", hidden: "" }, _("More"));
  private readonly menus: HTMLElement;

  constructor(app: JupyterFrontEnd, panel: NotebookPanel, title: string) {
    super();
    this.addClass("k8slab-lesson-bar");
    this.menus = menusButton(app, panel);
    this.more.popoverTargetElement = this.actions;
    // The menu would otherwise cover the dialog that one of its buttons opens.
    this.actions.addEventListener("click", () => this.actions.popover && this.actions.hidePopover(), true);
    this.node.append(element("span", { class: "k8slab-header-title" }, title), this.main, this.more, this.actions);
    this.setControls([], []);
    const observer = new ResizeObserver(() => this.fitActions());
    for (const node of [this.node, this.main, this.actions]) observer.observe(node);
    this.disposed.connect(() => observer.disconnect());
  }

  /** Add the link to the home page of the course in a folder. */
  linkHome(root: string): void {
    const path = PathExt.join(root, "start.ipynb");
    this.node.prepend(element("a", { href: addressOf(path), "data-k8slab-path": path }, _("← Home")));
    this.fitActions();
  }

  /** Replace the controls. `main` always stays in view, and `actions` move into a menu if the header is too narrow. */
  setControls(main: HTMLElement[], actions: HTMLElement[]): void {
    this.main.replaceChildren(...main);
    this.actions.replaceChildren(...actions, this.menus);
    this.fitActions();
  }

  private fitActions(): void {
    if (this.actions.popover && this.actions.matches(":popover-open")) return;
    const hadFocus = document.activeElement === this.more;
    this.actions.popover = null;
    this.more.hidden = true;
    if (this.node.scrollWidth <= this.node.clientWidth) return;
    this.actions.popover = "auto";
    this.more.hidden = false;
    if (hadFocus) this.more.focus();
    const { bottom, right } = this.node.getBoundingClientRect();
    this.actions.style.inset = `${bottom}px ${window.innerWidth - right + 4}px auto auto`;
  }
}
