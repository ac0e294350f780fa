// The extension's labels follow JupyterLab's language, and the start page's language links switch JupyterLab too.

import type { JupyterFrontEnd, JupyterFrontEndPlugin } from "@jupyterlab/application";
import { PageConfig, PathExt, URLExt } from "@jupyterlab/coreutils";
import { INotebookTracker, type NotebookPanel } from "@jupyterlab/notebook";
import { setTranslation, type Translation } from "../../i18n";
import { courseMetadata, forEachNotebook, sitePage } from "./notebooks";

/** A link to the start page in another language, whose code `k8slab/course/lessons/path.py` puts into the link's title. */
const SWITCH = 'a[title^="language: "]';

let markLoaded = () => {};
const loaded = new Promise<void>((resolve) => {
  markLoaded = resolve;
});

/** Return the code of JupyterLab's language, such as "zh". */
function pageLanguage(): string {
  const code = document.documentElement.lang.split(/[-_]/)[0] ?? "";
  return /^[a-z]{2,3}$/.test(code) ? code : "en";
}

async function loadTranslation(): Promise<void> {
  if (pageLanguage() === "en") return;
  const url = URLExt.join(PageConfig.getOption("fullLabextensionsUrl"), `k8slab/locales/${pageLanguage()}.json`);
  const answer = await fetch(url, { cache: "no-cache" });
  if (!answer.ok) return;
  const translation: Translation = await answer.json();
  setTranslation(translation);
  // The browser site's own extension (lite.js) uses the same messages.
  Object.assign(globalThis, { k8slabMessages: translation.messages });
}

/** Tell screen readers the language of a course notebook's cells, which may differ from JupyterLab's. */
async function markLanguage(panel: NotebookPanel): Promise<void> {
  await panel.context.ready;
  const { lesson, exercise, language = "en" } = courseMetadata(panel);
  if ((lesson || exercise) && language !== pageLanguage()) panel.content.viewportNode.lang = language;
}

/** Save all notebooks, and open a start page with JupyterLab in its language. */
async function switchTo({ commands }: JupyterFrontEnd, tracker: INotebookTracker, code: string, path: string) {
  await Promise.all(tracker.filter(({ context }) => context.model.dirty).map(({ context }) => context.save()));
  if (sitePage()) {
    // The browser site takes its language from the path of the notebook (lite/python/language.js).
    location.search = new URLSearchParams({ path }).toString();
    return;
  }
  await commands.execute("docmanager:open", { path });
  // JupyterLab has a command for each installed language pack, which asks before it reloads the page.
  const command = commands.listCommands().find((id) => id.split("_")[0] === `jupyterlab-translation:${code}`);
  if (command && code !== pageLanguage()) await commands.execute(command);
}

export const languagePlugin: JupyterFrontEndPlugin<void> = {
  id: "k8slab:language",
  description: "Translates k8slab's labels, and switches the language from the start page.",
  autoStart: true,
  // JupyterLab has set the page's language by the time that it has a notebook tracker.
  requires: [INotebookTracker],
  async activate(app, tracker: INotebookTracker) {
    const onClick = (panel: NotebookPanel, event: MouseEvent) => {
      const link = (event.target as Element).closest<HTMLAnchorElement>(SWITCH);
      if (!link) return;
      event.preventDefault();
      event.stopPropagation();
      const code = link.title.replace("language: ", "");
      const folder = PathExt.dirname(panel.context.path);
      const isTranslated = Boolean(panel.model?.getMetadata("k8slab")?.language);
      const path = PathExt.join(folder, isTranslated ? ".." : "", code === "en" ? "" : code, "start.ipynb");
      void switchTo(app, tracker, code, path);
    };
    forEachNotebook(tracker, (panel) => panel.node.addEventListener("click", (event) => onClick(panel, event), true));
    forEachNotebook(tracker, markLanguage);
    await loadTranslation().catch(console.warn);
    markLoaded();
  },
};

/** Return a plugin that is activated only after the translations have been loaded. */
export function afterTranslation<Service>(plugin: JupyterFrontEndPlugin<Service>): JupyterFrontEndPlugin<Service> {
  return { ...plugin, activate: (...services) => loaded.then(() => plugin.activate(...services)) };
}
