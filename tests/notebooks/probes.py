"""Experiments for statements that a lesson's own output does not show. Each gets a copy of the lesson's lab."""

import re
import runpy
from datetime import datetime
from pathlib import Path
from types import SimpleNamespace

from k8slab import Lab
from k8slab.course import observe
from k8slab.engine.network.plugins import plugin_manifest


def for_lesson(name):
    """Return the probes in this file together with the lesson's own, from `facts/NAME.py`."""
    own = Path(__file__).parent / "facts" / f"{name}.py"
    return SimpleNamespace(**{**globals(), **(runpy.run_path(str(own)) if own.exists() else {})})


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
    from k8slab.notebook.terminal.shell_session import ShellSession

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


def containers_have_their_own_files(lab):
    assert "No such file" in kubectl(lab, "exec site -c clock -- ls /usr/share/nginx/html")


def workers_have_eight_cpus(lab):
    assert {lab.get(f"node/worker-{number}").status.allocatable["cpu"] for number in (1, 2, 3)} == {"8"}


def a_controller_writes_the_endpoint_slice(lab):
    assert "managed-by=endpointslice-controller" in kubectl(lab, "get endpointslices --show-labels")
    assert observe.sent_to(lab, "web") == names(lab)


def the_service_skips_the_relabeled_pod(lab):
    assert observe.sent_to(lab, "web") == names(lab) - names(lab, "app=debug") != names(lab)


def components_listen_on_their_ports(lab):
    sockets = lab.node("control-plane-1").sh("ss -ltnp", echo=False).stdout
    ports = {6443: "kube-apiserver", 2379: "etcd", 2380: "etcd", 10259: "kube-scheduler", 10257: "kube-controller"}
    for port, component in {**ports, 10250: "kubelet", 10256: "kube-proxy"}.items():
        assert re.search(f":{port} .*{component}", sockets), (port, sockets)


def containers(lab, node, name):
    """Return the IDs of the running containers with this name on a node."""
    listed = lab.node(node).sh("crictl ps", echo=False).stdout
    return {line.split()[0] for line in listed.splitlines() if f" {name} " in line}


def deleting_a_mirror_pod_keeps_the_container(lab):
    before = containers(lab, "control-plane-1", "kube-scheduler")
    kubectl(lab, "delete pod kube-scheduler-control-plane-1 -n kube-system")
    lab.run("30s")
    assert containers(lab, "control-plane-1", "kube-scheduler") == before != set()


def the_application_outlives_the_control_plane(lab):
    before = containers(lab, "worker-2", "nginx")
    assert "Welcome to nginx" in lab.node("worker-2").sh("curl -s 10.244.2.2", echo=False).stdout
    lab.node("worker-2").sh(f"crictl stop {min(before)}", echo=False)
    lab.run("1m")
    after = containers(lab, "worker-2", "nginx")
    assert after != before
    assert len(after) == len(before)


def the_monitor_can_only_read_pods(lab):
    monitor = "--as=system:serviceaccount:default:monitor"
    assert 'cannot get resource "pods/log"' in kubectl(lab, f"logs {min(names(lab))} {monitor}")
    assert "Forbidden" in kubectl(lab, f"delete pod {min(names(lab))} {monitor}")


def status_codes_of_bad_objects(lab):
    service = "apiVersion: v1\nkind: Service\nmetadata: {name: a}\nspec: {ports: [{%s}]}"
    assert 'status="400' in kubectl(lab, "create -f - -v=6", service % "port: 80, colour: red")
    assert 'status="422' in kubectl(lab, "create -f - -v=6", service % "port: 99999")
    assert 'status="403' in kubectl(lab, "run a --image=nginx -n locked -v=6")


def pods_without_requests_are_spread(lab):
    kubectl(lab, "create deployment plain --image=nginx:1.29 --replicas=4")
    lab.run("10s")
    assert {pod.spec.nodeName for pod in observe.deployed(lab, "plain")} == {"worker-1", "worker-2"}


def about_forty_controllers(lab):
    assert 30 <= len(re.findall(r"(?m)^system:controller:", kubectl(lab, "get clusterroles"))) <= 50


