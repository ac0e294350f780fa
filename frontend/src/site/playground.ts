// The site's sandbox. It is the first page's playground, and fills the window at `#sandbox` and `#share=`.

import { _ } from "../i18n";
import { browserFiles } from "../sandbox/browser-storage";
import { Sandbox } from "../sandbox/sandbox";
import { element } from "../terminal/dom";
import { Kernel } from "./kernel";
import { ManifestEditor } from "./manifest-editor";
import { part } from "./page";

const SHARE = "#share=";

const sharedLink = () => (location.hash.startsWith(SHARE) ? location.hash.slice(SHARE.length) : undefined);
const fillsWindow = () => document.documentElement.classList.contains("is-sandbox");

export class Playground {
  constructor(private kernel: Kernel) {}

  async start(): Promise<void> {
    const [site, link] = [new URL(".", location.href), element("a")];
    part("#workspace").append(part<HTMLTemplateElement>("#manifest").content);
    const editor = new ManifestEditor((manifest) => this.kernel.call("apply", manifest));
    await editor.offerSamples().catch(console.warn);
    const sandbox = new Sandbox({
      files: (call) => browserFiles(site, call),
      connect: () => {
        if (this.kernel.ended) this.kernel = new Kernel();
        return this.kernel;
      },
      isProminent: fillsWindow,
      editor: Object.assign(editor, { node: part(".manifest") }),
      navigation: link,
      linkPrefix: site.href + SHARE,
      forgetLink: () => sharedLink() !== undefined && history.replaceState(null, "", "#sandbox"),
    });
    part("#workspace").replaceChildren(sandbox.node);
    const label = () => {
      link.href = fillsWindow() ? "#top" : "#sandbox";
      link.textContent = fillsWindow() ? _("← Back to the course") : _("Full window");
    };
    label();
    addEventListener("hashchange", ({ oldURL }) => {
      label();
      if (sharedLink() !== undefined || oldURL.includes(SHARE)) void sandbox.open(sharedLink());
      else void sandbox.offerChoice();
    });
    await sandbox.open(sharedLink());
  }
}
