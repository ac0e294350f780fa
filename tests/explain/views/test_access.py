"""The access view agrees with `kubectl auth can-i` and real requests, now and in the past."""

import random
import shlex

import pytest

from k8slab import Lab
from tests.explain.views.troubled_labs import access_lab, drawn, run

SPACES = ("default", "shop")
SUBJECTS = {
    "jane": "--user=jane",
    "group/dev": "--group=dev",
    "serviceaccount/shop/bot": "--serviceaccount=shop:bot",
    "group/system:serviceaccounts:shop": "--group=system:serviceaccounts:shop",
}
ASKERS = {
    "jane": "--as=jane",
    "jane, group/dev": "--as=jane --as-group=dev",
    "group/dev": "--as=anyone --as-group=dev",
    "serviceaccount/shop/bot": "--as=system:serviceaccount:shop:bot",
}


def random_policy(lab, rng):
    verbs = ["get", "list", "create", "delete", "*"]
    resources = ["pods", "pods/log", "secrets", "deployments", "nodes", "*"]
    for number in range(6):
        kind, space = rng.choice(("Role", "ClusterRole")), rng.choice(SPACES)
        rule = {"apiGroups": rng.sample(["", "apps", "*"], 2), "resources": rng.sample(resources, 2)}
        rule |= {"verbs": rng.sample(verbs, 2), "resourceNames": ["one"] if rng.random() < 0.2 else []}
        metadata = {"name": f"r{number}", **({"namespace": space} if kind == "Role" else {})}
        role = {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": kind, "metadata": metadata, "rules": [rule]}
        lab.apply(role, echo=False)
        name = rng.choice([f"r{number}"] * 4 + ["view"])
        is_wide = kind == "ClusterRole" and rng.random() < 0.5
        binding = "clusterrolebinding" if is_wide else f"rolebinding -n {space}"
        run(lab, f"create {binding} b{number} --{kind.lower()}={name} {rng.choice([*SUBJECTS.values()])}")


@pytest.mark.parametrize("seed", range(3))
def test_the_matrix_agrees_with_kubectl_and_with_real_requests_also_in_the_past(seed):
    lab, rng = Lab(workers=1), random.Random(seed)
    run(lab, "create namespace shop")
    random_policy(lab, rng)
    shown, outcomes = {}, set()
    for subject, flags in ASKERS.items():
        space = rng.choice(SPACES)
        cells = shown[subject, space] = drawn(lab, "access", subject=subject, namespace=space).graph
        for verb in ("get", "list", "create", "delete"):
            for resource in ("pods", "pods/log", "secrets", "deployments.apps", "nodes"):
                words = resource.replace("/", " --subresource=") + (" -A" if resource == "nodes" else f" -n {space}")
                answer = lab.kubectl(f"auth can-i {verb} {words} {flags}", echo=False).stdout
                assert cells[verb, resource] == answer.startswith("yes"), (subject, space, verb, resource)
                outcomes.add(cells[verb, resource])
        for resource in ("secrets", "nodes"):
            real = lab.kubectl(f"get {resource} -n {space} {flags}", echo=False)
            assert cells["list", resource] == ("Forbidden" not in real.stderr)
        command = drawn(lab, "access", subject=subject, namespace=space, detail="get pods/log").text.splitlines()[-1]
        assert (lab.kubectl(shlex.split(command)[1:], echo=False).exit_code == 0) == cells["get", "pods/log"]
    assert outcomes == {True, False}
    then = lab.clock.now
    lab.run("1s")
    run(lab, "delete rolebindings --all -n shop", "delete rolebindings --all", "delete clusterrole view")
    run(lab, "create clusterrolebinding all --clusterrole=cluster-admin --group=system:authenticated")
    for (subject, space), cells in shown.items():
        assert drawn(lab, "access", subject=subject, namespace=space, past=then).graph == cells
        assert all(drawn(lab, "access", subject=subject, namespace=space).graph.values())


@pytest.fixture(scope="module")
def lab():
    return access_lab()


def test_a_cell_names_its_binding_and_mistakes_are_explained(lab):
    before = lab.history.digest(), len(lab.cluster.journal)
    shown = drawn(lab, "access", detail="list pods")
    assert 'allowed by RoleBinding "developers/default" of Role "developer" to User "jane"' in shown.text
    assert shown.html.count("k8s-rule k8s-granting") == 1
    assert "Role secret-raeder (does not exist)" in shown.text
    assert 'deployments are in the API group "apps"' in shown.text
    assert "allowed only in these namespaces: staging" in drawn(lab, "access", detail="update deploy").text
    assert "may get only these configmaps: settings" in drawn(lab, "access", detail="get cm").text
    assert "may not create configmaps" in drawn(lab, "access", detail="create cm").text
    assert "Other subjects with this name" in drawn(lab, "access", subject="serviceaccount/jane").html
    assert (lab.history.digest(), len(lab.cluster.journal)) == before


def test_an_exam_gets_no_hints(lab, monkeypatch):
    monkeypatch.setattr(lab, "hints_enabled", False)
    assert "API group" not in drawn(lab, "access").text


@pytest.mark.parametrize("text", ["<i>x", "group/<i>", "serviceaccount/<i>/", ",", "<i> pods", "get <i>/<i>", "/"])
def test_any_choice_stays_text(lab, text):
    for choice in ("subject", "detail", "selector", "namespace"):
        assert "<i>" not in drawn(lab, "access", width=460, **{choice: text}).html


def test_many_subjects_and_resources_are_limited_and_can_be_found():
    lab = Lab(workers=1)
    run(lab, "create clusterrolebinding all --clusterrole=admin " + " ".join(f"--user=u{n}" for n in range(1000)))
    shown = drawn(lab, "access", subject="u999")
    assert shown.html.count("<option") < 320 and 'input data-trait="subject"' in shown.html
    assert shown.graph["delete", "pods"] and len({name for _, name in shown.graph}) <= 60
    assert {name for _, name in drawn(lab, "access", selector="pvc").graph} >= {"persistentvolumeclaims"}


def test_a_rolebinding_reaches_its_own_namespace_object():
    """The decisions and messages are those of kube-apiserver 1.34."""
    lab = Lab(workers=0)
    run(lab, "create namespace team")
    run(lab, "create rolebinding owner -n team --clusterrole=cluster-admin --user=bob")
    text = drawn(lab, "access", subject="bob", detail="get namespaces").text
    assert "may get only these namespaces: team." in text and "only a ClusterRoleBinding" not in text
    assert "can-i get namespaces/team -n team --as=bob" in text
    for verb in ("list", "watch", "create"):
        text = drawn(lab, "access", subject="bob", detail=f"{verb} namespaces").text
        assert f"may not {verb}" in text and "only a ClusterRoleBinding" in text
    for command, scope in {
        "get namespace default -n team": 'in the namespace "default"',
        "get namespaces -n team --field-selector=metadata.name=team": "at the cluster scope",
        "create namespace team": "at the cluster scope",
    }.items():
        assert scope in lab.kubectl(f"{command} --as=bob", echo=False).stderr
    for command in ("get namespace team", "label namespace team a=b", "delete namespace team --wait=false"):
        assert not lab.kubectl(f"{command} --as=bob", echo=False).exit_code


def test_the_labs_own_user_has_its_groups():
    shown = drawn(Lab(workers=0), "access", subject="kubernetes-admin", detail="delete pods")
    assert all(shown.graph.values()) and "--as-group=kubeadm:cluster-admins" in shown.text
