// **Step through**: a walkthrough on the board, one entry at a time. `k8slab/widgets/step_through.py` sends its steps.

import { button, el } from "../../../k8slab/widgets/static/elements.js";
import { _ } from "../i18n";
import type { Scene } from "./control-plane";
import { type Details, detailRows } from "./step-details";
import css from "./step-through.css";
import { TURN_EVENT } from "./step-turn";

export interface NodeVerdict {
  name: string;
  /** The node's score, or why it was filtered out. */
  verdict: string;
  fits: boolean;
  isChosen: boolean;
}

export interface Step extends Scene {
  /** The lab time in microseconds that the board shows. */
  time: number;
  /** The lab time of its first change. */
  start: number;
  /** The time since the first step, as text. */
  offset: string;
  /** The title of its chapter. */
  chapter?: string;
  text: string;
  reason: string;
  /** Each name that the sentences shorten, with its full form. */
  fullNames?: [string, string][];
  details?: Details;
  /** Why the board may differ from the sentence. */
  notes: string[];
  hasTimer: boolean;
  /** The Pods that the step is about, as `namespace/name`. */
  pods: string[];
  /** The Services whose endpoints it changes. */
  services: string[];
  /** The nodes whose kubelets act or wait. */
  kubelets: string[];
  /** In a step of the scheduler: the verdict on each node for its first Pod. */
  nodes: NodeVerdict[];
  /** What to ask before this step is shown. */
  question: Question | null;
}

interface Question {
  text: string;
  choices: string[];
  right: number;
}

/** The view's trait. It has no steps while no walkthrough is open. */
export interface Walkthrough {
  steps?: Step[];
  remarks?: string[];
  /** How it ended, which is shown with the last step. */
  outcome?: { state: "finished" | "waiting" | "stuck"; text: string } | null;
  /** The index of the step at which it opens. */
  first?: number;
  /** Whether the later steps are left out, because a lesson asks about them. */
  stops?: boolean;
  /** Whether the board keeps the step's time when the walkthrough closes, instead of returning to the present. */
  keepsTime?: boolean;
}

interface StepActions {
  seekTime(time: number): void;
  close(): void;
  /** Lay out the board again, because the steps have another height. */
  refresh(): void;
}

/** Playing gives a step this many milliseconds, and more for each character, at about 200 words a minute. */
const PAUSE = 1500;
const PER_CHARACTER = 50;
/** The milliseconds in which a request reaches the API server, as in `overview.css`. */
const FLIGHT = 600;

/** Return a sentence in parts, so that no line breaks at a hyphen within a name. A short name has a tooltip. */
function unbroken(text: string, fullNames: Map<string, string>): (HTMLElement | string)[] {
  const parts = text.split(/(\(?\w+(?:-\w+)+[.,)]*)/);
  const title = (part: string) => fullNames.get(part.replace(/[(.,)]/g, ""));
  return parts.map((part, at) => (at % 2 ? el("span", { class: "k8slab-unbroken", title: title(part) }, part) : part));
}

export class StepThrough {
  readonly element: HTMLElement;
  private readonly text: HTMLElement = el("p", { class: "k8slab-sentence" });
  private readonly reason: HTMLElement = el("p", { class: "k8slab-reason" });
  private readonly notes: HTMLElement = el("i", { class: "k8slab-reason" });
  private readonly outcome: HTMLElement = el("p", { class: "k8slab-outcome" });
  private readonly chapter: HTMLElement = el("b", { class: "k8slab-chapter" });
  private readonly position: HTMLElement = el("span");
  private readonly back = button(_("Back"), _("Previous step (Left arrow)"), () => this.turn(-1), undefined);
  private readonly next = button(_("Next"), _("Next step (Right arrow)"), () => this.turn(1), undefined);
  private readonly player = button(_("Play"), _("Show the steps by themselves"), () => this.toggle(), undefined);
  private readonly asks: HTMLInputElement = el("input", { type: "checkbox" });
  private readonly verdict: HTMLElement = el("p", { class: "k8slab-verdict" });
  private readonly quiz: HTMLElement = el("div", { class: "k8slab-quiz", role: "group" });
  private readonly opener: HTMLButtonElement = el(
    "button",
    { type: "button", class: "k8slab-open-details" },
    _("Details"),
  );
  private readonly details: HTMLElement = el("div", {
    class: "k8slab-step-details",
    role: "group",
    "aria-label": _("Details"),
    tabindex: 0,
    hidden: true,
  });
  private fullNames = new Map<string, string>();
  private walkthrough: Walkthrough | undefined;
  private index = 0;
  private timer = 0;
  private landing = 0;

