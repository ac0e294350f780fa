// The event by which a slide's keys and buttons move the walkthrough below it.

export const TURN_EVENT = "k8slab-turn";

/** Move the open walkthrough of a stage one step forward (1) or back (-1), and return whether it has taken the key. */
export function turnWalkthrough(stage: Element | null, direction: number): boolean {
  const event = new CustomEvent(TURN_EVENT, { detail: direction, cancelable: true });
  return stage?.querySelector(".k8slab-walkthrough")?.dispatchEvent(event) === false;
}
