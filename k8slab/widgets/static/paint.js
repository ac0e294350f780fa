// The board's canvas: colours, text, boxes and icons. Cards and very many nodes are drawn by their own files.

import { Blocks } from "./blocks.js";

export class Painter {
  constructor(canvas, root) {
    this.canvas = canvas;
    this.context = canvas.getContext("2d");
    this.root = root;
    this.icons = new Map();
    this.cuts = new Map();
    this.ratio = 1;
    this.blocks = new Blocks(this);
  }

  // The theme's colours as the page computes them: a canvas knows no CSS variables.
  readColours() {
    const probe = document.createElement("span");
    probe.style.display = "none";
    // Forced colours would turn every token into the colour of text.
    probe.style.forcedColorAdjust = "none";
    this.root.appendChild(probe);
    this.colours = {};
    for (const token of LOOK.tokens) {
      probe.style.color = `var(--k8s-${token})`;
      this.colours[token] = getComputedStyle(probe).color;
    }
    probe.remove();
    this.icons.clear();
    this.blocks.pixels = null;
  }

  resize(width, height, ratio) {
    this.width = width;
    this.height = height;
    this.ratio = ratio;
    this.canvas.width = Math.max(1, Math.round(width * ratio));
    this.canvas.height = Math.max(1, Math.round(height * ratio));
    this.icons.clear();
  }

  // Clear the canvas for a frame that shows the board from `top` downwards.
  begin(top) {
    const g = this.context;
    g.setTransform(1, 0, 0, 1, 0, 0);
    g.clearRect(0, 0, this.canvas.width, this.canvas.height);
    g.fillStyle = this.colours.panel;
    g.fillRect(0, 0, this.canvas.width, this.canvas.height);
    g.setTransform(this.ratio, 0, 0, this.ratio, 0, 0);
    g.translate(0, -top);
    this.sight = { top: top - 40, bottom: top + this.height + 40 };
  }

  seen(place) {
    return place.y < this.sight.bottom && place.y + place.h > this.sight.top;
  }

  font(size, weight = 400, mono = false) {
    this.context.font = `${weight} ${size}px ${mono ? LOOK.mono : LOOK.font}`;
  }

  text(text, x, y, colour, size, weight = 400, align = "left") {
    const g = this.context;
    this.font(size, weight);
    g.fillStyle = this.colours[colour];
    g.textAlign = align;
    g.fillText(text, x, y);
    g.textAlign = "left";
  }

  measure(text, size, weight = 400) {
    const key = `${size}|${weight}|${text}`;
    let width = this.cuts.get(key);
    if (width === undefined) {
      if (this.cuts.size > 20000) this.cuts.clear();
      this.font(size, weight);
      width = this.context.measureText(text).width;
      this.cuts.set(key, width);
    }
    return width;
  }

  box(x, y, w, h, radius, fill, stroke, line = 1, dash = []) {
    const g = this.context;
    const inset = stroke ? line / 2 : 0;
    g.beginPath();
    g.roundRect(x + inset, y + inset, w - 2 * inset, h - 2 * inset, radius);
    if (fill) {
      g.fillStyle = this.colours[fill];
      g.fill();
    }
    if (stroke) {
      g.setLineDash(dash);
      g.lineWidth = line;
      g.strokeStyle = this.colours[stroke];
      g.stroke();
      g.setLineDash([]);
    }
  }

  // Icons are drawn once for each state and size, and copied from then on.
  icon(state, x, y, size) {
    const key = `${state}|${size}`;
    let made = this.icons.get(key);
    if (!made) this.icons.set(key, (made = this.makeIcon(state, size)));
    this.context.drawImage(made, x - 1, y - 1, made.width / this.ratio, made.height / this.ratio);
  }

  makeIcon(state, size) {
    const made = document.createElement("canvas");
    const scale = (size / LOOK.iconSize) * this.ratio;
    made.width = made.height = Math.ceil((size + 2) * this.ratio);
    const g = made.getContext("2d");
    g.setTransform(scale, 0, 0, scale, this.ratio, this.ratio);
    g.lineCap = g.lineJoin = "round";
    const { colours, layers } = LOOK.states[state];
    for (const layer of layers) {
      const path = new Path2D(layer.path);
      if (layer.fill) {
        g.fillStyle = this.colours[colours[layer.fill]];
        g.fill(path);
      }
      if (layer.stroke) {
        g.setLineDash(layer.dash);
        g.lineWidth = layer.width;
        g.strokeStyle = this.colours[colours[layer.stroke]];
        g.stroke(path);
      }
    }
    return made;
  }

  // Rings around what the pointer is on, what has the keyboard's focus, and what is selected.
  paintMarks(plan, scene) {
    const ring = (thing, colour, line, out, dash = []) => {
      const place = thing && this.placeOf(plan, thing);
      if (place) this.box(place.x - out, place.y - out, place.w + 2 * out, place.h + 2 * out, 7 + out, null, colour, line, dash);
    };
    ring(scene.hover, "faint", 1.5, 1.5);
    ring(scene.selected, "accent", 2, 2.5);
    ring(scene.focus, "accent", 2, 4.5, [4, 3]);
  }

  placeOf(plan, thing) {
    return thing.kind === "node" ? plan.byNode.get(thing.slot) : plan.place(thing.slot);
  }
}
