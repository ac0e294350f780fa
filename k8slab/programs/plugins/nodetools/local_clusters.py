"""Shims for `kind`, `k3d`, `microk8s` and `k3s`.

Tutorials start with these, and the lab's cluster replaces the one they would create.
"""

from __future__ import annotations

import json
from collections.abc import Sequence
from typing import TYPE_CHECKING

from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.plugins.nodetools.docker.command import docker as docker
from k8slab.programs.plugins.nodetools.docker.node_loading import is_archive, load
from k8slab.programs.plugins.nodetools.docker.store import reporting
from k8slab.programs.runtime import node_queries, pflag, queries
from k8slab.programs.runtime.options import refuse

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

Argv = list[str]


def chosen(shell: Context, name: str) -> None:
    """Create a kubeconfig context with this name for the lab's cluster, and switch to it."""
    _, text, *_ = shell.ask(queries.Kubectl(["config", "view", "--minify", "-o", "json"], shell, "", 0))
    now = json.loads(text)["contexts"][0]["context"]
    made = ["config", "set-context", name, f"--cluster={now['cluster']}", f"--user={now['user']}"]
    for words in (made, ["config", "use-context", name]):
        shell.ask(queries.Kubectl(words, shell, "", 0))


def stays(shell: Context, what: str) -> int:
    """Print a notice that the command does not change the lab's cluster."""
    notice = f"k8slab: `{what}` does not change the lab's cluster: start a new lab to get a new cluster"
    shell.complain(not_simulated(notice, "ignored"))
    return 0


def _refused(shell: Context, words: Argv) -> int:
    command = " ".join(words)
    return refuse(shell, f"k8slab: `{command}` is not simulated. Use kubectl to work with the lab's cluster")


def _kind_clusters(shell: Context) -> list[str]:
    """Return the names that `kind create cluster` has given to the lab's cluster, or kind's default name."""
    _, text, *_ = shell.ask(queries.Kubectl(["config", "get-contexts", "-o", "name"], shell, "", 0))
    return [name.removeprefix("kind-") for name in text.split() if name.startswith("kind-")] or ["kind"]


def reused(shell: Context, name: str, argv: Sequence[str] = (), read: Sequence[str] = ()) -> None:
    """Switch to a context for the lab's cluster, and name the options in `argv` that the caller does not `read`."""
    chosen(shell, name)
    version = json.loads(shell.ask(node_queries.NodeFacts()))["version"]
    notice = f"k8slab: no cluster was created: the context {name} points to the lab's cluster, which runs {version}"
    shell.complain(not_simulated(notice, "ignored"))
    given = dict.fromkeys(word.partition("=")[0] for word in argv if word.startswith("-"))
    if options := ", ".join(option for option in given if option not in read):
        shell.complain(not_simulated(f"k8slab: these options have no effect on that cluster: {options}", "ignored"))


def _kind_load(shell: Context, what: str, words: Argv, nodes: str) -> int:
    names, files = (words, []) if what == "docker-image" else ([], words)
    loaded = load(shell, names, files, 'ERROR: image: "{}" not present locally', nodes)
    for name, image, lacking in loaded if names else ():
        states = [f'not yet present on node "{node}", loading...' for node in lacking]
        for state in states or ["found to be already present on all nodes."]:
            # kind writes this progress to standard error, which a notebook would show as a failure.
            shell.write(f'Image: "{name}" with ID "{image.id}" {state}\n')
    return 0


@reporting
def kind(shell: Context, argv: Argv) -> int:
    """Run `kind create|get|load|delete`."""
    flags, words = pflag.split(argv[1:], ("-n", "--name", "--nodes"))
    name = flags.get("-n") or flags.get("--name") or "kind"
    if words[:2] == ["create", "cluster"]:
        reused(shell, f"kind-{name}", argv, read=("-n", "--name"))
        return 0
    if words[:2] == ["get", "clusters"]:
        shell.write("".join(f"{each}\n" for each in _kind_clusters(shell)))
        return 0
    if words[:2] == ["get", "nodes"]:
        return shell.command(
            ["kubectl", "get", "nodes", "-o", 'jsonpath={range .items[*]}{.metadata.name}{"\\n"}{end}']
        )
    if words[:2] == ["get", "kubeconfig"]:
        return shell.command(["kubectl", "config", "view", "--raw"])
    if words[:2] in (["load", "docker-image"], ["load", "image-archive"]):
        return _kind_load(shell, words[1], words[2:], flags.get("--nodes", ""))
    if words[:1] == ["load"]:
        shell.complain("k8slab: use `kind load docker-image NAME` or `kind load image-archive FILE`")
        return 1
    if words[:1] == ["version"] or "--version" in flags:
        shell.write("kind v0.30.0 go1.24.6 linux/amd64\n")
        return 0
    if words[:1] == ["delete"]:
        return stays(shell, " ".join(["kind", *words[:2]]))
    return _refused(shell, ["kind", *words[:2]])


@reporting
def k3d(shell: Context, argv: Argv) -> int:
    """Run `k3d cluster create|delete` or `k3d image import`."""
    valued = "-a --agents -s --servers -p --port -v --volume -i --image -c --config --cluster -m --mode"
    valued += " --api-port --k3s-arg --network --registry-create --registry-use --timeout -e --env"
    _, words = pflag.split(argv[1:], valued.split())
    if words[:2] in (["image", "import"], ["images", "import"], ["image", "load"]):
        files = [word for word in words[2:] if is_archive(shell, word)]
        missing = "Image '{}' is not a file and couldn't be found in the container runtime"
        if loaded := load(shell, [word for word in words[2:] if word not in files], files, missing):
            shell.write(f"Successfully imported {len(loaded)} image(s) into 1 cluster(s)\n")
        return 0
    if words[:2] == ["cluster", "create"]:
        name = words[2] if len(words) > 2 else "k3s-default"
        reused(shell, f"k3d-{name}", argv)
        return 0
    if words[:2] in (["cluster", "delete"], ["cluster", "start"], ["cluster", "stop"]):
        return stays(shell, " ".join(["k3d", *words[:2]]))
    return _refused(shell, ["k3d", *words[:2]])


def microk8s(shell: Context, argv: Argv) -> int:
    """Run `microk8s kubectl ...`, `k3s kubectl ...` or `microk8s status|enable|start`."""
    verb = next((word for word in argv[1:] if not word.startswith("-")), "")
    if verb == "kubectl":
        return shell.command(["kubectl", *argv[argv.index("kubectl") + 1 :]])
    if verb == "status":
        shell.write("microk8s is running\nhigh-availability: no\n")
        return 0
    if verb == "enable" and argv[2:]:
        return max(shell.command(["minikube", "addons", "enable", name]) for name in argv[2:])
    if verb in ("start", "stop", "reset"):
        return stays(shell, " ".join(argv[:2]))
    return _refused(shell, argv[:2])


def kubectl(shell: Context, argv: Argv) -> int:
    """Run kubectl under the common aliases `k` and `microk8s.kubectl`."""
    return shell.command(["kubectl", *argv[1:]])
