"""The shell of a machine: services, logs, containers, files. Forms are those of systemd 255 and crictl 1.3x."""

import re

import pytest

from k8slab import Lab
from k8slab.base.sim.journal import Journal
from k8slab.engine.cluster.cluster import replay

CONFIGURATION = "/var/lib/kubelet/config.yaml"


@pytest.fixture(scope="module")
def started():
    made = Lab(workers=1)
    made.kubectl("run web --image=nginx", echo=False)
    made.run("20s")
    return made


@pytest.fixture
def lab(started):
    return started.fork()


def sh(lab, script, node="worker-1", **more):
    return lab.node(node).sh(script, echo=False, **more)


def test_systemctl_tells_the_state_of_a_service(lab):
    output = sh(lab, "systemctl status kubelet")
    assert output.exit_code == 0
    assert output.stdout.startswith("● kubelet.service - kubelet: The Kubernetes Node Agent\n")
    assert re.search(
        r"Active: active \(running\) since \w{3} \d{4}-\d\d-\d\d \d\d:\d\d:\d\d UTC; .* ago", output.stdout
    )
    missing = sh(lab, "systemctl status kublet")
    assert (missing.exit_code, missing.stderr) == (4, "Unit kublet.service could not be found.\n")


def test_a_wrong_configuration_stops_the_kubelet_and_the_right_one_brings_the_node_back():
    lab = Lab(workers=1)
    right = lab.node("worker-1").files[CONFIGURATION]
    script = f"cat > {CONFIGURATION}; systemctl restart kubelet; sleep 60; systemctl is-active kubelet"
    assert sh(lab, script, stdin="kind: KubeletConfig\n").stdout == "activating\n"
    assert "NotReady" in sh(lab, "kubectl get node worker-1", "control-plane-1").stdout
    log = sh(lab, "journalctl -u kubelet -n 3 --no-pager").stdout
    assert re.match(r"\w{3} \d\d \d\d:\d\d:\d\d worker-1 kubelet\[\d+\]: .*failed to load kubelet config file", log)
    assert sh(lab, script, stdin=right).stdout == "active\n"
    assert "NotReady" not in sh(lab, "kubectl get node worker-1", "control-plane-1").stdout
    assert replay(Journal.loads(lab.cluster.dump_journal())).history.digest() == lab.cluster.history.digest()


def test_a_log_file_has_the_times_that_kubectl_shows(lab):
    shown = lab.kubectl("logs web --timestamps", echo=False).stdout.splitlines()
    written = sh(lab, "cat /var/log/containers/web_default_web-*.log").stdout.splitlines()
    streams = [" stderr F " if "[notice]" in line else " stdout F " for line in shown]
    assert written == [line.replace(" ", stream, 1) for line, stream in zip(shown, streams, strict=True)] != []


def test_crictl_knows_the_containers(lab):
    head, row = sh(lab, "crictl ps --name web").stdout.splitlines()
    assert head.split() == "CONTAINER IMAGE CREATED STATE NAME ATTEMPT POD ID POD NAMESPACE".split()
    assert row.split()[-5:] == ["web", "0", row.split()[-3], "web", "default"]
    assert "start worker process" in sh(lab, "crictl logs --tail 1 $(crictl ps -q --name web)").stderr
    assert '"state": "CONTAINER_RUNNING"' in sh(lab, "crictl inspect $(crictl ps -q --name web)").stdout
    stopped = sh(lab, "systemctl stop containerd; crictl ps; systemctl start containerd")
    assert ' level=fatal msg="validate service connection: ' in stopped.stderr
    assert "containerd.sock: connect: no such file or directory" in stopped.stderr


def test_a_manifest_that_is_moved_away_ends_its_pod(lab):
    script = "mv /etc/kubernetes/manifests/kube-scheduler.yaml /root/; sleep 20; crictl ps --name scheduler -q | wc -l"
    assert sh(lab, script, "control-plane-1").stdout.strip() == "0"
    script = "mv /root/kube-scheduler.yaml /etc/kubernetes/manifests/; sleep 20; crictl ps --name scheduler -q | wc -l"
    assert sh(lab, script, "control-plane-1").stdout.strip() == "1"


def test_a_machine_without_power_cannot_be_reached():
    lab = Lab(workers=1)
    lab.fail_node("worker-1")
    output = sh(lab, "hostname")
    assert output.exit_code == 255 and output.stderr.endswith("port 22: No route to host\n")


