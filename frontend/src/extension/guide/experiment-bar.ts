// The bar below a lesson's board, which names the learner's experiment and offers the way back.

import type { JupyterFrontEnd } from "@jupyterlab/application";
import { Dialog, showDialog } from "@jupyterlab/apputils";
import type { NotebookPanel } from "@jupyterlab/notebook";
import { Widget } from "@lumino/widgets";
import { _ } from "../../i18n";
import { button, containsFocus, element } from "../../terminal/dom";
import type { Connection, LessonState } from "../dock/connection";
import { rootOf } from "../notebook/notebooks";

export class ExperimentBar extends Widget {
  private readonly text = element("p", { role: "status" });
  private readonly buttons = element("div", { tabindex: "-1" });
  private kept: string[] = [];

  constructor(
    app: JupyterFrontEnd,
    private readonly panel: NotebookPanel,
    private readonly connection: Connection,
  ) {
    super();
    const content = this.node.appendChild(element("div", { class: "k8slab-experiment" }, this.text, this.buttons));
    this.hide();
    // Lumino lays out by minimum sizes, and the text may wrap.
    new ResizeObserver(() => {
      this.node.style.minHeight = this.node.style.maxHeight = `${content.offsetHeight}px`;
      this.parent?.fit();
    }).observe(content);
    connection.lesson.connect((_sender, { state, explanation, file }) => {
      if (state !== undefined) this.draw(state);
      if (explanation) void this.explain(explanation);
      if (file) void app.commands.execute("k8slab:sandbox", { cwd: rootOf(panel), file });
    }, this);
  }

  private draw(state: LessonState | null): void {
    this.kept = state?.kept ?? [];
    const [text, buttons] = state ? this.content(state) : ["", []];
    if (this.kept.length && state?.place !== "experiment")
      buttons.push(button(_("Reopen an experiment…"), () => this.reopen()));
    if (this.text.textContent !== text) this.text.textContent = this.text.title = text;
    // A button that is replaced under the pointer would lose its click.
    if (this.buttons.textContent !== buttons.map((one) => one.textContent).join("")) {
      if (containsFocus(this.buttons)) this.buttons.focus();
      this.buttons.replaceChildren(...buttons);
    }
    this.node.dataset.place = state?.place ?? "";
    this.setHidden(!buttons.length);
  }

  private content({ place, changes }: LessonState): [string, HTMLElement[]] {
    const action = (title: string, verb: string, attributes = {}) =>
      button(title, () => this.connection.act(verb, null), attributes);
    const back = action(_("Back to the lesson"), "back", { class: "is-primary" });
    if (place === "earlier") return [_("This is the cluster of an earlier step."), [back]];
    if (place === "challenge")
      return [_("Here the cluster keeps all that you do."), [action(_("Reset the cluster"), "reset")]];
    if (place === "lesson") return ["", []];
    const buttons = [back, action(_("What happened?"), "explain"), action(_("Copy to the sandbox"), "copy")];
    return [_("Your experiment: {changes}. It cannot spoil the lesson.", { changes }), buttons];
  }

  private async explain(html: string): Promise<void> {
    const node = element("div", { class: "k8slab-reactions", tabindex: "0" });
    node.innerHTML = this.panel.content.rendermime.sanitizer.sanitize(html);
    const buttons = [Dialog.cancelButton({ label: _("Close") }), Dialog.okButton({ label: _("Let a minute pass") })];
    const answer = await showDialog({
      title: _("What happened?"),
      body: new Widget({ node }),
      buttons,
      defaultButton: 0,
    });
    if (answer.button.accept) this.connection.act("explain", true);
  }

  private async reopen(): Promise<void> {
    const options = this.kept.map((changes, index) => element("option", {}, `${index + 1}. ${changes}`));
    const list = element("select", { "aria-label": _("Experiments") }, ...options);
    list.selectedIndex = options.length - 1;
    const about = _("Experiments are kept until the kernel stops. To keep one longer, copy it to the sandbox.");
    const answer = await showDialog({
      title: _("Experiments"),
      body: new Widget({ node: element("div", {}, element("p", {}, about), list) }),
      buttons: [Dialog.cancelButton({ label: _("Cancel") }), Dialog.okButton({ label: _("Reopen") })],
    });
    if (answer.button.accept) this.connection.act("reopen", list.selectedIndex);
  }
}
