// The presenter's keys, and the messages that a replay exchanges with a reveal.js deck around its frame.

import { turnWalkthrough } from "../scene/turn";
import type { Source } from "./source";
import type { Steps } from "./steps";

const DIRECTIONS: Record<string, number> = { ArrowRight: 1, PageDown: 1, " ": 1, ArrowLeft: -1, PageUp: -1 };

/** Turns the steps with the presenter's keys, and the deck's slides beyond the first and the last step. */
export class SlideDeck {
  /** Whether the page around the frame has shown itself to be a deck. */
  private isDeck = false;
  /** Whether the reader has last moved the focus by a click, and not with Tab. */
  private usesPointer = false;

  constructor(
    private readonly source: Source,
    private readonly steps: Steps | null,
  ) {
    addEventListener("keydown", (event) => this.press(event), { capture: true });
    addEventListener("pointerdown", () => (this.usesPointer = true), { capture: true });
    addEventListener("click", () => setTimeout(() => this.focusSteps()));
    addEventListener("message", (event) => event.source === parent && this.receive(event.data));
    this.receive(document.body.dataset.deckMessage);
  }

  /** Handle what reveal.js tells a frame when its slide appears or disappears. */
  private receive(message: unknown): void {
    if (message === "slide:stop") {
      this.source.pause();
      if (document.hasFocus()) parent.focus();
    } else if (message === "slide:start") {
      this.isDeck = true;
      if (this.steps || this.source.isStepping) window.focus();
      else this.source.play();
      this.steps?.element.focus({ preventScroll: true });
    }
  }

  /** Give the keyboard back to the slides after a click on the board, whose own keys would hide theirs. */
  private focusSteps(): void {
    if (!this.usesPointer || document.activeElement?.matches("select")) return;
    this.steps?.element.focus({ preventScroll: true });
  }

  private press(event: KeyboardEvent): void {
    if (event.key === "Tab") this.usesPointer = false;
    if (event.key === "Escape" && this.steps?.element.contains(event.target as Node)) this.source.view.escape();
    const direction = DIRECTIONS[event.key];
    const hasModifier = event.ctrlKey || event.metaKey || event.altKey || event.shiftKey;
    if (!direction || hasModifier || this.isForControl(event)) return;
    // In an ordinary page the board keeps its keys. The page may still be a deck that loaded before this frame did.
    const isForWalkthrough = !this.steps && turnWalkthrough(this.source.view.root, direction);
    const isForSlides = this.steps !== null || this.isDeck || isForWalkthrough;
    if (isForSlides) {
      event.preventDefault();
      event.stopPropagation();
    }
    if (isForWalkthrough || this.steps?.turn(direction) || parent === window) return;
    parent.postMessage(JSON.stringify({ method: direction > 0 ? "next" : "prev", args: [] }), "*");
    if (this.isDeck && document.fullscreenElement) document.exitFullscreen();
    if (isForSlides && (this.isDeck || !document.fullscreenElement)) parent.focus();
  }

  /** Tell whether a key belongs to the control that has the focus. After a click, only fields and menus keep theirs. */
  private isForControl({ key, target }: KeyboardEvent): boolean {
    const element = target as HTMLElement;
    // Remote controls send Page Up and Page Down, with which the timeline also jumps between marks.
    if (key.startsWith("Page")) return !this.usesPointer && element.matches(".k8slab-bar");
    if (element.matches("input:not(.k8slab-bar), select")) return true;
    return !this.usesPointer && Boolean(element.closest(key === " " ? ".k8slab-view, button" : ".k8slab-view, .log"));
  }
}
