// Updates the hub's live view in place (`k8slab/classroom/hub/templates/live.html`), so that its controls keep the focus.

const TIMEOUT_MILLISECONDS = 10_000;

const settingsOf = (page: Document) => page.getElementById("counts")?.dataset;

let settings = settingsOf(document);
let timer = 0;
let updates = 0;

/** Fetch the page for the current URL. Returns null if the service is down, or the login has expired. */
async function fetchPage(): Promise<Document | null> {
  try {
    const headers = { "X-XSRFToken": settings?.xsrf ?? "" };
    const signal = AbortSignal.timeout(TIMEOUT_MILLISECONDS);
    const response = await fetch(location.href, { headers, signal, redirect: "error" });
    return response.ok ? new DOMParser().parseFromString(await response.text(), "text/html") : null;
  } catch {
    return null;
  }
}

const valuesOf = (part: Element) => [...part.querySelectorAll("option")].map(({ value }) => value).join(" ");

function show(page: Document): void {
  const focused = document.activeElement;
  for (const part of document.querySelectorAll("[data-updated]")) {
    const fresh = page.getElementById(part.id);
    // New options would move the selection in a list that the instructor has open.
    if (!fresh || (part === focused && valuesOf(part) === valuesOf(fresh))) continue;
    if (part.innerHTML !== fresh.innerHTML) part.innerHTML = fresh.innerHTML;
    if (part instanceof HTMLSelectElement) part.value = (fresh as HTMLSelectElement).value;
  }
  if (focused && !focused.isConnected) document.getElementById(focused.id)?.focus();
  document.title = page.title;
  settings = settingsOf(page);
}

async function update(): Promise<void> {
  clearTimeout(timer);
  const number = ++updates;
  const page = await fetchPage();
  // The instructor may have made another choice during the request.
  if (number !== updates) return;
  if (page) show(page);
  document.getElementById("problem")?.toggleAttribute("hidden", page !== null);
  scheduleUpdate();
}

function scheduleUpdate(): void {
  const seconds = Number(settings?.refresh);
  if (seconds) timer = window.setTimeout(update, seconds * 1000);
}

function choose(query: string): void {
  history.replaceState(null, "", `?${query}`);
  void update();
}

document.addEventListener("change", ({ target }) => {
  if (target instanceof HTMLSelectElement) choose(target.value);
});
document.addEventListener("click", ({ target }) => {
  if (target instanceof HTMLButtonElement) choose(target.value);
});
scheduleUpdate();
