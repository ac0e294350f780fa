// The "What if?" prompt, which takes the place of a slide. The kernel's side is k8slab/widgets/what_if.py.

import type { AnyModel } from "@anywidget/types";
import { addStyle } from "../bundles";
import { _ } from "../i18n";
import { commandLine, element, isTable, paragraphs } from "./content";
import css from "./what-if.css";

/** The trait `experiment`. It is empty while the prompt is closed. */
interface Experiment {
  log?: { command: string; output: string; failed: boolean }[];
  /** The commands that run after the current wait. */
  queue?: string[];
  waiting?: boolean;
  /** The view that the presenter can switch to, if the slide does not show the board. */
  otherView?: "" | "board" | "slide";
}

const WAITS = ["10s", "1m", "5m"];

addStyle(css);

function button(label: string, title: string, click: () => void): HTMLButtonElement {
  const made = Object.assign(element("button", "", label), { type: "button", title });
  made.addEventListener("click", click);
  return made;
}

export class WhatIf {
  private readonly input = element("input", "");
  private readonly log = element("div", "log");
  private readonly viewButton = button("", "", () => this.send("switch-view"));
  private readonly panel = element("div", "slide what-if", this.header(), this.log, this.prompt());
  /** The prompt opens before the kernel answers, so that the first letters of a command are not taken for keys. */
  private isOpening = false;
  private readonly history: string[] = [];
  private position = 0;

  constructor(
    private model: AnyModel,
    private root: HTMLElement,
    private redraw: () => void,
  ) {
    this.log.tabIndex = 0;
    this.log.setAttribute("role", "log");
  }

  get isAvailable(): boolean {
    return this.model.get("experiments") === true;
  }

  get isOpen(): boolean {
    return this.isOpening || this.state.log !== undefined;
  }

  private get state(): Experiment {
    return this.model.get("experiment") ?? {};
  }

  open(): void {
    if (!this.isAvailable) return;
    this.isOpening = true;
    this.redraw();
    this.send("what-if");
  }

  /** Handle a key while the prompt is open. Return false for the keys that still turn slides. */
  takes(event: KeyboardEvent): boolean {
    const target = event.target as HTMLElement;
    if (!this.isOpen || event.key.startsWith("Page") || target.closest(".k8slab-view")) return false;
    const isTyping = target === this.input;
    if (!isTyping && (event.key === "ArrowLeft" || event.key === "ArrowRight")) return false;
    event.stopPropagation();
    // An input method uses Enter, Escape and the arrow keys itself.
    if (event.isComposing) return true;
    if (event.key === "Escape") this.send("return");
    else if (isTyping) this.edit(event);
    else if (event.key.length === 1 && event.key !== " " && !event.ctrlKey && !event.metaKey) this.input.focus();
    return true;
  }

  /** Show the prompt below a new bar. The input stays in the page, so that it keeps its text and the focus. */
  draw(bar: HTMLElement): void {
    const { log, queue = [], waiting = false, otherView = "" } = this.state;
    if (log) this.isOpening = false;
    const hadFocus = this.root.firstElementChild?.matches(":focus-within");
    if (this.panel.parentElement === this.root) this.root.firstElementChild?.replaceWith(bar);
    else this.root.replaceChildren(bar, this.panel);
    if (hadFocus) this.input.focus({ preventScroll: true });
    this.viewButton.hidden = !otherView;
    this.viewButton.textContent = otherView === "board" ? _("Show the board") : _("Show the slide's view");
    const entries = (log ?? []).flatMap(({ command, output, failed }) => [
      command ? commandLine(command) : "",
      output ? element("pre", failed ? "failed" : isTable(output) ? "table" : "", output) : "",
    ]);
    if (waiting) entries.push(element("pre", "pending", _("Lab time is passing…")));
    entries.push(...queue.map((command) => element("pre", "command pending", command)));
    const help = _(
      "Type a `kubectl` command, or a fault such as `fail_node worker-1`. Then let time pass, as with `wait 30s`.\n\nAll changes are undone when you return to the slide.",
    );
    this.log.replaceChildren(...(entries.length ? entries : paragraphs(help)));
    // A long output starts at its command, so that a table's header is visible.
    const newest = [...this.log.querySelectorAll<HTMLElement>(".command")].pop();
    this.log.scrollTop = (newest?.offsetTop ?? 0) - 4;
  }

  private send(kind: string, more = {}): void {
    this.model.send({ k: kind, ...more });
    this.input.focus({ preventScroll: true });
  }

  private edit(event: KeyboardEvent): void {
    if (event.key === "Enter") this.submit();
    else if (event.key === "ArrowUp" || event.key === "ArrowDown") this.recall(event.key === "ArrowUp" ? -1 : 1);
    else return;
    event.preventDefault();
  }

  private submit(): void {
    const line = this.input.value.trim();
    this.input.value = "";
    if (line === "exit") this.send("return");
    else if (line) {
      this.position = this.history.push(line);
      this.send("command", { line });
    }
  }

  private recall(step: number): void {
    const position = this.position + step;
    if (position < 0 || position > this.history.length) return;
    this.position = position;
    this.input.value = this.history[position] ?? "";
  }

  private header(): HTMLElement {
    const back = button(_("Return to the slide"), _("Undo all changes (Page Up, or type exit)"), () =>
      this.send("return"),
    );
    return element("div", "header", element("b", "", _("What if?")), this.viewButton, back);
  }

  private prompt(): HTMLElement {
    Object.assign(this.input, { type: "text", spellcheck: false, autocomplete: "off", autocapitalize: "off" });
    this.input.placeholder = "kubectl get pods";
    this.input.setAttribute("aria-label", _("Command"));
    const waits = WAITS.map((duration) =>
      button(`+${duration}`, _("Let {duration} pass", { duration }), () =>
        this.send("command", { line: `wait ${duration}` }),
      ),
    );
    return element("div", "prompt", this.input, ...waits);
  }
}
