// Memory snapshots of a started Python. The first kernel stores one in Cache Storage, and later kernels restore it
// instead of importing modules and booting a cluster again. This module uses private functions of the pinned Pyodide.

import { load } from "./python.js?v=@version@";

/** Each site of an origin has one cache with one entry, so a new snapshot replaces that of another version. */
const CACHE = `k8slab-snapshot:${new URL(".", import.meta.url).pathname}`;
const ENTRY = new URL("snapshot", import.meta.url).href;
/** What a snapshot depends on: Python's memory holds the browser's features, language and time zone. */
const { timeZone } = Intl.DateTimeFormat().resolvedOptions();
const KEY = encodeURI(["@version@", navigator.userAgent, navigator.language, timeZone]);
/** Milliseconds from taking a snapshot until storing it, which would otherwise slow down the first cell. */
const STORE_DELAY = 3000;
/** The only shared library that a kernel imports when it starts. */
const LIBRARY = "/lib/python3.14/site-packages/msgspec/_core.cpython-314-wasm32-emscripten.so";
/** The offset of the memory base in Emscripten's `struct dso`, and enough bytes for that struct. */
const [MEMORY_BASE, DSO_SIZE] = [12, 64];

/** Return the JavaScript objects that Python may refer to in a snapshot, which stores their indexes. */
const references = (api) => [
  globalThis,
  api,
  api.public_api,
  api.public_api.loadPackagesFromImports,
  api.public_api.loadedPackages,
  api.scheduleCallback,
];

function checksum(bytes) {
  const words = new Int32Array(bytes.buffer, 0, bytes.length >> 2);
  let sum = bytes.length;
  for (let index = 0; index < words.length; index++) sum = (Math.imul(sum, 31) + words[index]) | 0;
  return sum;
}

/** Return the addresses that a snapshot relies on. They change if Python loads a further shared library. */
const layout = (module) => [module.libraryBase, module.wasmTable.length, Object.keys(module.LDSO.loadedLibsByName)].join();

/** Load the shared library before Python allocates memory, so that it has the same addresses in every kernel. */
function loadLibrary(module) {
  const handle = module._calloc(DSO_SIZE, 1);
  module.loadDynamicLibrary(LIBRARY, { global: false, nodelete: true }, {}, handle);
  module.libraryBase = module.HEAPU32[(handle + MEMORY_BASE) >> 2];
}

/** Start Python from a snapshot or, without one, in a state from which a snapshot can be taken. */
function loadFrom(snapshot) {
  let module;
  return load((options) => ({
    ...options,
    _loadSnapshot: snapshot?.memory,
    _snapshotDeserializer: (index) => references(module.API)[index],
    async createPyodideModule(settings) {
      settings.onRuntimeInitialized = () => {
        try {
          loadLibrary(settings);
        } catch (error) {
          console.warn("The shared library could not be preloaded:", error); // Python reports it on import.
        }
      };
      module = await options.createPyodideModule(settings);
      // Pyodide's own check of its first references fails if packages were installed before the start.
      module.API.getExpectedKeys = () => [];
      module.initialLayout = layout(module);
      if (snapshot) {
        if (snapshot.layout !== module.initialLayout) throw new Error("the shared library has other addresses");
        module.growMemory(snapshot.memory.length);
        for (const handle of snapshot.handles) module.LDSO.loadedLibsByHandle[handle] = module.LDSO.loadedLibsByName[LIBRARY];
      }
      return module;
    },
  }));
}

/** Start a new Python that `save` can take a snapshot of. */
export const loadFresh = () => loadFrom(undefined);

/** Start Python from the stored snapshot, and pass it to `resume`. Return undefined if no snapshot works. */
export async function restore(resume) {
  try {
    const response = await caches.match(ENTRY, { cacheName: CACHE });
    const metadata = response && JSON.parse(response.headers.get("Snapshot"));
    if (metadata?.key !== KEY) return undefined;
    const memory = new Uint8Array(await response.arrayBuffer());
    if (checksum(memory) !== metadata.checksum) throw new Error("its checksum is wrong");
    const python = await loadFrom({ ...metadata, memory });
    memory.buffer.transfer?.(0); // Pyodide keeps its options, and would keep this copy with them.
    resume(python);
    return python;
  } catch (error) {
    console.warn("The kernel starts without its snapshot:", error);
    return undefined;
  }
}

/** Copy the memory of an idle Python from `loadFresh` at once, and store the copy later. This never rejects. */
export async function save({ _api: api, _module: module, FS }) {
  try {
    if (!globalThis.caches) return;
    if (!module.libraryBase || layout(module) !== module.initialLayout) throw new Error("another shared library is loaded");
    if (FS.streams.slice(3).some(Boolean)) throw new Error("a file is open");
    // The option of this name would also wrap all of `js` in proxies, for the lifetime of the kernel.
    api.config._makeSnapshot = true;
    const memory = api.makeSnapshot((object) => {
      const index = references(api).indexOf(object);
      if (index < 0) throw new Error(`Python refers to an unknown JavaScript object: ${String(object).slice(0, 80)}`);
      return index;
    });
    const handles = Object.keys(module.LDSO.loadedLibsByHandle).filter(Number);
    await navigator.locks.request(CACHE, () => store(memory, { key: KEY, layout: module.initialLayout, handles }));
  } catch (error) {
    console.warn("No snapshot of the kernel was stored:", error);
  }
}

async function store(memory, metadata) {
  await new Promise((resolve) => setTimeout(resolve, STORE_DELAY));
  const headers = { Snapshot: JSON.stringify({ ...metadata, checksum: checksum(memory) }) };
  await (await caches.open(CACHE)).put(ENTRY, new Response(memory, { headers }));
}

/** Wait until another kernel has stored its snapshot. That kernel may be stuck in a cell, so the wait is limited. */
export async function waitForSave() {
  try {
    await navigator.locks.request(CACHE, { signal: AbortSignal.timeout(3 * STORE_DELAY) }, () => {});
  } catch {
    // The time is up, or the browser has no locks for this site.
  }
}
