// The results of a sweep or of chaos experiments. A click on a run, or Enter, asks the kernel to open it on the board.

import type { RenderProps } from "@anywidget/types";
import { keepCell, passOn, takePlace } from "../../../k8slab/widgets/static/host.js";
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
  status.setAttribute("role", "status");
  const showStatus = () => {
    status.textContent = model.get("status");
  };
  const draw = () => {
    // The kernel has escaped all names and results in this HTML.
    el.innerHTML = model.get("html");
    for (const run of runs()) run.tabIndex = 0;
    for (const panel of el.querySelectorAll(".k8s-panel")) panel.classList.add("k8s-live");
    el.querySelector(".k8s-panel")?.append(status);
    const start = el.querySelector<HTMLButtonElement>("[data-start]");
    start?.addEventListener("click", () => {
      start.disabled = true;
      model.send({ start: true });
    });
  };

  const open = (event: Event) => {
    const index = (event.target as Element).closest<HTMLElement>("[data-run]")?.dataset.run;
    if (index === undefined) return;
    for (const run of runs()) run.ariaCurrent = run.dataset.run === index ? "true" : null;
    model.send({ open: Number(index) });
  };
  el.addEventListener("click", open);
  el.addEventListener("keydown", (event) => {
    if (!passOn(event, el) && event.key === "Enter") open(event);
  });
  model.on("change:status", showStatus);
  model.on("change:html", draw);
  draw();
  showStatus();
  takePlace(el, model.get("kept"));
  const releaseCell = keepCell(el);
  return () => {
    model.off("change:status", showStatus);
    model.off("change:html", draw);
    releaseCell();
  };
}

export default reconnecting({ render });
