// Navigation in the browser site's one-notebook page. The next notebook replaces the open one, because loading the
// page again takes seconds.

import type { JupyterFrontEnd, JupyterFrontEndPlugin } from "@jupyterlab/application";
import { PageConfig } from "@jupyterlab/coreutils";
import { INotebookTracker, type NotebookPanel } from "@jupyterlab/notebook";
import { ITableOfContentsRegistry, type TableOfContentsPanel } from "@jupyterlab/toc";
import { sitePage } from "../notebook/notebooks";
import { save } from "../notebook/saving";
import { isTemporary } from "./temporary-storage";

const FULL_WIDTH = "jp-mod-fullwidth";
/** On a slow network, the learner does not wait longer than this to learn of a new release. */
const RELEASE_MILLISECONDS = 2000;
/** JupyterLab, ipywidgets and anywidget keep a few megabytes of each closed notebook, which only a reload frees. */
const MAX_REPLACEMENTS = 20;

let replacements = 0;
/** The last navigation. Each waits for the one before it, because the page has room for one notebook. */
let queue: Promise<unknown> = Promise.resolve();

/** Return the address of the page that shows a notebook. */
export const pageOf = (path: string) =>
  `${PageConfig.getBaseUrl()}notebooks/index.html?path=${encodeURIComponent(path)}`;

/** Tell whether the site has been deployed again since this page was loaded (`lite/stamp.py`). */
async function isOutdated(): Promise<boolean> {
  const version = (text: string) => /pyodide\.js\?v=(\w+)/.exec(text)?.[1];
  const signal = AbortSignal.timeout(RELEASE_MILLISECONDS);
  const answer = await fetch(`${PageConfig.getBaseUrl()}jupyter-lite.json`, { signal });
  // The offline copy answers with this page's own release, and marks it if there is a newer one.
  if (answer.headers.has("K8slab-Outdated")) return true;
  return answer.ok && version(await answer.text()) !== version(PageConfig.getOption("litePluginSettings"));
}

/** Let Jupyter Notebook bind its title and the commands that belong to it again. It expects one document per page. */
function releaseTitle({ commands }: JupyterFrontEnd): void {
  document.getElementById("jp-title")?.replaceChildren();
  const registered = (commands as unknown as { _commands: Map<string, unknown> })._commands;
  for (const id of ["application:rename", "application:duplicate"]) registered.delete(id);
}

/** Close the open notebook with its kernel, and open the one that the page's address names. */
export async function replace(app: JupyterFrontEnd, from: NotebookPanel, path: string): Promise<void> {
  const isFullWidth = from.hasClass(FULL_WIDTH);
  const id = from.sessionContext.session?.id;
  from.dispose();
  if (id) await app.serviceManager.sessions.shutdown(id);
  releaseTitle(app);
  const panel: NotebookPanel = await app.commands.execute("docmanager:open", { path, options: { ref: "_noref" } });
  panel.toggleClass(FULL_WIDTH, isFullWidth);
}

/** Show another notebook in this page. Returns false, and stays, if the open one cannot be saved. */
export function navigate(app: JupyterFrontEnd, path: string, isNewEntry = true): Promise<boolean> {
  const go = async () => {
    const from = app.shell.currentWidget as NotebookPanel;
    if (from.context.path === path) return true;
    const outdated = await isOutdated().catch(() => false);
    // A session that is still starting would outlive its notebook.
    if (!from.sessionContext.hasNoKernel && !from.sessionContext.session) await from.sessionContext.ready;
    if (!(await save(from))) return false;
    if (isNewEntry) history.pushState(null, "", pageOf(path));
    // A reload would discard the files that are only in memory.
    if (!isTemporary() && (outdated || ++replacements > MAX_REPLACEMENTS)) location.reload();
    else await replace(app, from, path).catch(() => location.reload());
    return true;
  };
  const result = queue.then(go, go);
  queue = result;
  return result;
}

/** Show a notebook's headings in the table of contents. Jupyter Notebook fills it only for the page's first one. */
function showHeadings({ shell }: JupyterFrontEnd, registry: ITableOfContentsRegistry, panel: NotebookPanel): void {
  const contents = [...shell.widgets("left")].find(({ id }) => id === "table-of-contents") as TableOfContentsPanel;
  if (!contents?.model) return;
  const model = registry.getModel(panel, contents.model.configuration) ?? null;
  contents.model = model;
  panel.disposed.connect(() => model?.dispose());
}

export const siteNavigationPlugin: JupyterFrontEndPlugin<void> = {
  id: "k8slab:site-navigation",
  description: "Follows the browser's Back and Forward buttons in the site's one-notebook page.",
  autoStart: true,
  requires: [INotebookTracker],
  optional: [ITableOfContentsRegistry],
  activate(app, tracker: INotebookTracker, registry: ITableOfContentsRegistry | null) {
    if (sitePage() !== "notebooks") return;
    if (registry) tracker.widgetAdded.connect((_, panel) => showHeadings(app, registry, panel));
    const onPop = async (event: PopStateEvent) => {
      const [path, open] = [new URLSearchParams(location.search).get("path"), tracker.currentWidget?.context.path];
      if (!path || !open) return;
      // JupyterLab's router would open a second, invisible notebook.
      event.stopImmediatePropagation();
      if (!(await navigate(app, path, false))) history.pushState(null, "", pageOf(open));
    };
    window.addEventListener("popstate", onPop, true);
  },
};
