"""Seeded sequences of kubectl commands, waits and faults, for tests of reasons.

`python -m tests.explain.walkthrough.rules.sequences 0 100` checks the seeds 0 to 99, and counts the steps that have no
decision. With one number, it prints that sequence and its walkthrough.
"""

import json
import random
import sys
from collections import Counter

from k8slab import Lab
from k8slab.explain.walkthrough import walkthrough
from tests.explain.walkthrough.rules.harness import false_reasons, steps_without_decision

NODES = ("worker-1", "worker-2")
LABELS = {"app": "web"}
IMAGES = ("nginx:1.28", "nginx:1.29", "nginx:1.29", "nginx:no-such-tag")
KINDS = ("Deployment",) * 4 + ("StatefulSet",) * 2 + ("Job", "CronJob", "DaemonSet", "ReplicaSet", "Pod")
CONTROLLERS = ("replicaset-controller", "deployment-controller", "endpointslice-controller")
FINALIZER = "example.com/keep"
CLAIM = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}


class Sequence:
    """A lab in which a workload `web` gets random changes. Commands may fail, as a learner's do.

    Attributes:
        steps: what was done, as lines for a failure's message.
    """

    def __init__(self, seed):
        self.random = random.Random(seed)
        self.lab = Lab(workers=len(NODES), seed=seed, cloud=self.chance(0.1))
        self.steps = []
        self.kind = self.pick(*KINDS)
        self.target = f"{self.kind.lower()}/web"
        self.probes = []

    def play(self):
        """Create the workload, change it, and yield after each wait."""
        if self.chance(0.3):
            self.kubectl("create namespace shop")
            self.lab.namespace = "shop"
        self.create_workload()
        if self.chance(0.5):
            self.service()
        self.wait("15s")
        yield
        changes = [self.scale, self.scale, self.rollout, self.rollout, self.change_pod, self.change_pod, self.service]
        changes += [self.quota, self.budget, self.policy, self.storage, self.finalizer, self.delete, self.taint]
        changes += [self.drain, self.fail_node, self.stop_component, self.fail_probe, self.autoscale, self.preempt]
        for _ in range(self.random.randint(2, 5)):
            self.pick(*changes)()
            if self.chance(0.75):
                self.wait(self.pick("1s", "5s", "15s", "40s"))
                yield
        if self.chance(0.5):
            self.fault("heal")
        self.wait("20s")
        yield

    def pick(self, *choices):
        return self.random.choice(choices)

    def chance(self, probability):
        return self.random.random() < probability

    def kubectl(self, command, stdin=""):
        self.steps.append(f"kubectl {command} {stdin}".strip())
        self.lab.kubectl(command, stdin, echo=False)

    def apply(self, version, kind, name, **body):
        manifest = {"apiVersion": version, "kind": kind, "metadata": {"name": name}} | body
        self.kubectl("apply -f -", json.dumps(manifest))

    def patch(self, target, **body):
        self.kubectl(f"patch {target} --type=merge -p '{json.dumps(body)}'")

    def wait(self, duration):
        self.steps.append(f"wait {duration}")
        self.lab.run(duration)

    def fault(self, verb, *targets):
        self.steps.append(" ".join(("fault", verb, *targets)))
        self.lab.faults.apply(verb, *targets)

    def some_pod(self):
        return self.pick(*[pod.metadata.name for pod in self.lab.list("pods", self.lab.namespace)] or ["web"])

    # Workloads

    def container(self):
        container = {"name": "app", "image": "nginx:1.29", "ports": [{"name": "http", "containerPort": 80}]}
        container["resources"] = {"requests": {"cpu": self.pick("100m", "100m", "100m", "3", "5")}}
        if "Job" in self.kind or self.chance(0.1):
            script = self.pick("sleep 3", "sleep 3", "sleep 100", "exit 1")
            return container | {"image": "busybox:1.37", "command": ["sh", "-c", script]}
        self.probes = self.random.sample(("readiness", "liveness", "startup"), self.pick(0, 1, 1, 2))
        for probe in self.probes:
            check = {"httpGet": {"port": self.pick(80, 80, 80, 81)}, "periodSeconds": 5}
            container[f"{probe}Probe"] = check | {"failureThreshold": self.pick(1, 3)}
        return container

    def pod_spec(self):
        spec = {"containers": [self.container()], "terminationGracePeriodSeconds": self.pick(2, 30)}
        if "Job" in self.kind:
            spec["restartPolicy"] = self.pick("Never", "OnFailure")
        init = {"name": "init", "image": "busybox:1.37", "command": ["sleep", "2"]}
        apart = {"labelSelector": {"matchLabels": LABELS}, "topologyKey": "kubernetes.io/hostname"}
        unreachable = {"key": "node.kubernetes.io/unreachable", "operator": "Exists", "effect": "NoExecute"}
        extras = [
            {"initContainers": [init]},
            {"initContainers": [init | {"command": ["sleep", "999"], "restartPolicy": "Always"}]},
            {"nodeSelector": {"disk": "ssd"}},
            {"affinity": {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [apart]}}},
            {"topologySpreadConstraints": [apart | {"maxSkew": 1, "whenUnsatisfiable": "DoNotSchedule"}]},
            {"tolerations": [unreachable | {"tolerationSeconds": 10}]},
            {"volumes": [{"name": "files", "configMap": {"name": "settings"}}]},
            {"volumes": [{"name": "files", "persistentVolumeClaim": {"claimName": "data"}}]},
        ]
        for extra in self.random.sample(extras, self.pick(0, 0, 1, 2)):
            spec |= extra
        if "volumes" in spec:
            spec["containers"][0]["volumeMounts"] = [{"name": "files", "mountPath": "/files"}]
            if self.chance(0.7):
                self.kubectl("create configmap settings --from-literal=color=red")
                self.apply("v1", "PersistentVolumeClaim", "data", spec=CLAIM)
        return spec

    def create_workload(self):
        template = {"metadata": {"labels": LABELS}, "spec": self.pod_spec()}
        if self.kind == "Pod":
            self.apply("v1", "Pod", "web", metadata={"name": "web", "labels": LABELS}, spec=template["spec"])
        elif "Job" in self.kind:
            self.create_job(template)
        else:
            spec = {"selector": {"matchLabels": LABELS}, "template": template, "minReadySeconds": self.pick(0, 0, 5)}
            if self.kind != "DaemonSet":
                spec["replicas"] = self.pick(1, 2, 3)
            if self.kind == "Deployment":
                rolling = {"rollingUpdate": {"maxSurge": 0, "maxUnavailable": 1}}
                spec |= {"strategy": self.pick({}, {}, rolling, {"type": "Recreate"}), "progressDeadlineSeconds": 30}
            if self.kind == "StatefulSet":
                spec["podManagementPolicy"] = self.pick("OrderedReady", "OrderedReady", "Parallel")
                spec["volumeClaimTemplates"] = self.pick([], [{"metadata": {"name": "disk"}, "spec": CLAIM}])
            self.apply("apps/v1", self.kind, "web", spec=spec)

    def create_job(self, template):
        spec = {"template": template, "completions": self.pick(1, 3), "parallelism": self.pick(1, 2)}
        spec |= self.pick({}, {"backoffLimit": 1}, {"activeDeadlineSeconds": 20}, {"ttlSecondsAfterFinished": 5})
        if self.kind == "CronJob":
            policy = self.pick("Allow", "Forbid", "Replace")
            spec = {"schedule": "* * * * *", "concurrencyPolicy": policy, "jobTemplate": {"spec": spec}}
        self.apply("batch/v1", self.kind, "web", spec=spec)
        if self.kind == "CronJob":
            self.wait("100s")

    def scale(self):
        if "Job" in self.kind:
            self.patch(self.target, spec={"suspend": self.chance(0.6)})
        elif self.kind in ("Pod", "DaemonSet"):
            self.kubectl(f"label node {self.pick(*NODES)} {self.pick('disk=ssd', 'disk-')}")
        else:
            self.kubectl(f"scale {self.target} --replicas={self.pick(0, 1, 2, 4)}")

    def rollout(self):
        self.kubectl(f"set image {self.target} app={self.pick(*IMAGES)}")
        if self.kind in ("Deployment", "StatefulSet", "DaemonSet") and self.chance(0.4):
            self.wait(self.pick("1s", "10s"))
            self.kubectl(f"rollout {self.pick('undo', 'pause', 'restart')} {self.target}")

    def change_pod(self):
        pod = self.some_pod()
        delete = f"delete pod {pod} --wait=false"
        self.kubectl(self.pick(delete, f"{delete} --force", f"label pod {pod} app=other --overwrite"))

    def autoscale(self):
        self.kubectl(f"autoscale {self.target} --cpu=50% --min={self.pick(1, 2)} --max=3")

    def preempt(self):
        self.kubectl("create priorityclass urgent --value=1000")
        container = {"name": "app", "image": "nginx:1.29", "resources": {"requests": {"cpu": "7"}}}
        spec = {"containers": [container], "nodeSelector": {"kubernetes.io/hostname": self.pick(*NODES)}}
        self.apply("v1", "Pod", "urgent", spec=spec | {"priorityClassName": "urgent"})

    # Objects that concern the workload

    def service(self):
        spec = {"selector": self.pick(LABELS, LABELS, LABELS, {"app": "other"})}
        spec["ports"] = [{"port": 80, "targetPort": self.pick(80, 80, "http", "https")}]
        spec |= self.pick({}, {}, {"type": "LoadBalancer"}, {"clusterIP": "None"}, {"publishNotReadyAddresses": True})
        self.apply("v1", "Service", "web", spec=spec)

    def policy(self):
        selector = {"matchLabels": self.pick(LABELS, {}, {"app": "other"})}
        spec = {"podSelector": selector, "policyTypes": self.pick(["Ingress"], ["Egress"], ["Ingress", "Egress"])}
        self.apply("networking.k8s.io/v1", "NetworkPolicy", "deny", spec=spec)

    def quota(self):
        if self.chance(0.3):
            limits = {"type": "Container", "max": {"cpu": "1"}}
            self.apply("v1", "LimitRange", "limits", spec={"limits": [limits]})
        else:
            hard = self.pick({"pods": "1"}, {"pods": "3"}, {"requests.cpu": "250m"}, {"limits.memory": "1Gi"})
            self.apply("v1", "ResourceQuota", "quota", spec={"hard": hard})
        self.pick(self.scale, self.rollout, self.change_pod)()

    def budget(self):
        limit = self.pick("--min-available=1", "--min-available=100%", "--max-unavailable=1")
        self.kubectl(f"create pdb web --selector=app=web {limit}")
        self.drain()

    def storage(self):
        self.apply("v1", "PersistentVolumeClaim", "data", spec=CLAIM | self.pick({}, {}, {"storageClassName": "none"}))
        self.wait("2s")
        self.kubectl(self.pick("delete pvc --all --wait=false", "create configmap settings", "delete cm settings"))

    def finalizer(self):
        target = self.pick(self.target, f"pod/{self.some_pod()}")
        self.patch(target, metadata={"finalizers": [FINALIZER]})
        self.delete()
        if self.chance(0.5):
            self.wait("10s")
            self.patch(target, metadata={"finalizers": None})

    def delete(self):
        targets = [f"{self.target} --cascade={cascade}" for cascade in ("background", "foreground", "orphan")]
        targets += ["service web", f"namespace {self.lab.namespace}"]
        self.kubectl(f"delete {self.pick(*targets)} --wait=false")

    # Nodes and faults

    def taint(self):
        node, effect = self.pick(*NODES), self.pick("NoSchedule", "NoExecute")
        self.kubectl(f"taint node {node} team=blue:{effect}")
        if self.chance(0.4):
            self.wait("5s")
            self.kubectl(f"taint node {node} team-")

    def drain(self):
        node = self.pick(*NODES)
        self.kubectl(f"drain {node} --ignore-daemonsets --force --timeout=12s")
        if self.chance(0.5):
            self.kubectl(f"uncordon {node}")

    def fail_node(self):
        self.fault(self.pick("fail_node", "fail_node", "shutdown_node", "partition"), self.pick(*NODES))
        self.wait(self.pick("20s", "70s", "70s", "6m"))

    def stop_component(self):
        if self.chance(0.4):
            self.fault("pause", self.pick(*CONTROLLERS))
        else:
            component = self.pick("kube-scheduler", "kube-controller-manager", "kubelet/worker-1")
            self.fault(self.pick("crash", "stop"), component)
        self.pick(self.scale, self.change_pod)()

    def fail_probe(self):
        pods = self.lab.list("pods", self.lab.namespace)
        running = [pod for pod in pods if pod.status.phase == "Running" and pod.metadata.name.startswith("web")]
        if running and self.probes:
            self.fault("fail_probe", f"{self.lab.namespace}/{self.pick(*running).metadata.name}", self.probes[0])


