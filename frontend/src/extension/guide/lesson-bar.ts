// The bar above a lesson, which has what a learner needs of Jupyter's tabs and toolbar.

import type { JupyterFrontEnd } from "@jupyterlab/application";
import { PathExt } from "@jupyterlab/coreutils";
import type { NotebookPanel } from "@jupyterlab/notebook";
import { Widget } from "@lumino/widgets";
import { _ } from "../../i18n";
import { button, element } from "../../terminal/dom";
import { addressOf } from "../notebook/course-links";
import { rootOf } from "../notebook/notebooks";
import { menusButton, wantQuiet } from "../notebook/quiet-screen";
import { PHONE } from "./pinned-board";
import { startAgainButton } from "./start-again";
import { ORIGINAL } from "./steps";

export class LessonBar extends Widget {
  /** Whether the learner has pressed **Show code**. */
  showsCode = false;
  private readonly code: HTMLElement;

  /** `changed` is called when `showsCode` or the window's size has changed. */
  constructor(
    private readonly app: JupyterFrontEnd,
    private readonly panel: NotebookPanel,
    forgetStep: () => void,
    changed: () => void,
  ) {
    super();
    this.addClass("k8slab-lesson-bar");
    this.code = button("", () => {
      this.showsCode = !this.showsCode;
      changed();
    });
    const isReleased = Array.isArray(panel.context.model.getMetadata(ORIGINAL));
    // An author's source and the lesson in a handout have no home page.
    const hasHome = isReleased && PathExt.basename(PathExt.dirname(panel.context.path)) === "lessons";
    const path = PathExt.join(rootOf(panel), "start.ipynb");
    const home = element("a", { href: addressOf(path), "data-k8slab-path": path }, _("← Home"));
    const title = /^# (.*)/.exec(panel.context.model.cells.get(0)?.sharedModel.source ?? "")?.[1] ?? "";
    this.node.append(
      ...(hasHome ? [home] : []),
      // A track numbers its lessons differently from the notebooks.
      element("span", {}, title.replace(/^\d+\\?\. /, "")),
      this.code,
      ...(isReleased ? [startAgainButton(app, panel, forgetStep)] : []),
      menusButton(app, panel),
    );
    PHONE.addEventListener("change", changed);
    panel.disposed.connect(() => PHONE.removeEventListener("change", changed));
  }

  /** Draw the bar. A phone has no room for Jupyter's menus, even beside the whole notebook. */
  draw(isGuided: boolean): void {
    const label = this.showsCode ? _("Hide code") : _("Show code");
    if (this.code.textContent !== label) this.code.textContent = label;
    this.code.hidden = !isGuided;
    wantQuiet(this.app, this.panel, isGuided || PHONE.matches);
  }
}
