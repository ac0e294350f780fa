"""The control plane's components run in their static Pods: they end with them, and come back with them."""

import json
from hashlib import sha256
from ssl import PEM_cert_to_DER_cert

import pytest

from k8slab import Lab
from k8slab.engine.cluster.controlplane.encryption import complaint as misconfigured
from k8slab.engine.cluster.controlplane.flags import complaint
from k8slab.errors import ConnectionRefused
from k8slab.programs.runtime import queries
from tests.engine.cluster.manifests import MANIFEST, READ, SEALED, audited, with_file

REFUSED = "The connection to the server 192.168.0.10:6443 was refused - did you specify the right host or port?\n"


@pytest.fixture
def lab():
    lab = Lab(workers=1)
    lab.kubectl("create deployment web --image=nginx", echo=False)
    lab.kubectl("expose deployment web --port=80", echo=False)
    lab.run("20s")
    return lab


def static(lab, name):
    """The container of a static Pod on the control plane's machine."""
    workers = lab.cluster.kubelets["control-plane-1"].workers.values()
    return next((w.containers[0] for w in workers if w.static and w.pod.metadata.name.startswith(name)), None)


def test_without_a_scheduler_pods_wait_in_silence(lab):
    manifests = lab.node("control-plane-1").manifests
    text = manifests.pop("kube-scheduler.yaml")
    lab.run("5s")
    lab.kubectl("run late --image=nginx", echo=False)
    lab.run("1m")
    assert lab.get("pod/late").spec.nodeName is None and lab.get("pod/late").status.phase == "Pending"
    assert [event for event in lab.list("events") if event.involvedObject.name == "late"] == []
    manifests["kube-scheduler.yaml"] = text
    lab.run("20s")
    assert lab.get("pod/late").status.phase == "Running"


def test_without_an_api_server_nobody_decides_and_workloads_run_on(lab):
    manifests = lab.node("control-plane-1").manifests
    text = manifests.pop("kube-apiserver.yaml")
    lab.run("5s")
    revision = lab.history.revision
    output = lab.kubectl("get pods", echo=False)
    assert (output.stdout, output.stderr, output.exit_code) == ("", REFUSED, 1)
    with pytest.raises(ConnectionRefused, match=r"dial tcp 192.168.0.10:6443: connect: connection refused"):
        lab.patch("deployment/web", {"spec": {"replicas": 3}})
    lab.run("2m")
    assert lab.history.revision == revision
    assert lab.get("deployment/web").status.readyReplicas == 1 and "Deployment" in str(lab.why("deployment/web"))
    workers = lab.cluster.kubelets["worker-1"].workers.values()
    web = next(each for each in workers if each.pod.metadata.name.startswith("web-"))
    assert web.ask(queries.Connect("web", 80, "/"))[0] == 200
    # Without its Lease a component has to exit; started anew, it waits for one.
    assert not lab.cluster.scheduler.leading and static(lab, "kube-scheduler").starts == 2
    assert not lab.cluster.manager.leading and static(lab, "kube-controller-manager").starts == 2
    manifests["kube-apiserver.yaml"] = text
    lab.run("5m")
    assert lab.cluster.scheduler.leading and lab.cluster.manager.leading
    assert {node.status.conditions[-1].status for node in lab.list("nodes")} == {"True"}
    lab.kubectl("scale deployment web --replicas=3", echo=False)
    lab.run("20s")
    assert lab.get("deployment/web").status.readyReplicas == 3


def test_the_only_control_plane_node_loses_its_power_and_comes_back(lab):
    lab.fail_node("control-plane-1")
    lab.run("1m")
    silence = "Unable to connect to the server: dial tcp 192.168.0.10:6443: i/o timeout\n"
    assert lab.kubectl("get nodes", echo=False).stderr == silence
    lab.recover_node("control-plane-1")
    lab.run("1m")
    assert "web" in lab.kubectl("get deployments", echo=False).stdout
    assert lab.cluster.scheduler.leading and lab.cluster.manager.leading


def test_without_etcd_the_api_server_ends_too(lab):
    manifests = lab.node("control-plane-1").manifests
    text = manifests.pop("etcd.yaml")
    lab.run("3m")
    assert lab.kubectl("get pods", echo=False).stderr == REFUSED
    assert static(lab, "kube-apiserver").trouble[0] == "CrashLoopBackOff"
    manifests["etcd.yaml"] = text
    lab.run("2m")
    assert "web" in lab.kubectl("get pods", echo=False).stdout