def test_a_command_without_end_is_stopped(lab):
    output = sh(lab, "echo a; sleep infinity")
    assert (output.exit_code, output.stdout) == (130, "a\n") and "would run forever" in output.stderr


def test_what_goes_on_for_ever_is_watched_for_a_while(lab):
    assert sh(lab, "while true; do echo a; sleep 1; done").stdout == "a\n" * 60
    before = lab.now
    watched = sh(lab, "watch -n 1 kubectl get nodes --no-headers")
    assert watched.stdout.startswith("Every 1.0s: kubectl get nodes --no-headers\n\ncontrol-plane-1   Ready ")
    assert watched.stdout.count("Every 1.0s") == 1  # nothing but ages has changed
    assert "would run forever" in watched.stderr and lab.now - before < 90
    assert sh(lab, "timeout 3 watch -n 1 date").exit_code == 124
    assert sh(lab, "n=0; while true; do n=$((n+1)); sleep 1; [ $n = 40 ] && break; done; echo $n").stdout == "40\n"


def test_a_debugging_pod_reaches_its_machine():
    lab = Lab(workers=1)
    debug = "debug node/worker-1 -it --image=ubuntu --profile=sysadmin -- chroot /host "
    script = "sleep 1; hostname; systemctl is-active kubelet; echo seen > /root/note"
    assert lab.kubectl(f"{debug} sh -c '{script}'", echo=False).stdout.split()[-2:] == ["worker-1", "active"]
    assert sh(lab, "cat /root/note").stdout == "seen\n"
    assert replay(Journal.loads(lab.cluster.dump_journal())).history.digest() == lab.cluster.history.digest()


def test_crictl_does_not_find_what_is_not_there(lab):
    output = sh(lab, "crictl logs abc")
    assert output.exit_code == 1 and output.stderr.endswith('find container \\"abc\\": not found"\n')


HOST_PATH = """
apiVersion: v1
kind: Pod
metadata: {name: w}
spec:
  nodeName: worker-1
  containers:
  - name: c
    image: busybox
    command: [sh, -c, "echo pod > /data/from-pod; sleep 3600"]
    volumeMounts: [{name: d, mountPath: /data}]
  volumes: [{name: d, hostPath: {path: /mnt/data, type: DirectoryOrCreate}}]
"""


def test_a_machine_its_pods_and_who_debugs_it_share_a_directory():
    lab = Lab(workers=1)
    lab.apply(HOST_PATH, echo=False)
    lab.run("15s")
    debug = "debug node/worker-1 -it --image=busybox -- chroot /host"
    assert lab.kubectl(f"{debug} cat /mnt/data/from-pod", echo=False).stdout.endswith("\npod\n")
    lab.kubectl(f"{debug} sh -c 'echo debugger > /mnt/data/from-debugger'", echo=False)
    assert sh(lab, "echo machine > /mnt/data/from-machine; ls /mnt/data").stdout.split() == [
        "from-debugger", "from-machine", "from-pod",
    ]  # fmt: skip
    assert lab.kubectl("exec w -- sh -c 'cat /data/from-*'", echo=False).stdout == "debugger\nmachine\npod\n"
    assert replay(Journal.loads(lab.cluster.dump_journal())).history.digest() == lab.cluster.history.digest()


def test_directories_and_aliases_of_a_machine(lab):
    sh(lab, "sudo mkdir -p /opt/course/1; echo hi > /opt/course/1/a")
    assert sh(lab, "alias k=kubectl; cat /opt/course/1/a; k get node worker-1 --no-headers | cut -c1-8").stdout == (
        "hi\nworker-1\n"
    )


@pytest.mark.parametrize("node", ["control-plane-1", "worker-1"])
def test_every_kubelet_has_its_directories(lab, node):
    found = sh(lab, "ls -d /var/lib/kubelet/*/", node).stdout.split()
    names = ("checkpoints", "device-plugins", "pki", "plugins", "plugins_registry", "pod-resources", "pods")
    assert found == [f"/var/lib/kubelet/{name}/" for name in names]


