// The terminal's switch for screen readers. The browser remembers it for all terminals.

import { _ } from "../i18n";
import { button } from "./dom";

const KEY = "k8slab:screen-reader";
/** The event that tells the page's other terminals about a change. */
const CHANGED = "k8slab-screen-reader";

/** Some hosts run widgets in a sandboxed frame, where any use of the storage throws. */
function withStorage<T>(use: (storage: Storage) => T): T | undefined {
  try {
    return use(localStorage);
  } catch {
    return undefined;
  }
}

export class ScreenReaderSwitch {
  readonly node = button(_("Screen reader"), () => this.toggle(), {
    class: "k8slab-terminal-reader",
    role: "switch",
    title: _("Make the output available to a screen reader"),
  });

  constructor(changed: () => void, signal: AbortSignal) {
    this.isOn = withStorage((storage) => storage.getItem(KEY)) === "true";
    const follow = (event: Event) => {
      this.isOn = (event as CustomEvent<boolean>).detail;
      changed();
    };
    window.addEventListener(CHANGED, follow, { signal });
  }

  get isOn(): boolean {
    return this.node.getAttribute("aria-checked") === "true";
  }

  set isOn(isOn: boolean) {
    this.node.setAttribute("aria-checked", String(isOn));
  }

  private toggle(): void {
    const detail = !this.isOn;
    withStorage((storage) => storage.setItem(KEY, String(detail)));
    window.dispatchEvent(new CustomEvent(CHANGED, { detail }));
  }
}
