"""Upgrade one Helm release, roll one back, and uninstall a third."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import Own, Setup, values
from k8slab.course.exam_tasks._state import State, field
from k8slab.notebook.lab import Lab

TITLE = "Maintain Helm releases"
DOMAINS = {"cka": "architecture", "ckad": "deployment"}
LESSONS = ("kustomize-and-helm",)
TASK = """
The namespace `{ns}` has three Helm releases. Their repository is already added.

- Upgrade `{app}` to chart version 1.2.0 and to {replicas} replicas. It must keep its other values.
- The last upgrade of `{app2}` broke it. Roll it back.
- Uninstall the release that uses the chart `redis`.

The lab's `helm` has only the basic commands and flags. `helm help` lists them.
"""
SOLUTION = """
helm list -n {ns}
helm search repo
helm get values {app} -n {ns} | grep -v USER-SUPPLIED > values.yaml
helm upgrade {app} example/web -n {ns} --version 1.2.0 -f values.yaml --set replicaCount={replicas}
helm history {app2} -n {ns}
helm rollback {app2} 1 -n {ns}
helm uninstall {app3} -n {ns}
"""
EXPLANATION = """
An upgrade with `--set` or `-f` starts again from the chart's defaults, so pass the old values too; `helm get values`
prints them. `helm upgrade --reuse-values` keeps them for you. A rollback creates a new
revision with the chart and the values of an older one.
"""
RELEASES = """
helm repo add example https://charts.example.com
helm install {app} example/web -n {ns} --version 1.0.0 --set message={token}
helm install {app2} example/web -n {ns} --version 1.0.0
helm install {app3} example/redis -n {ns}
sleep 15
helm upgrade {app2} example/web -n {ns} --version 1.0.0 --set image.tag=1.92.0
"""


def own(random: Random) -> Own:
    return values(random)


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    setup.sh(RELEASES)
    return setup.done("10s")


def has_history(state: State, name: str, revision: int) -> None:
    rows = state.sh(f"helm history {name} -n {{ns}}").stdout.splitlines()[1:]
    is_kept = any(int(row.split()[0]) >= revision for row in rows)
    state.expect(is_kept, f"the release `{name}` was uninstalled and installed again")


@check("The release `{app}` is upgraded, and keeps its values", points=2, answers=("journal",))
def upgraded(case: Case) -> None:
    state = State(case)
    chart, settings = state.release("{app}")
    state.equal("chart", chart, "web-1.2.0")
    state.equal("replicaCount", field(settings, "replicaCount"), "{replicas}")
    state.equal("message", field(settings, "message"), "{token}")
    has_history(state, "{app}", 2)
    state.available(replicas=case.own["replicas"])


@check("The release `{app2}` is rolled back", points=2, answers=("journal",))
def rolled_back(case: Case) -> None:
    state = State(case)
    chart, settings = state.release("{app2}")
    state.expect(field(settings, "image.tag") != "1.92.0", "the release `{app2}` still has the wrong image tag")
    state.equal("chart", chart, "web-1.0.0")
    has_history(state, "{app2}", 3)
    state.available("{app2}")


@check("The Redis release `{app3}` is uninstalled", points=1, answers=("journal",))
def uninstalled(case: Case) -> None:
    state = State(case)
    listed = state.sh("helm list -n {ns}").stdout
    state.expect("redis" not in listed, "the release `{app3}` is still installed")
    state.expect(state.find("Deployment", "{app3}") is None, "the Deployment `{app3}` still exists")
    for name in ("{app}", "{app2}"):
        state.release(name)
