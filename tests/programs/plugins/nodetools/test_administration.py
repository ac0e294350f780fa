"""What administrators ask of a cluster's machines and of its own programs, in the order in which they learn it."""

import pytest

from k8slab import Lab
from k8slab.base.kubernetes_version import RELEASE

POLICY = "/etc/kubernetes/policy/audit.yaml"


@pytest.fixture(scope="module")
def lab():
    made = Lab(workers=1)
    made.run("40s")
    return made


def sh(lab, script, node="control-plane-1"):
    return lab.node(node).sh(script, echo=False)


def test_the_components_tell_their_flags(lab):
    asked = "kubectl exec -n kube-system kube-apiserver-control-plane-1 -- kube-apiserver"
    plugins = sh(lab, f"{asked} -h | grep 'enable-admission-plugins'").stdout
    assert plugins.startswith("      --enable-admission-plugins strings ")
    usual = plugins.partition("on by default (")[2].partition(")")[0].split(", ")
    assert {"NamespaceLifecycle", "ResourceQuota"} <= set(usual) and "NodeRestriction" not in usual
    assert sh(lab, f"{asked} --version").stdout == "Kubernetes v1.37.2\n"
    assert "--cipher-suites ''" in sh(lab, "kubectl exec -n kube-system etcd-control-plane-1 -- etcd --help").stdout


def test_an_api_server_reads_a_policy_that_is_mounted_as_one_file():
    lab = Lab(workers=0)
    lab.run("40s")
    volumes = (("policy", POLICY, "File"), ("log", "/var/log/kubernetes.log", "FileOrCreate"))
    edits = "".join(
        f"; s|^    volumeMounts:|&\\n    - {{mountPath: {path}, name: {name}}}|"
        f"; s|^  volumes:|&\\n  - {{name: {name}, hostPath: {{path: {path}, type: {kind}}}}}|"
        for name, path, kind in volumes
    )
    flags = f"--audit-policy-file={POLICY}\\n    - --audit-log-path=/var/log/kubernetes.log"
    script = f"""mkdir -p /etc/kubernetes/policy
    echo '{{"apiVersion": "audit.k8s.io/v1", "kind": "Policy", "rules": [{{"level": "Metadata"}}]}}' > {POLICY}
    sed -i 's|- kube-apiserver$|&\\n    - {flags}|{edits}' /etc/kubernetes/manifests/kube-apiserver.yaml
    sleep 60; kubectl create ns audited; grep -c '"name":"audited"' /var/log/kubernetes.log"""
    created, count = sh(lab, script).stdout.splitlines()
    assert created == "namespace/audited created"
    assert int(count) > 0


def test_etcdctl_tells_its_version_on_a_machine(lab):
    assert sh(lab, "ETCDCTL_API=3 etcdctl version").stdout == "etcdctl version: 3.5.24\nAPI version: 3.5\n"


def test_files_go_from_machine_to_machine(lab):
    sh(lab, "mkdir -p set/inner; echo one > set/inner/a; scp -r set worker-1:/srv/")
    assert sh(lab, "scp worker-1:/srv/set/inner/a ~/b; cat b").stdout == "one\n"
    assert sh(lab, "scp none worker-1:").stderr == 'scp: stat local "none": No such file or directory\n'
    assert sh(lab, "scp worker-1:/none .").stderr == "scp: /none: No such file or directory\n"


def test_nothing_is_written_below_a_file(lab):
    said = sh(lab, "kubectl cluster-info dump --output-directory=/etc/hosts/all")
    assert (said.stdout, said.stderr) == ("", "error: mkdir /etc/hosts/all: not a directory\n")


def test_a_shell_on_a_machine_has_the_editor_that_it_names(lab):
    sh(lab, "kubectl create service nodeport web --tcp=80")
    edited = sh(lab, "KUBE_EDITOR='sed -i \"s/nodePort: .*/nodePort: 30082/\"' kubectl edit svc web")
    assert edited.stdout == "service/web edited\n"
    assert "80:30082/TCP" in sh(lab, "kubectl get svc web").stdout
    assert sh(lab, "EDITOR=true kubectl edit svc web").stderr == "Edit cancelled, no changes made.\n"
    said = sh(lab, "EDITOR='sed \"' kubectl edit svc web; echo on")
    assert 'error: there was a problem with the editor "sed ""\n' in said.stderr and said.stdout == "on\n"


