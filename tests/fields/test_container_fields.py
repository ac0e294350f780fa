"""The effects of a container's fields and of its Pod's settings, as the API reference describes them."""

import json

import pytest

from k8slab.kube.api.request import Request
from tests.fields.manifests import SLEEPER, apply, inside, kubectl, manifest, pod, started, status

SETTINGS = manifest("ConfigMap", "settings", data={"COLOR": "red"})
ABSENT = {"name": "absent", "optional": True}
NGINX = {"image": "nginx:1.27", "command": None}
HUNGRY = {"image": "polinux/stress", "command": ["stress", "--vm", "1", "--vm-bytes", "70M", "--vm-hang", "0"]}


def test_optional_sources_may_be_missing_and_a_prefix_renames_variables():
    sources = [{"configMapRef": ABSENT}, {"secretRef": ABSENT}, {"prefix": "MY_", "configMapRef": {"name": "settings"}}]
    file = {"volumeName": "files", "path": "absent.env", "key": "B", "optional": True}
    env = [
        {"name": "A", "valueFrom": {"secretKeyRef": {**ABSENT, "key": "a"}}},
        {"name": "B", "valueFrom": {"fileKeyRef": file}},
    ]
    lab = started(
        SETTINGS, pod(container={"envFrom": sources, "env": env}, volumes=[{"name": "files", "emptyDir": {}}])
    )
    assert inside(lab, "echo $MY_COLOR-$COLOR-$A-$B") == "red---"


def test_a_variable_can_have_the_limit_of_another_container():
    reference = {"containerName": "other", "resource": "limits.memory", "divisor": "1Mi"}
    reader = SLEEPER | {"env": [{"name": "LIMIT", "valueFrom": {"resourceFieldRef": reference}}]}
    other = SLEEPER | {"name": "other", "resources": {"limits": {"memory": "64Mi"}}}
    assert inside(started(pod(containers=[reader, other])), "echo $LIMIT") == "64"


def debugged(**container):
    """Return a lab whose Pod has an ephemeral container, and that container's status."""
    lab = started(SETTINGS, pod(volumes=[{"name": "settings", "configMap": {"name": "settings"}}]))
    patch = {"spec": {"ephemeralContainers": [{"name": "debug", "image": SLEEPER["image"], **container}]}}
    kubectl(lab, ["patch", "pod", "web", "--subresource=ephemeralcontainers", "-p", json.dumps(patch)])
    lab.run("10s")
    return lab, lab.get("pod/web").status.ephemeralContainerStatuses[0].state


def test_an_ephemeral_container_has_its_own_environment_user_and_mounts():
    _, state = debugged(
        command=["sh", "-c"],
        args=["echo $SIZE $COLOR $(pwd) $(id -u) $(cat /settings/COLOR) > /tmp/result"],
        env=[{"name": "SIZE", "value": "big"}],
        envFrom=[{"configMapRef": {"name": "settings"}}],
        workingDir="/tmp",
        securityContext={"runAsUser": 1234},
        volumeMounts=[{"name": "settings", "mountPath": "/settings"}],
        terminationMessagePath="/tmp/result",
    )
    assert state.terminated.message == "big red /tmp 1234 red\n"


def test_an_ephemeral_container_follows_its_policies():
    _, state = debugged(command=["sh", "-c", "echo broken; exit 1"], terminationMessagePolicy="FallbackToLogsOnError")
    assert state.terminated.message == "broken\n"
    assert debugged(image="alpine:3.20", imagePullPolicy="Never")[1].waiting.reason == "ErrImageNeverPull"


@pytest.mark.parametrize("once", [True, False])
def test_stdin_once_ends_a_shell_when_its_first_client_leaves(once):
    lab, _ = debugged(command=["sh"], stdin=True, stdinOnce=once)
    body = {"container": "debug", "stdin": True, "stdout": True}
    attach = Request(verb="create", resource="pods", namespace="default", name="web", subresource="attach", body=body)
    lab.cluster.sessions.send(lab.cluster.gate.handle(attach.replace(sink=[].append)).body, "detach")
    lab.run("5s")
    assert (lab.get("pod/web").status.ephemeralContainerStatuses[0].state.terminated is not None) == once


def test_a_probe_sends_its_headers():
    servers = "server { listen 80 default_server; return 400; }\nserver { listen 80; server_name shop; return 200; }\n"
    server = NGINX | {"volumeMounts": [{"name": "config", "mountPath": "/etc/nginx/conf.d"}]}
    lab = started(manifest("ConfigMap", "config", data={"default.conf": servers}), wait="0s")
    for host in ("shop", "blog"):
        probe = {"httpGet": {"port": 80, "httpHeaders": [{"name": "Host", "value": host}]}}
        volumes = [{"name": "config", "configMap": {"name": "config"}}]
        apply(lab, pod(host, server | {"readinessProbe": probe}, volumes=volumes), wait="30s")
    assert (status(lab, "shop").ready, status(lab, "blog").ready) == (True, False)


