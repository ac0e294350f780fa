"""The challenge: a Pod that runs under the restricted standard."""

from k8slab.course import check, observe


@check("The Pod of worker runs under the restricted standard", answers=("manifest",))
def runs_restricted(case):
    lab = case.lab(workers=1)
    lab.kubectl("create namespace secure", echo=False)
    lab.kubectl("label namespace secure pod-security.kubernetes.io/enforce=restricted", echo=False)
    case.apply(lab)
    observe.expect_restricted(case, lab, "secure")
    lab.run("30s")
    case.expect(observe.find(lab, "deployments", "worker", "secure"), "the namespace secure has no Deployment worker")
    pods = observe.deployed(lab, "worker", "secure", ready=False)
    case.expect(
        pods,
        "Pod Security admission rejects the Pod",
        hint="The warning below your YAML cell lists the missing settings. The table above shows where each belongs.",
    )
    case.expect(observe.uses(pods[0], "busybox:1.37"), "the Pod must keep the image busybox:1.37")
    case.expect(
        observe.is_ready(pods[0]),
        "the Pod was admitted, but its container is not running",
        hint="`runAsNonRoot` does not choose a user, and this image runs as root. Add `runAsUser: 1000`.",
    )
