// The keyboard shortcuts of the marking pages.

/** Handle the shortcuts. Letters and digits count only outside text fields. */
export function listenToKeys(): void {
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
    } else if (!(isTyping || event.ctrlKey || event.metaKey || event.altKey)) {
      const target = targetOf(event.key);
      if (!target) return;
      event.preventDefault();
      target.closest("details")?.setAttribute("open", "");
      target.focus();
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
