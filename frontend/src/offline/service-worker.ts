// The part of the site's service worker that serves the offline copy. A scope has only one service worker, so
// `lite/offline.py` puts this code before JupyterLite's, which handles the kernel's requests for files and input.
//
// A page is pinned to the release from which it was opened, and its workers inherit the pin. Pins are stored,
// because browsers stop an idle service worker.

import { publishedUrl } from "../dot-files";
import { BYPASS, type Manifest, type Pin, Store } from "./store";

// TypeScript's definitions for service workers conflict with those for the DOM, which the other modules need.
interface FetchEvent extends Event {
  request: Request;
  clientId: string;
  resultingClientId?: string;
  respondWith(response: Promise<Response>): void;
  waitUntil(work: Promise<unknown>): void;
}
declare const self: {
  registration: ServiceWorkerRegistration;
  clients: { get(id: string): Promise<object | undefined> };
  addEventListener(type: "fetch", listener: (event: FetchEvent) => void): void;
};

/** A page in the back/forward cache is no client, but can return. So a pin outlives its client by this long. */
const PIN_MILLISECONDS = 3_600_000;

const store = new Store(self.registration.scope);
const manifests = new Map<string, Manifest | undefined>();
const pins = new Map<string, string | undefined>();

async function manifestOf(release: string | undefined): Promise<Manifest | undefined> {
  if (!release) return undefined;
  if (!manifests.get(release)) manifests.set(release, await store.read(`releases/${release}`));
  return manifests.get(release);
}

async function pinnedRelease(client: string): Promise<string | undefined> {
  if (!pins.has(client)) pins.set(client, (await store.read<Pin>(`pins/${client}`))?.release);
  return pins.get(client);
}

async function pin(client: string, release: string): Promise<void> {
  pins.set(client, release);
  // With full storage the page still opens, and its pin lasts as long as this worker.
  await store.write(`pins/${client}`, { release, time: Date.now() } satisfies Pin).catch(console.warn);
}

async function expirePins(): Promise<void> {
  for (const client of await store.list("pins")) {
    const found = await store.read<Pin>(`pins/${client}`);
    if (!found || Date.now() - found.time < PIN_MILLISECONDS) continue;
    if (!(await self.clients.get(client))) await store.delete(`pins/${client}`);
  }
}

function pathOf({ url }: Request): string {
  const path = decodeURIComponent(new URL(url).pathname.slice(new URL(store.site).pathname.length));
  return path.replace(/(^|\/)$/, "$1index.html");
}

async function storedFile({ files }: Manifest, path: string): Promise<Response | undefined> {
  const file = files[path];
  return file && caches.match(store.key(path, file.sha256), { cacheName: store.name });
}

/** Return the response from the client's release, or undefined if the server must answer. */
async function fromRelease(event: FetchEvent): Promise<Response | undefined> {
  const isPage = event.request.mode === "navigate";
  const manifest = await manifestOf(await (isPage ? store.current() : pinnedRelease(event.clientId)));
  if (!manifest) return undefined;
  const path = pathOf(event.request);
  // Other pages can be published below the site's folder. But a page of the site gets no file of another release.
  if (!Object.hasOwn(manifest.files, path)) return isPage ? undefined : new Response(null, { status: 404 });
  const response = await storedFile(manifest, path);
  if (response && event.resultingClientId) await pin(event.resultingClientId, manifest.release);
  if (isPage) event.waitUntil(expirePins());
  // Pages request these files to look for a new release. The header tells them that their own release is outdated.
  if (response && /\.ipynb$|^jupyter-lite\.json$/.test(path) && manifest.release !== (await store.current()))
    return new Response(response.body, { headers: [...response.headers, ["K8slab-Outdated", "true"]] });
  return response;
}

/** Return a file for a page that was opened before the download, unless its URL names another version. */
async function fallBack(request: Request): Promise<Response | undefined> {
  const [manifest, path] = [await manifestOf(await store.current()), pathOf(request)];
  if (!manifest) return undefined;
  const version = path.startsWith("static/") && new URL(request.url).searchParams.get("v");
  if (version && version !== manifest.version && !manifest.files[path]?.sha256.startsWith(version)) return undefined;
  return storedFile(manifest, path);
}

async function respond(event: FetchEvent): Promise<Response> {
  // The site also works where the browser refuses access to Cache Storage.
  const stored = await fromRelease(event).catch(() => undefined);
  try {
    return stored ?? (await fetch(event.request));
  } catch {
    return (await fallBack(event.request)) ?? Response.error();
  }
}

/** Redirect a failed request for a dot file. Images and the open pages of earlier releases ask by that name. */
async function respondOrRedirect(event: FetchEvent): Promise<Response> {
  const [response, url] = [await respond(event), publishedUrl(event.request.url, store.site)];
  return response.ok || url === event.request.url ? response : Response.redirect(url);
}

self.addEventListener("fetch", (event) => {
  const { method, url, headers } = event.request;
  if (method !== "GET" || !url.startsWith(store.site) || url.endsWith("/api/service-worker-heartbeat")) return;
  event.stopImmediatePropagation();
  if (!headers.has(BYPASS)) event.respondWith(respondOrRedirect(event));
});
