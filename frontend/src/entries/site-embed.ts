// The clusters that lite/embed/k8slab.js puts into other people's pages.

import { addStyle } from "../bundles";
import { Kernel } from "../site/kernel";
import { openSavedLab, openScenario } from "../site/own-content";

/** Pages often style all their buttons and fields, which would distort the board's. */
const RESET =
  ".k8slab-embed :is(button,select,input){text-transform:none;letter-spacing:normal;box-shadow:none;width:auto}";

/** Start Python from the site at `base`. All clusters of a page share it. */
export function open(base: string, language?: string) {
  addStyle(RESET);
  const kernel = new Kernel(base, language);
  return {
    /** Show a bundled scenario, or the scenario or saved lab at a URL. */
    async play(host: HTMLElement, name: string, theme: string, isLab = /\.k8slab($|[?#])/.test(name)): Promise<void> {
      const openFile = isLab ? openSavedLab : openScenario;
      const isFile = isLab || /[./]/.test(name);
      await kernel.show(
        await (isFile ? openFile(kernel, name, theme) : kernel.call<string>("play", name, theme)),
        host,
      );
    },
  };
}