def test_a_held_package_stays_as_it_is(lab):
    refused = sh(lab, "apt-mark hold kubeadm; apt-get install -y kubeadm=1.37.4-1.1", "worker-1")
    assert refused.exit_code == 100
    assert "E: Held packages were changed and -y was used without --allow-change-held-packages.\n" in refused.stderr
    script = "apt-mark unhold kubeadm; apt-get install -y kubeadm=1.37.4-1.1; kubeadm version -o short"
    assert sh(lab, script, "worker-1").stdout.endswith("v1.37.4\n")


def test_a_service_starts_with_its_machine_while_it_is_enabled(lab):
    script = "systemctl disable kubelet; systemctl is-enabled kubelet; systemctl list-unit-files | grep kubelet"
    output = sh(lab, script, "worker-1")
    assert output.stdout.split() == ["disabled", "kubelet.service", "disabled", "enabled"]
    assert sh(lab, "systemctl enable --now kubelet", "worker-1").stderr == (
        "Created symlink /etc/systemd/system/multi-user.target.wants/kubelet.service → "
        "/usr/lib/systemd/system/kubelet.service.\n"
    )


def test_containerds_own_tools_show_what_the_kubelet_runs(lab):
    images = sh(lab, "ctr -n k8s.io images ls -q").stdout.splitlines()
    assert "registry.k8s.io/kube-apiserver:v1.37.2" in images
    assert "registry.k8s.io/etcd:" in sh(lab, "ctr -n k8s.io containers ls").stdout
    assert sh(lab, "ctr containers ls -q").stdout == ""
    assert "SystemdCgroup = false" in sh(lab, "containerd config default").stdout


def test_pods_see_the_machines_keys_where_they_mount_them(lab):
    pod = """{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "thief"}, "spec": {
      "nodeName": "control-plane-1", "volumes": [{"name": "root", "hostPath": {"path": "/"}}],
      "containers": [{"name": "a", "image": "busybox", "command": ["sleep", "9999"],
                      "volumeMounts": [{"name": "root", "mountPath": "/host"}]}]}}"""
    seen = sh(
        lab, f"echo '{pod}' | kubectl apply -f -; sleep 10; kubectl exec thief -- cat /host/etc/kubernetes/admin.conf"
    )
    assert "user: kubernetes-admin" in seen.stdout
    assert sh(lab, "stat -c %a /etc/kubernetes/admin.conf /etc/kubernetes/pki/ca.crt").stdout == "600\n644\n"


def test_a_proxy_speaks_for_who_started_it(lab):
    assert sh(lab, "kubectl proxy --port=8011 &").stdout in ("", "Starting to serve on 127.0.0.1:8011\n")
    listed = sh(lab, "curl -s localhost:8011/api/v1/namespaces/kube-system/secrets | head -2").stdout
    assert listed == '{\n  "kind": "SecretList",\n'
    anonymous = sh(lab, "curl -sk https://localhost:6443/api/v1/namespaces/kube-system/secrets | grep reason").stdout
    assert "Forbidden" in anonymous
    assert "port 8011 after" in sh(lab, "pkill -f 'kubectl proxy'; curl -sS localhost:8011/api").stderr


@pytest.mark.parametrize(
    ("flags", "asked", "said"),
    [
        ("--accept-paths=^/version", "/api", "Forbidden\n"),
        ("--reject-methods=GET", "/version", "Forbidden\n"),
        ("--accept-hosts=^example$", "/version", "Forbidden\n"),
        ("--accept-hosts=^example$ --disable-filter", "/version | head -1", "{\n"),
        ("--accept-paths=^/version", "/version | head -1", "{\n"),
    ],
)
def test_a_proxy_answers_what_its_filter_lets_pass(lab, flags, asked, said):
    script = f"kubectl proxy --port=8012 {flags} > /dev/null & sleep 1; curl -s localhost:8012{asked}"
    assert sh(lab, f"{script}; pkill -f 'kubectl proxy'").stdout == said


