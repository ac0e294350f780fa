// The header of a lesson.

import type { JupyterFrontEnd } from "@jupyterlab/application";
import { PathExt } from "@jupyterlab/coreutils";
import type { NotebookPanel } from "@jupyterlab/notebook";
import { _ } from "../../i18n";
import { button } from "../../terminal/dom";
import { HeaderBar } from "../notebook/header-bar";
import { rootOf } from "../notebook/notebooks";
import { wantQuiet } from "../notebook/quiet-screen";
import { PHONE } from "./pinned-board";
import { startAgainButton } from "./start-again";
import { ORIGINAL } from "./steps";

export class LessonBar extends HeaderBar {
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
    const title = /^# (.*)/.exec(panel.context.model.cells.get(0)?.sharedModel.source ?? "")?.[1] ?? "";
    // A track numbers its lessons differently from the notebooks.
    super(app, panel, title.replace(/^\d+\\?\. /, ""));
    this.code = button("", () => {
      this.showsCode = !this.showsCode;
      changed();
    });
    const isReleased = Array.isArray(panel.context.model.getMetadata(ORIGINAL));
    // An author's source and the lesson in a handout have no home page.
    if (isReleased && PathExt.basename(PathExt.dirname(panel.context.path)) === "lessons") this.linkHome(rootOf(panel));
    this.setControls([], [this.code, ...(isReleased ? [startAgainButton(app, panel, forgetStep)] : [])]);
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
