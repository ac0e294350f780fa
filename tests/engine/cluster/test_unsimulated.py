"""Each flag and configuration field takes effect or logs that it is not simulated."""

import pytest

from k8slab import Lab
from k8slab.engine.cluster.controlplane.flags import ELECTION, changed_options, complaint, normalized
from k8slab.engine.cluster.controlplane.unsimulated_flags import fields
from k8slab.engine.controllers.controller import Options
from k8slab.engine.kubelet.config.flag_support import SUPPORT, unsimulated
from tools.generate_docs import KNOWN_SETTINGS

NODE = "control-plane-1"


def notes(text):
    return [line[line.index("k8slab:") :] for line in text.splitlines() if "k8slab:" in line]


def logged(lab, name):
    return notes(lab.kubectl(f"logs -n kube-system {name}-{NODE}", echo=False).stdout)


def add(lab, name, *words):
    manifests, first = lab.node(NODE).manifests, f"    - {name}\n"
    manifests[f"{name}.yaml"] = manifests[f"{name}.yaml"].replace(first, first + "".join(f"    - {w}\n" for w in words))


def test_the_table_names_only_settings_that_exist():
    for section, known in KNOWN_SETTINGS.items():
        assert {*SUPPORT[section].simulated.split(), *SUPPORT[section].partly} <= known


def test_each_simulated_flag_of_the_controller_manager_changes_an_option():
    others = {"controllers", "kubeconfig", "profiling", "secure-port", *ELECTION}
    for flag in set(SUPPORT["kube-controller-manager"].simulated.split()) - others:
        value = "7s" if flag.endswith(("period", "duration", "delay", "stabilization")) else "7"
        assert changed_options(Options(), [f"--{flag}={value}"]) != Options(), flag


@pytest.mark.parametrize("setup", [{}, {"control_planes": 3, "cloud": True}])
def test_the_defaults_of_kubeadm_log_nothing(setup):
    lab = Lab(workers=1, **setup)
    node = lab.node(NODE)
    node.sh("echo '# edited' >> /var/lib/kubelet/config.yaml; systemctl restart kubelet", echo=False)
    assert notes(node.journal()) == []
    assert [line for file in node.manifests for line in logged(lab, file.removesuffix(".yaml"))] == []


def test_each_component_logs_one_line_for_each_flag_without_effect():
    lab = Lab(workers=1)
    manifests = lab.node(NODE).manifests
    manifests["etcd.yaml"] = manifests["etcd.yaml"].replace("    - --client-cert-auth=true\n", "")
    add(lab, "etcd", "--quota-backend-bytes=1000000")
    add(lab, "kube-apiserver", "--event-ttl=5m", "--service-node-port-range", "20000-20010")
    add(lab, "kube-controller-manager", "--concurrent-deployment-syncs=1", "--node-monitor-grace-period", "20s")
    add(lab, "kube-scheduler", "--v=4", "--profiling=false")
    lab.run("2m")
    assert logged(lab, "etcd") == [
        "k8slab: the flag --quota-backend-bytes of etcd is not simulated",
        "k8slab: removing the flag --client-cert-auth of etcd is not simulated",
    ]
    for name, flag in (
        ("kube-apiserver", "event-ttl"),
        ("kube-controller-manager", "concurrent-deployment-syncs"),
        ("kube-scheduler", "v"),
    ):
        assert logged(lab, name) == [f"k8slab: the flag --{flag} of {name} is not simulated"]
    assert lab.cluster.manager.options.node_monitor_grace_period == 20_000_000
    lab.kubectl("create service nodeport web --tcp=80", echo=False)
    assert 20000 <= lab.get("service/web").spec.ports[0].nodePort <= 20010


def test_the_kubelet_logs_flags_and_fields():
    node = Lab(workers=1).node("worker-1")
    journal = node.sh(
        "printf 'podPidsLimit: 5\\nfailSwapOn: false\\n' >> /var/lib/kubelet/config.yaml;"
        "sed -i 's/^syncFrequency.*/syncFrequency: 1m0s/; s/cacheTTL: 0s/cacheTTL: 9s/' /var/lib/kubelet/config.yaml;"
        "echo 'KUBELET_EXTRA_ARGS=--max-pods=9 --node-labels=a=b' > /etc/default/kubelet;"
        "systemctl restart kubelet; journalctl -u kubelet",
        echo=False,
    ).stdout
    assert notes(journal) == [
        "k8slab: the flag --node-labels of kubelet is not simulated",
        "k8slab: the field authentication.webhook.cacheTTL of KubeletConfiguration is not simulated",
        "k8slab: the field podPidsLimit of KubeletConfiguration is not simulated",
    ]
    assert all(" kubelet[" in line for line in journal.splitlines() if "k8slab:" in line)


@pytest.mark.parametrize(
    ("flag", "value", "count"),
    [
        ("enable-admission-plugins", "NodeRestriction,AlwaysPullImages", 0),
        ("enable-admission-plugins", "NodeRestriction,PodNodeSelector", 1),
        ("authorization-mode", "AlwaysAllow", 0),
        ("authorization-mode", "Node,RBAC,Webhook", 1),
        ("audit-log-path", "-", 1),
    ],
)
def test_a_partly_simulated_flag_is_judged_by_its_value(flag, value, count):
    assert len(unsimulated("kube-apiserver", {flag: value}, {})) == count


@pytest.mark.parametrize(
    ("kind", "text", "name"),
    [
        ("KubeSchedulerConfiguration", "{parallelism: 2, clientConnection: {kubeconfig: a}}", "parallelism"),
        ("KubeSchedulerConfiguration", "leaderElection: {leaderElect: false}", "leaderElection.leaderElect"),
        ("AuthenticationConfiguration", "{jwt: [{issuer: {}}], anonymous: {enabled: true}}", "jwt"),
        ("AdmissionConfiguration", "plugins: [{name: PodSecurity}, {name: ImagePolicyWebhook}]", "PodSecurity"),
        ("EncryptionConfiguration", "resources: [{providers: [{kms: {}}, {identity: {}}]}]", "kms"),
    ],
)  # fmt: skip
def test_fields_of_configuration_files(kind, text, name):
    (line,) = unsimulated(kind, fields(kind, text), {})
    assert f"the field {name} of {kind} is not simulated" in line


@pytest.mark.parametrize("words", [["--node-eviction-rate=fast"], ["--node-monitor-period", "5"], ["--kube-api-qps"]])
def test_a_value_of_the_wrong_type_stops_the_component(words):
    assert "invalid argument" in complaint("kube-controller-manager", words, bool)[-1]


def test_a_switch_without_a_value_is_on():
    assert changed_options(Options(), normalized(["manager", "--allocate-node-cidrs"])[1:]).allocate_node_cidrs
