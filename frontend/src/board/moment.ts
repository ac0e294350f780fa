// The event by which a board tells the page around it which branch and time it shows.

export const MOMENT_EVENT = "k8slab-moment";

export interface Moment {
  isPast: boolean;
  branches: string[];
  /** The name of the branch that the board shows. */
  branch: string;
  /** Return the lab time that the board shows, in microseconds. */
  time(): number;
  /** Start a branch at that time. */
  fork(): void;
  /** Show the present of a branch. */
  show(branch: string): void;
}