def test_the_runtime_is_told_to_stop_a_container(lab):
    output = sh(lab, "ID=$(crictl ps --name web -q); crictl stop $ID; sleep 5; crictl ps --name web")
    identity, _, row = output.stdout.splitlines()
    assert len(identity) == 64 and row.split()[-5:-3] == ["web", "1"]
    assert "nginx version" in sh(lab, "crictl exec $(crictl ps --name web -q) nginx -v").stdout


def test_kubeadm_tells_how_to_join_and_when_certificates_end(lab):
    certificate = "openssl x509 -pubkey -in /etc/kubernetes/pki/ca.crt"
    digest = f"{certificate} | openssl rsa -pubin -outform der 2>/dev/null | openssl dgst -sha256 -hex | sed 's/^.* //'"
    join = sh(lab, f"kubeadm token create --print-join-command; {digest}", "control-plane-1").stdout
    found = re.match(
        r"kubeadm join \S+:6443 --token (\w{6}\.\w{16}) --discovery-token-ca-cert-hash sha256:(\w+) \n", join
    )
    assert join.splitlines()[1] == found[2]
    assert found[1] in sh(lab, "kubeadm token list", "control-plane-1").stdout
    ends = sh(lab, "openssl x509 -noout -enddate -in /etc/kubernetes/pki/apiserver.crt", "control-plane-1").stdout
    table = sh(lab, "kubeadm certs check-expiration", "control-plane-1").stdout
    assert (ends, re.search(r"apiserver +(.*?)  ", table)[1]) == (
        "notAfter=Jan  1 00:00:00 2027 GMT\n", "Jan 01, 2027 00:00 UTC",
    )  # fmt: skip


def test_a_server_shows_its_certificate(lab):
    line = "openssl s_client -connect localhost:6443 </dev/null 2>/dev/null"
    shown = sh(lab, f"{line} | head -1; {line} | openssl x509 -noout -subject -issuer", "control-plane-1").stdout
    assert shown == "CONNECTED(00000003)\nsubject=CN = kube-apiserver\nissuer=CN = kubernetes\n"


def test_one_machine_leads_to_another(lab):
    assert sh(lab, "ssh worker-1 hostname", "control-plane-1").stdout == "worker-1\n"
    assert sh(lab, "ssh nosuch ls").exit_code == 255


def test_the_journal_is_searched_by_time_and_form(lab):
    assert sh(lab, "journalctl -u kubelet --since '1 hour ago' -o cat").stdout.startswith("Started kubelet.service")
    assert sh(lab, "journalctl -u kubelet --since tomorrowish").exit_code == 1


@pytest.mark.parametrize(("network", "file"), [("routes", "10-kindnet.conflist"), ("vxlan", "10-flannel.conflist")])
def test_the_network_plugin_leaves_its_configuration(network, file):
    assert sh(Lab(workers=1, network=network), "ls /etc/cni/net.d").stdout.split() == [file]


def test_top_and_pidof_know_the_machines_processes():
    worker = Lab().node("worker-1")
    picture = worker.sh("top -b -n1", echo=False).stdout
    assert [row.split()[-1] for row in picture.splitlines()[7:9]] == ["kubelet", "containerd"]  # the busiest first
    assert worker.sh("pidof kubelet", echo=False).stdout == "812\n"


def test_kernel_settings_for_kubeadm(lab):
    """The preparations of a machine as the documentation of kubeadm has them."""
    sh(lab, "printf 'net.ipv4.ip_forward = 1\\n' | sudo tee /etc/sysctl.d/k8s.conf")
    assert sh(lab, "sudo sysctl --system").stdout == "* Applying /etc/sysctl.d/k8s.conf ...\nnet.ipv4.ip_forward = 1\n"
    assert sh(lab, "sysctl net.bridge.bridge-nf-call-iptables").stdout == "net.bridge.bridge-nf-call-iptables = 1\n"
    assert sh(lab, "sysctl -n net.ipv4.ip_forward").stdout == "1\n"


