// The keyboard shortcuts of the marking pages.

const SINGLE_KEYS = "k8slab-single-key-shortcuts";
const YEAR_SECONDS = 365 * 24 * 3600;

/**
 * Return the checkbox that turns the single-key shortcuts off, which speech input and screen readers may need
 * (WCAG 2.1.4). The browser remembers it. A page without the checkbox has no such shortcuts.
 */
function singleKeySwitch(): HTMLInputElement | null {
  const box = document.querySelector<HTMLInputElement>("[data-single-keys]");
  if (!box) return null;
  // Browsers keep cookies for all ports of a host, and a local gradebook may get another port at each start.
  box.checked = !document.cookie.split("; ").includes(`${SINGLE_KEYS}=off`);
  box.addEventListener("change", () => {
    // biome-ignore lint/suspicious/noDocumentCookie: the Cookie Store API needs HTTPS.
    document.cookie = `${SINGLE_KEYS}=${box.checked ? "on" : "off"}; path=/; max-age=${YEAR_SECONDS}; samesite=lax`;
  });
  return box;
}

/** Handle the shortcuts. Letters and digits count only outside text fields. */
export function listenToKeys(): void {
  const singleKeys = singleKeySwitch();
  document.addEventListener("keydown", (event) => {
    const field = (event.target as Element).closest<HTMLInputElement>("input, textarea, select");
    const isTyping = field && !["radio", "checkbox"].includes(field.type);
    if (event.isComposing) return;
    if (event.key === "Enter" && (event.ctrlKey || event.metaKey)) {
      event.preventDefault();
      (field?.form ?? document.querySelector("#marks"))?.querySelector<HTMLElement>("button.primary")?.click();
    } else if (event.key === "Enter" && field?.type === "search") {
      event.preventDefault();
    } else if (event.key === "Escape") {
      field?.blur();
    } else if (singleKeys?.checked && !(isTyping || event.ctrlKey || event.metaKey || event.altKey)) {
      const target = targetOf(event.key);
      if (!target) return;
      event.preventDefault();
      target.closest("details")?.setAttribute("open", "");
      target.focus();
      if (target.matches("section")) target.scrollIntoView();
      if (target instanceof HTMLAnchorElement) target.click();
      if (target instanceof HTMLInputElement) target.select();
    }
  });
}

function targetOf(key: string): HTMLElement | undefined {
  const all = (selector: string) => [...document.querySelectorAll<HTMLElement>(selector)];
  if (/^[1-9]$/.test(key)) return all("[data-points]")[Number(key) - 1];
  if (key === "c") return all("textarea[form=marks]").at(-1);
  if (key === "d") return all("[data-decision] input:not([type=hidden])")[0];
  return all("[data-key]").find((link) => link.dataset.key === key);
}
