// The sentences that the guided view shows in place of the lines that only the lab understands.

import { callSentence, type Sentences, sentence } from "../../call-sentences";
import { _, N_ } from "../../i18n";
import { BLANK } from "./blank";

/** A line's sentence. The part of the line between `from` and `to` stays text, which the learner can edit. */
export interface Label {
  text: string;
  /** A command that follows the sentence. */
  command?: string;
  kept?: { from: number; to: number; after: string };
}

const LINES: Sentences = [
  [/^%%node (?<node>[\w.-]+)$/, N_("On the node {node}:")],
  [/^%traffic$/, N_("Show the traffic")],
  [/^\w+ = lab\.now( - 1)?$/, N_("Mark this time")],
  [/^lab = (Lab|lesson\.lab)\(.*\)$/, N_("Start with a new cluster")],
  [/^lab = lab\.fork\(at=.*\)$/, N_("Go back to an earlier time")],
  [/^\w+ = lab\.fork\(\)$/, N_("Fork the cluster")],
  [/^\w+ = lab\.fork\(at=\w+\)$/, N_("Fork the cluster at the marked time")],
  [
    /^load = lab\.traffic\("(?<target>[^"]+)", rps=(?<rate>\d+)\)$/,
    N_("Start sending {rate} requests per second to {target}"),
  ],
  [/^load\.stop\(\)$/, N_("Stop sending, and show the result")],
  [/^\w+ = lab\.list\("pods", .*\)\[0\]\.status\.podIP$/, N_("Remember the IP address of one Pod")],
  [
    /^lab\.fail_node\(lab\.list\("pods", selector="app=(?<name>[\w-]+)"\)\[0\]\.spec\.nodeName\)$/,
    N_("Power off the node on which {name} runs"),
  ],
  [/^\w+ = lab\.get\("(?<target>[^"]+)"\)\.spec\.clusterIP$/, N_("Remember the cluster IP of {target}")],
];

/** Lines with a `value` that stays text, each with the sentences before and after it. */
const FIELDS: [RegExp, string, string][] = [
  [
    /^\w+ = lab\.fork\(at=\w+ \+ (?<value>[^()]*)\)$/d,
    N_("Fork the cluster as it was"),
    N_("seconds after the marked time"),
  ],
  [/^""", (?<name>\w+)=\[(?<value>[^\]]*)\], [^[]*(measure=\[.*\])?\)$/d, N_("Values of {name}:"), ""],
];

function field(line: string): Label | undefined {
  for (const [pattern, before, after] of FIELDS) {
    const found = pattern.exec(line);
    const [from, to] = found?.indices?.groups?.value ?? [0, 0];
    if (found) return { text: _(before, found.groups), kept: { from, to, after: after && ` ${_(after)}` } };
  }
  return undefined;
}

/** Return the label of a line, or undefined if the line is shown as code. `forks` has the variables that hold forks. */
export function labelOf(line: string, forks: string[]): Label | undefined {
  const withValue = field(line);
  if (withValue || line.includes(BLANK)) return withValue;
  const code = line.replace(/ {2}#.*/, "");
  const [, receiver, call = ""] = /^(\w+)\.(.*)/.exec(code) ?? [];
  const isFork = forks.includes(receiver) && receiver !== "lab";
  const command = isFork && /^kubectl\("([^"\\]*)"\)$/.exec(call)?.[1];
  if (command) return { text: _("On the fork:"), command: `kubectl ${command}` };
  const text = sentence(LINES, code) ?? (isFork || receiver === "lab" ? callSentence(call) : undefined);
  return text ? { text: isFork ? `${_("On the fork:")} ${text}` : text } : undefined;
}
