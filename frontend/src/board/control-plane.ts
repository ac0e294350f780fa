// The control plane as a diagram: the API server with etcd, its clients, and the request that is on its way.
// The board shows it for a step, and whenever no node's card has the components.

import { el } from "../../../k8slab/widgets/static/elements.js";
import { _ } from "../i18n";
import type { Overview } from "./overview";

type Client = "you" | "client" | "controllers" | "scheduler" | "kubelet" | "agent";
type Part = Client | "api" | "etcd";

export interface Scene {
  kind: "action" | "refusal" | "wait";
  /** The component that acts, waits or sends the refused request. A fault has none, and repeated rounds have several. */
  part: Part | "several" | "";
  /** Which controller, client or agent on the nodes, such as kube-proxy, or the nodes of the kubelets. */
  name: string;
  /** Whether it sends a request to the API server, and whether that is denied. */
  isRequest: boolean;
  isDenied: boolean;
  /** Whether the step waits for this component because it is not running. */
  isStopped: boolean;
}

const IDLE: Scene = { kind: "action", part: "", name: "", isRequest: false, isDenied: false, isStopped: false };

/** Return the parts of which no replica runs, and the one that causes an outage. */
function stoppedParts({ components, outage }: Overview): string[] {
  const running = new Set(components.filter(({ trouble }) => !trouble).map(({ part }) => part));
  const stopped = components.map(({ part }) => part).filter((part) => part !== "kubelet" && !running.has(part));
  return [...new Set(outage ? [...stopped, outage.part] : stopped)];
}

export class ControlPlane {
  readonly element: HTMLElement = el("div", { class: "k8slab-control-plane", "aria-hidden": "true", hidden: true });
  private shown: { scene?: Scene; stopped?: string } = {};

  /** Draw a scene. The elements of another scene are new, so that the request's animation starts again. */
  show(overview: Overview, scene = IDLE): void {
    const { kind, part, name, isRequest, isDenied } = scene;
    const stopped = [...stoppedParts(overview), scene.isStopped ? part : ""];
    if (scene === this.shown.scene && String(stopped) === this.shown.stopped) return;
    this.shown = { scene, stopped: String(stopped) };
    const box = (own: Part, title: string, note: string, state: string) => {
      const isStopped = stopped.includes(own);
      const classes = `k8slab-part is-${own} ${state} ${isStopped ? "is-stopped" : ""}`;
      const status = own === "etcd" && overview.outage?.part === own ? _("no quorum") : _("not running");
      return el("div", { class: classes }, el("b", {}, title), el("span", {}, isStopped ? status : note));
    };
    const clients: [Client, string, string][] = [
      part === "client" ? [part, _("A client"), ""] : ["you", _("You"), "kubectl"],
      ["controllers", _("Controllers"), ""],
      ["scheduler", _("Scheduler"), ""],
      part === "agent" ? [part, name, _("on each node")] : ["kubelet", "kubelet", _("on each node")],
    ];
    const active = kind === "wait" ? "is-waiting" : "is-acting";
    const server = isDenied ? "is-refusing" : part === "api" ? active : isRequest ? "is-reached" : "";
    this.element.replaceChildren(
      ...clients.map(([own, title, note]) =>
        own === part ? box(own, title, (own !== "agent" && name) || note, active) : box(own, title, note, ""),
      ),
      ...clients.map(([own]) => el("div", { class: `k8slab-wire ${own === part && isRequest ? server : ""}` })),
      box("api", _("API server"), isDenied ? _("refuses") : "", server),
      box("etcd", "etcd", "", part === "etcd" ? active : isRequest && !isDenied ? "is-reached" : ""),
    );
  }
}
