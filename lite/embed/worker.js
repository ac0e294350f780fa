// Python and the lab for all clusters of a page.

import { loadPyodide } from "../pyodide/pyodide.js?v=@version@";

/** The ticket of the start itself, as in frontend/src/site/kernel-client.ts. */
const READY = 0;

const answer = (id, data, error) => postMessage({ kind: "answer", id, data, error });

/** Return an error's message without Python's traceback. The message may have several lines. */
function last(error) {
  const text = String(error.message || error).trim();
  const traceback = text.slice(Math.max(0, text.lastIndexOf("Traceback (most recent call last):")));
  return traceback.replace(/^Traceback.*\n( .*\n)*/, "").replace(/^[\w.]+(?:Error|Exception): /, "");
}

async function start() {
  const read = async (name) => (await fetch(new URL(`${name}?v=@version@`, import.meta.url))).text();
  const output = { stdout: console.log, stderr: console.warn };
  const [python, stage, startPage] = await Promise.all([loadPyodide(output), read("stage.py"), read("start.py")]);
  python.FS.writeFile("k8slab_start.py", startPage);
  await python.runPythonAsync(stage);
  return python;
}

const started = start();
started.then(() => answer(READY, true), (error) => answer(READY, null, last(error)));

onmessage = async ({ data }) => {
  const python = await started;
  if (data.ticket === undefined) return python.globals.get("hear")(data.id, data.data);
  try {
    answer(data.ticket, JSON.parse(await python.globals.get("call")(data.name, data.args)));
  } catch (error) {
    answer(data.ticket, null, last(error));
  }
};
