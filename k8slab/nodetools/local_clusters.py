"""Shims for `kind`, `k3d`, `microk8s`, `k3s` and `docker`.

Tutorials start with these, and the lab's cluster replaces the one they would create.
"""

from __future__ import annotations

import json
from typing import TYPE_CHECKING

from k8slab.runtime import pflag, queries

if TYPE_CHECKING:
    from k8slab.runtime.context import Context

Argv = list[str]
MAKING = frozenset("build buildx bud tag push pull login logout save load import builder bake".split())
"""The docker subcommands that build or distribute images for a cluster."""
STEPS = (
    " ✓ Ensuring node image 🖼\n ✓ Preparing nodes 📦\n ✓ Writing configuration 📜\n ✓ Starting control-plane 🕹️\n"
    " ✓ Installing CNI 🔌\n ✓ Installing StorageClass 💾\n"
)


def chosen(shell: Context, name: str) -> None:
    """Create a kubeconfig context with this name for the lab's cluster, and switch to it."""
    _, text, *_ = shell.ask(queries.Kubectl(["config", "view", "--minify", "-o", "json"], shell, "", 0))
    now = json.loads(text)["contexts"][0]["context"]
    made = ["config", "set-context", name, f"--cluster={now['cluster']}", f"--user={now['user']}"]
    for words in (made, ["config", "use-context", name]):
        shell.ask(queries.Kubectl(words, shell, "", 0))


def stays(shell: Context, what: str) -> int:
    """Print a notice that the command does not change the lab's cluster."""
    shell.complain(f"k8slab: `{what}` does not change the lab's cluster: start a new lab to get a new cluster")
    return 0


def loaded(shell: Context, what: str) -> int:
    """Print a notice that no image was built, but that Pods can still use its name."""
    shell.complain(
        f"k8slab: `{what}` did nothing, because image builds and OCI registries are not simulated. Pods can still use "
        "the image name, and run a placeholder server"
    )
    return 0


def docker(shell: Context, argv: Argv) -> int:
    """Run `docker`. Image commands such as `build` only print a notice, and other commands fail."""
    verb = next((word for word in argv[1:] if not word.startswith("-")), "")
    if verb in MAKING or argv[1:3] in (["image", "build"], ["image", "push"], ["image", "pull"], ["compose", "build"]):
        return loaded(shell, f"{argv[0]} {verb}")
    shell.complain(
        f"k8slab: `{' '.join(argv[:2])}` is not available, because the nodes run containerd.\nUse `kubectl run` "
        "to start a container, and `crictl ps` to list containers"
    )
    return 1


def kind(shell: Context, argv: Argv) -> int:
    """Run `kind create|get|load|delete`."""
    flags, words = pflag.split(argv[1:], ("-n", "--name"))
    name = flags.get("-n") or flags.get("--name") or "kind"
    if words[:2] == ["create", "cluster"]:
        shell.write(f'Creating cluster "{name}" ...\n{STEPS}Set kubectl context to "kind-{name}"\n')
        chosen(shell, f"kind-{name}")
        shell.write(f"You can now use your cluster with:\n\nkubectl cluster-info --context kind-{name}\n")
        return 0
    if words[:2] == ["get", "clusters"]:
        shell.write(f"{name}\n")
        return 0
    if words[:2] == ["get", "nodes"]:
        return shell.command(
            ["kubectl", "get", "nodes", "-o", 'jsonpath={range .items[*]}{.metadata.name}{"\\n"}{end}']
        )
    if words[:2] == ["get", "kubeconfig"]:
        return shell.command(["kubectl", "config", "view", "--raw"])
    if words[:1] == ["load"]:
        return loaded(shell, f"kind {' '.join(words[:2])}")
    if words[:1] == ["version"]:
        shell.write("kind v0.30.0 go1.24.6 linux/amd64\n")
        return 0
    return stays(shell, " ".join(["kind", *words[:2]]))


def k3d(shell: Context, argv: Argv) -> int:
    """Run `k3d cluster create|list|delete` or `k3d image import`."""
    _, words = pflag.split(argv[1:], "-a --agents -s --servers -p --port -v --volume -i --image -c --config".split())
    if words[:1] == ["image"]:
        return loaded(shell, "k3d image import")
    if words[:2] == ["cluster", "create"]:
        name = words[2] if len(words) > 2 else "k3s-default"
        chosen(shell, f"k3d-{name}")
        shell.write(f"Cluster '{name}' created successfully!\nYou can now use it like this:\nkubectl cluster-info\n")
        return 0
    return stays(shell, " ".join(["k3d", *words[:2]]))


def microk8s(shell: Context, argv: Argv) -> int:
    """Run `microk8s kubectl ...`, `k3s kubectl ...` or `microk8s status|enable|start`."""
    verb = next((word for word in argv[1:] if not word.startswith("-")), "")
    if verb == "kubectl":
        return shell.command(["kubectl", *argv[argv.index("kubectl") + 1 :]])
    if verb == "status":
        shell.write("microk8s is running\nhigh-availability: no\n")
        return 0
    if verb == "enable":
        return shell.command(["minikube", "addons", "enable", *argv[2:3]])
    return stays(shell, " ".join(argv[:2]))


def kubectl(shell: Context, argv: Argv) -> int:
    """Run kubectl under the common aliases `k` and `microk8s.kubectl`."""
    return shell.command(["kubectl", *argv[1:]])
