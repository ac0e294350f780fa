// The page's live region, through which screen readers hear the answer to a learner's action.

import { element } from "./terminal/dom";

/** Each bundle has its own copy of this module, so they find the region by its ID. */
const ID = "k8slab-announcements";
const HIDDEN = "position:fixed;top:0;width:1px;height:1px;overflow:hidden;clip-path:inset(50%)";
/** An old announcement is removed. On a busy computer, Orca may need over ten seconds to get to it. */
const KEPT_MILLISECONDS = 30_000;
const RENDER_MILLISECONDS = 300;
const SLOW_MILLISECONDS = 2000;
/** The elements that are not read aloud. JupyterLab adds the link "¶" to each heading. */
const SILENT = "[aria-hidden=true], .jp-InternalAnchorLink";

const renderTimers = new WeakMap<Element, number>();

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
  const plain = text.replace(/\s+/g, " ").trim();
  // Orca drops a text that equals the last one, so a repetition gets a no-break space.
  region.dataset.last = plain === region.dataset.last ? `${plain}\u00a0` : plain;
  const line = region.appendChild(element("p", {}, region.dataset.last));
  setTimeout(() => line.remove(), KEPT_MILLISECONDS);
}

/**
 * Announce the text of an element that JupyterLab is about to render, or what `read` returns then.
 * A further call for the same element replaces this one, so an output that arrives in pieces is spoken once.
 */
export function announceWhenRendered(node: Element, read = () => spokenText(node)): void {
  clearTimeout(renderTimers.get(node));
  renderTimers.set(
    node,
    window.setTimeout(() => announce(read()), RENDER_MILLISECONDS),
  );
}

/** Wait for some work, and announce a text if it is slow, because a learner would take the silence for a failure. */
export function announceIfSlow<T>(work: Promise<T>, text: string): Promise<T> {
  const timer = setTimeout(() => announce(text), SLOW_MILLISECONDS);
  return work.finally(() => clearTimeout(timer));
}

/** Join texts, each with a punctuation mark, at which a screen reader pauses. */
export function sentences(...texts: (string | null | undefined)[]): string {
  const given = texts.map((text) => text?.trim() ?? "").filter(Boolean);
  return given.map((text) => (/\p{Terminal_Punctuation}$/u.test(text) ? text : `${text}.`)).join(" ");
}

/** Return a node's text with a line break around each block. `innerText` is empty for a cell that is off the screen. */
function textOf(node: Node, keepsLines: boolean): string {
  if (node instanceof Text) return keepsLines ? node.data : node.data.replace(/\s+/g, " ");
  if (!(node instanceof Element) || node.matches(SILENT)) return "";
  const { display, visibility, whiteSpace } = getComputedStyle(node);
  if (display === "none" || visibility === "hidden") return "";
  if (node.matches("br")) return "\n";
  // Collapsed details may have a task's answer.
  const children = node.matches("details:not([open])") ? node.querySelectorAll(":scope > summary") : node.childNodes;
  const text = [...children].map((child) => textOf(child, /^(pre|break-spaces)/.test(whiteSpace))).join("");
  if (display === "table-cell") return `${text} `;
  return /^(inline|contents)/.test(display) ? text : `\n${text}\n`;
}

/** Return the lines of an element's text as it is displayed. */
export function displayedLines(node: Element): string[] {
  const lines = textOf(node, false).split("\n");
  return lines.map((line) => line.replace(/\s+/g, " ").trim()).filter(Boolean);
}

/** Return an element's text for an announcement, with a pause after each line. */
export const spokenText = (node: Element): string => sentences(...displayedLines(node));
