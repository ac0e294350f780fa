"""Experiments for statements that a lesson's own output does not show. Each gets a copy of the lesson's lab."""

from k8slab.course import observe


def kubectl(lab, command, stdin=""):
    return lab.kubectl(command, stdin=stdin, echo=False).text


def seconds_until(lab, condition, timeout="20m"):
    start = lab.now
    assert lab.run_until(condition, timeout)
    return lab.now - start


def names(lab, selector=""):
    return {pod.metadata.name for pod in observe.pods(lab, selector)}


def type_in_terminal(lab, commands):
    """Type a lesson's terminal commands, and expect no error."""
    from k8slab.lab.shell_session import ShellSession

    session = ShellSession(lab)
    for line in commands.strip().splitlines():
        session.send_line(line)
        output = ""
        for _ in range(100):
            update = session.poll()
            output += update.output
            if update.mode != "busy":
                break
            lab.run("1s")
        else:
            assert "--watch" in line, f"{line} does not end"
            session.interrupt()
        assert not any(word in output for word in ("rror", "not found", "No such", "No resources")), f"{line}\n{output}"


def three_workers(lab):
    assert kubectl(lab, "get nodes").count("worker-") == 3


def one_pod_is_new(lab):
    assert len({pod.metadata.creationTimestamp for pod in observe.pods(lab)}) == 2


def node_failure_timing(lab):
    lab.recover_node("worker-2")
    lab.run("1m")
    before = names(lab)
    lab.fail_node(observe.pods(lab)[0].spec.nodeName)
    assert 40 <= seconds_until(lab, lambda lab: "NotReady" in kubectl(lab, "get nodes")) <= 60
    assert 295 <= seconds_until(lab, lambda lab: names(lab) - before) <= 310


def no_controller_owns_a_pod(lab):
    assert not any(pod.metadata.ownerReferences for pod in lab.list("pods", namespace="default"))
    assert len(lab.list("pods", namespace="default")) == 4


def apply_leaves_unlisted_fields_alone(lab):
    manifest = kubectl(lab, "apply view-last-applied deployment web")
    assert "replicas" not in manifest
    kubectl(lab, "scale deployment web --replicas=5")
    kubectl(lab, "apply -f -", manifest)
    assert lab.get("deployment/web").spec.replicas == 5


def containers_have_their_own_files(lab):
    assert "No such file" in kubectl(lab, "exec site -c clock -- ls /usr/share/nginx/html")


def workers_have_eight_cpus(lab):
    assert {lab.get(f"node/worker-{number}").status.allocatable["cpu"] for number in (1, 2, 3)} == {"8"}


def a_controller_writes_the_endpoint_slice(lab):
    assert "managed-by=endpointslice-controller" in kubectl(lab, "get endpointslices --show-labels")
    assert observe.sent_to(lab, "web") == names(lab)


def the_service_skips_the_relabelled_pod(lab):
    assert observe.sent_to(lab, "web") == names(lab) - names(lab, "app=debug") != names(lab)
