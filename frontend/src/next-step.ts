// The rule for Continue, which the home page and the browser site's first page share.

/** A record of `.k8slab/records.json`. `k8slab/course/records/results.py` and `practice_history.py` describe the fields. */
export type Entry = Record<string, unknown>;
export type Records = Record<string, Entry | undefined>;

export interface Candidate {
  /** The current name of a lesson or exercise, followed by its former names. */
  names: string[];
  passed: number;
  total: number;
}

/** Return the records whose keys begin with `KIND/`, with the rest of the key, newest first. */
export function recordsOf(records: Records, kind: string): [string, Entry][] {
  return Object.entries(records)
    .flatMap(([key, entry]): [string, Entry][] =>
      entry && key.startsWith(`${kind}/`) ? [[key.slice(kind.length + 1), entry]] : [],
    )
    .sort(([, one], [, other]) => String(other.at).localeCompare(String(one.at)));
}

/** Return the first unfinished step from the one that the learner worked on last, or else the first that was skipped. */
export function nextStep<Step extends Candidate>(steps: Step[], records: Records): Step | undefined {
  const [latest] = [...recordsOf(records, "result"), ...recordsOf(records, "check")]
    .sort(([, one], [, other]) => String(other.at).localeCompare(String(one.at)))
    .map(([key]) => steps.findIndex(({ names }) => names.includes(key.split("/")[0])))
    .filter((index) => index >= 0);
  const isOpen = (step: Step) => step.passed < step.total;
  // A step without checks can never be finished, so it counts only until the learner has gone further.
  const furthest = steps.map(({ passed }) => passed > 0).lastIndexOf(true);
  const ahead = steps.find((step, at) => at >= (latest ?? 0) && (isOpen(step) || (!step.total && at > furthest)));
  return ahead ?? steps.find(isOpen);
}
