"""NetworkPolicies: who may open a connection to whom."""

import pytest
import yaml

from k8slab import Lab
from k8slab.engine.network.hops import Source
from k8slab.engine.network.plugins import VXLAN
from k8slab.engine.network.policy import EGRESS, INGRESS, Party, verdict
from tests.engine.network.cluster import view

CLUSTER = """
{apiVersion: v1, kind: Namespace, metadata: {name: shop, labels: {team: blue}}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: red, labels: {team: red}}}
---
apiVersion: v1
kind: Pod
metadata: {name: web, namespace: shop, labels: {app: web}}
spec: {containers: [{name: c, image: nginx, ports: [{name: http, containerPort: 80}, {name: dns, containerPort: 53, protocol: UDP}]}]}
status: {podIP: 10.244.1.1, podIPs: [{ip: 10.244.1.1}]}
---
apiVersion: v1
kind: Pod
metadata: {name: client, namespace: shop, labels: {app: client}}
spec: {containers: [{name: c, image: busybox}]}
status: {podIP: 10.244.1.2, podIPs: [{ip: 10.244.1.2}]}
---
apiVersion: v1
kind: Pod
metadata: {name: client, namespace: red, labels: {app: client}}
spec: {containers: [{name: c, image: busybox}]}
status: {podIP: 10.244.2.2, podIPs: [{ip: 10.244.2.2}]}
"""  # noqa: E501
WEB, FRIEND, STRANGER, OUTSIDE = "10.244.1.1", "10.244.1.2", "10.244.2.2", "93.184.215.14"


def allowed(spec, source, destination, port=80, protocol="TCP", direction=INGRESS, namespace="shop"):
    policy = {
        "apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "spec": yaml.safe_load(spec),
        "metadata": {"name": "p", "namespace": namespace},
    }  # fmt: skip
    known = view(CLUSTER, yaml.safe_dump(policy))
    parties = (Party(each, known.pod_at(each)) for each in (source, destination))
    return verdict(known, *parties, port, protocol, direction).allowed


@pytest.mark.parametrize(
    ("spec", "friend", "stranger", "outside"),
    [
        ("{podSelector: {}}", False, False, False),
        ("{podSelector: {}, ingress: []}", False, False, False),
        ("{podSelector: {}, ingress: [{}]}", True, True, True),
        ("{podSelector: {}, ingress: [{from: []}]}", True, True, True),
        ("{podSelector: {matchLabels: {app: db}}}", True, True, True),
        ("{podSelector: {}, policyTypes: [Egress]}", True, True, True),
        ("{podSelector: {}, ingress: [{from: [{podSelector: {}}]}]}", True, False, False),
        ("{podSelector: {}, ingress: [{from: [{podSelector: {matchLabels: {app: client}}}]}]}", True, False, False),
        ("{podSelector: {}, ingress: [{from: [{namespaceSelector: {}}]}]}", True, True, False),
        ("{podSelector: {}, ingress: [{from: [{namespaceSelector: {matchLabels: {team: red}}}]}]}", False, True, False),
        ("{podSelector: {}, ingress: [{from: [{namespaceSelector: {matchLabels: {team: red}}, "
         "podSelector: {matchLabels: {app: web}}}]}]}", False, False, False),
        ("{podSelector: {}, ingress: [{from: [{namespaceSelector: {matchLabels: {team: red}}}, "
         "{podSelector: {matchLabels: {app: client}}}]}]}", True, True, False),
        ("{podSelector: {}, ingress: [{from: [{ipBlock: {cidr: 10.0.0.0/8, except: [10.244.2.0/24]}}]}]}",
         True, False, False),
        ("{podSelector: {}, ingress: [{from: [{ipBlock: {cidr: 0.0.0.0/0}}]}]}", True, True, True),
    ],
)  # fmt: skip
def test_peers(spec, friend, stranger, outside):
    assert [allowed(spec, each, WEB) for each in (FRIEND, STRANGER, OUTSIDE)] == [friend, stranger, outside]


@pytest.mark.parametrize(
    ("ports", "port", "protocol", "expected"),
    [
        ("[]", 81, "TCP", True),
        ("[{port: 80}]", 80, "TCP", True),
        ("[{port: 80}]", 81, "TCP", False),
        ("[{port: 53}]", 53, "UDP", False),  # TCP, unless it says otherwise
        ("[{protocol: UDP}]", 53, "UDP", True),
        ("[{protocol: UDP}]", 80, "TCP", False),
        ("[{port: 8000, endPort: 8010}]", 8010, "TCP", True),
        ("[{port: 8000, endPort: 8010}]", 8011, "TCP", False),
        ("[{port: http}]", 80, "TCP", True),
        ("[{port: http}]", 8080, "TCP", False),
        ("[{port: dns}]", 53, "TCP", False),
        ("[{port: 443}, {port: 80}]", 80, "TCP", True),
    ],
)
def test_ports(ports, port, protocol, expected):
    assert allowed(f"{{podSelector: {{}}, ingress: [{{ports: {ports}}}]}}", FRIEND, WEB, port, protocol) is expected
    spec = f"{{podSelector: {{}}, policyTypes: [Egress], egress: [{{ports: {ports}}}]}}"
    assert allowed(spec, FRIEND, WEB, port, protocol, EGRESS) is expected


