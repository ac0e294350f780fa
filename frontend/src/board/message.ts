// The line below the picture with the result of the user's last action. It has no time limit (WCAG 2.2.1).

import type { AnyModel } from "@anywidget/types";
import { el } from "../../../k8slab/widgets/static/elements.js";
import { _ } from "../i18n";

export class MessageLine {
  private readonly text: HTMLElement = el("p", { role: "status" });
  private readonly button: HTMLElement = el(
    "button",
    { type: "button", class: "k8slab-close", title: _("Close (Esc)"), "aria-label": _("Close the message") },
    "×",
  );
  readonly element: HTMLElement = el("div", { class: "k8slab-toast", hidden: true }, this.text, this.button);
  private shownFor = "";

  /** `refocus` moves the keyboard's focus away before the line's button disappears. */
  constructor(
    private readonly model: AnyModel,
    private readonly refocus: () => void,
  ) {
    this.button.addEventListener("click", () => this.close());
  }

  /** The user's last action and the branch. A change of either outdates the message. */
  private get context(): string {
    return JSON.stringify([this.model.get("intent")?.n, this.model.get("branch")]);
  }

  show(text: string, isError: boolean): void {
    this.shownFor = this.context;
    this.element.hidden = false;
    this.element.classList.toggle("is-error", isError);
    this.text.textContent = text;
  }

  closeIfOutdated(): void {
    if (!this.element.hidden && this.shownFor !== this.context) this.close();
  }

  close(): void {
    if (this.element.matches(":focus-within")) this.refocus();
    this.element.hidden = true;
  }
}
