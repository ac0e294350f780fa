// The workbench's task pane: the text of an exercise with its answer fields and Check buttons.

import type { Cell, CodeCell } from "@jupyterlab/cells";
import type { IEditorLanguageRegistry } from "@jupyterlab/codemirror";
import { NotebookActions, type NotebookPanel } from "@jupyterlab/notebook";
import { SimplifiedOutputArea } from "@jupyterlab/outputarea";
import { Panel, Widget } from "@lumino/widgets";
import { _ } from "../../i18n";
import { button, element } from "../../terminal/dom";
import { languageOf } from "../notebook/cell-language";
import { extensionsFor } from "../notebook/highlighting";
import { ASSIGNMENT, type Part, sourceOf } from "./cells";

/** The argument by which an exercise gives each learner different values. */
const LOGIN = /\blearner="([^"\\\n]*)"/;

export class TaskPane extends Panel {
  /** The text with which each answer cell last ran without an error. */
  private readonly lastRun = new Map<Cell, string>();
  private readonly controls: HTMLButtonElement[] = [];

  /** `afterRun` is called when cells have run at the learner's request, and `startAgain` when a new lab is needed. */
  constructor(
    private readonly panel: NotebookPanel,
    private readonly parts: Part[],
    private readonly languages: IEditorLanguageRegistry,
    private readonly afterRun: () => void,
    private readonly startAgain: (change: () => void) => Promise<void>,
  ) {
    super();
    this.addClass("k8slab-workbench-task");
    this.node.setAttribute("role", "region");
    this.node.setAttribute("aria-label", _("Task"));
    this.node.tabIndex = 0;
    for (const part of parts) {
      // The cell ran before the workbench opened, and running it again could undo later work in the terminal.
      if (part.role === "answer" && part.cell.model.executionCount !== null && !part.cell.model.isDirty) {
        this.lastRun.set(part.cell, sourceOf(part.cell));
      }
      if (part.role === "text") this.addText(part.cell);
      else if (part.role === "answer") this.addAnswer(part.cell);
      else if (part.role === "check") this.addCheck(part.cell);
      else this.addOutput(part.cell).toggleClass("k8slab-errors-only", part.role === "setup");
      if (part.role === "setup" && LOGIN.test(sourceOf(part.cell))) this.addLogin(part.cell);
    }
  }

  set enabled(enabled: boolean) {
    for (const control of this.controls) control.disabled = !enabled;
  }

  /** Remove the results that belong to an earlier lab. */
  reset(): void {
    this.lastRun.clear();
    for (const part of this.parts) if (part.role === "check") part.cell.model.clearExecution();
  }

  /** Run a cell of the notebook. Returns whether it ended without an error. */
  async runCell(cell: CodeCell): Promise<boolean> {
    const source = sourceOf(cell);
    const succeeded = await NotebookActions.runCells(this.panel.content, [cell], this.panel.sessionContext);
    if (succeeded) this.lastRun.set(cell, source);
    return succeeded;
  }

  private addNode(node: HTMLElement): void {
    this.addWidget(new Widget({ node }));
  }

  private addText(cell: Cell): void {
    const { rendermime } = this.panel.content;
    const renderer = rendermime.createRenderer("text/markdown");
    this.addWidget(renderer);
    void renderer.renderModel(rendermime.createModel({ data: { "text/markdown": sourceOf(cell) } }));
  }

  private addOutput(cell: CodeCell): Widget {
    const area = new SimplifiedOutputArea({ model: cell.model.outputs, rendermime: this.panel.content.rendermime });
    this.addWidget(area);
    return area;
  }

  private addButton(label: string, cells: () => CodeCell[], className: string): void {
    const control = button(label, () => this.run(cells(), control), { class: className });
    this.controls.push(control);
    this.addNode(element("div", {}, control));
  }

  private addLogin(cell: CodeCell): void {
    const input = element("input", { type: "text", spellcheck: "false", value: LOGIN.exec(sourceOf(cell))?.[1] ?? "" });
    const use = button(_("Use this login"), async () => {
      const argument = `learner="${input.value.trim().replace(/["\\]/g, "")}"`;
      await this.startAgain(() => cell.model.sharedModel.setSource(sourceOf(cell).replace(LOGIN, () => argument)));
    });
    this.controls.push(use);
    this.addNode(element("label", { class: "k8slab-workbench-field" }, _("Your login"), input));
    this.addNode(element("div", {}, use));
  }

  private addAnswer(cell: CodeCell): void {
    const assignment = ASSIGNMENT.exec(sourceOf(cell));
    if (assignment) this.addNode(answerField(cell, assignment[1], assignment[2]));
    else {
      const isYaml = languageOf(sourceOf(cell)) === "yaml" || /^#.*YAML/.test(sourceOf(cell));
      const host = element("div", { class: "k8slab-workbench-answer" });
      const config = { lineNumbers: !isYaml, lineWrap: true };
      const editor = this.panel.content.contentFactory.editorFactory({ host, model: cell.model, config });
      host.querySelector(".cm-content")?.setAttribute("aria-label", _("Your answer"));
      void extensionsFor(isYaml ? "yaml" : "python", this.languages).then((found) => editor.injectExtension(found));
      this.disposed.connect(() => editor.dispose());
      this.addNode(host);
      this.addButton(isYaml ? _("Apply") : _("Run"), () => [cell], "");
    }
    this.addOutput(cell).toggleClass("k8slab-errors-only", Boolean(assignment));
  }

  private addCheck(check: CodeCell): void {
    const above = this.parts.slice(
      0,
      this.parts.findIndex(({ cell }) => cell === check),
    );
    const answers = above.flatMap((part) => (part.role === "answer" ? [part.cell] : []));
    const changed = () => answers.filter((cell) => this.lastRun.get(cell) !== sourceOf(cell));
    this.addButton(_("Check"), () => [...changed(), check], "is-primary");
    this.addOutput(check).node.setAttribute("aria-live", "polite");
  }

  /** Run cells one at a time, because a mistake in one answer must not cancel the check. */
  private async run(cells: CodeCell[], control: HTMLButtonElement): Promise<void> {
    if (control.ariaBusy) return;
    control.ariaBusy = "true";
    try {
      for (const cell of cells) await this.runCell(cell);
    } finally {
      control.ariaBusy = null;
    }
    control.parentElement?.nextElementSibling?.scrollIntoView({ block: "nearest" });
    this.afterRun();
  }
}

/** Return a text field that writes `name = VALUE` into an answer cell. */
function answerField(cell: CodeCell, name: string, literal: string): HTMLElement {
  const isText = literal.startsWith('"');
  const value = isText ? literal.slice(1, -1).replace(/\\(.)/g, "$1") : literal.replace("None", "");
  const input = element("input", { type: "text", spellcheck: "false", autocomplete: "off", value });
  input.addEventListener("input", () => {
    const typed = input.value.trim().replace(/^(["'])(.*)\1$/, "$2");
    const isLiteral = !isText && ASSIGNMENT.test(`${name} = ${typed}`);
    cell.model.sharedModel.setSource(
      `${name} = ${isLiteral ? typed : typed || isText ? JSON.stringify(typed) : "None"}`,
    );
  });
  return element("label", { class: "k8slab-workbench-field" }, element("code", {}, name), input);
}
