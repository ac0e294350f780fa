// The shortcuts that move the focus to the task, the terminal and the board.

import { sentences } from "../../announce";
import { _ } from "../../i18n";

export type Area = "task" | "terminal" | "board";

/** JupyterLab has the digits with Alt, browsers have Alt+Shift with letters, and VoiceOver has Ctrl+Alt. */
const DIGITS: Record<Area, number> = { task: 1, terminal: 2, board: 3 };

/** The event that asks a notebook's panel to move the focus. A layout that does so cancels it. */
export const GO_TO = "k8slab-go-to";

/** Return the area that a key asks for. The key's position counts, because Shift changes a digit's character. */
export function areaOf({ code, ctrlKey, shiftKey, altKey, metaKey }: KeyboardEvent): Area | undefined {
  if (!ctrlKey || !shiftKey || altKey || metaKey) return undefined;
  return (Object.keys(DIGITS) as Area[]).find((area) => code === `Digit${DIGITS[area]}`);
}

/** Return the sentence that names an area's shortcut. */
export function shortcutHint(area: Area): string {
  const keys = `Ctrl+Shift+${DIGITS[area]}`;
  if (area === "task") return _("Go to the task: {keys}", { keys });
  return area === "terminal" ? _("Go to the terminal: {keys}", { keys }) : _("Go to the board: {keys}", { keys });
}

export const allShortcutHints = (): string => sentences(...(Object.keys(DIGITS) as Area[]).map(shortcutHint));

/** Name an area's shortcut in an element's tooltip, and for screen readers. */
export function showShortcut(node: HTMLElement, area: Area): void {
  node.setAttribute("aria-keyshortcuts", `Control+Shift+${DIGITS[area]}`);
  node.title = shortcutHint(area);
}

/** Let a layout answer the shortcuts before the dock does. `go` returns whether it has moved the focus. */
export function onShortcut(panel: HTMLElement, go: (area: Area) => boolean): void {
  panel.addEventListener(GO_TO, (event) => {
    if (!event.defaultPrevented && go((event as CustomEvent<Area>).detail)) event.preventDefault();
  });
}
