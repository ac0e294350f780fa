"""A kubectl line that names what is not there is told the nearest right name."""

import pytest

from k8slab import Lab
from k8slab.explain.hints.suggestions import meant, suggested
from k8slab.kernel.cells import bare_kubectl


@pytest.fixture(scope="module")
def lab():
    lab = Lab(workers=2)
    lab.kubectl("create deployment shop --image=nginx:1.29", echo=False)
    lab.kubectl("-n kube-public run visitor --image=nginx:1.29", echo=False)
    lab.run("5s")
    return lab


def pod(lab):
    return lab.list("pods", namespace="default")[0].metadata.name


@pytest.mark.parametrize(
    ("command", "name"),
    [
        ("get pdos", "pods"),
        ("get deployment shpo", "shop"),
        ("logs shop", pod),
        ("describe pod shopp", pod),
        ("get pod visitro -n kube-public", "visitor"),
        ("get pods --namspace=x", "--namespace"),
        ("create deploymnet web --image=nginx", "deployment"),
        ("get nodes worker1", "worker-1"),
        ("drain worker-9", None),
        ("get pod payment", None),
        ("explain pod.spec.contaners", "containers"),
    ],
)
def test_the_nearest_right_name(lab, command, name):
    errors = lab.kubectl(command, echo=False).stderr
    first, _, more = suggested(errors, command, lab.session()).partition("\n")
    wanted = name(lab) if callable(name) else name
    assert first == errors.partition("\n")[0] + (f": did you mean {wanted}?" if wanted else "")
    assert more == errors.partition("\n")[2]


def test_a_file_of_nearly_that_name(lab, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "web.yaml").write_text("kind: Pod")
    errors = lab.kubectl("apply -f webb.yaml", echo=False).stderr
    session = lab.session()
    session.grant(["apply", "-f", "webb.yaml"])
    assert suggested(errors, "apply -f webb.yaml", session) == errors.rstrip() + ": did you mean web.yaml?\n"


@pytest.mark.parametrize("name", ["kubctl", "Kubectl", "kubetcl"])
def test_kubectl_itself_misspelt(name):
    assert bare_kubectl([f"{name} get pods -A\n"]) == [f"%misspelt {name} get pods -A\n"]


@pytest.mark.parametrize(
    "line", ["k in tools", "k if k else 3", "k = 3", "kubctl = get", "print(k)", "from k import a"]
)
def test_python_stays(line):
    assert bare_kubectl([line]) == [line]


@pytest.fixture(scope="module")
def replicas():
    lab = Lab(workers=1)
    lab.kubectl("create deployment hello --image=nginx --replicas=3", echo=False)
    lab.kubectl("run db-0 --image=nginx", echo=False)
    lab.run("5s")
    return lab, [pod.metadata.name for pod in lab.list("pods", selector="app=hello")]


def suggestion(lab, command):
    return meant(lab.kubectl(command, echo=False).stderr, command, lab.session())


@pytest.mark.parametrize("verb", ["logs", "describe pod", "get pod"])
def test_a_short_name_from_the_board_leads_to_its_pod(replicas, verb):
    lab, names = replicas
    for name in names:
        suffix = name.rpartition("-")[2]
        for typed in (f"hello-{suffix}", suffix, name[:-1] + "a", *[f"hello {suffix}"] * (verb != "describe pod")):
            assert suggestion(lab, f"{verb} {typed}") == name, typed


def test_no_other_pod_is_suggested(replicas):
    lab, names = replicas
    for gone in (names[0][:-5] + "bbbbb", "hello bbbbb", "hello-bbbbb", "db-1", "db 1"):
        assert suggestion(lab, f"logs {gone}") == "", gone
    assert suggestion(lab, "logs db 0") == "db-0"
    assert suggestion(lab, "logs hello") == f"one of {', '.join(names)}"
