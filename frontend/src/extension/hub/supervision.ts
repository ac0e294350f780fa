// The parts of the home page for supervised work: an exam's access code, and the link to a quiz.

import { _, language } from "../../i18n";
import { element } from "../../terminal/dom";
import { note } from "../home/parts";
import { type ExamState, type QuizState, request } from "./service";
import { localTime } from "./time";

/** Return the form that fetches an exam into the learner's course, and then follows `notebook`, the link to it. */
export function examForm(assignment: string, exam: ExamState, notebook: HTMLElement): HTMLElement {
  const code = element("input", { autocomplete: "off", spellcheck: "false", maxlength: "200" }) as HTMLInputElement;
  const status = element("p", { class: "is-problem", role: "status" });
  // The form is there before the opening time too, because this page may be a minute behind the hub's clock.
  const form = element(
    "form",
    { class: "is-supervised" },
    exam.opens && !exam.isOpen ? element("p", {}, _("Opens {time}", { time: localTime(exam.opens) })) : "",
    exam.needsCode ? element("label", {}, _("Access code"), code) : "",
    element("button", { class: "is-button is-primary" }, _("Open the exam")),
    status,
  );
  form.addEventListener("submit", async (event) => {
    event.preventDefault();
    status.textContent = _("Opening…");
    const answer = await request(`exams/${encodeURIComponent(assignment)}`, { code: code.value, language: language() });
    status.textContent = answer ? answer.problem : _("The hub's service does not answer. Try again in a minute.");
    if (answer && !answer.problem) notebook.click();
  });
  return form;
}

/** Return the lines about an assignment's supervised quiz. */
export function quizNotes({ phase, opens, minutes, url }: QuizState): HTMLElement[] {
  const texts = {
    upcoming: _("Opens {time}", { time: localTime(opens) }),
    open: _("Open now. You have {minutes} minutes.", { minutes }),
    running: _("Your time is running."),
    over: _("The quiz is over for you."),
    published: _("The answers are available."),
  };
  const className = phase === "open" || phase === "running" ? "is-button is-primary" : "is-button";
  const attributes = { href: `${url}?language=${language()}`, class: className, target: "_blank", rel: "noopener" };
  return [
    element("div", { class: "is-supervised" }, element("a", attributes, _("Supervised quiz")), note(texts[phase])),
  ];
}
