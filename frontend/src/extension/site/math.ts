// Loads MathJax in the browser site only for text with a formula. JupyterLab downloads its megabyte for any Markdown.

import type { JupyterFrontEndPlugin } from "@jupyterlab/application";
import { ILatexTypesetter } from "@jupyterlab/rendermime";

/** The starts of formulas. MathJax ignores them in code. */
const DELIMITER = /\$|\\[([]|\\(begin|ref|eqref)\b/;

function mayHaveFormula(node: HTMLElement): boolean {
  const copy = node.cloneNode(true) as HTMLElement;
  for (const code of copy.querySelectorAll("pre, code")) code.remove();
  return DELIMITER.test(copy.textContent ?? "");
}

export const siteMathPlugin: JupyterFrontEndPlugin<void> = {
  id: "k8slab:site-math",
  description: "Loads MathJax only when a text has a formula.",
  autoStart: true,
  requires: [ILatexTypesetter],
  activate(_app, typesetter: ILatexTypesetter) {
    const typeset = typesetter.typeset.bind(typesetter);
    typesetter.typeset = (node) => (mayHaveFormula(node) ? typeset(node) : undefined);
  },
};
