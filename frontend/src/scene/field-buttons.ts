// The button **What if…?** on each chip of a deciding field that can be changed.

import { el } from "../../../k8slab/widgets/static/elements.js";
import { _ } from "../i18n";
import type { ChangeableField } from "./alternatives";

/** The pixels between a label and the picture's edge, and the height below which a rectangle may be a chip. */
const [GAP, CHIP_HEIGHT] = [4, 26];
/** The size of the picture's text, before it is scaled. */
const FONT_SIZE = 14;
/** The room above and below a marked chip that stays in view, which holds its card's name. */
const MARGIN = 44;

function pathOf(target: string): string {
  return target.slice(target.indexOf(" ") + 1);
}

function overlaps(a: DOMRect, b: DOMRect): boolean {
  return a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
}

export class FieldButtons {
  /** The buttons of the fields that have no chip in the picture, such as those of Pods that are drawn as a group. */
  readonly others: HTMLElement = el("div", { class: "k8slab-other-fields" });
  private readonly layer: HTMLElement = el("div", { class: "k8slab-field-buttons" });
  private readonly motions = new MutationObserver(() => this.settle());
  private buttons = new Map<ChangeableField, HTMLElement>();
  private marked: string | undefined;

  /** `picture` is the element that scrolls. It has the class `is-moving` until a step's shapes are in place. */
  constructor(
    private readonly picture: HTMLElement,
    private readonly choose: (field: ChangeableField) => void,
  ) {
    picture.append(this.layer);
    this.motions.observe(picture, { attributeFilter: ["class"] });
  }

  get hasFocus(): boolean {
    return [...this.buttons.values()].some((button) => button.matches(":focus"));
  }

  show(fields: ChangeableField[]): void {
    this.buttons = new Map(fields.map((field) => [field, this.buttonFor(field)]));
    this.layer.replaceChildren();
    this.others.replaceChildren();
  }

  /** Mark the field whose panel is open. Its chip stays in view. */
  mark(target: string | undefined): void {
    this.marked = target;
    for (const [field, button] of this.buttons) button.ariaExpanded = String(field.target === target);
  }

  /** Give a field's button the keyboard focus, and return whether it has taken it. */
  focus(target: string): boolean {
    for (const [field, button] of this.buttons) if (field.target === target) button.focus();
    return this.hasFocus;
  }

  /** Place the buttons and show the marked chip, once the picture's shapes are where they stay. */
  settle(): void {
    if (this.picture.classList.contains("is-moving") || !this.picture.offsetWidth) return;
    const chips = [...this.picture.querySelectorAll<SVGElement>("svg [data-target]")];
    if (this.buttons.size) this.place(chips);
    // In the other history, the field's object may have another name.
    const { marked = "" } = this;
    const alike = chips.filter(({ dataset }) => pathOf(dataset.target ?? "") === pathOf(marked));
    const chip = alike.find(({ dataset }) => dataset.target === marked) ?? alike[0];
    if (chip) this.reveal((chip as SVGGraphicsElement).getBBox());
  }

  /** Scroll the picture as little as possible to a box of the drawing. */
  private reveal({ y, height }: DOMRect): void {
    const { scrollTop, clientHeight } = this.picture;
    const [top, bottom] = [(y - MARGIN) * this.scale, (y + height + MARGIN) * this.scale];
    const wanted = Math.min(top, Math.max(scrollTop, bottom - clientHeight));
    if (wanted !== scrollTop) this.picture.scrollTop = wanted;
  }

  private get scale(): number {
    const svg = this.picture.querySelector("svg") as SVGSVGElement;
    return svg.clientWidth / svg.viewBox.baseVal.width;
  }

  /** Put each button on its chip. Its label goes where it covers nothing, or else shrinks to a question mark. */
  private place(chips: SVGElement[]): void {
    const { layer } = this;
    const origin = layer.getBoundingClientRect();
    // A replay or a slide may be magnified.
    const zoom = origin.width / layer.offsetWidth;
    layer.style.fontSize = `${FONT_SIZE * this.scale}px`;
    const taken = this.obstacles();
    const paths = new Set(chips.map(({ dataset }) => pathOf(dataset.target ?? "")));
    for (const [{ target }, button] of this.buttons) {
      const box = chips.find(({ dataset }) => dataset.target === target)?.getBoundingClientRect();
      // Replicas have the same fields, so one button stands for all of them.
      if (!box && paths.has(pathOf(target))) {
        button.remove();
        continue;
      }
      paths.add(pathOf(target));
      const parent = box ? layer : this.others;
      if (button.parentElement !== parent) parent.append(button);
      button.className = box ? "k8slab-field-button" : "k8slab-button";
      if (!box) continue;
      const pixels = { left: box.left - origin.left, top: box.top - origin.top, width: box.width, height: box.height };
      for (const [name, value] of Object.entries(pixels)) button.style.setProperty(name, `${value / zoom}px`);
      const side = ["right", "below"].find((side) => {
        button.dataset.side = side;
        const label = button.children[0].getBoundingClientRect();
        const isInside = label.left >= origin.left && label.right + GAP <= origin.right;
        return isInside && !taken.some((other) => overlaps(label, other)) && taken.push(label);
      });
      button.dataset.side = side ?? "edge";
    }
  }

  private obstacles(): DOMRect[] {
    const shapes = [...this.picture.querySelectorAll<SVGGraphicsElement>("svg :is(text, rect)")];
    return shapes
      .filter((shape) => shape.tagName === "text" || shape.getBBox().height < CHIP_HEIGHT)
      .map((shape) => shape.getBoundingClientRect());
  }

  private buttonFor(field: ChangeableField): HTMLElement {
    const name = `${_("What if…?")} ${field.label}`;
    return el(
      "button",
      { type: "button", title: name, "aria-label": name, "aria-expanded": "false", onclick: () => this.choose(field) },
      el("span", {}, _("What if…?")),
      el("b", {}, field.label),
    );
  }
}
