// The blank in a short task, which is selected so that typing replaces it.

import type { Cell } from "@jupyterlab/cells";

export const BLANK = "___";
const TAP_MILLISECONDS = 50;

/** Select the first blank, or the one that touches an offset. Returns whether there is one. */
export function selectBlank(editor: NonNullable<Cell["editor"]>, offset?: number): boolean {
  const at = editor.model.sharedModel.getSource().indexOf(BLANK, (offset ?? 0) - BLANK.length);
  const [start, end] =
    at < 0 || at > (offset ?? at) ? [] : [at, at + BLANK.length].map((one) => editor.getPositionAt(one));
  if (start && end) editor.setSelection({ start, end });
  return Boolean(start);
}

/** Select the blank that a click or a tap has put the caret into. The editor learns of a tap only after its click. */
export async function selectClickedBlank(editor: Cell["editor"]): Promise<void> {
  await new Promise((resolve) => setTimeout(resolve, TAP_MILLISECONDS));
  if (!editor?.hasFocus()) return;
  const { start, end } = editor.getSelection();
  if (editor.getOffsetAt(start) === editor.getOffsetAt(end)) selectBlank(editor, editor.getOffsetAt(start));
}
