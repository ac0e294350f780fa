// The launcher's "K8s Terminal": a terminal and a board on a lab of its own.

import type { JupyterFrontEndPlugin } from "@jupyterlab/application";
import { PathExt } from "@jupyterlab/coreutils";
import { ILauncher } from "@jupyterlab/launcher";
import { terminalIcon } from "@jupyterlab/ui-components";

const COMMAND = "k8slab:open-terminal";
const FILE = "K8s Terminal.ipynb";

/** The terminal needs a kernel, so it is a notebook that opens in the workbench. */
const NOTEBOOK = {
  nbformat: 4,
  nbformat_minor: 5,
  cells: [
    {
      id: "setup",
      cell_type: "code",
      metadata: {},
      execution_count: null,
      outputs: [],
      source: "%load_ext k8slab\nfrom k8slab import Lab\n\nlab = Lab(workers=3)",
    },
  ],
};

export const launcherPlugin: JupyterFrontEndPlugin<void> = {
  id: "k8slab:launcher",
  description: "Adds K8s Terminal to the launcher.",
  autoStart: true,
  optional: [ILauncher],
  activate({ commands, serviceManager: { contents, kernelspecs } }, launcher: ILauncher | null) {
    commands.addCommand(COMMAND, {
      label: "K8s Terminal",
      caption: "Open a terminal on a simulated cluster",
      icon: terminalIcon,
      describedBy: { args: { type: "object", properties: { cwd: { type: "string" } } } },
      async execute({ cwd = "" }) {
        const folder = await contents.get(String(cwd));
        const path = PathExt.join(String(cwd), FILE);
        if (!folder.content.some(({ name }: { name: string }) => name === FILE)) {
          // Only `k8slab lab` installs the K8s Lab kernel, and the notebook works with the default one too.
          const { specs } = kernelspecs;
          const { name, display_name } = specs?.kernelspecs.k8slab ?? specs?.kernelspecs[specs.default] ?? {};
          const metadata = { k8slab: { workbench: true }, kernelspec: { name, display_name } };
          await contents.save(path, { type: "notebook", format: "json", content: { ...NOTEBOOK, metadata } });
        }
        return commands.execute("docmanager:open", { path });
      },
    });
    // The entry comes before JupyterLab's own Terminal, which runs the computer's kubectl.
    launcher?.add({ command: COMMAND, category: "Other", rank: -1 });
  },
};
