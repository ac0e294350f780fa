// The sentences that the guided view shows in place of the lines that only the lab understands.

import { callSentence, ringSentence, type Sentences, sentence } from "../../call-sentences";
import { _, N_ } from "../../i18n";
import { BLANK } from "./blank";

/** A line's sentence. The part of the line between `from` and `to` stays text, which the learner can edit. */
export interface Label {
  text: string;
  /** A command that follows the sentence. */
  command?: string;
  kept?: { from: number; to: number; after: string };
}

/** What the lesson's variables hold, other than `lab`. */
export type Variables = Map<string, "fork" | "twin" | "ring">;

const LINES: Sentences = [
  [/^%%node (?<node>[\w.-]+)$/, N_("On the node {node}:")],
  [/^(%traffic|display\(load\))$/, N_("Show the traffic")],
  [/^\w+ = lab\.now( - 1)?$/, N_("Mark this time")],
  [/^\w+ = lab\.now - (?<count>\d\d+)$/, N_("Mark the time {count} seconds ago")],
  [/^(?<name>\w+) = lab\.etcd\.revision$/, N_("Save the current revision as “{name}”")],
  [/^\w+ = lab\.etcd\.ring\((?<count>\d+)\)$/, N_("Create a Raft model with {count} members")],
  [/^lab = Lab\.from_cluster\(\w+\)$/, N_("Switch to a twin that is made from the dump")],
  [/^\w+ = Lab\.from_cluster\(\w+\)$/, N_("Make a twin from the dump")],
  [/^(?<name>\w+) = "(?<pattern>___|\d+s=[^"]*)"$/, N_("Traffic pattern “{name}”: {pattern}")],
  [/^lab = (Lab|lesson\.lab)\(.*\)$/, N_("Start with a new cluster")],
  [/^lab = lab\.fork\(at=.*\)$/, N_("Go back to an earlier time")],
  [/^\w+ = lab\.fork\(\)$/, N_("Fork the cluster")],
  [/^\w+ = lab\.fork\(at=\w+\)$/, N_("Fork the cluster at the marked time")],
  [/^load\.stop\(\)$/, N_("Stop sending, and show the result")],
  [/^\w+ = lab\.list\("pods", .*\)\[0\]\.status\.podIP$/, N_("Remember the IP address of one Pod")],
  [
    /^lab\.fail_node\(lab\.list\("pods", selector="app=(?<name>[\w-]+)"\)\[0\]\.spec\.nodeName\)$/,
    N_("Power off the node on which {name} runs"),
  ],
  [/^\w+ = lab\.get\("(?<target>[^"]+)"\)\.spec\.clusterIP$/, N_("Remember the cluster IP of {target}")],
  [/^\w+ = lab\.get\("(?<target>[^"]+)"\)\.status\.podIP$/, N_("Remember the IP address of {target}")],
  [/^\w+ = lab\.get\("(?<target>[^"]+)"\)\.spec\.nodeName$/, N_("Remember the node of {target}")],
];

/** The last line of a sweep with two parameters. */
const TWO_PARAMETERS = /^""", (\w+)=\[([^\]]*)\], (?!measure)(\w+)=\[([^\]]*)\].*\)$/;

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

/** Return the variables that these sources assign. */
export function variablesIn(sources: string): Variables {
  const variables: Variables = new Map();
  const assignments = /^(?!lab )(\w+) = (?:(lab\.fork)|(Lab\.from_cluster)|lab\.etcd\.ring)\(/gm;
  for (const [, name, isFork, isTwin] of sources.matchAll(assignments))
    variables.set(name, isFork ? "fork" : isTwin ? "twin" : "ring");
  return variables;
}

/** Return a challenge's line with a blank for its fault's target. The cell itself has a wrong one, so that it runs. */
export const withOpenTarget = (line: string) => line.replace(/^(lab\.faults\.\w+)\("[^"]*"\)$/, `$1("${BLANK}")`);

/** Return the label of a call of a lab's method. `place` names the lab, if it is not the lesson's own. */
function callLabel(call: string, place: string): Label | undefined {
  const [, node, script] = /^node\("([\w.-]+)"\)\.sh\("([^"\\]*)"\)$/.exec(call) ?? [];
  const kubectl = place && /^kubectl\("([^"\\]*)"\)$/.exec(call)?.[1];
  if (kubectl) return { text: place, command: `kubectl ${kubectl}` };
  const text = node ? _("On the node {node}:", { node }) : callSentence(call);
  return text ? { text: `${place} ${text}`.trimStart(), command: script } : undefined;
}

/** Return the label of a line, all of which is replaced. */
function wholeLabel(line: string, variables: Variables): Label | undefined {
  const code = line.replace(/ {2}#.*/, "");
  const text = sentence(LINES, code);
  if (text) return { text };
  const dump = /^\w*dump = lab\.kubectl\("([^"\\]*)", echo=False\)$/.exec(code)?.[1];
  if (dump) return { text: _("Take a dump:"), command: `kubectl ${dump}` };
  const [, name, values, otherName, otherValues] = TWO_PARAMETERS.exec(code) ?? [];
  const valuesOf = (name: string, list: string) =>
    [_("Values of {name}:", { name }), list.replaceAll('"', "")].join(" ");
  if (name) return { text: `${valuesOf(name, values)} · ${valuesOf(otherName, otherValues)}` };
  const [, receiver, call = ""] = /^(?:load = (?=\w+\.traffic\())?(\w+)\.(.*)/.exec(code) ?? [];
  const kind = variables.get(receiver);
  if (kind === "fork") return callLabel(call, _("On the fork:"));
  if (kind === "twin") return callLabel(call, _("On the twin:"));
  const steps = kind === "ring" && ringSentence(call);
  if (steps) return { text: steps };
  return receiver === "lab" ? callLabel(call, "") : undefined;
}

/** Return the label of a line that fills in the blank of `template`. What the learner has written stays text. */
function filledIn(line: string, template: string, variables: Variables): Label | undefined {
  const [start, end, ...more] = template.split(BLANK);
  if (end === undefined || more.length || !line.startsWith(start) || !line.slice(start.length).endsWith(end))
    return undefined;
  const [text, after] = wholeLabel(template, variables)?.text.split(BLANK) ?? [];
  if (after === undefined) return undefined;
  return { text: text.trimEnd(), kept: { from: start.length, to: line.length - end.length, after } };
}

/** Return the label of a line, or undefined if it is shown as code. `given` has the lines that the cell came with. */
export function labelOf(line: string, given: string[], variables: Variables): Label | undefined {
  const withValue = field(line);
  if (withValue)
    return given.some((one) => one.startsWith(line.slice(0, withValue.kept?.from))) ? withValue : undefined;
  if (!line.includes(BLANK) && given.some((one) => one.startsWith(line))) {
    const label = wholeLabel(line, variables);
    if (label) return label;
  }
  return given.map((template) => filledIn(line, template, variables)).find(Boolean);
}
