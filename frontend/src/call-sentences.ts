// What the calls of a lab do, as the sentences that lessons show in place of Python.

import { faultTitle } from "./faults";
import { _, N_, ngettext } from "./i18n";

/** Patterns, whose groups fill the placeholders of their sentences. */
export type Sentences = [RegExp, string][];

const CALLS: Sentences = [
  [/^run\("(?<duration>[^"]+)"\)$/, N_("Wait {duration}")],
  [/^browser\("(?<target>[^"]+)"\)$/, N_("Open {target} in the browser")],
  [/^packet\("(?<source>[^"]+)", "(?<target>[^"]+)"\)$/, N_("Trace a request from {source} to {target}")],
  [/^packet\("(?<source>[^"]+)", \w+_ip\)$/, N_("Trace a request from {source} to the remembered address")],
  [
    /^traffic\("(?<target>[^"]+)", (source="[^"]+", )?rps=(?<rate>\d+), duration="(?<duration>\d+[smh])"\)$/,
    N_("Send {rate} requests per second to {target} for {duration}"),
  ],
  [/^traffic\("(?<target>[^"]+)", rps=(?<rate>\d+)\)$/, N_("Start sending {rate} requests per second to {target}")],
  [/^diagnose\(\)$/, N_("Diagnose the cluster")],
  [/^diagnose\("(?<target>[^"]+)"\)$/, N_("Diagnose {target}")],
  [/^diff\(\w+\)$/, N_("List the changes since the marked time")],
  [/^compare\(\w+\)$/, N_("Compare the cluster with the fork")],
  [/^recovery\("(?<target>[^"]+)"\)$/, N_("Draw the ready replicas of {target}")],
  [/^why\("(?<target>[^"]+)"\)$/, N_("Show what led to {target}")],
  [/^explain\("(?<target>[^"]+)"\)$/, N_("Show how the scheduler placed {target}")],
  [/^install\("(?<name>[\w-]+)"(, echo=False)?\)$/, N_("Install {name}")],
  [/^sweep\("""$/, N_("Run this script on a fork for each value:")],
];

/** The faults that lessons show as sentences. The others stay code, because learners go on to write such calls. */
const FAULT_CALL = /^(?:faults\.)?(?<verb>fail_node|recover_node|(?<=faults\.)stop)\("(?<target>[\w.-]+)"\)$/;

const UNITS: Record<string, (count: number) => string> = {
  s: (count) => ngettext("{n} second", "{n} seconds", count),
  m: (count) => ngettext("{n} minute", "{n} minutes", count),
  h: (count) => ngettext("{n} hour", "{n} hours", count),
};

/** Return a duration such as 5m30s in words. One with a fraction or another unit stays as it is. */
function durationName(duration: string): string {
  if (!/^(\d+[smh])+$/.test(duration)) return duration;
  return [...duration.matchAll(/(\d+)(.)/g)].map(([, count, unit]) => UNITS[unit](Number(count))).join(" ");
}

export function sentence(table: Sentences, code: string): string | undefined {
  for (const [pattern, text] of table) {
    const found = pattern.exec(code);
    if (found) return _(text, { ...found.groups, duration: durationName(found.groups?.duration ?? "") });
  }
  return undefined;
}

/** Return the sentence of a call such as `run("10s")`, if it has one. */
export function callSentence(call: string): string | undefined {
  const fault = FAULT_CALL.exec(call)?.groups;
  return fault ? faultTitle(fault.verb, fault.target) : sentence(CALLS, call);
}
