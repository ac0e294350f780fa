"""Move a manifest off API versions that were removed."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import NGINX, Own, Setup, values
from k8slab.course.exam_tasks._state import State
from k8slab.notebook.lab import Lab

TITLE = "A manifest from an old cluster"
DOMAINS = {"ckad": "observability"}
LESSONS = ("kustomize-and-helm",)
TASK = """
`/root/{app}.yaml` was written for an old version of Kubernetes, and this cluster rejects it.

- Update the file to API versions that this cluster serves, without changing what it means.
- Apply it. It creates a Deployment, a CronJob and a PodDisruptionBudget in the namespace `{ns}`.
"""
SOLUTION = r"""
kubectl api-resources | grep -e deployments -e cronjobs -e poddisruptionbudgets
sed -i 's|extensions/v1beta1|apps/v1|; s|/v1beta1|/v1|' {app}.yaml
sed -i 's|^  replicas: .*|&\n  selector:\n    matchLabels:\n      app: {app}|' {app}.yaml
kubectl apply -f {app}.yaml
"""
EXPLANATION = """
`kubectl api-resources` shows the group and version that the cluster serves for each kind. Changing `apiVersion` is not
always enough: in `apps/v1`, a Deployment must have a `selector`, which the old version derived from the template.
"""
MANIFEST = """
apiVersion: extensions/v1beta1
kind: Deployment
metadata:
  name: {app}
  namespace: {ns}
spec:
  replicas: {replicas}
  template:
    metadata:
      labels:
        app: {app}
    spec:
      containers:
      - name: main
        image: nginx:1.29
---
apiVersion: batch/v1beta1
kind: CronJob
metadata:
  name: {app}
  namespace: {ns}
spec:
  schedule: 0 4 * * 0
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
          - name: cleanup
            image: busybox:1.37
---
apiVersion: policy/v1beta1
kind: PodDisruptionBudget
metadata:
  name: {app}
  namespace: {ns}
spec:
  minAvailable: 1
  selector:
    matchLabels:
      app: {app}
"""


def own(random: Random) -> Own:
    return values(random)


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    setup.write("/root/{app}.yaml", MANIFEST)
    return setup.done("1s")


@check("The cluster accepts the file", points=2, answers=("journal",))
def accepted(case: Case) -> None:
    state = State(case)
    result = state.sh("kubectl apply --dry-run=server -o name -f /root/{app}.yaml")
    state.expect(result.exit_code == 0, f"the file is rejected: {result.stderr.strip()[:200]}")
    for kind in ("Deployment", "CronJob", "PodDisruptionBudget"):
        state.expect(f"{kind.lower()}." in result.stdout, f"the file no longer has its {kind}")


@check("The objects exist", points=2, answers=("journal",))
def applied(case: Case) -> None:
    state = State(case)
    state.image(state.available(replicas=case.own["replicas"])[0].spec.containers[0], NGINX)
    state.schedule(state.get("CronJob").spec.schedule, "0 4 * * 0")
    budget = state.get("PodDisruptionBudget")
    state.equal("minAvailable", budget.spec.minAvailable, 1)
    state.expect(budget.status.expectedPods, "the budget's selector matches no Pods")
