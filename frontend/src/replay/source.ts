// The board's second source of frames: it answers the live view's messages from a recording, as a kernel would.

import type { AnyModel } from "@anywidget/types";
import type { Session } from "../../../k8slab/widgets/static/session.js";
import type { CatchUp } from "../board/catch-up";
import { connect, View } from "../board/view";
import { _ } from "../i18n";
import { type CommMessage, Model } from "../site/widgets";
import { causesHtml, latestWarning } from "./causes";
import { RECORDED } from "./parts";
import type { Card, Message, Moment, Part, Recording } from "./recording";
import { bytesOf } from "./unpack";

/** The constants of the board's look. `k8slab/widgets/frontend_bundles.py` declares them. */
declare const LOOK: { schema: number };

const BOARD = "board";
/** The default speed is the first of these at which a recording plays within `PLAYS_IN` real seconds. */
const SPEEDS = [1, 2, 5, 10, 30, 60, 300, 3600];
const PLAYS_IN = 30;

/** The view's model. It ignores a change to a mode that was not recorded, which a key or a picture may ask for. */
class RecordedModel extends Model {
  override set(name: string, value: unknown): void {
    if (name !== "mode" || this.get<unknown[]>("recorded_modes")?.includes(value)) super.set(name, value);
  }
}

export class Source {
  readonly view: View;
  private readonly model: Model;
  private readonly session: Session;
  private readonly catchUp: CatchUp;
  /** The number of parts that the view has. Later ones are held back, because they would give away a prediction. */
  private count = 0;
  /** The number of the last message. Going back sends messages again, which the view must take as new ones. */
  private seq = 0;
  private drawing: Message | undefined;

  constructor(
    private readonly recording: Recording,
    element: HTMLElement,
  ) {
    const { options, parts } = recording;
    const seconds = (parts[parts.length - 1].time - parts[0].time) / 1e6;
    const speed = options.speed ?? SPEEDS.find((each) => seconds / each <= PLAYS_IN) ?? SPEEDS.at(-1);
    const constants = { schema: LOOK.schema, paused: true, height: null, branch: { names: [], at: 0 } };
    const state = { ...options, ...constants, speed, recorded_modes: [BOARD, options.mode] };
    // The view starts a timer after it has sent a request, so the answer must come later.
    this.model = new RecordedModel(state, (message) => queueMicrotask(() => this.answer(message)));
    const { session, catchUp } = connect(this.model as unknown as AnyModel);
    this.session = session;
    this.catchUp = catchUp;
    this.view = new View(session, catchUp, element, RECORDED);
  }

  /** Show the recording up to the end of a part. The step to the next part is animated. */
  showPart(index: number): void {
    const { session, recording } = this;
    const parts = recording.parts.slice(0, index + 1);
    const isNext = index > 0 && index === this.count;
    this.view.replay.scrub(Infinity);
    this.catchUp.clearMarks();
    const { view, drawings = [], walkthrough } = parts[index];
    if (view) {
      // A reader who comes back from the next slide sees the last step first.
      const first = index < this.count ? (walkthrough?.steps?.length ?? 0) - 1 : 0;
      this.update({
        ...view,
        recorded_modes: [BOARD, view.mode],
        walkthrough: walkthrough ? { ...walkthrough, first } : null,
      });
    }
    for (const part of isNext ? [parts[index]] : parts) {
      for (const [content, buffers] of part.messages) {
        const numbered = content.k === "names" ? { of: this.seq } : { seq: ++this.seq };
        this.send({ ...content, ...numbered, history: !isNext }, buffers);
      }
    }
    this.count = index + 1;
    session.events = parts.flatMap((part) => part.events);
    session.seen += 1;
    this.send({ k: "marks", marks: parts.flatMap((part) => part.marks) });
    for (const drawing of drawings) this.send({ ...drawing, past: false });
    this.refresh();
  }

  /** Show a lab time, and stop playing. */
  seek(time: number): void {
    this.view.replay.slide(time);
    this.refresh();
  }

  /** Play from the time that is shown, or from the beginning if that is the end. */
  play(): void {
    const { timeline } = this.session;
    if (timeline.live) this.seek(timeline.start);
    if (!this.view.replay.playing) this.view.replay.toggle();
    this.view.request();
  }

  pause(): void {
    if (this.view.replay.playing) this.view.togglePlay();
  }

  private get part(): Part {
    return this.recording.parts[this.count - 1];
  }

  private get moment(): Moment {
    const { timeline } = this.session;
    return { time: timeline.live ? timeline.now : timeline.time, revision: this.part.revision };
  }

  private update(state: Record<string, unknown>): void {
    this.model.receive({ method: "update", state }, []);
  }

  private send(content: Message, buffers: string[] = []): void {
    const views = buffers.map((text) => new DataView(bytesOf(text).buffer));
    this.model.receive({ method: "custom", content }, views);
  }

  private answer({ state, content }: CommMessage): void {
    const { verb } = (state?.intent ?? {}) as { verb?: string };
    if (verb) this.send({ k: "heard" });
    if (verb === "play") this.play();
    else if (verb) this.view.toast({ text: _("This is a replay, so the cluster cannot be changed.") });
    else if (content?.k === "tell") this.tell(String(content.target));
    else {
      // A slide's own view was recorded only at the end of its step.
      if (this.part.view && state?.mode && state.mode !== BOARD) this.view.replay.scrub(Infinity);
      else if (this.part.view && !this.session.timeline.live) this.model.set("mode", BOARD);
      this.refresh();
    }
  }

  /** Send the drawing and the selected object's summary for the time that is shown. */
  private refresh(): void {
    const { moment } = this;
    const isPast = !this.session.timeline.live;
    const drawing = this.recording.drawings.findLast(([time]) => time <= moment.time)?.[1];
    if (drawing && drawing !== this.drawing) this.send({ ...drawing, past: isPast });
    this.drawing = drawing;
    const target = this.model.get<string>("selected") ?? "";
    this.send({ k: "detail", target, card: this.card(target), t: isPast ? moment.time : null });
    if (this.session.question) this.tell(target);
  }

  /** Return an object's summary at the time that is shown, or null if it does not exist then. */
  private card(target: string): (Card & { diagnosis: { causes: string[] } }) | null {
    const { moment, recording } = this;
    const versions = recording.cards[target];
    const card = versions?.findLast(([revision, time]) => revision <= moment.revision && time <= moment.time)?.[2];
    if (!card) return null;
    const usage = recording.usage?.[target]?.findLast(([time]) => time <= moment.time)?.[1] ?? [];
    const causes = (this.session.timeline.live && this.part.problems?.[target]) || latestWarning(card);
    return { ...card, rows: card.rows.toSpliced(1, 0, ...usage), diagnosis: { causes } };
  }

  private tell(target: string): void {
    const html = causesHtml(this.recording, target, this.moment, this.card(target)?.diagnosis.causes ?? []);
    this.send({ k: "told", target, what: "why", html });
  }
}