def a_flag_turns_off_one_controller(lab):
    manifest = "/etc/kubernetes/manifests/kube-controller-manager.yaml"
    lab.node("control-plane-1").sh(f"sed -i 's/--controllers=.*/--controllers=*,-replicaset-controller/' {manifest}")
    lab.run("1m")
    kubectl(lab, "create deployment other --image=nginx:1.29")
    lab.run("30s")
    assert lab.list("replicasets", selector="app=other")
    assert not names(lab, "app=other")


def the_garbage_collector_deletes_the_page(lab):
    kubectl(lab, "delete configmap menu")
    lab.run("10s")
    assert "page-menu" not in names(lab)


def restart_back_off(lab):
    kubectl(lab, "run crash --image=busybox:1.37 -- false")
    delays = []
    for _ in range(180):
        lab.run("5s")
        waiting = lab.get("pod/crash").status.containerStatuses[0].state.waiting
        delays += re.findall(r"back-off (\S+)", (waiting and waiting.message) or "")
    assert list(dict.fromkeys(delays)) == ["10s", "20s", "40s", "1m20s", "2m40s", "5m0s"]


def probe_defaults(lab):
    probe = lab.get("pod/liveness").spec.containers[0].livenessProbe
    assert (probe.periodSeconds, probe.failureThreshold) == (10, 3)


def the_slow_container_is_killed_after_its_grace_period(lab):
    pod = lab.get("pod/slow")
    last = pod.status.containerStatuses[0].lastState.terminated
    assert pod.spec.terminationGracePeriodSeconds == 30
    assert 40 <= (datetime.fromisoformat(last.finishedAt) - datetime.fromisoformat(last.startedAt)).seconds <= 45


def qos_classes(lab):
    lab.run("6m")  # The node keeps its memory pressure taint for five minutes.
    for name, flags in {"some": "--requests=cpu=1", "all": "--limits=cpu=1,memory=1Gi"}.items():
        kubectl(lab, f"create deployment {name} --image=nginx:1.29")
        kubectl(lab, f"set resources deployment {name} {flags}")
    lab.run("1m")
    pods = [lab.get("pod/modest"), *observe.deployed(lab, "some"), *observe.deployed(lab, "all")]
    assert [pod.status.qosClass for pod in pods] == ["BestEffort", "Burstable", "Guaranteed"]


def a_restarted_container_gets_the_new_variable(lab):
    kubectl(lab, "exec web -- sh -c 'kill 1'")
    lab.run("30s")
    assert kubectl(lab, "exec web -- printenv PRICE") == "5\n"


def a_sub_path_mount_is_not_updated(lab):
    mount = {"name": "menu", "mountPath": "/price", "subPath": "price"}
    container = {"name": "web", "image": "nginx:1.29", "volumeMounts": [mount]}
    spec = {"containers": [container], "volumes": [{"name": "menu", "configMap": {"name": "menu"}}]}
    lab.apply({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "sub"}, "spec": spec}, echo=False)
    lab.run("15s")
    lab.patch("configmap/menu", {"data": {"price": "6"}})
    lab.run("3m")
    assert kubectl(lab, "exec sub -- cat /price") == "5"


def the_disk_survives_its_node(lab):
    kubectl(lab, "exec deployment/guestbook -- touch /opt/entry /scratch/entry")
    node = observe.deployed(lab, "guestbook")[0].spec.nodeName
    lab.fail_node(node)
    lab.run("1m")
    kubectl(lab, f"taint node {node} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute")
    lab.run("3m")
    (pod,) = observe.deployed(lab, "guestbook")
    assert pod.spec.nodeName != node
    assert kubectl(lab, f"exec {pod.metadata.name} -- find /opt /scratch /data -name entry") == "/data/entry\n"


def deleting_the_claim_deletes_the_volume(lab):
    assert [volume.spec.persistentVolumeReclaimPolicy for volume in lab.list("persistentvolumes")] == ["Delete"]
    kubectl(lab, "delete deployment/guestbook pvc/guests")
    lab.run("1m")
    assert not lab.list("persistentvolumes")


