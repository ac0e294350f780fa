"""Roll a Deployment back to its last working revision."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import NGINX, Own, Setup, values
from k8slab.course.exam_tasks._state import State
from k8slab.notebook.lab import Lab

TITLE = "A release went wrong"
DOMAINS = {"cka": "workloads", "ckad": "deployment"}
LESSONS = ("rollouts",)
TASK = """
The latest updates of the Deployment `{app}` in the namespace `{ns}` failed.

- Write the number of the newest revision that works to `/root/revision.txt`. Use its number before the rollback.
- Roll the Deployment back to that revision.
"""
SOLUTION = """
kubectl -n {ns} get replicasets -o wide
kubectl -n {ns} rollout history deployment {app}
kubectl -n {ns} rollout history deployment {app} --revision={good}
echo {good} > /root/revision.txt
kubectl -n {ns} rollout undo deployment {app} --to-revision={good}
kubectl -n {ns} rollout status deployment {app}
"""
EXPLANATION = """
The two newest revisions both have images that cannot be pulled, so a plain `kubectl rollout undo` only goes from one to
the other. The ReplicaSet that still has ready Pods belongs to revision {good}. After the rollback, that revision gets a
new number.
"""


def own(random: Random) -> Own:
    return values(random, good=random.randint(2, 7))


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    setup.deployment(replicas=2, container="env: [{name: RELEASE, value: r1}]")
    for number in range(2, own["good"] + 1):
        setup.lab.run("15s")
        setup.kubectl(f"set env deployment/{{app}} RELEASE=r{number}")
    for image in ("nginx:1.92", "ngnix:1.29"):
        setup.lab.run("15s")
        setup.kubectl(f"set image deployment/{{app}} main={image}")
    return setup.done("10s")


@check("The number of the working revision", points=1, answers=("journal",))
def named(case: Case) -> None:
    state = State(case)
    state.answer("/root/revision.txt", "{good}")


@check("The Deployment runs that revision", points=3, answers=("journal",))
def rolled_back(case: Case) -> None:
    state = State(case)
    pod = state.available()[0]
    state.image(pod.spec.containers[0], NGINX)
    state.equal("RELEASE", state.exec(pod, "printenv RELEASE"), "r{good}")
