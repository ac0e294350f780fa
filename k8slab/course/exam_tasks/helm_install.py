"""Render and install a Helm chart with values."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import Own, Setup, values
from k8slab.course.exam_tasks._state import State, field
from k8slab.notebook.lab import Lab

TITLE = "Install a chart"
DOMAINS = {"cka": "architecture", "ckad": "deployment"}
LESSONS = ("kustomize-and-helm",)
TASK = """
Use the chart `web` in version {version} from the Helm repository `https://charts.example.com`.

- Install it as the release `{app}` in the new namespace `{ns2}`.
- Use the chart's values to run {replicas} replicas, with a Service on port {port}.
- Write the manifests that the chart renders with these settings to `/root/{app}.yaml`.

The lab's `helm` has only the basic commands and flags. `helm help` lists them.
"""
SOLUTION = """
helm repo add example https://charts.example.com
helm show values example/web --version {version}
VALUES='--set replicaCount={replicas} --set service.port={port}'
helm install {app} example/web --version {version} -n {ns2} --create-namespace $VALUES
helm template {app} example/web --version {version} -n {ns2} $VALUES > /root/{app}.yaml
"""
EXPLANATION = """
`helm show values` lists the settings that a chart has, and `--set` overrides them. Without `--version`, Helm takes the
newest chart. `helm template` takes the same arguments as `helm install`, and only prints the manifests.
"""


def own(random: Random) -> Own:
    version, image = random.choice((("1.0.0", "1.27"), ("1.1.0", "1.28")))
    return values(random, version=version, image=image)


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    return setup.done("1s")


@check("The release has the chart version", points=2, answers=("journal",))
def installed(case: Case) -> None:
    state = State(case)
    state.equal("chart", state.release("{app}", "{ns2}")[0], "web-{version}")


@check("Its values set the replicas and the port", points=2, answers=("journal",))
def configured(case: Case) -> None:
    state = State(case)
    _, settings = state.release("{app}", "{ns2}")
    state.equal("replicaCount", field(settings, "replicaCount"), "{replicas}")
    state.equal("service.port", field(settings, "service.port"), "{port}")
    state.available(replicas=case.own["replicas"], namespace="{ns2}")


@check("The rendered manifests are in the file", points=1, answers=("journal",))
def rendered(case: Case) -> None:
    state = State(case)
    text = state.file("/root/{app}.yaml")
    for line in ("name: {app}", "replicas: {replicas}", "port: {port}", "nginx:{image}"):
        state.expect(state.contains(text, line), f"`/root/{{app}}.yaml` does not contain `{line}`")
