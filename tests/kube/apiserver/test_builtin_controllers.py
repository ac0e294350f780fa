"""What the API server sees to by itself."""

import pytest

from k8slab.errors import ApiError
from k8slab.kube.apiserver.system_objects import identity
from k8slab.notebook.lab import Lab


@pytest.fixture(scope="module")
def lab():
    return Lab(workers=1)


def kubectl(lab, command):
    return lab.kubectl(command).stdout


def test_flow_control(lab):
    rows = [line.split() for line in kubectl(lab, "get flowschemas").splitlines()[1:]]
    assert [(row[0], row[1], row[2], row[-1]) for row in rows] == [
        ("exempt", "exempt", "1", "False"),
        ("probes", "exempt", "2", "False"),
        ("system-leader-election", "leader-election", "100", "False"),
        ("system-node-high", "node-high", "400", "False"),
        ("system-nodes", "system", "500", "False"),
        ("kube-controller-manager", "workload-high", "800", "False"),
        ("kube-scheduler", "workload-high", "800", "False"),
        ("kube-system-service-accounts", "workload-high", "900", "False"),
        ("service-accounts", "workload-low", "9000", "False"),
        ("global-default", "global-default", "9900", "False"),
        ("catch-all", "catch-all", "10000", "False"),
    ]
    level = lab.get("prioritylevelconfiguration/workload-high").spec.limited
    assert (level.nominalConcurrencyShares, level.limitResponse.queuing.queues) == (40, 128)


def test_own_objects_come_back(lab):
    lab.run("1s")
    kubectl(lab, "delete service kubernetes")
    kubectl(lab, "delete flowschema probes")
    lab.run("10s")
    assert lab.get("service/kubernetes").spec.clusterIP == "10.96.0.1"
    lab.run("60s")
    assert lab.get("flowschema/probes").spec.matchingPrecedence == 2


def test_addresses_follow_services(lab):
    kubectl(lab, "create service clusterip web --tcp=80")
    lab.run("1s")
    address = lab.get("service/web").spec.clusterIP
    reference = lab.get(f"ipaddress/{address}").spec.parentRef
    assert (reference.resource, reference.namespace, reference.name) == ("services", "default", "web")
    kubectl(lab, "delete service web")
    lab.run("1s")
    with pytest.raises(ApiError, match="not found"):
        lab.get(f"ipaddress/{address}")


def test_the_server_has_a_lease(lab):
    assert identity("control-plane-1") == "apiserver-ktnciuvxljjqohol43g65rthde"
    before = lab.get(f"lease/{identity('control-plane-1')}", namespace="kube-system").spec.renewTime
    lab.run("10s")
    assert lab.get(f"lease/{identity('control-plane-1')}", namespace="kube-system").spec.renewTime > before


def test_pages_behind_a_proxy(lab):
    kubectl(lab, "run w --image=nginx --port=80")
    lab.run("30s")
    answer = lab.kubectl("get --raw /api/v1/namespaces/default/pods/w/proxy/nope")
    assert answer.stderr == "Error from server (NotFound): the server could not find the requested resource\n"


def test_component_statuses(lab):
    lab.faults.crash("kube-scheduler")
    rows = [line.split(maxsplit=2) for line in kubectl(lab, "get componentstatuses").splitlines()[1:]]
    lab.faults.heal()
    refused = 'Get "https://127.0.0.1:10259/healthz": dial tcp 127.0.0.1:10259: connect: connection refused'
    assert [[cell.strip() for cell in row] for row in rows] == [
        ["controller-manager", "Healthy", "ok"],
        ["scheduler", "Unhealthy", refused],
        ["etcd-0", "Healthy", "ok"],
    ]
