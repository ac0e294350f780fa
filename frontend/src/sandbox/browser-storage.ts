// The site's storage for the sandbox. It has a database of its own, because only JupyterLite may create JupyterLite's.

import type { Storage } from "./autosave";

const STORE = "files";

/** Return the storage of the site at this address. */
export function browserStorage(site: URL): Storage {
  const id = `k8slab sandbox - ${site.pathname}`;
  const run = async <Result>(mode: IDBTransactionMode, act: (store: IDBObjectStore) => IDBRequest<Result>) => {
    const database = await new Promise<IDBDatabase>((resolve, reject) => {
      const opening = indexedDB.open(id);
      opening.onupgradeneeded = () => opening.result.createObjectStore(STORE);
      opening.onsuccess = () => resolve(opening.result);
      opening.onerror = () => reject(opening.error);
    });
    return new Promise<Result>((resolve, reject) => {
      const transaction = database.transaction(STORE, mode);
      const request = act(transaction.objectStore(STORE));
      // Full storage aborts the transaction after the request has succeeded.
      transaction.oncomplete = () => resolve(request.result);
      transaction.onabort = () => reject(transaction.error);
    }).finally(() => database.close());
  };
  return {
    id,
    read: (name) => run("readonly", (store) => store.get(name)),
    write: (name, text) => run("readwrite", (store) => store.put(text, name)),
  };
}
