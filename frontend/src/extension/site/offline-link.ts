// In the browser site, the File menu leads to the first page's download for offline use.

import type { JupyterFrontEndPlugin } from "@jupyterlab/application";
import { IMainMenu } from "@jupyterlab/mainmenu";
import { _, language } from "../../i18n";
import { sitePage } from "../notebook/notebooks";

export const offlineLinkPlugin: JupyterFrontEndPlugin<void> = {
  id: "k8slab:offline-link",
  description: "Links to the download of the course for offline use.",
  autoStart: true,
  optional: [IMainMenu],
  activate(app, menu: IMainMenu | null) {
    if (!sitePage()) return;
    const command = "k8slab:offline";
    const page = language() === "en" ? "../index.html" : `../index.${language()}.html`;
    app.commands.addCommand(command, {
      label: _("Download Course for Offline Use…"),
      describedBy: { args: { type: "object", properties: {} } },
      // A new tab leaves the notebook's kernel running.
      execute: () => void window.open(`${page}#offline`),
    });
    menu?.fileMenu.addGroup([{ command }], 6);
  },
};
