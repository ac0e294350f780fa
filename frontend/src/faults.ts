// The labels of faults, from `k8slab/engine/cluster/faults/fault_table.py`. `wording.py` there fills them in the same way.

import { _ } from "./i18n";

/** The English label of each fault, by its verb. The bundler inserts them. */
declare const FAULT_LABELS: Record<string, string>;
const LABELS = FAULT_LABELS;

const PLACEHOLDERS = /\{\w+\}/g;
/** Chinese has spaces around a name, but none between its own words. */
const SPACE_IN_CHINESE = /(?<=[\u4e00-\u9fff]) (?=[\u4e00-\u9fff])/g;

const capitalized = (text: string) => text.charAt(0).toUpperCase() + text.slice(1);

/** Return the title of a fault, such as "Power off worker-1". The targets are in the order of the English label. */
export function faultTitle(verb: string, ...targets: string[]): string {
  const names: string[] = LABELS[verb].match(PLACEHOLDERS) ?? [];
  return capitalized(_(LABELS[verb])).replace(PLACEHOLDERS, (name) => targets[names.indexOf(name)] ?? name);
}

/** Return the title of a fault with one target, for a button that is beside that target: "Power off". */
export function buttonTitle(verb: string): string {
  const words = _(LABELS[verb]).replace(PLACEHOLDERS, "").trim().split(/ +/);
  return capitalized(words.join(" ").replace(SPACE_IN_CHINESE, ""));
}