def test_root_signs_a_users_certificate_with_the_clusters_key():
    """As courses on RBAC do it: the API server knows the user, and a journal leads to the same."""
    lab = Lab(workers=1)
    script = """
openssl genrsa -out jane.key 2048
openssl req -new -key jane.key -subj /CN=jane/O=dev -out jane.csr
openssl x509 -req -in jane.csr -CA /etc/kubernetes/pki/ca.crt -CAkey /etc/kubernetes/pki/ca.key -out jane.crt
kubectl config set-credentials jane --client-certificate=jane.crt --client-key=jane.key
kubectl config set-context jane --cluster=kubernetes --user=jane
kubectl --context=jane get pods
"""
    output = sh(lab, script, "control-plane-1")
    assert output.stdout == 'User "jane" set.\nContext "jane" created.\n'
    assert 'User "jane" cannot list resource "pods"' in output.stderr
    lab.kubectl("create rolebinding jane --clusterrole=view --group=dev", echo=False)
    assert "No resources found" in sh(lab, "kubectl --context=jane get pods", "control-plane-1").stderr
    again = replay(Journal.loads(lab.cluster.dump_journal()))
    assert again.authority.issued == lab.cluster.authority.issued
    strange = sh(lab, "openssl req -x509 -newkey rsa:2048 -nodes -keyout e.key -subj /CN=eve -out e.crt", "worker-1")
    assert not strange.exit_code
    told = sh(lab, "kubectl config set-credentials e --client-certificate=e.crt; kubectl --user=e get pods", "worker-1")
    assert "Unauthorized" in told.stderr or "no credentials" in told.stderr


@pytest.mark.parametrize(
    ("node", "command", "said"),
    [
        ("worker-1", "kubeadm upgrade plan", "couldn't create a Kubernetes client"),
        ("control-plane-1", "kubeadm upgrade plan newest", 'couldn\'t parse version "newest"'),
    ],
)
def test_an_upgrade_that_cannot_be_planned_is_refused(lab, node, command, said):
    output = sh(lab, command, node)
    assert output.exit_code == 1 and said in output.stderr


def test_a_cluster_is_upgraded_as_the_manual_says():
    lab = Lab(workers=1)
    assert "kubeadm upgrade apply v1.37.6" in sh(lab, "kubeadm upgrade plan", "control-plane-1").stdout
    refused = sh(lab, "kubeadm upgrade apply v1.37.5 -y", "control-plane-1")
    assert refused.exit_code == 1 and 'is higher than the kubeadm version "v1.37.2"' in refused.stderr
    master = "apt-get install -y kubeadm='1.37.5-*'; kubeadm upgrade apply v1.37.5 -y"
    assert 'was upgraded to "v1.37.5"' in sh(lab, master, "control-plane-1").stdout
    images = sh(
        lab, "crictl ps -a | grep -c Running; grep image: /etc/kubernetes/manifests/*", "control-plane-1"
    ).stdout
    assert images.count(":v1.37.5") == 3
    worker = "apt-get install -y kubeadm=1.37.5-1.1 kubelet=1.37.5-1.1; kubeadm upgrade node; systemctl restart kubelet"
    sh(lab, worker)
    lab.run("20s")
    versions = lab.kubectl("get nodes --no-headers", echo=False).text
    assert [line.split()[-1] for line in versions.splitlines()] == ["v1.37.2", "v1.37.5"]
    assert "Version '1.20.0-1.1' for 'kubelet' was not found" in sh(lab, "apt install kubelet=1.20.0-1.1").stderr


def test_the_kubelet_tells_again_and_again_that_it_has_no_image():
    lab = Lab(workers=1)
    lab.kubectl("run lost --image=nginx:nope", echo=False)
    lab.run("1m")
    log = lab.node("worker-1").sh("journalctl -u kubelet | grep 'Error syncing pod'", echo=False).stdout
    assert log.count("with ErrImagePull: ") == 3  # after 0, 10 and 30 seconds
    assert log.count("with ImagePullBackOff: ") == 6  # every 12 seconds in between


def test_kube_proxy_counts_its_rules():
    lab = Lab(workers=1)
    node, asked = lab.node("worker-1"), "curl -s localhost:10249/metrics | grep -v '^#' | grep 'table=\"nat\"'"
    count = int(node.sh("iptables-save -t nat | grep -c '^-A'", echo=False).stdout)
    name = 'kubeproxy_sync_proxy_rules_iptables_total{ip_family="IPv4",table="nat"}'
    assert node.sh(asked, echo=False).stdout == f"{name} {count}\n"


