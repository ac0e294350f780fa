"""`kubeadm upgrade`: plan, apply and node."""

from __future__ import annotations

import json
import re
from difflib import unified_diff
from typing import TYPE_CHECKING, Any

from k8slab.base.kubernetes_version import images_of, minor_of, published
from k8slab.base.sim.clock import SECOND
from k8slab.programs.plugins.nodetools.system import version_skew
from k8slab.programs.plugins.nodetools.system.kubernetes_packages import installed, numbers
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.date_format import strftime
from k8slab.programs.runtime.tabwriter import table

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext

Argv = list[str]
MANIFESTS, BACKUPS = "/etc/kubernetes/manifests", "/etc/kubernetes/tmp"
COMPONENTS = ("kube-apiserver", "kube-controller-manager", "kube-scheduler")
CERTIFICATES = {
    "etcd": ("etcd-server", "etcd-peer", "etcd-healthcheck-client"),
    "kube-apiserver": ("apiserver", "apiserver-kubelet-client", "front-proxy-client", "apiserver-etcd-client"),
    "kube-controller-manager": ("controller-manager.conf",),
    "kube-scheduler": ("scheduler.conf",),
}
ADMIN = "/etc/kubernetes/admin.conf"
READING = (
    '[{0}] Reading configuration from the "kubeadm-config" ConfigMap in namespace "kube-system"...\n'
    "[{0}] Use 'kubeadm init phase upload-config kubeadm --config your-config-file' to re-upload it.\n"
)
NO_MASTER = '[upgrade/preflight] couldn\'t create a Kubernetes client from file "/etc/kubernetes/admin.conf"'
UNREADABLE = 'couldn\'t parse version "{}"'
MOST_TRIES = 120
KUBELET_SKEW = 3
"""The number of minor versions by which a kubelet may be older than the API server."""
CONFIGURATION = "/var/lib/kubelet/config.yaml"
KUBELET = (
    '[kubelet-start] Writing kubelet configuration to file "/var/lib/kubelet/config.yaml"\n'
    "[upgrade/kubelet-config] The kubelet configuration for this node was successfully upgraded!\n"
)


def kubectl(shell: Context, words: Argv, stdin: str = "") -> tuple[int, str, str]:
    """Run kubectl, and return its exit code, stdout and stderr.

    Like kubeadm, it uses `admin.conf` if root has no kubeconfig.
    """
    if "/root/.kube/config" not in shell.files and ADMIN in shell.files and "--kubeconfig" not in words:
        words = ["--kubeconfig", ADMIN, *words]
    code, out, err, *_ = shell.ask(queries.Kubectl(words, shell, stdin, 0))
    return int(code), str(out), str(err)


def _image(shell: Context, name: str) -> str:
    """Return the image in a component's static Pod manifest on this node, or "" if there is none."""
    found = re.search(rf"image: (\S*/{name}:\S+)", str(shell.files.get(f"{MANIFESTS}/{name}.yaml", "")))
    return found[1] if found else ""


def _version(shell: Context) -> str:
    """Return the version of this node's API server without the `v`, or "" if the node has none."""
    found = re.search(r":v?([0-9]+\.[0-9]+\.[0-9]+)", _image(shell, "kube-apiserver"))
    return found[1] if found else ""


def _tag(shell: Context, kind: str, name: str) -> str:
    code, out, _ = kubectl(shell, ["get", kind, name, "-n", "kube-system", "-o", "json"])
    if code:
        return ""
    return str(json.loads(out)["spec"]["template"]["spec"]["containers"][0]["image"]).rpartition(":")[2]


def _newest(version: str) -> str:
    """Return the newest patch release of a version's minor version."""
    return (published(minor_of(version)) or [version])[-1]


def _new_tags(now: str, target: str) -> dict[str, str]:
    """Return the tags of etcd and CoreDNS that an upgrade installs. Only a later minor version changes them."""
    images = images_of(target)
    return {"etcd": images.etcd, "coredns": images.coredns} if minor_of(target) > minor_of(now) else {}


# -- plan -------------------------------------------------------------------------------------------------------------


