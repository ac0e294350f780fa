// The diagram modes of the live view: Traffic, Owners and Control plane.

import { el, svgEl } from "../../../k8slab/widgets/static/elements.js";
import { _ } from "../i18n";
import { columnCount, type Layout, layOut, minWidth } from "./cards";
import { labelClients } from "./clients";
import css from "./diagram.css";
import { Dots, type Pace } from "./dots";
import { failingList } from "./failing";
import { legendOf, PROBES } from "./legend";
import { drawLines, measure, type Routes, route } from "./lines";
import { type Diagram, type Flight, type FlightMessage, isSelectable, type Link, type Point } from "./model";

export interface StageActions {
  select(name: string): void;
  tip(text: string, event?: PointerEvent): void;
  act(verb: string, target: string, args?: Record<string, unknown>): void;
}

const ARROWS: Record<string, Point> = { ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1] };
const PROBE_KEYS: Record<string, string> = { r: "Readiness", l: "Liveness" };

export class Stage {
  readonly element: HTMLElement;
  private readonly legend: HTMLElement = el("div", { class: "k8slab-key" });
  private readonly failing: HTMLElement = el("div", { class: "k8slab-failing" });
  private readonly sections: HTMLElement = el("div", { role: "group" });
  private readonly lines: SVGElement = svgEl("g");
  private readonly canvas: HTMLElement;
  private readonly note: HTMLElement = el("p", { class: "k8slab-hint" });
  private readonly aside: HTMLElement = el("div", { class: "k8slab-aside", hidden: true });
  private readonly dots = new Dots({ legs: (flight) => this.legs(flight), badge: (flight) => this.badge(flight) });
  private mode = "";
  private diagram: Diagram | null = null;
  private layout: Layout = { sections: [], boxes: new Map(), links: [], tracks: new Map() };
  private routes: Routes = new Map();
  private drawn = new Map<Link, SVGElement>();
  private legsOf = new WeakMap<Flight, Point[][]>();
  /** The diagram and the number of columns that the cards were built for. */
  private built = "";
  private lanes = "";
  private selected = "";
  private pointed = "";
  /** The box that has, or would get, the keyboard focus. */
  private current = "";
  /** Whether the inspector is about to open, which moves the box that the reader has asked for. */
  private awaitsInspector = false;

  constructor(private readonly actions: StageActions) {
    const overlay = svgEl("svg", { class: "k8slab-overlay", "aria-hidden": "true" });
    overlay.append(this.lines, this.dots.element);
    this.canvas = el("div", { class: "k8slab-canvas" }, this.sections, overlay);
    const main = el("div", { class: "k8slab-main" }, this.failing, this.legend, this.canvas, this.note);
    const body = el("div", { class: "k8slab-parts" }, main, this.aside);
    this.element = el("div", { class: "k8slab-diagram", hidden: true }, el("style", {}, css), body);
    this.element.addEventListener("pointerover", (event) => this.point(event));
    this.element.addEventListener("pointerout", (event) => this.point(event));
    this.canvas.addEventListener("click", (event) => this.click(event.target as Element));
    // Rebuilding changes the observed height, which is not allowed inside the observer's callback.
    // JupyterLab hides the page for a moment when its theme changes, and hidden cards have no positions.
    const resized = () => {
      if (this.canvas.clientWidth) this.arrange();
      if (this.awaitsInspector && this.selected === this.current) this.revealFocus();
      this.awaitsInspector = false;
    };
    new ResizeObserver(() => requestAnimationFrame(resized)).observe(this.canvas);
  }

  show({ mode, diagram }: { mode: string; diagram: Diagram }): void {
    if (mode !== this.mode) {
      this.dots.clear();
      this.lanes = "";
      this.aside.hidden = true;
      this.layout.boxes.clear();
    }
    this.mode = this.element.dataset.mode = mode;
    this.diagram = diagram;
    this.sections.setAttribute("aria-label", diagram.title);
    this.note.textContent = diagram.note;
    this.arrange();
  }

