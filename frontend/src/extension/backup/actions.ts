// Export and import of a learner's work, with their dialogs. This module and zip.js are loaded on first use.

import type { JupyterFrontEnd } from "@jupyterlab/application";
import { Dialog, Notification, showDialog } from "@jupyterlab/apputils";
import { PageConfig } from "@jupyterlab/coreutils";
import type { Contents } from "@jupyterlab/services";
import { Widget } from "@lumino/widgets";
import { _, ngettext } from "../../i18n";
import { browserStorage } from "../../sandbox/browser-storage";
import { FILE as SANDBOX } from "../../sandbox/files";
import { element } from "../../terminal/dom";
import { sitePage } from "../notebook/notebooks";
import { fingerprints, Work, workIn } from "./compare";
import { CourseFolder, type Files, Interruption, RECORD_FILES, RELEASED, Refusal } from "./files";
import { ImportPlan } from "./merge";
import type { OpenFiles } from "./open-files";
import { checkSize, readZip, writeZip } from "./zip";

/** Browsers fail requests when a page starts too many at once. */
const PARALLEL_READS = 16;

const paragraph = (text: string) => element("p", {}, text);
const list = (paths: string[]) =>
  element("ul", { tabindex: "0" }, ...[...paths].sort().map((path) => element("li", {}, path)));

async function tell(title: string, parts: HTMLElement[]): Promise<void> {
  const body = new Widget({ node: element("div", { class: "k8slab-backup" }, ...parts) });
  await showDialog({ title, body, buttons: [Dialog.okButton({ label: _("Close") })] });
}

async function withProgress<Result>(message: string, task: () => Promise<Result>): Promise<Result> {
  const id = Notification.emit(message, "in-progress", { autoClose: false });
  return task().finally(() => Notification.dismiss(id));
}

/** Save all open files, then list the course folder. */
async function listSaved(folder: CourseFolder, open: OpenFiles): Promise<Contents.IModel[]> {
  if (!(await open.saveAll())) {
    throw new Refusal(_("A file in this tab or another one has changes that could not be saved. Save or close it."));
  }
  return folder.list((count) => checkSize(count, 0));
}

/** Read all notebooks, the progress, and every other file that the learner has added or changed. */
async function collect(folder: CourseFolder, listing: Contents.IModel[]): Promise<Files> {
  const waiting = listing.filter(({ type }) => type !== "directory");
  const bytes = waiting.reduce((sum, { size }) => sum + (size ?? 0), 0);
  checkSize(waiting.length, bytes);
  const files: Files = new Map();
  const readNext = async () => {
    for (let model = waiting.pop(); model; model = waiting.pop()) {
      const { path } = model;
      const isWanted = path.endsWith(".ipynb") || RELEASED.test(path) || !(await folder.isFromSite(path));
      if (isWanted) files.set(path, await folder.read(model));
    }
  };
  await Promise.all(Array.from({ length: PARALLEL_READS }, readNext));
  const released = fingerprints(files);
  for (const [path, { data }] of files) {
    if (!path.endsWith(".ipynb") && (await workIn(path, data, [released.get(path)])) === Work.None) files.delete(path);
  }
  if (sitePage()) await addSandbox(files);
  return files;
}

/** Add the site's sandbox, which is stored outside the course folder. An imported one keeps its name. */
async function addSandbox(files: Files): Promise<void> {
  const storage = browserStorage(new URL(PageConfig.getBaseUrl(), location.href));
  // A browser that blocks IndexedDB has no sandbox, and must still export the notebooks.
  const text = await storage.read(SANDBOX).catch(console.warn);
  const name = files.has(SANDBOX) ? `sandbox-${Date.now()}.k8slab` : SANDBOX;
  if (text) files.set(name, { data: new TextEncoder().encode(text), modified: new Date() });
}

async function exportWork(folder: CourseFolder, open: OpenFiles): Promise<void> {
  const zip = await withProgress(_("Exporting your work…"), async () =>
    writeZip(await collect(folder, await listSaved(folder, open))),
  );
  // The Swedish locale writes the local date as YYYY-MM-DD.
  const file = `k8slab-work-${new Date().toLocaleDateString("sv")}.zip`;
  element("a", { href: URL.createObjectURL(zip), download: file }).click();
  await tell(_("Your work is exported"), [
    paragraph(_("Your browser is downloading {file}, with all your notebooks and your progress.", { file })),
    paragraph(_("To continue on another computer, or after losing your data, choose File → Import Work from Zip.")),
  ]);
}

