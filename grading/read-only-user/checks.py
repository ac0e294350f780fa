"""Hidden checks: the whole RBAC matrix of the user anna."""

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
    hint="Grant `get` and `list` for `pods`, and `get` for the subresource `pods/log`.",
)
def looks(case):
    found = case.begin(granted)
    for verb, resource in NEEDED:
        needed = observe.Permission(verb, resource, "shop")
        case.expect(needed in found, f"`anna` lacks the permission {needed}")


@check("She cannot change anything or connect to a container", answers=("journal",))
def no_change(case):
    refuse(case, changes(case.begin(granted)), "Grant only `get` and `list`, and only for `pods` and `pods/log`.")


@check("She cannot read Secrets", answers=("journal",))
def no_secrets(case):
    refuse(case, secrets(case.begin(granted)), "Name the resources that she needs. `*` includes Secrets.")


@check("She can see nothing outside `shop`", points=2, answers=("journal",))
def elsewhere(case):
    refuse(case, outside(case.begin(granted)), "A ClusterRoleBinding applies everywhere. Use a RoleBinding in `shop`.")
