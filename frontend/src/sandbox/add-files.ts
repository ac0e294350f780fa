// **Add files** copies a folder or some files into the terminal. `k8slab/notebook/sandbox/added_files.py` has the rules.

import { _ } from "../i18n";
import type { KernelClient } from "../site/kernel-client";
import { button, element } from "../terminal/dom";
import { base64Of } from "../terminal/files";
import { show } from "./dialogs";

/** Return a file's path below the chosen folder, or its name if it was chosen by itself. */
const pathOf = (file: File) => file.webkitRelativePath.replace(/^[^/]*\//, "") || file.name;

/** Ask for a folder or for files. Returns undefined if the learner closes the dialog. */
export async function chooseFiles(parent: HTMLElement): Promise<File[] | undefined> {
  const picker = element("input", { type: "file", multiple: "", hidden: "" });
  picker.addEventListener("change", () => picker.closest("dialog")?.close("yes"));
  const pick = (isFolder: boolean) => {
    picker.webkitdirectory = isFolder;
    picker.click();
  };
  const texts = [
    _("Copy a folder's contents, or single files, into the terminal's home directory. Your originals do not change."),
    _("The copy is saved with the sandbox, and anyone with whom you share the cluster can read it."),
  ];
  const actions = [
    button(_("Choose files…"), () => pick(false)),
    button(_("Choose a folder…"), () => pick(true), { class: "is-primary" }),
  ];
  const body = [...texts.map((text) => element("p", {}, text)), picker];
  return (await show(parent, _("Add files"), body, actions)) ? [...(picker.files ?? [])] : undefined;
}

/** Send the files that the kernel selects, and return its notice. */
export async function sendFiles(kernel: KernelClient, files: File[]): Promise<string> {
  const sizes = Object.fromEntries(files.map((file) => [pathOf(file), file.size]));
  const lengths = new Map(Object.entries(await kernel.call<Record<string, number>>("select_files", sizes)));
  const read = async (file: File) => {
    const data = await base64Of(file.slice(0, lengths.get(pathOf(file)))).catch(() => null);
    return [pathOf(file), file.size, data];
  };
  return kernel.call("add_files", await Promise.all(files.filter((file) => lengths.has(pathOf(file))).map(read)));
}
