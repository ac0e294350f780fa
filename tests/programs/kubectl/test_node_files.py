"""kubectl on a machine finds that machine's folders and variables, not those of the computer that simulates it."""

import pytest

from k8slab import Lab

LITERALS = "configMapGenerator:\\n- name: x\\n  literals: [a=b]\\n  envs: [e]\\n"


@pytest.fixture(scope="module")
def shell():
    lab = Lab()
    node = lab.node("control-plane-1")
    node.sh(
        f"mkdir -p k m none; printf '{LITERALS}' > k/kustomization.yaml; printf 'HOME\\nOTHER\\n' > k/e", echo=False
    )
    node.sh("for each in a b; do kubectl create cm $each --dry-run=client -o yaml > m/$each.yaml; done", echo=False)
    return lambda line: node.sh(line, echo=False)


def test_kustomizations_are_built(shell, monkeypatch):
    monkeypatch.setenv("OTHER", "of this computer")
    built = shell("cd k; kubectl kustomize ./").stdout
    assert '  HOME: ""\n  OTHER: ""\n  a: b\n' in built
    assert shell("cd m; kubectl kustomize ../k").stdout == built


@pytest.mark.parametrize(
    ("line", "said"),
    [
        ("kubectl apply -f m", "configmap/a created\nconfigmap/b created\n"),
        ("kubectl create cm all --from-file=m/ -o jsonpath='{.data}' | jq -c keys", '["a.yaml","b.yaml"]\n'),
        ("kubectl apply -f none", "error: error reading [none]: recognized file extensions are [.json .yaml .yml]\n"),
        ("kubectl kustomize k/e", "error: must build at directory: 'k/e': file is not directory\n"),
        (
            "kubectl kustomize nowhere",
            "error: must build at directory: not a valid directory: evalsymlink failure on 'nowhere' : lstat "
            "/root/nowhere: no such file or directory\n",
        ),
    ],
)
def test_folders(shell, line, said):
    output = shell(line)
    assert output.stdout + output.stderr == said
