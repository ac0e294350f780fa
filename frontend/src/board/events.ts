// The list of events beside the board. In a notebook it shows the newest ones, and scrolls only on request.

import { Feed } from "../../../k8slab/widgets/static/controls.js";
import { el } from "../../../k8slab/widgets/static/elements.js";
import { _ } from "../i18n";

export class EventList extends Feed {
  constructor() {
    super();
    const more: HTMLElement = el("button", { type: "button", class: "k8slab-button k8slab-older" }, _("More events"));
    more.addEventListener("click", () => {
      this.element.focus({ preventScroll: true });
      this.element.classList.add("is-open");
    });
    this.element.append(more);
  }
}
