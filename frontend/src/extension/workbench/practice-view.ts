// The panel of an incident or an exam in the task pane. The kernel describes it in blocks (`k8slab/widgets/practice.py`).

import { Dialog, showDialog } from "@jupyterlab/apputils";
import type { NotebookPanel } from "@jupyterlab/notebook";
import { Widget } from "@lumino/widgets";
import { announceWhenRendered, liveRegion, spokenText } from "../../announce";
import { _ } from "../../i18n";
import { button, element } from "../../terminal/dom";
import type { Connection } from "../dock/connection";
import type { Practice } from "./practice-link";
import { type Question, questionForm } from "./practice-question";
import { copyButton } from "./share-link";

const LAST_MINUTES = 10;

export interface Button {
  label: string;
  /** What the kernel is asked to do. The verbs `open` and `continue` pass `value` to `Exits` instead. */
  verb: string;
  value: unknown;
  title?: string;
  /** A warning that the learner must accept first. */
  confirm?: string;
  disabled?: boolean;
  primary?: boolean;
  current?: boolean;
  flagged?: boolean;
  seen?: boolean;
}

export interface Block {
  markdown?: string;
  html?: string;
  note?: string;
  /** What the link beside the note opens. */
  link?: Practice | null;
  /** The seconds that remain. The kernel gets the verb `tick` when they have passed. */
  timer?: number | null;
  buttons?: Button[];
  /** The kernel gets the verb `answer`, with the question's index and the number of the choice. */
  question?: Question;
  style?: string;
  /** The columns of a row that expands to show `blocks`. */
  summary?: string[];
  blocks?: Block[];
  /** Whether a change scrolls to this block, or to the top of the pane. */
  reveal?: boolean;
  top?: boolean;
}

/** The buttons that leave a practice. */
export interface Exits {
  open(practice: Practice): void;
  /** Open the track's next step. `home` is the link to the home page, relative to the notebook. */
  continueTrack(home: string): void;
}

export class PracticeView extends Widget {
  /** The page's buttons for the workbench's bar. */
  readonly toolbar = element("span", { class: "k8slab-workbench-actions" });
  private toolbarKey = "";
  private drawn: { key: string; node: HTMLElement }[] = [];
  private deadline = Number.POSITIVE_INFINITY;
  private readonly clock = element("span", { class: "k8slab-practice-clock", role: "timer" });
  private readonly progress = element("p", { class: "k8slab-practice-progress", role: "status" });
  private readonly content = element("div");
  private isBusy = false;
  private lastVerb = "";
  /** Whether a block has been announced since the last action. */
  private hasAnswered = false;

  constructor(
    private readonly panel: NotebookPanel,
    private readonly connection: Connection,
    private readonly exits: Exits,
    private readonly afterAction: () => void,
  ) {
    super();
    liveRegion();
    this.addClass("k8slab-practice");
    this.node.append(this.progress, this.content);
    connection.practiceChanged.connect(this.draw, this);
    connection.progressed.connect(this.onProgress, this);
    const timer = setInterval(() => this.tick(), 500);
    this.disposed.connect(() => clearInterval(timer));
    this.draw();
  }

  /** Replace only the blocks that have changed, so that the others keep their focus and their selection. */
  private draw(): void {
    const blocks = this.connection.practice?.blocks ?? [];
    const seconds = blocks.find((block) => "timer" in block)?.timer ?? Number.POSITIVE_INFINITY;
    this.deadline = Date.now() + seconds * 1000;
    if (!blocks.length) this.setBusy(false);
    const toolbar = this.connection.practice?.toolbar ?? [];
    if (JSON.stringify(toolbar) !== this.toolbarKey)
      this.toolbar.replaceChildren(...toolbar.map((one) => this.button(one)));
    this.toolbarKey = JSON.stringify(toolbar);
    for (const { node } of this.drawn.splice(blocks.length)) node.remove();
    blocks.forEach((block, index) => {
      const key = JSON.stringify({ ...block, timer: typeof block.timer });
      const old = this.drawn[index];
      if (old?.key === key) return;
      const [node, before] = [this.nodeOf(block), old ? spokenText(old.node) : ""];
      const focused = [...(old?.node.querySelectorAll("button") ?? [])].indexOf(document.activeElement as never);
      if (old) old.node.replaceWith(node);
      else this.content.append(node);
      node.querySelectorAll("button")[focused]?.focus();
      this.drawn[index] = { key, node };
      if (block.reveal && old) this.announceBlock(node, before);
      if (block.top) this.parent?.node.scrollTo(0, 0);
      // Markdown is rendered a moment later.
      else if (block.reveal && old && (block.html || block.markdown)) {
        setTimeout(() => node.scrollIntoView({ block: "nearest" }), 100);
      }
    });
    this.tick();
  }

  /** Announce a block without the text that it had `before`, because each hint is added to the earlier ones. */
  private announceBlock(node: Element, before = ""): void {
    this.hasAnswered = true;
    announceWhenRendered(node, () => {
      const text = spokenText(node);
      return (text.startsWith(before) && text.slice(before.length)) || text;
    });
  }

