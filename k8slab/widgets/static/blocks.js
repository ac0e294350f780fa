// Very many nodes on the canvas: squares in batches, or a density map made of pixels.

import { blockImage } from "../../../frontend/src/board/block-shapes";
import { paintOverloadMark } from "../../../frontend/src/board/usage";
import { _ } from "../../../frontend/src/i18n";
import { CORDONED, READY } from "./replica.js";
import { DENSITY, M } from "./layout.js";

export const blockColour = ({ colours }) => (colours.on === "on-light" ? colours.line : colours.fill);

export class Blocks {
  constructor(painter) {
    this.painter = painter;
  }

  paint(replica, plan, scene) {
    const number = replica.waiting.used;
    this.painter.text(_("Not scheduled"), M.margin, M.margin + 12, "muted", 12, 600);
    const left = M.margin + this.painter.measure(_("Not scheduled"), 12, 600) + 10;
    this.painter.text(number ? _("{n} Pods", { n: number }) : _("none"), left, M.margin + 12, "muted", 12);
    this.paintOutlines(plan);
    if (plan.lod === DENSITY) this.paintPixels(replica, plan, scene);
    else this.paintSquares(replica, plan, scene.found);
    for (const slot of replica.overloaded) {
      const place = plan.place(slot);
      if (place && this.painter.seen(place)) paintOverloadMark(this.painter, place.x + place.w / 2, place.y + place.h / 2, 10);
    }
  }

  // A frame for each node, all alike in one path: those in trouble stand out.
  paintOutlines(plan) {
    const g = this.painter.context;
    const paths = { card: new Path2D(), trouble: new Path2D(), cordoned: new Path2D() };
    for (const card of plan.cards) {
      if (!this.painter.seen(card)) continue;
      const kind = card.node.state !== READY ? "trouble" : card.node.flags & CORDONED ? "cordoned" : "card";
      paths[kind].rect(card.x - 0.5, card.y - 0.5, card.w + 1, card.h + 1);
    }
    g.fillStyle = this.painter.colours.card;
    for (const path of Object.values(paths)) g.fill(path);
    g.lineWidth = 1;
    g.strokeStyle = this.painter.colours.line;
    if (plan.size >= 5) g.stroke(paths.card);
    g.lineWidth = 1.5;
    g.strokeStyle = this.painter.colours["orange-line"];
    g.setLineDash([3, 2]);
    g.stroke(paths.cordoned);
    g.setLineDash([]);
    g.lineWidth = 3;
    g.strokeStyle = this.painter.colours["vermillion-line"];
    g.stroke(paths.trouble);
  }

  paintSquares(replica, plan, found) {
    const g = this.painter.context;
    const lists = LOOK.states.map(() => []);
    for (let slot = 0; slot < replica.pods; slot++) {
      if (!replica.state[slot] || replica.cell[slot] < 0 || (found && !found[slot])) continue;
      const place = plan.place(slot);
      if (place && this.painter.seen(place)) lists[replica.state[slot]].push(place);
    }
    lists.forEach((places, state) => {
      if (!places.length) return;
      const { name } = LOOK.states[state];
      g.fillStyle = this.painter.colours[blockColour(LOOK.states[state])];
      if (name === "Running") {
        for (const place of places) g.fillRect(place.x, place.y, place.w, place.h);
        return;
      }
      const image = blockImage(name, Math.round(plan.size * this.painter.ratio), g.fillStyle);
      for (const place of places) g.drawImage(image, place.x, place.y, place.w, place.h);
    });
  }

  // More Pods than a canvas can fill one by one in a frame: write their pixels.
  paintPixels(replica, plan, scene) {
    const { canvas: { width, height }, ratio } = this.painter;
    if (!this.sheet || this.sheet.width !== width || this.sheet.height !== height) {
      this.sheet = Object.assign(document.createElement("canvas"), { width, height });
      this.image = new ImageData(width, height);
    }
    const pixels = new Uint32Array(this.image.data.buffer).fill(0);
    const paint = this.pixels || (this.pixels = LOOK.states.map((state) => this.pixel(this.painter.colours[state.colours.fill])));
    const { found } = scene;
    const dot = (slot, x, y) => {
      if (found && !found[slot]) return;
      const left = Math.round(x * ratio);
      const top = Math.max(0, Math.round((y - scene.top) * ratio));
      const right = Math.min(width, Math.round((x + plan.size) * ratio));
      const bottom = Math.min(height, Math.round((y + plan.size - scene.top) * ratio));
      const colour = paint[replica.state[slot]];
      for (let row = top * width; row < bottom * width; row += width) for (let at = row + left; at < row + right; at++) pixels[at] = colour;
    };
    for (const card of plan.cards) {
      if (!this.painter.seen(card)) continue;
      const { own, theirs } = card.node;
      plan.each(card, own.slots, 0, dot);
      plan.each(card, theirs.slots, own.slots.length, dot);
    }
    for (const slot of replica.waiting.slots) {
      const place = slot >= 0 && plan.place(slot);
      if (place) dot(slot, place.x, place.y);
    }
    this.sheet.getContext("2d").putImageData(this.image, 0, 0);
    this.painter.context.drawImage(this.sheet, 0, scene.top, this.painter.width, this.painter.height);
  }

  pixel(colour) {
    const one = document.createElement("canvas");
    one.width = one.height = 1;
    const g = one.getContext("2d");
    g.fillStyle = colour;
    g.fillRect(0, 0, 1, 1);
    return new Uint32Array(g.getImageData(0, 0, 1, 1).data.buffer)[0];
  }
}
