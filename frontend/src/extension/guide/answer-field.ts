// The text field of a Find out question, which edits the cell's answer line.

import type { Cell } from "@jupyterlab/cells";
import type { CodeMirrorEditor } from "@jupyterlab/codemirror";
import { _ } from "../../i18n";
import { button, element } from "../../terminal/dom";
import { sourceOf } from "../workbench/cells";
import { ANSWER } from "./answer-line";
import { BLANK } from "./blank";
import { editableSpans } from "./folded-lines";

const LINE = new RegExp(`${ANSWER.source}(.*)$`, "im");
/** The class of a cell whose editor has nothing to show. */
const WITHOUT_COMMANDS = "k8slab-without-commands";

export const answerFieldOf = (cell?: Cell) => cell?.node.querySelector<HTMLElement>(".k8slab-answer-field input");

/** Add the field to a cell that has an answer line, and return a function that updates it. `submit` checks the answer. */
export function addAnswerField(cell: Cell, submit: () => void): (() => void) | undefined {
  if (!LINE.test(sourceOf(cell))) return undefined;
  const [{ sharedModel }, { editor }] = [cell.model, cell.editor as CodeMirrorEditor];
  const input = element("input", { type: "text", spellcheck: "false", autocomplete: "off", autocapitalize: "off" });
  input.addEventListener("input", () => {
    const found = LINE.exec(sourceOf(cell));
    if (found)
      sharedModel.updateSource(found.index, found.index + found[0].length, `# Answer: ${input.value || BLANK}`);
  });
  input.addEventListener("keydown", (event) => event.key === "Enter" && !event.isComposing && submit());
  const addLine = button(_("Run a command here"), () => {
    const at = LINE.exec(sourceOf(cell))?.index ?? 0;
    sharedModel.updateSource(at, at, "\n");
    editor.dispatch({ selection: { anchor: at } });
    editor.focus();
  });
  const label = element("label", {}, _("Your answer"), input);
  const node = element("div", { class: "k8slab-answer-field" }, label, addLine);
  // Jupyter's shortcuts, such as D D, apply to whatever has the focus.
  for (const control of [input, addLine]) control.dataset.lmSuppressShortcuts = "true";
  // The notebook would move the focus to its active cell.
  for (const type of ["mousedown", "focusin"]) node.addEventListener(type, (event) => event.stopPropagation());
  cell.node.querySelector(".jp-Cell-inputWrapper")?.after(node);

  const update = () => {
    const answer = LINE.exec(sourceOf(cell))?.[1].replace(BLANK, "").trim();
    node.hidden = answer === undefined;
    if (answer !== input.value.trim()) input.value = answer ?? "";
    addLine.hidden = editableSpans(editor.state).length > 0;
    cell.toggleClass(WITHOUT_COMMANDS, !addLine.hidden);
  };
  sharedModel.changed.connect(update, cell);
  return update;
}
