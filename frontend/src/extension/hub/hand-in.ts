// The Hand in button. It saves the notebook, and shows the result of `exercise.hand_in()` in a dialog.

import { Dialog } from "@jupyterlab/apputils";
import { NotebookActions, type NotebookPanel } from "@jupyterlab/notebook";
import { OutputAreaModel, SimplifiedOutputArea } from "@jupyterlab/outputarea";
import { Panel, Widget } from "@lumino/widgets";
import { _ } from "../../i18n";
import { button, element } from "../../terminal/dom";
import { hasVariable } from "../notebook/kernel-variables";
import { courseMetadata } from "../notebook/notebooks";
import { save } from "../notebook/saving";
import { isOnHub } from "./service";

/** Return the Hand in button of an exercise on a hub, and no button otherwise. */
export function handInButton(panel: NotebookPanel): HTMLElement[] {
  if (!isOnHub() || !courseMetadata(panel).exercise) return [];
  const title = _("Check the saved notebook, and send it to your instructor");
  return [button(_("Hand in"), () => handIn(panel), { class: "k8slab-hand-in is-primary", title })];
}

/** Return the code that hands in. A new kernel has no variable `exercise` yet, but the saved notebook is enough. */
function handInCode(panel: NotebookPanel): string {
  const { exercise, project, language = "" } = courseMetadata(panel);
  const opened = `__import__("k8slab.course").course.${project ? "ProjectExercise" : "Exercise"}`;
  const created = `${opened}(${JSON.stringify(exercise)}, language=${JSON.stringify(language)})`;
  return `(exercise if hasattr(globals().get("exercise"), "hand_in") else ${created}).hand_in()`;
}

async function handIn(panel: NotebookPanel): Promise<void> {
  const status = element("p", { role: "status" }, _("Checking your saved notebook, and sending it…"));
  const waiting = showDialog(new Widget({ node: element("div", {}, status) }));
  const model = new OutputAreaModel({ trusted: true });
  const output = new SimplifiedOutputArea({ model, rendermime: panel.content.rendermime });
  const problem = await run(panel, output).catch(() => _("The kernel has stopped, so there is no receipt."));
  const result = new Panel();
  if (problem) {
    const download = element(
      "button",
      { class: "k8slab-download jp-mod-styled jp-mod-accept" },
      _("Download notebook"),
    );
    const node = element("div", {}, element("h3", {}, _("Not handed in")), element("p", {}, problem), download);
    result.addWidget(new Widget({ node }));
  }
  result.addWidget(output);
  // The result has a dialog of its own, so that a learner who has closed the first one still sees it.
  waiting.dispose();
  showDialog(result);
}

function showDialog(body: Widget): Dialog<unknown> {
  body.addClass("k8slab-hand-in-result");
  const dialog = new Dialog({ title: _("Hand in"), body, buttons: [Dialog.cancelButton({ label: _("Close") })] });
  // Disposing of an open dialog rejects its promise.
  dialog.launch().catch(() => {});
  return dialog;
}

/** Save the notebook and hand it in. Returns the reason if the kernel could not try that, and otherwise "". */
async function run(panel: NotebookPanel, output: SimplifiedOutputArea): Promise<string> {
  await panel.sessionContext.ready;
  const kernel = panel.sessionContext.session?.kernel;
  if (!kernel) return _("This notebook has no kernel. Go back to the notebook and select one.");
  // The kernel can store the project's files in the notebook only after the set-up cell has connected it to this page.
  if (courseMetadata(panel).project && !(await hasVariable(panel, "exercise"))) {
    const setup = panel.content.widgets.filter(({ model }) => model.getMetadata("tags")?.includes("setup"));
    await NotebookActions.runCells(panel.content, setup, panel.sessionContext);
  }
  // Running code ends the current recording, so that the saved notebook has the latest terminal commands.
  await kernel.requestExecute({ code: "pass", store_history: false }).done;
  if (!(await save(panel))) return _("The notebook could not be saved.");
  const future = kernel.requestExecute({ code: handInCode(panel), store_history: false, stop_on_error: false });
  output.future = future;
  const reply = await future.done;
  return reply.content.status === "ok" ? "" : _("An error occurred, so there is no receipt.");
}
