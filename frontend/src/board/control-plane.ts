// The control plane as a diagram: the API server with etcd, and its clients.
// The board shows it whenever no node's card has the components.

import { el } from "../../../k8slab/widgets/static/elements.js";
import { _ } from "../i18n";
import type { Overview } from "./overview";

/** Return the parts of which no replica runs, and the one that causes an outage. */
function stoppedParts({ components, outage }: Overview): string[] {
  const running = new Set(components.filter(({ trouble }) => !trouble).map(({ part }) => part));
  const stopped = components.map(({ part }) => part).filter((part) => part !== "kubelet" && !running.has(part));
  return [...new Set(outage ? [...stopped, outage.part] : stopped)];
}

export class ControlPlane {
  readonly element: HTMLElement = el("div", { class: "k8slab-control-plane", "aria-hidden": "true", hidden: true });
  private shown: string | undefined;

  show(overview: Overview): void {
    const stopped = stoppedParts(overview);
    const state = `${stopped}|${overview.outage?.part}`;
    if (state === this.shown) return;
    this.shown = state;
    const box = (part: string, title: string, note = "") => {
      const isStopped = stopped.includes(part);
      const classes = `k8slab-part is-${part} ${isStopped ? "is-stopped" : ""}`;
      const status = part === "etcd" && overview.outage?.part === part ? _("no quorum") : _("not running");
      return el("div", { class: classes }, el("b", {}, title), el("span", {}, isStopped ? status : note));
    };
    const clients = [
      box("you", _("You"), "kubectl"),
      box("controllers", _("Controllers")),
      box("scheduler", _("Scheduler")),
      box("kubelet", "kubelet", _("on each node")),
    ];
    this.element.replaceChildren(
      ...clients,
      ...clients.map(() => el("div", { class: "k8slab-wire" })),
      box("api", _("API server")),
      box("etcd", "etcd"),
    );
  }
}
