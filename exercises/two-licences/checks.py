"""Public checks of this exercise. You can run them as often as you like."""

from k8slab.course import check, observe

#: Two replicas fill a worker.
RENDER = """
apiVersion: apps/v1
kind: Deployment
metadata: {{name: {name}, namespace: {name}}}
spec:
  replicas: {replicas}
  selector: {{matchLabels: {{app: render, job: {name}}}}}
  template:
    metadata: {{labels: {{app: render, job: {name}}}}}
    spec: {{containers: [{{name: main, image: "nginx:1.29", resources: {{requests: {{cpu: 3}}}}}}]}}
"""
OTHER = """
apiVersion: v1
kind: Pod
metadata: {{name: render-docs-{name}-{node}, labels: {labels}}}
spec:
  nodeSelector: {{kubernetes.io/hostname: {node}}}
  containers: [{{name: main, image: "nginx:1.29"}}]
"""


def rendering(case, workers, **replicas):
    """Return a lab with the learner's plugin, and a namespace with a Deployment of `render` for each keyword."""
    lab = case.extended(workers=workers)
    for name, count in replicas.items():
        lab.kubectl(f"create namespace {name}", echo=False)
        lab.apply(RENDER.format(name=name, replicas=count), echo=False)
    lab.run("15s")
    return lab


def expect_two_full_nodes(case, lab, when, hint=""):
    pods = observe.pods(lab, selector="app=render", namespace=None, ready=True)
    nodes = {pod.spec.nodeName for pod in pods}
    case.expect(
        len(nodes) <= 2,
        f"{when}, Pods with the label `app: render` run on {len(nodes)} nodes",
        "Identify the Pods by their label, in any namespace, and reject a third node in a `filter`. "
        "A `score` is only a preference.",
    )
    case.expect(len(pods) == 4, f"{when}, two nodes have room for 4 Pods, but {len(pods)} are running", hint)
    return nodes


def expect_others_free(case, lab):
    """Expect Pods without the label to run on every one of four workers."""
    for number in range(1, 5):
        for name, labels in (("plain", "null"), ("similar", "{app: render-docs, team: render}")):
            lab.apply(OTHER.format(name=name, node=f"worker-{number}", labels=labels), echo=False)
    lab.run("15s")
    pending = [pod for pod in observe.pods(lab) if "docs" in pod.metadata.name and not pod.spec.nodeName]
    case.expect(
        not pending,
        f"{len(pending)} of 8 Pods without the label `app: render` stay Pending",
        "The filter is called for every Pod. Return `True` for the others, including Pods whose labels are `None`.",
    )


def most_nodes(lab):
    """Return the largest number of nodes that had an unfinished Pod of `render` at the same time."""
    nodes, most = {}, 0
    for change in lab.history.changes():
        if change.write.key.startswith("/registry/pods/"):
            pod = change.after
            counts = pod and (pod.metadata.labels or {}).get("app") == "render" and not observe.has_ended(pod)
            nodes[change.write.key] = counts and pod.spec.nodeName
            most = max(most, len(set(filter(None, nodes.values()))))
    return most


def expect_licence_moves(case, lab, nodes):
    lab.kubectl(f"drain {min(nodes)} --ignore-daemonsets --force", echo=False)
    lab.run("30s")
    hint = "Do not store node names. Look at `handle.nodes` in each call to see where the Pods run now."
    expect_two_full_nodes(case, lab, "after a licensed node was drained", hint)
    most = most_nodes(lab)
    hint = "A terminating Pod still runs, so its node needs a license until the Pod is gone."
    case.expect(most <= 2, f"during a drain, Pods with the label `app: render` ran on {most} nodes", hint)


@check(
    "`render` runs on at most two nodes, and other Pods run anywhere",
    points=5,
    answers=("journal",),
    hint="`handle.nodes` lists all nodes, and each has its `pods`. Collect the nodes that already run `render`.\n"
    "Allow the candidate node if it is one of them, or if there are fewer than two of them.",
)
def two_machines(case):
    lab = rendering(case, 4, frames=5)
    nodes = expect_two_full_nodes(case, lab, "with 5 replicas")
    expect_others_free(case, lab)
    expect_licence_moves(case, lab, nodes)
