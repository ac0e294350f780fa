"""Public checks of the exercise "Repair a manifest"."""

from k8slab.course import check, observe


def started(case, workers):
    lab = case.applied(workers=workers)
    lab.run("45s")
    return lab


def servers(lab):
    return [pod for pod in observe.pods(lab, ready=True) if "nginx" in pod.spec.containers[0].image]


@check(
    "The cluster accepts the manifest",
    answers=("manifest",),
    all_objects=True,
    hint="The error message names the line.\n"
    'A Deployment needs `apiVersion: apps/v1`, and the variable needs `value: "100"`, with quotes.',
)
def accepted(case):
    case.applied(workers=1)


@check(
    "Three replicas run, with LIMIT set to 100",
    answers=("manifest",),
    hint="Look at the `STATUS` column of `kubectl get pods`. `kubectl describe pod NAME` shows the reason.\n"
    "Two digits of the image tag are swapped. It must be `nginx:1.29`.",
)
def runs(case):
    lab = case.begin(started, 1)
    ready = [pod for pod in servers(lab) if pod.metadata.ownerReferences]
    case.expect(len(ready) == 3, f"expected 3 ready nginx replicas after 45 seconds, but found {len(ready)}")
    for pod in servers(lab):
        value = lab.kubectl(f"exec {pod.metadata.name} -- printenv LIMIT", echo=False).stdout.strip()
        case.expect(
            value == "100",
            f"LIMIT is {value or 'not set'} in the container, but it must be 100",
            hint='Keep the variable under `env`, and write its value as a string: `value: "100"`.',
        )


@check(
    "Other Pods can load http://page",
    answers=("manifest",),
    hint="`kubectl describe service page` lists the Service's Pods after `Endpoints`.\n"
    "The Pods have the label `app: page`, so the Service's selector must be `app: page` too.",
)
def reached(case):
    lab = case.begin(started, 1)
    case.expect(observe.serves(lab, "page", "nginx"), "http://page does not return the web page")
