"""Public checks of this exercise. You can run them as often as you like."""

from k8slab.course import check, observe

NEEDED = (("list", "pods"), ("get", "pods"), ("get", "pods/log"))
READ_VERBS = ("get", "list", "watch")
#: These subresources open a connection to a container, even with the verb `get`.
CONNECTIONS = ("/exec", "/attach", "/portforward", "/proxy")


def granted(case):
    """Return all permissions of `anna`. Without access to Pods, there is nothing to restrict."""
    found = observe.permissions(case.replay(), "anna")
    case.expect(observe.Permission("list", "pods", "shop") in found, "`anna` cannot list the Pods in `shop`")
    return found


def refuse(case, found, hint):
    if found:
        more = f" and {len(found) - 1} more" if len(found) > 1 else ""
        case.expect(False, f"`anna` has too many permissions: {found[0]}{more}", hint)


def changes(found):
    return [one for one in found if one.verb not in READ_VERBS or one.resource.endswith(CONNECTIONS)]


def secrets(found):
    return [one for one in found if one.resource == "secrets" and one.verb in READ_VERBS]


def outside(found):
    return [one for one in found if one.namespace != "shop"]


@check(
    "`anna` can see the Pods in `shop` and their logs",
    points=2,
    answers=("journal",),
    hint="A Role lists verbs and resources, and a RoleBinding grants it to a user. Create both in `shop`.\n"
    "`kubectl -n shop describe role,rolebinding` shows what you have. The subject must be the User `anna`.\n"
    "Run `kubectl -n shop create role pod-reader --verb=get,list --resource=pods,pods/log`, and then "
    "`kubectl -n shop create rolebinding anna --role=pod-reader --user=anna`.",
)
def looks(case):
    found = granted(case)
    for verb, resource in NEEDED:
        needed = observe.Permission(verb, resource, "shop")
        hint = f"Your Role needs the verb `{verb}` for the resource `{resource}`, without `resourceNames`."
        case.expect(needed in found, f"`anna` lacks the permission {needed}", hint)


@check(
    "`anna` cannot change anything, read Secrets or see outside `shop`",
    points=4,
    answers=("journal",),
    hint="Permissions add up, so delete the bindings of earlier attempts. "
    "`kubectl get rolebindings,clusterrolebindings -A -o wide | grep anna` finds them.",
)
def no_more(case):
    found = granted(case)
    refuse(case, outside(found), "A ClusterRoleBinding applies everywhere. Use a RoleBinding in `shop`.")
    refuse(case, secrets(found), "Name the resources that she needs. `*` includes Secrets.")
    refuse(case, changes(found), "Grant only `get` and `list`, and only for `pods` and `pods/log`.")
