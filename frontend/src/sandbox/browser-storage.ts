// The site's storage for the sandbox. It has a database of its own, because only JupyterLite may create JupyterLite's.

import { type Call, FILE, type Files, PREVIOUS_FILE } from "./files";

const STORE = "files";

/** Return the storage of the site at this address. */
export function browserStorage(site: URL) {
  const id = `k8slab sandbox - ${site.pathname}`;
  const run = async <Result>(mode: IDBTransactionMode, act: (store: IDBObjectStore) => IDBRequest<Result>[]) => {
    const database = await new Promise<IDBDatabase>((resolve, reject) => {
      const opening = indexedDB.open(id);
      opening.onupgradeneeded = () => opening.result.createObjectStore(STORE);
      opening.onsuccess = () => resolve(opening.result);
      opening.onerror = () => reject(opening.error);
    });
    return new Promise<Result>((resolve, reject) => {
      const transaction = database.transaction(STORE, mode);
      const [request] = act(transaction.objectStore(STORE));
      // Full storage aborts the transaction after the request has succeeded.
      transaction.oncomplete = () => resolve(request.result);
      transaction.onabort = () => reject(transaction.error);
    }).finally(() => database.close());
  };
  return {
    id,
    /** Return a file's text, or undefined if it does not exist. */
    read: (name: string) => run<string | undefined>("readonly", (store) => [store.get(name)]),
    /** Write all of these files or none. A file without a text is left as it is. */
    write: (files: Record<string, string | undefined>) =>
      run("readwrite", (store) =>
        Object.entries(files).flatMap(([name, text]) => (text === undefined ? [] : [store.put(text, name)])),
      ),
  };
}

interface FileStorage {
  id: string;
  read(name: string): Promise<string | undefined>;
  write(files: Record<string, string | undefined>): Promise<unknown>;
}

/** Return a storage that lasts as long as the page, for a browser that blocks IndexedDB. No other tab shares it. */
export function memoryStorage(): FileStorage {
  const texts = new Map<string, string>();
  return {
    id: `k8slab sandbox - ${Math.random()}`,
    read: async (name) => texts.get(name),
    async write(files) {
      for (const [name, text] of Object.entries(files)) if (text !== undefined) texts.set(name, text);
    },
  };
}

/** Return the sandbox's files in a storage. Only the tab with the Web Lock writes them. */
export function browserFiles({ id, read, write }: FileStorage, call: Call): Files {
  return {
    id,
    has: async (name) => (await read(name)) !== undefined,
    read: async (name) => (await read(name)) ?? "",
    async restore(name) {
      const text = await read(name);
      return text === undefined ? null : call("restore", text);
    },
    async save(name, draft) {
      await write({ [name]: await call<string>("dump", draft) });
      return "";
    },
    swap: async () => write({ [FILE]: await read(PREVIOUS_FILE), [PREVIOUS_FILE]: await read(FILE) }),
    setAside: async () => write({ [`sandbox-unreadable-${Date.now()}.k8slab`]: await read(FILE) }),
  };
}
