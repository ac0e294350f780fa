// Marks on a board's terminal and browser, while the board shows another time or branch than they do.

import { addStyle } from "../bundles";
import { _ } from "../i18n";
import { button, element } from "../terminal/dom";
import { MOMENT_EVENT, type Moment } from "./moment";
import css from "./pane-marks.css";

let hasStyle = false;

export class PaneMarks {
  private readonly marks: HTMLElement[];
  private moment?: Moment;
  private branch = "";
  private canContinue = true;
  /** Whether the kernel is replaying the history for a new branch. */
  private isForking = false;

  /** `board` contains the board. `fork` moves the board and the panes to a new branch. */
  constructor(
    board: HTMLElement,
    panes: HTMLElement[],
    private readonly fork: (moment: Moment) => void,
  ) {
    if (!hasStyle) addStyle(css);
    hasStyle = true;
    this.marks = panes.map((pane) => pane.appendChild(element("div", { class: "k8slab-pane-mark", role: "status" })));
    board.addEventListener(MOMENT_EVENT, (event) => this.follow((event as CustomEvent<Moment>).detail));
  }

  /** Set the branch that the panes show, where "" is the first one, and whether they may move to another. */
  update(branch: string, canContinue = true): void {
    if (branch === this.branch && canContinue === this.canContinue) return;
    Object.assign(this, { branch, canContinue });
    this.draw();
  }

  /** End a rewind of the board. */
  showPresent(): void {
    if (this.moment?.isPast) this.moment.show(this.moment.branch);
  }

  /** Remove the marks, because the board is gone. */
  clear(): void {
    this.follow(undefined);
  }

  private follow(moment?: Moment): void {
    Object.assign(this, { moment, isForking: false });
    this.draw();
  }

  private draw(): void {
    for (const mark of this.marks) {
      mark.replaceChildren(...(this.moment ? this.content(this.moment, mark) : []));
      mark.parentElement?.classList.toggle("has-mark", mark.hasChildNodes());
    }
  }

  private content(moment: Moment, mark: HTMLElement): HTMLElement[] {
    const name = moment.branches.includes(this.branch) ? this.branch : moment.branches[0];
    const isSameBranch = name === moment.branch;
    if (this.isForking) return [element("p", {}, _("Replaying the history for a new branch…"))];
    if (isSameBranch && !moment.isPast) return [];
    const action = (title: string, act: () => void, attributes = {}) => {
      const onClick = () => {
        // The button disappears, and would take the keyboard focus with it.
        mark.parentElement?.querySelector<HTMLElement>(".k8slab-browser")?.focus({ preventScroll: true });
        mark.parentElement?.querySelector(".k8slab-terminal")?.dispatchEvent(new Event("k8slab-focus"));
        act();
      };
      return button(title, onClick, attributes);
    };
    const proceed = () => {
      this.isForking = true;
      this.draw();
      this.fork(moment);
    };
    const text = isSameBranch
      ? _("This pane still shows the present.")
      : _("This pane still shows the branch “{name}”.", { name });
    const title = _("Move the board, the browser and the terminal to a new branch that starts at the board's time");
    return [
      element("p", {}, text),
      ...(moment.isPast && this.canContinue
        ? [action(_("Continue from here"), proceed, { class: "is-primary", title })]
        : []),
      action(isSameBranch ? _("To now") : _("Show it on the board"), () => moment.show(name)),
    ];
  }
}
