"""A `minikube` shim for tutorials written for minikube. It operates on the lab's existing cluster."""

from __future__ import annotations

import json
import re
from collections.abc import Callable
from contextlib import suppress
from typing import TYPE_CHECKING, Any

from k8slab.base.kubernetes_version import GIT_VERSION
from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.plugins.nodetools import minikube_manifests as manifests
from k8slab.programs.plugins.nodetools.docker.node_loading import is_archive, load
from k8slab.programs.plugins.nodetools.docker.store import MINIKUBE, DockerError, reporting
from k8slab.programs.plugins.nodetools.local_clusters import reused, stays
from k8slab.programs.runtime import node_queries, pflag, queries
from k8slab.programs.runtime.options import unknown_notice
from k8slab.programs.runtime.outcome import Interrupted

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

Argv = list[str]
VERSION = "v1.37.0"
WAIT_SECONDS = 20
VALUED = ("-p", "--profile", "-n", "--namespace", "--node")
GLOBAL_FLAGS = ("-p", "--profile", "-v", "--v", "--alsologtostderr", "--logtostderr")
FLAGS = {
    "ip": "", "status": "", "version": "", "profile": "", "addons": "--force --refresh",
    "service": "-n --namespace --url --https --all --wait --interval", "image ls": "", "image list": "",
    "docker-env": "-u --unset --shell", "tunnel": "--stop -c --cleanup",
}  # fmt: skip
"""The accepted flags of the subcommands whose result another flag would change."""
SAME_NODE = (
    "k8slab: minikube's single node is not simulated, so Pods may run on another node. "
    "`kubectl get pods -o wide` shows which, and `ssh NODE` opens a shell there"
)
ADDONS = {
    "dashboard": ("", ""),
    "default-storageclass": (manifests.STORAGE_CLASS, "storageclass standard"),
    "ingress": (manifests.INGRESS, "deployment ingress-nginx-controller -n ingress-nginx"),
    "metrics-server": (manifests.METRICS_SERVER, "deployment metrics-server -n kube-system"),
    "storage-provisioner": ("", ""),
}
"""For each add-on, its manifest and the object that shows that it is enabled. Both are empty if it is built in."""
STATUS = (
    "minikube\ntype: Control Plane\nhost: Running\nkubelet: Running\napiserver: Running\nkubeconfig: Configured\n\n"
)


@reporting
def minikube(shell: Context, argv: Argv) -> int:
    """Run `minikube ip|service|status|start|addons|ssh|cp|kubectl|tunnel|image|version`. `--profile` is ignored."""
    flags, words = pflag.split(argv[1:], VALUED)
    verb, rest = (words or ["help"])[0], words[1:]
    subcommand = verb if verb in FLAGS else " ".join(words[:2])
    for flag in flags if subcommand in FLAGS else ():
        if flag not in (*GLOBAL_FLAGS, *FLAGS[subcommand].split()):
            raise DockerError(unknown_notice(f"minikube {subcommand}", flag))
    if verb == "kubectl":
        return shell.command(["kubectl", *rest] if "--" in argv else argv[argv.index("kubectl") :])
    if verb == "ssh":
        shell.complain(not_simulated(SAME_NODE, "ignored"))
        after = argv[argv.index("ssh") + 1 :]
        while after and after[0].startswith("-"):
            after = after[1 + (after[0] in VALUED) :]
        command = " ".join(after)
        return shell.command(["bash", *(["-c", command] if command else [])])
    if verb == "cp":
        target = (rest or [""])[-1].rpartition(":")[2]
        target = f"/{target.lstrip('/')}"
        shell.command(["mkdir", "-p", target.rpartition("/")[0] or "/"])
        return shell.command(["cp", *rest[:-1], target])
    if verb in ACTIONS:
        return ACTIONS[verb](shell, argv, rest)
    said = {"ip": f"{_address(shell)}\n", "status": STATUS, "version": f"minikube version: {VERSION}\n"}.get(verb)
    if said is None:
        shell.complain(
            not_simulated(f"k8slab: `minikube {verb}` is not simulated: use kubectl or the board to change the cluster")
        )
        return 1
    shell.write(said)
    return 0


