"""`kubeadm join` and `kubeadm reset`."""

from __future__ import annotations

import hashlib
from typing import TYPE_CHECKING

from k8slab.api.documents import DocumentError, load_all, map_at
from k8slab.machine.memory import swaps
from k8slab.nodetools.kubeadm.upgrade import MANIFESTS, READING, kubectl
from k8slab.pki import der
from k8slab.pki.request import blocks
from k8slab.runtime import node_queries
from k8slab.runtime.filesystem import MARK
from k8slab.sim.clock import MILLISECOND, SECOND

if TYPE_CHECKING:
    from k8slab.shell.run import Shell

Argv = list[str]
AUTHORITY = "/etc/kubernetes/pki/ca.crt"
KUBECONFIG = "/etc/kubernetes/kubelet.conf"
CONFIGURATION = "/var/lib/kubelet/config.yaml"
FLAGS = "/var/lib/kubelet/kubeadm-flags.env"
DATA = "/var/lib/etcd"
OWN = tuple(f"/var/lib/kubelet/pki/kubelet{end}" for end in ("-client-current.pem", ".crt", ".key"))
"""The certificates of a kubelet."""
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
    """The digest of an authority's public key, by which those who join know it."""
    found = blocks(text)
    if not found:
        return "0" * 64
    parts = der.read(found[0][1]).parts[0].parts
    return hashlib.sha256(parts[6].raw).hexdigest()


def taken(shell: Shell, path: str) -> Argv:
    """The complaint about a file that is there already."""
    name = path.strip("/").replace("/", "-")
    return [f"FileAvailable--{name}]: {path} already exists"] if path in shell.files else []


def preflight(shell: Shell, flags: dict[str, str], errors: Argv) -> bool:
    """Whether a machine is fit to come into a cluster; it is said why not. `errors` are those found already."""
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


def in_use(shell: Shell, *ports: int) -> Argv:
    """The complaints about ports on which something listens."""
    there = {each.port for each in shell.ask(node_queries.NodePorts())}
    return [f"Port-{port}]: Port {port} is in use" for port in ports if port in there]


def start_kubelet(shell: Shell) -> bool:
    """Start the kubelet with its certificates; False, with kubeadm's complaint, where it ends at once."""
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
    """The words and flags that say what a JoinConfiguration does. Raises DocumentError."""
    own: object = next((each for each in load_all(text) if map_at(each).get("kind") == "JoinConfiguration"), {})
    said = map_at(own, "discovery", "bootstrapToken")
    hashes = said.get("caCertHashes")
    found = {
        "--token": said.get("token"),
        "--discovery-token-ca-cert-hash": hashes[0] if isinstance(hashes, list) and hashes else None,
        "--discovery-token-unsafe-skip-ca-verification": said.get("unsafeSkipCAVerification"),
    }
    words = [str(said["apiServerEndpoint"])] if "apiServerEndpoint" in said else []
    return words, flags | {flag: str(value) for flag, value in found.items() if value}


def join(shell: Shell, words: Argv, flags: dict[str, str]) -> int:
    """`join HOST:PORT --token TOKEN --discovery-token-ca-cert-hash sha256:HASH`, or `join --config FILE`."""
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
    if not preflight(shell, flags, [*taken(shell, KUBECONFIG), *in_use(shell, 10250), *taken(shell, AUTHORITY)]):
        return 1
    if why := _distrust(shell, token, pinned) or _namesake(shell):
        shell.complain(f"error execution phase {why}\n{TRACE}")
        return 1
    shell.write(READING.format("preflight"))
    for path in (AUTHORITY, KUBECONFIG, CONFIGURATION, FLAGS):
        shell.store(path, shell.ask(node_queries.OriginalFile(path)))
    if not start_kubelet(shell):
        return 1
    shell.write(JOINED)
    return 0


def _distrust(shell: Shell, token: str, pinned: str) -> str:
    """Why the machine and the API server do not trust each other; "" where they do."""
    lead, identity = "preflight: couldn't validate the identity of the API Server: ", token.partition(".")[0]
    code, found, _ = kubectl(
        shell,
        ["get", "secret", "-n", "kube-system", f"bootstrap-token-{identity}", "-o", "jsonpath={.data.token-secret}"],
    )
    if code or not found:
        return f'{lead}could not find a JWS signature in the cluster-info ConfigMap for token ID "{identity}"'
    real = "sha256:" + authority_hash(shell.ask(node_queries.OriginalFile(AUTHORITY)))
    if pinned and pinned != real:
        return (
            f'{lead}cluster CA found in cluster-info ConfigMap is invalid: none of the public keys "{real}" are pinned'
        )
    return ""


def _namesake(shell: Shell) -> str:
    """Why the name of the machine is taken; "" where it is free."""
    form = 'jsonpath={.status.conditions[?(@.type=="Ready")].status}'
    _, ready, _ = kubectl(shell, ["get", "node", shell.hostname, "-o", form, "--ignore-not-found"])
    if ready != "True":
        return ""
    return (
        f'kubelet-start: a Node with name "{shell.hostname}" and status "Ready" already exists in the cluster. You '
        "must delete the existing Node or change the name of this new joining Node"
    )


def reset(shell: Shell, words: Argv, flags: dict[str, str]) -> int:
    """`reset`: the machine is as before `init` or `join`."""
    has_data = f"{MANIFESTS}/etcd.yaml" in shell.files
    if f"{MANIFESTS}/kube-apiserver.yaml" in shell.files and not shell.ask(node_queries.InitObjects()):
        shell.complain("k8slab: only the one control plane of a lab is reset, and from its own shell: %%node NAME")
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
    shell.command(["systemctl", "stop", "kubelet"])
    for sandbox in shell.ask(node_queries.Sandboxes()):
        shell.ask(node_queries.RuntimeAction("rmp", sandbox["id"], True))
    shell.sleep(500 * MILLISECOND)
    if has_data:  # the Pods of a worker are still wanted when it joins again
        shell.ask(node_queries.RuntimeAction("reset", "", True))
    gone = (f"{MANIFESTS}/", "/var/lib/kubelet/", "/etc/kubernetes/pki/", *[f"{DATA}/"] * has_data)
    confs = {f"/etc/kubernetes/{name}.conf" for name in FILES}
    for path in [path for path in dict.keys(shell.files) if path.startswith(gone) or path in confs]:
        if not path.endswith(("/", MARK)) and not path.startswith("/var/lib/kubelet/pods/"):
            shell.store(path, None)
    shell.write(f"[reset] Deleted contents of the etcd data directory: {DATA}\n" * has_data + RESET)
    return 0