  mark(selected: string): void {
    if (selected === this.selected) return;
    this.selected = selected;
    this.highlight();
  }

  fly(message: FlightMessage, pace: Pace): void {
    if (message.mode !== this.mode) return;
    if (message.lanes && message.lanes !== this.lanes) {
      // The kernel's views produce this HTML and escape all names in it.
      this.aside.innerHTML = this.lanes = message.lanes;
      this.aside.hidden = false;
    }
    this.dots.add(message, pace);
  }

  move(passed: number, paused: boolean): boolean {
    return this.dots.move(passed, paused);
  }

  halt(): void {
    this.dots.halt();
  }

  /** Handle a key and return whether it was one of the diagram's. Arrows move the focus, and Enter selects. */
  key(key: string): boolean {
    if (!this.layout.boxes.has(this.current)) return false;
    if (key === "Enter" || key === " ") this.actions.select(this.current);
    else if (key in PROBE_KEYS) this.toggleProbe(this.current, PROBE_KEYS[key]);
    else if (key in ARROWS) this.focus(this.neighbour(ARROWS[key]));
    else return false;
    return true;
  }

  private arrange(): void {
    if (!this.diagram) return;
    this.element.dataset.minWidth = String(minWidth(this.diagram));
    const count = columnCount(this.diagram, this.canvas.clientWidth);
    const built = JSON.stringify([count, this.diagram]);
    if (built !== this.built) this.build(this.diagram, count);
    this.built = built;
    this.routes = route(this.layout, this.canvas);
    this.legsOf = new WeakMap();
    this.drawn = drawLines(this.routes, this.layout);
    this.lines.replaceChildren(...this.drawn.values());
    this.highlight();
    this.dots.move(0, true);
  }

  private build(diagram: Diagram, count: number): void {
    const hadFocus = [this.sections, this.failing].some((part) => part.matches(":focus-within"));
    const before = this.layout.boxes;
    this.layout = layOut(diagram, count);
    labelClients(this.layout);
    const names = [...this.layout.boxes.keys()].filter(isSelectable);
    for (const name of before.size ? names : []) {
      this.layout.boxes.get(name)?.element.classList.toggle("is-new", !before.has(name));
    }
    // The focus moves before the old cards are removed, because JupyterLab takes it from elements that disappear.
    const old = [...this.sections.children];
    this.sections.append(...this.layout.sections);
    this.focus(names.includes(this.current) ? this.current : names[0], hadFocus, true);
    for (const section of old) section.remove();
    const show = (name: string) => {
      this.actions.select(name);
      this.focus(name, true, true);
      this.revealFocus();
      this.awaitsInspector = !this.selected;
    };
    this.failing.replaceChildren(...failingList(diagram, show));
    this.legend.replaceChildren(...legendOf(this.mode, diagram, [...this.layout.tracks.keys()]));
  }

  /** Emphasize the lines and neighbours of the box under the pointer, or else of the selected box. */
  private highlight(): void {
    const name = this.pointed || this.selected;
    const links = [...this.drawn.keys()].filter((link) => link.source === name || link.target === name);
    const ends = new Set(links.flatMap((link) => [link.source, link.target]));
    const hasLines = links.some((link) => this.layout.tracks.has(link));
    for (const [link, element] of this.drawn) element.classList.toggle("is-dim", hasLines && !links.includes(link));
    for (const [each, { element }] of this.layout.boxes) {
      element.classList.toggle("is-selected", each === this.selected);
      element.classList.toggle("is-linked", each !== name && ends.has(each));
    }
  }

  /** Return the lines that a flight follows. A request that fails before reaching any line stays at its client. */
  private legs(flight: Flight): Point[][] {
    let legs = this.legsOf.get(flight);
    if (legs) return legs;
    legs = flight.way.slice(1).flatMap((to, index) => this.leg(flight.way[index], to));
    const client = this.layout.boxes.get(flight.way[0]);
    if (!legs.length && client && !flight.good) {
      const { left, top } = measure(client.element, this.canvas);
      legs = [[[left, top + 12]]];
    }
    this.legsOf.set(flight, legs);
    return legs;
  }