@pytest.mark.parametrize(
    ("flags", "said"),
    [
        ("--reject-paths=[", "error: Error compiling re: error parsing regexp: "),
        ("--port=99999", "error: listen tcp: address 99999: invalid port\n"),
        (
            "--port=x",
            'error: invalid argument "x" for "-p, --port" flag: strconv.ParseInt: parsing "x": invalid syntax\n',
        ),
        ("--www=.", "error: --www is not available in a lab"),
    ],
)
def test_a_proxy_that_cannot_start_says_why(lab, flags, said):
    assert sh(lab, f"kubectl proxy '{flags}'").stderr.startswith(said)


def test_kubectl_in_a_pod_finds_what_its_pod_has(lab):
    bare = '{"spec": {"automountServiceAccountToken": false}}'
    sh(lab, f"kubectl run bare --image=bitnami/kubectl --overrides='{bare}' --command -- sleep 9999")
    sh(lab, "kubectl run usual --image=bitnami/kubectl --command -- sleep 9999; sleep 30")
    assert sh(lab, "kubectl exec bare -- kubectl version --client").stdout.startswith(f"Client Version: v{RELEASE}")
    assert "localhost:8080 was refused" in sh(lab, "kubectl exec bare -- kubectl get pods").stderr
    elsewhere = sh(lab, "kubectl exec usual -- kubectl --server=https://127.0.0.1:6443 get pods").stderr
    assert "The connection to the server 127.0.0.1:6443 was refused" in elsewhere


def test_a_cluster_is_dumped_into_a_folder(lab):
    assert (
        sh(lab, "kubectl cluster-info dump --output-directory=/tmp/all").stdout == "Cluster info dumped to /tmp/all\n"
    )
    names = sh(
        lab, "ls /tmp/all /tmp/all/kube-system/etcd-control-plane-1; grep -c hostIP /tmp/all/kube-system/pods.json"
    )
    assert names.stdout.startswith("/tmp/all:\ndefault\nkube-system\nnodes.json\n\n")
    assert "logs.txt" in names.stdout


def test_two_namespaces_meet_over_a_bridge_that_is_built_by_hand(lab):
    script = "ip link add v-net-0 type bridge; ip link set v-net-0 up; ip addr add 192.168.15.5/24 dev v-net-0\n"
    for number, name in enumerate(("red", "blue"), 1):
        script += f"""ip netns add {name}
        ip link add veth-{name} type veth peer name veth-{name}-br
        ip link set veth-{name} netns {name}; ip link set veth-{name}-br master v-net-0
        ip -n {name} addr add 192.168.15.{number}/24 dev veth-{name}; ip -n {name} link set veth-{name} up
        """
    assert (sh(lab, script).exit_code, sh(lab, "ip netns | grep -v cni-").stdout) == (0, "blue\nred\n")
    across = "ip netns exec red ping -c 1 -W 1 192.168.15.2"
    assert "100% packet loss" in sh(lab, across).stdout  # the ends at the bridge are down
    sh(lab, "ip link set veth-red-br up; ip link set veth-blue-br up")
    assert "1 received, 0% packet loss" in sh(lab, across).stdout
    assert "1 received, 0% packet loss" in sh(lab, "ping -c 1 192.168.15.1").stdout
    assert sh(lab, "ip netns exec blue ping 10.1.1.1").stderr == "ping: connect: Network is unreachable\n"
    circle = "ip -n red route add default via 192.168.15.2; ip -n blue route add default via 192.168.15.1"
    assert sh(lab, f"{circle}; ip netns exec red ping -c 1 -W 1 10.1.1.1").exit_code == 1
    wrong = "ip -n red route add 10.0.0.0/8 via nowhere"
    assert sh(lab, wrong).stderr == 'Error: inet address is expected rather than "nowhere".\n'
    assert sh(lab, "ip route add default via 192.168.2.1").stderr == "RTNETLINK answers: File exists\n"


