"""A repository on a check's cluster: rejected objects, supplied ones, and the places in feedback."""

import pytest

from k8slab.classroom.grader.checks.case import PastCase, Together
from k8slab.classroom.grader.checks.messages import Evidence
from k8slab.classroom.grader.repository.applying import needs_all_objects
from k8slab.classroom.grader.repository.places import rejection_notes, with_places
from k8slab.classroom.grader.repository.report import Place
from k8slab.classroom.grader.repository.settings_file import SUPPLIES
from k8slab.course import check, observe
from k8slab.course.checks.check import Failed
from tests.classroom.grader.repository.samples import JOB, POD

SETTINGS = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: %s, namespace: shop}\n"
BY_HAND = """apiVersion: v1
kind: Pod
metadata: {name: web, namespace: shop}
spec:
  nodeSelector: {kubernetes.io/hostname: minikube}
  serviceAccountName: reader
  priorityClassName: high
  containers:
  - name: web
    image: nginx:${TAG}
    envFrom: [{configMapRef: {name: own}}, {configMapRef: {name: settings}}]
    env: [{name: A, valueFrom: {secretKeyRef: {name: login, key: a}}}]
  - {name: local, image: me/tool:1, imagePullPolicy: Never}
  volumes:
  - {name: data, persistentVolumeClaim: {claimName: data}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: own}
data: {B: mine}
"""


def case_of(*documents, supply=()):
    together = Together()
    evidence = Evidence({"manifest": "---\n".join(documents)}, {}, None, supply=supply)
    return PastCase(evidence, 1, together=together), together.applied


def test_the_objects_after_a_rejected_one_are_applied_and_each_error_is_reported_once():
    generated = POD.replace("{name: report}", "{generateName: once-}")
    case, log = case_of(JOB.replace("image:", "imag:"), SETTINGS % "a", SETTINGS % "b", POD, generated)
    lab = case.lab(workers=0)
    assert [one.metadata.name for one in lab.apply(case.manifest())] == ["report"]
    assert len(lab.list("pods", namespace="default")) == 2
    places = [Place("Job", "report", "job.yaml", 6), *(Place("ConfigMap", n, f"{n}.yaml", 1, "shop") for n in "ab")]
    job, settings = rejection_notes(log.rejected * 2, places)
    assert job.startswith("`job.yaml`, line 16, column 9: unknown field")
    assert settings.count("not found") == 1 and "`a.yaml`" in settings and "1 more in `b.yaml`" in settings


def test_a_check_that_only_applies_needs_every_object():
    assert needs_all_objects(check("")(lambda case: case.applied(workers=1)))
    assert not needs_all_objects(check("")(lambda case: case.applied().get("job/report")))
    assert needs_all_objects(check("", all_objects=True)(lambda case: case.applied().get("job/report")))
    assert not needs_all_objects(check("", all_objects=False)(lambda case: case.applied()))
    case, _ = case_of(SETTINGS % "a", JOB)
    case.needs_all = True
    with pytest.raises(Failed, match="rejected an object"):
        case.applied(workers=0)
    with pytest.raises(Failed, match="rejected every object"):
        case_of(SETTINGS % "a")[0].applied(workers=0)


def test_what_the_learner_made_by_hand_is_supplied_and_listed():
    case, log = case_of(BY_HAND, supply=SUPPLIES)
    lab = case.applied(workers=1)
    lab.run("1m")
    pod = lab.get("pod/web", namespace="shop")
    assert pod.spec.nodeName == "minikube" and [one.ready for one in pod.status.containerStatuses] == [True, True]
    assert lab.get("configmap/own", namespace="shop").data == {"B": "mine"}
    for name in ("minikube", "shop", "reader", "high", "${TAG}", "login", "settings", "data", "me/tool:1"):
        assert name in " ".join(log.supplied)


def test_only_what_the_exercise_names_is_supplied():
    case, log = case_of(BY_HAND, supply=("namespaces",))
    lab = case.applied(workers=1)
    assert log.supplied == ["Created the Namespace `shop`"] and [one.kind for one in log.rejected] == ["Pod"]
    assert lab.get("configmap/own", namespace="default") and lab.get("node/worker-1")


