// The tabs of lessons and exercises show their titles, because every exercise's file is called exercise.ipynb.

import type { JupyterFrontEnd, JupyterFrontEndPlugin } from "@jupyterlab/application";
import { INotebookTracker, type NotebookPanel } from "@jupyterlab/notebook";
import { _, language } from "../../i18n";
import { courseMetadata, forEachNotebook, isHome, sitePage } from "./notebooks";

/** Return a course notebook's title, without the word "Exercise", which would fill a narrow tab. */
export function titleOf(notebook: NotebookPanel): string | undefined {
  const { lesson, exercise, review, title, language: edition = "en" } = courseMetadata(notebook);
  if (isHome(notebook)) return edition === language() ? _("Home") : `${_("Home")} (${edition})`;
  const heading = /^# +(?:Exercise: +)?(.+)/.exec(notebook.model?.cells.get(0)?.sharedModel.source ?? "")?.[1];
  const text = (title ?? heading)?.replace(/^./, (letter) => letter.toUpperCase());
  // Other versions of a notebook have names such as 04-pods.new.ipynb.
  const version = /\.([\w-]+)\.ipynb$|-(Copy\d+)\.ipynb$/.exec(notebook.context.path)?.slice(1).join("");
  return text && (lesson || exercise || review)
    ? [version && `[${version}]`, text].filter(Boolean).join(" ")
    : undefined;
}

/** Show the title in the tab. It is drawn by CSS, because changing `title.label` would rename the file. */
export async function showTitle(notebook: NotebookPanel, change = (title: string) => title): Promise<void> {
  await notebook.context.ready;
  const heading = change(titleOf(notebook) ?? "");
  if (!heading) return;
  notebook.title.dataset = { ...notebook.title.dataset, k8slab: heading };
  // Each title gets a rule, because only Chromium passes the value of attr() from the tab to its label.
  const title = `"${CSS.escape(heading)}"`;
  const style = document.head.appendChild(document.createElement("style"));
  style.textContent = `.lm-TabBar-tab[data-k8slab=${title}] { --k8slab-title: ${title}; }`;
  notebook.disposed.connect(() => style.remove());
}

/** Give the browser's tab the title of the course notebook in front, in place of its file name. */
function nameBrowserTab({ shell }: JupyterFrontEnd): void {
  const rename = () => {
    const heading = shell.currentWidget?.title.dataset.k8slab;
    const title = `${heading} · k8slab`.replace(/\s+/g, " ").trim();
    if (heading && document.title !== title) document.title = title;
  };
  // JupyterLab sets the title again whenever it saves its layout, as it does when another tab comes to the front.
  new MutationObserver(rename).observe(document.head, { childList: true, subtree: true });
  shell.currentChanged?.connect(rename);
}

export const titlesPlugin: JupyterFrontEndPlugin<void> = {
  id: "k8slab:titles",
  description: "Shows the titles of lessons and exercises in their tabs.",
  autoStart: true,
  requires: [INotebookTracker],
  activate(app, tracker: INotebookTracker) {
    // The site's page for one notebook has its own title (`site/branding.ts`).
    if (sitePage() !== "notebooks") nameBrowserTab(app);
    forEachNotebook(tracker, showTitle);
  },
};
