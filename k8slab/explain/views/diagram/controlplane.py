"""The control plane diagram: every component is a client of the API server, and only the API server uses etcd."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from typing import Any

from k8slab.base.i18n import N_, _
from k8slab.engine.cluster.faults.wording import button_title
from k8slab.explain.views.diagram.model import BAD, PLAIN, Box, Card, Diagram, Link, in_order
from k8slab.explain.views.state import NODE_READY, is_ready, node_state, roles

YOU, API_SERVER, ETCD = "you", "component/kube-apiserver", "component/etcd"
MANAGER = "component/kube-controller-manager"
PROXY = "daemonset/kube-system/kube-proxy"
#: The prefixes of the etcd keys that kube-proxy watches.
PROXY_WATCHES = ("/registry/services/specs/", "/registry/endpointslices/")
#: At most this many kubelets are drawn. Those of nodes that are not ready come first.
MAX_KUBELETS = 8

#: Each component's default note and its description.
_COMPONENTS = {
    "kube-apiserver": (N_("port 6443"), N_("Validates every request, stores objects in etcd, and notifies watchers.")),
    "etcd": (N_("port 2379"), N_("Stores the cluster's state. Only the API server connects to it.")),
    "kube-scheduler": (N_("port 10259"), N_("Assigns each new Pod to a node.")),
    "kube-controller-manager": (
        N_("port 10257"),
        N_("Runs the controllers, which reconcile actual with desired state."),
    ),
}
_ADD_ONS = ("metrics-server", "cloud-controller-manager", "csi-drivers")
_ADD_ON = (N_("add-on"), N_("Uses the API server like any other client."))
#: The caption and description of a learner's component, by the prefix of its name.
_OWN = {
    "controller": (N_("your controller"), N_("Runs your Python code, which watches and changes objects.")),
    "scheduler": (N_("your scheduler"), N_("Runs your Python code, which assigns Pods to nodes.")),
}
_KUBELET = N_("Starts and probes the containers on its node, and reports their status.")
_STOPPED = N_("not running")


def control_plane_diagram(snapshot: Any, components: Collection[str], stopped: Collection[str]) -> Diagram:
    """Return the control plane diagram of ``components``, with those in ``stopped`` shown as down."""

    def component(name: str) -> Box:
        usual, about = map(_, _described(name))
        note, title = _note(name, usual, snapshot, components, stopped), name.rpartition("/")[2]
        return Box(f"component/{name}", title, note, f"{title}\n{note}\n{about}", BAD if note == _(_STOPPED) else PLAIN)

    nodes = snapshot.list("nodes")
    clients = [
        Box(YOU, _("You"), "kubectl", _("You\nEvery kubectl command sends requests to the API server.")),
        *map(component, own_components(components).values()),
        *(component(name) for name in ("kube-scheduler", "kube-controller-manager", *_ADD_ONS) if name in components),
        *_kube_proxy(snapshot, len(nodes)),
        *_kubelets(nodes, stopped),
    ]
    cards = [Card([box], (0,)) for box in clients]
    cards += [Card([component("kube-apiserver")], (1,), tall=True), Card([component("etcd")], (2,))]
    links = [*(Link(box.name, API_SERVER, "talks") for box in clients), Link(API_SERVER, ETCD, "talks")]
    hidden = len(nodes) - MAX_KUBELETS
    return Diagram(
        _("Control plane"), cards, links, _("Kubelets not shown: {hidden}.").format(hidden=hidden) if hidden > 0 else ""
    )


def own_components(components: Collection[str]) -> dict[str, str]:
    """Return the component names of the learner's controllers and schedulers, by the actor of their writes."""
    return {name.partition("/")[2]: name for name in components if name.partition("/")[0] in _OWN}


def _described(name: str) -> tuple[str, str]:
    return _COMPONENTS.get(name) or _OWN.get(name.partition("/")[0], _ADD_ON)


def _note(title: str, usual: str, snapshot: Any, components: Collection[str], stopped: Collection[str]) -> str:
    """Return the status caption of a control plane component in the diagram.

    For a replicated component, it names the leader or counts the running replicas.
    """
    replicas = [each for each in components if each == title or ("/" not in title and each.startswith(f"{title}-"))]
    running = [each for each in replicas or [title] if each not in stopped]
    if not running:
        return _(_STOPPED)
    if len(replicas) < 2:
        return usual
    lease = snapshot.get("leases", "kube-system", title)
    if lease is None or lease.spec is None or not lease.spec.holderIdentity:
        return _("{n} of {total} running").format(n=len(running), total=len(replicas))
    return _("leader on {n}").format(n=lease.spec.holderIdentity.partition("_")[0])


def about_part(selected: str, name: str, down: bool, log: Sequence[str] = (), has_cells: bool = True) -> dict[str, Any]:
    """Return the details that the inspector panel shows for a selected cluster component.

    The format is that of `views.object.object_card`. ``log`` has the last lines of a learner's controller.
    """
    about = _KUBELET if selected.startswith("kubelet/") else _described(name)[1]
    verb = "start" if down else "crash"
    call = f'lab.faults.{verb}("{name}")' if has_cells else ""
    return {
        "title": name,
        "kind": _("Component"),
        "state": 0,
        "rows": [
            [_("Status"), _(_STOPPED) if down else _("running")],
            [_("What it does"), _(about)],
            *([_("Log") if index == 0 else "", line] for index, line in enumerate(log)),
        ],
        "conditions": [],
        "events": [],
        "actions": [[verb, button_title(verb), call, not down]],
    }


def running_proxies(snapshot: Any) -> int:
    """Return the number of kube-proxy Pods that are ready."""
    pods = snapshot.list("pods", "kube-system")
    return sum((pod.metadata.labels or {}).get("k8s-app") == "kube-proxy" and is_ready(pod) for pod in pods)


def _kube_proxy(snapshot: Any, nodes: int) -> list[Box]:
    """Return one box for all kube-proxy Pods, or none if the cluster was set up without them."""
    if not any(snapshot.get(resource, "kube-system", "kube-proxy") for resource in ("daemonsets", "serviceaccounts")):
        return []
    running = running_proxies(snapshot)
    note = _("{n} of {total} running").format(n=running, total=nodes) if running else _(_STOPPED)
    about = _("Runs on every node. Watches Services and EndpointSlices, and writes the node's forwarding rules.")
    return [Box(PROXY, "kube-proxy", note, f"kube-proxy\n{note}\n{about}", BAD if running < nodes else PLAIN)]


def _kubelets(nodes: Any, stopped: Collection[str]) -> list[Box]:
    ordered = sorted(
        in_order(nodes), key=lambda node: (node_state(node)[0] == NODE_READY, "control-plane" not in roles(node))
    )
    boxes = []
    for node in in_order(ordered[:MAX_KUBELETS]):
        host = node.metadata.name
        name = f"kubelet/{host}"
        trouble = _(_STOPPED) if name in stopped else "" if node_state(node)[0] == NODE_READY else "NotReady"
        about = "\n".join((_("kubelet on {host}").format(host=host), trouble or _("port 10250"), _(_KUBELET)))
        boxes.append(Box(name, "kubelet", f"{host}, {trouble}" if trouble else host, about, BAD if trouble else PLAIN))
    return boxes