  private nodeOf(block: Block): HTMLElement {
    if (block.summary) return this.expandable(block.summary, block.blocks ?? []);
    const node = element("div", { class: `k8slab-practice-block is-${block.style ?? Object.keys(block)[0]}` });
    if (block.markdown) node.append(this.markdown(block.markdown));
    // The kernel has escaped everything that came from the learner, as it does for a cell's output.
    if (block.html) node.innerHTML = block.html;
    if (block.note) node.append(element("span", {}, block.note), ...copyButton(block.link));
    if (typeof block.timer === "number") node.append(this.clock);
    for (const one of block.buttons ?? []) node.append(this.button(one));
    const { question } = block;
    if (question) node.append(questionForm(question, (number) => this.act("answer", [question.index, number])));
    return node;
  }

  private markdown(text: string): HTMLElement {
    const { rendermime } = this.panel.content;
    const renderer = rendermime.createRenderer("text/markdown");
    void renderer.renderModel(rendermime.createModel({ data: { "text/markdown": text } })).then(() => {
      // Code scrolls sideways, because wrapping would change what its indentation means.
      for (const code of renderer.node.querySelectorAll("pre")) code.tabIndex = 0;
    });
    return renderer.node;
  }

  private expandable(columns: string[], blocks: Block[]): HTMLElement {
    const summary = element(
      "summary",
      { "data-mark": columns[0] },
      ...columns.map((text) => element("span", {}, text)),
    );
    const node = element("details", {}, summary);
    node.addEventListener("toggle", () => node.append(...blocks.map((block) => this.nodeOf(block))), { once: true });
    return node;
  }

  private button(one: Button): HTMLElement {
    const node = button(
      one.label,
      () => this.click(one),
      one.title ? { title: one.title, "aria-label": one.title } : {},
    );
    node.disabled = Boolean(one.disabled);
    if (one.current) node.ariaCurrent = "step";
    for (const state of ["primary", "flagged", "seen"] as const)
      node.classList.toggle(`is-${state}`, Boolean(one[state]));
    return node;
  }

  private async click({ label, verb, value, confirm }: Button): Promise<void> {
    if (confirm && !(await confirmed(label, confirm))) return;
    if (verb === "open") this.exits.open(value as Practice);
    else if (verb === "continue") this.exits.continueTrack(String(value));
    else this.act(verb, value);
  }

  private act(verb: string, value: unknown): void {
    if (this.isBusy) return;
    this.setBusy(true);
    this.lastVerb = verb;
    this.hasAnswered = false;
    this.connection.act(verb, value);
  }

  private setBusy(isBusy: boolean): void {
    this.isBusy = isBusy;
    this.toggleClass("is-busy", isBusy);
    this.progress.textContent = "";
  }

  private onProgress(_sender: unknown, step: { progress?: string; done?: string }): void {
    if (step.done !== undefined) {
      this.setBusy(false);
      // A check with the same verdict as the last one changes no block.
      const verdict = this.lastVerb === "check" && !step.done && this.content.querySelector(".k8slab-feedback");
      if (verdict && !this.hasAnswered) this.announceBlock(verdict);
      this.afterAction();
      this.focusNextStep();
    }
    this.progress.textContent = step.progress ?? step.done ?? "";
  }

  /** Give the keyboard to an open question after a check or an answer, and to the main button after the last answer. */
  private focusNextStep(): void {
    if (this.lastVerb !== "check" && this.lastVerb !== "answer") return;
    const form = this.content.querySelector<HTMLElement>(".k8slab-practice-question");
    if (form) {
      form.querySelector("input")?.focus({ preventScroll: true });
      const verdict = this.lastVerb === "answer" ? form.parentElement?.previousElementSibling : null;
      // `draw` scrolls a moment later too. If the last answer's verdict and the question do not both fit, the verdict wins.
      setTimeout(() => {
        form.scrollIntoView({ block: "nearest" });
        verdict?.scrollIntoView({ block: "nearest" });
      }, 150);
    } else if (this.lastVerb === "answer") this.content.querySelector<HTMLElement>("button.is-primary")?.focus();
  }

  private tick(): void {
    if (!Number.isFinite(this.deadline)) return;
    const seconds = Math.max(0, Math.ceil((this.deadline - Date.now()) / 1000));
    const time = new Date(seconds * 1000).toISOString().slice(12, 19);
    this.clock.textContent = _("{time} left", { time });
    this.clock.classList.toggle("is-short", seconds <= LAST_MINUTES * 60);
    if (seconds > 0 || this.isBusy) return;
    this.deadline = Number.POSITIVE_INFINITY;
    this.act("tick", null);
  }
}

/** Ask before an action that cannot be undone. Enter cancels it. */
export async function confirmed(label: string, body: string): Promise<boolean> {
  const buttons = [Dialog.cancelButton(), Dialog.warnButton({ label })];
  return (await showDialog({ title: label, body, buttons, defaultButton: 0 })).button.accept;
}
