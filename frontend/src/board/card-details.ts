// What each node's card shows besides the node and the user's Pods: components, system Pods, timers and meters.

import { READY } from "../../../k8slab/widgets/static/replica.js";
import { _ } from "../i18n";
import { type Component, type Overview, timerText } from "./overview";
import type { Cluster, ClusterNode, Look } from "./types";

declare const LOOK: Look;

/** A card lists at most this many timers, those that run out first. */
const MAX_TIMERS = 2;
/** A resource is short on a node from this share on. */
const SHORT = 0.5;

export interface Meters {
  cpu: boolean;
  memory: boolean;
}

export interface CardDetails {
  components: Component[];
  /** The system Pods that are drawn one by one, the number of those that are not, and whether all were asked for. */
  systemPods: number[];
  folded: number;
  isUnfolded: boolean;
  /** Whether one of those that are not drawn is in trouble. */
  hidesTrouble: boolean;
  /** Each timer's text, and its Pods unless it is the node's own or that of all its Pods. */
  timers: { owner: string; text: string }[];
  meters: Meters;
}

export interface DetailOptions {
  time: number;
  isUnfolded(node: ClusterNode): boolean;
}

/** Return the details of each node by its slot. */
export function cardDetails(replica: Cluster, overview: Overview, options: DetailOptions): Map<number, CardDetails> {
  const { components } = overview;
  const meters = relevantResources(replica);
  const timersOf = timerReader(replica, overview, options.time);
  const entries = replica.list().map((node): [number, CardDetails] => {
    const isUnfolded = options.isUnfolded(node);
    // A healthy system Pod is routine, and on a node that is not Ready they all only repeat its status.
    const isTroubled = (slot: number) => node.state === READY && LOOK.states[replica.state[slot]].name !== "Running";
    const slots = node.theirs.slots.filter((slot) => slot >= 0);
    // A lab with limited help has no components, and a failing Pod's name would give away which one is down.
    const systemPods = slots.filter((slot) => isUnfolded || (components.length > 0 && isTroubled(slot)));
    const details = {
      components: components.filter((each) => each.node === node.name),
      systemPods,
      folded: node.theirs.used - systemPods.length,
      hidesTrouble: !systemPods.length && slots.some(isTroubled),
      isUnfolded,
      timers: timersOf(node, [...node.own.slots.filter((slot) => slot >= 0), ...systemPods]),
      meters,
    };
    return [node.slot, details];
  });
  return new Map(entries);
}

/** Return a node's stopped components and timers in words, for screen readers. */
export function spokenDetails(node: string, { components, timers }: CardDetails): string[] {
  const stopped = components.filter(({ trouble }) => trouble).map(({ title, trouble }) => `${title} ${trouble}`);
  return [...stopped, ...timers.map(({ owner, text }) => `${owner} ${text}`.trim())].map((text) => `${node}: ${text}`);
}

/** Return which resources a node is short of. */
export function shortages({ cpu, memory, usedCpu, usedMemory, usage }: ClusterNode): Meters {
  const isShort = (amount: number, total: number) => amount > 0 && amount >= SHORT * total;
  return {
    cpu: isShort(Math.max(usedCpu, usage?.cpu ?? 0), cpu),
    memory: isShort(Math.max(usedMemory, usage?.memory ?? 0), memory),
  };
}

/** Return which resources a user's Pod requests, or are short on a node. Only those get meters. */
function relevantResources(replica: Cluster): Meters {
  const nodes = replica.list();
  const slots = [replica.waiting, ...nodes.map((node) => node.own)].flatMap((cells) => cells.slots);
  const requests = slots.filter((slot) => slot >= 0 && !replica.theirs[slot]).map((slot) => replica.size[slot]);
  const sizes = [...new Set(requests)].map((size) => replica.sizes[size]);
  const short = nodes.map(shortages);
  return {
    cpu: sizes.some(([cpu]) => cpu > 0) || short.some(({ cpu }) => cpu),
    memory: sizes.some(([, memory]) => memory > 0) || short.some(({ memory }) => memory),
  };
}

/** Return a function that lists the timers of a node and its Pods. Those that read the same share a line. */
function timerReader(replica: Cluster, { timers }: Overview, time: number) {
  const byObject = new Map<string, number[]>();
  timers.forEach(({ kind, namespace, name }, index) => {
    const key = `${kind}/${namespace}/${name}`;
    byObject.set(key, [...(byObject.get(key) ?? []), index]);
  });
  return (node: ClusterNode, pods: number[]): CardDetails["timers"] => {
    if (!timers.length) return [];
    // A node's own timer says when it turns NotReady.
    const found = ((node.state === READY && byObject.get(`Node//${node.name}`)) || []).map((index) => ({
      index,
      owner: "",
    }));
    for (const slot of pods) {
      const owner = `${replica.apps[slot]} ${replica.suffix(slot)}`.trim();
      const own = byObject.get(`Pod/${replica.spaceOf(slot)}/${replica.names[slot]}`) ?? [];
      found.push(...own.map((index) => ({ index, owner })));
    }
    const lines = new Map<string, Set<string>>();
    for (const { index, owner } of found.sort((a, b) => a.index - b.index)) {
      const text = timerText(timers[index], time);
      lines.set(text, (lines.get(text) ?? new Set<string>()).add(owner));
    }
    return [...lines].slice(0, MAX_TIMERS).map(([text, owners]) => {
      const named = owners.size === 1 ? `${[...owners][0]}:` : _("{n} Pods:", { n: owners.size });
      return { text, owner: owners.has("") || owners.size === pods.length ? "" : named };
    });
  };
}
