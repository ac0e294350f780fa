// The toolbar: the clock with its controls, the choice of picture, and the filters.

import { MODES } from "../../../k8slab/widgets/static/controls.js";
import { button, el, ICONS, svg } from "../../../k8slab/widgets/static/elements.js";
import type { Session } from "../../../k8slab/widgets/static/session.js";
import { clockText } from "../../../k8slab/widgets/static/timeline.js";
import { _ } from "../i18n";
import { TimelineSlider } from "./timeline-slider";

const SPEEDS = [0.5, 1, 2, 5, 10, 30, 60, 300];

export interface ToolbarActions {
  play(): void;
  step(): void;
  stepThrough(): void;
  live(): void;
  seekTime(microseconds: number): void;
  set(trait: string, value: unknown): void;
  branch(index: number): void;
  compare(): void;
  create(): void;
  export(): void;
  help(): void;
}

/** The state of a real cluster's connection. It is empty for a simulated lab. */
export type Mirror = Partial<Record<"label" | "server" | "problem" | "actions" | "views", string>>;

type Option = [value: string | number, label: string, title?: string];

function select(label: string, choose: (value: string) => void): HTMLSelectElement {
  const made: HTMLSelectElement = el("select", { class: "k8slab-select", "aria-label": label, title: label });
  made.addEventListener("change", () => choose(made.value));
  return made;
}

/** Give a menu these options. It is rebuilt only when they change, so that an open menu stays open. */
function offer(menu: HTMLSelectElement, options: Option[], chosen: unknown): void {
  const key = JSON.stringify(options);
  if (menu.dataset.options !== key)
    menu.replaceChildren(...options.map(([value, text, title]) => el("option", { value, title }, text)));
  if (menu.dataset.options !== key || menu.dataset.chosen !== String(chosen)) menu.value = String(chosen);
  Object.assign(menu.dataset, { options: key, chosen });
}

export class Toolbar {
  readonly element: HTMLElement;
  readonly create: HTMLButtonElement;
  readonly export: HTMLButtonElement;
  readonly stepThrough: HTMLButtonElement;
  private readonly play: HTMLButtonElement;
  private readonly step: HTMLButtonElement;
  private readonly live: HTMLButtonElement;
  private readonly compare: HTMLButtonElement;
  private readonly speed: HTMLSelectElement;
  private readonly branch: HTMLSelectElement;
  private readonly namespace: HTMLSelectElement;
  private readonly mode: HTMLSelectElement;
  private readonly clock: HTMLElement = el(
    "span",
    { class: "k8slab-clock", role: "timer", title: _("Lab time") },
    "0.0s",
  );
  private readonly pace: HTMLElement = el("span", { class: "k8slab-pace" });
  private readonly timeline: TimelineSlider;
  private readonly system: HTMLInputElement = el("input", { type: "checkbox" });
  private readonly systemLabel: HTMLElement;
  private shownPace = "";

