// In the browser site, notebooks open under k8slab's name and logo. lite/branding.py disables JupyterLite's own.

import type { JupyterFrontEndPlugin } from "@jupyterlab/application";
import { INotebookTracker, type NotebookPanel } from "@jupyterlab/notebook";
import { Widget } from "@lumino/widgets";
import { _, language } from "../../i18n";
import { element } from "../../terminal/dom";
import { forEachNotebook, sitePage } from "../notebook/notebooks";

const NAME = "k8slab";

/** Name the browser's tab after the notebook's first heading, because every exercise has the same file name. */
async function nameTab(notebook: NotebookPanel): Promise<void> {
  await notebook.context.ready;
  if (notebook.isDisposed) return;
  const heading = /^# +(.+)/.exec(notebook.model?.cells.get(0)?.sharedModel.source ?? "")?.[1];
  const title = `${heading ?? notebook.title.label} · ${NAME}`.replace(/\s+/g, " ").trim();
  const rename = () => {
    if (document.title !== title) document.title = title;
  };
  rename();
  // JupyterLab sets the title to the application's name whenever it saves its layout.
  const observer = new MutationObserver(rename);
  observer.observe(document.head, { childList: true, subtree: true });
  notebook.disposed.connect(() => observer.disconnect());
}

/** Mark the page while it shows the home page. A `:has()` rule for this would restyle all cells at each change. */
function markHome({ node }: NotebookPanel): void {
  const mark = () => document.body.classList.toggle("k8slab-at-home", !!node.querySelector(":scope > .k8slab-home"));
  new MutationObserver(mark).observe(node, { childList: true });
  mark();
}

export const siteBrandingPlugin: JupyterFrontEndPlugin<void> = {
  id: "k8slab:site-branding",
  description: "Shows k8slab's name and logo in the browser site, with a link to the first page.",
  autoStart: true,
  requires: [INotebookTracker],
  activate(app, tracker: INotebookTracker) {
    const page = sitePage();
    if (!page) return;
    const logo = element("img", { src: "../icon.svg", alt: "" });
    const href = language() === "en" ? "../index.html" : `../index.${language()}.html`;
    const link = element("a", { href, title: _("Course overview") }, logo, NAME);
    app.shell.add(Object.assign(new Widget({ node: link }), { id: "k8slab-logo" }), "top", { rank: 0 });
    if (page !== "notebooks") return;
    forEachNotebook(tracker, nameTab);
    forEachNotebook(tracker, markHome);
  },
};
