"""`kubeadm join` and `kubeadm reset`."""

from __future__ import annotations

import base64
import hashlib
import json
from typing import TYPE_CHECKING

from k8slab.base.pki import der
from k8slab.base.pki.request import blocks
from k8slab.base.sim.clock import MILLISECOND, SECOND
from k8slab.base.sim.not_simulated import not_simulated
from k8slab.kube.api.documents import DocumentError, load_all, map_at
from k8slab.kube.apiserver.bootstraptokens import has_expired
from k8slab.programs.machine.memory import swaps
from k8slab.programs.plugins.nodetools.kubeadm.join_control_plane import PATIENCE, Etcd, missing_certs
from k8slab.programs.plugins.nodetools.kubeadm.phases import phase
from k8slab.programs.plugins.nodetools.kubeadm.upgrade import MANIFESTS, READING, kubectl
from k8slab.programs.plugins.nodetools.system.version_skew import warn_of_kubeadm, warn_of_kubelet
from k8slab.programs.runtime import node_queries
from k8slab.programs.runtime.filesystem import MARK

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext

Argv = list[str]
AUTHORITY = "/etc/kubernetes/pki/ca.crt"
KUBECONFIG = "/etc/kubernetes/kubelet.conf"
CONFIGURATION = "/var/lib/kubelet/config.yaml"
FLAGS = "/var/lib/kubelet/kubeadm-flags.env"
DATA = "/var/lib/etcd"
OWN = tuple(f"/var/lib/kubelet/pki/kubelet{end}" for end in ("-client-current.pem", ".crt", ".key"))
"""The kubelet's certificate and key files."""
TRACE = "To see the stack trace of this error execute with --v=5 or higher"
JOINED = """[kubelet-start] Writing kubelet configuration to file "/var/lib/kubelet/instance-config.yaml"
[patches] Applied patch of type "application/strategic-merge-patch" to target "kubeletconfiguration"
[kubelet-start] Writing kubelet configuration to file "/var/lib/kubelet/config.yaml"
[kubelet-start] Writing kubelet environment file with flags to file "/var/lib/kubelet/kubeadm-flags.env"
[kubelet-start] Starting the kubelet
[kubelet-check] Waiting for a healthy kubelet at http://127.0.0.1:10248/healthz. This can take up to 4m0s
[kubelet-check] The kubelet is healthy after 501.284118ms
[kubelet-start] Waiting for the kubelet to perform the TLS Bootstrap

This node has joined the cluster:
* Certificate signing request was sent to apiserver and a response was received.
* The Kubelet was informed of the new secure connection details.

Run 'kubectl get nodes' on the control-plane to see this node join the cluster.

"""
FILES = ("admin", "super-admin", "kubelet", "bootstrap-kubelet", "controller-manager", "scheduler")
RESET = f"""[reset] Stopping the kubelet service
[reset] Unmounting mounted directories in "/var/lib/kubelet"
[reset] Deleting contents of directories: [{MANIFESTS} /var/lib/kubelet /etc/kubernetes/pki]
[reset] Deleting files: [{" ".join(f"/etc/kubernetes/{name}.conf" for name in FILES)}]

The reset process does not perform cleanup of CNI plugin configuration,
network traffic filtering rules and kubeconfig files.

"""


def authority_hash(text: str) -> str:
    """Return the SHA-256 of a CA's public key, as used for `--discovery-token-ca-cert-hash`."""
    found = blocks(text)
    if not found:
        return "0" * 64
    parts = der.read(found[0][1]).parts[0].parts
    return hashlib.sha256(parts[6].raw).hexdigest()


def taken(shell: Context, path: str) -> Argv:
    """Return a list with the preflight error if a file already exists, or else an empty list."""
    name = path.strip("/").replace("/", "-")
    return [f"FileAvailable--{name}]: {path} already exists"] if path in shell.files else []


