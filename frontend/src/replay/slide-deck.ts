// The presenter's keys, and the messages that a replay exchanges with a reveal.js deck around its frame.

import type { Source } from "./source";
import type { Steps } from "./steps";

const DIRECTIONS: Record<string, number> = { ArrowRight: 1, PageDown: 1, " ": 1, ArrowLeft: -1, PageUp: -1 };

const isFramed = () => parent !== window;

/** Hand the keyboard to the page around the frame, and let it turn its slide if it is a reveal.js deck. */
function leaveFrame(direction: number): void {
  parent.postMessage(JSON.stringify({ method: direction > 0 ? "next" : "prev", args: [] }), "*");
  parent.focus();
}

/** Tell whether a key belongs to the control that has the focus. After a click, only fields and menus keep theirs. */
function isForControl({ key, target }: KeyboardEvent, usesPointer: boolean): boolean {
  const element = target as HTMLElement;
  // Remote controls send Page Up and Page Down, with which the timeline also jumps between marks.
  if (key.startsWith("Page")) return !usesPointer && element.matches(".k8slab-bar");
  if (element.matches("input, select")) return true;
  return !usesPointer && Boolean(element.closest(key === " " ? ".k8slab-view, button" : ".k8slab-view, .log"));
}

/** Turn the steps with the presenter's keys. Beyond the first and the last step, the keys leave the frame. */
export function followPresenter(source: Source, steps: Steps | null): void {
  let usesPointer = false;
  const press = (event: KeyboardEvent) => {
    if (event.key === "Tab") usesPointer = false;
    const direction = DIRECTIONS[event.key];
    const hasModifier = event.ctrlKey || event.metaKey || event.altKey || event.shiftKey;
    if (!direction || hasModifier || isForControl(event, usesPointer) || !(steps || isFramed())) return;
    event.preventDefault();
    event.stopPropagation();
    if (!steps?.turn(direction) && isFramed() && !document.fullscreenElement) leaveFrame(direction);
  };
  addEventListener("keydown", press, { capture: true });
  addEventListener("pointerdown", () => (usesPointer = true), { capture: true });
  // reveal.js sends "slide:start" to a frame with the attribute data-autoplay when its slide appears.
  addEventListener("message", ({ source: sender, data }) => {
    if (sender !== parent) return;
    if (data === "slide:stop") {
      source.pause();
      if (document.hasFocus()) parent.focus();
    } else if (data === "slide:start" && steps) {
      focus();
      steps.element.focus({ preventScroll: true });
    } else if (data === "slide:start") source.play();
  });
}
