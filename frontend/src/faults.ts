// The labels of faults, from `k8slab/engine/cluster/faults/fault_table.py`. `wording.py` there fills them in the same way.

import { _ } from "./i18n";

/** The English label of each fault, by its verb. The bundler inserts them. */
declare const FAULT_LABELS: Record<string, string>;
const LABELS = FAULT_LABELS;

const PLACEHOLDER = /\{\w+\}/;
/** Chinese has spaces around a name, but none between its own words. */
const SPACE_IN_CHINESE = /(?<=[\u4e00-\u9fff]) (?=[\u4e00-\u9fff])/g;

const capitalized = (text: string) => text.charAt(0).toUpperCase() + text.slice(1);

/** Return the title of a fault with one target, such as "Power off worker-1". */
export function faultTitle(verb: string, target: string): string {
  return capitalized(_(LABELS[verb])).replace(PLACEHOLDER, () => target);
}

/** Return the title of a fault with one target, for a button that is beside that target: "Power off". */
export function buttonTitle(verb: string): string {
  const words = _(LABELS[verb]).replace(PLACEHOLDER, "").trim().split(/ +/);
  return capitalized(words.join(" ").replace(SPACE_IN_CHINESE, ""));
}
