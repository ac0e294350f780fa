"""Write and apply a Kustomize overlay."""

import json
from random import Random
from typing import Any

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import NGINX, Own, Setup, values
from k8slab.course.exam_tasks._state import State, field
from k8slab.notebook.lab import Lab

TITLE = "A production variant"
DOMAINS = {"cka": "architecture", "ckad": "deployment"}
LESSONS = ("kustomize-and-helm",)
TASK = """
`/root/{app}/base` is a Kustomize base. Without changing it, write an overlay in `/root/{app}/prod`.

- It puts all objects in the namespace `{ns}`, and gives their names the prefix `prod-`.
- It runs {replicas} replicas of the image `nginx:1.29`.

Then apply the overlay.
"""
SOLUTION = """
mkdir /root/{app}/prod
cat > /root/{app}/prod/kustomization.yaml <<'EOF'
resources:
- ../base
namespace: {ns}
namePrefix: prod-
replicas:
- name: {app}
  count: {replicas}
images:
- name: nginx
  newTag: "1.29"
EOF
kubectl apply -k /root/{app}/prod
"""
EXPLANATION = """
An overlay lists the base under `resources` and adds transformations. `replicas` refers to the Deployment by its name in
the base, and `images` to the image's name, not the container's. `kubectl kustomize DIRECTORY` previews the result.
"""
BASE = """
mkdir -p {app}/base && cd {app}/base
kubectl create deployment {app} --image=nginx:1.28 --dry-run=client -o yaml > deployment.yaml
kubectl create service clusterip {app} --tcp=80:80 --dry-run=client -o yaml > service.yaml
printf 'resources:\\n- deployment.yaml\\n- service.yaml\\n' > kustomization.yaml
"""


def own(random: Random) -> Own:
    return values(random)


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    setup.sh(BASE)
    return setup.done("1s")


def built(state: State, kind: str) -> Any:
    result = state.sh(f"kubectl kustomize /root/{{app}}/prod | yq -o json 'select(.kind == \"{kind}\")'")
    state.expect(result.stdout.strip(), f"`kubectl kustomize /root/{{app}}/prod` prints no {kind}")
    return json.JSONDecoder().raw_decode(result.stdout.strip())[0]


@check("The overlay sets the namespace and the prefix", points=1, answers=("journal",))
def names(case: Case) -> None:
    state = State(case)
    for kind in ("Deployment", "Service"):
        metadata = built(state, kind)["metadata"]
        state.equal("metadata.namespace", metadata.get("namespace"), "{ns}")
        state.equal("metadata.name", metadata.get("name"), "prod-{app}")


@check("The overlay sets replicas and image, and the base does not", points=2, answers=("journal",))
def settings(case: Case) -> None:
    state = State(case)
    deployment = built(state, "Deployment")
    state.equal("spec.replicas", field(deployment, "spec.replicas"), "{replicas}")
    for container in field(deployment, "spec.template.spec.containers") or [None]:
        state.image(container, NGINX)
    state.files_unchanged("/root/{app}/base/*")
    uses_base = state.sh("rm -r /root/{app}/base; kubectl kustomize /root/{app}/prod").exit_code
    state.expect(uses_base, "the overlay does not use the base")


@check("The overlay is applied", points=1, answers=("journal",))
def applied(case: Case) -> None:
    state = State(case)
    state.image(state.available("prod-{app}", case.own["replicas"])[0].spec.containers[0], NGINX)
    state.get("Service", "prod-{app}")
