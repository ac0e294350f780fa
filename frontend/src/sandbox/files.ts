// The sandbox's files. In JupyterLab the kernel keeps them (`k8slab/notebook/sandbox/folder.py`), and in the site the browser.

export const FILE = "sandbox.k8slab";
/** The sandbox from before the last reset. */
export const PREVIOUS_FILE = "sandbox-previous.k8slab";

/** Calls a method of the kernel's sandbox. */
export type Call = <Result>(method: string, ...args: string[]) => Promise<Result>;

/** The kernel's answer when it has opened a cluster. */
export interface Opened {
  notice: string;
  draft?: string;
  /** What the sender of a shared cluster asks. */
  question?: string;
}

export interface Files {
  /** The same for all tabs that use these files. */
  id: string;
  has(name: string): Promise<boolean>;
  read(name: string): Promise<string>;
  /** Open a file's cluster in the kernel. Returns null if the file does not exist. */
  restore(name: string): Promise<Opened | null>;
  /** Save the kernel's cluster. If another writer has changed the file, returns the name of the file used instead. */
  save(name: string, draft: string): Promise<string>;
  /** Exchange the sandbox's file and the previous one. */
  swap(): Promise<unknown>;
  /** Keep a copy of a sandbox that cannot be opened. */
  setAside(): Promise<unknown>;
}

export const kernelFiles = (id: string, call: Call): Files => ({
  id,
  has: (name) => call("has_file", name),
  read: (name) => call("read_file", name),
  restore: (name) => call("restore_file", name),
  save: (name, draft) => call("save_file", name, draft),
  swap: () => call("swap_files"),
  setAside: () => call("set_file_aside"),
});
