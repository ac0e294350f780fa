// Shows the answer line of a Find out question (`k8slab/course/lessons/find_out.py`) as text, and not as a faint comment.

import type { Text } from "@codemirror/state";
import { Decoration, EditorView } from "@codemirror/view";

export const ANSWER = /^# *answer *[:：]/i;
/** A task's comment is in one of the first two lines. Other documents are not searched. */
const HEAD_LENGTH = 200;
const line = Decoration.line({ class: "k8slab-answer-line" });

export const isTask = (doc: Text) => doc.sliceString(0, HEAD_LENGTH).includes("# task: ");

function answerLines(doc: Text) {
  const found = isTask(doc) ? [...doc.toString().matchAll(new RegExp(ANSWER, "gim"))] : [];
  return Decoration.set(found.map((one) => line.range(one.index)));
}

export const answerLine = [
  EditorView.decorations.compute(["doc"], ({ doc }) => answerLines(doc)),
  EditorView.baseTheme({
    ".k8slab-answer-line span": { color: "var(--jp-content-font-color0)", fontStyle: "normal", fontWeight: "bold" },
  }),
];
