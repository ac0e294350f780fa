"""Public checks of this exercise. You can run them as often as you like."""

from k8slab.course import check, observe

READ_VERBS = ("get", "list", "watch")
AUDITED = ("nodes", "persistentvolumes")


def updated(case):
    """Return the learner's lab, once both Deployments have rolled out or had the time to."""
    lab = case.replay()
    observe.eventually(lab, lambda: all(observe.rolled_out(lab, name, "shop") for name in ("reporter", "web")), 60)
    return lab


def running(case, name):
    """Return the learner's lab, and a Pod of the Deployment's newest template."""
    lab = case.begin(updated)
    case.expect(
        observe.rolled_out(lab, name, "shop") and observe.deployed(lab, name, "shop"),
        f"the Deployment `{name}` has no ready Pod of its newest template",
        "Read `kubectl get events -n shop`. A Pod cannot be created until its ServiceAccount exists in `shop`.",
    )
    return lab, observe.deployed(lab, name, "shop")[0]


def reporter(case):
    """Return the learner's lab, the Pod of `reporter`, and the permissions of its own ServiceAccount."""
    lab, pod = running(case, "reporter")
    case.expect(
        pod.spec.serviceAccountName != "default",
        "`reporter` still runs with the ServiceAccount `default`",
        "Create a ServiceAccount in `shop`, and assign it with `kubectl set serviceaccount`.",
    )
    return lab, pod, observe.permissions(lab, f"system:serviceaccount:shop:{pod.spec.serviceAccountName}")


def refuse(case, who, found, hint):
    case.expect(not found, f"{who} also has the permission {next(iter(found), None)}", hint)


def mounts_token_secret(lab, pod):
    """Return whether a Pod has a volume with a Secret that holds a long-lived token."""
    volumes = pod.spec.volumes or ()
    sources = [source for one in volumes if one.projected for source in one.projected.sources or ()]
    names = {one.secret.secretName for one in volumes if one.secret}
    names |= {one.secret.name for one in sources if one.secret}
    secrets = lab.list("secrets", namespace="shop")
    return any(one.metadata.name in names and one.type == "kubernetes.io/service-account-token" for one in secrets)


@check(
    "`reporter` can get and list ConfigMaps with its own ServiceAccount",
    points=2,
    answers=("journal",),
    hint="Create a Role for `configmaps` in `shop`, and bind it with `--serviceaccount=shop:NAME`.",
)
def reads(case):
    lab, pod, found = reporter(case)
    for command in ("get configmaps", "get configmap kube-root-ca.crt"):
        output = lab.kubectl(f"-n shop exec {pod.metadata.name} -- kubectl {command}", echo=False)
        case.expect(not output.exit_code, f"`kubectl {command}` fails in the `reporter` Pod")
    case.expect(
        observe.Permission("get", "configmaps", "shop") in found,
        "`reporter` can get only some ConfigMaps",
        "A rule with `resourceNames` does not cover ConfigMaps that are created later.",
    )
    accounts = {one.spec.serviceAccountName for one in observe.deployed(lab, "web", "shop")}
    case.expect(pod.spec.serviceAccountName not in accounts, "`reporter` shares its ServiceAccount with `web`")


@check("`reporter` can do nothing else", answers=("journal",))
def reads_only(case):
    _, _, found = reporter(case)
    who = "the account of `reporter`"
    outside = [one for one in found if one.namespace != "shop"]
    refuse(case, who, outside, "A ClusterRoleBinding applies everywhere. Use a RoleBinding in `shop`.")
    others = [one for one in found if one.resource != "configmaps" or one.verb not in READ_VERBS]
    refuse(case, who, others, "Write a role for ConfigMaps alone, and delete the bindings of earlier attempts.")


@check(
    "The ServiceAccount `default` has no permissions",
    answers=("journal",),
    hint="Permissions only add up, so delete the binding that grants them.",
)
def default_account(case):
    found = observe.permissions(case.begin(updated), "system:serviceaccount:shop:default")
    case.expect(not found, f"`default` still has the permission {next(iter(found), None)}")


@check(
    "`web` runs without a token",
    answers=("journal",),
    hint="Set `automountServiceAccountToken: false` in the Pod template. Existing Pods keep their token.",
)
def no_token(case):
    lab, pod = running(case, "web")
    case.expect(not observe.has_token(pod) and not mounts_token_secret(lab, pod), "the `web` Pod still has a token")


@check("The group `auditors` can read nodes and PersistentVolumes, and nothing else", points=2, answers=("journal",))
def auditors(case):
    found = observe.permissions(case.begin(updated), "new-colleague", ["auditors"])
    hint = "Cluster-scoped resources need a ClusterRole and a ClusterRoleBinding. Bind it with `--group=auditors`."
    for needed in (observe.Permission(verb, resource) for resource in AUDITED for verb in ("get", "list")):
        case.expect(needed in found, f"the group lacks the permission {needed}", hint)
    others = [one for one in found if one.resource not in AUDITED or one.verb not in READ_VERBS]
    refuse(case, "the group", others, "Write a ClusterRole with only these two resources and the verbs for reading.")
