"""The challenge: grant a ServiceAccount exactly the permissions that it needs."""

from k8slab.course import check, observe

DEPLOYER = "system:serviceaccount:shop:deployer"
VERBS = ("get", "list", "patch")


def can(lab, verb, resource, namespace):
    answer = lab.kubectl(f"auth can-i {verb} {resource} -n {namespace} --as={DEPLOYER}", echo=False)
    return answer.stdout.strip() == "yes"


@check(
    "deployer can get, list and patch Deployments in shop",
    answers=("journal",),
    hint="Create a Role and a RoleBinding, both with `-n shop`. To correct one, delete it and create it again.\n"
    "In the RoleBinding, name the account as `--serviceaccount=shop:deployer`.",
)
def allowed(case):
    lab = case.replay()
    missing = [verb for verb in VERBS if not can(lab, verb, "deployments", "shop")]
    case.expect(not missing, f"it lacks these verbs for Deployments in shop: {', '.join(missing)}")


@check(
    "deployer has no other permissions",
    answers=("journal",),
    hint="List only the three verbs and the one resource. Use a RoleBinding, not a ClusterRoleBinding.",
)
def no_more(case):
    wanted = [observe.Permission(verb, "deployments.apps", "shop") for verb in VERBS]
    extra = [one for one in observe.permissions(case.replay(), DEPLOYER) if one not in wanted]
    case.expect(not extra, f"it also has the permission {next(iter(extra), None)}")
