// What the board shows besides nodes and Pods, over time. `k8slab/explain/views/board/overview.py` describes the facts.

export interface Workload {
  type: "workload";
  kind: string;
  namespace: string;
  name: string;
  desired: number;
  present: number;
  ready: number;
  summary: string;
  notes: { text: string; isWarning: boolean }[];
}

/** A Service's ready endpoints, or the percentage of a load's requests that it has lost. */
export type ServiceFact = { namespace: string; name: string; summary: string } & (
  | { type: "endpoints"; ready: number }
  | { type: "service"; percent: number }
);

export interface Component {
  type: "component";
  name: string;
  node: string;
  part: string;
  title: string;
  /** Why it does not work, in a word; empty while it runs. */
  trouble: string;
}

export interface Timer {
  type: "timer";
  kind: string;
  namespace: string;
  name: string;
  /** A text with the placeholder `{time}`. */
  text: string;
  until: number;
}

interface Outage {
  type: "outage";
  part: string;
  text: string;
}

interface LoadPod {
  type: "load";
  namespace: string;
  name: string;
}

type Fact = Workload | ServiceFact | Component | Timer | LoadPod | Outage;
export type FactChange = [time: number, key: string, fact: Fact | null];

/** The facts of one moment. An object stays the same for as long as they do. */
export interface Overview {
  workloads: Workload[];
  services: ServiceFact[];
  components: Component[];
  /** The timers, those that run out first at the start. */
  timers: Timer[];
  /** The Pods that are load generators, as `namespace/name`. */
  loads: Set<string>;
  outage: Outage | undefined;
}

const PARTS = ["api", "etcd", "scheduler", "controllers", "", "kubelet"];
const byName = (a: Workload | ServiceFact, b: Workload | ServiceFact) =>
  a.namespace.localeCompare(b.namespace, "en") || a.name.localeCompare(b.name, "en");

export class OverviewHistory {
  private changes: FactChange[] = [];
  /** For each change that is applied, the fact that it replaced. */
  private replaced: (Fact | null)[] = [];
  private facts = new Map<string, Fact>();
  private shown: Overview | null = null;

  /** Take a message's changes, and drop those before the lab time `start`, which the board cannot show any more. */
  take(changes: FactChange[], start: number): void {
    for (const change of changes) this.changes.push(change);
    let old = 0;
    while (old < this.replaced.length && this.changes[old][0] < start) old += 1;
    this.changes.splice(0, old);
    this.replaced.splice(0, old);
  }

  /** Return the facts at a lab time. */
  at(time: number): Overview {
    const { changes, replaced } = this;
    while (replaced.length < changes.length && changes[replaced.length][0] <= time) {
      const [, key, fact] = changes[replaced.length];
      replaced.push(this.facts.get(key) ?? null);
      this.set(key, fact);
    }
    while (replaced.length && changes[replaced.length - 1][0] > time) {
      this.set(changes[replaced.length - 1][1], replaced.pop() ?? null);
    }
    this.shown ??= {
      workloads: this.all("workload").sort(byName),
      services: [...this.all("endpoints"), ...this.all("service")].sort(byName),
      components: this.all("component").sort((a, b) => PARTS.indexOf(a.part) - PARTS.indexOf(b.part)),
      timers: this.all("timer").sort((a, b) => a.until - b.until),
      loads: new Set(this.all("load").map(({ namespace, name }) => `${namespace}/${name}`)),
      outage: this.all("outage")[0],
    };
    return this.shown;
  }

  private set(key: string, fact: Fact | null): void {
    if (fact) this.facts.set(key, fact);
    else this.facts.delete(key);
    this.shown = null;
  }

  private all<T extends Fact["type"]>(type: T): Extract<Fact, { type: T }>[] {
    return [...this.facts.values()].filter((fact): fact is Extract<Fact, { type: T }> => fact.type === type);
  }
}

/** Return a timer's text with the time that is left, in whole seconds. */
export function timerText({ text, until }: Timer, time: number): string {
  const seconds = Math.max(1, Math.round((until - time) / 1e6));
  const minutes = Math.floor(seconds / 60);
  const two = (number: number) => String(number % 60).padStart(2, "0");
  const start = minutes < 60 ? minutes : `${Math.floor(minutes / 60)}:${two(minutes)}`;
  return text.replace("{time}", `${start}:${two(seconds)}`);
}
