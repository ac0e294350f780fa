"""Who acts in which order, as kubernetes.io describes the controllers, the scheduler and the kubelet."""

import pickle

import pytest

from k8slab import K8sLabError, Lab
from k8slab.base.i18n import using
from k8slab.base.sim import activity
from tests.explain.walkthrough.situations import EXPOSE, WEB, fail, one, played, pod

RUNNING = (WEB, EXPOSE, "20s")
BUDGET = "create pdb web --selector=app=web --min-available=2"
CLAIM = {
    "apiVersion": "v1",
    "kind": "PersistentVolumeClaim",
    "metadata": {"name": "data"},
    "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}},
}
AUTOSCALED = (
    "create deployment web --image=nginx:1.29 --port=80",
    "set resources deployment web --requests=cpu=100m",
    EXPOSE,
    "autoscale deployment web --cpu=50% --min=1 --max=2",
    "1m",
)
#: For each situation: its lines, and entries that must come in this order, as "kind actor: words of the text".
SITUATIONS = {
    "create": (
        [WEB, "20s"],
        """action kubectl: creates Deployment web | action deployment-controller: creates ReplicaSet web-
        | action replicaset-controller: creates 2 Pods | action kube-scheduler: assigns Pod web-
        | action kubelet: pulls the image nginx:1.29 | action kubelet: starts | action kubelet: ready""",
    ),
    "scale": (
        [*RUNNING, "scale deployment web --replicas=1", "20s"],
        """action kubectl: from 2 to 1 | action deployment-controller: scales ReplicaSet
        | action replicaset-controller: deletes Pod web- | action endpointslice-controller: removes Pod web-""",
    ),
    "delete": (
        [*RUNNING, "delete deployment web", "20s"],
        """action kubectl: deletes Deployment web | action garbage-collector-controller: deletes ReplicaSet
        | action garbage-collector-controller: deletes 2 Pods | action kubelet: SIGTERM""",
    ),
    "rollout": (
        [*RUNNING, "set image deployment/web nginx=nginx:1.28", "40s"],
        """action kubectl: nginx:1.28 | action deployment-controller: creates ReplicaSet
        | action replicaset-controller: creates Pod | action endpointslice-controller: adds Pod
        | action deployment-controller: from 2 to 1 | action replicaset-controller: deletes Pod
        | action replicaset-controller: creates Pod | action deployment-controller: from 1 to 0""",
    ),
    "job": (
        ["create job once --image=busybox:1.37 -- sleep 3", "20s"],
        """action job-controller: creates Pod once- | action kubelet: exit with code 0 | action kubelet: Succeeded
        | action job-controller: Job once as Complete""",
    ),
    "volume claim": (
        [CLAIM, "5s"],
        """action csi-provisioner: creates PersistentVolume
        | action persistentvolume-binder-controller: binds PersistentVolumeClaim data""",
    ),
    "crash loop": (
        ["create deployment bad --image=busybox:1.37 -- false", "2m"],
        """action kubelet: exit with code 1 | action kubelet: restarts
        | wait kubelet: waits 10s | wait kubelet: waits 1m20s""",
    ),
    "failed node": (
        [*RUNNING, fail("worker-1"), "7m"],
        """action fault: worker-1 loses power | wait node-lifecycle-controller: heartbeat
        | action node-lifecycle-controller: NotReady | action node-lifecycle-controller: NoExecute
        | wait taint-eviction-controller: waits 5m | action taint-eviction-controller: deletes Pod web-
        | action replicaset-controller: creates Pod web- | action kube-scheduler: to worker-2""",
    ),
    "blocked drain": (
        [*RUNNING, BUDGET, "5s", "drain worker-1 --ignore-daemonsets --timeout=12s", "1s"],
        "action kubectl: (kubectl drain) cordons Node worker-1 | refusal kube-apiserver: to evict Pod web-",
    ),
    "drain": (
        [*RUNNING, "drain worker-1 --ignore-daemonsets", "10s"],
        """action kubectl: evicts Pod web- | action node-lifecycle-controller: node.kubernetes.io/unschedulable
        | action replicaset-controller: creates Pod web- | action kube-scheduler: to worker-2""",
    ),
    "autoscaler": (
        [*AUTOSCALED, lambda lab: lab.traffic("svc/web", rps=2000, duration="1m"), "7m"],
        """wait horizontal-pod-autoscaler-controller: from 2 to 1 replicas
        | action horizontal-pod-autoscaler-controller: scales Deployment web from 2 to 1
        | action replicaset-controller: deletes Pod""",
    ),
    "quota": (
        ["create quota one --hard=pods=1", "5s", WEB, "5s"],
        "action replicaset-controller: creates Pod | refusal kube-apiserver: from the ReplicaSet controller to create",
    ),
    "removed label": (
        [*RUNNING, "label pods --all app-", "5s"],
        "action replicaset-controller: releases 2 Pods | action replicaset-controller: creates 2 Pods",
    ),
    "no node": ([pod(nodeSelector={"disk": "ssd"}), "5s"], "refusal kube-scheduler: finds no node for Pod app"),
    "stopped scheduler": (
        [lambda lab: lab.faults.stop("kube-scheduler"), "5s", WEB, "5s"],
        "action replicaset-controller: creates 2 Pods | wait kube-scheduler: is not running",
    ),
    "paused controller": (
        [lambda lab: lab.faults.pause("replicaset"), "1s", WEB, "5s"],
        "action deployment-controller: creates ReplicaSet | wait replicaset-controller: is not running",
    ),
}


