// The marks with which the picture shows the right answer to a question, and a wrong choice.

import { DEFAULTS, type Shape } from "./shapes";

const [BADGE, MARGIN] = [22, 3];
/** The points of a check mark and of a cross, from the top left of the badge. */
const CHECK = [[6, 11.5, 9.5, 15, 16, 7.5]];
const CROSS = [
  [7, 7, 15, 15],
  [15, 7, 7, 15],
];

/** Return an outline and a badge for the first shape with a target, if one is drawn. */
export function marksOf(shapes: Shape[], target: string | undefined, isRight: boolean): Shape[] {
  const shape = target && shapes.find((one) => one.target === target);
  if (!shape) return [];
  const [key, colour] = isRight ? ["verdict/right/", "green-line"] : ["verdict/wrong/", "vermillion-line"];
  const [x, y] = [shape.x - MARGIN, shape.y - MARGIN];
  const [width, height] = [shape.width + 2 * MARGIN, shape.height + 2 * MARGIN];
  const base = { ...DEFAULTS, opacity: shape.opacity };
  // A chip has texts above and below it. On the right are its **What if…?** and an actor's arrows.
  const isChip = shape.target.startsWith("field:");
  const [left, top] = isChip ? [x - BADGE + MARGIN, y + (height - BADGE) / 2] : [Math.max(x - 8, 0), y - 8];
  const strokes = (isRight ? CHECK : CROSS).map((points, number): Shape => {
    const moved = points.map((value, at) => value + (at % 2 ? top : left));
    return { ...base, key: `${key}${number}`, kind: "line", points: moved, stroke: "card", line: 2.5 };
  });
  return [
    { ...base, key: `${key}edge`, x, y, width, height, radius: shape.radius + MARGIN, stroke: colour, line: 3 },
    { ...base, key: `${key}badge`, x: left, y: top, width: BADGE, height: BADGE, radius: BADGE / 2, fill: colour },
    ...strokes,
  ];
}
