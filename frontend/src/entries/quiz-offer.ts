// The button "Do you know your own solution?". `k8slab/widgets/quiz_offer.py` shows the quiz below it.

import type { RenderProps } from "@anywidget/types";
import { keepCell, takePlace } from "../../../k8slab/widgets/static/host.js";
import { announce, liveRegion } from "../announce";
import { _ } from "../i18n";
import css from "../quiz-offer.css";
import { reconnecting } from "../reconnect";
import { button, element } from "../terminal/dom";

interface State {
  is_open: boolean;
  status: string;
  kept: string;
}

function render({ model, el }: RenderProps<State>): () => void {
  // The buttons stay in the page while their labels change, so the focus is not lost.
  const open = button("", () => model.send("open"));
  const close = button(_("Close the questions"), () => {
    open.focus();
    model.send("close");
  });
  const note = element("span", { class: "k8slab-quiz-note" });

  function draw(): void {
    const isOpen = model.get("is_open");
    el.classList.toggle("is-open", isOpen);
    open.textContent = isOpen ? _("Other questions") : _("Do you know your own solution?");
    close.hidden = !isOpen;
    note.textContent = isOpen ? model.get("status") : _("Four questions about what you made. They give no points.");
    open.setAttribute("aria-description", note.textContent);
  }

  function follow(): void {
    draw();
    // The workbench changes its layout first.
    const block = model.get("is_open") ? "start" : "nearest";
    if (el.matches(":focus-within")) requestAnimationFrame(() => el.scrollIntoView({ block }));
  }

  function tell(): void {
    draw();
    if (el.checkVisibility() && model.get("status")) announce(model.get("status"));
  }

  liveRegion();
  el.classList.add("k8slab-quiz-offer");
  el.dataset.lmSuppressShortcuts = "true";
  el.append(element("style", {}, css), open, close, note);
  takePlace(el, model.get("kept"));
  const letCell = keepCell(el);
  model.on("change:is_open", follow);
  model.on("change:status", tell);
  draw();
  // The workbench has scrolled to the check's result before this widget was drawn.
  requestAnimationFrame(() => el.closest(".k8slab-workbench-task") && el.scrollIntoView({ block: "nearest" }));
  return () => {
    model.off("change:is_open", follow);
    model.off("change:status", tell);
    letCell();
  };
}

export default reconnecting({ render });