@pytest.mark.parametrize("name", SITUATIONS)
def test_the_components_act_in_order(name):
    lines, expected = SITUATIONS[name]
    lab = played(*lines)
    entries = lab.walkthrough()
    remaining = iter(entries)
    for line in expected.split("|"):
        who, _, words = line.strip().partition(": ")
        assert any(f"{each.kind} {each.actor}" == who and words in each.text for each in remaining), (
            line,
            entries.text,
        )
    assert [each.time for each in entries] == sorted(each.time for each in entries)
    with using("zh"):
        assert [each.text for each in lab.walkthrough() if each.text.isascii()] == []


def test_a_lost_quorum_is_a_wait_and_refuses_the_next_command():
    lab = played(WEB, "10s", fail("control-plane-2", "control-plane-3"), "2m", control_planes=3)
    assert [(each.kind, each.actor) for each in lab.walkthrough()] == [*[("action", "fault")] * 2, ("wait", "etcd")]
    lab.kubectl("scale deployment web --replicas=3", echo=False)
    refusal, wait = lab.walkthrough()
    assert (refusal.kind, wait.duration) == ("refusal", None) and "no quorum" in wait.text


def test_a_refusal_quotes_its_cause():
    lab = played(*SITUATIONS["blocked drain"][0])
    assert "The disruption budget web needs 2 healthy pods" in one(lab.walkthrough(), "to evict").message
    lab.kubectl("get pods --as=nobody", echo=False)
    (entry,) = lab.walkthrough()
    assert entry.kind == "refusal" and 'User "nobody" cannot list resource "pods"' in entry.message


def test_commands_that_change_nothing_are_not_the_last_command():
    lab = played(WEB, "10s")
    before = lab.walkthrough().text
    for line in ("get pods", "delete pod absent", "scale deployment web --replicas=2", "auth can-i get pods"):
        lab.kubectl(line, echo=False)
    lab.kubectl("delete deployment web --dry-run=server", echo=False)
    lab.node("control-plane-1").run("echo hello > notes.txt")
    assert lab.walkthrough().text == before


def test_a_since_before_the_fault_keeps_a_wait_that_began_even_earlier():
    lab = Lab(workers=2)
    lab.run("21s")
    lab.fail_node("worker-1")
    lab.run("1m")
    assert "for a heartbeat" in lab.walkthrough().text
    assert lab.walkthrough(since="20.5s").text == lab.walkthrough().text


def test_since_explains_every_command_from_that_time():
    lab = played("create configmap first", "10s", WEB, "20s", "scale deployment web --replicas=3", "10s")
    commands = [each.text for each in lab.walkthrough(since="5s") if each.actor == "kubectl"]
    assert len(commands) == 2 and "creates Deployment web" in commands[0] and "from 2 to 3" in commands[1]
    assert "ConfigMap first" in lab.walkthrough(since=0)[0].text
    assert not lab.walkthrough(since=lab.now) and not Lab(workers=1).walkthrough()
    with pytest.raises(K8sLabError, match="in the future"):
        lab.walkthrough(since="1h")