def test_a_probe_waits_for_its_timeout_and_needs_its_successes():
    lab = started(wait="0s")
    lab.images.add("slow:1", latency="2s")
    probes = {"hasty": {}, "patient": {"timeoutSeconds": 3}, "doubtful": {"timeoutSeconds": 3, "successThreshold": 9}}
    for name, settings in probes.items():
        probe = {"httpGet": {"port": 80}, **settings}
        apply(lab, pod(name, {"image": "slow:1", "command": None, "readinessProbe": probe}), wait="0s")
    lab.run("40s")
    assert [name for name in probes if status(lab, name).ready] == ["patient"]
    lab.run("80s")
    assert status(lab, "doubtful").ready


def test_the_grace_period_of_a_probe_overrides_that_of_its_pod():
    # As PID 1, `sleep` ignores SIGTERM, so it ends when the grace period does.
    probe = {"exec": {"command": ["false"]}, "failureThreshold": 1, "periodSeconds": 1}
    lab = started(
        pod("own", {"livenessProbe": probe | {"terminationGracePeriodSeconds": 2}}, terminationGracePeriodSeconds=100),
        pod("pods", {"livenessProbe": probe}, terminationGracePeriodSeconds=100),
        wait="70s",
    )
    assert (status(lab, "own").restartCount > 0, status(lab, "pods").restartCount) == (True, 0)


@pytest.mark.parametrize(("policy", "groups"), [("Merge", {"1", "2", "4", "4000"}), ("Strict", {"2", "4000"})])
def test_the_groups_of_a_container(policy, groups):
    # In Alpine's /etc/group, the user 2 is a member of the groups 1, 2 and 4.
    context = {"runAsUser": 2, "supplementalGroups": [4000], "supplementalGroupsPolicy": policy}
    lab = started(pod(container={"image": "alpine:3.20"}, securityContext=context))
    assert set(inside(lab, "id -G").split()) == groups


def test_the_profiles_and_the_user_namespace_of_a_pod():
    profiles = {"seccompProfile": {"type": "RuntimeDefault"}, "appArmorProfile": {"type": "Unconfined"}}
    lab = started(pod(securityContext=profiles, hostUsers=False))
    assert inside(lab, "grep Seccomp: /proc/1/status; cat /proc/1/attr/current").split() == [
        "Seccomp:",
        "2",
        "unconfined",
    ]
    assert inside(lab, "cat /proc/self/uid_map").split()[2] == "65536"


def test_the_kubelet_refuses_a_pod_for_another_operating_system():
    lab = started(pod(os={"name": "linux"}), pod("other", os={"name": "windows"}))
    assert (lab.get("pod/web").status.phase, lab.get("pod/other").status.reason) == ("Running", "PodOSNotSupported")


def test_the_names_and_the_name_server_of_a_pod():
    lab = started(pod(hostname="short", subdomain="shop", hostnameOverride="mail.example.com", dnsPolicy="Default"))
    assert inside(lab, "hostname") == "mail.example.com"
    assert inside(lab, "tail -n 1 /etc/hosts").split()[1:] == ["mail.example.com"]
    assert "cluster.local" not in inside(lab, "cat /etc/resolv.conf")


def test_the_deprecated_field_names_the_service_account():
    lab = started(manifest("ServiceAccount", "robot"), wait="1s")
    lab.client.create(pod(serviceAccount="robot") | {"metadata": {"name": "web", "namespace": "default"}})
    assert lab.get("pod/web").spec.serviceAccountName == "robot"


@pytest.mark.parametrize(
    ("containers", "limit", "killed"), [(1, "50Mi", 1), (1, "100Mi", 0), (2, "100Mi", 1), (2, "200Mi", 0)]
)
def test_containers_share_the_memory_limit_of_their_pod(containers, limit, killed):
    hungry = [HUNGRY | {"name": f"c{number}"} for number in range(containers)]
    lab = started(pod(containers=hungry, resources={"limits": {"memory": limit}}, restartPolicy="Never"), wait="1m")
    endings = [each.state.terminated for each in lab.get("pod/web").status.containerStatuses]
    assert [each.reason for each in endings if each] == ["OOMKilled"] * killed


def test_a_container_is_throttled_at_the_cpu_limit_of_its_pod():
    busy = {"image": "polinux/stress", "command": ["stress", "--cpu", "1"]}
    lab = started(pod(container=busy, resources={"limits": {"cpu": "200m"}}), wait="1m")
    assert kubectl(lab, "top pod web --no-headers").split()[1] == "200m"


def test_a_pod_fails_at_its_deadline():
    lab = started(pod(activeDeadlineSeconds=60, terminationGracePeriodSeconds=1), wait="50s")
    assert lab.get("pod/web").status.phase == "Running"
    lab.run("2m")
    assert lab.get("pod/web").status.reason == "DeadlineExceeded"
