// The multiple-choice question with which an incident ends (`k8slab/course/incidents/question.py`).

import { announce } from "../../announce";
import { _ } from "../../i18n";
import { element } from "../../terminal/dom";

export interface Question {
  text: string;
  choices: string[];
  /** Its position among the incident's questions. */
  index: number;
}

let groups = 0;

/** Return a question's form. `answer` gets the number of a choice, from 1, when the learner submits it. */
export function questionForm({ text, choices }: Question, answer: (number: number) => void): HTMLFormElement {
  const name = `k8slab-cause-${++groups}`;
  const radios = choices.map(() => element("input", { type: "radio", name }));
  const labels = choices.map((choice, index) => element("label", {}, radios[index], element("span", {}, choice)));
  const problem = element("span");
  const submit = element("button", { type: "submit", class: "is-primary" }, _("Submit answer"));
  const form = element(
    "form",
    { class: "k8slab-practice-question", "data-lm-suppress-shortcuts": "true" },
    element("fieldset", {}, element("legend", {}, text), ...labels),
    element("div", { class: "k8slab-practice-block is-buttons" }, submit, problem),
  );
  form.addEventListener("change", () => problem.replaceChildren());
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    const chosen = radios.findIndex((radio) => radio.checked);
    if (chosen >= 0) return answer(chosen + 1);
    problem.textContent = _("Choose an answer first.");
    announce(problem.textContent);
  });
  return form;
}