def plan(shell: Context, words: Argv, flags: dict[str, str]) -> int:
    """Run `kubeadm upgrade plan`, which shows what the newest releases that this kubeadm knows would change."""
    now = _version(shell)
    if not now:
        shell.complain(NO_MASTER)
        return 1
    code, out, err = kubectl(shell, ["get", "nodes", "-o", "json"])
    if code:
        shell.complain(err.strip())
        return 1
    nodes: list[Any] = json.loads(out)["items"]
    own = installed(shell.files, "kubeadm")
    target = words[0].lstrip("v") if words else _newest(own)
    try:
        is_minor = numbers(target)[1] > numbers(now)[1]
    except (ValueError, IndexError):
        shell.complain(UNREADABLE.format(target))
        return 1
    series = "v" + ".".join(now.split(".")[:2])
    patch = _newest(now) if is_minor else target
    shell.write(
        "[preflight] Running pre-flight checks.\n" + READING.format("upgrade/config")
        + "[upgrade] Running cluster health checks\n[upgrade] Fetching available versions to upgrade to\n"
        f"[upgrade/versions] Cluster version: {now}\n[upgrade/versions] kubeadm version: v{own}\n"
        f"[upgrade/versions] Target version: v{target}\n"
        f"[upgrade/versions] Latest version in the {series} series: v{patch}\n"
    )  # fmt: skip
    offers = {} if is_minor and words else {patch: f"version in the {series} series"}
    if is_minor:
        offers[target] = "stable version"
    for version, title in offers.items():
        if numbers(version) > numbers(now):
            shell.write("\n" + _possible(shell, nodes, now, version, title))
            if numbers(version) > numbers(own):
                shell.write(f"Note: Before you can perform this upgrade, you have to update kubeadm to v{version}.\n\n")
            shell.write("_" * 69 + "\n\n")
    shell.write(_configurations())
    return 0


def _possible(shell: Context, nodes: list[Any], now: str, target: str, title: str) -> str:
    old = [
        ["kubelet", each["metadata"]["name"], each["status"]["nodeInfo"]["kubeletVersion"], f"v{target}"]
        for each in nodes
        if numbers(each["status"]["nodeInfo"]["kubeletVersion"]) < numbers(target)
    ]
    name = str(shell.files.get("/etc/hostname", "")).strip()
    dns, etcd = _tag(shell, "deployment", "coredns"), _image(shell, "etcd").rpartition(":")[2]
    new = _new_tags(now, target)
    rows = [
        *([each, name, f"v{now}", f"v{target}"] for each in COMPONENTS),
        ["kube-proxy", "", now, f"v{target}"],
        ["CoreDNS", "", dns, new.get("coredns", dns)], ["etcd", name, etcd, new.get("etcd", etcd)],
    ]  # fmt: skip
    heads = ["COMPONENT", "NODE", "CURRENT", "TARGET"]
    manual = (
        "Components that must be upgraded manually after you have upgraded the control plane with "
        "'kubeadm upgrade apply':\n" + table(heads, old) + "\n"
    )
    return (
        manual * bool(old) + f"Upgrade to the latest {title}:\n\n{table(heads, rows)}\n"
        f"You can now apply the upgrade by executing the following command:\n\n\tkubeadm upgrade apply v{target}\n\n"
    )


def _configurations() -> str:
    heads = ["API GROUP", "CURRENT VERSION", "PREFERRED VERSION", "MANUAL UPGRADE REQUIRED"]
    rows = [
        ["kubeproxy.config.k8s.io", "v1alpha1", "v1alpha1", "no"],
        ["kubelet.config.k8s.io", "v1beta1", "v1beta1", "no"],
    ]
    return (
        "\nThe table below shows the current state of component configs as understood by this version of kubeadm.\n"
        'Configs that have a "yes" mark in the "MANUAL UPGRADE REQUIRED" column require manual config upgrade or\n'
        "resetting to kubeadm defaults before a successful upgrade can be performed. The version to manually\n"
        f'upgrade to is denoted in the "PREFERRED VERSION" column.\n\n{table(heads, rows)}{"_" * 69}\n\n'
    )


# -- apply ------------------------------------------------------------------------------------------------------------


