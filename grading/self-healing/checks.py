"""Hidden checks of the exercise "Self-healing"."""

from public_checks import eviction_delays, expect_fast_replacement, replicas, started

from k8slab.course import check, observe


@check(
    "The Deployment web runs 3 replicas of nginx",
    points=2,
    answers=("manifest",),
    hint="Write a Deployment named web with 3 replicas. Its ReplicaSet replaces lost Pods.",
)
def three_copies_run(case):
    case.begin(started, "manifest", 3)


@check(
    "Deleted Pods are replaced",
    points=2,
    answers=("manifest",),
    hint="Write a Deployment named web with 3 replicas. Its ReplicaSet replaces lost Pods.",
)
def any_pod_comes_back(case):
    lab = case.begin(started, "manifest", 3)
    deleted = {pod.metadata.uid for pod in replicas(lab)}
    lab.kubectl("delete pods -l app=web --wait=false", echo=False)
    lab.run("45s")
    new = [pod for pod in replicas(lab) if pod.metadata.uid not in deleted]
    case.expect(len(new) == 3, f"45 seconds after the Pods were deleted, {len(new)} of 3 replacements are ready")


@check(
    "Pods that are lost with their node are replaced",
    points=2,
    answers=("manifest",),
    hint="The Pods of a failed node are evicted when their toleration ends, and replaced if another node can run them.",
)
def survives_a_dead_worker(case):
    lab = case.begin(started, "manifest", 3)
    failed = replicas(lab)[0].spec.nodeName
    lab.fail_node(failed)
    lab.run("8m")
    left = [pod for pod in replicas(lab) if pod.spec.nodeName != failed]
    case.expect(len(left) == 3, f"8 minutes after {failed} failed, {len(left)} of 3 replicas are ready on other nodes")


@check(
    "eviction_seconds is the time until the replacement",
    answers=("eviction_seconds",),
    hint="Measure from the power cut, not from NotReady: about 50 seconds until NotReady, then 300 seconds of "
    "toleration.",
)
def measured(case):
    seconds = case.answer("eviction_seconds", (int, float))
    delays = case.measured(eviction_delays)
    case.expect(
        min(delays) - 15 <= seconds <= max(delays) + 15,
        f"with the default settings, it does not take {seconds:g} seconds",
    )


@check(
    "The second manifest recovers within 100 seconds",
    points=2,
    answers=("fast_manifest",),
    hint="The toleration for node.kubernetes.io/unreachable decides how long a Pod waits on a node without power.",
)
def replaced_quickly(case):
    expect_fast_replacement(case)


@check(
    "Your cluster runs 5 replicas of web",
    answers=("journal",),
    hint="Run `kubectl scale deployment web --replicas=5` after your last YAML cell.",
)
def scaled_to_five(case):
    lab = case.replay()
    web = observe.find(lab, "deployments", "web")
    case.expect(web, "there is no Deployment named web in your cluster")
    case.expect(web.spec.replicas == 5, f"web ends with {web.spec.replicas} replicas, not 5")
    case.expect(len(replicas(lab)) == 5, f"{len(replicas(lab))} of 5 replicas of web are ready")
