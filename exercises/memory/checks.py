"""Public checks of the exercise "A container that keeps restarting"."""

import re

from k8slab.course import check, observe
from k8slab.objects import amounts


def stable(case):
    """Return the learner's cluster after 4 more minutes, and the Pods of cache, which must not have restarted."""
    lab = case.replay()
    lab.run("30s")
    before = {pod.metadata.uid: observe.restarts(pod) for pod in observe.deployed(lab, "cache", ready=False)}
    case.expect(before, "the Deployment cache has no Pod")
    lab.run("4m")
    pods = observe.deployed(lab, "cache")
    case.expect(
        before == {pod.metadata.uid: observe.restarts(pod) for pod in pods},
        "the cache did not run for 4 minutes without a restart",
    )
    return lab, pods


@check(
    "The cache runs without restarts",
    answers=("journal",),
    hint="`kubectl describe pod` shows why the container exited, under `Last State`.\n"
    "`OOMKilled` means that it used more memory than its limit. The variable `CACHE` sets how much it uses.\n"
    "Run `kubectl set env deployment/cache CACHE=150M`.",
)
def stays(case):
    case.begin(stable)


@check(
    "It keeps its memory limit, and caches at least 100 MB",
    answers=("journal",),
    hint="Set the variable `CACHE` to at least `100M`, and below the limit of `200Mi`.",
)
def limit(case):
    lab, pods = case.begin(stable)
    for pod in pods:
        cache = next((one for one in pod.spec.containers if "polinux/stress" in one.image), None)
        case.expect(cache, "the Pod no longer runs the cache's image")
        limits = (cache.resources.limits if cache.resources else None) or {}
        case.expect(
            amounts(limits).get("memory") == 200 * 2**20,
            f"the memory limit is {limits.get('memory', 'not set')}, but it must stay 200Mi",
            hint="Restore it with `kubectl set resources deployment cache --limits=memory=200Mi`.",
        )
        used = re.search(r"(\d+)Mi", lab.kubectl(f"top pod {pod.metadata.name} --no-headers", echo=False).stdout)
        # 100 MB is 95Mi.
        case.expect(used and int(used[1]) >= 95, f"the cache uses {used[0] if used else 'no memory'}, less than 100 MB")
