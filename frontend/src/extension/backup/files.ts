// The learner's course folder, through Jupyter's contents API: browser storage in the site, the disk in `k8slab lab`.

import { PathExt } from "@jupyterlab/coreutils";
import type { Contents } from "@jupyterlab/services";
import { FORMAT, splitFormat } from "../../record-format";
import { sitePage } from "../notebook/notebooks";
import { listFolder, recordsDrive } from "./records-drive";

export interface StoredFile {
  data: Uint8Array;
  modified: Date;
}

/** Files by their path in the course folder. */
export type Files = Map<string, StoredFile>;

/** An error whose message tells the learner what is wrong and what to do. */
export class Refusal extends Error {}

/** An import that failed and could not be undone, for example because the server has stopped. */
export class Interruption extends Error {}

export const PROGRESS = ".k8slab/progress.json";
export const RECORDS = ".k8slab/records.json";
export const TRACK = ".k8slab/track.json";
export const RECORD_FILES = [PROGRESS, RECORDS, TRACK];
/** The fingerprints of the files that the course handed out. Each language's folder has such a file. */
export const RELEASED = /(^|\/)\.k8slab\/released\.json$/;

/** Tell whether a file or folder belongs in a zip. Hidden files and caches do not, except k8slab's records. */
export function isIncluded(path: string): boolean {
  const visible = RECORD_FILES.includes(path.replace(/\.damaged\d*(?=\.json$)/, "")) ? "" : path.replace(RELEASED, "");
  return !/(^|\/)(\.|__pycache__(\/|$)|(Thumbs\.db|desktop\.ini)$)/.test(visible);
}

export const encode = (value: unknown) => new TextEncoder().encode(`${JSON.stringify(value, null, 1)}\n`);

/** Return the JSON object in a file, or undefined if there is none. */
export function decode(data?: Uint8Array): Record<string, unknown> | undefined {
  try {
    const value = JSON.parse(new TextDecoder(data?.[0] === 0xff ? "utf-16le" : "utf-8").decode(data));
    return value?.constructor === Object ? value : undefined;
  } catch {
    return undefined;
  }
}

/** Return the valid entries of one of the `RECORD_FILES`, whether it holds anything else, and whether its format is newer. */
export function validEntries(path: string, data?: Uint8Array) {
  const found = decode(data);
  const { format, isNewer, table } = splitFormat(found ?? {});
  const all = Object.entries(table) as [string, object][];
  const entries = all.filter(([, value]) => value?.constructor === (path === PROGRESS ? Array : Object));
  const isValid = found && format === FORMAT && entries.length === all.length;
  return { entries, isNewer, isDamaged: Boolean(data) && !isNewer && !isValid };
}

function toBase64(data: Uint8Array): string {
  let text = "";
  for (let at = 0; at < data.length; at += 8192) text += String.fromCharCode(...data.subarray(at, at + 8192));
  return btoa(text);
}

export class CourseFolder {
  /** `root` is the course's folder on the server. The paths of all methods are relative to it. */
  constructor(
    readonly contents: Contents.IManager,
    private readonly root = "",
  ) {}

  /** Return the path on the server of a file in the course folder. */
  serverPath(path: string): string {
    return this.root ? PathExt.join(this.root, path) : path;
  }

  private driveOf(path: string): Contents.IDrive | Contents.IManager {
    return recordsDrive(path) ?? this.contents;
  }

  /** List all files and folders that belong in a zip. `check` gets the number found so far, and may throw. */
  async list(check: (count: number) => void): Promise<Contents.IModel[]> {
    const found: Contents.IModel[] = [];
    const visit = async (path: string) => {
      const models = await listFolder(this.contents, this.serverPath(path));
      const children = models.map((model) => ({ ...model, path: PathExt.join(path, model.name) }));
      const wanted = children.filter((child) => isIncluded(child.path) || child.name === ".k8slab");
      check(found.push(...wanted));
      await Promise.all(wanted.filter((child) => child.type === "directory").map((child) => visit(child.path)));
    };
    await visit("");
    return found;
  }

  /** Read a file's bytes. JupyterLite's `contents.get` would convert them, and fails on text that is not Latin-1. */
  async read({ path, last_modified }: Contents.IModel): Promise<StoredFile> {
    const modified = new Date(last_modified);
    const record = await recordsDrive(path)?.get(this.serverPath(path));
    if (record) return { data: Uint8Array.from(atob(record.content), (byte) => byte.charCodeAt(0)), modified };
    const url = await this.contents.getDownloadUrl(this.serverPath(path));
    // Revalidating a cached copy would miss a change within the same second.
    const answer = await fetch(url, { cache: "no-store" });
    if (!answer.ok) throw new Error(`${path}: ${answer.status} ${answer.statusText}`);
    const data = new Uint8Array(await answer.arrayBuffer());
    URL.revokeObjectURL(url);
    return { data, modified };
  }

  /** Read the backup that kernels keep of one of the `RECORD_FILES`, if there is one. */
  async readBackup(file: string): Promise<Uint8Array | undefined> {
    const path = file.replace(/\.json$/, ".backup.json");
    const model = await this.driveOf(path)
      .get(this.serverPath(path), { content: false })
      .catch(() => undefined);
    return model && (await this.read({ ...model, path })).data;
  }

  /** Tell whether a file still comes from the browser site's server, so that the learner cannot have changed it. */
  async isFromSite(path: string): Promise<boolean> {
    if (!sitePage()) return false;
    const url = await this.contents.getDownloadUrl(this.serverPath(path));
    URL.revokeObjectURL(url);
    return !url.startsWith("blob:");
  }

  async write(path: string, data: Uint8Array): Promise<void> {
    // The server would keep a version that it has not sent as a conflict, and `read` bypasses its contents manager.
    const asFile = { type: "file", format: "base64", content: true } as const;
    if (!sitePage())
      await this.driveOf(path)
        .get(this.serverPath(path), asFile)
        .catch(() => undefined);
    const notebook = path.endsWith(".ipynb") && decode(data);
    if (notebook)
      await this.driveOf(path).save(this.serverPath(path), { type: "notebook", format: "json", content: notebook });
    else
      await this.driveOf(path).save(this.serverPath(path), { type: "file", format: "base64", content: toBase64(data) });
  }

  /** Write all files in order, with their folders. If one cannot be written, undo the others and throw. */
  async writeAll(writes: { path: string; data: Uint8Array; old?: Uint8Array }[], folders: Set<string>): Promise<void> {
    const undo: (() => Promise<unknown>)[] = [];
    const create = async (folder: string) => {
      if (!folder || folders.has(folder)) return;
      await create(PathExt.dirname(folder));
      await this.driveOf(folder).save(this.serverPath(folder), { type: "directory" });
      folders.add(folder);
      undo.push(() => this.driveOf(folder).delete(this.serverPath(folder)));
    };
    try {
      for (const { path, data, old } of writes) {
        await create(PathExt.dirname(path));
        await this.write(path, data);
        undo.push(() => (old ? this.write(path, old) : this.driveOf(path).delete(this.serverPath(path))));
      }
    } catch (error) {
      // A failed step ends the undoing, so the copy of a file stays if the file itself cannot be restored.
      for (const step of undo.reverse()) await step().catch(() => Promise.reject(new Interruption()));
      throw error;
    }
  }
}