def test_a_wrong_flag_keeps_a_component_down_and_its_log_says_why(lab):
    manifests = lab.node("control-plane-1").manifests
    text = manifests["kube-scheduler.yaml"]
    manifests["kube-scheduler.yaml"] = text.replace("leader-elect", "leader-elct")
    lab.run("1m")
    log = lab.kubectl("logs -n kube-system kube-scheduler-control-plane-1", echo=False).stdout
    assert log.endswith("Error: unknown flag: --leader-elct\n")
    assert not lab.cluster.scheduler.running
    manifests["kube-scheduler.yaml"] = text.replace("=/etc/kubernetes/scheduler.conf", "=/etc/kubernetes/schedulr.conf")
    lab.run("1m")
    log = lab.kubectl("logs -n kube-system kube-scheduler-control-plane-1", echo=False).stdout
    assert "/etc/kubernetes/schedulr.conf: no such file or directory" in log
    # With the volume's path misspelt as well, the kubelet makes an empty file there (FileOrCreate).
    manifests["kube-scheduler.yaml"] = text.replace("scheduler.conf", "schedulr.conf")
    lab.run("1m")
    log = lab.kubectl("logs -n kube-system kube-scheduler-control-plane-1", echo=False).stdout
    assert "invalid configuration: no configuration has been provided" in log
    lab.faults.heal()
    lab.run("20s")
    assert lab.cluster.scheduler.leading


def test_deleting_the_mirror_pod_does_not_stop_the_process(lab):
    before = lab.get("pod/kube-scheduler-control-plane-1", namespace="kube-system")
    lab.delete("pod/kube-scheduler-control-plane-1", namespace="kube-system")
    lab.run("3s")
    after = lab.get("pod/kube-scheduler-control-plane-1", namespace="kube-system")
    assert after.metadata.uid != before.metadata.uid and lab.cluster.scheduler.leading
    assert after.status.containerStatuses[0].containerID == before.status.containerStatuses[0].containerID


def test_heal_puts_manifests_back(lab, tmp_path):
    manifests = lab.node("control-plane-1").manifests
    for name in list(manifests):
        del manifests[name]
    lab.run("10m")
    assert lab.kubectl("get pods", echo=False).exit_code == 1
    lab.save(tmp_path / "dark.k8slab")
    for one in (lab, Lab.load(tmp_path / "dark.k8slab"), lab.fork()):
        one.faults.heal()
        one.run("40s")
        assert one.cluster.scheduler.leading and one.cluster.manager.leading
        assert "web" in one.kubectl("get pods", echo=False).stdout


def test_complaints_are_those_of_the_programs():
    assert complaint("kube-scheduler", ["--leader-elect=true", "--v=2"], bool) == ()
    assert complaint("kube-scheduler", ["--leader-elect=yes"], bool)[-1] == (
        'Error: invalid argument "yes" for "--leader-elect" flag: strconv.ParseBool: parsing "yes": invalid syntax'
    )
    assert complaint("kube-apiserver", ["--enable-admission-plugins=NodeRestriction,Nope"], bool) == (
        '"command failed" err="enable-admission-plugins plugin \\"Nope\\" is unknown"',
    )
    assert complaint("kube-apiserver", ["--authorization-mode=Node,Rbac"], bool) == (
        '"command failed" err="authorization-mode \\"Rbac\\" is not a valid mode"',
    )
    typo = complaint("kube-controller-manager", ["--cluster-signing-keyfile=/etc/kubernetes/pki/ca.key"], bool)
    assert typo[-1] == "Error: unknown flag: --cluster-signing-keyfile"
    pair = ["--cert-file=/etc/kubernetes/pki/etcd/server.crt", "--key-file=/etc/kubernetes/pki/etcd/peer.key"]
    assert "tls: private key does not match public key" in complaint("etcd", pair, bool)[0]


def test_flags_in_the_manifest_of_the_controller_manager_count(lab):
    manifests = lab.node("control-plane-1").manifests
    flags = ("--node-monitor-grace-period=20s", "--controllers=*,-cronjob-controller", "--leader-elect=true")
    text = manifests["kube-controller-manager.yaml"]
    manifests["kube-controller-manager.yaml"] = text.replace("--leader-elect=true", "\n    - ".join(flags))
    lab.run("1m")
    assert "cronjob-controller" not in lab.cluster.manager.controllers and lab.cluster.manager.leading
    lab.fail_node("worker-1")
    lab.run("40s")
    assert lab.get("node/worker-1").status.conditions[-1].status == "Unknown"
    manifests["kube-controller-manager.yaml"] = text.replace("--leader-elect=true", "--namespace-sync-period=5")
    lab.run("30s")
    log = lab.kubectl("logs -n kube-system kube-controller-manager-control-plane-1", echo=False).stdout
    assert log.endswith('flag: time: missing unit in duration "5"\n')


