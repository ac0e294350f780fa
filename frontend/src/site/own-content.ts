// An author's own scenario or saved lab in an embedded cluster. Its Python side is `k8slab/notebook/sandbox/embedding.py`.

import type { Kernel } from "./kernel";

/** The largest scenario or manifest, and the largest saved lab, which is the sandbox's limit. */
const MEGABYTES = { text: 1, lab: 50 };

async function request(url: URL): Promise<Response> {
  if (!/^https?:$/.test(url.protocol)) throw new Error(`${url} is not a web address. Name a file next to your page.`);
  const response = await fetch(url).catch(() => {
    const advice =
      url.origin === origin
        ? "Check the connection, and reload the page."
        : "Put the file on this page's host, or let its host send the header Access-Control-Allow-Origin.";
    throw new Error(`${url} could not be loaded. ${advice}`);
  });
  if (response.ok) return response;
  throw new Error(`${url} could not be loaded (HTTP ${response.status}). Check its name, and publish it at that URL.`);
}

/** Download a file, and stop as soon as it exceeds a size. Throws an error that says what to do. */
async function download(url: URL, megabytes: number): Promise<Blob> {
  const reader = (await request(url)).body?.getReader();
  const parts: Uint8Array<ArrayBuffer>[] = [];
  for (let size = 0; reader; ) {
    const { value } = await reader.read().catch(() => {
      throw new Error(`The download of ${url} was interrupted. Reload the page.`);
    });
    if (!value) break;
    parts.push(value);
    size += value.length;
    if (size <= megabytes * 1e6) continue;
    void reader.cancel();
    throw new Error(`${url} is larger than ${megabytes} MB. Use a smaller file.`);
  }
  const file = new Blob(parts);
  // Some hosts answer for a missing file with a page, and Git hosts show a file inside one.
  if (/^\s*<(!doctype html|html)/i.test(await file.slice(0, 200).text()))
    throw new Error(`${url} is a web page. Publish the file itself at that URL, or use its raw URL.`);
  return file;
}

/** Download a file as Base64, so that Python detects its encoding as it does for a file on disk. */
async function read(url: URL, megabytes: number): Promise<string> {
  const [file, reader] = [await download(url, megabytes), new FileReader()];
  await new Promise((onloadend) => Object.assign(reader, { onloadend }).readAsDataURL(file));
  return String(reader.result).split(",")[1] ?? "";
}

/** Open the saved lab at a URL that is relative to the page. Returns the model ID of its board. */
export async function openSavedLab(kernel: Kernel, name: string, theme: string): Promise<string> {
  return kernel.call("show_saved_lab", name, await read(new URL(name, document.baseURI), MEGABYTES.lab), theme);
}

/** Open the scenario at a URL that is relative to the page. Returns the model ID of its slides. */
export async function openScenario(kernel: Kernel, name: string, theme: string): Promise<string> {
  const url = new URL(name, document.baseURI);
  const scenario = await read(url, MEGABYTES.text);
  const files: Record<string, string> = {};
  for (const path of await kernel.call<string[]>("scenario_files", name, scenario)) {
    const encoded = path.split("/").map(encodeURIComponent).join("/");
    files[path] = await read(new URL(encoded, url), MEGABYTES.text);
  }
  return kernel.call("play_file", name, scenario, files, theme);
}
