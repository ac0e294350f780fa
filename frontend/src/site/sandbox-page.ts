// The site's sandbox, which takes the place of the first page.

import { _ } from "../i18n";
import { browserFiles, browserStorage, memoryStorage } from "../sandbox/browser-storage";
import { Sandbox } from "../sandbox/sandbox";
import { element } from "../terminal/dom";
import { Kernel } from "./kernel";
import { ManifestEditor } from "./manifest-editor";
import { part } from "./page";
import { EXPERIMENT, SHARE, sharedLink, wantsEditor, wantsSandbox } from "./sandbox-address";
import { canStore, newTabLinks, storageNotice } from "./storage-notice";

export async function startSandbox(kernel: Kernel): Promise<void> {
  const site = new URL(".", location.href);
  part("#workspace").append(part<HTMLTemplateElement>("#manifest").content);
  const editor = new ManifestEditor((manifest) => kernel.call("apply", manifest));
  await editor.offerSamples().catch(console.warn);
  const isStored = await canStore();
  let openedLink = sharedLink();
  const sandbox = new Sandbox({
    files: (call) => browserFiles(isStored ? browserStorage(site) : memoryStorage(), call),
    temporary: isStored ? undefined : { notice: storageNotice(), actions: newTabLinks() },
    connect: () => {
      if (kernel.ended) kernel = new Kernel();
      return kernel;
    },
    wantsEditor,
    editor: Object.assign(editor, { node: part(".manifest") }),
    navigation: element("a", { href: "#top" }, _("← Back to the course")),
    linkPrefix: site.href + SHARE,
    forgetLink: () => {
      openedLink = undefined;
      if (sharedLink() !== undefined || location.hash.startsWith(EXPERIMENT))
        history.replaceState(null, "", "#sandbox");
    },
  });
  part("#workspace").replaceChildren(sandbox.node);
  // The link that has opened the sandbox is hidden now. A frame must not take the keyboard from the page around it.
  if (document.hasFocus()) sandbox.focus();
  addEventListener("hashchange", () => {
    sandbox.closeDialogs();
    if (!wantsSandbox()) return;
    if (!sandbox.node.matches(":focus-within")) sandbox.focus();
    const link = sharedLink();
    void (link === openedLink ? sandbox.welcome() : sandbox.open(link));
    openedLink = link ?? openedLink;
  });
  const experiment = await fetchExperiment().catch(console.warn);
  await (experiment ? sandbox.openExperiment(experiment) : sandbox.open(openedLink));
}

async function fetchExperiment(): Promise<Blob | undefined> {
  if (!location.hash.startsWith(EXPERIMENT)) return undefined;
  return (await fetch(`blob:${location.origin}/${location.hash.slice(EXPERIMENT.length)}`)).blob();
}
