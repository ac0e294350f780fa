// Fits a lesson's printed output to the notebook's width. Lines wrap, and the cells of a table wrap in their columns.

import type { NotebookPanel } from "@jupyterlab/notebook";
import { type IRenderMime, RenderedText } from "@jupyterlab/rendermime";
import { element } from "../../terminal/dom";
import { courseMetadata } from "../notebook/notebooks";
import { PHONE } from "./pinned-board";

/** Return whether a line is too long for a phone, or for the room beside the dock. JupyterLab draws other outputs. */
const isWide = (line: string) => line.length > (PHONE.matches ? 40 : 80);
/** JupyterLab draws a longer output too. */
const MAX_LENGTH = 50_000;
/** The header of a table of kubectl or helm, or of the events in `kubectl describe`. */
const HEADER = /^(?:[A-Z][-A-Z0-9()%/_ .]*(?: {2}|\t)[-A-Z0-9()%/_ .\t]+| +Type {2,}Reason {2,}.*)$/;
/** A longer word, such as a list of labels, may be broken. */
const LONG_WORD = 36;
/** This many characters fit in the smallest font. In a wider table the longest words are broken, but no short ones. */
const [SMALL_FITS, SHORT_WORD] = [114, 12];

/** Return the cells of the table that starts at a line, with their trailing spaces. There are none if it is no table. */
function tableAt(lines: string[], first: number): string[][] {
  if (!HEADER.test(lines[first])) return [];
  const starts = [0, ...[...lines[first].matchAll(/\S(?: {2,}| *\t)(?=\S)/g)].map((one) => one.index + one[0].length)];
  const isRow = (line = "") =>
    line.length > starts[1] && starts.slice(1).every((at) => at >= line.length || /( {2}|\t)$/.test(line.slice(0, at)));
  let end = first;
  while (isRow(lines[end])) end++;
  return lines.slice(first, end).map((line) => starts.map((at, column) => line.slice(at, starts[column + 1])));
}

function drawTable(rows: string[][]): HTMLElement {
  const longestWord = (text: string) => Math.max(...text.split(/\s+/).map((word) => word.length));
  const least = rows[0].map((_text, at) => Math.min(LONG_WORD, Math.max(...rows.map((row) => longestWord(row[at])))));
  const characters = () => least.reduce((sum, width) => sum + width + 1.6, 0);
  while (characters() > SMALL_FITS && Math.max(...least) > SHORT_WORD) least[least.indexOf(Math.max(...least))]--;
  // A phone leaves out the last columns if they have no values, as in most lists of Pods with `-o wide`.
  const last = least.findLastIndex((_width, at) => rows.slice(1).some((row) => row[at].trim() !== "<none>"));
  const cell = (text: string, at: number) =>
    element("td", { style: `min-width: ${least[at] + 0.1}ch`, class: last > 0 && at > last ? "is-empty" : "" }, text);
  // `guide.css` chooses the font size from the number of characters that a row needs.
  const style = `--k8slab-characters: ${characters()}`;
  return element("table", { style }, ...rows.map((row) => element("tr", {}, ...row.map(cell))));
}

function draw(lines: string[]): HTMLElement {
  const pre = element("pre", { class: "k8slab-wide", tabindex: "0" });
  for (let at = 0; at < lines.length; ) {
    const rows = tableAt(lines, at);
    const own = lines.slice(at, at + (rows.length || 1));
    if (rows.length && own.some(isWide)) pre.append(drawTable(rows));
    else if (rows.length) pre.append(`${own.join("\n")}\n`);
    else pre.append(element("span", { style: `--k8slab-indent: ${own[0].search(/\S|$/) + 4}ch` }, own[0]), "\n");
    at += own.length;
  }
  return pre;
}

class WideOutput extends RenderedText {
  private isDrawn = false;

  override async render(model: IRenderMime.IMimeModel): Promise<void> {
    const text = String(model.data[this.mimeType]);
    const lines = text.length > MAX_LENGTH || text.includes("\x1b") ? [] : text.replace(/\n$/, "").split("\n");
    if (this.isDrawn) this.node.replaceChildren();
    this.isDrawn = lines.some(isWide);
    if (this.isDrawn) this.node.replaceChildren(draw(lines));
    else await super.render(model);
  }
}

export const wideOutputs = (panel: NotebookPanel): IRenderMime.IRendererFactory => ({
  safe: true,
  mimeTypes: ["application/vnd.jupyter.stdout"],
  createRenderer: (options) => new (courseMetadata(panel).lesson ? WideOutput : RenderedText)(options),
});
