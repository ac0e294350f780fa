// Runs the public checks after the Hand in button has sent the notebook, and shows the results below the receipt.

import { Notification } from "@jupyterlab/apputils";
import { NotebookActions, type NotebookPanel } from "@jupyterlab/notebook";
import { KernelMessage } from "@jupyterlab/services";
import { type Panel, Widget } from "@lumino/widgets";
import { _ } from "../../i18n";
import { element } from "../../terminal/dom";
import { hasVariable } from "../notebook/kernel-variables";
import { courseMetadata } from "../notebook/notebooks";

/** Return a notebook's code, which includes its recorded actions and stored files. */
export function codeOf({ model }: NotebookPanel): string {
  const cells = [...(model?.cells ?? [])].filter(({ type }) => type === "code");
  return JSON.stringify(cells.map(({ sharedModel }) => sharedModel.source).filter(Boolean));
}

/** Return the code that rehearses. A new kernel has no variable `exercise` yet, but the saved notebook is enough. */
function rehearsalCode(panel: NotebookPanel): string {
  const { exercise, project, language = "" } = courseMetadata(panel);
  const opened = `__import__("k8slab.course").course.${project ? "ProjectExercise" : "Exercise"}`;
  const created = `${opened}(${JSON.stringify(exercise)}, language=${JSON.stringify(language)})`;
  return `(exercise if hasattr(globals().get("exercise"), "hand_in") else ${created})._rehearse_sent()`;
}

/** Return the results of the public checks, or null if they did not finish. Throws if the kernel dies. */
async function runChecks(panel: NotebookPanel): Promise<Widget | null> {
  await panel.sessionContext.ready;
  const kernel = panel.sessionContext.session?.kernel;
  if (!kernel) return null;
  // The kernel can store the project's files in the notebook only after the set-up cell has connected it to this page.
  if (courseMetadata(panel).project && !(await hasVariable(panel, "exercise"))) {
    const setup = panel.content.widgets.filter(({ model }) => model.getMetadata("tags")?.includes("setup"));
    await NotebookActions.runCells(panel.content, setup, panel.sessionContext);
  }
  const future = kernel.requestExecute({ code: rehearsalCode(panel), store_history: false, stop_on_error: false });
  let html = "";
  future.onIOPub = (message) => {
    if (KernelMessage.isExecuteResultMsg(message)) html = String(message.content.data["text/html"] ?? "");
  };
  await future.done;
  if (!html) return null;
  const { rendermime } = panel.content;
  const renderer = rendermime.createRenderer("text/html");
  await renderer.renderModel(rendermime.createModel({ data: { "text/html": html }, trusted: true }));
  return renderer;
}

/** Rehearse a notebook whose code was `sent`. If the learner has closed the dialog, a problem is a notification. */
export async function rehearse(panel: NotebookPanel, sent: string, dialog: Panel): Promise<void> {
  const running = _("Running the public checks. You do not have to wait for them.");
  const status = element("p", { class: "k8slab-rehearsal-status", role: "status" }, running);
  dialog.addWidget(new Widget({ node: status }));
  const results = await runChecks(panel).catch(() => null);
  if (panel.isDisposed) return;
  const isCurrent = codeOf(panel) === sent;
  let problem = "";
  if (!isCurrent) problem = _("The notebook has changed since it was sent. To include the changes, hand in again.");
  else if (!results) problem = _("The public checks did not finish. Your notebook is handed in anyway.");
  else if (!results.node.querySelector('.k8slab-feedback[data-passed="true"]'))
    problem = _("The public checks found a problem. You can fix your work and hand in again.");
  status.textContent = problem || _("Your mark appears on your home page when your instructor publishes it.");
  if (dialog.isDisposed && problem) Notification.warning(problem, { autoClose: 15_000 });
  if (results && isCurrent && !dialog.isDisposed) dialog.addWidget(results);
}
