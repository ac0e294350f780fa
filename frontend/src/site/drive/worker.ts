// The kernel's file system without a service worker: the stored files, above the published ones.

import { publishedUrl } from "../../dot-files";
import type { Change, Entry, Message } from "./protocol";

/** Emscripten's modes of a directory and of a file. */
const [DIRECTORY, FILE] = [0o40777, 0o100666];
const NO_INPUT = "input() needs a service worker, which this browser blocks. Assign the value in the cell instead.";

/** A request of JupyterLite's `DriveFS`. */
interface Request {
  method: string;
  path: string;
  data: { mode: number; newPath: string; format: Entry["format"]; data: string };
}

/** The private members of JupyterLite's kernel that this module uses. */
interface Kernel {
  initFilesystem(options: { baseUrl: string }): Promise<void>;
  sendInputRequest(): unknown;
  _driveFS: { API: { request(request: Request): unknown } };
}

const parentOf = (path: string) => path.slice(0, Math.max(0, path.lastIndexOf("/")));
const nameOf = (path: string) => path.slice(path.lastIndexOf("/") + 1);
const trimmed = (path: string) => path.replace(/^\/+|\/+$/g, "");

function newEntry(isDirectory: boolean, format: Entry["format"] = "base64", content = ""): Entry {
  const size = format === "base64" ? atob(content).length : new TextEncoder().encode(content).length;
  return { isDirectory, format, content, size, modified: new Date().toISOString() };
}

/** The course's files on the web server. Requests are synchronous, because Python cannot wait for a promise. */
class PublishedFiles {
  private readonly listings = new Map<string, Map<string, Entry>>();

  constructor(private readonly site: string) {}

  /** Return the entries of a directory by name, without their content. */
  list(path: string): Map<string, Entry> {
    if (path && !this.find(path)?.isDirectory) return new Map();
    let listing = this.listings.get(path);
    if (!listing) {
      listing = new Map();
      const { content } = JSON.parse(new TextDecoder().decode(this.fetch(`api/contents/${path}/all.json`)));
      for (const { name, type, size, last_modified: modified } of content)
        listing.set(name, { ...newEntry(type === "directory"), size: size ?? 0, modified });
      this.listings.set(path, listing);
    }
    return listing;
  }

  find(path: string): Entry | undefined {
    return path ? this.list(parentOf(path)).get(nameOf(path)) : newEntry(true);
  }

  /** Return an entry with its content. */
  read(path: string): Entry | undefined {
    const entry = this.find(path);
    if (!entry || entry.isDirectory) return entry;
    const bytes = new Uint8Array(this.fetch(`files/${path}`));
    try {
      const content = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(bytes);
      return { ...entry, format: "text", content };
    } catch {
      return { ...entry, content: btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join("")) };
    }
  }

  private fetch(path: string): ArrayBuffer {
    const request = new XMLHttpRequest();
    const url = this.site + path.split("/").filter(Boolean).map(encodeURIComponent).join("/");
    request.open("GET", publishedUrl(url, this.site), false);
    request.responseType = "arraybuffer";
    request.setRequestHeader("Cache-Control", "no-cache");
    request.send();
    if (request.status !== 200) throw new Error(`${url} could not be loaded (${request.status})`);
    return request.response;
  }
}

class Drive {
  constructor(
    private readonly stored: Map<string, Entry>,
    private readonly published: PublishedFiles,
  ) {}

  answer({ method, path: asked, data }: Request): unknown {
    const path = trimmed(asked);
    if (method === "mknod") return this.change(path, newEntry((data.mode & 0o170000) === 0o40000));
    if (method === "put") return this.change(path, newEntry(false, data.format, data.data));
    if (method === "rmdir") return this.change(path, null);
    if (method === "rename") return this.rename(path, trimmed(data.newPath));
    if (method === "readdir") return this.names(path);
    if (method === "get") return this.read(path) ?? null;
    const entry = this.stored.get(path) ?? this.published.find(path);
    const mode = entry?.isDirectory ? DIRECTORY : FILE;
    if (method === "lookup") return { ok: Boolean(entry), mode };
    if (method === "getmode") return mode;
    const { size = 0, modified: time } = entry ?? {};
    const blocks = { blksize: 4096, blocks: Math.ceil(size / 4096) };
    return { dev: 1, nlink: 1, uid: 0, gid: 0, rdev: 0, size, ...blocks, atime: time, mtime: time, ctime: time };
  }

  private read(path: string): Entry | undefined {
    return this.stored.get(path) ?? this.published.read(path);
  }

  private names(path: string): string[] {
    const stored = [...this.stored.keys()].filter((each) => parentOf(each) === path).map(nameOf);
    return [...new Set([...stored, ...this.published.list(path).keys()])];
  }

  private rename(from: string, to: string): null {
    const entry = this.read(from);
    if (!entry || from === to) return null;
    this.change(to, entry);
    if (entry.isDirectory) for (const name of this.names(from)) this.rename(`${from}/${name}`, `${to}/${name}`);
    return this.change(from, null);
  }

  private change(path: string, entry: Entry | null): null {
    store(this.stored, [[path, entry]]);
    postMessage({ k8slabFiles: [[path, entry]] } satisfies Message);
    return null;
  }
}

function store(stored: Map<string, Entry>, changes: Change[]): void {
  for (const [path, entry] of changes) {
    if (entry) stored.set(path, entry);
    else for (const each of stored.keys()) if (`${each}/`.startsWith(`${path}/`)) stored.delete(each);
  }
}

/** Let a kernel of this class use a copy of the files, if its page sends one before the kernel starts. */
export function acceptFileCopy({ prototype }: { prototype: Kernel }): void {
  let stored: Map<string, Entry> | undefined;
  addEventListener("message", ({ data }: MessageEvent<Message>) => {
    if (!data?.k8slabFiles) return;
    stored ??= new Map();
    store(stored, data.k8slabFiles);
  });
  const { initFilesystem } = prototype;
  prototype.initFilesystem = async function (options) {
    await initFilesystem.call(this, options);
    if (!stored) return;
    const drive = new Drive(stored, new PublishedFiles(new URL(options.baseUrl, location.href).href));
    this._driveFS.API.request = (request) => drive.answer(request);
    this.sendInputRequest = () => {
      throw new Error(NO_INPUT);
    };
  };
}
