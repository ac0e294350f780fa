// The site's first page (lite/start/index.html).

import { _ } from "../i18n";
import { OfflinePanel } from "../offline/panel";
import { Demo } from "../site/demo";
import { Kernel, siteUrl } from "../site/kernel";
import { describe, part } from "../site/page";
import { showPicture } from "../site/picture";
import { showProgress } from "../site/progress";

async function startKernel(): Promise<Kernel> {
  // Python's download would compete with the picture's. Without a picture, the live board still comes.
  await showPicture(part("#picture")).catch(console.warn);
  if (typeof WebAssembly !== "object") throw new Error(_("this browser has no WebAssembly"));
  return new Kernel();
}

async function startPlayground(kernel: Promise<Kernel>): Promise<void> {
  try {
    const module: typeof import("./site-playground") = await import(
      /* webpackIgnore: true */ siteUrl("static/start/playground.js")
    );
    await new module.Playground(await kernel).start();
  } catch (error) {
    for (const note of document.querySelectorAll("#playground .loading")) note.textContent = describe(error);
  }
}

/** Let the playground fill the window if the address names the sandbox or a shared cluster. */
function followFragment(): void {
  document.documentElement.classList.toggle("is-sandbox", /^#(sandbox$|share=)/.test(location.hash));
  document.getElementById(location.hash.slice(1))?.scrollIntoView();
}

followFragment();
addEventListener("hashchange", followFragment);
const kernel = startKernel();
void new Demo(kernel).start();
void showProgress();
void new OfflinePanel().start();
const visibility = new IntersectionObserver((entries) => {
  if (!entries.some((entry) => entry.isIntersecting)) return;
  visibility.disconnect();
  void startPlayground(kernel);
});
visibility.observe(part("#playground"));
