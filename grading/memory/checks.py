"""Hidden checks of the exercise "A container that keeps restarting"."""

import re

from public_checks import stable

from k8slab.course import check
from k8slab.objects import amounts


@check(
    "The cache runs without restarts",
    points=2,
    answers=("journal",),
    hint="`kubectl describe pod` shows the Last State. OOMKilled means that the container exceeded its memory limit.",
)
def stays(case):
    case.begin(stable)


@check(
    "It keeps its memory limit, and caches at least 100 MB",
    points=3,
    answers=("journal",),
    hint="The variable CACHE sets the size of the cache: at least 100M, and less than the limit of 200Mi.",
)
def useful(case):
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