def _start(shell: Context, argv: Argv, rest: Argv) -> int:
    reused(shell, "minikube", argv, read=("--addons",))
    for name in ",".join(re.findall(r"--addons[ =](\S+)", " ".join(argv))).split(","):
        if name:
            _addons(shell, argv, ["enable", name])
    return 0


def _stop(shell: Context, argv: Argv, rest: Argv) -> int:
    return stays(shell, f"minikube {argv[1]}")


def _asked(shell: Context, *words: str) -> dict[str, Any]:
    code, out, *_ = shell.ask(queries.Kubectl([*words, "-o", "json"], shell, "", 0))
    return json.loads(out) if code == 0 else {}


def _nodes(shell: Context) -> list[tuple[str, str]]:
    """Return the name and IP address of each node."""
    nodes = _asked(shell, "get", "nodes").get("items", [])
    return [(node["metadata"]["name"], str(node["status"]["addresses"][0]["address"])) for node in nodes]


def _address(shell: Context) -> str:
    """Return the first node's IP address."""
    return next((address for _, address in _nodes(shell)), "")


def framed(heads: Argv, rows: list[Argv]) -> str:
    """Format a table as minikube does, with centered headings and left-aligned values.

    >>> print(framed(["NAME", "URL"], [["web", "http://a"]]), end="")
    ┌──────┬──────────┐
    │ NAME │   URL    │
    ├──────┼──────────┤
    │ web  │ http://a │
    └──────┴──────────┘
    """
    widths = [max(map(len, column)) for column in zip(heads, *rows, strict=True)]
    top, middle, bottom = (
        left + between.join("─" * (width + 2) for width in widths) + right
        for left, between, right in ("┌┬┐", "├┼┤", "└┴┘")
    )
    titles = [f"{head:^{width}}" for head, width in zip(heads, widths, strict=True)]
    cells = [[f"{cell:<{width}}" for cell, width in zip(row, widths, strict=True)] for row in rows]
    lines = [f"│ {' │ '.join(row)} │" for row in (titles, *cells)]
    return "\n".join([top, lines[0], middle, *lines[1:], bottom, ""])


def _service(shell: Context, argv: Argv, rest: Argv) -> int:
    flags = pflag.split(argv[1:], VALUED)[0]
    place = flags.get("-n") or flags.get("--namespace")
    scope = ["-n", place] if place else []
    listed = not rest or rest[0] == "list"
    asked = _asked(shell, "get", "services", *((scope or ["-A"]) if listed else [rest[0], *scope]))
    services = asked.get("items", [asked]) if asked else []
    if not services and not listed:
        shell.complain(
            f"❌  Exiting due to SVC_NOT_FOUND: Service '{rest[0]}' was not found in '{place or 'default'}' namespace."
        )
        return 1
    scheme = "https" if "--https" in flags else "http"
    address, rows, urls = _address(shell), [], []
    for service in services:
        about, ports = service["metadata"], service["spec"].get("ports", [])
        own = [f"{scheme}://{address}:{port['nodePort']}" for port in ports if port.get("nodePort")]
        shown = [f"{port['name']}/{port['port']}" if port.get("name") else str(port["port"]) for port in ports]
        urls += own
        rows.append([about["namespace"], about["name"], shown[0] if own else "", own[0] if own else "No node port"])
        rows += [["", "", port, url] for port, url in zip(shown[1:], own[1:], strict=False)]
    if "--url" in flags and urls:
        shell.write("".join(f"{url}\n" for url in urls))
        return 0
    shell.write(framed(["NAMESPACE", "NAME", "TARGET PORT", "URL"], rows))
    if listed:
        return 0
    if not urls:
        shell.complain(f"😿  service {rows[0][0]}/{rows[0][1]} has no node port")
        return 1
    shell.write(f"🎉  Opening service {rows[0][0]}/{rows[0][1]} in default browser...\n")
    _wait(shell, lambda: _has_endpoints(shell, *rows[0][:2]))
    shell.sleep(2 * SECOND)  # without a readiness probe, a Pod is ready before its application listens
    shell.write(shell.ask(node_queries.OpenView(urls[0])))
    return 0