def test_an_api_server_may_hear_its_own_machine_only(lab):
    manifests = lab.node("control-plane-1").manifests
    text = manifests["kube-apiserver.yaml"]
    manifests["kube-apiserver.yaml"] = text.replace(
        "--secure-port=6443", "--secure-port=6443\n    - --bind-address=127.0.0.1"
    )
    lab.run("1m")
    assert lab.kubectl("get pods", echo=False).stderr == REFUSED
    lab.run("4m")
    assert static(lab, "kube-apiserver").starts > 1
    manifests["kube-apiserver.yaml"] = text
    lab.run("1m")
    assert lab.kubectl("get pods", echo=False).exit_code == 0


def test_flags_count_once_all_api_servers_have_them():
    lab = Lab(workers=0, control_planes=3)
    for number in (1, 2, 3):
        manifests = lab.node(f"control-plane-{number}").manifests
        text = manifests["kube-apiserver.yaml"]
        manifests["kube-apiserver.yaml"] = text.replace("=Node,RBAC", "=AlwaysAllow")
        lab.run("30s")
        allowed = lab.kubectl("auth can-i get pods --as=nobody", echo=False).stdout
        assert allowed == ("yes\n" if number == 3 else "no\n")


def test_a_component_that_crashes_does_so_again_and_again(lab):
    lab.faults.crash("kube-scheduler")
    lab.run("2m")
    container = static(lab, "kube-scheduler")
    assert container.trouble[0] == "CrashLoopBackOff" and container.starts > 3
    lab.kubectl("run late --image=nginx", echo=False)
    lab.run("30s")
    assert lab.get("pod/late").spec.nodeName is None
    lab.faults.start("kube-scheduler")
    lab.run("30s")
    assert lab.get("pod/late").spec.nodeName and static(lab, "kube-scheduler").trouble is None


def test_flags_in_the_manifest_of_the_api_server_count(lab):
    manifests = lab.node("control-plane-1").manifests
    usual = manifests["kube-apiserver.yaml"]
    refused = lab.kubectl("get secrets --as=alice", echo=False)
    assert refused.exit_code == 1 and "forbidden" in refused.stderr
    text = usual.replace("Node,RBAC", "AlwaysAllow")
    manifests["kube-apiserver.yaml"] = text.replace("NodeRestriction", "NodeRestriction,NamespaceAutoProvision")
    lab.run("2m")
    assert lab.kubectl("get secrets --as=alice", echo=False).exit_code == 0
    assert lab.kubectl("create configmap c -n fresh", echo=False).exit_code == 0
    manifests["kube-apiserver.yaml"] = usual.replace("NodeRestriction", "NodeRestrictions")
    lab.run("1m")
    assert static(lab, "kube-apiserver").trouble[0] == "CrashLoopBackOff"
    manifests["kube-apiserver.yaml"] = usual
    lab.run("6m")
    assert lab.kubectl("get secrets --as=alice", echo=False).exit_code == 1
    assert lab.kubectl("create configmap c -n other", echo=False).exit_code == 1


def test_components_offer_profiles_of_themselves_unless_their_flags_say_no():
    lab = Lab(workers=1)
    lab.kubectl(
        "create clusterrolebinding all --clusterrole=cluster-admin --serviceaccount=default:default", echo=False
    )
    token = lab.kubectl("create token default", echo=False).stdout.strip()
    machine = lab.node("control-plane-1")

    def asked(port, header=f"Authorization: Bearer {token}"):
        url = f"https://127.0.0.1:{port}/debug/pprof/"
        return machine.sh(f"curl -sk -w '%{{http_code}}' -H '{header}' {url}", echo=False).stdout

    ports = {"kube-apiserver": 6443, "kube-controller-manager": 10257, "kube-scheduler": 10259}
    for port in ports.values():
        page = asked(port)
        assert page.endswith("</html>200") and "Types of profiles available:" in page
        assert 'User \\"system:anonymous\\" cannot get path \\"/debug/pprof/\\"' in asked(port, "Accept: */*")
    assert lab.kubectl("get --raw /debug/pprof/", echo=False).stdout == asked(6443)[:-3]
    for name in ports:
        text = machine.manifests[f"{name}.yaml"]
        command = f"    - {name}\n"
        assert command in text
        machine.manifests[f"{name}.yaml"] = text.replace(command, f"{command}    - --profiling=false\n")
    lab.run("2m")
    assert [asked(port) for port in ports.values()] == ["404 page not found\n404"] * 3
    refused = lab.kubectl("get --raw /debug/pprof/", echo=False)
    assert refused.stderr == "Error from server (NotFound): the server could not find the requested resource\n"


