// The sandbox's dialogs. They are plain <dialog> elements, because the site's first page has no JupyterLab.

import { download } from "../board/download";
import { type ExportedFile, type ExportKind, exportDownloads } from "../board/export-downloads";
import { _ } from "../i18n";
import { button, element } from "../terminal/dom";

export type Choices = Record<"clusters" | "applications", Record<string, string>>;
export type FaultMenu = { name: string; title: string; targets: string[] }[];
/** The answer of `Sandbox.share`. With an `error`, it has no link and no file. */
export type Shared = {
  link: string;
  file: string;
  secrets: string[];
  isTooLarge: boolean;
  isTwin: boolean;
  error: string;
};

/** The kernel has the same limit (`k8slab/notebook/sandbox/limits.py`). */
const MAX_QUESTION = 500;

const paragraph = (text: string) => element("p", {}, text);
const options = (titles: string[][]) => titles.map(([name, title = name]) => new Option(title, name));

function field(label: string, titles: string[][]) {
  const select = element("select", { "aria-label": label }, ...options(titles));
  return { select, row: element("label", {}, label, select) };
}

/** Show a dialog, and tell whether the learner pressed `accept`. Buttons in its place leave the dialog open. */
export function show(
  parent: HTMLElement,
  title: string,
  body: Node[],
  accept: string | HTMLElement[],
): Promise<boolean> {
  // A modal dialog in a hidden tab of JupyterLab would block the page without being visible.
  if (!parent.offsetWidth) return Promise.resolve(false);
  const dialog = element("dialog", { "aria-label": title }, element("h3", {}, title), ...body);
  const isQuestion = typeof accept === "string";
  const cancel = button(isQuestion ? _("Cancel") : _("Close"), () => dialog.close());
  const actions = isQuestion ? [button(accept, () => dialog.close("yes"), { class: "is-primary" })] : accept;
  dialog.append(element("div", { class: "k8slab-sandbox-row" }, cancel, ...actions));
  parent.appendChild(dialog).showModal();
  return new Promise((resolve) =>
    dialog.addEventListener("close", () => {
      dialog.remove();
      resolve(dialog.returnValue === "yes");
    }),
  );
}

export const confirm = (parent: HTMLElement, action: string, text: string) =>
  show(parent, action, [paragraph(text)], action);

/** Ask for a cluster and a sample application. Returns their names, or undefined. */
export async function choosePreset(parent: HTMLElement, choices: Choices, isFirst: boolean, isSaved: boolean) {
  const fields = [
    field(_("Cluster"), Object.entries(choices.clusters)),
    field(_("Sample application"), Object.entries(choices.applications)),
  ];
  const [title, accept] = isFirst ? [_("Set up your sandbox"), _("Start")] : [_("Reset the sandbox"), _("Reset")];
  const welcome = isSaved
    ? _("Try anything here. Your work is saved, and Reset lets you choose again.")
    : _("Try anything here. Reset lets you choose again. This page cannot save your work.");
  const about = isFirst
    ? welcome
    : _("A new cluster replaces this one and its files. Previous sandbox brings them back, until the next reset.");
  const isAccepted = await show(parent, title, [paragraph(about), ...fields.map(({ row }) => row)], accept);
  return isAccepted ? fields.map(({ select }) => select.value) : undefined;
}

/** Ask for a fault and its target. Returns their names, or undefined. */
export async function chooseFault(parent: HTMLElement, menu: FaultMenu) {
  const fault = field(
    _("Fault"),
    menu.map(({ name, title }) => [name, title]),
  );
  const target = field(_("Target"), []);
  const offerTargets = () => {
    const { targets } = menu[fault.select.selectedIndex];
    target.select.replaceChildren(...options(targets.map((name) => [name])));
    target.select.disabled = !targets.length;
  };
  fault.select.addEventListener("change", offerTargets);
  offerTargets();
  const isAccepted = await show(parent, _("Break something"), [fault.row, target.row], _("Apply"));
  return isAccepted ? [fault.select.value, target.select.value] : undefined;
}

/** Return what is masked in a shared cluster, or why it cannot be masked. Only a twin is always masked. */
function maskingNotice({ secrets, error, isTwin }: Shared, mask: HTMLElement): HTMLElement[] {
  if (!secrets.length && !error) return [];
  const title = element("strong", {}, isTwin ? _("These values are masked:") : _("These values look secret:"));
  const list = element("ul", { tabindex: "0" }, ...secrets.map((name) => element("li", {}, name)));
  const choice = isTwin ? [] : [element("label", {}, mask, error ? _("Mask secrets") : _("Mask them"))];
  const notice = element("div", { class: "is-warning" }, ...(error ? [paragraph(error)] : [title, list]), ...choice);
  return [element("div", { class: "k8slab-scenario-report", role: "alert" }, notice)];
}

