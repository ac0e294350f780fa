// Keeps JupyterLite's pages running in a browser that blocks the site's storage, where even reading these names throws.

class MemoryStorage {
  private readonly items = new Map<string, string>();
  getItem = (key: string) => this.items.get(key) ?? null;
  setItem = (key: string, value: unknown) => void this.items.set(key, String(value));
  removeItem = (key: string) => void this.items.delete(key);
  clear = () => this.items.clear();
  key = (index: number) => [...this.items.keys()][index] ?? null;

  get length(): number {
    return this.items.size;
  }
}

/** A channel that reaches no other tab. */
class ClosedChannel extends EventTarget {
  postMessage(): void {}
  close(): void {}
}

function throws(action: () => unknown): boolean {
  try {
    action();
    return false;
  } catch {
    return true;
  }
}

const replace = (owner: object, name: string, value: unknown) =>
  Object.defineProperty(owner, name, { value, configurable: true });

for (const name of ["localStorage", "sessionStorage"] as const) {
  const write = () => {
    window[name].setItem("k8slab-probe", "");
    window[name].removeItem("k8slab-probe");
  };
  if (!throws(write)) continue;
  const memory = new MemoryStorage();
  // A full storage can still be read.
  throws(() => Object.entries(window[name]).map(([key, value]) => memory.setItem(key, value)));
  replace(window, name, memory);
}
for (const name of ["indexedDB", "caches"] as const) if (throws(() => window[name])) replace(window, name, undefined);
for (const name of ["serviceWorker", "locks", "storage"] as const)
  if (throws(() => navigator[name])) replace(navigator, name, undefined);
if (throws(() => new BroadcastChannel("k8slab-probe").close())) replace(window, "BroadcastChannel", ClosedChannel);
