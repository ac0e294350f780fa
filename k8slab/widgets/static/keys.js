// What keys do in the live view. JupyterLab's own shortcuts must not take them: "d d" would delete the cell.

import { isInputMethodKey } from "../../../frontend/src/terminal/input-method";
import { MODES } from "./controls.js";
import { passOn } from "./host.js";
import { CORDONED, POWERED_OFF } from "./replica.js";

export function press(view, event) {
  if (passOn(event, view.root)) return;
  if (event.key !== "Tab") event.stopPropagation();
  if (event.ctrlKey || event.metaKey || event.altKey) return;
  if (event.key === "Escape" && !isInputMethodKey(event)) {
    view.escape();
    return;
  }
  // A workload's button is a part of the picture, so it keeps only the keys that press it.
  const passes = event.target.matches("[data-key] > button") && event.key !== "Enter" && event.key !== " ";
  if (!passes && event.target.matches("select, input, button, summary")) return;
  const inside = [view.board.mirror, view.stage, view.interactive].some((part) => part.element.contains(event.target) && part.key(event.key));
  const run = inside ? () => {} : keysOf(view)[event.key];
  if (!run) return;
  event.preventDefault();
  run();
}

function keysOf(view) {
  const { session, replay } = view;
  const { timeline, replica } = session;
  const thing = view.board.mirror.thing() || view.board.selection();
  const node = thing && thing.kind === "node" ? replica.nodes[thing.slot] : null;
  const select = () => thing && session.select(view.board.targetOf(thing));
  const modes = Object.fromEntries(MODES.map(([mode], index) => [index + 1, () => view.save("mode", mode)]));
  const onNode = (verb) => () => node && view.act(typeof verb === "function" ? verb(node) : verb, node.name);
  return {
    ...modes, "/": () => view.toolbar.focusSearch(), Enter: select, " ": select, p: () => view.togglePlay(),
    s: () => timeline.live && session.intend("step", "", { duration: 1 }),
    "[": () => replay.scrub(timeline.cursor - 1), "]": () => replay.scrub(timeline.cursor + 1), l: () => replay.scrub(Infinity),
    f: onNode((each) => (each.flags & POWERED_OFF ? "recover" : "fail")), c: onNode((each) => (each.flags & CORDONED ? "uncordon" : "cordon")),
    d: onNode("drain"), "?": () => view.toggleHelp(),
    Delete: () => thing && thing.kind === "pod" && view.act("delete", replica.target(thing.slot)),
  };
}
