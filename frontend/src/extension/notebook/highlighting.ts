// YAML cells are edited as YAML, and kubectl lines in Python cells are not coloured as Python.

import { indentUnit } from "@codemirror/language";
import { Compartment, type Extension, Prec, RangeSetBuilder, StateEffect, type Text } from "@codemirror/state";
import { Decoration, type DecorationSet, EditorView, lineNumbers } from "@codemirror/view";
import type { JupyterFrontEndPlugin } from "@jupyterlab/application";
import type { Cell } from "@jupyterlab/cells";
import { type CodeMirrorEditor, IEditorLanguageRegistry } from "@jupyterlab/codemirror";
import { INotebookTracker, type NotebookPanel } from "@jupyterlab/notebook";
import { KUBECTL_LINE, type Language, languageOf } from "./cell-language";
import { forEachCodeCell, forEachNotebook, usesK8slab } from "./notebooks";

const YAML_EDITING = [
  indentUnit.of("  "),
  lineNumbers(),
  EditorView.editorAttributes.of({ class: "k8slab-yaml-cell" }),
];
const COMMAND_LINE = Decoration.line({ class: "k8slab-kubectl-line" });
const COMMAND = Decoration.mark({ class: "k8slab-kubectl" });

function markCommands(text: Text): DecorationSet {
  const marks = new RangeSetBuilder<Decoration>();
  let continued = false;
  for (let number = 1; number <= text.lines; number++) {
    const line = text.line(number);
    const command = KUBECTL_LINE.exec(line.text);
    if (command || continued) marks.add(line.from, line.from, COMMAND_LINE);
    if (command) marks.add(line.from, line.from + command[0].length, COMMAND);
    continued = Boolean(command || continued) && line.text.endsWith("\\");
  }
  return marks.finish();
}

const commandLines = EditorView.decorations.compute(["doc"], ({ doc }) => markCommands(doc));

/** A here-document that writes YAML. The group is its text. */
const YAML_DOCUMENT = /^(?=.*(?:\.ya?ml|\.tpl|-f -)).*<<-?\s*['"]?(\w+)['"]?.*\n(?<text>[\s\S]*?)^\1$/dgm;
/** The parts of YAML that get a colour. A YAML parser would fail on a Helm template. */
const YAML_PARTS: [string, RegExp][] = [
  ["k8slab-yaml-key", /(?<=^[ -]*)\w[\w./-]*(?=:(\s|$))/gm],
  ["k8slab-yaml-template", /\{\{.*?\}\}/g],
  ["k8slab-yaml-comment", /(?<=^|\s)#.*/gm],
];

function markYamlDocuments(doc: Text): DecorationSet {
  const marks = [...doc.toString().matchAll(YAML_DOCUMENT)].flatMap(({ groups, indices }) => {
    const [text, from] = [groups?.text ?? "", indices?.groups?.text[0] ?? 0];
    const lines = [...text.matchAll(/^.+/gm)].map(({ index }) => COMMAND_LINE.range(from + index));
    const parts = YAML_PARTS.flatMap(([name, pattern]) =>
      [...text.matchAll(pattern)].map(({ index, 0: part }) =>
        Decoration.mark({ class: name }).range(from + index, from + index + part.length),
      ),
    );
    return [...lines, ...parts];
  });
  return Decoration.set(marks, true);
}

const yamlDocuments = EditorView.decorations.compute(["doc"], ({ doc }) => markYamlDocuments(doc));

export async function extensionsFor(language: Language, languages: IEditorLanguageRegistry): Promise<Extension> {
  if (language === "python") return [commandLines, yamlDocuments];
  const support = (await languages.getLanguage(language === "yaml" ? "text/x-yaml" : "text/x-sh"))?.support ?? [];
  // The first language wins, so this one takes the place of the kernel's without changing the cell's model.
  return Prec.highest(language === "yaml" ? [support, YAML_EDITING] : [support, yamlDocuments]);
}

/** Keep one cell's editor in the language of its text. */
function watchCell(notebook: NotebookPanel, cell: Cell, languages: IEditorLanguageRegistry): void {
  const view = (cell.editor as CodeMirrorEditor).editor;
  const compartment = new Compartment();
  let current: Language | null = null;
  const update = async () => {
    const language = languageOf(cell.model.sharedModel.source);
    if (language === current || (current === null && !usesK8slab(notebook))) return;
    current = language;
    const extensions = await extensionsFor(language, languages);
    if (cell.isDisposed || language !== current) return;
    const isNew = compartment.get(view.state) === undefined;
    view.dispatch({
      effects: isNew ? StateEffect.appendConfig.of(compartment.of(extensions)) : compartment.reconfigure(extensions),
    });
  };
  cell.model.contentChanged.connect(update, cell);
  void update();
}

async function watchNotebook(notebook: NotebookPanel, languages: IEditorLanguageRegistry): Promise<void> {
  await notebook.context.ready;
  forEachCodeCell(notebook.content, (cell) =>
    cell.ready.then(() => cell.isDisposed || watchCell(notebook, cell, languages)),
  );
}

export const highlightingPlugin: JupyterFrontEndPlugin<void> = {
  id: "k8slab:highlighting",
  description: "Highlights YAML cells and kubectl lines.",
  autoStart: true,
  requires: [INotebookTracker, IEditorLanguageRegistry],
  activate: (_, tracker: INotebookTracker, languages: IEditorLanguageRegistry) =>
    forEachNotebook(tracker, (notebook) => watchNotebook(notebook, languages)),
};