  constructor(private readonly actions: StepActions) {
    const close = button(_("Close"), _("Close (Esc)"), actions.close, undefined);
    this.next.classList.add("k8slab-next");
    close.classList.add("k8slab-close-steps");
    const position = el("span", { class: "k8slab-position" }, this.chapter, this.position);
    const asks = el("label", { class: "k8slab-asks" }, this.asks, _("Ask me what happens next"));
    this.element = el(
      "section",
      { class: "k8slab-steps", "aria-label": _("Step through"), hidden: true },
      el("style", {}, css),
      el("div", { class: "k8slab-step-bar" }, this.back, this.next, this.player, position, close),
      el(
        "div",
        { class: "k8slab-narration", "aria-live": "polite" },
        this.verdict,
        this.text,
        this.reason,
        this.outcome,
        this.notes,
        this.quiz,
      ),
      el("div", { class: "k8slab-step-options" }, asks, this.opener),
      this.details,
    );
    this.opener.ariaExpanded = "false";
    this.opener.addEventListener("click", () => {
      this.details.hidden = !this.details.hidden;
      this.opener.ariaExpanded = String(!this.details.hidden);
      actions.refresh();
    });
    this.asks.addEventListener("change", () => this.showChapter());
    this.element.addEventListener("copy", (event) => this.copyFullNames(event));
    this.element.addEventListener("keydown", (event) => {
      const direction = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
      if (direction && this.steps[this.index + direction]) this.turn(direction);
    });
    this.element.addEventListener(TURN_EVENT, (event) => {
      const direction = (event as CustomEvent<number>).detail;
      if (!this.steps[this.index + direction]) return;
      event.preventDefault();
      this.turn(direction);
    });
  }

  private get steps(): Step[] {
    const { steps = [], first = 0, stops } = this.walkthrough ?? {};
    return stops ? steps.slice(0, first + 1) : steps;
  }

  /** Return the current step's time without the changes of a later step, which may share its instant. */
  private timeBefore(index: number): number {
    return Math.min(this.steps[this.index].time, (this.walkthrough?.steps?.[index]?.start ?? Infinity) - 1);
  }

  /** The step that is shown, if a walkthrough is open. */
  get step(): Step | undefined {
    return this.steps[this.index];
  }

  /** Open the walkthrough at its first step if it is another one. With `takesFocus`, the keyboard moves into it. */
  update(walkthrough: Walkthrough | undefined, takesFocus: boolean): void {
    if (walkthrough === this.walkthrough) return;
    const isSame = JSON.stringify(walkthrough) === JSON.stringify(this.walkthrough);
    const returns = this.step && !this.walkthrough?.keepsTime;
    this.walkthrough = walkthrough;
    if (isSame) return;
    this.close();
    this.element.hidden = !this.steps.length;
    if (this.steps.length) this.show(walkthrough?.first ?? 0);
    else if (returns) this.actions.seekTime(Infinity);
    if (takesFocus && this.step) this.next.focus({ preventScroll: true });
  }

  /** Stop all timers. */
  close(): void {
    this.pause();
    clearTimeout(this.landing);
  }

  private pause(): void {
    clearTimeout(this.timer);
    this.timer = 0;
    this.player.textContent = _("Play");
  }

  private turn(direction: number): void {
    this.pause();
    const question = direction > 0 && this.asks.checked && this.steps[this.index + 1]?.question;
    if (this.index + direction === this.steps.length) this.actions.close();
    else if (question && !this.quiz.hasChildNodes()) this.ask(question);
    else this.show(this.index + direction);
  }

