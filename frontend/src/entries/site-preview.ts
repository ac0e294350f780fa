// Shows a lesson's static preview while JupyterLab starts. `extension/site/preview.ts` replaces it with the notebook.

import css from "../preview/style.css";
import { previewTheme } from "../preview/theme";
import { prefersAll } from "../show-all";
import { element } from "../terminal/dom";
import { themeCss } from "../theme";

/** The paths of the notebooks that have a preview (`lite/preview.py`). */
declare const SETTINGS: string[];

async function show(path: string): Promise<void> {
  const parsed = new Promise((resolve) => document.addEventListener("DOMContentLoaded", resolve));
  const response = await fetch(`../previews/${path.split("/").map(encodeURIComponent).join("/")}.html`);
  const template = element("template", {});
  template.innerHTML = await response.text();
  const preview = template.content.getElementById("k8slab-preview");
  await parsed;
  // A preview that arrives after the notebook would cover it for good.
  if (!preview || document.body.dataset.k8slabOpened) return;
  preview.dataset.theme = previewTheme();
  // The style sheet stays in the page, because removing it would restyle the whole notebook.
  document.head.append(element("style", {}, themeCss("#k8slab-preview", '[data-theme="dark"]') + css));
  document.body.prepend(preview);
  document.documentElement.classList.add("k8slab-previewing");
  preview.querySelector("article")?.focus();
  const anchor = decodeURIComponent(location.hash.slice(1));
  const headings = [...preview.querySelectorAll("h1, h2, h3, h4")];
  const linked = headings.find((heading) => heading.textContent.replaceAll(" ", "-") === anchor);
  // The guided view begins with the introduction, and the later text answers the lesson's questions.
  if (preview.classList.toggle("is-guided", !linked && !prefersAll()))
    for (const later of preview.querySelectorAll(".is-code, .is-code ~ section")) later.remove();
  linked?.scrollIntoView();
}

const path = new URLSearchParams(location.search).get("path") ?? "";
if (SETTINGS.includes(path)) show(path).catch(console.warn);
