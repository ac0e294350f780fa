// The motion from one step of a scene to the next. `k8slab/explain/views/scene/motion.py` does the same for videos.

import { ACT, CHANGE, corners, distance, type Shape, towards, WATCH } from "./shapes";

type Period = [start: number, end: number];

/** The start and end of each phase, as shares of the motion's duration. */
const PHASES: Record<number, Period> = { [WATCH]: [0, 0.3], [ACT]: [0.25, 0.6], [CHANGE]: [0.55, 1] };
/** The previous step's path fades out within this share of the motion. */
const CLEARING: Period = [0, 0.15];
const PLACE = ["x", "y", "opacity"] as const;
const PLACE_AND_SIZE = [...PLACE, "width", "height", "share"] as const;

/** Return the shapes at a share of the way from one step to another, from back to front. */
export function between(before: Shape[], after: Shape[], share: number): Shape[] {
  const earlier = new Map(before.map((shape) => [identity(shape), shape]));
  const later = new Set(after.map(identity));
  // A shape that leaves stays in front of the last shape before it that remains.
  const gone = new Map<string, Shape[]>([["", []]]);
  let behind = "";
  for (const [name, shape] of earlier) {
    if (later.has(name)) {
      behind = name;
      gone.set(name, []);
    } else gone.get(behind)?.push(leaving(shape, share));
  }
  const shapes = gone.get("") ?? [];
  for (const shape of after) {
    const name = identity(shape);
    const [old, done] = [earlier.get(name), progress(share, PHASES[shape.phase])];
    shapes.push(old ? changing(old, shape, done) : entering(shape, done), ...(gone.get(name) ?? []));
  }
  return shapes.filter((shape) => shape.opacity > 0);
}

/** Return what a shape must keep in order to move. A line with another route fades out, and the new one appears. */
function identity({ key, kind, points }: Shape): string {
  return `${kind} ${points} ${key}`;
}

function progress(share: number, [start, end]: Period): number {
  const linear = Math.min(Math.max((share - start) / (end - start), 0), 1);
  return linear * linear * (3 - 2 * linear);
}

function leaving(shape: Shape, share: number): Shape {
  if (shape.kind === "arc") {
    const left = 1 - progress(share, [0, PHASES[CHANGE][0]]);
    return { ...shape, share: shape.share * left, opacity: left ? shape.opacity : 0 };
  }
  const done = progress(share, shape.phase === CHANGE ? PHASES[CHANGE] : CLEARING);
  return { ...shape, opacity: shape.opacity * (1 - done) };
}

function entering(shape: Shape, done: number): Shape {
  if (done === 1) return shape;
  if (shape.hasArrow && done) return { ...shape, points: firstPart(shape, done) };
  const [x, y] = [shape.x + shape.origin[0] * (1 - done), shape.y + shape.origin[1] * (1 - done)];
  return { ...shape, x, y, opacity: shape.opacity * done };
}

/** Return a shape whose place and size are on their way. Its text and colours change halfway. */
function changing(old: Shape, next: Shape, done: number): Shape {
  if (done === 1 || old === next) return next;
  const shape = { ...(done < 0.5 ? old : next) };
  for (const name of next.kind === "text" ? PLACE : PLACE_AND_SIZE) {
    shape[name] = old[name] + (next[name] - old[name]) * done;
  }
  return shape;
}

function firstPart(line: Shape, share: number): number[] {
  const points = corners(line);
  const lengths = points.slice(1).map((end, index) => distance(points[index], end));
  let left = share * lengths.reduce((sum, length) => sum + length, 0);
  const kept = [...points[0]];
  for (const [index, length] of lengths.entries()) {
    kept.push(...towards(points[index], points[index + 1], Math.min(left, length)));
    left -= length;
    if (left <= 0) break;
  }
  return kept;
}
