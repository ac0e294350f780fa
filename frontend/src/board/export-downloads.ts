// The downloads of a lab's replay and scenario, for the board and the sandbox. What looks secret is listed first.

import { _ } from "../i18n";
import { button, element } from "../terminal/dom";
import { download } from "./download";

export type ExportKind = "replay" | "scenario";
/** The answer of `Lab._exported_file`. */
export type ExportedFile = { text: string; remarks: string[]; secrets: string[] } | { error: string };

const paragraph = (text: string) => element("p", {}, text);
const list = (lines: string[]) => element("ul", { tabindex: "0" }, ...lines.map((line) => element("li", {}, line)));

/** Return the explanations, the two buttons and the place for their results. `request` asks the kernel for a file. */
export function exportDownloads(request: (kind: ExportKind, mask: boolean) => Promise<ExportedFile>) {
  const report = element("div", { class: "k8slab-scenario-report", role: "status" });
  const mask = element("input", { type: "checkbox", checked: "" });
  let listed = "";

  const save = async (kind: ExportKind, name: string, label: string): Promise<Node[]> => {
    const file = await request(kind, mask.checked);
    if ("error" in file) {
      // The kernel's advice names an argument of `Lab.export`, for which this page has a checkbox.
      const choice = file.error.includes("mask=False") ? [element("label", {}, mask, _("Mask secrets"))] : [];
      return [...failed(new Error(file.error)), ...choice];
    }
    const notes: Node[] = file.remarks.length ? [list(file.remarks)] : [];
    if (file.secrets.length) {
      const title = element("strong", {}, _("These values look secret:"));
      const choice = element("label", {}, mask, _("Mask them"));
      notes.unshift(element("div", { class: "is-warning" }, title, list(file.secrets), choice));
      const isNew = listed !== [kind, ...file.secrets].join();
      listed = [kind, ...file.secrets].join();
      if (isNew) return [...notes, paragraph(_("To save the file, press {button} again.", { button: label }))];
    }
    download(name, file.text, kind === "replay" ? "text/html" : undefined);
    return [...notes, paragraph(_("Your browser is downloading {file}.", { file: name }))];
  };
  const failed = ({ message: reason }: Error) => [
    element("p", { class: "is-warning" }, _("The action failed: {reason}", { reason })),
  ];
  const action = (kind: ExportKind, name: string, label: string, progress: string) =>
    button(label, async () => {
      if (report.ariaBusy) return;
      report.ariaBusy = "true";
      report.replaceChildren(paragraph(progress));
      report.replaceChildren(...(await save(kind, name, label).catch(failed)));
      report.ariaBusy = null;
    });
  return {
    about: [
      paragraph(_("A replay is one HTML file that plays this history and your commands, without Python.")),
      paragraph(_("A scenario is a YAML file that repeats your commands as slides, with captions to edit.")),
    ],
    replay: action("replay", "replay.html", _("Download replay"), _("Recording the replay…")),
    scenario: action("scenario", "demo.yaml", _("Download scenario"), _("Rehearsing the steps…")),
    report,
  };
}
