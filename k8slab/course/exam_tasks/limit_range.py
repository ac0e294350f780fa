"""Create a LimitRange and a ResourceQuota."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import NGINX, Own, Setup, values
from k8slab.course.exam_tasks._state import State, field
from k8slab.lab import Lab

TITLE = "Rules for a namespace"
DOMAINS = {"ckad": "configuration"}
LESSON = "placement-and-limits"
TASK = """
Set up the namespace `{ns}`. Name the objects that you create `{ns}`.

- A container that states no resources gets a memory request of {request}Mi and a memory limit of {limit}Mi.
- A container with a memory limit above 1Gi is rejected.
- The namespace can hold at most {pods} Pods, which request at most {total}Gi of memory in total.
"""
SOLUTION = """
kubectl -n {ns} apply -f - <<'EOF'
apiVersion: v1
kind: LimitRange
metadata:
  name: {ns}
spec:
  limits:
  - type: Container
    defaultRequest: {memory: {request}Mi}
    default: {memory: {limit}Mi}
    max: {memory: 1Gi}
EOF
kubectl -n {ns} create quota {ns} --hard=pods={pods},requests.memory={total}Gi
"""
EXPLANATION = """
A LimitRange applies to each container: `defaultRequest` is the default request, `default` is the default limit, and
`max` is the highest limit. A ResourceQuota limits the totals of a namespace. Admission applies both only to new Pods.
A quota on memory requests rejects Pods that have none, so the default request is what lets such Pods in.
"""


def own(random: Random) -> Own:
    sizes = {"request": random.choice((64, 96, 128)), "limit": random.choice((256, 384, 512))}
    return values(random, **sizes, pods=random.randint(8, 20), total=random.randint(2, 6))


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    return setup.done("1s")


@check("Containers get the defaults", points=2, answers=("journal",))
def defaults(case: Case) -> None:
    state = State(case)
    state.get("LimitRange", "{ns}")
    # The candidate's own test Pods may have used up the quota.
    state.kubectl("delete all --all --force --grace-period=0 --wait=false")
    state.lab.run("10s")
    created = state.kubectl(f"run no-resources --image={NGINX}")
    state.expect(created.exit_code == 0, f"a Pod without resources is rejected: {created.stderr.strip()}")
    resources = state.get("Pod", "no-resources").spec.containers[0].resources
    state.quantity("requests", field(resources, "requests"), "memory", "{request}Mi")
    state.quantity("limits", field(resources, "limits"), "memory", "{limit}Mi")


@check("Larger containers are rejected", points=1, answers=("journal",))
def maximum(case: Case) -> None:
    state = State(case)
    items = [one for one in state.get("LimitRange", "{ns}").spec.limits if one.type == "Container"]
    state.expect(items, "the LimitRange has no item of type `Container`")
    state.quantity("max", {key: value for one in items for key, value in (one.max or {}).items()}, "memory", "1Gi")


@check("The totals are limited", points=1, answers=("journal",))
def totals(case: Case) -> None:
    state = State(case)
    hard = state.get("ResourceQuota", "{ns}").spec.hard or {}
    state.quantity("hard", hard, "count/pods" if "count/pods" in hard else "pods", "{pods}")
    state.quantity("hard", hard, "memory" if "memory" in hard else "requests.memory", "{total}Gi")