def apply(shell: JobContext, words: Argv, flags: dict[str, str]) -> int:
    """Run `kubeadm upgrade apply VERSION`: upgrade this node's control plane, kube-proxy and the configuration."""
    if not words:
        shell.complain("missing one or more required arguments. Required arguments: [version]")
        return 1
    now, own, target = _version(shell), installed(shell.files, "kubeadm"), words[0].lstrip("v")
    if not now:
        shell.complain(NO_MASTER)
        return 1
    shell.write(
        READING.format("upgrade") + "[upgrade/preflight] Running preflight checks\n"
        "[upgrade] Running cluster health checks\n"
        f'[upgrade/preflight] You have chosen to upgrade the cluster version to "v{target}"\n'
        f"[upgrade/versions] Cluster version: v{now}\n[upgrade/versions] kubeadm version: v{own}\n"
    )
    fatal, other = _refusals(now, own, target)
    if not fatal:
        other += _old_kubelets(shell, target)
    if fatal or (other and "--force" not in flags and "-f" not in flags):
        tail = (
            "Please fix the misalignments highlighted above and try upgrading again"
            if fatal
            else "Can be bypassed if you pass the --force flag"
        )
        errors = "".join(f"\t- {each}\n" for each in fatal or other)
        kind = "fatal errors" if fatal else "errors"
        shell.complain(f"error: the version argument is invalid due to these {kind}:\n\n{errors}\n{tail}")
        return 1
    if not flags.keys() & {"-y", "--yes", "-f", "--force"}:
        shell.write("[upgrade] Are you sure you want to proceed? [y/N]: ")
        if shell.readline().strip().lower() not in ("y", "yes"):
            shell.complain("error: won't proceed; the user didn't answer (Y|y) in order to continue")
            return 1
    return _carry_out(shell, now, target)


def _refusals(now: str, own: str, target: str) -> tuple[list[str], list[str]]:
    """Check an upgrade's version skew. Return the fatal errors, and the errors that `--force` overrides."""
    try:
        minor, ours, mine = (numbers(each)[1] for each in (target, now, own))
    except (ValueError, IndexError):
        return [UNREADABLE.format(target)], []
    fatal, other = [], []
    given = f'Specified version to upgrade to "v{target}"'
    if minor > ours + 1:
        fatal.append(f"{given} is too high; kubeadm can upgrade only 1 minor version at a time")
    if minor < ours - 1:
        low = f'Specified version to downgrade to "v{target}" is too low'
        fatal.append(f"{low}; kubeadm can downgrade only 1 minor version at a time")
    if minor > mine:
        higher = f"at least one minor release higher than the kubeadm minor release ({minor} > {mine})"
        fatal.append(f"{given} is {higher}. Such an upgrade is not supported")
    elif numbers(target) > numbers(own):
        tool = "Upgrade kubeadm first using the tool you used to install kubeadm"
        other.append(f'{given} is higher than the kubeadm version "v{own}". {tool}')
    if minor < mine:
        other.append(f"Kubeadm version v{own} can only be used to upgrade to Kubernetes version 1.{mine}")
    return fatal, other


def _old_kubelets(shell: Context, target: str) -> list[str]:
    """Return the error for kubelets that would be too old for the API server, if there are any."""
    _, out, _ = kubectl(shell, ["get", "nodes", "-o", "jsonpath={.items[*].status.nodeInfo.kubeletVersion}"])
    versions = sorted(set(re.findall(r"v1\.[0-9]+\.[0-9]+", out)))
    old = " ".join(each for each in versions if minor_of(each) + KUBELET_SKEW < minor_of(target))
    return [f"There are kubelets in this cluster that are too old that have these versions [{old}]"] if old else []


def _carry_out(shell: JobContext, now: str, target: str) -> int:
    shell.write(
        "[upgrade/preflight] Pulling images required for setting up a Kubernetes cluster\n"
        "[upgrade/preflight] This might take a minute or two, depending on the speed of your internet connection\n"
        "[upgrade/preflight] You can also perform this action beforehand using 'kubeadm config images pull'\n"
        f'[upgrade/control-plane] Upgrading your static Pod-hosted control plane to version "v{target}" (timeout: '
        f'5m0s)...\n[upgrade/staticpods] Writing new Static Pod manifests to "{BACKUPS}/kubeadm-upgraded-manifests"\n'
    )
    _replace_all(shell, now, target)
    shell.write(
        '[upload-config] Storing the configuration used in ConfigMap "kubeadm-config" in the "kube-system" Namespace\n'
        '[kubelet] Creating a ConfigMap "kubelet-config" in namespace kube-system with the configuration for the '
        "kubelets in the cluster\n"
    )
    _kubelet(shell, {})
    shell.write(
        "[addons] Applied essential addon: CoreDNS\n[addons] Applied essential addon: kube-proxy\n\n"
        f'[upgrade] SUCCESS! A control plane node of your cluster was upgraded to "v{target}".\n\n'
        "[upgrade] Now please proceed with upgrading the rest of the nodes by following the right order.\n"
    )
    _addons(shell, now, target)
    version_skew.warn_of_kubelet(shell)
    return 0


