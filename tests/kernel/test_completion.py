"""Tab and Shift-Tab in cells: fields, values and names that exist; a bar marks the cursor."""

from __future__ import annotations

import pytest

from k8slab import Lab
from k8slab.kernel.completion import complete
from k8slab.kernel.inspection import inspect
from k8slab.programs.runtime.program import Program

POD = "apiVersion: v1\nkind: Pod\nmetadata:\n  name: a\nspec:\n  containers:\n  - name: web\n    "


@pytest.fixture(scope="module")
def namespace():
    lab = Lab(workers=2)
    lab.kubectl("create configmap settings --from-literal=a=b", echo=False)
    lab.images["shop:v2"] = Program()
    return {"lab": lab}


def cursor(text):
    return text.replace("|", "", 1), text.index("|")


@pytest.mark.parametrize(
    ("cell", "written", "offered"),
    [
        ("lab.fail_node('wor|", "wor", ["worker-1", "worker-2"]),
        ("lab.faults.pause('replicas|", "replicas", ["replicaset-controller"]),
        ('lab.why("node/con|', "node/con", ["node/control-plane-1"]),
        ("kubectl cordon worker|", "worker", ["worker-1", "worker-2"]),
        ("apiVersion: apps/v1\nkind: Dep|", "Dep", ["Deployment"]),
        ("kind: Deployment\napiVersion: |", "", ["apps/v1"]),
        ("apiVersion: apps/v1\nkind: Deployment\nspec:\n  rep|", "rep", ["replicas: "]),
        (POD + "im|", "im", ["image: ", "imagePullPolicy: "]),
        (POD + "im|age: nginx", "im", ["image", "imagePullPolicy"]),
        (POD + "image: sho|", "sho", ["shop:v2"]),
        (POD + "imagePullPolicy: |", "", ["Always", "IfNotPresent", "Never"]),
        (POD + "envFrom:\n    - configMapRef:\n        name: set|", "set", ["settings"]),
        (POD + "image: nginx\n  nodeName: work|", "work", ["worker-1", "worker-2"]),
        (POD + "resources:\n      limits:\n        |", "", ["cpu: ", "ephemeral-storage: ", "memory: "]),
        ("kind: Pod\n---\nkind: Service\napiVersion: v1\nspec:\n  ty|", "ty", ["type: "]),
        ("%%apply\nkind: PersistentVolumeClaim\nspec:\n  accessModes:\n  - ReadO|", "ReadO", ["ReadOnlyMany"]),
    ],
)
def test_what_is_offered(namespace, cell, written, offered):
    text, offset = cursor(cell)
    found = complete(text, offset, namespace)
    assert text[found.start : offset] == written
    assert found.texts == offered


@pytest.mark.parametrize("cell", ["x = la|", "print('wor|", "kind = 5\nki|", "%%bash\nkind: P|"])
def test_python_is_left_to_python(namespace, cell):
    assert complete(*cursor(cell), namespace) is None


def test_without_a_lab_nothing_is_made():
    namespace = {}
    assert complete("kubectl get po", 14, namespace) is None
    assert namespace == {}


@pytest.mark.parametrize(
    ("cell", "said"),
    [
        (POD + "imagePull|Policy: Always", "FIELD: imagePullPolicy <string>\nENUM:\n    Always\n"),
        ("kind: Service\napiVersion: v1\nspec:\n  ty|pe: NodePort", "FIELD: type <string>"),
        (POD.replace("name: a", "labels:\n    app: a").replace("app", "ap|p"), "FIELD: labels <map[string]string>"),
        ("kubectl rollout sta|tus deploy web", "Wait until a rollout is complete."),
    ],
)
def test_what_is_said_about_what_stands_at_the_cursor(namespace, cell, said):
    assert said in inspect(*cursor(cell), namespace)


def test_nothing_is_said_about_python(namespace):
    assert inspect("print(3)", 2, namespace) == ""
