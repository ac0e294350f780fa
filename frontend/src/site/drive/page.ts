// Keeps the page's files and each kernel's copy of them equal, in a browser without a service worker.

import type { Contents } from "@jupyterlab/services";
import type { Change, Entry, Message } from "./protocol";

/** JupyterLite's drive. Its storage has the files that were saved in this browser. */
export interface StoredDrive {
  storage: Promise<{
    keys(): Promise<string[]>;
    getItem(path: string): Promise<Contents.IModel | null>;
    /** The name of localForage's back end. It is final after the first read. */
    driver(): string;
  }>;
}

function entryOf({ type, format, content, size = 0, last_modified: modified }: Contents.IModel): Entry {
  if (type === "directory") return { isDirectory: true, format: "text", content: "", size, modified };
  const text = format === "json" ? JSON.stringify(content) : content;
  return { isDirectory: false, format: format ?? "base64", content: text ?? "", size, modified };
}

function modelOf(path: string, { isDirectory, format, content }: Entry): Partial<Contents.IModel> {
  if (isDirectory) return { type: "directory", format: "json" };
  try {
    if (format === "json") return { type: "file", format, content: JSON.parse(content) };
  } catch (error) {
    console.debug(`${path} is stored as text:`, error);
  }
  return { type: "file", format: format === "base64" ? format : "text", content };
}

/** One kernel's connection. All its messages wait for earlier changes, so that neither side reads an outdated file. */
class FileCopy {
  private queue: Promise<unknown> = Promise.resolve();
  private readonly post: Worker["postMessage"];
  /** The path that is being written for the kernel, which has that change already. */
  private writing?: string;

  constructor(
    worker: Worker,
    private readonly contents: Contents.IManager,
    private readonly drive: StoredDrive,
  ) {
    this.post = worker.postMessage.bind(worker);
    worker.postMessage = (message, options) => this.enqueue(() => this.post(message, options as Transferable[]));
    worker.addEventListener("message", (event: MessageEvent<Message>) => {
      if (!event.isTrusted) return;
      event.stopImmediatePropagation();
      const { data } = event;
      const deliver = () => worker.dispatchEvent(new MessageEvent("message", { data }));
      this.enqueue(() => (data?.k8slabFiles ? this.write(data.k8slabFiles) : deliver()));
    });
    this.enqueue(async () => this.send(await (await drive.storage).keys()));
  }

  /** Send the kernel a path that has changed. */
  refresh(path: string): void {
    if (path !== this.writing) this.enqueue(() => this.send([path]));
  }

  private enqueue(task: () => unknown): void {
    this.queue = this.queue.then(task).catch(console.error);
  }

  private async send(paths: string[]): Promise<void> {
    const storage = await this.drive.storage;
    const read = async (path: string): Promise<Change> => {
      const model = await storage.getItem(path);
      return [path, model && entryOf(model)];
    };
    this.post({ k8slabFiles: await Promise.all(paths.map(read)) } satisfies Message);
  }

  private async write(changes: Change[]): Promise<void> {
    for (const [path, entry] of changes) {
      this.writing = path;
      await (entry ? this.contents.save(path, modelOf(path, entry)) : this.contents.delete(path)).finally(() => {
        this.writing = undefined;
      });
    }
  }
}

/** Give each later kernel a copy of the files. `site` is the site's URL. */
export function copyFilesToKernels(contents: Contents.IManager, drive: StoredDrive, site: string): void {
  const copies = new Set<FileCopy>();
  const refresh = (path: string) => {
    for (const copy of copies) copy.refresh(path);
  };
  // Other tabs write to the same storage, and a kernel with old records would overwrite their progress.
  const tabs = new BroadcastChannel(`k8slab-files:${site}`);
  tabs.onmessage = ({ data }) => refresh(data);
  contents.fileChanged.connect((_sender, { oldValue, newValue }) => {
    for (const path of new Set([oldValue?.path, newValue?.path])) {
      if (!path) continue;
      refresh(path);
      tabs.postMessage(path);
    }
  });
  window.Worker = new Proxy(Worker, {
    construct(Ordinary, [address, options]) {
      if (!String(address).includes("/comlink.worker.")) return new Ordinary(address, options);
      // Only the site's own worker accepts a copy, and `lite/python/early.js` hands it over in place of JupyterLite's.
      (window as { k8slabStartSpare?: () => void }).k8slabStartSpare?.();
      const worker = new Ordinary(address, options);
      const [copy, terminate] = [new FileCopy(worker, contents, drive), worker.terminate.bind(worker)];
      copies.add(copy);
      worker.terminate = () => {
        copies.delete(copy);
        terminate();
      };
      return worker;
    },
  });
}
