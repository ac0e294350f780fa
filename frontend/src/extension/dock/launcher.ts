// The launcher's "K8s Terminal": a terminal and a board on a lab of its own.

import type { JupyterFrontEnd, JupyterFrontEndPlugin } from "@jupyterlab/application";
import { PathExt } from "@jupyterlab/coreutils";
import { ILauncher } from "@jupyterlab/launcher";
import { terminalIcon } from "@jupyterlab/ui-components";
import { _, pgettext } from "../../i18n";

const COMMAND = "k8slab:open-terminal";
const FILE = "K8s Terminal.ipynb";

const SETUP = "%load_ext k8slab\nfrom k8slab import Lab\n\nlab = Lab(workers=3, downloads=True)";

/** Create a notebook with one set-up cell and this `k8slab` metadata, and its folder. An existing notebook is kept. */
export async function createNotebook(app: JupyterFrontEnd, path: string, source: string, about: object): Promise<void> {
  const { contents, kernelspecs } = app.serviceManager;
  const exists = async (file: string) => {
    const folder = await contents.get(PathExt.dirname(file), { content: true });
    return folder.content.some(({ name }: { name: string }) => name === PathExt.basename(file));
  };
  const folder = PathExt.dirname(path);
  if (folder && !(await exists(folder))) {
    const made = await contents.newUntitled({ path: PathExt.dirname(folder), type: "directory" });
    await contents.rename(made.path, folder);
  }
  if (await exists(path)) return;
  await kernelspecs.ready;
  // Only `k8slab lab` installs the K8s Lab kernel, and the notebook works with the default one too.
  const { specs } = kernelspecs;
  const { name, display_name } = specs?.kernelspecs.k8slab ?? specs?.kernelspecs[specs.default] ?? {};
  const cell = { id: "setup", cell_type: "code", metadata: {}, execution_count: null, outputs: [], source };
  const metadata = { k8slab: about, kernelspec: { name, display_name } };
  const content = { nbformat: 4, nbformat_minor: 5, cells: [cell], metadata };
  await contents.save(path, { type: "notebook", format: "json", content });
}

export const launcherPlugin: JupyterFrontEndPlugin<void> = {
  id: "k8slab:launcher",
  description: "Adds K8s Terminal to the launcher.",
  autoStart: true,
  optional: [ILauncher],
  activate(app, launcher: ILauncher | null) {
    const { commands } = app;
    commands.addCommand(COMMAND, {
      label: _("K8s Terminal"),
      caption: _("Open a terminal on a simulated cluster"),
      icon: terminalIcon,
      describedBy: { args: { type: "object", properties: { cwd: { type: "string" } } } },
      async execute({ cwd = "" }) {
        // The terminal needs a kernel, so it is a notebook that opens in the workbench.
        const path = PathExt.join(String(cwd), FILE);
        await createNotebook(app, path, SETUP, { workbench: true });
        return commands.execute("docmanager:open", { path });
      },
    });
    // The entry comes before JupyterLab's own Terminal, which runs the computer's kubectl.
    // Translators: this must be the name that JupyterLab's language pack gives to the launcher's section.
    launcher?.add({ command: COMMAND, category: pgettext("launcher", "Other"), rank: -1 });
  },
};
