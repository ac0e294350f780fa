"""kubectx and kubens. The errors are those of kubectx v0.9.5."""

import pytest

from k8slab import Lab


@pytest.fixture
def run():
    return Lab(workers=0).node("control-plane-1").run


def test_kubens_alternates_between_two_namespaces(run):
    run("kubens kube-system; kubens kube-public; kubens kube-public")
    assert [run("kubens - > /dev/null; kubens -c").stdout for _ in range(2)] == ["kube-system\n", "kube-public\n"]


def test_each_context_has_its_own_previous_namespace(run):
    first = run("kubectx -c").stdout
    run("kubens kube-system; kind create cluster")
    assert run("kubens -").stderr == "error: No previous namespace found for current context (kind-kind)\n"
    run(f"kubectx {first.strip()}; kubens -")
    assert run("kubens --current").stdout == "default\n"
    assert [run("kubectx - > /dev/null; kubectx -c").stdout for _ in range(2)] == ["kind-kind\n", first]
    assert run("kubectx new=. > /dev/null; kubectx -c").stdout == "new\n"


def test_a_failure_changes_nothing(run):
    before = run("kubectl config view").stdout
    for line, error in {
        "kubectx -": "error: failed to switch context: no previous context found\n",
        "kubens absent": 'error: no namespace exists with name "absent"\n',
        "kubens -z": "error: unsupported option '-z'\n",
        "kubens a b": "error: too many arguments\n",
        "kubectx -d .": "k8slab: `kubectx -d` is not simulated. Use `kubectx [NAME | - | -c]`\n",
    }.items():
        output = run(line)
        assert (output.exit_code, output.stderr) == (1, error)
    assert run("kubectl config view").stdout == before
