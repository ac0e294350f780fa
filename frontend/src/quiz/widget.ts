// The quiz widget. It shows the pages that `k8slab/widgets/quiz.py` draws, and sends back which button was pressed.

import type { AnyModel, RenderProps } from "@anywidget/types";
import { keepCell, passOn, takePlace } from "../../../k8slab/widgets/static/host.js";
import { announce, liveRegion, sentences, spokenText } from "../announce";
import { addStyle, loadBundle } from "../bundles";
import { _ } from "../i18n";
import type { AnswerWindow } from "../scene/answer-window";
import type { Walkthrough } from "../scene/steps";
import { element } from "../terminal/dom";
import css from "./quiz.css";

/** The kernel's response to a press. */
interface Done {
  k: string;
  id?: string;
  notice?: string;
  walkthrough?: Walkthrough;
}

/** A press shows progress if the kernel has not responded within this many milliseconds. */
const PATIENCE = 400;
/** The lines that a long listing scrolls to. */
const MARKED_LINES = ".k8s-quiz-removed, .k8s-quiz-added, .k8s-quiz-right";

class QuizCard {
  private readonly form = element("form", { novalidate: "" });
  private readonly notice = element("div", { class: "k8s-quiz-notice" });
  readonly root = element(
    "div",
    { class: "k8slab-quiz-view tex2jax_ignore mathjax_ignore", tabindex: "-1", "data-lm-suppress-shortcuts": "true" },
    this.form,
  );
  private answerWindow?: AnswerWindow;
  /** The press that waits for the kernel's response. */
  private pending?: { id: string; button: HTMLElement; timer: number };
  private drawn = "";

  constructor(private readonly model: AnyModel) {
    this.form.addEventListener("submit", (event) => {
      event.preventDefault();
      if (event.submitter instanceof HTMLButtonElement) this.press(event.submitter);
    });
    this.form.addEventListener("input", () => this.pending || this.notice.replaceChildren());
    this.form.addEventListener("toggle", () => this.scrollToMarks(), true);
    this.form.addEventListener("keydown", (event) => passOn(event, this.root));
  }

  readonly draw = (): void => {
    if (this.model.get("theme") === "auto") delete this.root.dataset.theme;
    else this.root.dataset.theme = this.model.get("theme");
    const page: string = this.model.get("page");
    if (page === this.drawn) return;
    this.show(page);
    // The kernel makes the next question while the learner reads this one, because a browser's kernel has no threads.
    if (this.model.get("needs_question")) this.model.send({ k: "act", verb: "start" });
  };

  private show(page: string): void {
    const template = document.createElement("template");
    // The kernel has escaped all text in this HTML.
    template.innerHTML = page;
    const body = (parent: ParentNode) => parent.querySelector(".k8s-quiz-title + *")?.outerHTML;
    const [title, newTitle] = [this.form, template.content].map((each) => each.querySelector(".k8s-quiz-title"));
    const before = document.createElement("template");
    before.innerHTML = this.drawn;
    this.drawn = page;
    // The number of questions may drop while the learner is answering, which must not clear the reply.
    if (title && newTitle && body(before.content) === body(template.content)) {
      title.textContent = newTitle.textContent;
      return;
    }
    const hadFocus = this.form.matches(":focus-within") || this.root.matches(":focus");
    this.notice.replaceChildren();
    this.form.replaceChildren(template.content);
    requestAnimationFrame(() => this.scrollToMarks());
    if (hadFocus) this.introduce();
  }

  /** Move the focus to a new page, and have screen readers speak its verdict or its question. */
  private introduce(): void {
    const verdict = this.form.querySelector<HTMLElement>(".k8s-quiz-key:not(details *)");
    const target = verdict?.querySelector("button") ?? this.form.querySelector<HTMLElement>(".k8s-quiz-title");
    (target ?? this.root).focus({ preventScroll: true });
    (verdict ?? target)?.scrollIntoView({ block: "nearest" });
    const parts = verdict
      ? verdict.querySelectorAll(":scope > div:not(.k8s-quiz-buttons)")
      : this.form.querySelectorAll(":is(.k8s-quiz-text, .k8s-quiz-waiting):not(details *)");
    announce(sentences(...[...parts].map(spokenText)));
  }

  private scrollToMarks(): void {
    for (const listing of this.form.querySelectorAll<HTMLElement>(".k8s-quiz-listing")) {
      const line = listing.querySelector<HTMLElement>(MARKED_LINES);
      if (line) listing.scrollTop = line.offsetTop - listing.clientHeight / 2;
    }
  }

  private press(button: HTMLButtonElement): void {
    const id = String(Math.random());
    const field = this.form.querySelector<HTMLInputElement>("input[type=number]");
    // A browser gives an empty value for text that is not a number, and the kernel's message tells the two apart.
    const text = field?.validity.badInput ? "?" : (new FormData(this.form).get("reply") ?? "");
    clearTimeout(this.pending?.timer);
    const working = () => this.tell(button, _("The lab is working…"), element("progress", { "aria-hidden": "true" }));
    this.pending = { id, button, timer: window.setTimeout(working, PATIENCE) };
    this.model.send({ k: "act", id, verb: button.value, text, number: Number(button.dataset.number) });
  }

  /** Show a text below a button, unless another page has replaced that button. */
  private tell(button: HTMLElement, text: string, ...before: Node[]): void {
    if (button.isConnected) button.parentElement?.after(this.notice);
    else if (before.length) return;
    else this.form.append(this.notice);
    this.notice.replaceChildren(...before, text);
    announce(text);
  }

  readonly receive = async (message: Done): Promise<void> => {
    this.answerWindow?.requests.receive(message);
    if (message.k !== "done") return;
    const pending = this.pending?.id === message.id ? this.pending : undefined;
    if (!message.id && message.notice) this.tell(this.form, message.notice);
    if (!pending) return;
    if (message.walkthrough) await this.watch(message.walkthrough, pending.button);
    clearTimeout(pending.timer);
    if (this.pending === pending) this.pending = undefined;
    if (message.notice) this.tell(pending.button, message.notice);
    else this.notice.replaceChildren();
  };

  private async watch(walkthrough: Walkthrough, button: HTMLElement): Promise<void> {
    const scene = await loadBundle<{ AnswerWindow: typeof AnswerWindow }>(this.model, "walkthrough");
    if (!button.isConnected) return;
    this.answerWindow ??= new scene.AnswerWindow(this.root, (k, request) => this.model.send({ ...request, k }));
    this.answerWindow.open(walkthrough, button);
  }

  close(): void {
    clearTimeout(this.pending?.timer);
    this.answerWindow?.remove();
    this.root.remove();
  }
}

addStyle(css);

function render({ model, el }: Pick<RenderProps, "model" | "el">): () => void {
  const card = new QuizCard(model);
  liveRegion();
  model.on("msg:custom", card.receive);
  model.on("change", card.draw);
  el.append(card.root);
  takePlace(card.root, model.get("kept"));
  card.draw();
  const releaseCell = keepCell(card.root);
  return () => {
    model.off("msg:custom", card.receive);
    model.off("change", card.draw);
    releaseCell();
    card.close();
  };
}

export default () => ({ render });
