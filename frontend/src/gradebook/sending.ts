// The section on an LTI platform, which changes while the hub sends marks or reads the class list.

import { announce } from "../announce";
import { hasEdits } from "./forms";

const POLL_MILLISECONDS = 2000;

/** Show the times in an element in the reader's time zone. */
export function localizeTimes(parent: ParentNode): void {
  for (const time of parent.querySelectorAll("time")) {
    time.textContent = new Date(time.dateTime).toLocaleString([], { dateStyle: "medium", timeStyle: "long" });
  }
}

/** Keep the section current until the hub has nothing left to do for it. */
export async function followSending(): Promise<void> {
  let section = document.getElementById("lti");
  while (section?.dataset.follow) {
    await new Promise((resolve) => setTimeout(resolve, POLL_MILLISECONDS));
    // A replaced section would lose the column or the grading type that the instructor is choosing.
    if (document.hidden || isChoosing(section)) continue;
    const newer = await fetchSection(section.dataset.follow);
    if (!newer || newer.outerHTML === section.outerHTML) continue;
    // A page with an action in its URL shows a refused form, whose text is not saved.
    const mayReload = !hasEdits() && !new URLSearchParams(location.search).has("action");
    if ("changesPage" in newer.dataset && !newer.dataset.follow && mayReload) return location.reload();
    replace(section, newer);
    section = newer;
  }
}

const isChoosing = (section: Element): boolean =>
  section.querySelector("details[open], select:focus, input:focus") !== null ||
  [...section.querySelectorAll("input")].some(
    (one) => one.checked !== one.defaultChecked || (one.type === "text" && one.value !== one.defaultValue),
  ) ||
  [...section.querySelectorAll("option")].some((one) => one.value && one.selected !== one.defaultSelected);

/** Return the section as it is now, or null if the hub does not answer with it. */
async function fetchSection(url: string): Promise<HTMLElement | null> {
  try {
    const page = new DOMParser().parseFromString(await (await fetch(url)).text(), "text/html");
    localizeTimes(page);
    return page.getElementById("lti");
  } catch {
    return null;
  }
}

/** Replace the section. The focus stays on its control, and screen readers hear a new summary. */
function replace(section: HTMLElement, newer: HTMLElement): void {
  const focused = section.contains(document.activeElement) ? document.activeElement?.id : undefined;
  const [before, after] = [section, newer].map((one) => one.querySelector("[data-summary]")?.textContent ?? "");
  section.replaceWith(newer);
  if (focused)
    (document.getElementById(focused) ?? document.getElementById("lti-read"))?.focus({ preventScroll: true });
  if (after && after !== before) announce(after);
}
