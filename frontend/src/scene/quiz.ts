// The question "What happens next?" between two steps of a scene, and the verdict on its answer.

import { button, el } from "../../../k8slab/widgets/static/elements.js";
import { _ } from "../i18n";
import type { Picture } from "./picture";
import css from "./quiz.css";

export interface Question {
  text: string;
  choices: string[];
  right: number;
}

export class Quiz {
  private readonly verdict: HTMLElement = el("p", { class: "k8slab-verdict" });
  private readonly choices: HTMLElement = el("div", { class: "k8slab-quiz", role: "group" });
  readonly element: HTMLElement = el("div", {}, el("style", {}, css), this.verdict, this.choices);

  constructor(readonly picture: Picture) {}

  /** Whether a question waits for its answer. */
  get isOpen(): boolean {
    return this.choices.hasChildNodes();
  }

  get hasFocus(): boolean {
    return this.choices.matches(":focus-within");
  }

  /** Ask a question. `answered` shows the next step, before the verdict appears. */
  ask({ text, choices, right }: Question, answered: (chosen: number) => void): void {
    const answer = (chosen: number) => {
      answered(chosen);
      this.verdict.dataset.passed = String(chosen === right);
      this.verdict.textContent =
        chosen === right ? _("✓ Correct") : _("✗ You chose: {choice}", { choice: choices[chosen] });
    };
    const buttons = choices.map((choice, index) => button(choice, "", () => answer(index), undefined));
    this.choices.ariaLabel = text;
    this.choices.replaceChildren(el("b", {}, text), ...buttons);
    this.choices.scrollIntoView({ block: "nearest" });
    this.verdict.textContent = "";
  }

  clear(): void {
    this.choices.replaceChildren();
    this.verdict.textContent = "";
  }
}
