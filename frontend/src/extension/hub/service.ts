// Requests to the hub's service, which the learner's server forwards (`k8slab/classroom/hub/server_extension.py`).

import { PageConfig, URLExt } from "@jupyterlab/coreutils";
import { ServerConnection } from "@jupyterlab/services";
import { _ } from "../../i18n";

// `k8slab/base/hub_client/protocol.py` describes the fields of the next seven types.
export interface Receipt {
  login: string;
  name?: string;
  version: number;
  time: string;
  sha256: string;
}

export interface Deadline {
  due: string | null;
  isLate: boolean;
  penalty: number;
  keptVersion: number;
}

export interface AssignedExercise {
  exercise: string;
  counted: { version: number; time: string; isLate: boolean; member: string } | null;
  newest: number;
}

export interface PublishedMark {
  score: number | null;
  maxScore: number | null;
  url: string;
  isOutdated: boolean;
}

export interface ExamState {
  opens: string | null;
  isOpen: boolean;
  needsCode: boolean;
}

export interface QuizState {
  phase: "upcoming" | "open" | "running" | "over" | "published";
  opens: string;
  minutes: number;
  url: string;
}

export interface Assigned {
  name: string;
  title: string;
  due: string | null;
  isExtended: boolean;
  dailyPenalty: number;
  maxPenalty: number;
  exercises: AssignedExercise[];
  mark: PublishedMark | null;
  exam: ExamState | null;
  quiz: QuizState | null;
}

export interface Refusal {
  status: number;
  reason: string;
  maxMebibytes: number;
}

interface Answers {
  home: { assignments: Assigned[]; isLive: boolean; classPage: string };
  files: { source?: string; problem?: string };
  [path: `deadlines/${string}`]: Deadline;
  [path: `submissions/${string}`]: Receipt | Refusal;
  [path: `exams/${string}`]: { problem: string };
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
