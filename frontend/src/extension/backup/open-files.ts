// The files that are open in any tab of this Jupyter. The site opens each notebook in a tab of its own.

import type { JupyterFrontEnd } from "@jupyterlab/application";
import { PageConfig } from "@jupyterlab/coreutils";
import type { DocumentRegistry } from "@jupyterlab/docregistry";
import type { INotebookTracker } from "@jupyterlab/notebook";
import { forEachNotebook } from "../notebook/notebooks";

type Context = DocumentRegistry.Context;

const SAVE_MILLISECONDS = 15_000;

/** Use the Web Locks API. Returns undefined if the browser blocks it, as it does with a site's storage. */
async function withLocks<Result>(use: (locks: LockManager) => Promise<Result>): Promise<Result | undefined> {
  try {
    return await use(navigator.locks);
  } catch {
    return undefined;
  }
}

/** Return a function that sets the name of a shared Web Lock to hold; "" releases the lock. */
function sharedLock(): (name: string) => void {
  let [held, release] = ["", () => {}];
  return (name) => {
    if (name === held) return;
    release();
    held = name;
    const released = new Promise<void>((resolve) => {
      release = resolve;
    });
    if (name) void withLocks((locks) => locks.request(name, { mode: "shared" }, () => released));
  };
}

/** Each open file holds a Web Lock with its path, and another one while it has unsaved changes. */
export class OpenFiles {
  private readonly openLock = `k8slab-open:${PageConfig.getBaseUrl()}`;
  private readonly unsavedLock = `k8slab-unsaved:${PageConfig.getBaseUrl()}`;
  private readonly channel = new BroadcastChannel(this.unsavedLock);
  private readonly contexts = new Set<Context>();

  constructor(app: JupyterFrontEnd, tracker: INotebookTracker) {
    forEachNotebook(tracker, ({ context }) => this.follow(context));
    app.docRegistry.addWidgetExtension("Editor", { createNew: (_editor, context) => this.follow(context) });
    this.channel.onmessage = () => this.saveHere();
  }

  private follow(context: Context): void {
    if (this.contexts.has(context)) return;
    this.contexts.add(context);
    const [open, unsaved] = [sharedLock(), sharedLock()];
    const update = () => {
      if (context.isDisposed) this.contexts.delete(context);
      open(context.isDisposed ? "" : this.openLock + context.path);
      unsaved(!context.isDisposed && context.model.dirty ? this.unsavedLock : "");
    };
    context.pathChanged.connect(update);
    context.disposed.connect(update);
    context.model.stateChanged.connect(update);
    update();
  }

  private unsavedHere(): Context[] {
    return [...this.contexts].filter(({ model }) => model.dirty);
  }

  private saveHere(): Promise<unknown> {
    return Promise.all(this.unsavedHere().map((context) => context.save().catch(console.warn)));
  }

  /** Save the open files of all tabs. Returns false if some still have unsaved changes after a while. */
  async saveAll(): Promise<boolean> {
    const saving = this.saveHere();
    this.channel.postMessage("save");
    const signal = AbortSignal.timeout(SAVE_MILLISECONDS);
    if (await withLocks((locks) => locks.request(this.unsavedLock, { signal }, () => true))) return true;
    if (signal.aborted) return false;
    await saving;
    return !this.unsavedHere().length;
  }

  /** Return those of the paths that are open in any tab. */
  async among(paths: string[]): Promise<string[]> {
    const here = [...this.contexts].map(({ path }) => ({ name: this.openLock + path }));
    const held = (await withLocks((locks) => locks.query()))?.held ?? here;
    return paths.filter((path) => held.some(({ name }) => name === this.openLock + path));
  }
}
