// The terminal's colours, which follow the page's light or dark theme.

import type { ITheme } from "@xterm/xterm";
import { colour } from "../theme";

const LIGHT = { red: "#b3261e", green: "#00795a", yellow: "#756b00", blue: "#005a8d", magenta: "#a34d7e" };
const DARK = { red: "#ff7b72", green: "#1fc497", yellow: "#f0e442", blue: "#56b4e9", magenta: "#dd93bb" };

const [DARK_SYSTEM, FORCED] = ["(prefers-color-scheme: dark)", "(forced-colors: active)"];

/** Tell whether the page is dark. Forced colours decide first, then JupyterLab, VS Code or marimo, then the system. */
export function isDarkPage(): boolean {
  const { dataset, className } = document.body;
  if (matchMedia(FORCED).matches) return matchMedia(DARK_SYSTEM).matches;
  if (dataset.jpThemeLight) return dataset.jpThemeLight === "false";
  if (className.includes("vscode-")) return !/vscode-(high-contrast-)?light/.test(className);
  if (dataset.theme === "light" || dataset.theme === "dark") return dataset.theme === "dark";
  return matchMedia(DARK_SYSTEM).matches;
}

/** Return the xterm.js theme. Its background and foreground match those in `terminal.css`. */
export function terminalTheme(dark: boolean): ITheme {
  const { red, green, yellow, blue, magenta } = dark ? DARK : LIGHT;
  const cyan = dark ? "#4fd1d9" : "#0b7285";
  const [background, foreground] = [colour(dark ? "panel" : "card", dark), colour("ink", dark)];
  const selectionBackground = `${colour("sky", dark)}66`;
  return {
    ...{ background, foreground, cursor: foreground, cursorAccent: background, selectionBackground },
    ...{ red, green, yellow, blue, magenta, cyan },
    ...{ brightRed: red, brightGreen: green, brightYellow: yellow, brightBlue: blue },
    ...{ brightMagenta: magenta, brightCyan: cyan },
  };
}

/** Call `listener` whenever the theme may have changed, until `signal` aborts. */
export function watchTheme(listener: () => void, signal: AbortSignal): void {
  const observer = new MutationObserver(listener);
  observer.observe(document.body, { attributeFilter: ["data-jp-theme-light", "class"] });
  for (const query of [DARK_SYSTEM, FORCED]) matchMedia(query).addEventListener("change", listener, { signal });
  signal.addEventListener("abort", () => observer.disconnect());
}
