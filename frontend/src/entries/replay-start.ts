// The only script that a replay's page holds as text. It unpacks the front end, and runs it.

import { unpack } from "../replay/unpack";

async function start(): Promise<void> {
  // A notebook hides its saved replay while the live view is shown, so a hidden frame does no work.
  while (!innerWidth) await new Promise((resolve) => addEventListener("resize", resolve, { once: true }));
  const { script, css } = await unpack<{ script: string; css: string }>("front-end");
  document.head.append(
    Object.assign(document.createElement("style"), { textContent: css }),
    Object.assign(document.createElement("script"), { type: "module", textContent: script }),
  );
}

function explain(): void {
  const main = document.querySelector("main");
  if (main && !main.querySelector("canvas")) main.textContent = main.dataset.unsupported ?? "";
}

addEventListener("error", explain);
addEventListener("unhandledrejection", explain);
start();