def preflight(shell: Context, flags: dict[str, str], errors: Argv) -> bool:
    """Run the preflight checks, print the failures, and return whether they passed.

    `errors` are failures that the caller already found.
    """
    forwards = "/proc/sys/net/ipv4/ip_forward"
    if not shell.ask(node_queries.RuntimeAlive()):
        errors = ["CRI]: could not connect to the container runtime: failed to create new CRI runtime service", *errors]
    if str(shell.files.get(forwards, "1")).strip() != "1":
        errors = [*errors, f"FileContent-{forwards.replace('/', '-')}]: {forwards} contents are not set to 1"]
    if swaps(shell.files):
        shell.complain("\t[WARNING Swap]: swap is supported for cgroup v2 only. The kubelet must be configured for it")
    ignored = flags.get("--ignore-preflight-errors", "").lower().split(",")
    fatal = [error for error in errors if not {"all", error.partition("]")[0].lower()} & {*ignored}]
    for error in errors:
        if error not in fatal:
            shell.complain(f"\t[WARNING {error}")
    if fatal:
        lines = "".join(f"\t[ERROR {error}\n" for error in fatal)
        shell.complain(
            f"error execution phase preflight: [preflight] Some fatal errors occurred:\n{lines}[preflight] If you "
            f"know what you are doing, you can make a check non-fatal with `--ignore-preflight-errors=...`\n{TRACE}"
        )
    return not fatal


def in_use(shell: Context, *ports: int) -> Argv:
    """Return a preflight error for each of the ports that is in use."""
    there = {each.port for each in shell.ask(node_queries.NodePorts())}
    return [f"Port-{port}]: Port {port} is in use" for port in ports if port in there]


def start_kubelet(shell: Context) -> bool:
    """Start the kubelet with its certificates. If it exits at once, print kubeadm's error and return False."""
    for path in OWN:
        shell.store(path, shell.ask(node_queries.OriginalFile(path)))
    for order in (["daemon-reload"], ["restart", "kubelet"]):
        shell.command(["systemctl", *order])
    shell.sleep(2 * SECOND)
    if shell.ask(node_queries.ServiceStatus("kubelet"))["state"] == "active":
        return True
    shell.complain(
        "The kubelet is not running: see 'systemctl status kubelet' and 'journalctl -xeu kubelet'\n"
        f"error execution phase kubelet-wait-bootstrap: failed while waiting for the kubelet to start\n{TRACE}"
    )
    return False


def _configured(text: str, flags: dict[str, str]) -> tuple[Argv, dict[str, str]]:
    """Convert a JoinConfiguration to the equivalent arguments and flags. Raises DocumentError."""
    own: object = next((each for each in load_all(text) if map_at(each).get("kind") == "JoinConfiguration"), {})
    said = map_at(own, "discovery", "bootstrapToken")
    hashes = said.get("caCertHashes")
    found = {
        "--token": said.get("token"),
        "--discovery-token-ca-cert-hash": hashes[0] if isinstance(hashes, list) and hashes else None,
        "--discovery-token-unsafe-skip-ca-verification": said.get("unsafeSkipCAVerification"),
        "--control-plane": "controlPlane" in map_at(own),
        "--certificate-key": map_at(own, "controlPlane").get("certificateKey"),
    }
    words = [str(said["apiServerEndpoint"])] if "apiServerEndpoint" in said else []
    return words, flags | {flag: str(value) for flag, value in found.items() if value}