def _has_endpoints(shell: Context, namespace: str, name: str) -> bool:
    slices = _asked(shell, "get", "endpointslices", "-n", namespace, "-l", f"kubernetes.io/service-name={name}")
    endpoints = (endpoint for each in slices.get("items", ()) for endpoint in each.get("endpoints") or ())
    return any(each.get("conditions", {}).get("ready", True) for each in endpoints)


def _dashboard(shell: Context, argv: Argv, rest: Argv) -> int:
    shell.write(
        not_simulated(
            "k8slab: the Kubernetes Dashboard is not simulated, so the lab's board takes its place\n", "ignored"
        )
    )
    shell.write(shell.ask(node_queries.OpenView("")))
    return 0


def _wait(shell: Context, is_done: Callable[[], object]) -> None:
    """Wait until a condition holds, for at most `WAIT_SECONDS`."""
    for _ in range(WAIT_SECONDS):
        shell.sleep(SECOND)
        if is_done():
            return


def _change(shell: Context, manifest: str, is_wanted: bool) -> int:
    """Apply or delete a manifest, and print kubectl's errors if that fails."""
    node, address = next(iter(_nodes(shell)), ("", ""))
    text = manifest.replace("NODE", json.dumps(node)).replace("ADDRESS", address)
    verb = ["apply"] if is_wanted else ["delete", "--ignore-not-found", "--wait=false"]
    code, _, errors, *_ = shell.ask(queries.Kubectl([*verb, "-f", "-"], shell, text, 0))
    if code:
        shell.write(errors, 2)
    elif not is_wanted:
        # kubectl's own wait would print its progress in the terminal.
        remaining = queries.Kubectl(["get", "--ignore-not-found", "-o", "name", "-f", "-"], shell, text, 0)
        _wait(shell, lambda: not shell.ask(remaining)[1])
    return int(code)


def _addons(shell: Context, argv: Argv, rest: Argv) -> int:
    if rest[:1] == ["list"]:
        enabled = {name: not sign or _asked(shell, "get", *sign.split()) for name, (_, sign) in ADDONS.items()}
        rows = [[name, "minikube", "enabled ✅" if is_on else "disabled"] for name, is_on in enabled.items()]
        shell.write(framed(["ADDON NAME", "PROFILE", "STATUS"], rows))
        return 0
    if len(rest) != 2 or rest[0] not in ("enable", "disable"):
        shell.complain(
            not_simulated(
                "k8slab: use minikube addons list, enable NAME or disable NAME; other forms are not simulated"
            )
        )
        return 1
    name, is_wanted = rest[1], rest[0] == "enable"
    if name not in ADDONS:
        shell.complain(
            not_simulated(f"k8slab: the addon {name} is not simulated. The available addons are {', '.join(ADDONS)}")
        )
        return 1
    manifest = ADDONS[name][0]
    if not manifest and not is_wanted:
        shell.complain(not_simulated(f"k8slab: {name} is built into the lab, so disabling it is not simulated"))
        return 1
    if name == "dashboard":
        shell.complain(
            not_simulated(
                "k8slab: the Kubernetes Dashboard is not simulated. `minikube dashboard` opens the lab's board",
                "ignored",
            )
        )
        return 0
    if manifest and (code := _change(shell, manifest, is_wanted)):
        return code
    shell.write(f"🌟  The '{name}' addon is enabled\n" if is_wanted else f"🌑  The '{name}' addon is disabled\n")
    return 0