  /** Stop before the next step until the learner has chosen an answer, or has pressed the button again. */
  private ask({ text, choices, right }: Question): void {
    const answer = (chosen: number) => {
      this.next.focus({ preventScroll: true });
      this.show(this.index + 1);
      this.verdict.dataset.passed = String(chosen === right);
      this.verdict.textContent =
        chosen === right ? _("✓ Correct") : _("✗ You chose: {choice}", { choice: choices[chosen] });
    };
    const buttons = choices.map((choice, index) => button(choice, "", () => answer(index), undefined));
    this.quiz.ariaLabel = text;
    this.quiz.replaceChildren(el("b", {}, text), ...buttons);
    this.verdict.textContent = "";
    this.next.textContent = _("Show the answer");
    clearTimeout(this.landing);
    this.actions.seekTime(this.timeBefore(this.index + 1));
  }

  private toggle(): void {
    if (this.timer) this.pause();
    else this.play((this.index + 1) % this.steps.length);
  }

  private play(index: number): void {
    this.pause();
    this.show(index);
    if (index === this.steps.length - 1) return;
    const { text, reason } = this.steps[index];
    this.timer = window.setTimeout(() => this.play(index + 1), PAUSE + PER_CHARACTER * (text.length + reason.length));
    this.player.textContent = _("Pause");
  }

  /** Put the full names in place of the short ones in a copied text, because kubectl needs them. */
  private copyFullNames(event: ClipboardEvent): void {
    const selected = String(getSelection());
    const full = selected.replace(/[a-z0-9-]+/g, (word) => this.fullNames.get(word) ?? word);
    if (full === selected) return;
    event.clipboardData?.setData("text/plain", full);
    event.preventDefault();
  }

  /** Show the step's chapter, unless its title could give away the answer to a question. */
  private showChapter(): void {
    const title = this.asks.checked || this.walkthrough?.stops ? "" : (this.step?.chapter ?? "");
    this.chapter.textContent = this.chapter.title = title;
  }

  private show(index: number): void {
    const isForward = index !== this.index - 1;
    this.index = index;
    const step = this.steps[index];
    const isLast = index === this.steps.length - 1;
    this.element.dataset.kind = step.kind;
    this.quiz.replaceChildren();
    this.verdict.textContent = "";
    this.fullNames = new Map(step.fullNames);
    this.text.replaceChildren(...unbroken(step.text, this.fullNames));
    this.reason.textContent = step.reason && _("Why: {reason}", { reason: step.reason });
    const { remarks = [], outcome } = (isLast && !this.walkthrough?.stops && this.walkthrough) || {};
    this.notes.textContent = [...step.notes, ...remarks].join(" ");
    this.outcome.textContent = outcome?.text ?? "";
    this.outcome.dataset.state = outcome?.state ?? "";
    this.showChapter();
    // The button that copies names is replaced, which would drop the keyboard focus.
    if (this.details.matches(":focus-within")) this.details.focus({ preventScroll: true });
    this.details.replaceChildren(...detailRows(step.details));
    const position = _("{number} of {total}", { number: index + 1, total: this.steps.length });
    this.position.textContent = `${position} · ${step.offset}`;
    // A disabled button would drop the keyboard focus.
    if (!index && this.back.matches(":focus")) this.next.focus({ preventScroll: true });
    this.back.disabled = !index;
    this.next.textContent = isLast ? _("Done") : step.hasTimer ? _("Skip the wait") : _("Next");
    clearTimeout(this.landing);
    // The object changes when the request has arrived.
    const isFlying = isForward && step.isRequest && !matchMedia("(prefers-reduced-motion: reduce)").matches;
    const time = this.timeBefore(this.steps.length);
    this.actions.seekTime(isFlying ? Math.min(time, this.steps[index - 1]?.time ?? time - 1) : time);
    if (isFlying) this.landing = window.setTimeout(() => this.actions.seekTime(time), FLIGHT);
  }
}
