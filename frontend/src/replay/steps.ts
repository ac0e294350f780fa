// The steps of a scenario's replay: the presenter's slides, turned without a kernel.

import type { AnyModel } from "@anywidget/types";
import slides from "../presenter/slides";
import { turnWalkthrough } from "../scene/turn";
import { Model } from "../site/widgets";
import type { Recording } from "./recording";
import type { Source } from "./source";

export class Steps {
  private readonly model: Model;
  private number = 0;

  constructor(
    private readonly recording: Recording,
    private readonly source: Source,
    readonly element: HTMLElement,
  ) {
    const state = { page: recording.parts[0].page, chosen: 0, theme: recording.options.theme, notes: false };
    this.model = new Model(state, ({ content }) => {
      if (content?.k === "reset") this.show(0);
      else if (content) this.turn(content.k === "next" ? 1 : -1);
    });
    this.show(this.rememberedNumber());
    slides.render({ model: this.model as unknown as AnyModel, el: element });
  }

  /** Go one slide forward (1) or back (-1), and return whether there was one. */
  turn(direction: number): boolean {
    if (turnWalkthrough(this.element.closest(".k8slab-stage"), direction)) return true;
    const exists = this.number + direction in this.recording.parts;
    if (exists) this.show(this.number + direction);
    return exists;
  }

  /** Return the slide at which this frame was left. reveal.js unloads a frame, which keeps only its name. */
  private rememberedNumber(): number {
    const number = Number(/^k8slab-slide-(\d+)$/.exec(window.name)?.[1]);
    return number in this.recording.parts ? number : 0;
  }

  private show(number: number): void {
    const { page } = this.recording.parts[number];
    // The reader's choice is kept only from a question to its answer.
    const chosen = page?.question?.right && number === this.number + 1 ? this.model.get("chosen") : 0;
    this.number = number;
    // A name that the page's author has given to the frame stays.
    if (parent !== window && /^(k8slab-slide-|$)/.test(window.name)) window.name = `k8slab-slide-${number}`;
    this.model.receive({ method: "update", state: { page, chosen } }, []);
    this.source.showPart(number);
  }
}
