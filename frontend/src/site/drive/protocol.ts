// The messages between a page and its kernel's copy of the files.
//
// JupyterLite's kernel reads files through a service worker. Without one, the kernel cannot wait for the page, so it
// keeps a copy of the stored files (`worker.ts`), and the page keeps that copy up to date (`page.ts`).

/** A stored file or directory. JSON is text here. */
export interface Entry {
  isDirectory: boolean;
  format: "text" | "base64" | "json";
  content: string;
  size: number;
  modified: string;
}

/** A path with its new state, which is null after a deletion. */
export type Change = [path: string, entry: Entry | null];

export interface Message {
  k8slabFiles?: Change[];
}