@pytest.mark.parametrize(
    ("hint", "first"),
    [
        ("The budget allows too many.", "budget"),
        ("Lower `maxUnavailable`.", "budget"),
        ("The Service `api` selects no Pod.", "api"),
        ("`kubectl get pods` shows why.", "shop"),
    ],
)
def test_the_object_of_the_hint_is_named_first(hint, first):
    places = [
        Place("Deployment", "shop", "shop", 1),
        Place("PodDisruptionBudget", "shop", "budget", 1, fields=["maxUnavailable"]),
        *(Place("Service", name, name, 1) for name in ("web", "api")),
    ]
    test = {"status": "failed", "title": "", "output": "shop-1a2b was evicted", "hint": hint}
    assert with_places(test, places)["places"][0].startswith(f"`{first}`")


def custom(version, kind, spec):
    return f"apiVersion: {version}\nkind: {kind}\nmetadata: {{name: web}}\nspec: {spec}\n"


def test_supplied_operators_reconcile_their_objects():
    selector = "selector: {matchLabels: {app: web}}"
    template = "template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: nginx}]}}"
    case, log = case_of(
        custom("cert-manager.io/v1", "Issuer", "{selfSigned: {}}"),
        custom("cert-manager.io/v1", "Certificate", "{secretName: tls, dnsNames: [a.test], issuerRef: {name: web}}"),
        custom("argoproj.io/v1alpha1", "Rollout", f"{{{selector}, {template}, strategy: {{canary: {{}}}}}}"),
        custom("monitoring.coreos.com/v1", "ServiceMonitor", f"{{{selector}, endpoints: [{{port: http}}]}}"),
        mounting("secret: {secretName: tls}"),
        supply=("operators", "secrets"),
    )
    lab = case.applied(workers=1)
    lab.run("90s")
    assert not log.rejected and [line.startswith("Installed an operator") for line in log.supplied] == [True] * 3
    assert "tls.crt" in lab.get("secret/tls").data and len(observe.pods(lab, ready=True)) == 2


def mounting(*sources):
    volumes = ", ".join(f"{{name: v{number}, {source}}}" for number, source in enumerate(sources))
    mounts = ", ".join(f"{{name: v{number}, mountPath: /v{number}}}" for number in range(len(sources)))
    container = f"{{name: web, image: nginx, volumeMounts: [{mounts}]}}"
    return custom("v1", "Pod", f"{{containers: [{container}], volumes: [{volumes}]}}")


CLAIMED, ON_HOST = "persistentVolumeClaim: {claimName: web}", "hostPath: {path: /srv/pages, type: Directory}"
STORAGE = """apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: own}
provisioner: example.com/disks
volumeBindingMode: %s
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: web}
spec: {storageClassName: own, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
"""


@pytest.mark.parametrize("mode", ["Immediate", "WaitForFirstConsumer"])
@pytest.mark.parametrize("volumes", [[CLAIMED], [ON_HOST], [CLAIMED, ON_HOST]])
def test_supplied_storage_lets_the_pod_start(mode, volumes):
    case, log = case_of(STORAGE % mode, mounting(*volumes), supply=("storage",))
    lab = case.applied(workers=1)
    lab.run("45s")
    assert observe.pods(lab, ready=True), log.supplied
    assert ("/srv/pages" in " ".join(log.supplied)) == (ON_HOST in volumes)


def test_the_secret_of_a_certificate_is_not_made_up():
    case, log = case_of(
        custom("cert-manager.io/v1", "Issuer", "{selfSigned: {}}"),
        custom("cert-manager.io/v1", "Certificate", "{secretName: tls, dnsNames: [a.test], issuerRef: {name: web}}"),
        mounting("secret: {secretName: tls}"),
        supply=SUPPLIES,
    )
    case.applied(workers=1)
    assert not log.rejected and log.supplied == ["Installed an operator that the manifest needs: cert-manager"]