def test_egress_governs_those_who_ask():
    spec = "{podSelector: {}, egress: [{to: [{podSelector: {matchLabels: {app: web}}}]}]}"
    assert allowed(spec, FRIEND, WEB, direction=EGRESS)
    assert not allowed(spec, FRIEND, OUTSIDE, 443, direction=EGRESS)
    assert not allowed(spec, FRIEND, WEB)  # its default types are both: nobody may come in
    assert allowed(spec, STRANGER, OUTSIDE, direction=EGRESS)
    assert allowed("{podSelector: {}, policyTypes: [Ingress]}", FRIEND, OUTSIDE, direction=EGRESS)


def test_a_pod_always_reaches_itself():
    assert allowed("{podSelector: {}}", WEB, WEB)


PODS = """
apiVersion: v1
kind: Pod
metadata: {name: web, labels: {app: web}}
spec:
  nodeName: worker-1
  containers: [{name: c, image: nginx, readinessProbe: {httpGet: {port: 80}}}]
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {type: NodePort, selector: {app: web}, ports: [{port: 80}]}
---
apiVersion: v1
kind: Pod
metadata: {name: friend, labels: {role: friend}}
spec: {nodeName: worker-2, containers: [{name: c, image: busybox, command: [sleep, 1d]}]}
---
apiVersion: v1
kind: Pod
metadata: {name: stranger}
spec: {nodeName: worker-1, containers: [{name: c, image: busybox, command: [sleep, 1d]}]}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: friends}
spec:
  podSelector: {matchLabels: {app: web}}
  ingress: [{from: [{podSelector: {matchLabels: {role: friend}}}], ports: [{port: 80}]}]
"""
ALONE = """
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: alone}
spec: {podSelector: {matchLabels: {role: friend}}, policyTypes: [Egress]}
"""


@pytest.fixture(scope="module")
def lab():
    lab = Lab(workers=2)
    lab.apply(PODS)
    assert lab.run_until_ready("2m")
    lab.run("5s")
    return lab


def wget(lab, pod, host="web"):
    return lab.kubectl(["exec", pod, "--", "wget", "-qO-", "-T", "2", host], echo=False)


def test_policies_hold_behind_services_and_drop_silently(lab):
    assert "Welcome to nginx!" in wget(lab, "friend").stdout
    assert "download timed out" in wget(lab, "stranger").stderr
    assert lab.get("pod/web").status.containerStatuses[0].ready  # its kubelet probes it all the same
    assert "Welcome to nginx!" in lab.node("worker-1").sh(f"curl -s -m 2 {lab.get('pod/web').status.podIP}").stdout


def test_a_refused_packet_names_its_policy(lab):
    hops, stranger = [], lab.get("pod/stranger")
    source = Source("worker-1", stranger.status.podIP, stranger)
    lab.cluster.cni.lead(source, lab.get("service/web").spec.clusterIP, 80, turn=1, hops=hops)
    assert hops[-1][:2] == ("node/worker-1", "deny")
    assert hops[-1].detail == (
        "NetworkPolicy default/friends selects Pod default/web and no rule allows ingress from Pod default/stranger "
        "on port 80/TCP"
    )
    assert hops[-1].rule == "NetworkPolicy default/friends"


def test_without_a_plugin_that_enforces_them_policies_do_nothing(lab):
    plugins = [(stack, stack.plugin) for stack in lab.cluster.cni.stacks.values()]
    for stack, _ in plugins:
        stack.plugin = VXLAN
    assert "Welcome to nginx!" in wget(lab, "stranger").stdout
    journey = lab.packet("pod/stranger", "http://web").graph.graph["journey"]
    assert journey.arrived and [hop.rule for hop in journey.hops if hop.action == "ignore"]
    assert "but flannel does not enforce NetworkPolicies" in str(journey.hops)
    for stack, plugin in plugins:
        stack.plugin = plugin
    assert "download timed out" in wget(lab, "stranger").stderr


def test_egress_that_is_denied_does_not_leave(lab):
    lab.apply(ALONE)
    lab.run("1s")
    assert "timed out" in wget(lab, "friend", lab.get("pod/web").status.podIP).stderr
    assert "timed out" in wget(lab, "friend", "93.184.215.14").stderr
    assert "wget: bad address 'web'" in wget(lab, "friend", "web").stderr, "nobody may be asked for the name either"
    lab.kubectl("delete networkpolicy alone", echo=False)
    assert "Welcome to nginx!" in wget(lab, "friend").stdout
