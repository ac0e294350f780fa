// The board's Export dialog, which downloads a replay or a scenario.

import type { AnyModel } from "@anywidget/types";
import { _ } from "../i18n";
import { button, element } from "../terminal/dom";
import { downloader } from "./download";
import { type ScenarioFile, scenarioDownload } from "./scenario-download";

const REPLAY_FILE = { kind: "replay", field: "html", name: "replay.html", type: "text/html" };

export function exportDialog(model: AnyModel, signal: AbortSignal, close: () => void): HTMLElement {
  // Every view of the model gets the answer, and only the one that asked waits for it.
  let answer: ((file: ScenarioFile) => void) | undefined;
  const receive = (message: ScenarioFile & { k: string }) => message.k === "scenario" && answer?.(message);
  model.on("msg:custom", receive);
  signal.addEventListener("abort", () => model.off("msg:custom", receive));
  const scenario = scenarioDownload(
    (mask) =>
      new Promise((resolve) => {
        answer = resolve;
        model.send({ k: "scenario", mask });
      }),
  );
  const buttons = [
    button(_("Download replay"), downloader(model, signal, REPLAY_FILE)),
    scenario.button,
    button(_("Close"), close, { title: _("Close (Esc)") }),
  ];
  for (const each of buttons) each.className = "k8slab-button";
  return element(
    "div",
    { class: "k8slab-create k8slab-export", role: "dialog", "aria-label": _("Export"), hidden: "" },
    element("h4", {}, _("Export")),
    element("p", {}, _("A replay is one HTML file that plays this history without Python.")),
    scenario.about,
    element("div", { class: "k8slab-actions" }, ...buttons),
    scenario.report,
  );
}
