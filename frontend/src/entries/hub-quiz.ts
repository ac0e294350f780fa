// Saves each reply of a supervised quiz at once, and counts down (`k8slab/classroom/hub/templates/quiz.html`).
// The hub's clock decides when the time is up. This script only shows it.

// The export makes this file a module, so that its names do not clash with those of other scripts.
export {};

const TIMEOUT_MILLISECONDS = 10_000;
const RETRY_MILLISECONDS = 2000;
const TYPING_MILLISECONDS = 400;

const page = document.querySelector("main")?.dataset ?? {};
const forms = [...document.querySelectorAll<HTMLFormElement>("form.reply")];
const storageKey = `k8slab-quiz ${location.pathname} ${page.login}`;

/** The replies that the hub has not confirmed, by question. They outlast the reload that renews a login. */
const pending = new Map<string, string>(JSON.parse(sessionStorage.getItem(storageKey) ?? "[]"));
let sending: Promise<void> | null = null;

const remember = () => sessionStorage.setItem(storageKey, JSON.stringify([...pending]));
const fieldOf = (form: HTMLFormElement, name: string) => String(new FormData(form).get(name) ?? "");
const formOf = (question: string) => forms.find((form) => fieldOf(form, "question") === question);
// A reload would send the last form again, if that was refused.
const openAgain = () => location.replace(location.pathname + location.search);

function say(question: string, state: "saving" | "saved" | "unsaved" | "invalid" | ""): void {
  const output = formOf(question)?.querySelector("output");
  if (!output) return;
  output.textContent = page[state] ?? "";
  output.classList.toggle("notice", state === "unsaved" || state === "invalid");
}

/** Send a reply, and return the answer's status, or 0 if the service is not reachable. */
async function post(question: string, reply: string): Promise<number> {
  const body = new URLSearchParams({ question, reply });
  const headers = { "X-XSRFToken": page.xsrf ?? "" };
  try {
    const signal = AbortSignal.timeout(TIMEOUT_MILLISECONDS);
    return (await fetch(location.pathname, { method: "POST", body, headers, signal, redirect: "error" })).status;
  } catch {
    return 0;
  }
}

/** Send the pending replies one at a time, so that an earlier reply never replaces a later one. */
async function sendAll(): Promise<void> {
  while (pending.size) {
    const [[question, reply]] = pending;
    const status = await post(question, reply);
    if (status === 204 || status === 400) {
      if (pending.get(question) !== reply) continue;
      pending.delete(question);
      remember();
      say(question, status === 400 ? "invalid" : reply && "saved");
      continue;
    }
    for (const one of pending.keys()) say(one, "unsaved");
    await new Promise((resolve) => setTimeout(resolve, status === 409 ? 0 : RETRY_MILLISECONDS));
    // The attempt has ended (409), or a restart of the service has ended the login (403), which a new visit renews.
    if (status === 409 || status === 403) return new Promise(openAgain);
  }
}

function send(): Promise<void> {
  sending ??= sendAll().finally(() => {
    sending = null;
  });
  return sending;
}

function note(form: HTMLFormElement): void {
  const question = fieldOf(form, "question");
  // A number field with letters has an empty value, which would remove the saved reply.
  if (form.querySelector<HTMLInputElement>("[name=reply]")?.validity.badInput) {
    say(question, "invalid");
    return;
  }
  pending.set(question, fieldOf(form, "reply"));
  remember();
  say(question, "saving");
}

function restore(question: string, reply: string): void {
  for (const input of formOf(question)?.querySelectorAll<HTMLInputElement>("[name=reply]") ?? []) {
    if (input.type === "radio") input.checked = input.value === reply;
    else input.value = reply;
  }
  say(question, "saving");
}

function countDown(seconds: number): void {
  const end = Date.now() + seconds * 1000;
  const [timer, warning] = [document.querySelector("[role=timer]"), document.getElementById("warning")];
  const interval = setInterval(() => {
    const left = Math.max(0, Math.floor((end - Date.now()) / 1000));
    if (timer) timer.textContent = `${Math.floor(left / 60)}:${String(left % 60).padStart(2, "0")}`;
    if (warning && left < 60 && !warning.textContent) warning.textContent = page.warning ?? "";
    if (Date.now() < end) return;
    clearInterval(interval);
    openAgain();
  }, 250);
}

function start(): void {
  let typing = 0;
  for (const form of forms) {
    form.querySelector(".save")?.remove();
    form.addEventListener("input", () => {
      note(form);
      // The arrow keys select each line that they pass, and the service limits the number of requests.
      clearTimeout(typing);
      typing = window.setTimeout(send, TYPING_MILLISECONDS);
    });
    form.addEventListener("submit", (event) => event.preventDefault());
  }
  const finish = document.querySelector<HTMLFormElement>("#finish");
  finish?.addEventListener("submit", (event) => {
    event.preventDefault();
    const [unsaved] = pending.keys();
    if (unsaved) formOf(unsaved)?.querySelector("output")?.scrollIntoView({ block: "center" });
    void send().then(() => finish.submit());
  });
  for (const [question, reply] of pending) restore(question, reply);
  void send();
  countDown(Number(page.seconds));
}

if (page.seconds) start();
else sessionStorage.removeItem(storageKey);
