"""What a container starts with, and what becomes of one that cannot start."""

POD = """
apiVersion: v1
kind: Pod
metadata: {{name: {name}, namespace: default}}
spec:
  restartPolicy: {policy}
  containers:
{containers}
"""


def make(bench, name, *containers, policy="Never"):
    lines = "".join(f"  - {container}\n" for container in containers)
    bench.apply(POD.format(name=name, policy=policy, containers=lines))


def test_a_command_that_is_not_there_ends_a_pod_that_does_not_restart(bench):
    make(bench, "lost", "{name: a, image: busybox, command: [nosuch]}")
    bench.until(lambda: bench.get("lost").status.phase == "Failed", 30)
    ended = bench.get("lost").status.containerStatuses[0].state.terminated
    assert (ended.reason, ended.exitCode) == ("StartError", 128)


def test_arguments_go_through_the_entrypoint_and_the_image_brings_variables(bench):
    make(bench, "env", "{name: a, image: 'nginx:1.27.3', args: [env]}")
    bench.until(lambda: bench.get("env").status.phase == "Succeeded", 60)
    lines = bench.kubelet.logs("default", "env", "a").splitlines()
    assert lines[:3] == [
        "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
        "HOSTNAME=env",
        "NGINX_VERSION=1.27.3",
    ]
    assert lines[-1] == "HOME=/root"


def test_containers_of_a_pod_share_its_ports(bench):
    make(bench, "two", "{name: a, image: nginx}", "{name: b, image: nginx}")
    bench.run(8)
    first, second = bench.get("two").status.containerStatuses
    assert first.state.running
    assert second.state.terminated.exitCode == 1
    said = bench.kubelet.logs("default", "two", "b").splitlines()
    assert said[0].endswith(" [emerg] 1#1: bind() to 0.0.0.0:80 failed (98: Address already in use)")
    assert said[1] == "nginx: [emerg] bind() to 0.0.0.0:80 failed (98: Address already in use)"


def test_what_a_hook_writes_is_there(bench):
    hook = "lifecycle: {postStart: {exec: {command: [sh, -c, 'echo hello > /tmp/message']}}}"
    make(bench, "hook", "{name: a, image: nginx, " + hook + "}")
    bench.until(lambda: bench.get("hook").status.phase == "Running", 60)
    process = bench.kubelet.find("default", "hook").containers[0].process
    assert process.files_at(bench.clock.now)["/tmp/message"] == "hello\n"
