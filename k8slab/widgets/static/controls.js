// The parts around the board: legend, help.

import { blockSymbol } from "../../../frontend/src/board/block-shapes";
import { UsageLegend } from "../../../frontend/src/board/usage";
import { _ } from "../../../frontend/src/i18n";
import { blockColour } from "./blocks.js";
import { button, el, stateIcon } from "./elements.js";
import { READY } from "./replica.js";

export const MODES = [
  ["board", _("Board"), _("Nodes and their Pods")],
  ["traffic", _("Traffic"), _("Requests between Pods, and probes")],
  ["owners", _("Owners"), _("Which object owns or selects which")],
  ["control-plane", _("Control plane"), _("Which component writes what, and which ones are notified")],
  ["map", _("Map"), _("Objects and the references between them")],
  ["pod", _("Inside a Pod"), _("The containers of one Pod over time")],
  ["access", _("Access"), _("Which subject may do what (RBAC)")],
  ["reachability", _("Reachability"), _("Which workload can reach which")],
  ["request-path", _("Request path"), _("One request on its way through the API server")],
  ["etcd", "etcd", _("The members of etcd, and the latest writes")],
  ["chart", _("Chart"), _("Replicas, requests and more over time")],
];

// How many Pods are in each state.
export class Legend {
  // `show(node)` brings a node that is not Ready into sight; each click the next one.
  constructor(show) {
    this.items = new Map();
    this.troubled = [];
    this.nodes = el("button", { type: "button", class: "k8slab-nodes", onclick: () => {
      this.troubled.push(this.troubled.shift());
      show(this.troubled[this.troubled.length - 1]);
    } });
    this.usage = new UsageLegend();
    this.element = el("div", { class: "k8slab-legend" }, this.nodes, ...this.usage.elements);
  }

  update(replica) {
    this.usage.update(replica);
    const nodes = replica.list();
    const troubled = nodes.filter((node) => node.state !== READY);
    if (troubled.length !== this.troubled.length || troubled.some((node) => !this.troubled.includes(node))) this.troubled = troubled;
    this.nodes.textContent = _("{ready} of {total} nodes Ready", { ready: nodes.length - troubled.length, total: nodes.length });
    this.nodes.classList.toggle("is-bad", troubled.length > 0);
    this.nodes.disabled = !troubled.length;
    this.nodes.title = troubled.length ? _("Show the next node that is not Ready") : "";
    LOOK.states.forEach((state, code) => {
      const number = replica.counts[code];
      let item = this.items.get(code);
      if (!item && (number > 0 || state.name === "Running")) {
        item = el("span", { class: "k8slab-state" }, stateIcon(code), blockSymbol(state.name, blockColour(state)), el("b", {}), state.name);
        item.style.order = String(code);
        this.items.set(code, item);
        this.element.appendChild(item);
      }
      if (item) {
        item.querySelector("b").textContent = String(number);
        if (state.name === "Failing" && number) item.lastChild.data = sharedReason(replica, code) || _("failing to start");
        item.hidden = number === 0 && state.name !== "Running";
      }
    });
  }

  static summary(replica) {
    const nodes = replica.list();
    const bad = nodes.filter((node) => node.state !== READY).map((node) => `${node.name} NotReady`);
    const states = LOOK.states
      .map((state, code) => (replica.counts[code] ? `${replica.counts[code]} ${state.name}` : ""))
      .filter(Boolean);
    if (replica.overloaded.size) states.push(_("{n} overloaded", { n: replica.overloaded.size }));
    return [...(bad.length > 3 ? [_("{n} nodes NotReady", { n: bad.length })] : bad), states.length ? _("Pods: {states}", { states: states.join(", ") }) : _("no Pods")].join("; ");
  }
}

// The state Failing covers CrashLoopBackOff, ImagePullBackOff and other errors, so the legend names the Pods' own status.
function sharedReason(replica, code) {
  const reasons = new Set();
  for (let slot = replica.state.indexOf(code); slot >= 0 && reasons.size < 2; slot = replica.state.indexOf(code, slot + 1)) {
    if (!replica.theirs[slot]) reasons.add(replica.reasonOf(slot));
  }
  return reasons.size === 1 ? [...reasons][0] : "";
}

const KEYS = [
  [_("1 to 9"), _("choose a view, in the order of the menu")], ["/", _("find a Pod or node")], ["Tab", _("move the focus to the picture")], [_("Arrows"), _("move between nodes and Pods")], ["Enter", _("select and show details")], ["Esc", _("deselect")],
  ["p", _("play or pause")], ["s", _("step one second")], [_("[ and ]"), _("go back or forward in time")], ["l", _("return to the present")],
  ["f", _("power the node off or on")], ["c", _("cordon or uncordon the node")], ["d", _("drain the node")], ["Delete", _("delete the Pod")], ["r, l", _("in Traffic: fail the readiness or liveness probe")], ["?", _("show this list")],
];

export function helpDialog(close) {
  const list = el("dl", {});
  for (const [key, text] of KEYS) list.append(el("dt", {}, el("kbd", {}, key)), el("dd", {}, text));
  const done = button(_("Close"), _("Close (Esc)"), close);
  return el("div", { class: "k8slab-help", role: "dialog", "aria-label": _("Keyboard shortcuts"), hidden: true }, el("h4", {}, _("Keyboard shortcuts")), list, done);
}
