// Filters, defaults, and the warning before typed text is lost.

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
  document.addEventListener("submit", ({ target }) => edited.delete(target as HTMLFormElement));
  addEventListener("beforeunload", (event) => {
    if (hasEdits()) event.preventDefault();
  });
  const zone = document.querySelector<HTMLInputElement>("[data-own-zone]");
  if (zone && !zone.value) zone.value = Intl.DateTimeFormat().resolvedOptions().timeZone;
}

function showMatches(rows: string, text: string): void {
  for (const row of document.querySelectorAll<HTMLElement>(rows)) {
    row.hidden = !row.textContent?.toLowerCase().includes(text.trim().toLowerCase());
  }
}