def test_kubeadm_brings_back_a_manifest_that_is_lost():
    lab = Lab(workers=0)
    lab.run("40s")
    manifest = "/etc/kubernetes/manifests/kube-apiserver.yaml"
    sh(lab, f"rm {manifest}; sleep 30")
    assert "was refused" in sh(lab, "kubectl get nodes").stderr
    kept = sh(lab, "ls /etc/kubernetes/admin.conf /etc/kubernetes/pki/ca.crt")
    assert kept.exit_code == 0, kept.stderr
    said = sh(lab, "kubeadm init phase control-plane apiserver").stdout
    assert said == '[control-plane] Creating static Pod manifest for "kube-apiserver"\n'
    sh(lab, "sleep 40")
    assert "control-plane-1" in sh(lab, "kubectl get nodes").stdout


def test_a_snapshot_is_restored_to_a_folder_that_is_not_there_yet(lab):
    keys = "--cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt"
    sh(lab, f"etcdctl {keys} --key=/etc/kubernetes/pki/etcd/server.key snapshot save /opt/saved.db")
    restored = sh(lab, "etcdutl snapshot restore /opt/saved.db --data-dir /mnt/new/etcd")
    assert restored.exit_code == 0 and '"data-dir":"/mnt/new/etcd"' in restored.stdout + restored.stderr
    assert sh(lab, "ls /mnt/new/etcd/member").stdout == "snap\nwal\n"


def test_kubeadm_makes_a_kubeconfig_for_a_user(lab):
    made = sh(lab, "kubeadm kubeconfig user --client-name=alice --org dev > alice.conf; cat alice.conf").stdout
    assert "current-context: alice@kubernetes\n" in made
    assert 'User "alice" cannot list resource "pods"' in sh(lab, "kubectl --kubeconfig alice.conf get pods").stderr
    sh(lab, "kubectl create clusterrolebinding dev --clusterrole=view --group=dev")
    assert sh(lab, "kubectl --kubeconfig alice.conf get pods").exit_code == 0


KUBECONFIG = """apiVersion: v1
kind: Config
clusters: [{name: checker, cluster: {server: "https://localhost:1234"}}]
contexts: [{name: checker, context: {cluster: checker, user: api-server}}]
current-context: checker
"""


def test_images_are_checked_by_somebody_outside():
    lab = Lab(workers=1)
    lab.run("40s")
    folder, manifest = "/etc/kubernetes/pki", "/etc/kubernetes/manifests/kube-apiserver.yaml"
    settings = f"{{kubeConfigFile: {folder}/checker.yaml, allowTTL: 50, denyTTL: 50, defaultAllow: false}}"
    plugin = f"{{name: ImagePolicyWebhook, configuration: {{imagePolicy: {settings}}}}}"
    text = f"apiVersion: apiserver.config.k8s.io/v1\nkind: AdmissionConfiguration\nplugins: [{plugin}]\n"
    sh(lab, f"cat > {folder}/checker.yaml <<'EOF'\n{KUBECONFIG}EOF\ncat > {folder}/admission.yaml <<'EOF'\n{text}EOF")
    flag = f"--admission-control-config-file={folder}/admission.yaml"
    sh(lab, f"sed -i 's|=NodeRestriction|&,ImagePolicyWebhook\\n    - {flag}|' {manifest}; sleep 60")
    refused = sh(lab, "kubectl run web --image=nginx").stderr
    asked = 'Post "https://localhost:1234/?timeout=30s": dial tcp 127.0.0.1:1234: connect: connection refused'
    assert refused == f'Error from server (Forbidden): pods "web" is forbidden: {asked}\n'
    again = f"mv {manifest} /tmp; sleep 20; mv /tmp/kube-apiserver.yaml {manifest}; sleep 60"
    sh(lab, f"sed -i 's/Allow: false/Allow: true/' {folder}/admission.yaml; {again}")
    assert sh(lab, "kubectl run web --image=nginx").stdout == "pod/web created\n"
    lab.webhook("https://localhost:1234")(lambda request: ":" in request["containers"][0]["image"] or "no tag")
    denied = "image policy webhook backend denied one or more images: no tag\n"
    assert sh(lab, "kubectl run bare --image=nginx").stderr.endswith(denied)
    assert sh(lab, "kubectl run tagged --image=nginx:1.29").exit_code == 0
    sh(lab, f"rm {folder}/checker.yaml; {again}")
    assert f"stat {folder}/checker.yaml: no such file" in sh(lab, "cat /var/log/pods/*apiserver*/*/*.log").stdout