def test_a_machine_leaves_the_cluster_and_joins_it_again():
    lab = Lab(workers=2)
    node, master = lab.node("worker-1"), lab.node("control-plane-1")
    order = sh(lab, "kubeadm token create --print-join-command", "control-plane-1").stdout.strip()
    refused = node.sh(order, echo=False)
    assert refused.exit_code == 1
    assert (
        "[ERROR FileAvailable--etc-kubernetes-kubelet.conf]: /etc/kubernetes/kubelet.conf already exists"
        in refused.stderr
    )
    assert node.sh("kubeadm reset -f", echo=False).exit_code == 0
    assert node.sh("systemctl is-active kubelet; ls /etc/kubernetes", echo=False).stdout == "inactive\nmanifests\npki\n"
    assert 'a Node with name "worker-1" and status "Ready" already exists' in node.sh(order, echo=False).stderr
    lab.kubectl("delete node worker-1", echo=False)
    assert "are pinned" in node.sh(order.replace("sha256:", "sha256:0"), echo=False).stderr
    assert "This node has joined the cluster" in node.sh(order, echo=False).stdout
    lab.run("20s")
    assert lab.kubectl("get node worker-1 --no-headers", echo=False).stdout.split()[1] == "Ready"
    assert "[ERROR Port-6443]: Port 6443 is in use" in master.sh("kubeadm init", echo=False).stderr


def test_forwarded_ports_are_open_until_their_command_ends(lab):
    script = "kubectl port-forward pod/web 8080:80 >/dev/null & sleep 1; curl -sI localhost:8080 | head -1"
    assert sh(lab, script).stdout.rstrip() == "HTTP/1.1 200 OK"
    sh(lab, "pkill kubectl")
    assert "port 8080 after" in sh(lab, f"{script}; kill %1; curl -sS localhost:8080").stderr
    assert "keeps running in the background" in sh(lab, "kubectl port-forward pod/web 8080:80").stderr
    # What was started there goes on for the commands that follow, as in another terminal.
    assert sh(lab, "curl -sI localhost:8080 | head -1").stdout.rstrip() == "HTTP/1.1 200 OK"
    assert "port 8080 after" in sh(lab, "pkill -f port-forward; curl -sS localhost:8080").stderr


def test_packages_are_held_until_somebody_wants_to_upgrade(lab):
    said = sh(lab, "apt-mark showhold; apt-mark unhold kubeadm; apt-mark showhold").stdout
    assert said == "kubeadm\nkubectl\nkubelet\nCanceled hold on kubeadm.\nkubectl\nkubelet\n"
    assert sh(lab, "apt-mark hold kubeadm kubelet").stdout == (
        "kubeadm set on hold.\nkubelet was already set on hold.\n"
    )
    assert "cannot access archive 'a.deb': No such file or directory" in sh(lab, "dpkg -i a.deb").stderr


def test_a_firewall_keeps_its_rules(lab):
    assert sh(lab, "ufw status; ufw allow ssh").stdout == "Status: inactive\nRules updated\nRules updated (v6)\n"
    sh(lab, "ufw allow from 10.1.0.0/16 to any port 9090 proto tcp; ufw deny 80; ufw --force enable")
    shown = sh(lab, "ufw status numbered").stdout
    assert "[ 2] 9090/tcp                   ALLOW IN    10.1.0.0/16 " in shown
    assert "[ 3] 80                         DENY IN     Anywhere " in shown
    assert "80 " not in sh(lab, "ufw delete deny 80 >/dev/null; ufw status").stdout
    assert sh(lab, "ufw disable; ufw alow 22").exit_code == 1


def test_what_is_typed_reaches_another_machine(lab):
    assert sh(lab, "echo one | ssh worker-1 'cat > /tmp/typed; wc -c < /tmp/typed'", "control-plane-1").stdout == "4\n"


def test_a_key_is_made_and_taken_to_another_machine(lab):
    said = sh(lab, "ssh-keygen -t rsa -N '' -f ~/.ssh/id_rsa; ls -l ~/.ssh", "control-plane-1").stdout
    assert "has been saved in /root/.ssh/id_rsa.pub\n" in said and "+---[RSA 3072]----+\n" in said
    assert "\n-rw------- 1 root root" in said
    sh(lab, "ssh-copy-id -i ~/.ssh/id_rsa.pub root@worker-1", "control-plane-1")
    key = sh(lab, "cat ~/.ssh/id_rsa.pub", "control-plane-1").stdout
    assert key.startswith("ssh-rsa AAAAB3NzaC1yc2E") and sh(lab, "cat ~/.ssh/authorized_keys").stdout == key