def join(shell: JobContext, words: Argv, flags: dict[str, str]) -> int:
    """Run `join HOST:PORT --token TOKEN --discovery-token-ca-cert-hash sha256:HASH` or `join --config FILE`."""
    if "--config" in flags:
        try:
            words, flags = _configured(shell.files[shell.path(flags["--config"])], flags)
        except (KeyError, DocumentError) as error:
            why = f"open {flags['--config']}: no such file or directory" if isinstance(error, KeyError) else error
            shell.complain(f'unable to read config from "{flags["--config"]}": {why}\n{TRACE}')
            return 1
    token, pinned = flags.get("--token", ""), flags.get("--discovery-token-ca-cert-hash", "")
    if not words or not token:
        shell.complain('discovery: Invalid value: "": bootstrapToken or file must be set\n' + TRACE)
        return 3
    if not pinned and "--discovery-token-unsafe-skip-ca-verification" not in flags:
        shell.complain(
            'discovery.bootstrapToken: Invalid value: "": using token-based discovery without caCertHashes can be '
            "unsafe. Set unsafeSkipCAVerification as true in your kubeadm config file or pass "
            f"--discovery-token-unsafe-skip-ca-verification flag to continue\n{TRACE}"
        )
        return 3
    shell.write("[preflight] Running pre-flight checks\n")
    is_one_of_several, as_control_plane = shell.ask(node_queries.InitObjects()) == {}, "--control-plane" in flags
    leftover = f"{MANIFESTS}/kube-apiserver.yaml" if as_control_plane else AUTHORITY
    if not preflight(shell, flags, [*taken(shell, KUBECONFIG), *in_use(shell, 10250), *taken(shell, leftover)]):
        return 1
    if as_control_plane != is_one_of_several:
        shell.complain(
            not_simulated(
                "k8slab: changing the role of a node is not simulated: in a lab with several control plane nodes, "
                "those join with --control-plane, and workers without it"
            )
        )
        return 1
    # The kubeconfig that a reset leaves in /root names the node's own API server, which is gone.
    server = ["--server", f"https://{words[0]}"] if as_control_plane else []
    why = _discovery_error(shell, server, token, pinned) or _node_name_conflict(shell, server)
    if as_control_plane and not why:
        why = missing_certs(shell, server, flags.get("--certificate-key", ""))
    if why:
        return _failed(shell, why)
    shell.write(READING.format("preflight"))
    warn_of_kubeadm(shell)
    warn_of_kubelet(shell)
    if as_control_plane:
        return _join_control_plane(shell, server)
    for path in (AUTHORITY, KUBECONFIG, CONFIGURATION, FLAGS):
        shell.store(path, shell.ask(node_queries.OriginalFile(path)))
    if not start_kubelet(shell):
        return 1
    shell.write(JOINED)
    return 0


def _failed(shell: Context, why: str) -> int:
    shell.complain(f"error execution phase {why}\n{TRACE}")
    return 1


def _join_control_plane(shell: JobContext, server: Argv) -> int:
    """Write the files of a control plane node, and add its etcd member."""
    for step in ("certs all", "kubeconfig admin", "kubeconfig controller-manager", "kubeconfig scheduler"):
        phase(shell, step.split())
    phase(shell, ["control-plane", "all"])
    shell.write("[check-etcd] Checking that the etcd cluster is healthy\n")
    form = "jsonpath={.items[0].endpoints[*].addresses[0]}"
    slices = ["get", "endpointslices", "-n", "default", "-l", "kubernetes.io/service-name=kubernetes", "-o", form]
    address = json.loads(shell.ask(node_queries.NodeFacts()))["address"]
    etcd = Etcd(
        shell, next((each for each in kubectl(shell, [*server, *slices])[1].split() if each != address), address)
    )
    if why := etcd.unhealthy():
        return _failed(shell, f"check-etcd: etcd cluster is not healthy: {why}")
    for path in (KUBECONFIG, CONFIGURATION, FLAGS):
        shell.store(path, shell.ask(node_queries.OriginalFile(path)))
    phase(shell, ["etcd", "local"])
    if not start_kubelet(shell):
        return 1
    if why := etcd.join(address):
        return _failed(shell, f"etcd-join: error creating local etcd static pod manifest file: {why}")
    shell.write("[etcd] Announced new etcd member joining to the existing etcd cluster\n")
    for _ in range(PATIENCE):
        if not kubectl(shell, ["get", "node", shell.hostname])[0]:
            break
        shell.sleep(SECOND)
    if phase(shell, ["mark-control-plane"]):
        return 1
    shell.write("\nThis node has joined the cluster and a new control plane instance was created.\n\n")
    return 0


