// The site's Python. JupyterLite looks here for `loadPyodide`, and finds a kernel that has begun to start before it asks:
// early.js begins with the page, while JupyterLab itself still loads. The worker of pages without JupyterLab
// (../embed/worker.js) gets its Python here too, so that all pages share one snapshot.

import { loadFresh, restore, save, waitForSave } from "./snapshot.js?v=@version@";

/** Call a function of `profile/ahead.py` without adding a name to Python's globals. */
const ahead = (python, call) => python.runPython(`__import__("k8slab_profile.ahead").ahead.${call}`);

async function startFresh() {
  const python = await loadFresh();
  ahead(python, "start()");
  // No page has received this Python yet, so the snapshot contains no learner's work, scenario or share link.
  save(python);
  return python;
}

async function start() {
  const isSpare = new URLSearchParams(location.search).has("spare");
  if (isSpare) await waitForSave();
  const python = (await restore((restored) => ahead(restored, "resume()"))) ?? (await startFresh());
  // Only a spare kernel has idle time for the cluster that most later lessons use.
  if (isSpare) ahead(python, "preload(workers=2)");
  return python;
}

// A page that was kept from another release asks for this module by two addresses, and needs one Python all the same.
const started = (globalThis.k8slabPython ??= start());
// The error event tells early.js to drop this worker.
started.catch(reportError);

/** What Pyodide's function of this name does; of the options only the two for output matter here. */
export async function loadPyodide({ stdout, stderr }) {
  const python = await started;
  python.setStdout({ batched: stdout });
  python.setStderr({ batched: stderr });
  return python;
}
