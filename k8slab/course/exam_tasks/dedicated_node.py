"""Reserve a node with a taint, and place a Deployment on it."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import Own, Setup, values
from k8slab.course.exam_tasks._state import State, field
from k8slab.notebook.lab import Lab

TITLE = "A node for one team"
DOMAINS = {"cka": "workloads"}
LESSONS = ("placement-and-limits", "nodes")
TASK = """
Reserve the node `{node}` for the Deployment `{app}` in the namespace `{ns}`.

- Give the node the taint `team={ns}:NoSchedule` and the label `team={ns}`.
- All Pods of the Deployment must run there. Use a required node affinity for that label, so that they can run nowhere
  else.
"""
SOLUTION = """
kubectl taint node {node} team={ns}:NoSchedule
kubectl label node {node} team={ns}
cat > patch.yaml <<'EOF'
spec:
  template:
    spec:
      tolerations:
      - {key: team, value: {ns}, effect: NoSchedule}
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
            - matchExpressions:
              - {key: team, operator: In, values: [{ns}]}
EOF
kubectl -n {ns} patch deployment {app} --patch-file patch.yaml
"""
EXPLANATION = """
A taint keeps other Pods off the node, and a toleration only allows a Pod there. The node affinity is what keeps the Pod
off all other nodes. Reserving a node needs both.
"""


def own(random: Random) -> Own:
    return values(random, node=f"worker-{random.randint(1, 2)}")


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own, workers=2)
    setup.deployment(replicas=own["replicas"])
    return setup.done()


@check("The node has the taint and the label", points=1, answers=("journal",))
def node(case: Case) -> None:
    state = State(case)
    node = state.get("Node", "{node}", None)
    taints = [f"{one.key}={one.value}:{one.effect}" for one in node.spec.taints or ()]
    state.expect(state.fill("team={ns}:NoSchedule") in taints, "`{node}` lacks the taint `team={ns}:NoSchedule`")
    state.equal("team", field(node, "metadata.labels.team"), "{ns}")


@check("The Pods run only on that node", points=3, answers=("journal",))
def placed(case: Case) -> None:
    state = State(case)
    required = field(state.template(), "affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution")
    state.expect("'team'" in repr(required), "the Pod template has no required node affinity for the label `team`")
    state.kubectl("taint node {node} team={ns}:NoSchedule --overwrite")
    state.recreate_pods()
    state.confined("{app}", "{node}")
