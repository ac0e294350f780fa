// The Hand in button. The learner's server sends the saved notebook, so a busy or dead kernel cannot make it late.

import type { ICodeCellModel } from "@jupyterlab/cells";
import type { NotebookPanel } from "@jupyterlab/notebook";
import { _ } from "../../i18n";
import { button } from "../../terminal/dom";
import { storeFiles } from "../dock/recorded";
import { courseMetadata } from "../notebook/notebooks";
import { confirmLate, explain, showProblem, showReceipt } from "./receipt";
import { codeOf, rehearse } from "./rehearsal";
import { isOnHub, request } from "./service";

/** The longest time for which a hand-in waits for the kernel, and for the service to tell the deadline. */
const WAIT_MILLISECONDS = 2000;
/** Running any code also ends the current recording, so that the notebook has the latest terminal commands. */
const STORE_WORK = 'if getattr(globals().get("exercise"), "_files", None): exercise._store_files()';

const sending = new WeakSet<NotebookPanel>();

/** Return the Hand in button of an exercise on a hub, and no button otherwise. */
export function handInButton(panel: NotebookPanel): HTMLElement[] {
  if (!isOnHub() || !courseMetadata(panel).exercise) return [];
  const onClick = async () => {
    if (sending.has(panel)) return;
    sending.add(panel);
    try {
      await handIn(panel, node);
    } finally {
      sending.delete(panel);
      node.textContent = _("Hand in");
    }
  };
  const title = _("Save the notebook, and send it to your instructor");
  const node = button(_("Hand in"), onClick, { class: "k8slab-hand-in is-primary", title });
  return [node];
}

/** Return a promise's value, or null if it fails or takes too long. */
function ifQuick<Value>(promise: Promise<Value>): Promise<Value | null> {
  const timeout = new Promise<null>((resolve) => setTimeout(resolve, WAIT_MILLISECONDS, null));
  return Promise.race([promise.catch(() => null), timeout]);
}

/** Have the kernel write the latest recorded actions and files into the notebook. */
async function storeWork({ sessionContext }: NotebookPanel): Promise<void> {
  const options = { code: STORE_WORK, store_history: false, stop_on_error: false };
  await sessionContext.session?.kernel?.requestExecute(options).done;
}

/** Save the notebook with its stored files as they are on disk. Returns the saved code, and a warning or "". */
async function saveWithFiles(panel: NotebookPanel): Promise<{ code: string; warning: string }> {
  const { context } = panel;
  let code = codeOf(panel);
  await context.save();
  const files = await request("files", { path: context.localPath, isProject: Boolean(courseMetadata(panel).project) });
  if (files?.source) storeFiles(context.model, files.source);
  if (codeOf(panel) !== code) {
    code = codeOf(panel);
    await context.save();
  }
  if (files && !files.problem) return { code, warning: "" };
  const warning = _("This version may lack the latest changes to your files.");
  return { code, warning: files ? `${warning} (${files.problem})` : warning };
}

/** Return a warning or "". Only the kernel knows which files its cells read, except in a milestone of the project. */
function runningWarning(panel: NotebookPanel): string {
  const isRunning = panel.content.widgets.some(({ model }) => (model as ICodeCellModel).executionState === "running");
  if (!isRunning || courseMetadata(panel).project) return "";
  return _("Cells were still running. If they read a new file, hand in again when they have finished.");
}

async function handIn(panel: NotebookPanel, clicked: HTMLElement): Promise<void> {
  const exercise = encodeURIComponent(courseMetadata(panel).exercise ?? "");
  const stored = ifQuick(storeWork(panel));
  const deadline = await ifQuick(request(`deadlines/${exercise}`));
  if (deadline?.isLate && !(await confirmLate(deadline))) return;
  clicked.textContent = _("Sending…");
  await stored;
  const running = runningWarning(panel);
  const saved = await saveWithFiles(panel).catch(() => null);
  if (!saved) return showProblem(_("The notebook could not be saved."));
  const answer = await request(`submissions/${exercise}`, { path: panel.context.localPath });
  if (!answer || "status" in answer) return showProblem(explain(answer));
  void rehearse(panel, saved.code, showReceipt(answer, deadline, saved.warning || running));
}
