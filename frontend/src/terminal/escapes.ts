// Filters for terminal output and input. Logs and object names are untrusted.

// biome-ignore-start lint/suspicious/noControlCharactersInRegex: these patterns match terminal control characters

/** Colours, cursor movement, erasing, the alternate screen and cursor visibility. */
const ALLOWED = /^\x1b\[(?:(?:\d{0,4};){0,16}\d{0,4}[A-HJKdfm]|\?(?:1049|25)[hl])$/;
const CONTROL = /\x1b\[[0-?]*[ -/]*[@-~]|[\x00-\x07\x0b\x0c\x0e-\x1f\x7f-\x9f]/g;
/** One key: an escape sequence, Alt with a character, or a character. */
const KEY = /\x1b\[[0-?]*[ -/]*[@-~]|\x1bO[A-Z]|\x1b[^\x1b]|[\s\S]/gu;
const CONTROL_KEY = /^[\x00-\x1f\x7f-\x9f]/;

// biome-ignore-end lint/suspicious/noControlCharactersInRegex: end of the patterns

/** Remove every control sequence that could set a title, make a link, reach the clipboard or type a reply. */
export function safeOutput(text: string): string {
  return text.replace(CONTROL, (found) => (ALLOWED.test(found) ? found : ""));
}

/** Remove all control sequences and line ends, for text that goes into the line being edited. */
export function plainText(text: string): string {
  return text.replace(CONTROL, "").replace(/[\b\r\n]/g, "");
}

/** Split what the keyboard sent into keys. */
export function splitKeys(data: string): string[] {
  return data.match(KEY) ?? [];
}

export function isControlKey(key: string): boolean {
  return CONTROL_KEY.test(key);
}
