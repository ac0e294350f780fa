"""The challenge of lesson 7: exactly the rights that a robot needs."""

from k8slab.course import check

ROBOT = "system:serviceaccount:shop:deployer"


def may(lab, verb, what, namespace):
    answer = lab.kubectl(f"auth can-i {verb} {what} -n {namespace} --as={ROBOT}", echo=False)
    return str(answer).strip() == "yes"


@check(
    "deployer may get, list and patch Deployments in shop",
    answers=("journal",),
    hint="kubectl auth can-i patch deployments -n shop --as=system:serviceaccount:shop:deployer says yes or no.\n"
    "A Role in the namespace shop says what is allowed, a RoleBinding there says to whom.\n"
    "kubectl -n shop create role deploys --verb=get,list,patch --resource=deployments, then create rolebinding.",
)
def allowed(case):
    lab = case.replay()
    missing = [verb for verb in ("get", "list", "patch") if not may(lab, verb, "deployments", "shop")]
    case.expect(not missing, f"it may not {', '.join(missing)} Deployments in shop")


@check(
    "and nothing else, nowhere else",
    answers=("journal",),
    hint="kubectl auth can-i --list -n shop --as=system:serviceaccount:shop:deployer shows everything.\n"
    "A ClusterRoleBinding counts everywhere; a RoleBinding in its namespace only. Name only the three verbs.",
)
def no_more(case):
    lab = case.replay()
    tried = [("delete", "deployments", "shop"), ("create", "deployments", "shop"), ("get", "secrets", "shop"),
             ("delete", "pods", "shop"), ("patch", "deployments", "default")]  # fmt: skip
    extra = [f"{verb} {what} in {where}" for verb, what, where in tried if may(lab, verb, what, where)]
    case.expect(not extra, f"it may also {'; '.join(extra)}")
