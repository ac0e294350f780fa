// The terminal's clock: lab time, pause and skip ahead.

import { clockText } from "../../../k8slab/widgets/static/timeline.js";
import { _ } from "../i18n";
import { button, element, setText } from "./dom";
import type { ClockState, ViewMessage } from "./protocol";

export class Clock {
  readonly node = element("div", { class: "k8slab-terminal-clock", role: "group", "aria-label": _("Lab time") });
  private readonly time = element("span", { role: "timer", title: _("Lab time") });
  private readonly toggle: HTMLButtonElement;
  private playing = false;

  constructor(send: (message: ViewMessage) => void) {
    this.toggle = button(_("Play"), () => send({ k: this.playing ? "pause" : "play" }), { class: "is-toggle" });
    const skip = (label: string, seconds: number, title: string) =>
      button(label, () => send({ k: "skip", seconds }), { title });
    this.node.append(
      this.time,
      this.toggle,
      skip("+10s", 10, _("Skip ahead 10 seconds")),
      skip("+1m", 60, _("Skip ahead 1 minute")),
    );
  }

  show({ time, playing, held }: ClockState): void {
    this.playing = playing;
    setText(this.time, clockText(time).replace(/\.\d/, ""));
    this.node.dataset.state = playing ? "running" : held ? "paused" : "idle";
    setText(this.toggle, playing ? _("Pause") : held ? _("Resume") : _("Play"));
    if (playing) this.toggle.title = _("Pause lab time");
    else this.toggle.title = held ? _("Lab time is paused") : _("Lab time starts when you type in the terminal");
  }
}
