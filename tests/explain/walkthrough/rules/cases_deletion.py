"""The rules of the garbage collector and the namespace controller."""

from k8slab.engine.controllers import namespace
from k8slab.engine.controllers.garbagecollector import garbagecollector as collector
from tests.explain.walkthrough.rules.harness import ACTION, Case
from tests.explain.walkthrough.rules.labs import small, thing
from tests.explain.walkthrough.situations import pod

OWNER, FOREGROUND = "metadata.ownerReferences[0].name", ["foregroundDeletion"]
MADE_UP = "00000000-0000-0000-0000-000000000000"


def child(*owners, namespace="default", uid=None):
    def create(lab):
        uids = {one.metadata.name: uid or one.metadata.uid for one in lab.cluster.client.list("configmaps").items}
        references = [
            {"apiVersion": "v1", "kind": "ConfigMap", "name": name, "uid": uids[name], "blockOwnerDeletion": True}
            for name in owners
        ]
        lab.apply(
            thing("ConfigMap", "child", metadata={"namespace": namespace, "ownerReferences": references}), echo=False
        )

    return create


def family(*lines):
    return small("create configmap a", "create configmap b", "1s", *lines, "1s")


def owned_by(name):
    return family(child(name), "1s", "delete configmap a")


def with_second_owner(name):
    return family(child(*dict.fromkeys([name, "a"])), "1s", "delete configmap a")


def with_uid(uid):
    return family(child("a", uid=uid))


def in_namespace(name):
    """Delete the second owner of an object whose first owner is in the namespace default."""
    second = f"configmap c -n {name}"
    return family(f"create {second}", child("a", "c", namespace=name), "1s", f"delete {second}")


def cascade(finalizers, *before):
    mode = {"foregroundDeletion": "foreground", "orphan": "orphan"}[finalizers[0]] if finalizers else "background"
    return family(child("a"), "1s", *before, f"delete configmap a --cascade={mode} --wait=false")


def slow_cascade(finalizers):
    """Return a lab in which a finalizer keeps the dependent, so that its owner's wait is long enough to be told."""
    return cascade(finalizers, """patch configmap child -p '{"metadata":{"finalizers":["example.com/keep"]}}'""")


def shop(*content, wait="6s", phase="Terminating", spec=None):
    command = "delete namespace shop --wait=false" if phase == "Terminating" else "label namespace shop a=b"
    return small(thing("Namespace", "shop", spec=spec or {}), "1s", *content, "3s", command, wait)


def sleeper(grace):
    return pod({"image": "busybox:1.37", "command": ["sleep", "999"]}, terminationGracePeriodSeconds=grace) | {
        "metadata": {"name": "app", "namespace": "shop"}
    }


def in_phase(phase):
    return shop(sleeper(0), phase=phase)


def with_pod(grace):
    return shop(sleeper(grace))


def with_finalizers(finalizers):
    return shop(thing("ConfigMap", "keep", metadata={"namespace": "shop", "finalizers": finalizers}))


def with_own_finalizers(finalizers):
    return shop(spec={"finalizers": finalizers})


def with_api(service):
    spec = {"group": "shop.example.com", "version": "v1", "groupPriorityMinimum": 1, "versionPriority": 1}
    spec |= {"service": {"name": service, "namespace": "default"}, "insecureSkipTLSVerify": True} if service else {}
    return shop(thing("APIService", "v1.shop.example.com", "apiregistration.k8s.io/v1", spec=spec))


def with_policy(expression):
    api = "admissionregistration.k8s.io/v1"
    rule = {"apiGroups": [""], "apiVersions": ["v1"], "operations": ["DELETE"], "resources": ["configmaps"]}
    spec = {"matchConstraints": {"resourceRules": [rule]}, "validations": [{"expression": expression}]}
    binding = {"policyName": "keep", "validationActions": ["Deny"]}
    return shop(
        thing("ValidatingAdmissionPolicy", "keep", api, spec=spec),
        thing("ValidatingAdmissionPolicyBinding", "keep", api, spec=binding),
    )


