// Shows the definition of a term that links to the glossary, without leaving the notebook.

import type { JupyterFrontEndPlugin } from "@jupyterlab/application";
import { Dialog, showDialog } from "@jupyterlab/apputils";
import { PathExt } from "@jupyterlab/coreutils";
import { INotebookTracker, type NotebookPanel } from "@jupyterlab/notebook";
import type { Contents } from "@jupyterlab/services";
import { addStyle } from "../../bundles";
import { _ } from "../../i18n";
import { element } from "../../terminal/dom";
import { forEachNotebook, sitePage } from "../notebook/notebooks";
import css from "./style.css";
import { Tooltip } from "./tooltip";

/** Return a term's entry, with its heading. Throws an error if the glossary cannot be read. */
async function entryOf(contents: Contents.IManager, path: string, term: string): Promise<string | undefined> {
  const { content } = await contents.get(path, { type: "file", format: "text", content: true });
  const heading = (entry: string) => /^#+ +(.*)/.exec(entry)?.[1]?.trim().replaceAll(" ", "-");
  return (content as string).split(/^(?=#+ )/m).find((entry) => heading(entry) === term);
}

async function definition(contents: Contents.IManager, panel: NotebookPanel, path: string, anchor: string) {
  const term = new URLSearchParams(`term=${anchor.slice(1).replaceAll("+", "%2B")}`).get("term") ?? "";
  const entry = await entryOf(contents, path, term).catch(() => null);
  if (entry === null) return element("p", {}, _("The glossary {file} cannot be read.", { file: path }));
  if (!entry) return element("p", {}, _("The glossary has no entry for “{term}”.", { term }));
  const { rendermime } = panel.content;
  const renderer = rendermime.createRenderer("text/markdown");
  await renderer.renderModel(rendermime.createModel({ data: { "text/markdown": entry } }));
  // A heading's anchor would be a link that the keyboard cannot reach.
  renderer.node.querySelector(".jp-InternalAnchorLink")?.remove();
  return renderer.node;
}

/** Show the whole glossary in a dialog, because the site's one-notebook page has no tab for it. */
async function showGlossary(contents: Contents.IManager, panel: NotebookPanel, path: string): Promise<void> {
  const { content } = await contents.get(path, { type: "file", format: "text", content: true });
  const { rendermime } = panel.content;
  const body = rendermime.createRenderer("text/markdown");
  await body.renderModel(rendermime.createModel({ data: { "text/markdown": content } }));
  Object.assign(body.node.style, { maxWidth: "36em", overflow: "auto" });
  await showDialog({ body, buttons: [Dialog.okButton()] });
}

export const glossaryPlugin: JupyterFrontEndPlugin<void> = {
  id: "k8slab:glossary",
  description: "Shows the definition of a linked term on hover, focus or tap.",
  autoStart: true,
  requires: [INotebookTracker],
  activate({ serviceManager }, tracker: INotebookTracker) {
    addStyle(css);
    const tooltip = new Tooltip();
    forEachNotebook(tracker, (panel) => {
      const { rendermime } = panel.content;
      const original = rendermime.linkHandler;
      const handleLink = (node: HTMLElement, path: string, anchor?: string) => {
        const isGlossary = PathExt.basename(path) === "glossary.md";
        if (isGlossary && sitePage() === "notebooks") {
          node.onclick = (event) => {
            event.preventDefault();
            void showGlossary(serviceManager.contents, panel, path);
          };
        } else original?.handleLink(node, path, anchor);
        if (!isGlossary || !anchor) return;
        node.classList.add("k8slab-term");
        tooltip.attach(node, () => definition(serviceManager.contents, panel, path, anchor));
      };
      Object.assign(rendermime, { linkHandler: { ...original, handleLink } });
    });
  },
};
