// Links that open an incident or an exam: `?practice=incident&seed=7&level=2` in an address, or `#practice=...` in a
// notebook. A link is untrusted. Only its validated values reach the notebook that is created for it.

import type { JupyterFrontEnd, JupyterFrontEndPlugin } from "@jupyterlab/application";
import { showErrorMessage } from "@jupyterlab/apputils";
import { PathExt } from "@jupyterlab/coreutils";
import { INotebookTracker, type NotebookPanel } from "@jupyterlab/notebook";
import { _, language } from "../../i18n";
import { createNotebook } from "../dock/launcher";
import { list } from "../home/outline";
import { rootOf, sitePage } from "../notebook/notebooks";
import { save } from "../notebook/saving";
import { navigate, pageOf } from "../site/navigation";
import { isTemporary, storageChecked } from "../site/temporary-storage";
import { isDraw } from "./share-link";

export interface Practice {
  practice: string;
  seed?: number;
  level?: number;
  domain?: string;
  /** The encoded faults of an incident, if its seed alone would select others. */
  draw?: string;
}

export const FOLDER = "practice";
const MAX_RANDOM_SEED = 100_000;

/** Read a link's values. Throws an error that says which of them is wrong. Chat programs add others, which are ignored. */
function parse(query: URLSearchParams): Practice {
  const read = (name: string, pattern: { test(value: string): boolean }, rule: string) => {
    const value = query.get(name);
    if (value === null || pattern.test(value)) return value ?? undefined;
    const found = `${name}=${value.slice(0, 40)}`;
    throw new Error(
      [_("The link has “{found}”.", { found }), rule, _("Correct it, or ask for the link again.")].join(" "),
    );
  };
  const practice =
    read("practice", /^(incident|cka|ckad)$/, _("The kind of practice must be incident, cka or ckad.")) ?? "";
  const seed = read("seed", /^\d{1,9}$/, _("A seed is a whole number with at most nine digits."));
  const found = { practice, seed: seed === undefined ? undefined : Number(seed) };
  if (practice === "incident") {
    const level = Number(read("level", /^[123]$/, _("The level must be 1, 2 or 3.")) ?? 1);
    return { ...found, level, draw: read("draw", { test: isDraw }, _("This code is cut off or damaged.")) };
  }
  return { ...found, domain: read("domain", /^[a-z]{1,20}$/, _("A domain is one word, such as networking.")) };
}

/** Return the path of a practice's notebook. An incident with the same seed and other faults gets another name. */
async function pathOf({ serviceManager }: JupyterFrontEnd, folder: string, name: string, draw?: string) {
  const files = await list(serviceManager.contents, PathExt.dirname(folder), PathExt.basename(folder));
  for (let number = 1; ; number++) {
    const path = PathExt.join(folder, `${name}${number > 1 ? `-${number}` : ""}.ipynb`);
    if (!name.startsWith("incident") || !files.some((file) => file.path === path)) return path;
    const { content } = await serviceManager.contents.get(path, { content: true });
    if (/, draw=\\"([\w-]+)/.exec(JSON.stringify(content))?.[1] === draw) return path;
  }
}

export async function showNotebook(app: JupyterFrontEnd, path: string): Promise<void> {
  // Jupyter Notebook would open a second tab, which browsers block unless it directly follows a click.
  if (sitePage() === "tree") location.replace(pageOf(path));
  else if (sitePage() === "notebooks" && app.shell.currentWidget) await navigate(app, path);
  else if (sitePage() === "notebooks") location.assign(pageOf(path));
  else await app.commands.execute("docmanager:open", { path });
}

/** Open the notebook of a practice, and create it in `folder` if it is new. Without a seed, it is adaptive. */
export async function openPractice(app: JupyterFrontEnd, wanted: Practice, folder: string): Promise<void> {
  const { practice, level, domain, draw, seed = 1 + Math.floor(Math.random() * MAX_RANDOM_SEED) } = wanted;
  const isIncident = practice === "incident";
  const name = isIncident
    ? `incident-${seed}-level-${level}`
    : [practice, domain, seed].filter((x) => x !== undefined).join("-");
  const selection = draw ? `, draw="${draw}"` : wanted.seed === undefined ? ", adaptive=True" : "";
  const code = isIncident
    ? `from k8slab.course import Incident\n\nincident = Incident(seed=${seed}, level=${level}, latest=True${selection})\nincident`
    : `from k8slab.course import Exam\n\nexam = Exam("${practice}", seed=${seed}${domain ? `, domain="${domain}"` : ""}${selection})\nexam`;
  const path = await pathOf(app, folder, name, draw);
  await createNotebook(app, path, `%load_ext k8slab\n${code}`, { workbench: true, practice: true });
  await showNotebook(app, path);
}

/** Open another practice beside this one. */
export const replacePractice = (app: JupyterFrontEnd, panel: NotebookPanel, wanted: Practice) =>
  leavePractice(panel, () => openPractice(app, wanted, PathExt.dirname(panel.context.path)));

/** Save a practice, open something else, and end the practice's kernel, because it holds several clusters. */
export async function leavePractice(panel: NotebookPanel, open: () => Promise<void>): Promise<void> {
  await panel.context.save();
  await open();
  if (sitePage() === "notebooks" || PathExt.basename(PathExt.dirname(panel.context.path)) !== FOLDER) return;
  await panel.sessionContext.shutdown();
  // The kernel may have changed the notebook meanwhile, and a save that is cut short shows an error.
  if (await save(panel)) panel.dispose();
}

export const practiceLinkPlugin: JupyterFrontEndPlugin<void> = {
  id: "k8slab:practice-link",
  description: "Opens the incident or the exam that a link names.",
  autoStart: true,
  requires: [INotebookTracker],
  activate(app, tracker: INotebookTracker) {
    const follow = async (query: string, parent: string) => {
      try {
        await openPractice(app, parse(new URLSearchParams(query)), PathExt.join(parent, FOLDER));
      } catch (error) {
        await showErrorMessage(_("This link cannot be opened"), (error as Error).message);
      }
    };
    const onClick = (event: MouseEvent) => {
      const link = (event.target as Element).closest?.('a[href^="#practice="]');
      if (!link) return;
      event.preventDefault();
      event.stopPropagation();
      void follow(
        link.getAttribute("href")?.slice(1) ?? "",
        tracker.currentWidget ? rootOf(tracker.currentWidget) : "",
      );
    };
    document.addEventListener("click", onClick, true);
    const { search } = location;
    if (!new URLSearchParams(search).has("practice")) return;
    const firstNotebook = new Promise((resolve) => tracker.currentChanged.connect(resolve));
    void app.restored.then(async () => {
      if (sitePage()) await storageChecked;
      const root = sitePage() && language() !== "en" ? language() : "";
      // A notebook that is only in memory must be created in the page that shows it, where it replaces the home page.
      if (isTemporary() && sitePage() === "tree")
        return location.replace([pageOf(PathExt.join(root, "start.ipynb")), search.slice(1)].join("&"));
      if (isTemporary() && sitePage() === "notebooks") {
        if (!tracker.currentWidget) await firstNotebook;
        await tracker.currentWidget?.revealed;
      }
      await follow(search, root);
    });
  },
};
