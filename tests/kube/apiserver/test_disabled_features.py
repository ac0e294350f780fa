"""Fields of features that v1.37 has off by default (`pkg/features/kube_features.go`) vanish without a word."""

from __future__ import annotations

from tests.kube.apiserver.conftest import Lab

CONTAINER = {"name": "c", "image": "app:1", "lifecycle": {"stopSignal": "SIGUSR1"}}
BUNDLE = {"name": "v", "projected": {"sources": [{"clusterTrustBundle": {"name": "a", "path": "b", "user": 1}}]}}


def test_of_pods(lab: Lab) -> None:
    spec = {"os": {"name": "linux"}, "schedulingGroup": {"podGroupName": "g"}, "volumes": [BUNDLE]}
    pod = lab.pod("p", containers=[CONTAINER], **spec)
    assert pod.spec.containers[0].lifecycle is None and pod.spec.schedulingGroup is None
    bundle = pod.spec.volumes[0].projected.sources[0].clusterTrustBundle
    assert (bundle.name, bundle.user) == ("a", None)


def test_of_templates(lab: Lab) -> None:
    template = {"metadata": {"labels": {"a": "b"}}, "spec": {"containers": [CONTAINER]}}
    spec = {"serviceName": "s", "selector": {"matchLabels": {"a": "b"}}, "template": template}
    strategy = {"type": "RollingUpdate", "rollingUpdate": {"maxUnavailable": 2, "partition": 1}}
    body = {"metadata": {"name": "w"}, "spec": spec | {"updateStrategy": strategy}}
    made = lab.create("statefulsets.apps", body)
    assert made.spec.template.spec.containers[0].lifecycle is None
    assert made.spec.updateStrategy.rollingUpdate.maxUnavailable == 2
    assert made.spec.updateStrategy.rollingUpdate.partition == 1


def test_of_leases_and_claims(lab: Lab) -> None:
    spec = {"holderIdentity": "a", "strategy": "OldestEmulationVersion", "preferredHolder": "b"}
    lease = lab.create("leases.coordination.k8s.io", {"metadata": {"name": "l"}, "spec": spec})
    assert (lease.spec.holderIdentity, lease.spec.strategy, lease.spec.preferredHolder) == ("a", None, None)
    source = {"apiGroup": "snapshot.storage.k8s.io", "kind": "VolumeSnapshot", "name": "s", "namespace": "other"}
    wanted = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}, "dataSourceRef": source}
    claim = lab.create("persistentvolumeclaims", {"metadata": {"name": "c"}, "spec": wanted})
    assert claim.spec.dataSourceRef is None and claim.spec.dataSource is None
