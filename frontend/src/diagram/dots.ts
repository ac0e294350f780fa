// Animates requests and writes as dots that travel along a diagram's lines. Probes light up their badge instead.

import { svgEl } from "../../../k8slab/widgets/static/elements.js";
import type { Flight, FlightMessage, Point } from "./model";

/** Milliseconds: the least time for one leg, the most for a slow response, and how long a failure stays visible. */
const LEG = 520;
const MAX_LATENCY = 3000;
const LINGER = 450;
/** What happened at once, as in `lab.run("10m")`, is spread over at most this many milliseconds. */
const SPAN = 2600;
const MAX_DOTS = 90;
/** A failing dot turns red after this share of its last leg. */
const FAILS = 0.6;

export interface Pace {
  playing: boolean;
  speed: number;
  /** Whether the user prefers reduced motion. */
  still: boolean;
}

/** What the dots need to know about the diagram as it is laid out now. */
export interface Ground {
  legs(flight: Flight): Point[][];
  badge(flight: Flight): Element | null;
}

interface Dot {
  flight: Flight;
  start: number;
  duration: number;
  still: boolean;
  element?: SVGElement;
}

export class Dots {
  readonly element: SVGElement = svgEl("g", { class: "k8slab-dots" });
  /** Whether the pointer is on a dot, which stops all of them. */
  held = false;
  private dots: Dot[] = [];
  private clock = 0;
  /** The animation time until which dots move although the lab is paused. */
  private awake = 0;

  constructor(private readonly ground: Ground) {}

  clear(): void {
    this.dots = [];
    this.element.replaceChildren();
  }

  add(message: FlightMessage, { playing, speed, still }: Pace): void {
    const span = Math.min(SPAN, playing ? message.length / 1000 / speed : 60 * message.flights.length);
    if (!playing && this.clock >= this.awake) this.clear();
    for (const flight of message.flights) {
      const badge = this.ground.badge(flight);
      const glow = { boxShadow: `0 0 0 3px var(--k8s-${flight.good ? "green" : "vermillion"})` };
      if (badge && !still) badge.animate([glow, {}], { delay: flight.at * span, duration: 600 });
      const legs = badge ? 0 : this.ground.legs(flight).length;
      if (!legs || this.dots.length >= MAX_DOTS) continue;
      const latency = Math.min(flight.took / 1000 / (playing ? speed : 1), MAX_LATENCY);
      this.dots.push({
        flight,
        still,
        start: this.clock + flight.at * span,
        duration: still ? 1200 : LEG * legs + latency,
      });
    }
    this.awake = this.clock + span + 5 * LEG + MAX_LATENCY;
  }

  /** Advance the animation by some milliseconds, and return whether it needs another frame. */
  move(passed: number, paused: boolean): boolean {
    const frozen = this.held || (paused && this.clock >= this.awake);
    if (!frozen) this.clock += passed;
    this.dots = this.dots.filter((dot) => {
      const isAlive = this.clock <= dot.start + dot.duration + (dot.flight.good ? 0 : LINGER) && this.place(dot);
      if (!isAlive) dot.element?.remove();
      return isAlive;
    });
    return this.dots.length > 0 && !frozen;
  }

  /** Stop the dots where they are. */
  halt(): void {
    this.awake = this.clock;
  }

  flightAt(target: Element): Flight | undefined {
    return this.dots.find((dot) => dot.element?.contains(target))?.flight;
  }

  /** Put a dot where it is now. Return false if its lines have disappeared. */
  private place(dot: Dot): boolean {
    if (this.clock < dot.start) return true;
    const legs = this.ground.legs(dot.flight);
    if (!legs.length) return false;
    dot.element ??= this.element.appendChild(dotElement(dot.flight));
    const along = (dot.still ? 1 : Math.min((this.clock - dot.start) / dot.duration, 1)) * legs.length;
    const leg = Math.min(Math.floor(along), legs.length - 1);
    dot.element.setAttribute("transform", `translate(${pointAt(legs[leg], along - leg)})`);
    dot.element.classList.toggle("is-bad", !dot.flight.good && along >= legs.length - 1 + FAILS);
    return true;
  }
}

export function dotElement({ probe }: Pick<Flight, "probe">): SVGElement {
  const element = svgEl("g", { class: probe ? "k8slab-dot is-probe" : "k8slab-dot" });
  const reach = svgEl("circle", { r: 11, class: "k8slab-reach" });
  element.append(reach, svgEl("circle", { r: probe ? 3.5 : 5 }), svgEl("path", { d: "M-2.5-2.5l5 5m0-5l-5 5" }));
  return element;
}

function pointAt(points: Point[], share: number): Point {
  const lengths = points.slice(1).map(([x, y], index) => Math.hypot(x - points[index][0], y - points[index][1]));
  let rest = share * lengths.reduce((sum, length) => sum + length, 0);
  for (const [index, length] of lengths.entries()) {
    const [[x1, y1], [x2, y2]] = [points[index], points[index + 1]];
    if (rest < length) return [x1 + ((x2 - x1) * rest) / length, y1 + ((y2 - y1) * rest) / length];
    rest -= length;
  }
  return points[points.length - 1];
}