def test_the_scheduler_reads_the_configuration_that_its_manifest_names(lab):
    machine = lab.node("control-plane-1")
    usual, path = machine.manifests["kube-scheduler.yaml"], "/etc/kubernetes/scheduler.yaml"
    head = "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n"
    machine.files[path] = head + "profiles: [{schedulerName: mine}]\n"
    changed = usual.replace("- --leader-elect", f"- --config={path}\n    - --leader-elect")
    changed = changed.replace("ath: /etc/kubernetes/scheduler.conf", "ath: /etc/kubernetes")
    changed = changed.replace("FileOrCreate", "Directory")
    machine.manifests["kube-scheduler.yaml"] = changed
    lab.run("1m")
    assert list(lab.cluster.scheduler.frameworks) == ["mine"]
    machine.files[path] = head + "profils: []\n"
    machine.manifests["kube-scheduler.yaml"] = changed.replace("100m", "110m")
    lab.run("1m")
    log = lab.kubectl("logs -n kube-system kube-scheduler-control-plane-1", echo=False).stdout
    assert "profils" in log
    machine.manifests["kube-scheduler.yaml"] = usual
    lab.run("2m")
    assert list(lab.cluster.scheduler.frameworks) == ["default-scheduler"] and lab.cluster.scheduler.leading


@pytest.mark.parametrize("program", ["kube-apiserver", "etcd"])
@pytest.mark.parametrize("verb", ["crash", "stop"])
def test_the_programs_that_keep_the_cluster_can_be_ended(program, verb):
    lab = Lab(workers=1)
    getattr(lab.faults, verb)(program)
    lab.run("30s")
    assert "was refused" in lab.kubectl("get pods", echo=False).stderr
    lab.faults.heal()
    lab.run("2m")
    assert lab.kubectl("get nodes", echo=False).text.count(" Ready ") == 2


def test_an_api_that_was_away_for_a_moment_has_lost_no_node():
    lab = Lab(workers=1)
    lab.run("30s")
    manifests = lab.node("control-plane-1").manifests
    manifests["etcd.yaml"] = manifests["etcd.yaml"].replace("cpu: 100m", "cpu: 110m")
    lab.run("1m")
    assert {node.status.conditions[-1].status for node in lab.list("nodes")} == {"True"}


def test_the_api_server_writes_the_audit_log_that_its_manifest_asks_for():
    lab = audited()
    lab.kubectl("create secret generic pass --from-literal=a=b", echo=False)
    lab.kubectl("create configmap other", echo=False)
    read = 'jq -r \'select(.stage=="ResponseComplete") | .verb + " " + .objectRef.name\' /var/log/audit/audit.log'
    said = lab.node("control-plane-1").sh(f"{read} | grep -v list", echo=False).stdout
    assert "create pass\n" in said and "other" not in said


def test_an_audit_policy_that_no_volume_brings_is_not_found():
    lab = audited(mounted=False)
    said = lab.node("control-plane-1").sh("crictl logs $(crictl ps -aq --name kube-apiserver | head -1)", echo=False)
    assert (
        'run.go:72] "command failed" err="loading audit policy file: failed to read file path '
        '\\"/etc/kubernetes/audit/policy.yaml\\": open /etc/kubernetes/audit/policy.yaml: no such file or directory"\n'
    ) in said.stdout + said.stderr
    assert "was refused" in lab.kubectl("get pods", echo=False).stderr


def test_an_api_server_that_looks_for_etcd_elsewhere_gives_up():
    lab = Lab(workers=0)
    node = lab.node("control-plane-1")
    node.files[MANIFEST] = node.files[MANIFEST].replace("127.0.0.1:2379", "127.0.0.1:2397")
    lab.run("22s")
    said = node.sh("crictl logs $(crictl ps -aq --name kube-apiserver | head -1)", echo=False)
    text = said.stdout + said.stderr
    assert "dial tcp 127.0.0.1:2397: connect: connection refused" in text
    assert "instance.go:233] Error creating leases: error creating storage factory: context deadline exceeded" in text


def test_a_scheduler_says_that_it_leads():
    lab = Lab(workers=0)
    lab.run("5s")
    log = lab.kubectl("logs -n kube-system kube-scheduler-control-plane-1", echo=False).stdout.splitlines()
    assert log[-1].endswith("leaderelection.go:271] successfully acquired lease kube-system/kube-scheduler")


