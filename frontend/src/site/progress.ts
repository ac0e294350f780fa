// The learner's progress on the first page. `k8slab.course.records.progress` keeps it in a file beside the notebooks, and
// JupyterLite stores those files in IndexedDB.

import { announce } from "../announce";
import { _ } from "../i18n";
import { type Candidate, type Entry, nextStep, type Records } from "../next-step";
import { splitFormat } from "../record-format";
import { element } from "../terminal/dom";
import {
  CHOICE,
  type PracticeStep,
  pendingChoice,
  pendingKey,
  progressIn,
  suggestion,
  type Track,
  titleIn,
} from "../tracks";
import { part } from "./page";

/** The checks that have passed, by the name of the lesson or exercise. */
type Passed = Record<string, string[] | undefined>;
type Step = Candidate & { anchor: HTMLAnchorElement; title: string; minutes: number };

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

/** Mark the lessons and exercises with passed checks, and return all of them. */
function markSteps(passed: Passed): Step[] {
  const entries = [...document.querySelectorAll<HTMLElement>("[data-name]")];
  return entries.map((entry) => {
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
    const anchor = entry.querySelector("a") as HTMLAnchorElement;
    const minutes = Number(entry.dataset.minutes);
    return { anchor, title: anchor.text, minutes, names, passed: count, total: checks.length };
  });
}

/** Point the main button at the next step. */
function showNext(next: Step | PracticeStep | undefined, hasBegun: boolean): void {
  const begin = part<HTMLAnchorElement>("#begin");
  document.querySelector('[aria-current="step"]')?.removeAttribute("aria-current");
  const anchor = next && "anchor" in next ? next.anchor : undefined;
  anchor?.setAttribute("aria-current", "step");
  // The home page has the finish, and knows which incident or exam is still open.
  begin.href = (anchor ?? part<HTMLAnchorElement>("#home")).href;
  if (hasBegun) begin.text = next ? _("Continue: {title}", { title: next.title }) : _("See your results");
}

/** Leave a choice for the extension, which saves it when a notebook opens. */
function remember(choice: Entry): void {
  try {
    localStorage.setItem(pendingKey("."), JSON.stringify(choice));
  } catch (error) {
    console.warn(error);
  }
}

function askForGoal(select: HTMLSelectElement, steps: Step[], records: Records, hasBegun: boolean): void {
  const tracks: Track[] = JSON.parse(part("#tracks").textContent ?? "");
  const placement = part<HTMLAnchorElement>("#home").href.replace(/start\.ipynb$/, "placement.ipynb");
  const show = (choice?: Entry) => {
    const all = tracks.map((track) => progressIn(track, steps, { ...records, [CHOICE]: choice }));
    const chosen = all.find(({ track }) => track.name === choice?.name);
    const options = all.map(({ track, time }) => new Option(`${track.title} · ${time}`, track.name));
    select.replaceChildren(...(chosen ? [] : [new Option(_("Choose a goal"), "")]), ...options);
    select.value = chosen?.track.name ?? "";
    const test = element("a", { href: placement }, _("Skip what you know: placement test, 20 min"));
    part("#goal-summary").replaceChildren(chosen?.track.summary ?? "", " ", chosen?.track.placement ? test : "");
    if (chosen) showNext(chosen.next && { ...chosen.next, title: titleIn(chosen, chosen.next) }, hasBegun);
  };
  let choice = pendingChoice(".", records[CHOICE]) ?? records[CHOICE] ?? (hasBegun ? undefined : suggestion(tracks));
  show(choice);
  // A visitor who picks a lesson from the list has not accepted the suggested track.
  part("#begin").addEventListener("click", () => choice && remember(choice));
  select.addEventListener("change", () => {
    choice = { name: select.value, at: new Date().toISOString() };
    remember(choice);
    show(choice);
    announce(part("#goal-summary").textContent ?? "");
  });
}

export async function showProgress(): Promise<void> {
  const files = await Promise.all(["progress", "records", "track"].map(readRecords));
  const [passed, records, choice] = files as [Passed, Records, Records];
  const steps = markSteps(passed);
  const hasBegun = Object.keys({ ...passed, ...records }).length > 0;
  if (hasBegun) {
    const home = part<HTMLAnchorElement>("#home");
    Object.assign(part("#paste"), { href: home.href, textContent: _("Your progress and reviews") });
  }
  showNext(nextStep(steps, records), hasBegun);
  const select = document.querySelector<HTMLSelectElement>("#goal");
  if (select) askForGoal(select, steps, { ...records, ...choice }, hasBegun);
}