def test_certificates_that_are_lost_are_made_again():
    lab = Lab(workers=0)
    lab.run("40s")
    stop = "crictl stop $(crictl ps --name kube-apiserver -q); sleep 20"
    sh(lab, f"rm /etc/kubernetes/pki/apiserver.crt /etc/kubernetes/pki/apiserver.key; {stop}")
    assert "was refused" in sh(lab, "kubectl get nodes").stderr
    log = sh(lab, "crictl logs $(crictl ps -a --name kube-apiserver -q | head -1)")
    assert "open /etc/kubernetes/pki/apiserver.crt: no such file" in log.stdout + log.stderr
    said = sh(lab, "kubeadm init phase certs apiserver; ls -l /etc/kubernetes/pki/apiserver.key").stdout
    assert said.startswith('[certs] Generating "apiserver" certificate and key\n') and "\n-rw------- " in said
    sh(lab, "sleep 60; mv ~/.kube/config /tmp")
    assert "localhost:8080 was refused" in sh(lab, "kubectl get nodes").stderr
    assert "control-plane-1" in sh(lab, "cp /etc/kubernetes/admin.conf ~/.kube/config; kubectl get nodes").stdout


def test_a_mode_that_denies_everything():
    lab = Lab(workers=0)
    lab.run("40s")
    sh(lab, "sed -i 's/=Node,RBAC/=Node,AlwaysDeny/' /etc/kubernetes/manifests/kube-apiserver.yaml; sleep 40")
    denied = 'User "kubernetes-admin" cannot list resource "pods" in API group "" in the namespace "default"'
    assert f"{denied}: Everything is forbidden.\n" in sh(lab, "kubectl get pods").stderr
    sh(lab, "sed -i 's/=Node,AlwaysDeny/=Node,RBAC/' /etc/kubernetes/manifests/kube-apiserver.yaml; sleep 40")
    assert sh(lab, "kubectl get pods").exit_code == 0


def test_tokens_in_a_file_name_users():
    lab = Lab(workers=0)
    lab.run("40s")
    flag = "--token-auth-file=/etc/kubernetes/pki/tokens.csv"
    sh(lab, "echo 's3cret,bob,7,\"admins,qa\"' > /etc/kubernetes/pki/tokens.csv")
    sh(lab, f"sed -i 's|- kube-apiserver$|&\\n    - {flag}|' /etc/kubernetes/manifests/kube-apiserver.yaml; sleep 40")
    asked = "kubectl --server=https://localhost:6443 --insecure-skip-tls-verify --token s3cret get pods"
    assert 'User "bob" cannot list resource "pods"' in sh(lab, asked).stderr
    sh(lab, "kubectl create clusterrolebinding qa --clusterrole=view --group=qa")
    assert sh(lab, asked).exit_code == 0
    answer = sh(lab, "curl -sk -H 'Authorization: Bearer s3cret' https://localhost:6443/api/v1/pods | grep kind").stdout
    assert '"kind": "PodList"' in answer


def test_a_kubelet_that_lets_everybody_in(lab):
    ask = "curl -sk https://localhost:10250/pods"
    assert sh(lab, ask).stdout == "Unauthorized"
    edit = "sed -i '/anonymous:/,/enabled/ s/false/true/' /var/lib/kubelet/config.yaml; systemctl restart kubelet"
    denied = "Forbidden (user=system:anonymous, verb=get, resource=nodes, subresource(s)=[pods proxy])"
    assert sh(lab, f"{edit}; {ask}").stdout == denied
    allow = "sed -i 's/mode: Webhook/mode: AlwaysAllow/' /var/lib/kubelet/config.yaml; systemctl restart kubelet"
    assert '"kind":"PodList"' in sh(lab, f"{allow}; {ask}").stdout
