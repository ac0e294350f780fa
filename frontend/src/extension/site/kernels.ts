// The start of kernels in the browser site: a spare for the next notebook, and a queue for cells that are run early.

import type { JupyterFrontEnd, JupyterFrontEndPlugin } from "@jupyterlab/application";
import type { CodeCell } from "@jupyterlab/cells";
import { INotebookCellExecutor, INotebookTracker, type NotebookPanel, runCell } from "@jupyterlab/notebook";
import { forEachNotebook } from "../notebook/notebooks";

/** The spare starts when the kernel has been idle for this long, so that it does not slow down the first cell. */
const IDLE_MILLISECONDS = 1500;
/** A device with less memory than this, in GB, gets no spare. */
const SPARE_MEMORY = 4;
/** A running cell delays the rendering of other cells for this long at most. */
const PAUSE_MILLISECONDS = 2000;

let timer: ReturnType<typeof setTimeout> | undefined;
/** Resolves when the page may do idle work again; undefined while no cell delays it. */
let pause: Promise<unknown> | undefined;

/** Delay idle work during a pause. The page answers the kernel's file requests, and each would wait for that work. */
function delayIdleWork(): void {
  const request = window.requestIdleCallback?.bind(window);
  if (!request) return;
  window.requestIdleCallback = (work, options) =>
    request((deadline) => (pause ? void pause.then(() => request(work, options)) : work(deadline)), options);
}

/** Start a spare worker (`lite/python/early.js`) in a pause of this notebook's kernel, unless there is one. */
function keepSpare({ sessionContext }: NotebookPanel): void {
  const { k8slabStartSpare } = window as { k8slabStartSpare?: () => void };
  const { deviceMemory = SPARE_MEMORY } = navigator as { deviceMemory?: number };
  if (!k8slabStartSpare || deviceMemory < SPARE_MEMORY) return;
  sessionContext.iopubMessage.connect((_, { header, parent_header: request, content }) => {
    // A board that plays sends messages all the time, so only cells and the kernel's first answer count.
    const type = "msg_type" in request ? request.msg_type : "";
    if (header.msg_type !== "status" || !["execute_request", "kernel_info_request"].includes(type)) return;
    clearTimeout(timer);
    if ("execution_state" in content && content.execution_state === "idle")
      timer = setTimeout(k8slabStartSpare, IDLE_MILLISECONDS);
  });
}

/** Start each session under its path. JupyterLite reuses a session of the same name, and all exercises have one name. */
function separateSessions({ serviceManager: { sessions } }: JupyterFrontEnd): void {
  const startNew = sessions.startNew.bind(sessions);
  sessions.startNew = (options, connection) => startNew({ ...options, name: options.path }, connection);
}

const kernelsPlugin: JupyterFrontEndPlugin<void> = {
  id: "k8slab:site-kernels",
  description: "Keeps a spare kernel in the browser site.",
  autoStart: true,
  requires: [INotebookTracker],
  activate(app, tracker: INotebookTracker) {
    separateSessions(app);
    delayIdleWork();
    forEachNotebook(tracker, keepSpare);
  },
};

const executorPlugin: JupyterFrontEndPlugin<INotebookCellExecutor> = {
  id: "k8slab:site-cell-executor",
  description: "Queues the cells that are run before the notebook has a session. JupyterLab would drop them.",
  provides: INotebookCellExecutor,
  activate: () => ({
    async runCell(options) {
      const { cell, sessionContext } = options;
      if (cell.model.type === "code" && sessionContext?.kernelDisplayStatus === "initializing") {
        (cell as CodeCell).model.executionState = "running";
        await sessionContext.ready;
        if (cell.isDisposed) return false;
        (cell as CodeCell).model.executionState = "idle";
      }
      const result = runCell(options);
      const limit = new Promise((resolve) => setTimeout(resolve, PAUSE_MILLISECONDS));
      pause ??= Promise.race([result.catch(() => {}), limit]).then(() => {
        pause = undefined;
      });
      return result;
    },
  }),
};

export const siteKernelPlugins = [kernelsPlugin, executorPlugin];
