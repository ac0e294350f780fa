// The marker's name in the top bar.

import { showNoAnswer } from "./forms";

/** Send the name without leaving the page, which may have comments that are not saved yet. */
export function enhanceMarkerName(): void {
  const box = document.querySelector<HTMLDetailsElement>("details.marker");
  const [form, input, label] = [box?.querySelector("form"), box?.querySelector("input"), box?.querySelector("bdi")];
  if (!(box && form && input && label)) return;
  box.addEventListener("toggle", () => box.open && input.select());
  // The name is no text that the warning before leaving the page should protect.
  input.addEventListener("input", (event) => event.stopPropagation());
  input.addEventListener("keydown", (event) => {
    if (event.key !== "Escape") return;
    box.open = false;
    box.querySelector("summary")?.focus();
  });
  form.addEventListener("submit", async (event) => {
    event.preventDefault();
    const body = new URLSearchParams({ [input.name]: input.value });
    const response = await fetch(form.action, { method: "POST", body, redirect: "manual" }).catch(() => null);
    const isStored = response?.type === "opaqueredirect";
    showNoAnswer(!isStored);
    if (!isStored) return;
    label.textContent = input.value.trim() || input.placeholder;
    box.open = false;
    box.querySelector("summary")?.focus();
  });
}
