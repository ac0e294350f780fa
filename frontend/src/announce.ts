// The page's live region, through which screen readers hear the answer to a learner's action.

import { element } from "./terminal/dom";

/** Each bundle has its own copy of this module, so they find the region by its ID. */
const ID = "k8slab-announcements";
const HIDDEN = "position:fixed;top:0;width:1px;height:1px;overflow:hidden;clip-path:inset(50%)";
/** An old announcement is removed, so that nobody finds it at the end of the page. */
const KEPT_MILLISECONDS = 10_000;

/** Return a live region for a widget that can be in a modal dialog, which silences the page's region. */
export function ownRegion(): HTMLElement {
  return element("div", { class: "k8slab-announcements", "aria-live": "polite", style: HIDDEN });
}

/** Return the page's live region. Call this early, because screen readers ignore a region that appears with its text. */
export function liveRegion(): HTMLElement {
  return document.getElementById(ID) ?? document.body.appendChild(Object.assign(ownRegion(), { id: ID }));
}

/**
 * Have screen readers speak a text, even if it repeats the last one. The focus stays where it is.
 * It is one plain text, because Orca speaks each element of a changed region on its own, in any order.
 */
export function announce(text: string, region = liveRegion()): void {
  if (!text.trim()) return;
  const line = region.appendChild(element("p", {}, text.replace(/\s+/g, " ").trim()));
  setTimeout(() => line.remove(), KEPT_MILLISECONDS);
}

/** Join texts, each with a full stop, at which a screen reader pauses. */
export function sentences(...texts: (string | null | undefined)[]): string {
  const given = texts.map((text) => text?.trim() ?? "").filter(Boolean);
  return given.map((text) => (/\p{Sentence_Terminal}$/u.test(text) ? text : `${text}.`)).join(" ");
}

/** Return an element's text as it is displayed, with its line breaks and without collapsed details. */
export function displayedText(node: HTMLElement): string {
  // biome-ignore lint/performance/useDomNodeTextContent: `textContent` would give away a task's collapsed answer.
  return node.innerText.trim();
}