def four_replicas_allow_one_unavailable_pod(lab):
    for replicas in (3, 4):
        trial = lab.fork()
        kubectl(trial, f"scale deployment shop --replicas={replicas}")
        trial.run("30s")
        kubectl(trial, "set image deployment shop shop=shop:2.1")
        trial.run("1m")
        assert len(observe.deployed(trial, "shop")) == 3


def a_broken_version_rolls_out_without_a_probe(lab):
    kubectl(lab, "set image deployment shop shop=redis:8.2")
    lab.run("2m")
    assert "successfully rolled out" in kubectl(lab, "rollout status deployment shop")
    assert lab.traffic("svc/shop", rps=10, duration="2s").success == 0


def the_autoscaler_is_quick_up_and_slow_down(lab):
    def replicas(lab):
        return lab.get("deployment/shop").spec.replicas

    peak = replicas(lab)
    assert 285 <= seconds_until(lab, lambda lab: replicas(lab) < peak) <= 360
    lab.run("2m")
    lab.traffic("svc/shop", rps=500)
    assert seconds_until(lab, lambda lab: replicas(lab) > 3) <= 70


def no_interface_has_the_cluster_ip(lab):
    for node in lab.list("nodes"):
        addresses = lab.node(node.metadata.name).sh("ip address", echo=False).stdout
        assert "inet " in addresses
        assert lab.get("service/web").spec.clusterIP not in addresses


def a_service_without_endpoints_refuses(lab):
    kubectl(lab, "scale deployment web --replicas=0")
    lab.run("10s")
    assert "Connection refused" in kubectl(lab, "exec client -- wget -T 3 -qO- http://web")


def node_port_range(lab):
    assert "30000-32767" in kubectl(lab, "create service nodeport low --tcp=80 --node-port=29999")


def flannel_ignores_network_policies(lab):
    lab.apply(plugin_manifest("vxlan"), echo=False)
    lab.run("2m")
    assert "Welcome to nginx" in kubectl(lab, "exec deployment/blog -- curl -sS -m 3 http://payments")


def a_cloud_releases_the_pod_only_when_the_machine_is_deleted(lab):
    # Each of the three zones gets two workers, because the disk cannot leave its zone.
    cloud = Lab(workers=6, cloud=True)
    for name in ("storageclass disk", "statefulset db"):
        cloud.apply(kubectl(lab, f"apply view-last-applied {name}"), echo=False)
    cloud.run("1m")
    node = cloud.get("pod/db-0").spec.nodeName
    cloud.cloud.stop(node)
    cloud.run("20m")
    assert "Terminating" in kubectl(cloud, "get pod db-0")
    cloud.cloud.delete(node)
    cloud.run("10m")
    assert node not in kubectl(cloud, "get nodes")
    assert observe.pods(cloud, ready=True)


def apply_and_patch_with_an_old_file(lab):
    def prices_after(command):
        trial = lab.fork()
        output = trial.node("control-plane-1").sh(command, echo=False).text
        return "Conflict" if "Conflict" in output else dict(trial.get("configmap/prices").data)

    assert prices_after("kubectl apply -f mine.yaml") == "Conflict"
    assert prices_after("grep -v resourceVersion mine.yaml | kubectl apply -f -") == {"apple": "4", "pear": "5"}
    assert prices_after("""kubectl patch cm prices -p '{"data": {"pear": "5"}}'""") == {"apple": "6", "pear": "5"}


def only_the_original_containers_run(lab):
    running = containers(lab, "worker-1", "nginx") | containers(lab, "worker-2", "nginx")
    in_backup = {pod.status.containerStatuses[0].containerID.partition("//")[2][:13] for pod in observe.pods(lab)}
    assert running == in_backup
    assert [observe.restarts(pod) for pod in observe.pods(lab)] == [0, 0]


def tolerated_failures(lab):
    for members, tolerated in {1: 0, 2: 0, 3: 1, 4: 1, 5: 2}.items():
        for failures in (tolerated, tolerated + 1):
            ring = lab.etcd.ring(members)
            for name in "abcde"[:failures]:
                ring.crash(name)
            assert bool(ring.run(100).leader) == (failures == tolerated), (members, failures)
