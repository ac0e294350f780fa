// In the head of each page with notebooks: starts a kernel's worker before JupyterLab asks for one, and hands it over
// then. frontend/src/extension/site/kernels.ts starts the next one as a spare.
// Pages that are isolated from others have a worker of another kind.
if (!crossOriginIsolated) {
  const Ordinary = Worker;
  const script = new URL("../static/pyodide/worker.js?v=@version@", location.href);
  let waiting;
  const start = (query) => {
    const worker = (waiting = new Ordinary(script + query, { type: "module" }));
    // A worker that could not load is dropped, so that the kernel tries the network again.
    worker.addEventListener("error", () => {
      if (waiting !== worker) return;
      waiting = undefined;
      worker.terminate();
    });
  };
  start("");
  window.k8slabStartSpare = () => waiting ?? start("&spare");
  window.Worker = function (address, options) {
    if (!waiting || !String(address).includes("/comlink.worker.")) return new Ordinary(address, options);
    const worker = waiting;
    waiting = undefined;
    return worker;
  };
}