  private leg(from: string, to: string): Point[][] {
    // A Pod's requests leave along the lines of its card.
    const start = from.startsWith("pod/") ? this.layout.boxes.get(from)?.card.boxes[0].name : from;
    for (const [{ source, target, kind }, points] of this.routes) {
      if (source === start && target === to) return [points];
      if (kind === "talks" && source === to && target === start) return [points.toReversed()];
    }
    return [];
  }

  private badge({ probe, way, title }: Flight): Element | null {
    const badges = probe
      ? (this.layout.boxes.get(way[1])?.element.querySelectorAll<HTMLElement>("[data-probe]") ?? [])
      : [];
    return [...badges].find((badge) => title.startsWith(badge.dataset.probe ?? "")) ?? null;
  }

  private point(event: PointerEvent): void {
    const target = event.type === "pointerout" ? undefined : (event.target as Element);
    const flight = target && this.dots.flightAt(target);
    const probe = target?.closest<HTMLElement>("[data-probe]");
    this.dots.held = Boolean(flight);
    this.pointed = target?.closest<HTMLElement>(".k8slab-box")?.dataset.name ?? "";
    // A probe's title begins with its kind in English, which also finds its badge.
    const title = (flight?.probe && PROBES[flight.title.split(" ")[0]]?.title) || flight?.title;
    let text = flight ? `${title}\n${flight.detail}` : (this.layout.boxes.get(this.pointed)?.box.about ?? "");
    if (probe) {
      const action = probe.matches(".is-on") ? _("Click to make it fail.") : _("Forced to fail. Click to restore it.");
      text = [PROBES[probe.dataset.probe ?? ""]?.title, action].join("\n");
    }
    this.actions.tip(text, event);
    this.highlight();
  }

  private click(target: Element): void {
    const name = target.closest<HTMLElement>(".k8slab-box")?.dataset.name ?? "";
    const probe = target.closest<HTMLElement>("[data-probe]")?.dataset.probe;
    if (probe) this.toggleProbe(name, probe);
    else this.actions.select(isSelectable(name) ? name : "");
    if (name && isSelectable(name)) this.focus(name);
  }

  private toggleProbe(name: string, kind: string): void {
    const found = this.layout.boxes.get(name)?.box.switches.find(([each]) => each === kind);
    if (found) this.actions.act("probe", name, { kind, on: !found[1] });
  }

  private revealFocus(): void {
    this.layout.boxes.get(this.current)?.element.scrollIntoView({ block: "nearest" });
  }

  private focus(name: string, take = true, preventScroll = false): void {
    this.layout.boxes.get(this.current)?.element.setAttribute("tabindex", "-1");
    this.current = name;
    const element = this.layout.boxes.get(name)?.element;
    element?.setAttribute("tabindex", "0");
    if (take) element?.focus({ preventScroll });
  }

  /** Return the nearest selectable box in a direction, or the current one if there is none. */
  private neighbour([sideX, sideY]: Point): string {
    const corners = new Map<string, Point>();
    for (const [name, { element, cardElement }] of this.layout.boxes) {
      if (isSelectable(name))
        corners.set(name, [measure(cardElement, this.canvas).left, measure(element, this.canvas).top]);
    }
    const [x, y] = corners.get(this.current) ?? [0, 0];
    let best = { name: this.current, distance: Infinity };
    for (const [name, [otherX, otherY]] of corners) {
      const [dx, dy] = [otherX - x, otherY - y];
      const ahead = dx * sideX + dy * sideY;
      const distance = ahead + 2.5 * Math.abs(dx * sideY + dy * sideX);
      if (ahead > 4 && distance < best.distance) best = { name, distance };
    }
    return best.name;
  }
}
