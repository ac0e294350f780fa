// Links that open an incident or an exam: `?practice=incident&seed=7&level=2` in an address, or `#practice=...` in a
// notebook. A link is untrusted. Only its validated values reach the notebook that is created for it.

import type { JupyterFrontEnd, JupyterFrontEndPlugin } from "@jupyterlab/application";
import { showErrorMessage } from "@jupyterlab/apputils";
import { PageConfig, PathExt } from "@jupyterlab/coreutils";
import { INotebookTracker, type NotebookPanel } from "@jupyterlab/notebook";
import { _, language } from "../../i18n";
import { queryOf } from "../../tracks";
import { createNotebook } from "../dock/launcher";
import { rootOf, sitePage } from "../notebook/notebooks";
import { navigate, pageOf } from "../site/navigation";

export interface Practice {
  practice: string;
  seed?: number;
  level?: number;
  domain?: string;
}

const FOLDER = "practice";
const MAX_RANDOM_SEED = 100_000;

/** Return the address that opens a practice in the browser site, or "" outside the site. */
export function linkTo(practice: Practice): string {
  const query = queryOf(practice);
  return sitePage() ? `${new URL("tree/index.html", new URL(PageConfig.getBaseUrl(), location.href))}?${query}` : "";
}

/** Read a link's values. Throws an error that says which of them is wrong. Chat programs add others, which are ignored. */
function parse(query: URLSearchParams): Practice {
  const read = (name: string, pattern: RegExp, rule: string) => {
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
    return { ...found, level: Number(read("level", /^[123]$/, _("The level must be 1, 2 or 3.")) ?? 1) };
  }
  return { ...found, domain: read("domain", /^[a-z]{1,20}$/, _("A domain is one word, such as networking.")) };
}

/** Open the notebook of a practice, and create it in `folder` if it is new. Without a seed, it is adaptive. */
export async function openPractice(app: JupyterFrontEnd, wanted: Practice, folder: string): Promise<void> {
  const { practice, level, domain, seed = 1 + Math.floor(Math.random() * MAX_RANDOM_SEED) } = wanted;
  const isIncident = practice === "incident";
  const name = isIncident
    ? `incident-${seed}-level-${level}`
    : [practice, domain, seed].filter((x) => x !== undefined).join("-");
  const adaptive = wanted.seed === undefined ? ", adaptive=True" : "";
  const code = isIncident
    ? `from k8slab.course import Incident\n\nincident = Incident(seed=${seed}, level=${level}, latest=True${adaptive})\nincident`
    : `from k8slab.course import Exam\n\nexam = Exam("${practice}", seed=${seed}${domain ? `, domain="${domain}"` : ""}${adaptive})\nexam`;
  const path = PathExt.join(folder, `${name}.ipynb`);
  await createNotebook(app, path, `%load_ext k8slab\n${code}`, { workbench: true, practice: true });
  // Jupyter Notebook would open a second tab, which browsers block unless it directly follows a click.
  if (sitePage() === "tree") location.replace(pageOf(path));
  else if (sitePage() === "notebooks" && app.shell.currentWidget) await navigate(app, path);
  else if (sitePage() === "notebooks") location.assign(pageOf(path));
  else await app.commands.execute("docmanager:open", { path });
}

/** Open another practice beside this one, and end this one's kernel, because each holds several clusters. */
export async function replacePractice(app: JupyterFrontEnd, panel: NotebookPanel, wanted: Practice): Promise<void> {
  await panel.context.save();
  await openPractice(app, wanted, PathExt.dirname(panel.context.path));
  if (sitePage() === "notebooks" || PathExt.basename(PathExt.dirname(panel.context.path)) !== FOLDER) return;
  await panel.sessionContext.shutdown();
  panel.dispose();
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
    if (new URLSearchParams(search).has("practice"))
      void app.restored.then(() => follow(search, sitePage() && language() !== "en" ? language() : ""));
  },
};
