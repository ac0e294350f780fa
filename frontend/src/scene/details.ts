// The details of a walkthrough's step: Kubernetes' own message, the deciding fields, and the objects' full names.

import { el } from "../../../k8slab/widgets/static/elements.js";
import { _ } from "../i18n";

export interface Details {
  message: string;
  /** The object, path and value of each field or flag that decided. */
  fields: [string, string, string][];
  /** The objects as `kind/name`. */
  names: string[];
  /** How many fields and names the lists leave out. */
  moreFields: number;
  moreNames: number;
}

const NONE: Details = { message: "", fields: [], names: [], moreFields: 0, moreNames: 0 };

/** Return a label and a value for each part that a step has. */
export function detailRows({ message, fields, names, moreFields, moreNames } = NONE): HTMLElement[] {
  const rows: HTMLElement[] = [];
  const add = (label: string, more: number, ...value: (HTMLElement | string)[]) =>
    rows.push(el("span", {}, label), el("div", {}, ...value, more ? el("div", {}, _("{n} more", { n: more })) : null));
  const lines = fields.map(([object, path, value]) => el("div", {}, `${object} ${path}: `, el("b", {}, value)));
  if (lines.length) add(_("Decided by"), moreFields, ...lines);
  if (message) add(_("Message"), 0, message);
  if (names.length) add(_("Objects"), moreNames, ...copyable(names.join(" ")));
  return rows.length ? rows : [el("span", {}, _("This step has no further details."))];
}

/** Return a button that copies a text, and the text. */
export function copyable(text: string): (HTMLElement | string)[] {
  const shown: HTMLElement = el("span", {}, text);
  const copy: HTMLElement = el(
    "button",
    { type: "button", class: "k8slab-copy-names", "aria-live": "polite" },
    _("Copy"),
  );
  copy.addEventListener("click", () => {
    // The Clipboard API is missing on pages without HTTPS. If this command fails too, the text stays selected.
    getSelection()?.selectAllChildren(shown);
    if (document.execCommand("copy")) copy.textContent = _("Copied");
  });
  return [copy, " ", shown];
}