  constructor(
    actions: ToolbarActions,
    private search: HTMLElement,
  ) {
    const iconButton = (label: string, title: string, action: () => void, icon?: string) => {
      const made = button(label, title, action, icon);
      made.setAttribute("aria-label", title.replace(/ \(.*|[:：（].*/, ""));
      return made;
    };
    this.play = button(_("Play"), _("Start or pause the lab's clock (p)"), actions.play, "play");
    this.play.classList.add("k8slab-play");
    const explanation = _("Show who acted after the last command, and why");
    this.stepThrough = button(_("Step through"), explanation, actions.stepThrough, undefined);
    this.stepThrough.classList.add("k8slab-step-through");
    this.step = iconButton(_("Step"), _("Step: advance one second (s)"), actions.step, "step");
    this.step.classList.add("k8slab-step");
    this.live = button(_("To now"), _("Return to the present (l)"), actions.live, undefined);
    // The button disappears in the present, and would take the keyboard focus with it.
    this.live.addEventListener("click", () => this.timeline.input.focus({ preventScroll: true }));
    this.live.classList.add("k8slab-live");
    this.speed = select(_("Speed"), (speed) => actions.set("speed", Number(speed)));
    this.speed.classList.add("k8slab-speed");
    this.timeline = new TimelineSlider(actions.seekTime, ["", ""]);
    this.mode = select(_("View"), (mode) => actions.set("mode", mode));
    const modes = el("label", { class: "k8slab-modes" }, el("span", {}, _("View")), this.mode);
    this.branch = select(_("Branch"), (index) => actions.branch(Number(index)));
    this.compare = button(_("Compare"), _("Show how the branches differ at this time"), actions.compare, undefined);
    this.namespace = select(_("Namespace"), (name) => actions.set("namespace", name));
    this.system.addEventListener("change", () => actions.set("system", this.system.checked));
    this.systemLabel = el("label", { class: "k8slab-check", title: _("Show system Pods") }, this.system, "kube-system");
    this.create = button(_("Create…"), _("Create a Deployment"), actions.create, undefined);
    this.export = button(_("Export"), _("Download a replay or a scenario"), actions.export, undefined);
    for (const each of [this.create, this.export]) each.classList.add("k8slab-needs-kernel");
    const more = iconButton("⋯", _("More: search, filters and help"), () => {
      more.setAttribute("aria-expanded", String(this.element.classList.toggle("is-open")));
    });
    more.classList.add("k8slab-more");
    more.setAttribute("aria-expanded", "false");
    const help = iconButton("?", _("Keyboard shortcuts (?)"), actions.help);
    const status = el("div", { class: "k8slab-status" }, this.clock, this.pace, this.live);
    const group = (name: string, ...parts: HTMLElement[]) => el("div", { class: `k8slab-group ${name}` }, ...parts);
    this.element = el(
      "div",
      { class: "k8slab-toolbar", role: "group", "aria-label": _("Clock and filters") },
      group("k8slab-time", this.play, this.stepThrough, this.step, this.speed, status),
      group("k8slab-what", modes, this.namespace, more),
      group("k8slab-branches", this.branch, this.compare),
      group("k8slab-filters", search, this.systemLabel, this.create, this.export, help),
      this.timeline.element,
    );
  }

  /** Move the keyboard to the search field, which a narrow toolbar hides until now. */
  focusSearch(): void {
    if (!this.search.offsetWidth)
      this.element.querySelector<HTMLElement>('[aria-expanded="false"].k8slab-more')?.click();
    this.search.querySelector("input")?.focus();
  }

  update({ timeline, replica, model, marks }: Session, replaying: boolean): void {
    const past = !timeline.live;
    const mirror: Mirror = model.get("mirror") ?? {};
    const recorded: string[] | undefined = model.get("recorded_modes");
    // A lab can be replayed in its past, and a recording at its end.
    this.showPace(past ? replaying : !model.get("paused"), past, mirror, recorded ? !past : past);
    // A real cluster has no record of causes.
    this.stepThrough.hidden = !model.get("walkthrough") || Boolean(mirror.label);
    const speed: number = model.get("speed");
    const speeds = [...new Set([...SPEEDS, speed])].sort((a, b) => a - b);
    offer(
      this.speed,
      speeds.map((each) => [each, `${each}×`]),
      speed,
    );
    this.clock.textContent = clockText(timeline.time);
    this.timeline.update(timeline.start, timeline.now, timeline.time, [marks]);

    const mode = model.get("mode");
    const modes = MODES.filter(([name]) => recorded?.includes(name) ?? true) as Option[];
    offer(this.mode, modes, mode);
    (this.mode.parentElement as HTMLElement).hidden = modes.length < 2;
    this.namespace.hidden = mode === "request-path";
    this.search.hidden = this.systemLabel.hidden = mode !== "board";
    const branch: { names: string[]; at: number } = model.get("branch");
    (this.branch.parentElement as HTMLElement).hidden = branch.names.length < 2;
    offer(this.branch, [...branch.names.entries()], branch.at);
    const chosen: string = model.get("namespace");
    const used: string[] = (replica.namespaces() ?? []).filter((name: string) => name !== "kube-system");
    const names = [...new Set(["", ...used.sort(), chosen])];
    offer(
      this.namespace,
      names.map((name) => [name, name || _("All namespaces")]),
      chosen,
    );
    this.system.checked = model.get("system");
  }

  private showPace(running: boolean, past: boolean, mirror: Mirror, replays: boolean): void {
    const key = `${running}|${past}|${mirror.label}|${mirror.server}`;
    if (this.shownPace === key) return;
    this.shownPace = key;
    const icon = svg(14, 16, { d: running ? ICONS.pause : ICONS.play, fill: "currentColor" });
    this.play.replaceChildren(icon, el("span", {}, running ? _("Pause") : replays ? _("Replay") : _("Play")));
    this.pace.textContent = mirror.label ?? (running ? _("Playing") : _("Paused"));
    this.pace.title = mirror.server ?? "";
    this.pace.classList.toggle("is-playing", running && !mirror.problem);
    this.pace.hidden = this.step.disabled = past;
    this.live.hidden = !past;
    // A real cluster's clock cannot be controlled, but its past can be replayed.
    this.step.hidden = this.create.hidden = Boolean(mirror.label);
    this.play.hidden = this.speed.hidden = Boolean(mirror.label) && !past;
  }
}
