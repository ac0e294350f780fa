"""Public checks of the exercise "A Service without endpoints"."""

import re

from k8slab.course import check, observe

#: Controllers that `*` turns on, without the hyphens and the suffix of their names. A list without `*` must name them.
ON_BY_DEFAULT = (
    *("clusterroleaggregation", "cronjob", "daemonset", "deployment", "disruption", "endpointslicemirroring"),
    *("ephemeralvolume", "garbagecollector", "namespace", "nodelifecycle", "persistentvolumebinder", "replicaset"),
    *("resourcequota", "serviceaccount", "serviceaccounttoken", "statefulset", "tainteviction", "ttl"),
)
TEST_JOB = """
apiVersion: batch/v1
kind: Job
metadata: {name: test, namespace: controller-test}
spec:
  ttlSecondsAfterFinished: 0
  template:
    spec: {restartPolicy: Never, containers: [{name: test, image: "busybox:1.37", command: ["true"]}]}
"""


def repaired(case):
    """Return the learner's lab once the EndpointSlice controller works, or fail the check."""
    lab = case.replay()
    lab.kubectl("create service clusterip controller-test --tcp=80", echo=False)
    selector = "kubernetes.io/service-name=controller-test"
    case.expect(
        observe.eventually(lab, lambda: lab.list("endpointslices", selector=selector)),
        "the controller still does not do its work for a new Service",
        hint="Check that the controller manager is running, with `kubectl get pods -n kube-system`. "
        "Then read its `--controllers` flag. Keep backups outside `/etc/kubernetes/manifests`, because the kubelet "
        "reads them as manifests too.",
    )
    return lab


@check(
    "`controller` names the controller whose work is missing",
    task=1,
    answers=("controller",),
    hint="Run `kubectl get endpoints,endpointslices`. Which kind of object is missing for `shop`?",
)
def right_controller(case):
    answer = case.answer("controller", str)
    name = re.sub("[^a-z]", "", answer.lower()).removeprefix("the").removesuffix("controller")
    case.expect(name in ("endpointslice", "endpointslices"), f"`{answer}` is not the controller whose work is missing")


@check(
    "The Service `shop` answers, and its endpoints follow its Pods",
    points=3,
    task=2,
    answers=("journal",),
    hint="In `kube-controller-manager.yaml`, a `-` before a name in `--controllers` turns that controller off.\n"
    "Remove the entry of the controller from question 1. The kubelet restarts the controller manager by itself.",
)
def follows_pods(case):
    lab = repaired(case)
    lab.kubectl("delete pods -l app=shop", echo=False)
    lab.run("30s")
    case.expect(observe.deployed(lab, "shop"), "after the Pods of `shop` were deleted, they were not replaced")
    case.expect(observe.serves(lab, "shop"), "after its Pods were replaced, the Service `shop` does not answer")


@check(
    "With that controller on, the other controllers are as they were",
    points=2,
    task=2,
    answers=("journal",),
    hint="Change only one entry of `--controllers`. Keep all the others, including `-ttl-after-finished-controller`.",
)
def others_unchanged(case):
    lab = repaired(case)
    lab.kubectl("create namespace controller-test", echo=False)
    lab.apply(TEST_JOB, echo=False)
    lab.run("30s")
    job = observe.find(lab, "jobs", "test", "controller-test")
    case.expect(job, "a finished Job was deleted, so the `ttl-after-finished-controller` is running")
    case.expect(job.status.succeeded, "a new Job does not run, so other controllers are turned off")
    # The flag is read because some controllers have no effect that the lab could observe.
    manager = lab.list("pods", namespace="kube-system", selector="component=kube-controller-manager")[0]
    flags = re.findall(r"--controllers=(\S+)", " ".join(manager.spec.containers[0].command))
    entries = {re.sub("(?<=.)-|controller$", "", entry) for entry in ",".join(flags).split(",")}
    changed = {entry[1:] for entry in entries - {"-ttlafterfinished", "-endpointslice"} if entry.startswith("-")}
    changed |= {"bootstrapsigner", "tokencleaner"} - entries
    if flags and "*" not in entries:
        changed |= set(ON_BY_DEFAULT) - entries
    case.expect(not changed, f"these controllers were running, but are now turned off: {', '.join(sorted(changed))}")
