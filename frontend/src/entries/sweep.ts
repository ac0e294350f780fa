// The results of a sweep or of chaos experiments. A click or a key on a run asks the kernel to open it on the board.

import type { RenderProps } from "@anywidget/types";
import { keepCell, passOn, takePlace } from "../../../k8slab/widgets/static/host.js";
import { announce, displayedLines, liveRegion } from "../announce";
import { keepingFocus } from "../keep-focus";
import { reconnecting } from "../reconnect";

interface State {
  html: string;
  status: string;
  kept: string;
}

function render({ model, el }: RenderProps<State>): () => void {
  el.classList.add("k8slab-sweep");
  el.dataset.lmSuppressShortcuts = "true";
  el.tabIndex = -1;
  el.style.outline = "none";
  const runs = () => el.querySelectorAll<HTMLElement>("[data-run]");

  const status = document.createElement("div");
  status.className = "k8s-muted";
  const showStatus = () => {
    status.textContent = model.get("status");
  };
  const draw = () => {
    // The kernel has escaped all names and results in this HTML.
    keepingFocus(el, el, () => {
      el.innerHTML = model.get("html");
      for (const run of runs()) Object.assign(run, { tabIndex: 0, role: run.matches("tr, td") ? null : "button" });
    });
    for (const panel of el.querySelectorAll(".k8s-panel")) panel.classList.add("k8s-live");
    el.querySelector(".k8s-panel")?.append(status);
    const start = el.querySelector<HTMLButtonElement>("[data-start]");
    start?.addEventListener("click", () => {
      keepingFocus(el, el, () => Object.assign(start, { disabled: true }));
      model.send({ start: true });
    });
  };
  const onStatus = () => {
    showStatus();
    if (el.matches(":focus-within")) announce(model.get("status"));
  };
  /** Draw new results. Of the experiments' progress, only the start and the result are announced. */
  const onHtml = () => {
    const wasRunning = Boolean(el.querySelector("progress"));
    draw();
    const progress = el.querySelector("progress");
    const headline = el.querySelector<HTMLElement>(".k8s-title");
    if (progress && !wasRunning) announce(progress.ariaLabel ?? "");
    else if (!progress && wasRunning && headline) announce(displayedLines(headline).join(" "));
  };

  const open = (event: Event) => {
    const index = (event.target as Element).closest<HTMLElement>("[data-run]")?.dataset.run;
    if (index === undefined) return;
    for (const run of runs()) run.ariaCurrent = run.dataset.run === index ? "true" : null;
    model.send({ open: Number(index) });
  };
  el.addEventListener("click", open);
  el.addEventListener("keydown", (event) => {
    if (passOn(event, el) || !["Enter", " "].includes(event.key)) return;
    if ((event.target as Element).matches("[data-run]")) event.preventDefault();
    open(event);
  });
  model.on("change:status", onStatus);
  model.on("change:html", onHtml);
  liveRegion();
  draw();
  showStatus();
  takePlace(el, model.get("kept"));
  const releaseCell = keepCell(el);
  return () => {
    model.off("change:status", onStatus);
    model.off("change:html", onHtml);
    releaseCell();
  };
}

export default reconnecting({ render });
