// The control plane above the board: the API server with etcd, its clients, and the request that is on its way.

import { el } from "../../../k8slab/widgets/static/elements.js";
import { _ } from "../i18n";
import type { Mark } from "./timeline-slider";

type Client = "you" | "controllers" | "scheduler" | "kubelet";
type Part = Client | "api" | "etcd";

export interface Scene {
  kind: "action" | "refusal" | "wait";
  /** The component that acts, waits or sends the refused request. A fault has none. */
  part: Part | "";
  /** Which controller, or the nodes of the kubelets. */
  name: string;
  /** Whether it sends a request to the API server, and whether that is denied. */
  isRequest: boolean;
  isDenied: boolean;
  stopped: Part[];
}

export class ControlPlane {
  readonly element: HTMLElement = el("div", { class: "k8slab-control-plane", "aria-hidden": "true" });

  /** Draw a scene. Its elements are new, so that the request's animation starts again. */
  show({ kind, part, name, isRequest, isDenied, stopped }: Scene): void {
    const box = (own: Part, title: string, note: string, state: string) => {
      const isStopped = stopped.includes(own);
      const classes = `k8slab-part is-${own} ${state} ${isStopped ? "is-stopped" : ""}`;
      const status = own === "etcd" ? _("no quorum") : _("not running");
      return el("div", { class: classes }, el("b", {}, title), el("span", {}, isStopped ? status : note));
    };
    const clients: [Client, string, string][] = [
      ["you", _("You"), "kubectl"],
      ["controllers", _("Controllers"), ""],
      ["scheduler", _("Scheduler"), ""],
      ["kubelet", "kubelet", _("on each node")],
    ];
    const active = kind === "wait" ? "is-waiting" : "is-acting";
    const server = isDenied ? "is-refusing" : part === "api" ? active : isRequest ? "is-reached" : "";
    this.element.replaceChildren(
      ...clients.map(([own, title, note]) =>
        own === part ? box(own, title, name || note, active) : box(own, title, note, ""),
      ),
      ...clients.map(([own]) => el("div", { class: `k8slab-wire ${own === part && isRequest ? server : ""}` })),
      box("api", _("API server"), isDenied ? _("refuses") : "", server),
      box("etcd", "etcd", "", part === "etcd" ? active : isRequest && !isDenied ? "is-reached" : ""),
    );
  }
}

/** Return why the cluster accepts no writes at a lab time, or "" if it does. */
export function outageAt(marks: Mark[], time: number): string {
  const last = marks.findLast(([at, kind]) => at <= time && (kind === "outage" || kind === "recovery"));
  return last?.[1] === "outage" ? last[2] : "";
}
