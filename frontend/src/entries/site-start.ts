// The site's first page (lite/start/index.html).

import { _ } from "../i18n";
import { OfflinePanel } from "../offline/panel";
import { Demo } from "../site/demo";
import { DemoReplay } from "../site/demo-replay";
import { Kernel, siteUrl } from "../site/kernel";
import { describe, part } from "../site/page";
import { showProgress } from "../site/progress";
import { wantsSandbox } from "../site/sandbox-address";
import { canStore, newTabLinks, storageNotice } from "../site/storage-notice";

async function startKernel(): Promise<Kernel> {
  // Python's download would compete with the replay's, which the sandbox does not show.
  if (!wantsSandbox()) await replay.loaded;
  if (typeof WebAssembly !== "object") throw new Error(_("this browser has no WebAssembly"));
  return new Kernel();
}

/** Return the kernel once the first page is shown. Its hidden cluster would delay a visitor who opens the sandbox. */
async function kernelForDemo(): Promise<Kernel> {
  while (wantsSandbox()) await new Promise((resume) => addEventListener("hashchange", resume, { once: true }));
  return kernel;
}

async function loadSandbox(): Promise<void> {
  if (hasSandbox) return;
  hasSandbox = true;
  try {
    const module: typeof import("./site-sandbox") = await import(
      /* webpackIgnore: true */ siteUrl("static/start/sandbox.js")
    );
    await module.startSandbox(await kernel);
  } catch (error) {
    for (const note of document.querySelectorAll("#workspace .loading")) note.textContent = describe(error);
  }
}

/** Show the sandbox in place of the page if the address names it. */
function followFragment(): void {
  document.title = wantsSandbox() ? `${_("Sandbox")} · k8slab` : pageTitle;
  if (document.documentElement.classList.toggle("is-sandbox", wantsSandbox())) void loadSandbox();
  else document.getElementById(location.hash.slice(1))?.scrollIntoView();
}

/** Replace the promises that work is kept, and the controls for kept work, if the browser blocks the site's storage. */
async function warnWithoutStorage(): Promise<void> {
  if (await canStore()) return;
  document.documentElement.classList.add("has-no-storage");
  part("#storage-notice").replaceChildren(storageNotice(), " ", ...newTabLinks());
}

const pageTitle = document.title;
const replay = new DemoReplay();
const kernel = startKernel();
let hasSandbox = false;
followFragment();
addEventListener("hashchange", followFragment);
void new Demo(kernelForDemo(), replay).start();
void showProgress();
void warnWithoutStorage();
void new OfflinePanel().start();