/**
 * Offer a cluster as a file, and as a link if there is a `prefix` for links and the cluster fits into one.
 * `share` returns both with the sender's question.
 */
export async function offerShare(
  parent: HTMLElement,
  share: (question: string, mask: boolean) => Promise<Shared>,
  prefix?: string,
) {
  let [asked, isMasked, shared] = ["", true, await share("", true)];
  const question = element("textarea", { rows: "2", maxlength: String(MAX_QUESTION) });
  const mask = element("input", { type: "checkbox", checked: "" });
  const input = element("input", { readonly: "", "aria-label": _("Link") });
  const result = element("p", { role: "status" });
  const save = button(_("Download file"), async () => {
    if ((await queueUpdate()) && shared.file) download("shared.k8slab", shared.file);
  });
  const copyLink = button(_("Copy link"), () => copy(), { class: "is-primary" });

  const showShared = () => {
    const hasLink = Boolean(prefix && shared.link);
    input.value = hasLink ? prefix + shared.link : "";
    input.hidden = copyLink.hidden = !hasLink;
    save.hidden = Boolean(shared.error);
    save.classList.toggle("is-primary", !hasLink);
    result.textContent = shared.error ? "" : shareAdvice(shared, prefix);
  };
  /** Put the question and the choice of masking into the link and the file. Returns whether they are up to date. */
  const update = async () => {
    try {
      while (asked !== question.value || isMasked !== mask.checked) {
        const [text, wanted] = [question.value, mask.checked];
        [asked, isMasked, shared] = [text, wanted, await share(text, wanted)];
        showShared();
      }
      return true;
    } catch (error) {
      result.textContent = _("The action failed: {reason}", { reason: (error as Error).message });
      return false;
    }
  };
  let updates = Promise.resolve(true);
  const queueUpdate = () => {
    updates = updates.then(update);
    return updates;
  };
  const copy = async () => {
    if (!(await queueUpdate()) || !input.value) return;
    input.select();
    const isCopied = await navigator.clipboard?.writeText(input.value).then(
      () => true,
      () => false,
    );
    result.textContent = isCopied ? _("The link is copied.") : _("Press Ctrl+C to copy the link.");
  };
  // A cluster without a link can be large, so its file is written again only for the download.
  question.addEventListener("input", () => input.hidden || queueUpdate());
  mask.addEventListener("change", queueUpdate);
  showShared();

  const notice = maskingNotice(shared, mask);
  const title = _("Share this cluster");
  if (shared.error && shared.isTwin) return show(parent, title, notice, []);
  const body = [
    paragraph(_("The recipient gets a copy of this cluster with its whole history, including the terminal's files.")),
    ...notice,
    element("label", {}, _("Your question (optional)"), question),
    input,
    result,
  ];
  return show(parent, title, body, [save, copyLink]);
}

/** Offer the cluster as a replay or a scenario. `request` returns the file for a title and a range of lab time. */
export function offerExport(
  parent: HTMLElement,
  request: (kind: ExportKind, mask: boolean, ...fields: string[]) => Promise<ExportedFile>,
) {
  const labels = [_("Title (optional)"), _("Start at lab time (optional)"), _("End at lab time (optional)")];
  const inputs = ["", "30s", "5m"].map((placeholder) => element("input", { placeholder }));
  const fields = inputs.map((input, index) => element("label", {}, labels[index], input));
  const files = exportDownloads((kind, mask) => request(kind, mask, ...inputs.map(({ value }) => value)));
  files.replay.className = "is-primary";
  return show(parent, _("Export"), [...files.about, ...fields, files.report], [files.scenario, files.replay]);
}

function shareAdvice({ link, isTooLarge }: Shared, prefix?: string): string {
  if (prefix && link) return _("Nothing is uploaded: the link itself holds the cluster.");
  const advice = isTooLarge
    ? _("The file is too large for a sandbox. Only a notebook can open it.")
    : _("Send the file. The recipient opens it with Open file in their sandbox.");
  return prefix ? [_("This cluster does not fit into a link."), advice].join(" ") : advice;
}
