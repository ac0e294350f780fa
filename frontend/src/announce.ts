// The page's live region, through which screen readers hear the answer to a learner's action.

import { element } from "./terminal/dom";

/** Each bundle has its own copy of this module, so they find the region by its ID. */
const ID = "k8slab-announcements";
const HIDDEN = "position:fixed;top:0;width:1px;height:1px;overflow:hidden;clip-path:inset(50%)";
/** An old announcement is removed, so that nobody finds it at the end of the page. */
const KEPT_MILLISECONDS = 10_000;

/** Return the live region. Call this early, because screen readers ignore a region that appears with its text. */
export function liveRegion(): HTMLElement {
  const found = document.getElementById(ID);
  return found ?? document.body.appendChild(element("div", { id: ID, "aria-live": "polite", style: HIDDEN }));
}

/** Have screen readers speak a text, even if it repeats the last one. The focus stays where it is. */
export function announce(text: string): void {
  if (!text.trim()) return;
  const line = liveRegion().appendChild(element("p", {}, text.replace(/\s+/g, " ").trim()));
  setTimeout(() => line.remove(), KEPT_MILLISECONDS);
}

/** Return an element's text as it is displayed, with its line breaks and without collapsed details. */
export function displayedText(node: HTMLElement): string {
  // biome-ignore lint/performance/useDomNodeTextContent: `textContent` would give away a task's collapsed answer.
  return node.innerText.trim();
}
