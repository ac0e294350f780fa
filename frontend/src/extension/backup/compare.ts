// Comparison of a file with the version that the course handed out, and with another copy of it.

import { JSONExt } from "@lumino/coreutils";
import { decode, type Files, RELEASED } from "./files";

interface Cell {
  cell_type: string;
  source: string | string[];
  outputs?: unknown[];
  metadata?: { trusted?: boolean };
}

interface Notebook {
  cells: Cell[];
  metadata?: { k8slab?: { version?: string } };
}

/** How much work a file holds. A notebook that was only run has outputs and answers, but unchanged cells. */
export enum Work {
  None,
  Run,
  Edited,
}

/** Return the notebook in a file, or undefined if it is not a valid one. */
export function parseNotebook(path: string, data: Uint8Array): Notebook | undefined {
  const found = path.endsWith(".ipynb") ? decode(data) : undefined;
  const isCell = (cell?: Cell) => typeof cell?.cell_type === "string" && cell.source !== undefined;
  const isValid = found?.nbformat === 4 && Array.isArray(found.cells) && found.cells.every(isCell);
  return isValid ? (found as unknown as Notebook) : undefined;
}

async function sha256(data: Uint8Array | string): Promise<string> {
  const bytes = typeof data === "string" ? new TextEncoder().encode(data) : data;
  const digest = await crypto.subtle.digest("SHA-256", bytes as BufferSource);
  return Array.from(new Uint8Array(digest), (byte) => byte.toString(16).padStart(2, "0")).join("");
}

/** Write a string as Python's `json.dumps` does. */
const pythonJson = (text: string) =>
  JSON.stringify(text).replace(/[^ -~]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`);

/** Return the fingerprints in all `released.json` files, by the path in the course folder. */
export function fingerprints(files: Files): Map<string, unknown> {
  const records = [...files].filter(([path]) => RELEASED.test(path));
  return new Map(
    records.flatMap(([path, { data }]) =>
      Object.entries(decode(data) ?? {}).map(([name, value]) => [path.replace(RELEASED, "$1") + name, value] as const),
    ),
  );
}

/** Tell how much work a file holds. `released` are its `fingerprint`s from `k8slab/course/publishing/folder.py`. */
export async function workIn(path: string, data: Uint8Array, released: unknown[]): Promise<Work> {
  const notebook = parseNotebook(path, data);
  if (!notebook) {
    const withoutReturns = data.filter((byte, at) => byte !== 13 || data[at + 1] !== 10);
    return released.includes(await sha256(withoutReturns)) ? Work.None : Work.Edited;
  }
  const cells = notebook.cells.map((cell) => [cell.cell_type, [cell.source].flat().join("")]);
  const fingerprint = await sha256(`[${cells.map((cell) => `[${cell.map(pythonJson).join(", ")}]`).join(", ")}]`);
  // The site may hold a notebook of an earlier release, which only its own version identifies (`lite/course.py`).
  const version = (await sha256(cells.flat().join("\0"))).slice(0, 16);
  if (!released.includes(fingerprint) && version !== notebook.metadata?.k8slab?.version) return Work.Edited;
  // The start page's output is generated from the progress.
  const hasOutputs = !/(^|\/)start\.ipynb$/.test(path) && notebook.cells.some((cell) => cell.outputs?.length);
  return hasOutputs ? Work.Run : Work.None;
}

/** Return a notebook's content without what depends on where it was saved: split lines, trust and version. */
function content({ cells, metadata }: Notebook) {
  const isLines = (value: unknown) => Array.isArray(value) && value.every((line) => typeof line === "string");
  const text = JSON.stringify([cells, { ...metadata?.k8slab, version: undefined }], (key, value) =>
    key === "trusted" ? undefined : isLines(value) ? value.join("") : value,
  );
  return JSON.parse(text);
}

export function isSame(path: string, one: Uint8Array, other: Uint8Array): boolean {
  const [first, second] = [parseNotebook(path, one), parseNotebook(path, other)];
  if (first && second) return JSONExt.deepEqual(content(first), content(second));
  return one.length === other.length && one.every((byte, at) => byte === other[at]);
}
