// The workbench's editor pane, above the terminal. It has a tab for each answer that is a manifest or a program.

import { Panel, Widget } from "@lumino/widgets";
import { _ } from "../../i18n";
import { button, element } from "../../terminal/dom";

export interface EditorPage {
  title: string;
  editor: HTMLElement;
  /** The button that applies or runs the answer. */
  run: HTMLElement;
  output: Widget;
}

export class EditorPane extends Panel {
  private readonly tabs = element("div", { class: "k8slab-editor-tabs", role: "group", "aria-label": _("Tabs") });
  private readonly pages: { tab: HTMLElement; page: Panel }[] = [];

  constructor() {
    super();
    this.addClass("k8slab-workbench-editor");
    this.node.setAttribute("role", "region");
    this.node.setAttribute("aria-label", _("Editor"));
    this.addWidget(new Widget({ node: this.tabs }));
  }

  get isEmpty(): boolean {
    return !this.pages.length;
  }

  /** Add a tab, and return the function that selects it. */
  addPage({ title, editor, run, output }: EditorPage): () => void {
    const page = new Panel();
    page.addClass("k8slab-editor-page");
    const keys = _("Shift+Enter: {action}", { action: run.textContent ?? "" });
    const note = element("span", {}, keys, " · ", _("Escape, then Tab leaves the editor."));
    page.addWidget(new Widget({ node: editor }));
    page.addWidget(new Widget({ node: element("div", { class: "k8slab-editor-buttons" }, run, note) }));
    page.addWidget(output);
    const onKey = (event: KeyboardEvent) => {
      if (event.key !== "Enter" || !event.shiftKey) return;
      event.preventDefault();
      event.stopPropagation();
      run.click();
    };
    editor.addEventListener("keydown", onKey, true);
    const tab = this.tabs.appendChild(button(title, () => this.select(page), { title }));
    this.pages.push({ tab, page });
    this.addWidget(page);
    this.tabs.hidden = this.pages.length === 1;
    this.select(this.pages[0].page);
    return () => this.select(page);
  }

  focusEditor(): void {
    this.node.querySelector<HTMLElement>(".k8slab-editor-page:not(.lm-mod-hidden) .cm-content")?.focus();
  }

  private select(selected: Panel): void {
    for (const { tab, page } of this.pages) {
      tab.ariaPressed = String(page === selected);
      page.setHidden(page !== selected);
    }
  }
}
