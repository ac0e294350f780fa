// The plan of an import. It never discards work: of two different versions of a file, both are kept.

import { PathExt } from "@jupyterlab/coreutils";
import type { Contents } from "@jupyterlab/services";
import { _ } from "../../i18n";
import { FORMAT, FORMAT_KEY } from "../../record-format";
import { fingerprints, isSame, parseNotebook, Work, workIn } from "./compare";
import {
  type CourseFolder,
  encode,
  type Files,
  RECORD_FILES,
  RELEASED,
  Refusal,
  type StoredFile,
  validEntries,
} from "./files";

export interface Write {
  path: string;
  data: Uint8Array;
  /** The content that this write replaces. */
  old?: Uint8Array;
}

/** Windows and macOS treat names as equal if they differ only in case or in Unicode form. */
const folded = (path: string) => path.normalize().toLowerCase();

export class ImportPlan {
  readonly writes: Write[] = [];
  /** The files that get the zip's version. */
  readonly imported: string[] = [];
  /** The copies that hold the other version of a file. */
  readonly copies: string[] = [];
  newChecks = 0;
  newRecords = 0;
  private readonly planned: Files = new Map();

  constructor(
    private readonly folder: CourseFolder,
    private readonly listing: Contents.IModel[],
  ) {}

  /** Plan the import of these files, without writing anything. Throws a Refusal. */
  async add(files: Files): Promise<void> {
    const records: Files = new Map();
    for (const model of this.listing) {
      if (RELEASED.test(model.path)) records.set(model.path, await this.folder.read(model));
    }
    const [ours, theirs] = [fingerprints(records), fingerprints(files)];
    for (const [path, file] of files) {
      if (RECORD_FILES.includes(path)) await this.addRecords(path, file);
      else if (!RELEASED.test(path)) await this.addFile(path, file, [ours.get(path), theirs.get(path)]);
    }
  }

  /** Return the file that is at a path now, or will be there after the writes that are planned so far. */
  private async find(path: string): Promise<(StoredFile & { path: string }) | undefined> {
    const match = <Item>(items: Item[], name: (item: Item) => string) =>
      items.find((item) => name(item) === path) ?? items.find((item) => folded(name(item)) === folded(path));
    const planned = match([...this.planned], ([name]) => name);
    if (planned) return { ...planned[1], path: planned[0] };
    const model = match(this.listing, (each) => each.path);
    if (model?.type === "directory") {
      throw new Refusal(_("{path} is a file in the zip, but a folder here. Rename that folder.", { path }));
    }
    return model && { ...(await this.folder.read(model)), path: model.path };
  }

  private write(path: string, file: StoredFile, old?: StoredFile): void {
    this.writes.push({ path, data: file.data, old: old?.data });
    this.planned.set(path, file);
  }

  /** Merge the passed checks, or the records, of which the newer one wins. A damaged file is kept as a copy. */
  private async addRecords(path: string, file: StoredFile): Promise<void> {
    const local = await this.find(path);
    const [ours, theirs] = [validEntries(path, local?.data), validEntries(path, file.data)];
    if (ours.isNewer || theirs.isNewer) {
      throw new Refusal(
        _(
          "The progress here or in the zip was written by a newer version of k8slab. Upgrade k8slab, and import again.",
        ),
      );
    }
    // A kernel restores only a damaged file from its backup, and this import replaces that file.
    const backup = ours.isDamaged ? validEntries(path, await this.folder.readBackup(path)).entries : [];
    const merged = new Map([...backup, ...ours.entries]);
    const before = this.newChecks + this.newRecords;
    const time = (record?: { at?: unknown }) => String(record?.at ?? "");
    for (const [name, value] of theirs.entries) {
      const old = merged.get(name);
      if (Array.isArray(value)) {
        const known = new Set((old as unknown[] | undefined)?.map(String));
        const together = new Set([...known, ...value.map(String)]);
        this.newChecks += together.size - known.size;
        merged.set(name, [...together].sort());
      } else if (!old || time(value) > time(old)) {
        this.newRecords++;
        merged.set(name, value);
      }
    }
    if (this.newChecks + this.newRecords === before) return;
    if (local && ours.isDamaged) await this.addCopy(path, "damaged", local);
    this.write(path, { ...file, data: encode({ [FORMAT_KEY]: FORMAT, ...Object.fromEntries(merged) }) }, local);
  }

  private async addFile(name: string, found: StoredFile, released: unknown[]): Promise<void> {
    const notebook = parseNotebook(name, found.data);
    // A damaged notebook is kept as text, so that it replaces nothing and can still be read.
    const path = notebook || !name.endsWith(".ipynb") ? name : `${name}.txt`;
    // Jupyter runs the scripts in the outputs of trusted cells, and a zip can come from anyone.
    for (const cell of notebook?.cells ?? []) delete cell.metadata?.trusted;
    const file = notebook ? { ...found, data: encode(notebook) } : found;
    const work = await workIn(path, file.data, released);
    if (work === Work.None) return;
    const local = await this.find(path);
    if (local && isSame(path, local.data, file.data)) return;
    const localWork = local ? await workIn(path, local.data, released) : Work.None;
    if (local && (localWork === work ? local.modified >= file.modified : localWork > work)) {
      return this.addCopy(path, "from-zip", file);
    }
    if (local && localWork !== Work.None) await this.addCopy(path, "before-import", local);
    this.write(local?.path ?? path, file, local);
    this.imported.push(path);
  }

  /** Plan `NAME.LABEL.ipynb`, or `NAME.LABEL2.ipynb` and so on, unless one of them has this content already. */
  private async addCopy(path: string, label: string, file: StoredFile): Promise<void> {
    const suffix = PathExt.extname(path);
    for (let number = 1; ; number++) {
      const name = `${path.slice(0, path.length - suffix.length)}.${label}${number > 1 ? number : ""}${suffix}`;
      const taken = await this.find(name);
      if (taken && isSame(name, taken.data, file.data)) return;
      if (taken) continue;
      this.write(name, file);
      this.copies.push(name);
      return;
    }
  }
}