def _discovery_error(shell: Context, server: Argv, token: str, pinned: str) -> str:
    """Validate the bootstrap token and the CA hash. Return the error message, or "" if both are valid."""
    lead, (identity, _, secret) = "preflight: couldn't validate the identity of the API Server: ", token.partition(".")
    asked = [*server, "get", "secret", "-n", "kube-system", f"bootstrap-token-{identity}", "-o", "json"]
    code, out, error = kubectl(shell, asked)
    if code and "(NotFound)" not in error:
        return f"{lead}failed to request the cluster-info ConfigMap: {error.strip()}"
    stored = {} if code else json.loads(out).get("data", {})
    data = {name: base64.b64decode(value).decode(errors="replace") for name, value in stored.items()}
    if data.get("usage-bootstrap-signing") != "true" or has_expired(data, shell.wall + shell.now):
        return f'{lead}could not find a JWS signature in the cluster-info ConfigMap for token ID "{identity}"'
    if data.get("token-secret") != secret:
        return f"{lead}failed to verify JWS signature of received cluster info object, can't trust this API Server"
    real = "sha256:" + authority_hash(shell.ask(node_queries.OriginalFile(AUTHORITY)))
    if pinned and pinned != real:
        return (
            f'{lead}cluster CA found in cluster-info ConfigMap is invalid: none of the public keys "{real}" are pinned'
        )
    return ""


def _node_name_conflict(shell: Context, server: Argv) -> str:
    """Return the error message if a Ready Node already has this node's name, or else ""."""
    form = 'jsonpath={.status.conditions[?(@.type=="Ready")].status}'
    _, ready, _ = kubectl(shell, [*server, "get", "node", shell.hostname, "-o", form, "--ignore-not-found"])
    if ready != "True":
        return ""
    return (
        f'kubelet-start: a Node with name "{shell.hostname}" and status "Ready" already exists in the cluster. You '
        "must delete the existing Node or change the name of this new joining Node"
    )


def reset(shell: JobContext, words: Argv, flags: dict[str, str]) -> int:
    """Run `reset`, which reverts what `init` or `join` did on this node."""
    has_data = f"{MANIFESTS}/etcd.yaml" in shell.files
    founding = shell.ask(node_queries.InitObjects())
    if founding is None and f"{MANIFESTS}/kube-apiserver.yaml" in shell.files:
        shell.complain("k8slab: a control plane node is reset only from its own shell, not from a Pod")
        return 1
    etcd = Etcd(shell, "127.0.0.1") if has_data and founding == {} else None
    members = etcd.member_count() if etcd is not None else 0
    if members == 1:
        shell.complain(
            not_simulated(
                "k8slab: resetting the last of several control plane nodes is not simulated: start a new lab instead"
            )
        )
        return 1
    shell.write(READING.format("reset") if KUBECONFIG in shell.files else "")
    if not {"-f", "--force"} & flags.keys():
        shell.write(
            "[reset] WARNING: Changes made to this host by 'kubeadm init' or 'kubeadm join' will be reverted.\n"
        )
        shell.write("[reset] Are you sure you want to proceed? [y/N]: ")
        if shell.readline().strip().lower() not in ("y", "yes"):
            shell.complain(f"error execution phase preflight: aborted reset operation\n{TRACE}")
            return 1
    shell.write("[preflight] Running pre-flight checks\n")
    if etcd is not None and (why := etcd.leave() if members else "context deadline exceeded"):
        shell.complain(
            f"[reset] Failed to remove etcd member: {why}, please manually remove this etcd member using etcdctl"
        )
    shell.command(["systemctl", "stop", "kubelet"])
    for sandbox in shell.ask(node_queries.Sandboxes()):
        shell.ask(node_queries.RuntimeAction("rmp", sandbox["id"], True))
    shell.sleep(500 * MILLISECOND)
    if has_data:  # A worker's Pods are kept, because they should run when it joins again.
        shell.ask(node_queries.RuntimeAction("reset", "", True))
    gone = (f"{MANIFESTS}/", "/var/lib/kubelet/", "/etc/kubernetes/pki/", *[f"{DATA}/"] * has_data)
    confs = {f"/etc/kubernetes/{name}.conf" for name in FILES}
    for path in [path for path in dict.keys(shell.files) if path.startswith(gone) or path in confs]:
        if not path.endswith(("/", MARK)) and not path.startswith("/var/lib/kubelet/pods/"):
            shell.store(path, None)
    shell.write(f"[reset] Deleted contents of the etcd data directory: {DATA}\n" * has_data + RESET)
    return 0