def test_what_was_already_repeating_is_left_out_unless_the_command_ends_it():
    broken = pod({"envFrom": [{"configMapRef": {"name": "settings"}}]})
    schedule = "create cronjob tick --image=busybox:1.37 --schedule='* * * * *' -- date"
    lab = played("run bad --image=busybox:1.37 -- false", schedule, broken, "30s", "create configmap other", "2m")
    assert [each.objects for each in lab.walkthrough()] == [(("ConfigMap", "default", "other"),)]
    assert "Pod bad" in lab.walkthrough(since="1m").text
    lab.kubectl("create configmap settings", echo=False)
    lab.run("30s")
    assert "ConfigMap settings no longer holds" in one(lab.walkthrough(), "starts the container").reason


def test_a_learners_controller_gets_a_sentence_and_a_reason():
    lab = Lab(workers=1)

    @lab.controller(watch="configmaps", name="keys")
    def reconcile(client, request):
        if request.name == "site" and client.find("secrets", "key", "default") is None:
            client.create({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "key"}}, "default")

    lab.kubectl("create configmap site", echo=False)
    entry = lab.walkthrough()[1]
    assert (entry.actor, entry.text) == ("keys", "Your component keys creates Secret key.")
    assert entry.reason == "it reacts to a change of ConfigMap site"


def test_a_request_from_a_pod_is_not_credited_to_its_kubelet():
    image = "registry.k8s.io/ingress-nginx/kube-webhook-certgen:v1.6.9"
    args = ["create", "--host=gate", "--namespace=default", "--secret-name=gate"]
    lab = played(pod({"image": image, "args": args}), "10s")
    assert "from the ServiceAccount default to get Secret gate" in lab.walkthrough().text
    lab.kubectl("create clusterrolebinding all --clusterrole=admin --serviceaccount=default:default", echo=False)
    lab.run("1m")
    entry = one(lab.walkthrough(since=0), "creates Secret gate")
    assert entry.actor == "system:serviceaccount:default:default"


def test_a_refusal_names_the_subresource_and_a_stopped_server_refuses_nothing():
    lab = played(pod(nodeSelector={"disk": "ssd"}), "1s", "exec app -- date")
    assert "the subresource exec of Pod app" in lab.walkthrough().text
    lab.faults.stop("kube-apiserver")
    lab.run("1s")
    lab.kubectl("get pods", echo=False)
    assert lab.walkthrough()[0].text == "The API server does not answer you."


def test_no_value_of_a_secret_and_no_output_of_a_probe_is_shown():
    probe = {"exec": {"command": ["sh", "-c", "echo $WORD private-output; false"]}}
    container = {"envFrom": [{"secretRef": {"name": "key"}}], "readinessProbe": probe}
    lab = played("create secret generic key --from-literal=WORD=open-sesame", pod(container), "20s")
    text = lab.walkthrough(since=0).text
    assert "readiness probe of Pod app fails" in text and "open-sesame" not in text and "private-output" not in text


def test_a_walkthrough_changes_nothing_and_copies_keep_it():
    lab, unseen = (played(*RUNNING, fail("worker-1"), "1m") for _ in range(2))
    text = lab.walkthrough().text
    assert lab.fork().walkthrough().text == pickle.loads(pickle.dumps(lab)).walkthrough().text == text
    assert lab.fork(at=lab.now).walkthrough().text == text
    for each in (lab, unseen):
        each.run("6m")
    assert lab.history.digest() == unseen.history.digest()


def test_steps_that_the_lab_has_dropped_are_reported(monkeypatch):
    lab = Lab(workers=1)
    monkeypatch.setattr(activity, "MAX_ACTIVITIES", 2)
    lab.cluster.trace.log = activity.ActivityLog()
    lab.kubectl(WEB, echo=False)
    lab.run("20s")
    assert "first steps are missing" in lab.walkthrough().text
