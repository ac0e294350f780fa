// An editor for one of the project's files. It saves each change, and keeps another writer's version.

import { defaultKeymap, history, historyKeymap, indentWithTab } from "@codemirror/commands";
import { type Extension, Transaction } from "@codemirror/state";
import { drawSelection, EditorView, keymap, lineNumbers } from "@codemirror/view";
import { jupyterTheme } from "@jupyterlab/codemirror";
import { PathExt } from "@jupyterlab/coreutils";
import type { Contents } from "@jupyterlab/services";
import { _ } from "../../i18n";
import { element } from "../../terminal/dom";
import { isTemporary } from "../site/temporary-storage";

/** The last read or write. Each waits for the one before it, so that a read never returns an older text. */
let queue: Promise<unknown> = Promise.resolve();

export class FileEditor {
  private readonly status = element("div", { role: "status" });
  readonly node = element(
    "div",
    { class: "k8slab-file-editor k8slab-yaml-cell", "data-lm-suppress-shortcuts": "true" },
    this.status,
  );
  private readonly view: EditorView;
  /** The file's text at the last read or write. */
  private saved = "";
  /** The name of the file that has another writer's version. */
  private copy = "";

  constructor(
    private readonly contents: Contents.IManager,
    readonly path: string,
    language: Extension,
  ) {
    this.view = new EditorView({
      parent: this.node,
      extensions: [
        keymap.of([{ key: "Mod-s", run: () => true }, indentWithTab, ...defaultKeymap, ...historyKeymap]),
        [history(), lineNumbers(), drawSelection(), language, jupyterTheme],
        EditorView.contentAttributes.of({ "aria-label": PathExt.basename(path), tabindex: "0" }),
        EditorView.updateListener.of(({ docChanged }) => docChanged && this.enqueue(() => this.save())),
      ],
    });
    // A cell or another tab may have replaced the file.
    this.node.addEventListener("focusin", () => this.reload());
    this.reload();
  }

  reload(): void {
    this.enqueue(() => this.load());
  }

  focus(): void {
    this.view.focus();
  }

  private enqueue(step: () => Promise<void>): void {
    const name = PathExt.basename(this.path);
    const show = (text: string) => this.status.replaceChildren(element("b", {}, name), " · ", text);
    queue = queue.then(step).then(
      () =>
        show(
          this.copy
            ? _(
                "This file was also changed elsewhere. That version is kept as {file}. Delete the one that you do not need.",
                { file: this.copy },
              )
            : isTemporary()
              ? _("Not saved. Escape, then Tab leaves the editor.")
              : _("Saved as you type. Escape, then Tab leaves the editor."),
        ),
      (error) => show(String(error)),
    );
  }

  private async read(path: string): Promise<string> {
    const { content } = await this.contents.get(path, { type: "file", format: "text", content: true });
    return this.view.state.toText(content ?? "").toString();
  }

  private async load(): Promise<void> {
    const text = await this.read(this.path);
    const { state } = this.view;
    if (state.doc.toString() !== this.saved) return this.save();
    if (text === this.saved) return;
    this.saved = text;
    const changes = { from: 0, to: state.doc.length, insert: text };
    this.view.dispatch({ changes, annotations: Transaction.addToHistory.of(false) });
  }

  private async save(): Promise<void> {
    const content = this.view.state.doc.toString();
    if (content === this.saved) return;
    // The file is missing if a cell has deleted it.
    const found = await this.read(this.path).catch(() => this.saved);
    if (found !== this.saved && found !== content) await this.keep(found);
    await this.contents.save(this.path, { type: "file", format: "text", content });
    this.saved = content;
  }

  /** Save another writer's version as `NAME.conflict.yaml`, or `NAME.conflict2.yaml` and so on. */
  private async keep(content: string): Promise<void> {
    for (let number = 1; ; number++) {
      const path = this.path.replace(/(?=\.\w+$)/, `.conflict${number > 1 ? number : ""}`);
      if (await this.contents.get(path, { content: false }).catch(() => undefined)) continue;
      await this.contents.save(path, { type: "file", format: "text", content });
      this.copy = PathExt.basename(path);
      return;
    }
  }

  dispose(): void {
    this.view.destroy();
    this.node.remove();
  }
}
