"""Labs for the tests of walkthroughs."""

import json

from k8slab import Lab
from k8slab.base.sim.activity import subject_of

WEB = "create deployment web --image=nginx:1.29 --replicas=2 --port=80"
EXPOSE = "expose deployment web --port=80"


def played(*lines, **options):
    """Return a lab after these lines: kubectl commands, manifests, durations, and functions of the lab."""
    lab = Lab(**{"workers": 2, **options})
    for line in lines:
        if callable(line):
            line(lab)
        elif isinstance(line, dict):
            lab.kubectl("apply -f -", json.dumps(line), echo=False)
        elif line[0].isdigit():
            lab.run(line)
        else:
            lab.kubectl(line, echo=False)
    return lab


def pod(container=None, **spec):
    containers = [{"name": "app", "image": "nginx:1.29", **(container or {})}]
    return {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "app"}, "spec": {"containers": containers, **spec}}


def job(command, **spec):
    template = {"spec": pod({"image": "busybox:1.37", "command": command}, restartPolicy="Never")["spec"]}
    return {
        "apiVersion": "batch/v1",
        "kind": "Job",
        "metadata": {"name": "task"},
        "spec": {"template": template, **spec},
    }


def record(lab, actor, decision, held_for=""):
    """Record a component's step on the decision's object, or a hold that ends after a duration."""
    trace, subject = lab.cluster.trace, subject_of(decision.object)

    def as_actor(call, *arguments):
        with lab.lock:
            earlier, trace.actor = trace.actor, actor
            call(subject, *arguments)
            trace.actor = earlier

    as_actor(trace.hold if held_for else trace.step, decision)
    if held_for:
        lab.run(held_for)
        as_actor(trace.release)


def fail(*nodes):
    return lambda lab: [lab.fail_node(node) for node in nodes]


def one(entries, words):
    """Return the only entry whose text has these words."""
    (found,) = [entry for entry in entries if words in entry.text]
    return found


def hold(rule, about=""):
    """Return a function with which a controller holds back on the ConfigMap `a`."""

    def act(lab):
        with lab.cluster.trace.acting("test-controller"):
            lab.cluster.trace.hold(("ConfigMap", "default", "a"), rule.on(None), about)

    return act


def release(lab):
    with lab.cluster.trace.acting("test-controller"):
        lab.cluster.trace.release(("ConfigMap", "default", "a"))
