// Shows a glossary link's definition in a dialog, because the site's one-notebook page has no tab for the glossary.

import type { JupyterFrontEndPlugin } from "@jupyterlab/application";
import { Dialog, showDialog } from "@jupyterlab/apputils";
import { PathExt } from "@jupyterlab/coreutils";
import { INotebookTracker, type NotebookPanel } from "@jupyterlab/notebook";
import type { Contents } from "@jupyterlab/services";
import { forEachNotebook, sitePage } from "../notebook/notebooks";

/** Show a term's entry, or the whole glossary if it has no such heading. */
async function define(contents: Contents.IManager, panel: NotebookPanel, path: string, anchor: string): Promise<void> {
  const { content } = await contents.get(path, { type: "file", format: "text", content: true });
  const entries = (content as string).split(/^(?=#+ )/m);
  const heading = (entry: string) => /^#+ +(.*)/.exec(entry)?.[1]?.trim().replaceAll(" ", "-");
  const text = entries.find((entry) => `#${heading(entry)}` === decodeURIComponent(anchor)) ?? content;
  const { rendermime } = panel.content;
  const body = rendermime.createRenderer("text/markdown");
  await body.renderModel(rendermime.createModel({ data: { "text/markdown": text } }));
  Object.assign(body.node.style, { maxWidth: "36em", overflow: "auto" });
  await showDialog({ body, buttons: [Dialog.okButton()] });
}

export const siteGlossaryPlugin: JupyterFrontEndPlugin<void> = {
  id: "k8slab:site-glossary",
  description: "Shows the definition of a linked term in the site's one-notebook page.",
  autoStart: true,
  requires: [INotebookTracker],
  activate({ serviceManager }, tracker: INotebookTracker) {
    if (sitePage() !== "notebooks") return;
    forEachNotebook(tracker, (panel) => {
      const { rendermime } = panel.content;
      const original = rendermime.linkHandler;
      const handleLink = (node: HTMLElement, path: string, anchor = "") => {
        if (PathExt.basename(path) !== "glossary.md") return original?.handleLink(node, path, anchor);
        node.onclick = (event) => {
          event.preventDefault();
          void define(serviceManager.contents, panel, path, anchor);
        };
      };
      Object.assign(rendermime, { linkHandler: { ...original, handleLink } });
    });
  },
};