def test_secrets_are_encrypted_once_they_are_written_again():
    lab = Lab(workers=0)
    node = lab.node("control-plane-1")
    lab.kubectl("create secret generic pass --from-literal=a=b", echo=False)
    lab.kubectl("create configmap plain", echo=False)
    with_file(lab, "encryption-provider-config", SEALED % ("a" * 43 + "="))
    assert node.sh(READ.format("secrets/default/pass"), echo=False).stdout.startswith("k8s.")
    said = node.sh("kubectl get secrets -A -o json | kubectl replace -f -", echo=False).stdout
    assert said == "secret/pass replaced\n"
    assert node.sh(READ.format("secrets/default/pass"), echo=False).stdout.startswith("k8s:enc:aescbc:v1:key1:")
    assert node.sh(READ.format("configmaps/default/plain"), echo=False).stdout.startswith("k8s.")
    assert "b" in lab.kubectl("get secret pass -o jsonpath={.data.a} | base64 -d", echo=False).stdout


def test_a_file_that_is_edited_while_the_api_server_starts_counts_when_it_starts_again():
    lab = Lab(workers=0)
    with_file(lab, "encryption-provider-config", SEALED % ("a" * 43 + "="), "0s")
    server = lab.cluster.server
    while server.running:
        lab.run("100ms")
    while not lab.node("control-plane-1").sh("crictl ps -q --name kube-apiserver", echo=False).stdout:
        lab.run("100ms")
    assert not server.running
    lab.node("control-plane-1").files["/etc/kubernetes/more/file.yaml"] = "resources: ["
    lab.run("60s")
    assert server.running


def test_a_key_of_the_wrong_length_keeps_the_api_server_down():
    lab = Lab(workers=0)
    with_file(lab, "encryption-provider-config", SEALED % "YWJj")
    said = lab.node("control-plane-1").sh("crictl logs $(crictl ps -aq --name kube-apiserver | head -1)", echo=False)
    assert "secret is not of the expected length, got 3, expected one of [16 24 32]" in said.stdout + said.stderr


@pytest.mark.parametrize(
    ("provider", "said"),
    [
        ("aescbc", "json: cannot unmarshal string into Go struct field "),
        ("{aesbc: {}}", "provider does not contain any of the expected providers: KMS, AESGCM, AESCBC, Secretbox"),
        ("{aescbc: {keys: [{secret: YWJj}]}}", "keys[0].name: Required value: name is a mandatory field for a key"),
    ],
)
def test_an_api_server_says_what_is_wrong_with_its_encryption(provider, said):
    text = f"kind: EncryptionConfiguration\nresources: [{{resources: [secrets], providers: [{provider}]}}]"
    (line,) = misconfigured(text)
    assert line.startswith('"command failed" err="error while parsing file: ') and said in line


def test_only_named_paths_are_open_to_everybody():
    lab = Lab(workers=0)
    curl = "curl -sk -o /dev/null -w '%{http_code}' https://127.0.0.1:6443/"
    node = lab.node("control-plane-1")
    assert node.sh(f"{curl}version", echo=False).stdout == "200"
    anonymous = "anonymous: {enabled: true, conditions: [{path: /livez}, {path: /readyz}]}"
    kind = "apiVersion: apiserver.config.k8s.io/v1\nkind: AuthenticationConfiguration\n"
    with_file(lab, "authentication-config", kind + anonymous)
    assert node.sh(f"{curl}version; {curl}readyz", echo=False).stdout == "401200"
    pki = "/etc/kubernetes/pki/apiserver-kubelet-client"
    assert node.sh(f"{curl}version --cert {pki}.crt --key {pki}.key", echo=False).stdout == "200"


def test_the_api_server_notes_by_which_certificate_it_knows_a_client():
    node = Lab(workers=0).node("control-plane-1")
    pair = "/etc/kubernetes/pki/apiserver-kubelet-client"
    ask = '{"apiVersion": "authentication.k8s.io/v1", "kind": "SelfSubjectReview"}'
    path = "https://127.0.0.1:6443/apis/authentication.k8s.io/v1/selfsubjectreviews"
    curl = f"curl -sk --cert {pair}.crt --key {pair}.key -H 'Content-Type: application/json' -d '{ask}' {path}"
    user = json.loads(node.sh(curl, echo=False).stdout)["status"]["userInfo"]
    digest = sha256(PEM_cert_to_DER_cert(node.sh(f"cat {pair}.crt", echo=False).stdout)).hexdigest()
    assert user["username"] == "kube-apiserver-kubelet-client"
    assert user["extra"] == {"authentication.kubernetes.io/credential-id": [f"X509SHA256={digest}"]}
