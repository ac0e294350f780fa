// Runs a Python program in Pyodide under Node, as a browser would run it:
//   node inside.mjs PYODIDE PROGRAM.py [NAME=FOLDER ...]
// PYODIDE is a folder with pyodide.mjs. The program finds each FOLDER of this machine as /NAME; if one is `site`, which is
// the site's own folder of Pyodide, Python has the site's packages.
import { readFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { gunzipSync } from "node:zlib";

// Node would print the line of the source that an error came from, which is a megabyte here.
process.on("uncaughtException", (error) => {
  console.error(String(error?.message ?? error));
  process.exit(1);
});

const [pyodide, program, ...pairs] = process.argv.slice(2);
const folders = Object.fromEntries(pairs.map((pair) => pair.split("=")));
const load = (file) => import(pathToFileURL(file).href);

// Without columns, which only the marks below a line of a traceback need, bytecode is a fifth smaller.
const env = { HOME: "/home/pyodide", PYTHONNODEBUGRANGES: "1" };
const options = { indexURL: `${pyodide}/`, env };
if (folders.site) {
  const { PACKAGES, withPackages } = await load(`${folders.site}/python.js`);
  const tars = PACKAGES.map((name) => gunzipSync(readFileSync(`${folders.site}/${name}`)));
  Object.assign(options, withPackages(tars, env), { stdLibURL: "/dev/null", lockFileURL: `${folders.site}/pyodide-lock.json` });
}
const { loadPyodide } = await load(`${pyodide}/pyodide.mjs`);
const python = await loadPyodide(options);
for (const [name, root] of Object.entries(folders)) {
  python.FS.mkdirTree(`/${name}`);
  python.FS.mount(python.FS.filesystems.NODEFS, { root }, `/${name}`);
}
if (folders.site) python.runPython("import k8slab_profile");
await python.runPythonAsync(readFileSync(program, "utf8"), { filename: program });
process.exit(0);
