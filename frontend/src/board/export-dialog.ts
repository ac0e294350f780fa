// The board's Export dialog, which downloads a replay or a scenario.

import type { AnyModel } from "@anywidget/types";
import { _ } from "../i18n";
import { button, element } from "../terminal/dom";
import { type ExportedFile, exportDownloads } from "./export-downloads";

export function exportDialog(model: AnyModel, signal: AbortSignal, close: () => void): HTMLElement {
  // Every view of the model gets the answer, and only the one that asked waits for it.
  let answer: ((file: ExportedFile) => void) | undefined;
  const receive = (message: ExportedFile & { k: string }) =>
    ["replay", "scenario"].includes(message.k) && answer?.(message);
  model.on("msg:custom", receive);
  signal.addEventListener("abort", () => model.off("msg:custom", receive));
  const { about, replay, scenario, report } = exportDownloads(
    (kind, mask) =>
      new Promise((resolve) => {
        answer = resolve;
        model.send({ k: kind, mask });
      }),
  );
  const buttons = [replay, scenario, button(_("Close"), close, { title: _("Close (Esc)") })];
  for (const each of buttons) each.className = "k8slab-button";
  return element(
    "div",
    { class: "k8slab-create k8slab-export", role: "dialog", "aria-label": _("Export"), hidden: "" },
    element("h4", {}, _("Export")),
    ...about,
    element("div", { class: "k8slab-actions" }, ...buttons),
    report,
  );
}
