"""Public checks of the exercise "A web server under the restricted standard"."""

from k8slab.course import check, observe

LABEL = "pod-security.kubernetes.io/enforce"
ENFORCE = f"label namespace shop {LABEL}=restricted {LABEL}-version=latest --overwrite"


def serving(case, lab):
    """Replace the web server's Pods, expect the new ones to answer, and return them."""
    lab.kubectl("rollout restart deployment storefront -n shop", echo=False)
    lab.run("1m")
    # A readiness probe with a delay makes a correct rollout take longer.
    observe.eventually(lab, lambda: observe.rolled_out(lab, "storefront", "shop"), 120)
    case.expect(observe.find(lab, "deployments", "storefront", "shop"), "the Deployment `storefront` was deleted")
    pods = observe.deployed(lab, "storefront", "shop", ready=False)
    case.expect(
        "image will run as root" not in lab.kubectl("get pods -n shop -o json", echo=False).stdout,
        "the kubelet refuses to start a container as root",
        hint="`runAsNonRoot` does not choose a user. This image also needs `runAsUser`.",
    )
    case.expect(
        observe.rolled_out(lab, "storefront", "shop") and not any(map(observe.restarts, pods)),
        "new Pods of `storefront` are rejected or do not keep running",
        hint="If there is no new Pod, read `kubectl get events -n shop`. If it does not start, describe it. "
        "If it crashes, its log names a directory that needs an `emptyDir` volume.",
    )
    case.expect(len(pods) >= 2, f"{len(pods)} of 2 replicas are ready")
    case.expect(observe.runs_default_command(pods[0], "storefront:3.1"), "the Pods no longer run `storefront:3.1`")
    case.expect(observe.fetch(lab, "http://storefront.shop"), "the Service `storefront` does not answer")
    return pods


@check(
    "The web server runs and answers under the `restricted` standard",
    points=3,
    answers=("journal",),
    hint="`restricted` needs `runAsNonRoot`, `seccompProfile`, `allowPrivilegeEscalation` and `capabilities`.",
)
def runs_restricted(case):
    lab = case.replay()
    lab.kubectl(ENFORCE, echo=False)
    serving(case, lab)


@check(
    "It answers with a read-only root file system",
    points=2,
    answers=("journal",),
    hint="Set `readOnlyRootFilesystem: true` in the container's `securityContext`.",
)
def read_only(case):
    lab = case.replay()
    pod = serving(case, lab)[0]
    sidecars = [one for one in pod.spec.initContainers or () if one.restartPolicy == "Always"]
    for name in (
        one.name for one in (*pod.spec.containers, *sidecars) if observe.is_image(one.image, "storefront:3.1")
    ):
        written = lab.kubectl(f"exec {pod.metadata.name} -n shop -c {name} -- touch /test", echo=False)
        case.expect("Read-only file system" in written.stderr, "the container's root file system is not read-only")


@check(
    "The namespace rejects Pods that violate `restricted`",
    points=2,
    answers=("journal",),
    hint="Label the namespace with the mode `enforce` and the standard `restricted`. `warn` rejects nothing.",
)
def enforced(case):
    observe.expect_restricted(case, case.replay(), "shop")
