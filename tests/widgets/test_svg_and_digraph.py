"""The image and the graph of each mode of the live view."""

from xml.etree import ElementTree

import pytest

pytest.importorskip("anywidget", reason="the live view needs the extra 'widgets'")

from k8slab import Lab
from k8slab.widgets.options import MODES
from k8slab.widgets.player import player_of

COMMANDS = (
    "create deployment web --image=nginx:1.29",
    "expose deployment web --port=80",
    "run client --image=busybox:1.37 -- sh -c 'while sleep 0.5; do wget -qO- http://web; done'",
    "create role reader --verb=get --resource=pods",
    "create rolebinding reader --role=reader --user=jane",
)
#: For each mode, a text in its image, and an edge of its graph.
EXPECTED = {
    "board": ("worker-1", "node/worker-1", "runs", "pod/default/client"),
    "traffic": ("Service, port 80, 1/1 ready", "label/pod/default/client", "calls", "service/default/web"),
    "owners": ("ReplicaSet, 1/1 ready", "service/default/web", "selects", "pod/default/{web}"),
    "control-plane": ("kube-scheduler", "component/kube-apiserver", "talks", "component/etcd"),
    "map": ("Deployment", "service/default/web", "selects", "pod/default/{web}"),
    "pod": ("Lifecycle", "pod/default/client", "contains", "container/client"),
    "access": ("deployments.apps", "user/jane", "may", "pods"),
    "reachability": ("svc/web:80", "pod/default/client", "reaches", "service/default/web:80"),
    "request-path": ("Authorization", "etcd", "precedes", "watchers"),
    "etcd": ("is the leader", "deployment-controller", "writes", "/registry/deployments/default/web"),
    "chart": ("web desired", "Desired and ready replicas", "plots", "Desired and ready replicas/web ready"),
}


@pytest.fixture(scope="module")
def lab():
    lab = Lab(workers=1)
    player_of(lab)._start = lambda: None
    lab.run("5s")
    for command in COMMANDS:
        lab.kubectl(command, echo=False)
    lab.run("20s")
    return lab


def texts(svg):
    return ["".join(one.itertext()) for one in ElementTree.fromstring(svg).findall(".//{*}text")]


@pytest.mark.parametrize("mode", MODES)
def test_each_mode_has_its_own_image_and_graph_at_the_time_shown(lab, mode):
    text, source, relation, target = EXPECTED[mode]
    view = lab.view(mode=mode, selected="pod/client")
    target = target.format(web=lab.list("pods", selector="app=web")[0].metadata.name)
    assert any(text in one for one in texts(view.svg)) and "var(" not in view.svg
    assert view.digraph.edges[source, target]["relation"] == relation
    view.time = "2s"
    assert texts(view.svg) and (mode == "control-plane" or not view.digraph.has_edge(source, target))


def test_the_graph_has_no_edge_for_what_is_forbidden(lab):
    assert list(lab.access("jane").digraph.edges(data="verbs")) == [("user/jane", "pods", ["get"])]


def test_graph_keeps_its_type(lab):
    assert [node.name for node in lab.view(mode="owners").graph.nodes] == ["control-plane-1", "worker-1"]
    assert lab.access("jane").graph["get", "pods"] is True
    assert lab.picture().svg == lab.view().svg
