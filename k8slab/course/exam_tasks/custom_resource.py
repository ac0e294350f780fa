"""Discover custom resources, and create one that fits its schema."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import Own, Setup, values
from k8slab.course.exam_tasks._state import State, field
from k8slab.notebook.lab import Lab

TITLE = "Use an extension of the API"
DOMAINS = {"cka": "architecture", "ckad": "configuration"}
LESSONS = ("crds-and-operators",)
TASK = """
An operator's CustomResourceDefinitions are installed in the API group `{ns2}.example.com`.

- Write their names, one on each line, to `/root/crds.txt`.
- Create a `Backup` named `{app}` in the namespace `{ns}`. It backs up the claim `{app}-data` and keeps {count} copies.
  Look up the fields in the resource's schema.
"""
SOLUTION = """
kubectl get crds -o custom-columns=:metadata.name | grep {ns2}.example.com > /root/crds.txt
kubectl explain backup.spec --recursive
kubectl -n {ns} apply -f - <<'EOF'
apiVersion: {ns2}.example.com/v1
kind: Backup
metadata:
  name: {app}
spec:
  source:
    claimName: {app}-data
  {keep}: {count}
EOF
"""
EXPLANATION = """
A CustomResourceDefinition is named `PLURAL.GROUP`. Its schema makes `kubectl explain` work as for built-in kinds, and
the first lines of that output give the group and version for `apiVersion`.
"""
DEFINITION = """
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: PLURAL.GROUP}
spec:
  group: GROUP
  scope: Namespaced
  names: {kind: KIND, plural: PLURAL}
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            required: [source]
            properties:
              {keep}: {type: integer, minimum: 1, description: The number of copies to keep.}
              source:
                type: object
                description: Where the data is.
                properties:
                  claimName: {type: string, description: The name of a PersistentVolumeClaim.}
"""


def own(random: Random) -> Own:
    return values(random, count=random.randint(3, 9), keep=random.choice(("retention", "historyLimit", "maxCopies")))


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    for kind, group in (("Backup", "{ns2}"), ("Restore", "{ns2}"), ("Mirror", "sync")):
        text = DEFINITION.replace("KIND", kind).replace("PLURAL", f"{kind.lower()}s")
        setup.apply(text.replace("GROUP", f"{group}.example.com"))
    return setup.done("2s")


@check("The definitions are listed", points=1, answers=("journal",))
def listed(case: Case) -> None:
    state = State(case)
    names = sorted(one.rpartition("/")[2] for one in state.file("/root/crds.txt").split())
    state.equal("/root/crds.txt", names, "[backups.{ns2}.example.com, restores.{ns2}.example.com]")


@check("The custom resource has the right fields", points=3, answers=("journal",))
def created(case: Case) -> None:
    state = State(case)
    backup = state.get("Backup")
    state.equal("spec.source.claimName", field(backup, "spec.source.claimName"), "{app}-data")
    state.equal("spec.{keep}", field(backup, state.fill("spec.{keep}")), "{count}")
