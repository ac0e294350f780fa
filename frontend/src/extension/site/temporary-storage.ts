// The site in a browser that blocks its storage. JupyterLite then keeps files in the page's memory, and a bar says so.

import type { JupyterFrontEnd, JupyterFrontEndPlugin } from "@jupyterlab/application";
import { type Contents, IDefaultDrive } from "@jupyterlab/services";
import { PromiseDelegate } from "@lumino/coreutils";
import { addStyle } from "../../bundles";
import { _ } from "../../i18n";
import type { StoredDrive } from "../../site/drive/page";
import { newTabLinks, storageNotice } from "../../site/storage-notice";
import { button, element } from "../../terminal/dom";
import css from "./temporary-storage.css";

const EXPORT = "k8slab:export-work";

let isInMemory = false;
const checked = new PromiseDelegate<void>();

/** Resolves in the site when `isTemporary` has its answer, which can be after JupyterLab has started. */
export const storageChecked = checked.promise;

/** Tell whether saved files last only as long as this page. */
export const isTemporary = () => isInMemory;

function showNotice({ commands }: JupyterFrontEnd): void {
  const bar = element("div", { id: "k8slab-not-saved", role: "alert" }, element("span", {}, storageNotice()));
  bar.append(...newTabLinks());
  if (isSecureContext) bar.append(button(_("Export your work"), () => commands.execute(EXPORT)));
  addStyle(css);
  document.body.prepend(bar);
  new ResizeObserver(() => {
    document.body.style.setProperty("--k8slab-notice-height", `${bar.offsetHeight}px`);
    // JupyterLab lays out its panels again only for this event.
    dispatchEvent(new Event("resize"));
  }).observe(bar);
}

/** Ask before the page closes with work in it. JupyterLab does not, because it has saved that work to memory. */
function guardUnload({ serviceManager: { contents } }: JupyterFrontEnd): void {
  const guard = (event: Event) => event.preventDefault();
  contents.fileChanged.connect(() => addEventListener("beforeunload", guard));
}

export const temporaryStoragePlugin: JupyterFrontEndPlugin<void> = {
  id: "k8slab:temporary-storage",
  description: "Says that the site cannot save, if the browser blocks its storage.",
  autoStart: true,
  requires: [IDefaultDrive],
  async activate(app, drive: Contents.IDrive & StoredDrive) {
    const storage = await drive.storage;
    await storage.getItem("").catch(console.warn);
    isInMemory = storage.driver() === "memoryStorageDriver";
    checked.resolve();
    if (!isInMemory) return;
    showNotice(app);
    guardUnload(app);
  },
};
