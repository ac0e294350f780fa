// The learner's progress on the first page. `k8slab.course.progress` keeps it in a file beside the notebooks, and
// JupyterLite stores those files in IndexedDB.

import { _ } from "../i18n";
import { nextStep, type Records } from "../next-step";
import { splitFormat } from "../record-format";
import { part } from "./page";

/** The checks that have passed, by the name of the lesson or exercise. */
type Passed = Record<string, string[] | undefined>;

function readFile(path: string): Promise<{ content?: object | string; format?: string } | undefined> {
  return new Promise((resolve) => {
    const opening = indexedDB.open(`JupyterLite Storage - ${new URL(".", location.href).pathname}`);
    // On a first visit there is no database, and JupyterLite must be the one to create it.
    opening.onupgradeneeded = () => opening.transaction?.abort();
    opening.onerror = () => resolve(undefined);
    opening.onsuccess = () => {
      const database = opening.result;
      if (database.objectStoreNames.contains("files")) {
        const reading = database.transaction("files").objectStore("files").get(path);
        reading.onerror = () => resolve(undefined);
        reading.onsuccess = () => resolve(reading.result);
      } else resolve(undefined);
      database.close();
    };
  });
}

/** Read a file of records. A damaged or newer one counts as empty here, and the home page reports it. */
async function readRecords(name: string): Promise<object> {
  try {
    const { content = {}, format } = (await readFile(`.k8slab/${name}.json`)) ?? {};
    const found = typeof content === "string" ? JSON.parse(format === "base64" ? atob(content) : content) : content;
    return splitFormat(found).table;
  } catch {
    return {};
  }
}

export async function showProgress(): Promise<void> {
  const [passed, records] = (await Promise.all(["progress", "records"].map(readRecords))) as [Passed, Records];
  const entries = [...document.querySelectorAll<HTMLElement>("[data-name]")];
  const steps = entries.map((entry) => {
    const checks = entry.dataset.checks?.split(" ").filter(Boolean) ?? [];
    const names = entry.dataset.names?.split(" ") ?? [];
    const count = checks.filter((check) => names.some((name) => passed[name]?.includes?.(check))).length;
    const mark = entry.querySelector(".mark");
    if (mark && count) {
      const isDone = count === checks.length;
      mark.textContent = isDone ? "✓" : "◐";
      mark.classList.add("is-begun");
      mark.setAttribute("aria-label", isDone ? _("Complete") : _("Some checks passed"));
    }
    return { entry, names, passed: count, total: checks.length };
  });
  const next = nextStep(steps, records)?.entry.querySelector("a");
  next?.setAttribute("aria-current", "step");
  const hasBegun = Object.keys({ ...passed, ...records }).length > 0;
  if (hasBegun) {
    const home = part<HTMLAnchorElement>("#home");
    Object.assign(part("#paste"), { href: home.href, textContent: _("Your progress and reviews") });
  }
  if (next && hasBegun) {
    Object.assign(part("#begin"), {
      href: next.href,
      textContent: _("Continue: {title}", { title: next.textContent }),
    });
  }
}
