// The download of a lab's scenario, for the board and the sandbox. What looks secret is listed before a file is saved.

import { _ } from "../i18n";
import { button, element } from "../terminal/dom";
import { download } from "./download";

/** The answer of `Lab._scenario_file`. */
export type ScenarioFile = { text: string; remarks: string[]; secrets: string[] } | { error: string };

const NAME = "demo.yaml";

const paragraph = (text: string) => element("p", {}, text);
const list = (lines: string[]) => element("ul", { tabindex: "0" }, ...lines.map((line) => element("li", {}, line)));

/** Return the explanation, the button and the place for its results. `request` asks the kernel for the file. */
export function scenarioDownload(request: (mask: boolean) => Promise<ScenarioFile>) {
  const report = element("div", { class: "k8slab-scenario-report", role: "status" });
  const mask = element("input", { type: "checkbox", checked: "" });
  let listed = "";

  const save = async (): Promise<Node[]> => {
    const file = await request(mask.checked);
    if ("error" in file) throw new Error(file.error);
    const notes: Node[] = file.remarks.length ? [list(file.remarks)] : [];
    if (file.secrets.length) {
      const title = element("strong", {}, _("These values look secret:"));
      const choice = element("label", {}, mask, _("Mask them"));
      notes.unshift(element("div", { class: "is-warning" }, title, list(file.secrets), choice));
      const isNew = listed !== file.secrets.join();
      listed = file.secrets.join();
      if (isNew) return [...notes, paragraph(_("To save the file, press Download scenario again."))];
    }
    download(NAME, file.text);
    return [...notes, paragraph(_("Your browser is downloading {file}.", { file: NAME }))];
  };
  const action = button(_("Download scenario"), async () => {
    if (action.ariaBusy) return;
    action.ariaBusy = "true";
    report.replaceChildren(paragraph(_("Rehearsing the steps…")));
    const failed = ({ message: reason }: Error) => [
      element("p", { class: "is-warning" }, _("The action failed: {reason}", { reason })),
    ];
    report.replaceChildren(...(await save().catch(failed)));
    action.ariaBusy = null;
  });
  const about = paragraph(_("A scenario is a YAML file that repeats your commands as slides, with captions to edit."));
  return { about, button: action, report };
}
