// The board's second source of frames: it answers the live view's messages from a recording, as a kernel would.

import type { AnyModel } from "@anywidget/types";
import type { Session } from "../../../k8slab/widgets/static/session.js";
import type { CatchUp } from "../board/catch-up";
import { connect, View } from "../board/view";
import { _ } from "../i18n";
import type { Walkthrough } from "../scene/steps";
import { type CommMessage, Model } from "../site/widgets";
import { causesHtml, latestWarning } from "./causes";
import { CommandLog } from "./command-log";
import { RECORDED } from "./parts";
import { defaultSpeed, Playback } from "./playback";
import type { Card, Message, Moment, Part, Recording } from "./recording";
import { bytesOf } from "./unpack";

/** The constants of the board's look. `k8slab/widgets/frontend_bundles.py` declares them. */
declare const LOOK: { schema: number };

const BOARD = "board";
/** While a replay plays, the requests of the traffic diagram start again after this many milliseconds. */
const REPEAT = 1200;

/** Return the board's traits for the option `system`: true draws the system Pods, false hides them, null counts them. */
function systemTraits(system: boolean | null): { system: boolean; unfolds_system: boolean } {
  return { system: system !== false, unfolds_system: system === true };
}

/** The view's model. It ignores a change to a mode that was not recorded, which a key or a picture may ask for. */
class RecordedModel extends Model {
  override set(name: string, value: unknown): void {
    if (name !== "mode" || this.get<unknown[]>("recorded_modes")?.includes(value)) super.set(name, value);
  }
}

export class Source {
  readonly view: View;
  readonly log: CommandLog;
  private readonly model: Model;
  private readonly session: Session;
  private readonly catchUp: CatchUp;
  /** The number of parts that the view has. Later ones are held back, because they would give away a prediction. */
  private count = 0;
  /** The number of the last message. Going back sends messages again, which the view must take as new ones. */
  private seq = 0;
  private drawing: Message | undefined;
  private flights: { message?: Message; sentAt: number } = { sentAt: 0 };

  constructor(
    private readonly recording: Recording,
    element: HTMLElement,
  ) {
    const { options } = recording;
    const walkthrough = recording.walkthrough ? {} : null;
    const constants = { schema: LOOK.schema, paused: true, height: null, branch: { names: [], at: 0 } };
    const state = {
      ...options,
      ...systemTraits(options.system),
      ...constants,
      speed: options.speed ?? 1,
      walkthrough,
      recorded_modes: [BOARD, options.mode],
    };
    // The view starts a timer after it has sent a request, so the answer must come later.
    this.model = new RecordedModel(state, (message) => queueMicrotask(() => this.answer(message)));
    const { session, catchUp } = connect(this.model as unknown as AnyModel);
    this.session = session;
    this.catchUp = catchUp;
    this.log = new CommandLog(recording.log ?? []);
    const replay = () => new Playback(session, this.log, options.speed !== null);
    this.view = new View(session, catchUp, element, { ...RECORDED, replay });
  }

  /** Show the whole recording of a lab, at the time at which it opens. */
  showLab(): void {
    const { options, parts } = this.recording;
    this.showPart(parts.length - 1);
    this.update({ speed: options.speed ?? defaultSpeed(this.session) });
    this.seek(options.time ?? parts[0].time);
    if (options.stepping) this.stepThrough();
  }

  /** Open the walkthrough at the last command or fault up to the time that is shown. */
  private stepThrough(): void {
    const { walkthrough } = this.recording;
    const steps = walkthrough?.steps ?? [];
    const begun = steps.filter(({ isTrigger, start }) => isTrigger && start <= this.moment.time);
    const first = begun.length ? steps.indexOf(begun[begun.length - 1]) : 0;
    this.pause();
    this.update({ walkthrough: { ...walkthrough, first, keepsTime: true } });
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
        ...systemTraits(view.system),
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
    if (this.isStepping) return;
    if (timeline.live) this.seek(timeline.start);
    if (!this.view.replay.playing) this.view.replay.toggle();
    this.view.request();
  }

  pause(): void {
    if (this.view.replay.playing) this.view.togglePlay();
  }

  get isStepping(): boolean {
    return Boolean(this.model.get<Walkthrough | null>("walkthrough")?.steps);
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
    else if (verb === "walkthrough") this.stepThrough();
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
    const latest = (isFlights: boolean) =>
      this.recording.drawings.findLast(([time, { k }]) => time <= moment.time && isFlights === (k === "fly"))?.[1];
    const drawing = latest(false);
    if (drawing && drawing !== this.drawing) this.send({ ...drawing, past: isPast });
    this.drawing = drawing;
    this.sendFlights(latest(true));
    const target = this.model.get<string>("selected") ?? "";
    this.send({ k: "detail", target, card: this.card(target), t: isPast ? moment.time : null });
    if (this.session.question) this.tell(target);
  }

  /** Start the moving requests or writes. Requests go on until the next drawing, while each write happens once. */
  private sendFlights(message: Message | undefined): void {
    const now = performance.now();
    const repeats = message?.mode === "traffic" && this.view.replay.playing && now - this.flights.sentAt > REPEAT;
    if (!message || (message === this.flights.message && !repeats)) return;
    this.flights = { message, sentAt: now };
    this.send(message);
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
