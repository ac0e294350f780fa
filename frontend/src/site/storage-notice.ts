// Detects a browser that blocks the site's storage, and words the notice that says so.

import { _ } from "../i18n";
import { element } from "../terminal/dom";

/** Tell whether the page may use IndexedDB, which holds all saved work. */
export function canStore(): Promise<boolean> {
  return new Promise<boolean>((resolve) => {
    const opening = indexedDB.open("k8slab probe");
    opening.onerror = (event) => {
      event.preventDefault();
      resolve(false);
    };
    opening.onsuccess = () => {
      opening.result.close();
      resolve(true);
    };
  }).catch(() => false);
}

const isFramed = () => window.top !== window;

/** Return the text that says that work is not saved, and how to change that. */
export function storageNotice(): string {
  const problem = _("This page cannot save your work: the browser blocks its storage. A reload discards the work.");
  return isFramed() ? problem : [problem, _("To save, allow site data in the browser's settings.")].join(" ");
}

/** Return a link that opens a framed page in its own tab, where browsers allow storage. Outside a frame there is none. */
export function newTabLinks(): HTMLElement[] {
  if (!isFramed()) return [];
  const link = element("a", { href: location.href, target: "_blank", rel: "noopener" }, _("Start in a new tab"));
  // The page's address changes when it shows another notebook.
  link.addEventListener("click", () => link.setAttribute("href", location.href));
  return [link];
}
