// Asks a notebook's kernel which variables it has.

import type { NotebookPanel } from "@jupyterlab/notebook";

const FOUND = "k8slab-variable-found";

/**
 * Tell whether the kernel has one of these variables. The request prints its answer and does not raise, because
 * JupyterLite drops all queued cells after an error, and takes seconds to format its first traceback.
 */
export async function hasVariable(panel: NotebookPanel, ...names: string[]): Promise<boolean> {
  const code = `if globals().keys() & ${JSON.stringify(names)}: __import__("sys").stdout.write("${FOUND}")`;
  const future = panel.sessionContext.session?.kernel?.requestExecute({ code, silent: true, stop_on_error: false });
  if (!future) return false;
  let isFound = false;
  future.onIOPub = ({ content }) => {
    isFound ||= "text" in content && String(content.text).includes(FOUND);
  };
  await future.done;
  return isFound;
}
