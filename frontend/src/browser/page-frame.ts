// The sandboxed iframe that shows an untrusted page. It never navigates: links and forms become messages to the kernel.

import { element } from "../terminal/dom";

export type Navigation =
  | { k: "follow"; url: string }
  | { k: "submit"; url: string; method: string; enctype: string; fields: [string, string][] };

type Control = HTMLInputElement;

const FOCUSABLE = "input, textarea, select, button, [data-href]";
const SUBMIT = "button:not([type=button], [type=reset]), input[type=submit]";
/** An automatic reload waits this long after a key or a click, so that it does not interrupt the user. */
const QUIET_MILLISECONDS = 1500;

export class PageFrame {
  // Without `allow-scripts`, the shared origin only lets this class reach into the page.
  readonly node = element("iframe", { sandbox: "allow-same-origin" });
  private html = "";
  private visit = "";
  private quietAt = 0;
  private timer = 0;
  /** The controls that the user has edited or focused, by `keyed`. They outlast a reload that shows an error page. */
  private readonly edited = new Map<string, Control>();
  private focused = "";

  /** `head` is the start of the frame's document, with its content security policy. */
  constructor(
    private readonly head: string,
    private readonly navigate: (navigation: Navigation) => void,
  ) {
    this.node.srcdoc = head;
    // An iframe loads again whenever it moves in the DOM.
    this.node.addEventListener("load", () => this.listen());
  }

  /** Show a page. With the same `visit` it is an automatic reload, which keeps the user's input and position. */
  show(html: string, visit: string): void {
    const isReload = visit === this.visit;
    clearTimeout(this.timer);
    if (isReload && html === this.html) return;
    if (isReload && performance.now() < this.quietAt) {
      this.timer = window.setTimeout(() => this.show(html, visit), QUIET_MILLISECONDS / 3);
      return;
    }
    [this.html, this.visit] = [html, visit];
    if (!isReload) this.edited.clear();
    this.draw(isReload);
  }

  /** The frame's document, once it has its policy. A new iframe starts with a blank document that has none. */
  private get page(): Document | null {
    const page = this.node.contentDocument;
    return page?.URL === "about:srcdoc" && page.readyState === "complete" ? page : null;
  }

  private draw(keepsPosition: boolean): void {
    const { page } = this;
    if (!page) return;
    const top = keepsPosition ? page.documentElement.scrollTop : 0;
    const hadFocus = page.hasFocus();
    page.documentElement.innerHTML = this.head + this.html;
    for (const [key, control] of keyed(page)) {
      const kept = this.edited.get(key);
      if (kept) control.replaceWith(kept);
      if (hadFocus && key === this.focused) (kept ?? control).focus({ preventScroll: true });
    }
    page.documentElement.scrollTop = top;
  }

  private listen(): void {
    const { page } = this;
    if (!page) return;
    if (!callsListeners(page) && !this.node.sandbox.contains("allow-scripts")) {
      // WebKit also blocks the parent's listeners in such a sandbox. The policy still blocks the page's scripts.
      this.node.sandbox.add("allow-scripts");
      this.node.srcdoc = this.head;
      return;
    }
    const keyOf = (event: Event) => keyed(page).find(([, control]) => control === event.target)?.[0] ?? "";
    page.addEventListener("input", (event) => this.edited.set(keyOf(event), event.target as Control));
    page.addEventListener("focusin", (event) => {
      this.focused = keyOf(event);
    });
    for (const name of ["pointerdown", "keydown", "compositionupdate"]) {
      page.addEventListener(name, () => {
        this.quietAt = performance.now() + QUIET_MILLISECONDS;
      });
    }
    page.addEventListener("click", (event) => this.activate(event));
    page.addEventListener("keydown", (event) => event.key === "Enter" && !event.isComposing && this.activate(event));
    for (const name of ["auxclick", "dragstart", "drop"])
      page.addEventListener(name, (event) => event.preventDefault());
    this.draw(false);
  }

  /** Handle a click or Enter. The sandbox blocks forms before their `submit` event, so that event cannot be used. */
  private activate(event: Event): void {
    // A form's controls hide its own members of the same name, so methods come from the prototypes.
    const closest = (selector: string) => Element.prototype.closest.call(event.target, selector) as Control | null;
    const link = closest("a, area");
    const pressed = closest(SUBMIT);
    const form = (pressed ?? (event.type === "keydown" ? closest("input") : null))?.form;
    if (link || form) event.preventDefault();
    if (form) this.submit(form, pressed ?? (Element.prototype.querySelector.call(form, SUBMIT) as Control | null));
    else if (link?.dataset.href?.startsWith("#")) this.scrollTo(link.dataset.href.slice(1));
    else if (link?.dataset.href !== undefined) this.navigate({ k: "follow", url: link.dataset.href });
  }

  private scrollTo(id: string): void {
    const target = this.page?.getElementById(id) ?? this.page?.documentElement;
    if (target) this.node.contentWindow?.scrollBy(0, target.getBoundingClientRect().top);
  }

  private submit(form: HTMLFormElement, pressed: Control | null): void {
    if (pressed?.disabled || !HTMLFormElement.prototype.reportValidity.call(form)) return;
    const read = (name: string) => Element.prototype.getAttribute.call(form, `data-${name}`) ?? "";
    const fields = [...new FormData(form, pressed)].map(([name, value]): [string, string] => [name, String(value)]);
    this.navigate({ k: "submit", url: read("action"), method: read("method"), enctype: read("enctype"), fields });
  }
}

/** Return a page's controls and links, each with a key that identifies it in another version of the page. */
function keyed(page: Document): [string, Control][] {
  const counts = new Map<string, number>();
  return [...page.querySelectorAll<Control>(FOCUSABLE)].map((control) => {
    const kind = `${control.type} ${control.name || control.dataset.href}`;
    counts.set(kind, (counts.get(kind) ?? 0) + 1);
    return [`${kind} ${counts.get(kind)}`, control];
  });
}

function callsListeners(page: Document): boolean {
  page.addEventListener("k8slab-test", (event) => event.preventDefault(), { once: true });
  return !page.dispatchEvent(new Event("k8slab-test", { cancelable: true }));
}
