// Types that the parts of the board share.

export interface Rect {
  x: number;
  y: number;
  w: number;
  h: number;
}

/** A node or a Pod, by its slot in the replica. */
export interface Thing {
  kind: string;
  slot: number;
}

/** The Pods of one place. A Pod keeps its index in `slots`; a free cell holds -1. */
export interface Cells {
  slots: number[];
  used: number;
}

/** A node as replica.js keeps it. CPU is in millicores and memory in MiB. `theirs` holds the kube-system Pods. */
export interface ClusterNode {
  slot: number;
  name: string;
  taints: string;
  state: number;
  flags: number;
  cpu: number;
  memory: number;
  most: number;
  /** The sums of its Pods' requests. */
  usedCpu: number;
  usedMemory: number;
  /** What `kubectl top` shows at the board's time; null if that is unknown. */
  usage: { cpu: number; memory: number } | null;
  count: number;
  own: Cells;
  theirs: Cells;
}

/** The fields of replica.js that the board reads. The arrays are indexed by a Pod's slot. */
export interface Cluster {
  version: number;
  snapshot: number;
  namespace: string;
  pods: number;
  nodes: ClusterNode[];
  waiting: Cells;
  names: string[];
  apps: string[];
  /** The hash of the Pod's template and its images, separated by spaces; empty for a bare Pod. */
  revisions: string[];
  node: Uint16Array;
  state: Uint8Array;
  cell: Int32Array;
  theirs: Uint8Array;
  /** The index of a Pod's requests in `sizes`, which has millicores and MiB. */
  size: Uint32Array;
  sizes: [cpu: number, memory: number][];
  oldNode: Uint16Array;
  /** The slots of the Pods that are overloaded at the board's time. */
  overloaded: Set<number>;
  list(): ClusterNode[];
  spaceOf(slot: number): string;
  suffix(slot: number): string;
  reasonOf(slot: number): string;
  target(slot: number): string;
  visible(slot: number): boolean;
  find(target: string): Thing | null;
}

/** The Pods that the latest cell or action created and deleted. */
export interface Changes {
  created: Set<number>;
  deleted: number[];
}

/** The table of Pod states that `k8slab/widgets/frontend_bundles.py` declares at the top of the bundle. */
export interface Look {
  states: { name: string; colours: Record<string, string> }[];
  iconSize: number;
  /** The paths of an overloaded Pod's mark: a disc, and the arrows on it. */
  overload: string[];
  /** The path of a running load generator's icon. */
  load: string;
}

/** Return the width of a text in pixels. */
export type Measure = (text: string, size: number, weight?: number) => number;
