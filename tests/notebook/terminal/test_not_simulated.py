"""The "not simulated" result reaches the caller of a command, whatever happens to the command's output."""

import pytest

from k8slab import Lab
from k8slab.notebook.terminal.refusals import NOTE
from k8slab.notebook.terminal.shell_session import ShellSession

QUERY = "kubectl exec tools -- curl -sfg 'prometheus:9090/api/v1/{}'"


@pytest.fixture(scope="module")
def running():
    lab = Lab(workers=1)
    lab.kubectl("run prometheus --image=prom/prometheus:v3.5.0 --port=9090 --expose", echo=False)
    lab.kubectl("run tools --image=nicolaka/netshoot --command -- sleep 9999", echo=False)
    lab.run("1m")
    return lab


def run(lab, line):
    return lab.node("control-plane-1").run(line)


@pytest.mark.parametrize(
    ("line", "named"),
    [
        ("git init", "git init"),
        ("git clone --bare https://example.com/a.git", "--bare"),
        ("git clone git@example.com:a.git", "SSH"),
        ("kind export logs", "kind export logs"),
        ("k3d node create a", "k3d node create"),
        ("minikube status -o json", "-o"),
        ("docker ps", "docker ps"),
        ("docker pull unheard-of", "only assumes"),
        ("kubectl kuberc", "kuberc"),
        ("k config set-credentials a --exec-command=cat >/dev/null; k get pods --user a", "credential plugins"),
        ("ssh worker-1 git status", "git status"),
        ("kubectl exec tools -- git log", "git log"),
        (QUERY.format("query_range?query=up"), "query_range"),
        (QUERY.format("rules"), "/api/v1/rules"),
        (QUERY.format('query?query=up{job!="a"}'), "PromQL"),
        (QUERY.format("query?query=up&time=5"), "PromQL"),
    ],
)
def test_a_refusal_survives_a_redirection(running, line, named):
    output = run(running, f"{line} >/dev/null 2>&1")
    (result,) = output.not_simulated
    assert named in result.message and result.effect == "refused"
    assert output.exit_code and not output.text


@pytest.mark.parametrize("line", ["k3d cluster create a", "kind create cluster", "minikube start"])
def test_a_script_continues_after_a_cluster_tool_that_claims_no_success(running, line):
    output = run(running, line)
    assert (output.exit_code, output.stdout, [each.effect for each in output.not_simulated]) == (0, "", ["ignored"])


@pytest.mark.parametrize(
    ("line", "ignored"),
    [
        ("minikube start --addons=dashboard --extra-config=a.b=c --extra-config=a.d=e -n 2", "--extra-config, -n"),
        ("kind create cluster -n a --config a.yaml", "--config"),
        ("k3d cluster create a --agents 2", "--agents"),
    ],
)
def test_a_cluster_tool_names_the_options_that_it_ignores(running, line, ignored):
    assert run(running, line).not_simulated[1].message.endswith(f": {ignored}")


@pytest.mark.parametrize(("limit", "is_named"), [("20Mi", True), ("1Gi", False)])
def test_a_placeholder_says_that_it_was_fitted_to_a_memory_limit(limit, is_named):
    lab = Lab(workers=1)
    container = {"name": "shop", "image": "acme/shop:1", "resources": {"limits": {"memory": limit}}}
    lab.apply({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "shop"}, "spec": {"containers": [container]}})
    lab.run("15s")
    assert ("memory use is not simulated" in lab.kubectl("logs shop").stdout) == is_named


def test_a_kind_without_an_effect_gets_a_warning(running):
    output = running.kubectl("label flowschema catch-all a=b", echo=False)
    assert output.stderr == f"Warning: {output.not_simulated[0]}\n"


def test_text_and_other_pods_report_nothing(running):
    script = "kubectl run other --image=nicolaka/netshoot --command -- sh -c 'git init; sleep 99'; sleep 9"
    assert not run(running, f"{script}; echo 'k8slab: this is not simulated' >&2").not_simulated
    assert "git init" in running.kubectl("logs other", echo=False).not_simulated[0].message


def test_the_terminal_notes_each_refusal_once(running):
    session = ShellSession(running)
    lines = ["git init 2>/dev/null; sleep 1", "kubectl exec tools -- git log"]
    for line in lines:
        session.send_line(line)
        while session.poll().mode == "busy":
            running.run("1s")
    assert [data["command"] for _, kind, data in running.cluster.journal if kind == "note" and NOTE in data] == lines


@pytest.mark.parametrize("step", ["COPY main.rs .\nRUN", "RUN --mount=type=bind,source=main.rs,target=/main.rs"])
def test_the_output_of_a_skipped_build_step_depends_on_its_inputs(running, step):
    files, images = running.node("control-plane-1").files, []
    files["/root/app/Dockerfile"] = f"FROM rust\n{step} cargo build\nFROM scratch\nCOPY --from=0 /out /out\n"
    for number, source in enumerate(("one", "two", "one")):
        files.update({"/root/app/main.rs": source, "/root/app/unused": str(number)})
        images.append(run(running, "docker build -q app").stdout.split()[0])
    assert images[0] == images[2] != images[1]


def test_the_diagnosis_does_not_blame_a_request_for_a_device(running):
    running.apply("""
{apiVersion: resource.k8s.io/v1, kind: DeviceClass, metadata: {name: gpu}, spec: {}}
""")
    running.apply("""
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata: {name: gpu}
spec: {devices: {requests: [{name: a, exactly: {deviceClassName: gpu}}]}}
---
apiVersion: v1
kind: Pod
metadata: {name: gpu}
spec: {resourceClaims: [{name: a, resourceClaimName: gpu}], containers: [{name: a, image: nginx}]}
""")
    running.run("2s")
    (finding,) = running.diagnose("pod/gpu").findings
    assert "does not simulate" in finding.sentence and not finding.fixes
    assert "NotSimulated" in "".join(finding.evidence[0].lines)
