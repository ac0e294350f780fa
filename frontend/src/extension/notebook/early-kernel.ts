// Starts the kernel of a lesson or an exercise while JupyterLab renders its cells, instead of afterwards.

import type { JupyterFrontEnd, JupyterFrontEndPlugin } from "@jupyterlab/application";
import { INotebookTracker, type NotebookPanel } from "@jupyterlab/notebook";
import { SessionAPI } from "@jupyterlab/services";
import { PromiseDelegate } from "@lumino/coreutils";
import { forEachNotebook, sitePage } from "./notebooks";

/** Create the session of a course notebook, unless the server has it already. Return false for other notebooks. */
async function startSession({ serviceManager }: JupyterFrontEnd, { sessionContext }: NotebookPanel): Promise<boolean> {
  const { path, name, type } = sessionContext;
  // The server sends plain text faster than a notebook, which it validates first.
  const file = await serviceManager.contents.get(path, { type: "file", format: "text", content: true });
  const { k8slab, kernelspec } = JSON.parse(file.content).metadata;
  const isInstalled = serviceManager.kernelspecs.specs?.kernelspecs[kernelspec?.name];
  if (!isInstalled || !(k8slab?.lesson || k8slab?.exercise)) return false;
  await SessionAPI.startSession({ path, name, type, kernel: { name: kernelspec.name } }, serviceManager.serverSettings);
  return true;
}

/**
 * Make JupyterLab wait for a promise before it starts a notebook's kernel. Return the function that starts it at once,
 * or undefined if this version of JupyterLab has no such method to replace. It then starts the kernel as usual.
 */
export function delayKernel({ sessionContext }: NotebookPanel, until: Promise<unknown>) {
  if (typeof sessionContext.initialize !== "function") return undefined;
  const initialize = sessionContext.initialize.bind(sessionContext);
  const delayed = (...options: []) => until.then(() => initialize(...options));
  return Reflect.set(sessionContext, "initialize", delayed) ? initialize : undefined;
}

async function startEarly(app: JupyterFrontEnd, panel: NotebookPanel): Promise<void> {
  const { context, sessionContext } = panel;
  const { id, name, shouldStart } = sessionContext.kernelPreference;
  if (context.isReady || id || name || shouldStart === false) return;
  const started = new PromiseDelegate<boolean>();
  // JupyterLab would start a second kernel if it looked for the session too early.
  const initialize = delayKernel(panel, started.promise);
  if (!initialize) return;
  // After a failure JupyterLab starts the kernel as usual, and reports the error itself.
  started.resolve(startSession(app, panel).catch(() => false));
  await context.ready;
  // JupyterLab itself would connect only after it has written a checkpoint.
  if ((await started.promise) && !panel.isDisposed) await initialize();
}

export const earlyKernelPlugin: JupyterFrontEndPlugin<void> = {
  id: "k8slab:early-kernel",
  description: "Starts the kernel of a course notebook while the notebook loads.",
  autoStart: true,
  requires: [INotebookTracker],
  activate(app, tracker: INotebookTracker) {
    if (!sitePage()) forEachNotebook(tracker, (panel) => startEarly(app, panel).catch(console.warn));
  },
};