def _tunnel(shell: Context, argv: Argv, rest: Argv) -> int:
    """Start or stop the tunnel. It runs as a Pod, so that it continues between cells, in forks and in saved labs."""
    is_wanted = "--stop" not in argv
    if code := _change(shell, manifests.TUNNEL, is_wanted):
        return code
    for service in _asked(shell, "get", "services", "-A").get("items", []):
        _route(shell, service, is_wanted)
    if not is_wanted:
        return 0
    shell.write("✅  Tunnel successfully started\n")
    if not getattr(shell, "has_screen", False):
        shell.complain("k8slab: the tunnel keeps running in the background. To stop it, run `minikube tunnel --stop`")
        return 0
    shell.complain("k8slab: the tunnel runs until you press Ctrl+C. To continue, open another tab with +")
    with suppress(Interrupted):
        shell.block()
    return _tunnel(shell, ["--stop"], rest)


def _route(shell: Context, service: dict[str, Any], is_wanted: bool) -> None:
    """Give a pending LoadBalancer Service its cluster IP as its external IP, or remove that address."""
    about, own = service["metadata"], service["spec"].get("clusterIP")
    addresses = [each.get("ip") for each in service["status"].get("loadBalancer", {}).get("ingress", ())]
    if service["spec"].get("type") != "LoadBalancer" or addresses != ([] if is_wanted else [own]):
        return
    status = json.dumps({"status": {"loadBalancer": {"ingress": [{"ip": own}] if is_wanted else None}}})
    words = ["patch", "service", about["name"], "-n", about["namespace"], "--subresource=status", "--type=merge"]
    shell.ask(queries.Kubectl([*words, "-p", status], shell, "", 0))
    shell.write(f"{'🏃  Starting' if is_wanted else '✋  Stopped'} tunnel for service {about['name']}.\n")


def _image(shell: Context, argv: Argv, rest: Argv) -> int:
    if rest[:1] in (["ls"], ["list"]):
        shell.write("".join(f"{each['name']}\n" for each in shell.ask(node_queries.Images())))
        return 0
    if rest[:1] not in (["load"], ["add"]):
        raise DockerError(
            not_simulated(
                f"k8slab: `minikube image {''.join(rest[:1])}` is not simulated: use load or ls, or `docker build`"
            )
        )
    files = [word for word in rest[1:] if is_archive(shell, word)]
    load(shell, [word for word in rest[1:] if word not in files], files, "❌  The image '{}' was not found")
    return 0


def _docker_env(shell: Context, argv: Argv, rest: Argv) -> int:
    if "-u" in argv or "--unset" in argv:
        shell.write(f"unset {MINIKUBE};\n")
        return 0
    shell.write(f'export {MINIKUBE}="minikube"\n')
    shell.complain("k8slab: after `eval $(minikube docker-env)`, docker also puts each new image on every node")
    return 0


def _profile(shell: Context, argv: Argv, rest: Argv) -> int:
    if rest and rest[0] != "list":
        return _stop(shell, argv, rest)
    nodes = _nodes(shell)
    row = ["minikube", "docker", "containerd", nodes[0][1], "8443", GIT_VERSION, "OK", str(len(nodes)), "*", "*"]
    heads = ["PROFILE", "DRIVER", "RUNTIME", "IP", "PORT", "VERSION", "STATUS", "NODES", "ACTIVE PROFILE"]
    shell.write(framed([*heads, "ACTIVE KUBECONTEXT"], [row]) if rest[:1] == ["list"] else "minikube\n")
    return 0


def _node(shell: Context, argv: Argv, rest: Argv) -> int:
    if rest[:1] != ["list"]:
        shell.complain(
            not_simulated("k8slab: minikube cannot change a lab's nodes: they are chosen when the lab is created")
        )
        return 1
    shell.write("".join(f"{name}\t{address}\n" for name, address in _nodes(shell)))
    return 0


ACTIONS = {
    "start": _start, "stop": _stop, "delete": _stop, "pause": _stop, "unpause": _start, "service": _service,
    "addons": _addons, "tunnel": _tunnel, "image": _image, "cache": _image, "profile": _profile, "node": _node,
    "dashboard": _dashboard, "docker-env": _docker_env, "config": _stop, "update-context": _stop,
}  # fmt: skip
"""Handlers for the subcommands that do more than print a fixed text."""
