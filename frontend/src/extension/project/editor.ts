// Opens a project file below its link in the site's one-notebook page, which has no editor tabs.

import { defaultKeymap, history, historyKeymap, indentWithTab } from "@codemirror/commands";
import { type Extension, Transaction } from "@codemirror/state";
import { drawSelection, EditorView, keymap, lineNumbers } from "@codemirror/view";
import type { JupyterFrontEndPlugin } from "@jupyterlab/application";
import { IEditorLanguageRegistry, jupyterTheme } from "@jupyterlab/codemirror";
import { PathExt } from "@jupyterlab/coreutils";
import { INotebookTracker } from "@jupyterlab/notebook";
import type { Contents } from "@jupyterlab/services";
import { _ } from "../../i18n";
import { element } from "../../terminal/dom";
import { forEachNotebook, sitePage } from "../notebook/notebooks";

const PROJECT_FILE = /(^|\/)shop\/[^/]+\.(ya?ml|json)$/;
/** The style is inline, because JupyterLab's rules for editors override a theme. */
const frame = EditorView.editorAttributes.of({ style: "border: 1px solid var(--jp-border-color1); height: 26em" });

/** The last read or write. Each waits for the one before it, so that a read never returns an older text. */
let queue: Promise<unknown> = Promise.resolve();

class FileEditor {
  private readonly status = element("div", { role: "status", style: "margin: 0.5em 0 0.2em" });
  readonly node = element("div", { class: "k8slab-file-editor", "data-lm-suppress-shortcuts": "true" }, this.status);
  private readonly view: EditorView;
  /** The file's text at the last read or write. */
  private saved = "";
  /** The name of the file that has another writer's version. */
  private copy = "";

  constructor(
    private readonly contents: Contents.IManager,
    private readonly path: string,
    language: Extension,
  ) {
    this.view = new EditorView({
      parent: this.node,
      extensions: [
        keymap.of([{ key: "Mod-s", run: () => true }, indentWithTab, ...defaultKeymap, ...historyKeymap]),
        [history(), lineNumbers(), drawSelection(), language, frame, jupyterTheme],
        EditorView.contentAttributes.of({ "aria-label": PathExt.basename(path) }),
        EditorView.updateListener.of(({ docChanged }) => docChanged && this.enqueue(() => this.save())),
      ],
    });
    // A cell or another tab may have replaced the file.
    this.node.addEventListener("focusin", () => this.enqueue(() => this.load()));
    this.enqueue(() => this.load());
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
            : _("Your changes are saved as you type."),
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

export const projectEditorPlugin: JupyterFrontEndPlugin<void> = {
  id: "k8slab:project-editor",
  description: "Edits the project's files inside a notebook of the browser site.",
  autoStart: true,
  requires: [INotebookTracker, IEditorLanguageRegistry],
  activate(app, tracker: INotebookTracker, languages: IEditorLanguageRegistry) {
    if (sitePage() !== "notebooks") return;
    let editor: FileEditor | undefined;
    forEachNotebook(tracker, (panel) => {
      const onClick = async (event: MouseEvent) => {
        const link = (event.target as Element).closest<HTMLElement>(".k8slab-files a");
        const path = PathExt.join(PathExt.dirname(panel.context.path), link?.title ?? "");
        if (!link || !PROJECT_FILE.test(path)) return;
        event.preventDefault();
        event.stopPropagation();
        const language = await languages.getLanguage("text/x-yaml").catch(() => null);
        editor?.dispose();
        editor = new FileEditor(app.serviceManager.contents, path, language?.support ?? []);
        link.closest(".k8slab-files")?.after(editor.node);
        editor.node.scrollIntoView({ block: "nearest" });
      };
      panel.node.addEventListener("click", onClick, true);
    });
  },
};
