// The scene on the page: its form and size for the room that it has, and its motion between steps.

import { el, svgEl } from "../../../k8slab/widgets/static/elements.js";
import { _ } from "../i18n";
import { between } from "./motion";
import { CHAPTER_KEY, type Drawing, type Form, type Scene, type Shape, stepsOf } from "./shapes";
import { ShapeGroup } from "./svg";

/** The milliseconds of the motion to the next step, and of that to any other. */
const [FORWARD, QUICK] = [1100, 450];
/** The wide form is used from this scale on, at which its smallest text is about 11 pixels high. */
const WIDE_FROM = 0.74;
/** The narrow form is tall, so it grows only a little in a wider container. */
const MAX_NARROW_SCALE = 1.15;
/** The pixels beside the drawing, which a scroll bar may take. */
const MARGIN = 12;

export interface Room {
  /** The height in pixels that the drawing should fit into. It is infinite in a page that grows with the drawing. */
  height: number;
  /** Below this scale, the drawing scrolls instead of shrinking to that height. */
  minScale: number;
}

export class Picture {
  private readonly shapes = new ShapeGroup();
  // The caption and the list of steps say in words what the drawing shows.
  private readonly svg: SVGElement = svgEl("svg", { "aria-hidden": "true" });
  readonly element: HTMLElement = el(
    "div",
    { class: "k8slab-scene", role: "img", "aria-label": _("Picture of this step"), tabindex: 0 },
    this.svg,
  );
  private readonly still = matchMedia("(prefers-reduced-motion: reduce)");
  private scene: Scene | undefined;
  private drawing: Drawing | undefined;
  private steps: Shape[][] = [];
  private index = 0;
  private scale = 1;
  private frame = 0;
  private hidesChapters = false;

  /** `choose` is called with the index of a step whose chapter was clicked. */
  constructor(choose: (index: number) => void) {
    this.svg.append(this.shapes.element);
    this.svg.addEventListener("click", (event) => {
      const step = (event.target as Element).closest<SVGElement>("[data-step]")?.dataset.step;
      if (step) choose(Number(step));
    });
  }

  /** Replace the scene. It is drawn by the next call of `fit`. */
  open(scene: Scene | undefined): void {
    this.stop();
    [this.scene, this.drawing, this.steps] = [scene, undefined, []];
    this.element.hidden = !scene;
    this.shapes.draw([]);
  }

  /** Return the form for a width in pixels. */
  formFor(width: number): Form {
    return width - MARGIN >= WIDE_FROM * (this.scene?.wide.width ?? 800) ? "wide" : "narrow";
  }

  fit(form: Form, { height, minScale }: Room): void {
    const [drawing, width] = [this.scene?.[form], this.element.offsetWidth];
    if (!drawing) return;
    const largest = form === "narrow" ? MAX_NARROW_SCALE : height === Infinity ? 1 : Infinity;
    const byHeight = Math.max(height / drawing.height, minScale);
    const scale = Math.min((width - MARGIN) / drawing.width, byHeight, largest);
    const isSame = drawing === this.drawing && scale === this.scale;
    // The margin is explicit so that the drawing stays in place when a scroll bar appears.
    Object.assign(this.svg.style, {
      width: `${drawing.width * scale}px`,
      height: `${Math.floor(drawing.height * scale)}px`,
      marginLeft: `${Math.floor((width - drawing.width * scale) / 2)}px`,
    });
    if (isSame) return;
    if (drawing !== this.drawing) this.steps = stepsOf(drawing);
    [this.drawing, this.scale] = [drawing, scale];
    this.svg.setAttribute("viewBox", `0 0 ${drawing.width} ${drawing.height}`);
    this.finish();
    this.reveal("instant");
  }

  /** Move to a step. A motion that is still under way ends at once. */
  show(index: number): void {
    const [before, duration] = [this.index, index === this.index + 1 ? FORWARD : QUICK];
    const moves = index !== before && this.drawing && !this.still.matches && !document.hidden;
    this.finish();
    this.index = index;
    this.reveal(moves ? "smooth" : "instant");
    if (moves) this.move(before, duration);
    else this.finish();
  }

  private move(before: number, duration: number): void {
    let start = 0;
    const advance = (now: number) => {
      start ||= now;
      if (now - start >= duration) return this.finish();
      this.draw(between(this.steps[before], this.steps[this.index], (now - start) / duration));
      this.frame = requestAnimationFrame(advance);
    };
    this.element.classList.add("is-moving");
    this.frame = requestAnimationFrame(advance);
  }

  /** Hide or show the bar of chapters, whose titles could give away the answer to a question. */
  hideChapters(hides: boolean): void {
    this.hidesChapters = hides;
    this.finish();
  }

  stop(): void {
    cancelAnimationFrame(this.frame);
    this.element.classList.remove("is-moving");
  }

  private finish(): void {
    this.stop();
    this.draw(this.steps[this.index] ?? []);
  }

  private draw(shapes: Shape[]): void {
    this.shapes.draw(this.hidesChapters ? shapes.filter(({ key }) => !key.startsWith(CHAPTER_KEY)) : shapes);
  }

  /** Scroll as little as possible to what changes in this step. If that is too tall, its top is shown. */
  private reveal(behavior: ScrollBehavior): void {
    const focus = this.drawing?.focus[this.index];
    if (!focus) return;
    const { scrollTop, clientHeight } = this.element;
    const [top, bottom] = [focus[0] * this.scale - MARGIN, focus[1] * this.scale + MARGIN];
    this.element.scrollTo({ top: Math.min(top, Math.max(scrollTop, bottom - clientHeight)), behavior });
  }
}
