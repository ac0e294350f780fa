"""Lines of lessons that need a shell, as `lab.kubectl` gets them."""

import pytest

from k8slab import Lab

COPY_CONFIG = "cp /etc/kubernetes/admin.conf own.config"


@pytest.fixture(scope="module")
def lab():
    lab = Lab(workers=1)
    lab.kubectl("create deployment web --image=nginx", echo=False)
    assert lab.run_until_ready("1m")
    return lab


def told(lab, line):
    output = lab.kubectl(line, echo=False)
    assert output.exit_code == 0, output.stderr
    return output.stdout


@pytest.mark.parametrize(
    ("line", "said"),
    [
        ("kubectl get deploy -o name && kubectl get svc -o name", "deployment.apps/web\nservice/kubernetes\n"),
        ("get deploy -o name; kubectl get svc -o name", "deployment.apps/web\nservice/kubernetes\n"),
        ("kubectl exec $(kubectl get pod -o name) -- sh -c 'echo $((1 + 1))'", "2\n"),
        ('kubectl exec "$(kubectl get pod -o name)" -- echo hi', "hi\n"),
        ("kubectl get nope 2>/dev/null || echo none", "none\n"),
        ("kubectl get deploy -o name | while read name; do echo \"<$name>\"; done", "<deployment.apps/web>\n"),
        ("kubectl get deploy -o name | xargs kubectl get -o name", "deployment.apps/web\n"),
        ("for name in a b; do kubectl create configmap $name; done", "configmap/a created\nconfigmap/b created\n"),
        ("kubectl create cm piped --dry-run=client -o yaml | kubectl apply -f -", "configmap/piped created\n"),
        ("kubectl get deploy \\\n  -o \\\n name", "deployment.apps/web\n"),
        ("kubectl get deploy \\\n  -o name | grep \\\n web", "deployment.apps/web\n"),
        ("kubectl get deploy -o name\nkubectl get svc -o name", "deployment.apps/web\nservice/kubernetes\n"),
        ("kubectl get deploy\n  -o name", "deployment.apps/web\n"),
        ("cp /etc/hostname /tmp/copied; cat /tmp/copied", "control-plane-1\n"),
        (("cp /etc/hostname /tmp/other", "diff /etc/hostname /tmp/other"), ""),
        ("TOKEN=$(kubectl create token default); kubectl config set-credentials me --token=$TOKEN --kubeconfig=my "
         "&& cp /etc/kubernetes/admin.conf own.config", 'User "me" set.\n'),
        ((COPY_CONFIG, "kubectl --kubeconfig=own.config get deploy -o name"), "deployment.apps/web\n"),
        ((COPY_CONFIG, "kubectl get deploy -o name --kubeconfig own.config"), "deployment.apps/web\n"),
        (("alias k=kubectl", "k get deploy -o name"), "deployment.apps/web\n"),
        (("named() { kubectl get \"$1\" -o name; }", "named deploy"), "deployment.apps/web\n"),
        ("echo '{\"kind\": \"List\", \"apiVersion\": \"v1\", \"items\": []}' | kubectl apply -f - ; echo $?", None),
    ],
)  # fmt: skip
def test_a_line_does_what_it_does_in_a_shell(lab, line, said):
    *earlier, last = [line] if isinstance(line, str) else line
    assert [told(lab, one) for one in earlier] == [""] * len(earlier)
    assert said is None or told(lab, last) == said


def test_what_one_line_writes_or_sets_the_next_one_finds(lab, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    told(lab, "kubectl create configmap kept --from-literal=a=1 --dry-run=client -o yaml > kept.yaml")
    assert told(lab, "kubectl apply -f kept.yaml") == "configmap/kept created\n"
    told(lab, "NAME=$(kubectl get configmap kept -o name)")
    assert told(lab, "kubectl get $NAME -o jsonpath={.data.a}") == "1"
    assert told(lab, 'kubectl create cm x --from-literal="a=$NAME" -o jsonpath={.data.a}') == "configmap/kept"
    assert told(
        lab, "kubectl create -f - <<END\nkind: ConfigMap\napiVersion: v1\nmetadata: {name: inline}\nEND"
    ).endswith("d\n")
    (tmp_path / "mine.yaml").write_text("kind: ConfigMap\napiVersion: v1\nmetadata: {name: mine}\n")
    assert told(lab, "kubectl apply -f mine.yaml && kubectl get cm mine -o name").endswith("configmap/mine\n")
    name = told(lab, "get pod -o name").strip().removeprefix("pod/")
    told(lab, f"kubectl cp {name}:/etc/hostname copied/name")
    assert told(lab, "cat copied/name") == (tmp_path / "copied/name").read_text() == f"{name}\n"
    told(lab, "sed -i s/^/my-/ copied/name")
    told(lab, f"kubectl cp copied/name {name}:/tmp/changed")
    assert told(lab, f"kubectl exec {name} -- cat /tmp/changed") == f"my-{name}\n"


def test_it_keeps_to_the_notebooks_namespace(lab):
    told(lab, "create namespace shop")
    other = lab.fork()
    told(other, "config set-context --current --namespace=shop")
    assert told(
        other, "kubectl create cm here -o name && kubectl get cm here -o jsonpath={.metadata.namespace}"
    ).endswith("shop")


@pytest.mark.parametrize(
    "line",
    [
        "get pods -o jsonpath={.items[?(@.spec.priority>1)].metadata.name}",
        "get pods -o jsonpath='{range .items[*]}{.metadata.name};{end}'",
        'run loop --image=busybox --dry-run=client -o yaml -- sh -c "while true; do echo $HOSTNAME $(date); done"',
        "create secret generic s --dry-run=client -o yaml --from-literal=password=a$b&c",
    ],
)
def test_what_only_looks_like_a_shells_stays_kubectls(lab, line):
    from k8slab.notebook.terminal.command_line import needs_shell

    assert not needs_shell(line, lab)
