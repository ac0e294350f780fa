// The cluster at the top of the first page: a replay at first, and then a live one with a button that fails a node.
// Its Python side is lite/embed/start.py.

import { announce, liveRegion, sentences } from "../announce";
import { _ } from "../i18n";
import type { DemoReplay, Step } from "./demo-replay";
import type { Kernel } from "./kernel";
import { boardShown, describe, part } from "./page";

export class Demo {
  private readonly root = part("#demo");
  private readonly button = part<HTMLButtonElement>("#demo-button");
  private readonly title = part("#demo-title");
  private readonly text = part("#demo-text");
  private readonly status = part("#demo-status");
  private readonly healthy = { title: this.title.textContent, text: this.text.textContent };
  private readonly failLabel = this.button.textContent;
  private ready?: Promise<Kernel>;
  /** Counts clicks, so that a reset ends the run before it. */
  private clicks = 0;

  constructor(
    private readonly kernel: Promise<Kernel>,
    private readonly replay: DemoReplay,
  ) {}

  async start(): Promise<void> {
    liveRegion();
    this.ready = this.prepare();
    void this.replay.follow((step) => this.clicks % 2 || this.say(step ?? this.healthy));
    this.button.addEventListener("click", ({ detail }) => {
      // The second half of a double click would reset the cluster at once.
      if (detail < 2) this.click().catch((error) => this.showError(error));
    });
    try {
      await this.ready;
      await this.replay.finished();
      this.goLive();
    } catch (error) {
      this.showError(error);
    }
  }

  /** Draw the live board behind the replay. */
  private async prepare(): Promise<Kernel> {
    const kernel = await this.kernel;
    const board = part("#board");
    await kernel.show(await kernel.call<string>("open_demo"), board);
    await boardShown(board);
    this.root.dataset.python = "ready";
    this.status.textContent = _("This is a replay. Python is ready, so the button runs it live.");
    return kernel;
  }

  private goLive(): void {
    if (this.root.dataset.state === "live") return;
    this.replay.remove();
    this.root.dataset.state = "live";
    this.status.textContent = _("Live. This cluster runs in your browser.");
    if (this.clicks % 2 === 0) this.say({ ...this.healthy, text: _("Your turn: fail a node, or click any Pod.") });
  }

  private async click(): Promise<void> {
    const click = ++this.clicks;
    const isReset = click % 2 === 0;
    this.button.classList.toggle("is-primary", isReset);
    this.button.textContent = isReset ? this.failLabel : _("Reset the cluster");
    if (isReset) this.answer(this.healthy);
    else if (!this.root.dataset.python)
      this.answer({ title: _("Starting the cluster"), text: _("The node will fail in a moment.") });
    const kernel = (await this.ready) as Kernel;
    if (click !== this.clicks) return;
    this.goLive();
    await kernel.call("reset_demo");
    for (let last = isReset; !last && click === this.clicks; ) {
      const step = await kernel.call<Step>("next_demo_step");
      if (click === this.clicks) this.answer(step);
      last = step.last;
    }
  }

  private say({ title, text }: Omit<Step, "last">): void {
    this.title.textContent = title;
    this.text.textContent = text;
  }

  /** Show a step that the visitor has asked for. Only these are announced, and not those of the replay. */
  private answer(step: Omit<Step, "last">): void {
    this.say(step);
    announce(sentences(step.title, step.text));
  }

  /** Report a failure of Python below the board, so that a replay keeps its captions. */
  private showError(error: unknown): void {
    this.root.dataset.python = "failed";
    this.button.disabled = true;
    this.status.textContent = describe(error);
    announce(describe(error));
    if (this.clicks % 2 && this.root.dataset.state !== "live") this.say(this.healthy);
    this.clicks = 0;
  }
}