def check(seed):
    """Play a sequence, and return it with its false reasons and its whole walkthrough.

    The walkthrough of the last command is checked after each wait, because a hold may be wrong only for a while.
    """
    sequence, problems = Sequence(seed), []
    lab = sequence.lab
    for _ in sequence.play():
        with lab.lock:
            problems += false_reasons(lab.cluster, walkthrough(lab.cluster))
    with lab.lock:
        whole = walkthrough(lab.cluster, 0)
        problems += false_reasons(lab.cluster, whole)
    return sequence, list(dict.fromkeys(problems)), whole


def main(first, end=None):
    """Print the false reasons of the seeds from `first` up to `end`, and the steps without a decision."""
    missing, examples, failed, total = Counter(), {}, 0, 0
    for seed in range(first, end or first + 1):
        sequence, problems, whole = check(seed)
        if end is None:
            print(*sequence.steps, *(f"{one.time:8.3f} {one.text} [{one.reason}]" for one in whole.entries), sep="\n")
        for problem in problems:
            print(f"seed {seed}: {problem}")
        steps = steps_without_decision(whole)
        missing.update(steps)
        examples = dict.fromkeys(steps, seed) | examples
        failed, total = failed + bool(problems), total + len(whole.entries)
    for step, count in missing.most_common():
        print(f"no decision: {count:5} {' '.join(step)} (seed {examples[step]})")
    print(f"{failed} sequences have a false reason; {missing.total()} of {total} entries have no decision")
    return int(failed > 0)


if __name__ == "__main__":
    sys.exit(main(*map(int, sys.argv[1:])))
