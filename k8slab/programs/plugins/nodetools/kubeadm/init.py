"""`kubeadm init`: creates a new cluster on a control plane node that was reset.

The lab's CA and IP address ranges stay the same. Everything else is created again, starting from an empty etcd.
"""

from __future__ import annotations

import json
import re
from typing import TYPE_CHECKING

from k8slab.base.kubernetes_version import minor_of, retagged
from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.plugins.nodetools.kubeadm import join, tokens
from k8slab.programs.plugins.nodetools.kubeadm.join import CONFIGURATION, DATA, FLAGS, TRACE, in_use, taken
from k8slab.programs.plugins.nodetools.kubeadm.join_control_plane import upload_certs
from k8slab.programs.plugins.nodetools.kubeadm.phases import note_names, phase, version_to_install
from k8slab.programs.plugins.nodetools.kubeadm.upgrade import MANIFESTS, kubectl
from k8slab.programs.plugins.nodetools.system.kubernetes_packages import installed, numbers
from k8slab.programs.runtime import node_queries

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext

Argv = list[str]
PARTS = ("kube-apiserver", "kube-controller-manager", "kube-scheduler", "etcd")
UNHEEDED = ("--config", "--service-cidr", "--control-plane-endpoint", "--kubernetes-version")
PATIENCE = 240
"""The timeout in seconds for the control plane to start."""
SUPERIOR = "/etc/kubernetes/super-admin.conf"
"""The only kubeconfig that bypasses RBAC. A new cluster has no role binding for its administrators yet."""
DONE = """
Your Kubernetes control-plane has initialized successfully!

To start using your cluster, you need to run the following as a regular user:

  mkdir -p $HOME/.kube
  sudo cp -i /etc/kubernetes/admin.conf $HOME/.kube/config
  sudo chown $(id -u):$(id -g) $HOME/.kube/config

Alternatively, if you are the root user, you can run:

  export KUBECONFIG=/etc/kubernetes/admin.conf

You should now deploy a pod network to the cluster.
Run "kubectl apply -f {}" for the one that this lab had.

Then you can join any number of worker nodes by running the following on each as root:

"""
PLUGIN = "/etc/kubernetes/network.yaml"


def init(shell: JobContext, words: Argv, flags: dict[str, str]) -> int:
    """Run `init` or `init phase NAME`."""
    if words[:2] == ["phase", "certs"] or not words:
        note_names(shell, flags)
    if words[:2] == ["phase", "upload-certs"]:
        return upload_certs(shell, flags)
    if words[:1] == ["phase"] and words[1:2] != ["preflight"]:
        return phase(shell, words[1:])
    asked = flags.get("--kubernetes-version", "").removeprefix("v")
    oldest = minor_of(installed(shell.files, "kubeadm")) - 1
    if re.fullmatch(r"1(\.\d+)+", asked) and numbers(asked)[1] < oldest:
        shell.complain(
            "this version of kubeadm only supports deploying clusters with the control plane version >= "
            f"1.{oldest}.0. Current version: v{asked}\n{TRACE}"
        )
        return 1
    version = version_to_install(shell)
    shell.write(f"[init] Using Kubernetes version: {version}\n[preflight] Running pre-flight checks\n")
    if not join.preflight(shell, flags, [*_leftovers(shell), *_kubelet_errors(shell, version)]):
        return 1
    given = shell.ask(node_queries.InitObjects())
    if not given:
        shell.complain(not_simulated("k8slab: a lab has only one cluster: add this node with kubeadm join"))
        return 1
    if words or "--dry-run" in flags:
        return 0
    if flags.get("--pod-network-cidr", given["pods"]) != given["pods"]:
        shell.complain(
            not_simulated(f"k8slab: the Pod CIDR of this lab cannot be changed and stays {given['pods']}", "ignored")
        )
    if unheeded := [flag for flag in UNHEEDED if flag in flags]:
        shell.complain(
            not_simulated(
                f"k8slab: {unheeded[0]} is ignored: the new control plane has the same settings as the original one",
                "ignored",
            )
        )
    return int(not (_bring_up(shell) and _create_cluster_objects(shell, given)))


def _kubelet_errors(shell: Context, version: str) -> Argv:
    """Return the preflight error for a kubelet with a later minor version than the control plane, if there is one."""
    kubelet = installed(shell.files, "kubelet")
    error = (
        "KubeletVersion]: the kubelet version is higher than the control plane version. This is not a supported "
        f'version skew and may lead to a malfunctional cluster. Kubelet version: "{kubelet}" '
        f'Control plane version: "{version.removeprefix("v")}"'
    )
    return [error] if minor_of(kubelet) > minor_of(version) else []


def _leftovers(shell: Context) -> Argv:
    """Return the preflight errors for ports, manifests and etcd data left from an earlier control plane."""
    errors = in_use(shell, 6443, 10259, 10257)
    errors += [error for part in PARTS for error in taken(shell, f"{MANIFESTS}/{part}.yaml")]
    errors += in_use(shell, 10250, 2379, 2380)
    if _has_data(shell):
        errors.append(f"DirAvailable-{DATA.replace('/', '-')}]: {DATA} is not empty")
    return errors


def _has_data(shell: Context) -> bool:
    return any(path.startswith(f"{DATA}/member/") and not path.endswith("/") for path in shell.files)


def _bring_up(shell: JobContext) -> bool:
    """Write the control plane's files, and wait for the API server. Return whether it started."""
    if not _has_data(shell):
        shell.store(f"{DATA}/member/snap/db", json.dumps({"revision": 1}))  # This is an empty database.
    shell.write('[certs] Using certificateDir folder "/etc/kubernetes/pki"\n')
    for step in ("certs all", "kubeconfig all", "etcd local", "control-plane all"):
        phase(shell, step.split())
    for path in (FLAGS, CONFIGURATION):
        shell.store(path, shell.ask(node_queries.OriginalFile(path)))
    shell.write("[kubelet-start] Starting the kubelet\n")
    if not join.start_kubelet(shell):
        return False
    shell.write(f"[wait-control-plane] Waiting for the kubelet to boot up the control plane from {MANIFESTS}\n")
    for _ in range(PATIENCE):
        if not kubectl(shell, ["--kubeconfig", SUPERIOR, "get", "node", shell.hostname])[0]:
            return True
        shell.sleep(SECOND)
    shell.complain(f"error execution phase wait-control-plane: failed while waiting for the control plane\n{TRACE}")
    return False


def _create_cluster_objects(shell: JobContext, given: dict[str, str]) -> bool:
    """Create kubeadm's objects in the new cluster, and print the next steps."""
    words = [
        "--kubeconfig",
        SUPERIOR,
        "apply",
        "--server-side",
        "--field-manager=kubeadm",
        "--force-conflicts",
        "-f",
        "-",
    ]
    code, _, complaint = kubectl(shell, words, retagged(given["objects"], version_to_install(shell)))
    if code:
        shell.complain(f"error execution phase addon: {complaint.strip()}\n{TRACE}")
        return False
    shell.store(PLUGIN, given["plugin"])
    for step in ("upload-config all", "mark-control-plane", "bootstrap-token", "addon all"):
        phase(shell, step.split())
    shell.write(DONE.format(PLUGIN))
    return not tokens.create(shell, [], {"--print-join-command": ""})
