// Python in a worker (lite/embed/worker.js), for pages that show widgets without JupyterLab.

import { _, language } from "../i18n";
import { type Answer, KernelClient, READY } from "./kernel-client";
import { scriptUrl } from "./widgets";

type WorkerMessage =
  | ({ kind: "answer" } & Answer)
  | { kind: "comm_open" | "comm_msg" | "comm_close"; id: string; data: string; buffers: Uint8Array[] };

/** Return the URL of one of the site's files. The site builder replaces the mark with the site's version. */
export function siteUrl(path: string, base: string = document.baseURI): string {
  return new URL(`${path}?v=@version@`, base).href;
}

export class Kernel extends KernelClient {
  private readonly worker: Worker;

  constructor(base?: string, code = language()) {
    super();
    const url = siteUrl("static/embed/worker.js", base);
    // An embedding page can be on another host than `base`, and a worker must come from the page's own origin.
    // The site's own pages use the URL, because the service worker cannot pin a blob's worker to their release.
    const script = new URL(url).origin === origin ? url : scriptUrl(`import ${JSON.stringify(url)};`);
    // Python takes its language from the worker's name (lite/python/python.js).
    this.worker = new Worker(script, { type: "module", name: code });
    this.worker.onmessage = ({ data }) => this.receive(data);
    this.worker.onerror = (event) =>
      this.answer({ id: READY, error: event.message || _("Python could not be loaded") });
  }

  protected post(ticket: number, name: string, args: unknown[]): void {
    this.worker.postMessage({ ticket, name, args: JSON.stringify(args) });
  }

  protected terminate(): void {
    this.worker.terminate();
  }

  private receive(message: WorkerMessage): void {
    if (message.kind === "answer") {
      this.answer(message);
      return;
    }
    const { kind, id, data, buffers } = message;
    if (kind === "comm_open") {
      const post = (sent: object) => this.worker.postMessage({ id, data: JSON.stringify(sent) });
      this.addModel(id, JSON.parse(data), post);
    } else if (kind === "comm_msg") {
      const views = buffers.map((buffer) => new DataView(buffer.buffer));
      this.models.get(id)?.receive(JSON.parse(data), views);
    } else this.models.delete(id);
  }
}
