// Saves the project's YAML files soon after each edit, because checks read them from the disk.

import type { JupyterFrontEnd } from "@jupyterlab/application";
import type { DocumentRegistry } from "@jupyterlab/docregistry";

const SAVE_MILLISECONDS = 400;
const PROJECT_FILE = /^(.*\/)?shop\/[^/]+\.(ya?ml|json)$/;

/** Start saving a document if it is in the folder `shop`, next to a course's start page or a handout's notebook. */
export function saveProjectFile(app: JupyterFrontEnd, context: DocumentRegistry.Context): void {
  const found = PROJECT_FILE.exec(context.path);
  if (!found) return;
  let timer = 0;
  const save = () => {
    // JupyterLab reports a failed save in a dialog.
    if (!context.isDisposed && context.model.dirty) context.save().catch(() => undefined);
  };
  const onChange = () => {
    clearTimeout(timer);
    timer = window.setTimeout(save, SAVE_MILLISECONDS);
  };
  void app.serviceManager.contents.get(found[1]?.slice(0, -1) ?? "").then(({ content }) => {
    const isCourse = content.some(({ name }: { name: string }) => /^(start|exercise)\.ipynb$/.test(name));
    if (isCourse) context.model.contentChanged.connect(onChange);
  });
}
