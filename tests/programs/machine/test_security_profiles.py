"""seccomp, AppArmor and gVisor: profiles lie on machines, and containers feel them."""

import pytest

from k8slab import Lab

FOLDER = "/var/lib/kubelet/seccomp/profiles"
PROFILE = '{"defaultAction": "SCMP_ACT_ALLOW", "syscalls": [{"names": ["mkdir"], "action": "SCMP_ACT_ERRNO"}]}'
POD = """apiVersion: v1
kind: Pod
metadata: {name: %s}
spec:
  runtimeClassName: %s
  containers: [{name: c, image: "busybox:1.37", command: [sleep, 1d], securityContext: %s}]
"""
ARMOUR = """#include <tunables/global>
profile no-write flags=(attach_disconnected) {
  file,
  deny /** w,
}
"""
SANDBOX = '[plugins."io.containerd.cri.v1.runtime".containerd.runtimes.runsc]\n'


@pytest.fixture
def lab():
    return Lab(workers=1)


def start(lab, name, security="{}", runtime="null"):
    lab.kubectl("apply -f -", stdin=POD % (name, runtime, security), echo=False)
    lab.run("15s")
    return lab.kubectl(f"get pod {name} --no-headers", echo=False).stdout.split()[2]


def execute(lab, name, command):
    said = lab.kubectl(f"exec {name} -- {command}", echo=False)
    return said.stdout + said.stderr.partition("command terminated")[0]


def test_a_seccomp_profile_refuses_system_calls(lab):
    lab.node("worker-1").sh(f"mkdir -p {FOLDER}; cat > {FOLDER}/a.json", stdin=PROFILE, echo=False)
    own = "{allowPrivilegeEscalation: false, seccompProfile: {type: Localhost, localhostProfile: profiles/%s.json}}"
    assert start(lab, "a", own % "a") == "Running"
    assert execute(lab, "a", "mkdir /tmp/x") == "mkdir: can't create directory '/tmp/x': Operation not permitted\n"
    assert execute(lab, "a", "touch /tmp/x") == ""
    assert execute(lab, "a", "grep -E 'Privs|Seccomp:' /proc/1/status") == "NoNewPrivs:\t1\nSeccomp:\t2\n"
    assert start(lab, "b", own % "b") == "CreateContainerError"
    said = f'cannot load seccomp profile "{FOLDER}/b.json": open {FOLDER}/b.json: no such file or directory'
    assert said in lab.kubectl("events --for pod/b", echo=False).stdout


def test_an_apparmor_profile_counts_once_it_is_loaded(lab):
    own = "{appArmorProfile: {type: Localhost, localhostProfile: no-write}}"
    assert start(lab, "a", own) == "CreateContainerError"
    assert "apparmor profile not found no-write" in lab.kubectl("describe pod a", echo=False).stdout
    script = "cat > /root/p; apparmor_parser -q /root/p; aa-status | grep no-write"
    assert lab.node("worker-1").sh(script, stdin=ARMOUR, echo=False).stdout == "   no-write\n"
    lab.run("20s")
    assert execute(lab, "a", "cat /proc/1/attr/current") == "no-write (enforce)\n"
    assert execute(lab, "a", "touch /tmp/x") == "touch: /tmp/x: Permission denied\n"


def test_a_runtime_class_needs_a_runtime_that_containerd_knows(lab):
    text = "apiVersion: node.k8s.io/v1\nkind: RuntimeClass\nmetadata: {name: gvisor}\nhandler: runsc\n"
    lab.kubectl("apply -f -", stdin=text, echo=False)
    assert start(lab, "a", runtime="gvisor") == "ContainerCreating"
    assert 'no runtime for "runsc" is configured' in lab.kubectl("describe pod a", echo=False).stdout
    lab.node("worker-1").sh("cat >> /etc/containerd/config.toml", stdin=SANDBOX, echo=False)
    lab.run("20s")
    assert "Starting gVisor" in execute(lab, "a", "dmesg")
    assert execute(lab, "a", "uname -r") == "4.4.0\n"