/** A dialog in which Enter opens the file chooser. JupyterLab's own would press Cancel. */
class ChooserDialog extends Dialog<unknown> {
  handleEvent(event: Event): void {
    if ((event as KeyboardEvent).key !== "Enter" || !(event.target instanceof HTMLInputElement))
      super.handleEvent(event);
  }
}

async function chooseZip(): Promise<File | undefined> {
  const input = element("input", { type: "file", accept: ".zip", "aria-label": _("Zip file") });
  const about = _("Choose a zip of your work. If a file differs from the one here, both versions are kept.");
  const node = element("div", { class: "k8slab-backup" }, paragraph(about), input);
  const dialog = new ChooserDialog({
    title: _("Import your work"),
    body: new Widget({ node }),
    buttons: [Dialog.cancelButton({ label: _("Cancel") })],
    focusNodeSelector: "input",
  });
  input.addEventListener("change", () => dialog.resolve());
  await dialog.launch();
  return input.files?.[0];
}

async function applyZip(app: JupyterFrontEnd, folder: CourseFolder, open: OpenFiles, zip: File): Promise<ImportPlan> {
  const listing = await listSaved(folder, open);
  const folders = listing.filter(({ type }) => type === "directory").map(({ path }) => path);
  const files = await readZip(zip, [...folders, "practice"]);
  if (
    ![...files.keys()].some((path) => RECORD_FILES.includes(path) || RELEASED.test(path) || path.endsWith(".ipynb"))
  ) {
    throw new Refusal(_("The zip has no notebooks and no progress. Choose the file that “Export Work as Zip” saved."));
  }
  const plan = new ImportPlan(folder, listing);
  await plan.add(files);
  // An open notebook would save its old content over the imported one.
  const replaced = plan.writes.filter(({ old }) => old).map(({ path }) => folder.serverPath(path));
  const paths = (await open.among(replaced)).join(", ");
  if (paths)
    throw new Refusal(
      _("The zip has other work for {paths}. Close that in all tabs, and import again from the course overview.", {
        paths,
      }),
    );
  // So would the kernel of a closed exam, which still holds its attempt.
  for (const path of replaced) await app.serviceManager.sessions.stopIfNeeded(path);
  await folder.writeAll(plan.writes, new Set(folders));
  return plan;
}

async function importWork(app: JupyterFrontEnd, folder: CourseFolder, open: OpenFiles): Promise<void> {
  const zip = await chooseZip();
  if (!zip) return;
  const { imported, copies, newChecks, newRecords } = await withProgress(_("Importing your work…"), () =>
    applyZip(app, folder, open, zip),
  );
  const parts: HTMLElement[] = [];
  if (imported.length) {
    parts.push(paragraph(ngettext("Imported {n} file:", "Imported {n} files:", imported.length)), list(imported));
  }
  if (copies.length) {
    parts.push(paragraph(_("Some files had two versions. The other version is saved as:")), list(copies));
  }
  if (newChecks) {
    parts.push(
      paragraph(
        ngettext("Added {n} passed check to your progress.", "Added {n} passed checks to your progress.", newChecks),
      ),
    );
  }
  if (newRecords)
    parts.push(paragraph(_("Your answers, reviews, incidents and exams are merged with those in the zip.")));
  if (parts.length) await tell(_("Your work is imported"), parts);
  else await tell(_("Nothing to import"), [paragraph(_("All work in this zip is here already."))]);
}

/** Export or import the course in the server's folder `root`, and show any error in a dialog. */
export async function run(
  action: "export" | "import",
  app: JupyterFrontEnd,
  root: string,
  open: OpenFiles,
): Promise<void> {
  const folder = new CourseFolder(app.serviceManager.contents, root);
  try {
    await (action === "export" ? exportWork(folder, open) : importWork(app, folder, open));
  } catch (error) {
    if (error instanceof Interruption) {
      const advice = _("No work is lost. Check the connection and free space, then import the zip again.");
      return tell(_("The import is incomplete"), [paragraph(advice)]);
    }
    const reason = (error as Error).message;
    const message =
      error instanceof Refusal
        ? reason
        : _("A file could not be read or written: {reason}. Check the connection and free space.", { reason });
    await tell(action === "export" ? _("Nothing was exported") : _("Nothing was imported"), [paragraph(message)]);
  }
}
