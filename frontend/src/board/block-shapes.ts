// The shapes of Pods on a board of small squares, where an icon would be too small to recognize (WCAG 1.4.1).

import { svg } from "../../../k8slab/widgets/static/elements.js";

const GRID = 5;
/** The rows of each state's shape, by the state's name in `k8slab/explain/views/state.py`. */
const SHAPES: Record<string, string> = {
  Pending: "##### #...# #...# #...# #####",
  ContainerCreating: "..... ..... ##### ..... .....",
  Running: "##### ##### ##### ##### #####",
  NotReady: "..... ..... ##### ##### #####",
  Failing: "##.## .###. ..#.. .###. ##.##",
  Terminating: "....# ...#. ..#.. .#... #....",
  Succeeded: "..... .###. .###. .###. .....",
  Failed: "..#.. ..#.. .###. .###. #####",
  Unknown: "..#.. .#.#. #...# .#.#. ..#..",
};

/** Return the SVG path of a state's shape in a square. Its edges are on whole pixels, so that it stays sharp. */
export function blockPath(state: string, size: number): string {
  const edge = (cell: number) => Math.round((cell * size) / GRID);
  let path = "";
  for (const [y, row] of (SHAPES[state] ?? "").split(" ").entries()) {
    for (const { index: x, 0: run } of row.matchAll(/#+/g)) {
      path += `M${edge(x)} ${edge(y)}H${edge(x + run.length)}V${edge(y + 1)}H${edge(x)}z`;
    }
  }
  return path;
}

/** Return a state's shape as an image of `size` device pixels. */
export function blockImage(state: string, size: number, colour: string): HTMLCanvasElement {
  const image = Object.assign(document.createElement("canvas"), { width: size, height: size });
  const context = image.getContext("2d") as CanvasRenderingContext2D;
  context.fillStyle = colour;
  context.fill(new Path2D(blockPath(state, size)));
  return image;
}

/** Return a state's shape for the legend, in one of the theme's colours. */
export function blockSymbol(state: string, token: string): SVGElement {
  const symbol = svg(2 * GRID, GRID, { d: blockPath(state, GRID), fill: `var(--k8s-${token})` });
  symbol.classList.add("k8slab-block");
  return symbol;
}