def _replace_all(shell: JobContext, now: str, target: str) -> None:
    """Upgrade the static Pods of all control plane components on this node."""
    folder = f"{BACKUPS}/kubeadm-backup-manifests-{strftime('%Y-%m-%d-%H-%M-%S', shell.wall + shell.now)}"
    _replace(shell, "etcd", _new_tags(now, target).get("etcd", ""), folder)
    for name in COMPONENTS:
        _replace(shell, name, f"v{target}" if target != now else "", folder)
    shell.write("[upgrade/control-plane] The control plane instance for this node was successfully upgraded!\n")


def _replace(shell: JobContext, name: str, tag: str, folder: str) -> None:
    """Back up a component's static Pod manifest, and give its image a new tag. With an empty tag, skip it."""
    path, image = f"{MANIFESTS}/{name}.yaml", _image(shell, name)
    shell.write(f'[upgrade/staticpods] Preparing for "{name}" upgrade\n')
    if not image or not tag:
        shell.write(f"[upgrade/staticpods] Current and new manifests of {name} are equal, skipping upgrade\n")
        return
    text = str(shell.files[path])
    shell.store(f"{folder}/{name}.yaml", text)
    shell.store(path, text.replace(image, f"{image.rpartition(':')[0]}:{tag}"))
    shell.write("".join(f"[upgrade/staticpods] Renewing {each} certificate\n" for each in CERTIFICATES[name]))
    shell.execute(shell.parsed(f"kubeadm certs renew {' '.join(CERTIFICATES[name])} >/dev/null"))
    shell.write(
        f'[upgrade/staticpods] Moving new manifest to "{path}" and backing up old manifest to "{folder}/{name}.yaml"\n'
        "[upgrade/staticpods] Waiting for the kubelet to restart the component\n"
        "[upgrade/staticpods] This can take up to 5m0s\n"
    )
    selector = f"component={name}"
    for _ in range(MOST_TRIES):
        shell.sleep(SECOND)
        code, out, _ = kubectl(shell, ["get", "pods", "-n", "kube-system", "-l", selector, "-o", "json"])
        pods = [] if code else json.loads(out)["items"]
        if any(f":{tag}" in json.dumps(pod["spec"]) and _is_ready(pod) for pod in pods):
            shell.write(f"[apiclient] Found {len(pods)} Pods for label selector {selector}\n")
            break
    shell.write(f'[upgrade/staticpods] Component "{name}" upgraded successfully!\n')


def _is_ready(pod: Any) -> bool:
    return any(each["type"] == "Ready" and each["status"] == "True" for each in pod["status"].get("conditions", ()))


def _addons(shell: Context, now: str, target: str) -> None:
    """Upgrade kube-proxy and CoreDNS, and update the version in the `kubeadm-config` ConfigMap."""
    there = ["-n", "kube-system"]
    code, out, _ = kubectl(shell, ["get", "daemonset", "kube-proxy", *there, "-o", "json"])
    if not code:
        image = json.loads(out)["spec"]["template"]["spec"]["containers"][0]["image"].rpartition(":")[0]
        kubectl(shell, ["set", "image", "daemonset/kube-proxy", f"kube-proxy={image}:v{target}", *there])
    if tag := _new_tags(now, target).get("coredns"):
        kubectl(shell, ["set", "image", "deployment/coredns", f"coredns=registry.k8s.io/coredns/coredns:{tag}", *there])
    code, out, _ = kubectl(shell, ["get", "configmap", "kubeadm-config", *there, "-o", "json"])
    if not code:
        changed = out.replace(f"kubernetesVersion: v{now}", f"kubernetesVersion: v{target}")
        kubectl(shell, ["replace", "-f", "-"], changed)


