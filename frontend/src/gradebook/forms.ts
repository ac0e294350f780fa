// Filters, defaults, and the warning before typed text is lost.

import { announce } from "../announce";

/** The number of matches is announced when typing has paused for this long. */
const TYPING_MILLISECONDS = 500;

let matchTimer = 0;
const edited = new Set<HTMLFormElement>();

/** Tell whether a form has input that was not saved. */
export function hasEdits(): boolean {
  return edited.size > 0;
}

/** Add the behaviour that a page's fields ask for in their data attributes. */
export function enhanceForms(): void {
  document.addEventListener("input", ({ target }) => {
    if (!(target instanceof HTMLInputElement || target instanceof HTMLTextAreaElement)) return;
    const { filter, selects } = target.dataset;
    if (filter) return showMatches(filter, target.value);
    if (target.form) edited.add(target.form);
    const choice = selects && document.querySelector<HTMLInputElement>(selects);
    if (choice) choice.checked = true;
  });
  document.addEventListener("submit", sendIfAnswered);
  if ("unsaved" in document.body.dataset) {
    const actionOf = (url: string) => new URL(url).searchParams.get("action");
    for (const form of document.forms) if (actionOf(form.action) === actionOf(location.href)) edited.add(form);
  }
  addEventListener("beforeunload", (event) => {
    if (hasEdits()) event.preventDefault();
  });
  const zone = document.querySelector<HTMLInputElement>("[data-own-zone]");
  if (zone && !zone.value) zone.value = Intl.DateTimeFormat().resolvedOptions().timeZone;
}

/** Send typed text only to a server that answers, because the browser's error page would replace it. */
async function sendIfAnswered(event: SubmitEvent): Promise<void> {
  const form = event.target as HTMLFormElement;
  if (event.defaultPrevented || !edited.has(form)) return;
  event.preventDefault();
  const response = await fetch(document.body.dataset.probe ?? "").catch(() => null);
  // A hub answers with its login page after a login has expired.
  const isAnswered = response?.headers.get("Content-Type") === "application/octet-stream";
  showNoAnswer(!isAnswered);
  if (isAnswered && edited.delete(form)) form.requestSubmit(event.submitter);
}

/** Show or remove the notice that the server does not answer. */
export function showNoAnswer(isShown: boolean): void {
  document.querySelector(".notice.floating")?.remove();
  if (!isShown) return;
  const advice =
    "hub" in document.body.dataset
      ? "Open the class page in another tab, log in if it asks, and copy your text there."
      : "If it has stopped, start it again. Open its new address in another tab, and copy your text there.";
  const notice = document.createElement("p");
  notice.classList.add("notice", "bad", "floating");
  notice.setAttribute("role", "alert");
  notice.textContent = `Not saved: the gradebook does not answer at this address. ${advice}`;
  document.querySelector("main")?.append(notice);
}

/** Move the focus to the result of the form that led to this page. Screen readers skip the live regions of a new page. */
export function focusResult(): void {
  const notice = document.querySelector<HTMLElement>(".notice:is([role=alert], [role=status])");
  if (!notice || document.querySelector("[autofocus]")) return;
  notice.tabIndex = -1;
  notice.focus({ preventScroll: true });
}

function showMatches(selector: string, text: string): void {
  const rows = [...document.querySelectorAll<HTMLElement>(selector)];
  for (const row of rows) row.hidden = !row.textContent?.toLowerCase().includes(text.trim().toLowerCase());
  const count = rows.filter((row) => !row.hidden).length;
  clearTimeout(matchTimer);
  matchTimer = window.setTimeout(() => announce(`Rows that match: ${count} of ${rows.length}.`), TYPING_MILLISECONDS);
}
