// Which language a code cell is written in. The kernel decides what runs (`k8slab/kernel/cells.py`); this decides
// only how the cell looks, and so it must also recognise a manifest that is still being typed.

export type Language = "python" | "yaml" | "shell";

const YAML_MAGIC = /^%%(apply|manifest|kubectl|answer)\b|^%%writefile\b.*\.ya?ml\s*$/;
const SHELL_MAGIC = /^%%(node|terminal|recorded)\b/;
const KEY = /^["']?[A-Za-z]\w*["']?[ \t]*:/;
/** `kind: str = "x"` is Python. */
const MANIFEST_KEY = /^["']?(apiVersion|kind)["']?[ \t]*:[^=\n]*$/m;
/** A cell that holds only comments is YAML if it asks for YAML. */
const ASKS_FOR_YAML = /^#.*\bya?ml\b/im;

/** A line that runs kubectl or helm: a name followed by a word or a flag, which is never valid Python. */
export const KUBECTL_LINE = /^(\s*%|\$ )?(kubectl|helm(?!$)|k(?!$))(?=[ \t]+(?!(in|is|and|or|if|not|for)\b)-{0,2}\w|$)/;

const firstLine = (source: string) => source.split("\n").find((line) => line.trim() && !line.startsWith("#"));

/** Check whether a cell is a Prometheus rule file. */
export const isRuleFile = (source: string) => /^groups:\s*(#.*)?$/.test(firstLine(source) ?? "");

export function languageOf(source: string): Language {
  const first = firstLine(source);
  if (first === undefined) return ASKS_FOR_YAML.test(source) ? "yaml" : "python";
  if (YAML_MAGIC.test(first) || isRuleFile(source)) return "yaml";
  if (SHELL_MAGIC.test(first)) return "shell";
  return first.startsWith("---") || (KEY.test(first) && MANIFEST_KEY.test(source)) ? "yaml" : "python";
}
