// The button that downloads a notebook, so that the learner can hand it in.

import { PathExt } from "@jupyterlab/coreutils";
import type { NotebookPanel } from "@jupyterlab/notebook";
import { _ } from "../../i18n";
import { button, element } from "../../terminal/dom";

export function downloadButton(panel: NotebookPanel): HTMLElement {
  return button(_("Download notebook"), () => download(panel), { title: _("Download the notebook to hand in") });
}

async function download({ context }: NotebookPanel): Promise<void> {
  // The download must work even if the notebook cannot be saved. JupyterLab reports that error itself.
  await context.save().catch(() => {});
  const href = URL.createObjectURL(new Blob([context.model.toString()], { type: "application/x-ipynb+json" }));
  element("a", { href, download: PathExt.basename(context.path) }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}
