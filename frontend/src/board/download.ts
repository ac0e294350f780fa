// Downloads of files that the kernel makes on request, such as the map's picture.

import type { AnyModel } from "@anywidget/types";

/** Let the browser save a text as a file. */
export function download(name: string, text: string, type = "application/octet-stream"): void {
  const href = URL.createObjectURL(new Blob([text], { type }));
  Object.assign(document.createElement("a"), { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}

/** Return a function that sends the kernel the message `kind`, and saves the text in the `field` of its answer. */
export function downloader(
  model: AnyModel,
  signal: AbortSignal,
  { kind, field, name, type }: Record<"kind" | "field" | "name" | "type", string>,
): () => void {
  let hasAsked = false;
  // Every view of the model gets the answer, and only the one that asked saves it.
  const receive = (message: Record<string, string>) => {
    if (message.k !== kind || !hasAsked) return;
    hasAsked = false;
    download(name, message[field], type);
  };
  model.on("msg:custom", receive);
  signal.addEventListener("abort", () => model.off("msg:custom", receive));
  return () => {
    hasAsked = true;
    model.send({ k: kind });
  };
}