def finalized(finalizers):
    return shop(phase="Terminating" if finalizers else "Active")


CASES = [
    Case(collector.OWNER_GONE, owned_by, OWNER, "a", "b", "deletes ConfigMap child.*ConfigMap a. does not exist"),
    Case(
        collector.OWNER_REPLACED,
        with_uid,
        "metadata.ownerReferences[0].uid",
        MADE_UP,
        None,
        "deletes ConfigMap child.*UID",
        ("configmap/child", "metadata.ownerReferences", None),
    ),
    Case(
        collector.OWNER_ELSEWHERE,
        in_namespace,
        "metadata.namespace",
        "kube-public",
        "default",
        "deletes ConfigMap child.*in the namespace default",
        ACTION,
    ),
    Case(collector.OTHER_OWNER, with_second_owner, OWNER, "b", "a", "keeps ConfigMap child.*ConfigMap b still exists"),
    Case(
        collector.OWNER_WAITS,
        cascade,
        "metadata.finalizers",
        FOREGROUND,
        [],
        "deletes ConfigMap child.*deleted first",
        ACTION,
    ),
    Case(
        collector.HAS_DEPENDENTS,
        slow_cascade,
        "metadata.finalizers",
        FOREGROUND,
        [],
        "keeps ConfigMap a.*dependents",
        ACTION,
    ),
    Case(
        collector.NO_DEPENDENTS,
        cascade,
        "metadata.finalizers",
        FOREGROUND,
        [],
        "completes the deletion of ConfigMap a",
        ACTION,
    ),
    Case(
        collector.ORPHANED,
        cascade,
        "metadata.finalizers",
        ["orphan"],
        [],
        "releases ConfigMap child.*without its dependents",
        ACTION,
    ),
    Case(
        collector.ALL_ORPHANED,
        cascade,
        "metadata.finalizers",
        ["orphan"],
        [],
        "completes the deletion of ConfigMap a",
        ACTION,
    ),
    Case(
        namespace.SETTLING,
        in_phase,
        "status.phase",
        "Terminating",
        "Active",
        "waits before it empties Namespace shop.*5s",
        ACTION,
    ),
    Case(namespace.PODS_FIRST, in_phase, "status.phase", "Terminating", "Active", "deletes Pod app.*first", ACTION),
    Case(
        namespace.OTHER_CONTENT,
        in_phase,
        "status.phase",
        "Terminating",
        "Active",
        "deletes ServiceAccount default.*no Pods",
        ACTION,
    ),
    Case(namespace.PODS_REMAIN, with_pod, "spec.terminationGracePeriodSeconds", 30, 0, "shop Terminating.*Pod app"),
    Case(
        namespace.FINALIZERS_REMAIN,
        with_finalizers,
        "metadata.finalizers",
        ["example.com/backup"],
        [],
        "example.com/backup still kept ConfigMap keep",
    ),
    Case(namespace.DELETION_FAILS, with_policy, "", "false", "true", "shop Terminating.*failed"),
    Case(
        namespace.API_UNAVAILABLE,
        with_api,
        "spec.service.name",
        "nowhere",
        None,
        "APIService v1.shop.example.com was not available",
        (
            "apiservice/v1.shop.example.com",
            "spec",
            {"group": "shop.example.com", "version": "v1", "groupPriorityMinimum": 1, "versionPriority": 1},
        ),
    ),
    Case(
        namespace.EMPTY,
        finalized,
        "spec.finalizers",
        ["kubernetes"],
        [],
        "completes the deletion of Namespace shop.*empty",
        ACTION,
    ),
    Case(
        namespace.OWN_FINALIZERS,
        with_own_finalizers,
        "spec.finalizers",
        ["example.com/bill"],
        [],
        "still has example.com/bill",
    ),
]
