// The sentences for the lab's own lines in a task's **Show the answer**.

import { element } from "../../terminal/dom";
import { labelOf, type Variables } from "./line-labels";

/** Put a sentence beside each line of the answer that has one. The style sheet shows either the sentence or the code. */
export function labelAnswer(details: HTMLElement, variables: Variables): void {
  const listing = details.querySelector(".k8slab-task details > pre");
  if (!listing || listing.childElementCount) return;
  const lines = (listing.textContent ?? "").split("\n");
  listing.replaceChildren();
  for (const [index, line] of lines.entries()) {
    if (index) listing.append("\n");
    const label = labelOf(line, lines, variables);
    if (!label) {
      listing.append(line);
      continue;
    }
    const { text, command, kept } = label;
    const words = [text, command, kept && line.slice(kept.from, kept.to) + kept.after].filter(Boolean).join(" ");
    listing.append(
      element("span", { class: "k8slab-sentence-line k8slab-answer-sentence" }, words),
      element("span", { class: "k8slab-answer-code" }, line),
    );
  }
}
