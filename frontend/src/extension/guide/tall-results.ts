// Cuts off a lesson's tall results until the learner expands them. `guide.css` has the height.

import type { CodeCell } from "@jupyterlab/cells";
import { _ } from "../../i18n";
import { button } from "../../terminal/dom";
import { kindOf } from "./steps";

const MAX_HEIGHT = 480;
/** A result with an alert's charts starts expanded, because a lesson's text can discuss any of them. */
const ALERT_CHARTS = ".k8s-replays";
const OPENERS = "summary, .k8slab-quiz-offer button";
const [TALL, EXPANDED] = ["k8slab-tall", "k8slab-expanded"];

export function limitResult(cell: CodeCell): void {
  // The walkthrough below a question's answer is a part of the lesson's text.
  if (kindOf(cell).role === "question") return void cell.node.classList.add(EXPANDED, "k8slab-question-cell");
  const area = cell.outputArea.node;
  const toggle = button("", () => expand(!cell.hasClass(EXPANDED)), { class: "k8slab-expand" });
  const expand = (isExpanded: boolean) => {
    cell.toggleClass(EXPANDED, isExpanded);
    toggle.textContent = isExpanded ? _("Show less") : _("Show the whole result");
    toggle.ariaExpanded = String(isExpanded);
  };
  const measure = () => {
    if (cell.isDisposed || !area.isConnected || cell.hasClass(TALL) === area.scrollHeight > MAX_HEIGHT) return;
    if (!cell.toggleClass(TALL)) return toggle.remove();
    cell.node.append(toggle);
    if (area.querySelector(ALERT_CHARTS)) expand(true);
  };
  // A learner who opens or edits a part of the result must see all of it.
  area.addEventListener("click", ({ target }) => (target as Element).closest(OPENERS) && expand(true), true);
  area.addEventListener("focusin", ({ target }) => isCutOff(target as Element, area) && expand(true), true);
  cell.model.outputs.changed.connect((outputs) => outputs.length || expand(false), cell);
  const observer = new ResizeObserver(() => requestAnimationFrame(measure));
  observer.observe(area);
  cell.disposed.connect(() => observer.disconnect());
  toggle.dataset.lmSuppressShortcuts = "true";
  expand(false);
}

function isCutOff(node: Element, area: HTMLElement): boolean {
  return area.scrollTop > 0 || node.getBoundingClientRect().bottom > area.getBoundingClientRect().bottom;
}
