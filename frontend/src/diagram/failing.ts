// The list of failing objects above a large diagram, in which their cards may be out of sight.

import { el } from "../../../k8slab/widgets/static/elements.js";
import type { Look } from "../board/types";
import { _ } from "../i18n";
import { type Diagram, isSelectable } from "./model";

declare const LOOK: Look;

const FEW_BOXES = 20;
const MAX_LISTED = 6;
const FAILING = ["Pending", "NotReady", "Failing", "Failed", "Unknown"];

/** Return a button for each Pod or Service that is not ready. A click calls `show` with its name. */
export function failingList(diagram: Diagram, show: (name: string) => void): (HTMLElement | string)[] {
  const boxes = diagram.cards.flatMap((card) => card.boxes).filter((box) => isSelectable(box.name));
  const failing = boxes.filter(
    ({ name, tone, state }) =>
      /^(pod|service)\//.test(name) && (tone === "bad" || FAILING.includes(LOOK.states[state].name)),
  );
  if (boxes.length <= FEW_BOXES || !failing.length) return [];
  const buttons = failing.slice(0, MAX_LISTED).map(({ name, title, note, state }) => {
    const button: HTMLElement = el("button", { type: "button", title: note }, `${state ? "Pod" : "Service"} ${title}`);
    button.addEventListener("click", () => show(name));
    return button;
  });
  return [
    el("b", {}, _("Not ready")),
    ...buttons,
    failing.length > MAX_LISTED ? `+${failing.length - MAX_LISTED}` : "",
  ];
}
