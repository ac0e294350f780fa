"""A second kube-scheduler that runs as a Pod places the Pods that name it."""

import json

import pytest

from k8slab import Lab

IMAGE = "registry.k8s.io/kube-scheduler:v1.37.2"
HEAD = {"apiVersion": "kubescheduler.config.k8s.io/v1", "kind": "KubeSchedulerConfiguration"}
ALONE = {"leaderElection": {"leaderElect": False}}
PACKING = [{"name": "NodeResourcesFit", "args": {"scoringStrategy": {"type": "MostAllocated"}}}]


def said(lab, line):
    result = lab.kubectl(line, echo=False)
    return result.stdout + result.stderr


def bind(lab, role):
    said(lab, f"create clusterrolebinding mine-{role} --clusterrole={role} --serviceaccount=default:default")


def started(more=ALONE, profile=None, roles=("system:kube-scheduler", "system:volume-scheduler"), image=IMAGE):
    lab = Lab(workers=3)
    for role in roles:
        bind(lab, role)
    text = json.dumps({**HEAD, "profiles": [{"schedulerName": "mine", **(profile or {})}], **more})
    said(lab, f"create configmap mine --from-literal='config.yaml={text}'")
    probe = {"httpGet": {"path": "/healthz", "port": 10259, "scheme": "HTTPS"}}
    command = ["/usr/local/bin/kube-scheduler", "--config", "/mine/config.yaml"]
    container = {"name": "c", "image": image, "command": command,
                 "livenessProbe": probe, "volumeMounts": [{"name": "v", "mountPath": "/mine"}]}  # fmt: skip
    spec = {"containers": [container], "volumes": [{"name": "v", "configMap": {"name": "mine"}}]}
    lab.apply(json.dumps({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "mine"}, "spec": spec}), echo=False)
    lab.run("30s")
    return lab


def placed(lab, name="web"):
    """The node that a new Pod gets from the scheduler `mine`."""
    container = {"name": "c", "image": "nginx", "resources": {"requests": {"cpu": "200m", "memory": "400Mi"}}}
    spec = {"schedulerName": "mine", "containers": [container]}
    lab.apply(json.dumps({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name}, "spec": spec}), echo=False)
    lab.run("40s")
    return lab.get("pod", name).spec.nodeName


def test_it_places_pods_while_it_runs_and_the_event_names_it():
    lab = started()
    assert placed(lab)
    assert "mine" in said(lab, "get events -o wide --field-selector reason=Scheduled,involvedObject.name=web")
    assert lab.get("pod", "web").spec.nodeName in str(lab.explain("pod/web"))
    said(lab, "delete pod mine")
    assert not placed(lab, "late")


def test_its_profile_counts():
    spreading, packing = started(), started(profile={"pluginConfig": PACKING})
    assert len({placed(spreading, name) for name in "abc"}) > 1
    assert len({placed(packing, name) for name in "abc"}) == 1


def test_it_waits_for_the_rights_that_it_lacks():
    lab = started(roles=["system:kube-scheduler"])
    assert not placed(lab)
    assert "failed to list *v1.StorageClass: storageclasses.storage.k8s.io is forbidden" in said(lab, "logs mine")
    bind(lab, "system:volume-scheduler")
    lab.run("31s")
    assert lab.get("pod", "web").spec.nodeName


def test_without_a_lease_of_its_own_it_never_leads():
    lab = started({})
    assert not placed(lab)
    assert said(lab, "logs mine").endswith("attempting to acquire leader lease kube-system/kube-scheduler...\n")


def test_with_a_lease_of_its_own_it_leads():
    lab = started({"leaderElection": {"resourceName": "mine", "resourceNamespace": "default"}}, roles=["cluster-admin"])
    assert placed(lab)
    assert lab.get("lease", "mine").spec.holderIdentity.startswith("mine_")


def test_a_wrong_configuration_ends_it():
    lab = started({"profile": []})
    assert 'strict decoding error: unknown field \\"profile\\"' in said(lab, "logs mine")
    assert lab.get("pod", "mine").status.containerStatuses[0].restartCount > 0


def test_plugins_of_somebody_elses_build_are_stood_in_for_aloud():
    plugins = {"plugins": {"multiPoint": {"enabled": [{"name": "Coscheduling"}]}}}
    lab = started(profile=plugins, image="example.com/batch/kube-scheduler:1.0")
    assert placed(lab)
    assert "k8slab: the default plugins replace those" in said(lab, "logs mine")


@pytest.mark.parametrize("how", ["fork", "past", "file", "state"])
def test_it_goes_on_in_a_copy(how, tmp_path, monkeypatch):
    lab = started()
    lab.save(tmp_path / "lab")
    if how == "state":  # as a later release opens it
        monkeypatch.setattr("k8slab.engine.cluster.persistence.savedlab.SIMULATION", 0)
    copy = Lab.load(tmp_path / "lab") if how in ("file", "state") else lab.fork(at="25s" if how == "past" else None)
    assert placed(copy)


def test_as_a_static_pod_it_needs_a_port_of_its_own():
    lab = Lab(workers=1)
    connection = {"clientConnection": {"kubeconfig": "/etc/kubernetes/scheduler.conf"}}
    text = json.dumps({**HEAD, **ALONE, **connection, "profiles": [{"schedulerName": "mine"}]})
    spec = {"hostNetwork": True, "volumes": [{"name": "v", "hostPath": {"path": "/etc/kubernetes"}}], "containers": [
        {"name": "c", "image": IMAGE, "volumeMounts": [{"name": "v", "mountPath": "/etc/kubernetes"}],
         "command": ["kube-scheduler", "--config=/etc/kubernetes/mine.yaml", "--secure-port=10259"]}]}  # fmt: skip
    pod = json.dumps({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "mine"}, "spec": spec})
    master = lab.node("control-plane-1")
    master.sh(f"cd /etc/kubernetes; echo '{text}' > mine.yaml; echo '{pod}' > manifests/mine.yaml", echo=False)
    assert not placed(lab)
    master.sh("sed -i s/10259/10282/ /etc/kubernetes/manifests/mine.yaml", echo=False)
    assert placed(lab, "late")
