// The YAML editor of the site's sandbox, with its samples and the output of kubectl apply.

import { defaultKeymap, history, historyKeymap } from "@codemirror/commands";
import { yamlLanguage } from "@codemirror/lang-yaml";
import { HighlightStyle, syntaxHighlighting } from "@codemirror/language";
import { EditorView, keymap, lineNumbers, placeholder } from "@codemirror/view";
import { tags } from "@lezer/highlight";
import { announce, spokenText } from "../announce";
import { _, language } from "../i18n";
import { element } from "../terminal/dom";
import { siteUrl } from "./kernel";
import { describe, part } from "./page";

export interface Output {
  stdout?: string;
  stderr?: string;
}

const highlighting = HighlightStyle.define([
  { tag: tags.propertyName, color: "var(--accent)" },
  { tag: tags.string, color: "var(--good)" },
  { tag: [tags.comment, tags.meta], color: "var(--muted)" },
]);

export class ManifestEditor {
  private readonly output = part("#output");
  private readonly hint = [...this.output.children];
  private readonly editor = new EditorView({
    parent: part("#editor"),
    extensions: [
      keymap.of([
        ...["Shift-Enter", "Mod-Enter"].map((key) => ({ key, run: () => Boolean(this.apply()) })),
        ...defaultKeymap,
        ...historyKeymap,
      ]),
      history(),
      lineNumbers(),
      yamlLanguage,
      syntaxHighlighting(highlighting),
      placeholder(_("Paste a manifest here.")),
      EditorView.lineWrapping,
      EditorView.contentAttributes.of({ "aria-label": _("Manifest in YAML"), tabindex: "0" }),
    ],
  });
  private sample = "";

  constructor(private readonly run: (manifest: string) => Promise<Output>) {
    part("#apply").addEventListener("click", () => this.apply());
    part("#apply").removeAttribute("disabled");
  }

  /** The learner's own text, or "" while the editor shows the first sample. */
  get draft(): string {
    const text = this.editor.state.doc.toString();
    return text === this.sample ? "" : text;
  }

  set draft(text: string) {
    this.editor.dispatch({ changes: { from: 0, to: this.editor.state.doc.length, insert: text || this.sample } });
    this.output.replaceChildren(...this.hint);
  }

  async offerSamples(): Promise<void> {
    const samples: Record<string, string> = await (
      await fetch(siteUrl(`static/start/${language()}/samples.json`))
    ).json();
    const select = part<HTMLSelectElement>("#sample");
    const choose = () => {
      const changes = { from: 0, to: this.editor.state.doc.length, insert: samples[select.value] };
      this.editor.dispatch({ changes, selection: { anchor: 0 }, scrollIntoView: document.activeElement === select });
    };
    select.append(...Object.keys(samples).map((title) => new Option(title)));
    select.addEventListener("change", choose);
    this.sample = samples[select.value];
    select.disabled = false;
  }

  private async apply(): Promise<void> {
    this.show({ stdout: _("Waiting for the cluster.") });
    try {
      this.show(await this.run(this.editor.state.doc.toString()));
    } catch (error) {
      this.show({ stderr: describe(error) });
    }
  }

  private show({ stdout, stderr }: Output): void {
    this.output.replaceChildren();
    if (stdout) this.output.append(element("pre", {}, stdout.trimEnd()));
    if (stderr) this.output.append(element("pre", { class: "is-error" }, stderr.trimEnd()));
    announce(spokenText(this.output));
  }
}