# -- node and diff ----------------------------------------------------------------------------------------------------


def _kubelet(shell: Context, flags: dict[str, str]) -> int:
    """Write this node's kubelet configuration from the cluster's ConfigMap.

    It takes effect when the kubelet restarts.
    """
    code, out, err = kubectl(shell, ["get", "configmap", "kubelet-config", "-n", "kube-system", "-o", "json"])
    if code:
        shell.complain(err.strip())
        return 1
    shell.write(KUBELET)
    if "--dry-run" not in flags:
        text = json.loads(out)["data"].get("kubelet", "")
        if shell.files.get(CONFIGURATION) != text:
            shell.store(f"{BACKUPS}/kubeadm-kubelet-config/config.yaml", str(shell.files.get(CONFIGURATION, "")))
            shell.store(CONFIGURATION, text)
    return 0


def _cluster_version(shell: Context) -> str:
    """Return the version in the `kubeadm-config` ConfigMap without the `v`, or "" if it cannot be read."""
    _, out, _ = kubectl(shell, ["get", "configmap", "kubeadm-config", "-n", "kube-system", "-o", "json"])
    found = re.search(r"kubernetesVersion: v(1\.[0-9]+\.[0-9]+)", out)
    return found[1] if found else ""


def node(shell: JobContext, words: Argv, flags: dict[str, str]) -> int:
    """Run `kubeadm upgrade node`: upgrade this node's kubelet configuration and control plane components.

    `phase NAME` runs a single step.
    """
    steps = ["preflight", "control-plane", "kubelet-config", "addon", "post-upgrade"]
    if words[:1] == ["phase"]:
        if words[1:2] == ["kubeconfig"] or not set(words[1:2]) <= set(steps) or not words[1:]:
            shell.complain(f"invalid subcommand: kubeadm upgrade node phase has {', '.join(steps)}")
            return 1
        steps = words[1:2]
    if (path := "/etc/kubernetes/kubelet.conf") not in shell.files:
        why = f"failed to load admin kubeconfig: open {path}: no such file or directory"
        shell.complain(f'error: couldn\'t create a Kubernetes client from file "{path}": {why}')
        return 1
    shell.write(READING.format("upgrade"))
    now, own = _version(shell), installed(shell.files, "kubeadm")
    version_skew.warn_of_kubeadm(shell)
    absent = "Not a control plane node.\n"
    if "preflight" in steps:
        shell.write("[upgrade/preflight] Running pre-flight checks\n")
        shell.write("" if now else f"[upgrade/preflight] Skipping prepull. {absent}")
    if "control-plane" in steps and now and "--dry-run" not in flags:
        # Only `upgrade apply` moves a cluster to another minor version.
        _replace_all(shell, now, own if minor_of(own) == minor_of(_cluster_version(shell) or own) else now)
    elif "control-plane" in steps and not now:
        shell.write(f"[upgrade/control-plane] Skipping phase. {absent}[upgrade/kubeconfig] Skipping phase. {absent}")
    code = _kubelet(shell, flags) if "kubelet-config" in steps else 0
    if "addon" in steps and not now:
        for name in ("coredns", "kube-proxy"):
            shell.write(f"[upgrade/addon] Skipping the addon/{name} phase. {absent}")
    return code


def diff(shell: Context, words: Argv, flags: dict[str, str]) -> int:
    """Run `kubeadm upgrade diff`, which shows how an upgrade would change the static Pod manifests."""
    now, target = _version(shell), words[0].lstrip("v") if words else installed(shell.files, "kubeadm")
    if not now:
        shell.complain(NO_MASTER)
        return 1
    shell.write(READING.format("upgrade/diff"))
    for name in COMPONENTS:
        path, image = f"{MANIFESTS}/{name}.yaml", _image(shell, name)
        old = str(shell.files[path])
        new = old.replace(image, f"{image.rpartition(':')[0]}:v{target}")
        lines = unified_diff(old.splitlines(), new.splitlines(), path, "new manifest", lineterm="")
        shell.write("".join(f"{line}\n" for line in lines))
    return 0
