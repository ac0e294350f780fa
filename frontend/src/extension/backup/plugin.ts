// The commands that export and import a learner's work, and the protection of the browser site's storage.

import type { JupyterFrontEnd, JupyterFrontEndPlugin } from "@jupyterlab/application";
import { Notification } from "@jupyterlab/apputils";
import { IMainMenu } from "@jupyterlab/mainmenu";
import { INotebookTracker } from "@jupyterlab/notebook";
import { addStyle } from "../../bundles";
import { _, language } from "../../i18n";
import { list } from "../home/outline";
import { sitePage } from "../notebook/notebooks";
import { isTemporary } from "../site/temporary-storage";
import css from "./backup.css";
import { OpenFiles } from "./open-files";

const WARNED = "k8slab-safari-warning";
/** The course's folder in a learner's home on JupyterHub (`k8slab/kernel/hub.py`) and on Binder. */
const COPY = "k8slab-course";

/** Return the course's folder on the server; undefined if there is none. */
async function findCourse(app: JupyterFrontEnd): Promise<string | undefined> {
  for (const root of ["", COPY]) {
    const files = await list(app.serviceManager.contents, "", root);
    if (files.some(({ name }) => name === ".k8slab")) return root;
  }
}

/** At the first save, ask the browser not to evict the site's data, and warn users of Safari once. */
function protectStorage({ commands, serviceManager: { contents } }: JupyterFrontEnd): void {
  const onSave = () => {
    contents.fileChanged.disconnect(onSave);
    if (isTemporary()) return;
    navigator.storage?.persist?.().catch(console.warn);
    // Every browser on an iPhone or iPad has Safari's engine, and reports this vendor.
    if (!navigator.vendor.startsWith("Apple") || localStorage.getItem(WARNED)) return;
    localStorage.setItem(WARNED, "shown");
    Notification.warning(
      _("Safari deletes a site's data after seven days without a visit. Export your work to keep it."),
      {
        autoClose: false,
        actions: [{ label: _("Export"), callback: () => commands.execute("k8slab:export-work") }],
      },
    );
  };
  contents.fileChanged.connect(onSave);
}

/** Run the command that a button of the site's first page names (`?work=export`), then return to that page. */
async function followLink(app: JupyterFrontEnd, action: string | null): Promise<void> {
  if (action !== "export" && action !== "import") return;
  await app.restored;
  await app.commands.execute(`k8slab:${action}-work`);
  // Babel's extractor of messages skips the rest of a file after a nested template literal.
  location.replace(language() === "en" ? "../index.html#course" : `../index.${language()}.html#course`);
}

function addCommands(app: JupyterFrontEnd, tracker: INotebookTracker, menu: IMainMenu | null, root = ""): void {
  const open = new OpenFiles(app, tracker);
  const labels = { export: _("Export Work as Zip"), import: _("Import Work from Zip…") };
  const items = (["export", "import"] as const).map((action) => {
    const command = `k8slab:${action}-work`;
    app.commands.addCommand(command, {
      label: labels[action],
      describedBy: { args: { type: "object", properties: {} } },
      execute: async () => (await import("./actions")).run(action, app, root, open),
    });
    return { command };
  });
  menu?.fileMenu.addGroup(items, 6);
  addStyle(css);
}

export const backupPlugin: JupyterFrontEndPlugin<void> = {
  id: "k8slab:backup",
  description: "Exports and imports all notebooks and progress as a zip.",
  autoStart: true,
  requires: [INotebookTracker],
  optional: [IMainMenu],
  activate(app, tracker: INotebookTracker, menu: IMainMenu | null) {
    // Browsers offer digests and locks only with HTTPS and on localhost.
    if (!isSecureContext) return;
    if (sitePage()) {
      addCommands(app, tracker, menu);
      protectStorage(app);
      void followLink(app, new URLSearchParams(location.search).get("work"));
    } else void findCourse(app).then((root) => root !== undefined && addCommands(app, tracker, menu, root));
  },
};
