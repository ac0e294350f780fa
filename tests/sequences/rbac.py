"""Roles, bindings and ServiceAccounts, and requests by those whom they concern."""

from tests.sequences.draft import IMAGE, Draft
from tests.sequences.steps import Manifest, manifest, patch

GROUP = "rbac.authorization.k8s.io"
AS_ROBOT, AS_USER = "--as=system:serviceaccount:NS:robot", "--as=NS-ada --as-group=NS-team"


def rbac(draft: Draft) -> None:
    if "rolebinding/grant" not in draft.made:
        draft.submit(manifest("v1", "ServiceAccount", "robot"))
        _submit_role(draft)
        _submit_binding(draft)
    draft.pick(_escalate, _change, _change, _use_subcommand)(draft)
    draft.pick(_ask, _act)(draft)


def _rule(draft: Draft) -> Manifest:
    verbs = draft.pick(["get", "list"], ["get", "list"], ["get", "list", "create", "patch", "delete"], ["*"])
    resources = draft.pick(
        {"apiGroups": [""], "resources": ["pods"]},
        {"apiGroups": [""], "resources": ["pods", "pods/log", "configmaps"]},
        {"apiGroups": [""], "resources": ["pods"], "resourceNames": ["solo", "db-0"]},
        {"apiGroups": [""], "resources": ["deployments"]},
        {"apiGroups": ["apps", "batch"], "resources": ["*"]},
    )
    return {**resources, "verbs": verbs}


def _submit_role(draft: Draft) -> None:
    rules = [_rule(draft)]
    if draft.chance(0.7):
        verbs = ["get", "create", "patch", *draft.pick([], [], ["bind"], ["escalate"])]
        rules.append({"apiGroups": [GROUP], "resources": ["roles", "rolebindings"], "verbs": verbs})
    draft.submit(manifest(f"{GROUP}/v1", "Role", "access", rules=rules))


def _role_ref(draft: Draft) -> Manifest:
    built_in = ("ClusterRole", draft.pick("view", "edit", "admin"))
    kind, name = draft.pick(*[("Role", "access")] * 4, built_in, built_in, ("Role", "missing"))
    return {"apiGroup": GROUP, "kind": kind, "name": name}


def _submit_binding(draft: Draft) -> None:
    robot = {"kind": "ServiceAccount", "name": "robot", "namespace": "NS"}
    user = draft.pick({"kind": "User", "name": "NS-ada"}, {"kind": "Group", "name": "NS-team"})
    subjects = draft.pick(*[[robot, user]] * 6, [robot], [user], [{"kind": "User", "name": "robot"}])
    draft.submit(manifest(f"{GROUP}/v1", "RoleBinding", "grant", roleRef=_role_ref(draft), subjects=subjects))


def _ask(draft: Draft) -> None:
    question = draft.pick(
        *[f"{draft.pick('get', 'list', 'delete', 'watch')} pods"] * 4,
        f"{draft.pick('get', 'patch')} {draft.target}",
        "get pods --subresource=log",
        "list pods --all-namespaces",
        "list nodes",
        "get secrets",
        "create rolebindings",
        "'*' '*'",
        "read pdos",
        "get /healthz",
    )
    draft.add(f"auth can-i {question} {draft.pick(AS_ROBOT, AS_USER)}")


def _act(draft: Draft) -> None:
    command = draft.pick(
        "get pods",
        "get secrets",
        f"get {draft.target}",
        f"label {draft.target} by=other",
        f"scale {draft.target} --replicas=1",
        "delete pod POD --wait=false",
        "create configmap own",
        f"run own --image={IMAGE}",
    )
    draft.add(f"{command} {draft.pick(AS_ROBOT, AS_USER)}")


def _escalate(draft: Draft) -> None:
    command = draft.pick(
        f"create role more --verb={draft.pick('get', 'delete')} --resource={draft.pick('pods', 'secrets')}",
        f"create rolebinding more --role={draft.pick('access', 'more')} --user=NS-bob",
        "create rolebinding more --clusterrole=cluster-admin --serviceaccount=NS:robot",
        "create clusterrolebinding NS-more --clusterrole=cluster-admin --user=NS-ada",
    )
    draft.add(f"{command} {draft.pick(AS_ROBOT, AS_USER)}")


def _change(draft: Draft) -> None:
    if draft.chance(0.4):
        draft.pick(_submit_role, _submit_binding)(draft)
        return
    wrong_rule = draft.pick(
        {"resources": ["pods"], "verbs": ["get"]},
        {"apiGroups": [""], "resources": ["pods"]},
        {"nonResourceURLs": ["/healthz"], "verbs": ["get"]},
    )
    wrong_subject = draft.pick({"kind": "user", "name": "NS-ada"}, {"kind": "ServiceAccount", "name": "Robot"})
    draft.add(
        *[patch("rolebinding/grant", {"roleRef": _role_ref(draft)})] * 2,
        patch("rolebinding/grant", {"subjects": draft.pick([wrong_subject], None)}),
        patch("role/access", {"rules": [wrong_rule]}),
        f"delete {draft.pick('role access', 'serviceaccount robot', 'serviceaccount default')} --wait=false",
        f"set serviceaccount {draft.target} robot",
    )


def _use_subcommand(draft: Draft) -> None:
    resource = draft.pick("nodes", "pods,deployments", "pods/log", "pdos")
    draft.add(
        f"create clusterrole NS-wide --verb={draft.pick('get,list', 'get,list', 'read')} --resource={resource}",
        f"create clusterrolebinding NS-wide --clusterrole={draft.pick('NS-wide', 'view')} --serviceaccount=NS:robot",
        f"create rolebinding second --clusterrole=edit {draft.pick('--group=NS-team', '--serviceaccount=robot')}",
        "set subject rolebinding grant --user=NS-ada",
        f"describe {draft.pick('role access', 'rolebinding grant')}",
        "get roles,rolebindings -o wide",
    )
