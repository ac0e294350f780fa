// The question "What happens next?" between two steps of a scene, and the verdict on its answer.

import { button, el } from "../../../k8slab/widgets/static/elements.js";
import { _ } from "../i18n";
import type { Picture } from "./picture";
import css from "./quiz.css";

/** `k8slab/explain/walkthrough/questions.py` makes it. */
export interface Question {
  text: string;
  choices: string[];
  right: number;
  subject?: "who" | "what" | "wait" | "where" | "why";
  /** The target of each choice's shape, if the choices are in the picture. */
  targets?: string[];
  /** Whether a lesson lists the choices beside the scene. */
  isListed?: boolean;
  /** The answer that a lesson's question already has. */
  chosen?: number;
}

export class Quiz {
  private readonly verdict: HTMLElement = el("p", { class: "k8slab-verdict" });
  private readonly choices: HTMLElement = el("div", { class: "k8slab-quiz", role: "group" });
  readonly element: HTMLElement = el("div", {}, el("style", {}, css), this.verdict, this.choices);

  constructor(private readonly picture: Picture) {}

  /** Whether a question waits for its answer. */
  get isOpen(): boolean {
    return this.choices.hasChildNodes();
  }

  get hasFocus(): boolean {
    return this.choices.matches(":focus-within");
  }

  get verdictText(): string {
    return this.verdict.textContent ?? "";
  }

  get questionText(): string {
    return this.choices.firstChild?.textContent ?? "";
  }

  focus(options: FocusOptions): void {
    this.choices.querySelector("button")?.focus(options);
  }

  /** Ask a question after the picture's step. `answered` shows the next step, before the verdict appears. */
  ask(question: Question, answered: (chosen: number) => void): void {
    const { text, choices, targets = [] } = question;
    const answer = (chosen: number) => {
      answered(chosen);
      this.judge(question, chosen);
    };
    const buttons = choices.map((choice, index) => {
      const made = button(choice, "", () => answer(index), undefined);
      for (const type of ["pointerenter", "focus"])
        made.addEventListener(type, () => this.picture.light(targets[index]));
      for (const type of ["pointerleave", "blur"]) made.addEventListener(type, () => this.picture.light(undefined));
      return made;
    });
    const isDrawn = this.picture.hasChoices;
    const hint = el("span", { class: "k8slab-quiz-hint", "aria-hidden": "true", hidden: !isDrawn }, hintFor(question));
    this.choices.ariaLabel = text;
    this.choices.replaceChildren(el("b", {}, text), hint, ...buttons);
    this.verdict.textContent = "";
    this.choices.classList.toggle("is-listed", isDrawn && Boolean(question.isListed));
    // The question has taken room from the picture, which now scrolls to the choices.
    this.picture.ask((target) => answer(targets.indexOf(target)));
    this.choices.scrollIntoView({ block: "nearest" });
  }

  /** Say whether a choice was right, and mark it and the right one in the picture. */
  judge({ choices, right, targets = [] }: Question, chosen: number): void {
    this.verdict.dataset.passed = String(chosen === right);
    this.verdict.textContent =
      chosen === right ? _("✓ Correct") : _("✗ You chose: {choice}", { choice: choices[chosen] });
    this.picture.judge(targets[right], targets[chosen]);
  }

  clear(): void {
    this.choices.replaceChildren();
    this.verdict.textContent = "";
  }
}

function hintFor({ subject }: Question): string {
  if (subject === "who") return _("Click a component in the picture.");
  if (subject === "where") return _("Click a node in the picture.");
  return _("Click a field in the picture.");
}
