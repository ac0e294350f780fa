"""The rules of the API server, the disruption controller and leader election."""

import json
from contextlib import suppress

from k8slab import Lab
from k8slab.engine.controllers import disruption
from k8slab.errors import K8sLabError
from k8slab.kube.apiserver import effects, localservices, rules
from k8slab.kube.apiserver.crd import registration
from k8slab.kube.apiserver.rbac import reasons
from k8slab.kube.apiserver.verbs.delete import FINALIZER
from k8slab.kube.client import leaderelection
from tests.explain.walkthrough.rules.cases_scheduler import after, claim, manifest, pod
from tests.explain.walkthrough.rules.harness import ACTION, Case

ADMISSION = "admissionregistration.k8s.io/v1"
RBAC = "rbac.authorization.k8s.io/v1"
RUN = "run web --image=nginx"
PODS = [{"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["pods"], "scope": "*"}]
SECRETS = [PODS[0] | {"resources": ["secrets"]}]
ENFORCE = "pod-security.kubernetes.io/enforce"
LEVEL = {"kubernetes.io/metadata.name": "default", ENFORCE: "restricted"}
PRIVILEGED = LEVEL | {ENFORCE: "privileged"}
DELETE_CRD, DELETE_SITE = "delete crd sites.example.com", "delete site blog"
READER = "create role reader --verb=get --resource=pods"


def attempt(lab, one):
    with suppress(K8sLabError):
        lab.apply(one, echo=False)
    return lab


def edited(first, **fields):
    """Return a lab after a change of an object's labels, and of those fields that get another value."""
    return after(first, first | fields | {"metadata": first["metadata"] | {"labels": {"edited": "yes"}}})


def defined(*steps):
    """Return a lab after the definition of the kind Site, and further steps."""
    version = {"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": {"type": "object"}}}
    names = {"kind": "Site", "plural": "sites"}
    spec = {"group": "example.com", "scope": "Namespaced", "names": names, "versions": [version]}
    definition = manifest("CustomResourceDefinition", "sites.example.com", "apiextensions.k8s.io/v1", spec=spec)
    return after(definition, *steps)


def site_and(command):
    return defined(manifest("Site", "blog", "example.com/v1"), command)


def quota(hard, *steps):
    return after(manifest("ResourceQuota", "cap", spec={"hard": hard}), *steps)


def limit_range(limits, *steps):
    return after(manifest("LimitRange", "sizes", spec={"limits": limits}), *steps)


def bound(cpu):
    return [{"type": "Container"} | {name: {"cpu": cpu} for name in ("max", "default", "defaultRequest")}]


def labelled(labels, *steps):
    return after("label namespace default " + " ".join(f"{key}={value}" for key, value in labels.items()), *steps)


def terminating(phase):
    held = manifest("Namespace", "shop")
    held["metadata"]["finalizers"] = ["example.com/keep"]
    return after(held, *(["delete namespace shop --wait=false"] if phase == "Terminating" else []), f"{RUN} -n shop")


def outdated(is_stale):
    lab = after("create configmap settings")
    patch = {"metadata": {"resourceVersion": lab.get("configmap/settings").metadata.resourceVersion}}
    changes = ["label configmap settings a=b"] if is_stale else []
    return after(*changes, f"patch configmap settings -p '{json.dumps(patch | {'data': {'a': 'b'}})}'", lab=lab)


def applied(value):
    lab = after("create configmap settings --from-literal=size=1")
    text = json.dumps(manifest("ConfigMap", "settings", data={"size": value}))
    lab.kubectl("apply --server-side -f -", stdin=text, echo=False)
    return lab


def policy(kind, name="guard", **spec):
    own = manifest(kind, "guard", ADMISSION, spec={"matchConstraints": {"resourceRules": PODS}, **spec})
    actions = {"validationActions": ["Deny"]} if kind.startswith("Validating") else {}
    return own, manifest(f"{kind}Binding", "all", ADMISSION, spec={"policyName": name} | actions)


def check(expression):
    return [{"expression": expression, "message": "needs a team"}]


def validated(validations, name="guard"):
    return after(*policy("ValidatingAdmissionPolicy", name, validations=validations))


def mutated(name):
    patch = {"expression": '[JSONPatch{op: "add", path: "/metadata/labels/team", value: "a"}]'}
    mutations = [{"patchType": "JSONPatch", "jsonPatch": patch}]
    return after(*policy("MutatingAdmissionPolicy", name, mutations=mutations, reinvocationPolicy="Never"), RUN)


def hooked(kind, answer, *steps, **fields):
    lab = Lab(workers=1)
    if answer:
        lab.webhook(lambda object: answer, name="guard.example.com")
    hook = {"name": "guard.example.com", "clientConfig": {"url": "https://guard.example.com"}, "rules": PODS}
    hook |= {"sideEffects": "None", "admissionReviewVersions": ["v1"]} | fields
    hooks = [hook] if hook["rules"] else []
    return after(manifest(f"{kind}WebhookConfiguration", "guard", ADMISSION, webhooks=hooks), *steps, lab=lab)


def default_class(annotations):
    fast = manifest("StorageClass", "fast", "storage.k8s.io/v1", provisioner="example.com/none")
    fast["metadata"]["annotations"] = annotations
    lab = after("delete storageclass --all")
    lab.client.create(fast)
    return after(claim(), lab=lab)


def budget(*steps, app="web", **spec):
    lab = after("create deployment web --image=nginx --replicas=2", wait="10s")
    own = manifest("PodDisruptionBudget", "keep", "policy/v1", spec={"selector": {"matchLabels": {"app": app}}, **spec})
    return after(own, *steps, lab=lab)


def evict(lab):
    for one in lab.client.list("pods", "default"):
        with suppress(K8sLabError):
            lab.client.evict(one)
    return lab


def second_budget(selector):
    spec = {"selector": selector, "minAvailable": 0}
    return evict(budget(manifest("PodDisruptionBudget", "more", "policy/v1", spec=spec), minAvailable=0))


def finalized(finalizers):
    held = manifest("ConfigMap", "settings")
    held["metadata"]["finalizers"] = finalizers
    return after(held, "delete configmap settings --wait=false")


def as_jane(command, *steps):
    return after(*steps, f"{command} --as jane")


def role(verbs):
    return [{"apiGroups": [""], "resources": ["pods"], "verbs": verbs}]


def with_role(own, *steps):
    return after(manifest("Role", "reader", RBAC, rules=own), *steps)


def bind(name):
    return f"create rolebinding read --role={name} --user=jane"


def standby(duration):
    """Crash the first of three schedulers, which leads, or with no duration, one that does not."""
    lab = Lab(workers=1, control_planes=3, flags={"kube-scheduler": {DURATION.lstrip("-"): duration or "15s"}})
    lab.faults.crash("kube-scheduler" if duration else "kube-scheduler-2")
    lab.run("25s")
    return lab


def holder(identity):
    patch = json.dumps({"spec": {"holderIdentity": identity}})
    return after(f"patch lease kube-scheduler -n kube-system -p '{patch}'", wait="5s")


WEB, OTHER = {"matchLabels": {"app": "web"}}, {"matchLabels": {"app": "other"}}
DEFAULT = {"storageclass.kubernetes.io/is-default-class": "true"}
PATCH = {"allowed": True, "patch": [{"op": "add", "path": "/metadata/labels/team", "value": "a"}]}
DURATION = "--leader-elect-lease-duration"

CASES = [
    Case(
        rules.NOT_VALID,
        lambda seconds: attempt(after(), pod(activeDeadlineSeconds=seconds)),
        "spec.activeDeadlineSeconds",
        -1,
        1,
        "spec.activeDeadlineSeconds: must be between 1 and",
    ),
    Case(
        rules.EXISTS,
        lambda name: after("create configmap one", f"create configmap {name}"),
        "",
        "one",
        "two",
        "already has the name one",
    ),
    Case(rules.OUTDATED, outdated, "", True, False, "earlier version"),
    Case(rules.FIELD_OWNED, applied, "", "2", "1", "owns data.size"),
    Case(
        rules.SYSTEM_NAMESPACE,
        lambda name: after("create namespace shop", f"delete namespace {name} --wait=false"),
        "metadata.name",
        "default",
        "shop",
        "needs the namespace default",
        ACTION,
    ),
    Case(rules.NO_NAMESPACE, lambda name: after(f"{RUN} -n {name}"), "", "shop", "default", "shop does not exist"),
    Case(
        rules.TERMINATING_NAMESPACE,
        terminating,
        "status.phase",
        "Terminating",
        "Active",
        "shop is being deleted",
        ACTION,
    ),
    Case(
        rules.NO_ACCOUNT,
        lambda name: attempt(after(), pod(serviceAccountName=name)),
        "spec.serviceAccountName",
        "robot",
        "default",
        "ServiceAccount robot, which does not exist",
    ),
    Case(
        rules.NO_PRIORITY_CLASS,
        lambda name: attempt(after(), pod(priorityClassName=name)),
        "spec.priorityClassName",
        "urgent",
        "system-node-critical",
        "priorityClassName is urgent",
    ),
    Case(
        rules.OVER_QUOTA,
        lambda pods: quota({"pods": pods}, "create deployment web --image=nginx --replicas=2"),
        "spec.hard.pods",
        "1",
        "2",
        "from the ReplicaSet controller.* quota of 1 for pods: the usage is 1, and the request needs 1 more",
    ),
    Case(
        rules.QUOTA_NEEDS_AMOUNTS,
        lambda hard: quota(hard, RUN),
        "spec.hard",
        {"requests.cpu": "1"},
        {"pods": "1"},
        "a quota for requests.cpu, so every container must",
    ),
    Case(
        rules.OUT_OF_RANGE,
        lambda limits: attempt(limit_range(limits), pod(cpu="100m")),
        "spec.limits",
        [bound("1")[0] | {"min": {"cpu": "200m"}}],
        bound("1"),
        "minimum cpu usage per Container is 200m, but request is 100m",
    ),
    Case(
        rules.INSECURE_POD,
        lambda labels: labelled(labels, RUN),
        "metadata.labels",
        LEVEL,
        PRIVILEGED,
        "level restricted.*runAsNonRoot",
    ),
    Case(
        rules.POLICY_DENIES,
        lambda validations: after(RUN, lab=validated(validations)),
        "spec.validations",
        check("false"),
        check("true"),
        "ValidatingAdmissionPolicy guard.*needs a team",
    ),
    Case(
        rules.WEBHOOK_DENIES,
        lambda own: hooked("Validating", "needs a team", RUN, rules=own),
        "webhooks[0].rules",
        PODS,
        SECRETS,
        "guard.example.com.* denies it.*needs a team",
    ),
    Case(
        rules.WEBHOOK_FAILS,
        lambda value: hooked("Validating", None, RUN, failurePolicy=value),
        "webhooks[0].failurePolicy",
        "Fail",
        "Ignore",
        "fails, and its failurePolicy is Fail",
    ),
    Case(
        rules.LIMIT_DEFAULTS,
        lambda limits: limit_range(limits, RUN),
        "spec.limits",
        bound("500m"),
        [{"type": "Container"}],
        "default resources to Pod web.*requests: cpu=500m",
    ),
    Case(rules.DEFAULT_STORAGE_CLASS, default_class, "metadata.annotations", DEFAULT, {}, "the StorageClass fast"),
    Case(
        rules.WEBHOOK_CHANGES,
        lambda own: hooked("Mutating", PATCH, RUN, rules=own),
        "webhooks[0].rules",
        PODS,
        SECRETS,
        "changed Pod web.*/metadata/labels/team",
    ),
    Case(rules.POLICY_CHANGES, mutated, "spec.policyName", "guard", "other", "changed Pod web.* guard"),
    Case(
        rules.TOO_FEW_HEALTHY,
        lambda number: evict(budget(minAvailable=number)),
        "spec.minAvailable",
        2,
        0,
        "evict.* minAvailable 2, so 2 Pods must stay healthy; it counts 2 healthy.* would leave 1",
    ),
    Case(
        rules.ALREADY_SHORT,
        lambda number: evict(budget(minAvailable=number)),
        "spec.minAvailable",
        3,
        2,
        "evict.* 3 Pods must be healthy.* counts only 2",
    ),
    Case(
        rules.BUDGET_USED,
        lambda number: evict(budget(maxUnavailable=number)),
        "spec.maxUnavailable",
        1,
        2,
        "maxUnavailable 1, and allows no further eviction",
    ),
    Case(rules.TWO_BUDGETS, second_budget, "spec.selector", WEB, OTHER, "both PodDisruptionBudget keep and"),
    Case(
        disruption.ALLOWS,
        lambda selector: budget(app=selector["matchLabels"]["app"], minAvailable=1),
        "spec.selector",
        WEB,
        OTHER,
        "eviction of 1 Pod.* minAvailable is 1, so 1 Pod must stay healthy, and it counts 2",
    ),
    Case(
        disruption.COVERS_NOTHING,
        lambda selector: budget(app=selector["matchLabels"]["app"], minAvailable=1),
        "spec.selector",
        OTHER,
        WEB,
        "selector matches no Pod",
    ),
    Case(FINALIZER, finalized, "metadata.finalizers", ["example.com/keep"], [], "keeps .* has example.com/keep"),
    Case(
        reasons.NO_BINDING,
        lambda user: after(READER, f"create rolebinding read --role=reader --user={user}", "delete pod web --as jane"),
        "",
        "joe",
        "jane",
        "gives jane a role that allows delete on pods in the namespace default",
    ),
    Case(
        reasons.NO_CLUSTER_BINDING,
        lambda where: with_role(role(["list"]), bind("reader"), f"get pods {where} --as jane"),
        "",
        "-A",
        "-n default",
        "no ClusterRoleBinding gives jane a role that allows list on pods",
    ),
    Case(
        reasons.ROLE_LACKS_RULE,
        lambda own: with_role(own, bind("reader"), "get pods --as jane"),
        "rules",
        role(["get"]),
        role(["list"]),
        "RoleBinding read gives jane Role reader, but neither.* list on pods",
    ),
    Case(
        reasons.NO_ROLE,
        lambda name: as_jane("get pods", READER, bind(name)),
        "roleRef.name",
        "raeder",
        "reader",
        "Role raeder, which does not exist",
    ),
    Case(
        reasons.OTHER_AUTHORIZER,
        lambda group: after(f"get secret key --as system:node:worker-1 --as-group {group}"),
        "",
        "system:nodes",
        "staff",
        "not authorized to get secrets: no relationship found",
    ),
    Case(
        effects.ROLE,
        lambda own: edited(manifest("Role", "reader", RBAC, rules=role(["get"])), rules=own),
        "rules",
        role(["get", "list"]),
        role(["get"]),
        "allows get/list pods, but only",
    ),
    Case(
        effects.BINDING,
        lambda name: after(READER, bind(name)),
        "roleRef.name",
        "reader",
        "raeder",
        "gives User jane the permissions of the Role reader, in the namespace default only",
    ),
    Case(
        effects.CLUSTER_BINDING,
        lambda name: after(f"create clusterrolebinding read --clusterrole={name} --user=jane"),
        "roleRef.name",
        "view",
        "veiw",
        "ClusterRole view, in the whole cluster",
    ),
    Case(
        effects.BINDING_WITHOUT_ROLE,
        lambda name: after(READER, bind(name)),
        "roleRef.name",
        "raeder",
        "reader",
        "no effect yet.* Role raeder does not exist",
    ),
    Case(
        effects.QUOTA,
        lambda hard: edited(manifest("ResourceQuota", "cap", spec={"hard": {"pods": "1"}}), spec={"hard": hard}),
        "spec.hard",
        {"pods": "2"},
        {"pods": "1"},
        "beyond pods=2; objects that already exist stay",
    ),
    Case(
        effects.LIMIT_RANGE,
        lambda limits: edited(manifest("LimitRange", "sizes", spec={"limits": bound("1")}), spec={"limits": limits}),
        "spec.limits",
        bound("2"),
        bound("1"),
        "for Container.* running Pods do not change",
    ),
    Case(
        effects.POD_SECURITY, labelled, "metadata.labels", LEVEL, {"team": "a"}, "enforce=restricted.* already run stay"
    ),
    Case(
        effects.POLICY,
        lambda name: validated(check("true"), name),
        "spec.policyName",
        "guard",
        "other",
        "puts ValidatingAdmissionPolicy guard into effect",
    ),
    Case(
        effects.BINDING_WITHOUT_POLICY,
        lambda name: validated(check("true"), name),
        "spec.policyName",
        "other",
        "guard",
        "no effect yet.* is other, and no policy",
    ),
    Case(
        effects.UNBOUND_POLICY,
        lambda name: after(*policy("ValidatingAdmissionPolicy", name, validations=check("true"))[::-1]),
        "",
        "other",
        "guard",
        "no effect yet.* none names guard",
    ),
    Case(
        effects.WEBHOOKS,
        lambda own: hooked("Validating", True, rules=own),
        "webhooks[0].rules",
        PODS,
        [],
        "calls the webhook guard.example.com",
        ("validatingwebhookconfiguration/guard", "webhooks[0]", None),
    ),
    Case(localservices.SERVED, lambda steps: defined(*steps), "", [], [RUN], "APIService v1.example.com.* serves"),
    Case(localservices.NOT_SERVED, site_and, "", DELETE_CRD, DELETE_SITE, "deletes APIService v1.example.com"),
    Case(registration.DELETES_OBJECTS, site_and, "", DELETE_CRD, DELETE_SITE, "deletes Site blog.* all objects"),
    Case(registration.NO_OBJECTS, site_and, "", DELETE_CRD, DELETE_SITE, "deletion of CustomResourceDefinition"),
    Case(leaderelection.EXPIRED, standby, DURATION, "15s", "60s", "becomes the leader.* no renewal.* for 15s"),
    # Another duration only changes how long a candidate stays on standby.
    Case(leaderelection.STANDBY, standby, DURATION, "15s", None, "on standby.* no renewal for 15s", ACTION),
    Case(leaderelection.RELEASED, holder, "spec.holderIdentity", "", "other", "becomes the leader.* no holder"),
]
