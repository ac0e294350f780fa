// Translation of the front end's messages. `k8slab translations update` extracts them into frontend.po.

/** A catalogue, as `Catalogue.for_script` in `k8slab/base/i18n/catalogues.py` writes it. */
export interface Translation {
  language: string;
  /** The number of the plural form for each count from 0 to 199. */
  plurals: string;
  messages: Record<string, string | undefined>;
}

type Values = Record<string, unknown>;

/** The kernel declares it at the top of a widget's bundle, and the site in its first page, except for English. */
declare const TRANSLATION: Translation | undefined;

const CONTEXT = "\x04";

let current = typeof TRANSLATION === "undefined" ? undefined : TRANSLATION;

/** Set the catalogue of the JupyterLab extension, which has no kernel to declare one. */
export function setTranslation(translation: Translation): void {
  current = translation;
}

/** Return the code of the current language, such as "en" or "zh". */
export function language(): string {
  return current?.language ?? "en";
}

function lookUp(key: string): string | undefined {
  return current && Object.hasOwn(current.messages, key) ? current.messages[key] : undefined;
}

function fill(text: string, values: Values = {}): string {
  return text.replace(/\{(\w+)\}/g, (all, name) => (Object.hasOwn(values, name) ? String(values[name]) : all));
}

/** Translate a message, and fill its placeholders: `_("Install {name}", { name })`. */
export function _(message: string, values?: Values): string {
  return fill(lookUp(message) ?? message, values);
}

/** Translate a message that depends on a count, which fills `{n}`: `ngettext("{n} Pod", "{n} Pods", count)`. */
export function ngettext(singular: string, plural: string, n: number, values?: Values): string {
  const form = current?.plurals[n < 200 ? n : 100 + (n % 100)] ?? current?.plurals[2];
  return fill(lookUp(`${singular}${CONTEXT}${form}`) ?? (n === 1 ? singular : plural), { n, ...values });
}

/** Translate a message whose English words have several meanings: `pgettext("verb", "Order")`. */
export function pgettext(context: string, message: string, values?: Values): string {
  return fill(lookUp(`${context}${CONTEXT}${message}`) ?? message, values);
}

/** Mark a message in a constant for extraction, and leave it English. Pass it to `_` when it is shown. */
export function N_(message: string): string {
  return message;
}
