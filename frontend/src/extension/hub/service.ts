// Requests to the hub's service, which the learner's server forwards (`k8slab/hub/server_extension.py`).

import { PageConfig, URLExt } from "@jupyterlab/coreutils";
import { ServerConnection } from "@jupyterlab/services";
import { _ } from "../../i18n";

/** A learner's newest version for an exercise. The feedback's version is 0 if it is unknown. */
export interface Work {
  exercise: string;
  version: number;
  time: string;
  feedback?: { url: string; version: number };
}

interface Answers {
  home: { work: Work[]; isLive: boolean; classPage: string };
  live: { isLive: boolean };
  steps: object;
}

/** Tell whether this page belongs to a JupyterHub that has k8slab's service. */
export const isOnHub = () => PageConfig.getOption("k8slabHub") === "true";

/** Return the text that tells learners what the live view sends. */
export const liveNotice = () =>
  _(
    "Lessons send your current step and your predictions to the hub. Your instructor sees counts for the class, without names.",
  );

/** Send a request, with a body as a POST. Returns null if the service does not answer. */
export async function request<Path extends keyof Answers>(path: Path, body?: object): Promise<Answers[Path] | null> {
  const settings = ServerConnection.makeSettings();
  const url = URLExt.join(settings.baseUrl, "k8slab/hub", path);
  try {
    const init = body ? { method: "POST", body: JSON.stringify(body) } : {};
    const response = await ServerConnection.makeRequest(url, init, settings);
    return response.ok ? await response.json() : null;
  } catch {
    return null;
  }
}
