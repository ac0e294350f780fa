// The parts of the board that differ in a replay, where nothing can change the cluster.

import { button, el } from "../../../k8slab/widgets/static/elements.js";
import { Inspector } from "../../../k8slab/widgets/static/inspector.js";
import { Replay } from "../../../k8slab/widgets/static/replay.js";
import type { ViewParts } from "../board/view";
import { _ } from "../i18n";

/** The most real milliseconds that one frame accounts for, so that a hidden page causes no jump. */
const MAX_STEP = 250;

/** Plays a recording at a constant speed, so that its waits keep their proportions. */
class Playback extends Replay {
  override step(now: number, speed: number): void {
    const { timeline } = this.session;
    if (!this.playing) return;
    const passed = this.last ? Math.min(now - this.last, MAX_STEP) : 0;
    this.last = now;
    this.session.seekTime(timeline.time + passed * 1000 * speed);
    this.playing = !timeline.live;
  }

  /** Show no note about the past, because all of a recording is past. */
  override tell(): void {}
}

/** The inspector without actions, and with the tabs that a recording can answer. */
class RecordedInspector extends Inspector {
  override buttons(_thing: unknown, _head: unknown, _replica: unknown, card: unknown): HTMLElement[] {
    return this.owner(card);
  }

  override opener(): null {
    return null;
  }

  override shown(kind: string) {
    return super.shown(kind).filter(([tab]) => tab === "" || tab === "why");
  }

  override causes(card: { diagnosis: unknown }): HTMLElement[] {
    const parts: HTMLElement[] = super.causes(card);
    for (const part of parts) part.querySelector("button")?.remove();
    return parts;
  }
}

function helpDialog(close: () => void): HTMLElement {
  const keys = [
    ["p", _("play or pause")],
    [_("[ and ]"), _("go back or forward in time")],
    ["l", _("go to the end")],
    ["/", _("find a Pod or node")],
    ["Tab", _("move the focus to the picture")],
    [_("Arrows"), _("move between nodes and Pods")],
    ["Enter", _("select and show details")],
  ];
  const title = _("Keyboard shortcuts");
  return el(
    "div",
    { class: "k8slab-help", role: "dialog", "aria-label": title, hidden: true },
    el("h4", {}, title),
    el("dl", {}, ...keys.flatMap(([key, text]) => [el("dt", {}, el("kbd", {}, key)), el("dd", {}, text)])),
    button(_("Close"), _("Close (Esc)"), close, undefined),
  );
}

/** In a frame of 800 pixels, the inspector needs the full height beside the board. */
export const RECORDED: ViewParts = { Replay: Playback, Inspector: RecordedInspector, helpDialog, inspectorBeside: 720 };
