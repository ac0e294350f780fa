// Python with the lab's packages, for every page of this site. The build writes the site's version for @version@: a browser
// that kept a file of an older release never mixes it with a newer one.

import { loadPyodide } from "./core.js?v=@version@";

const ENV = {
  HOME: "/home/pyodide",
  IPYTHONDIR: "/lib/python3.14/site-packages/k8slab_profile",
  PYTHONPATH: "/lib/python3.14",
};

/** The archives with what every notebook uses (`lite/tree.py`). */
export const PACKAGES = ["python.bin", "k8slab.bin"];

const address = (name) => new URL(`${name}?v=@version@`, import.meta.url).href;

/** A file of this folder that the build has packed, so that no server needs to compress. */
async function unpacked(name, type) {
  const answer = await fetch(address(name));
  if (!answer.ok) throw new Error(`${name} could not be loaded (${answer.status}): load the page again`);
  return new Response(answer.body.pipeThrough(new DecompressionStream("gzip")), { headers: { "Content-Type": type } });
}

/** Write the files of a tar archive into Python's file system. */
function unpack(FS, tar) {
  const folders = new Set();
  const text = new TextDecoder();
  const field = (from, length) => text.decode(tar.subarray(from, from + length)).split("\0", 1)[0];
  for (let at = 0; tar[at]; ) {
    const size = parseInt(field(at + 124, 12), 8);
    const name = "/" + [field(at + 345, 155), field(at, 100)].filter(Boolean).join("/");
    const folder = name.slice(0, name.lastIndexOf("/"));
    if (!folders.has(folder)) FS.mkdirTree(folder);
    folders.add(folder);
    FS.writeFile(name, tar.subarray(at + 512, at + 512 + size), { canOwn: true });
    at += 512 + Math.ceil(size / 512) * 512;
  }
}

/** What `loadPyodide` is told so that Python finds its library and packages in these tar archives. */
export const withPackages = (tars, env) => ({
  env: { ...ENV, ...env },
  fsInit: async (FS) => {
    for (const tar of tars) unpack(FS, await tar);
  },
});

/** Start Python. `adjust` may change the options of `loadPyodide`. */
export async function load(adjust = (options) => options) {
  const tars = PACKAGES.map(async (name) => new Uint8Array(await (await unpacked(name, "application/x-tar")).arrayBuffer()));
  const core = unpacked("pyodide.asm.wasm.bin", "application/wasm");
  const script = unpacked("pyodide.asm.mjs.bin", "text/javascript")
    .then((found) => found.blob())
    .then((found) => import(URL.createObjectURL(found)));
  // Pyodide has no option for where its core comes from: it fetches a fixed name.
  const ordinary = globalThis.fetch;
  globalThis.fetch = (asked, ...rest) => (String(asked).endsWith("/pyodide.asm.wasm") ? core : ordinary(asked, ...rest));
  try {
    const options = {
      ...withPackages(tars),
      indexURL: new URL(".", import.meta.url).href,
      lockFileURL: address("pyodide-lock.json"),
      stdLibURL: URL.createObjectURL(new Blob()), // the library is among the packages
      createPyodideModule: (await script).default,
    };
    const python = await loadPyodide(adjust(options));
    python.runPython("import k8slab_profile");
    return python;
  } finally {
    globalThis.fetch = ordinary;
  }
}
