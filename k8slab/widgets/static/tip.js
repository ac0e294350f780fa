// What is said beside the pointer: the first line is its title.

import { el } from "./elements.js";
import { TipHold } from "../../../frontend/src/board/tip-hold";

export class Tip {
  // `ground` is the element that the tip stays within.
  constructor(ground) {
    this.ground = ground;
    this.element = el("div", { class: "k8slab-tip", hidden: true });
    this.hold = new TipHold(this.element, (text, event) => this.show(text, event));
  }

  show(text, event) {
    if (this.hold.defers(text, event)) return;
    this.element.hidden = !text;
    if (!text) return;
    const [first, ...rest] = text.split("\n");
    this.element.replaceChildren(el("b", {}, first), ...rest.map((part) => el("span", {}, part)));
    const box = this.ground().getBoundingClientRect();
    const zoom = box.width / this.ground().offsetWidth || 1;
    const x = Math.min((event.clientX - box.left) / zoom + 14, box.width / zoom - this.element.offsetWidth - 6);
    const y = (event.clientY - box.top) / zoom + 18;
    this.element.style.left = `${Math.max(4, x)}px`;
    this.element.style.top = `${y + this.element.offsetHeight > box.height / zoom ? y - this.element.offsetHeight - 28 : y}px`;
  }
}
