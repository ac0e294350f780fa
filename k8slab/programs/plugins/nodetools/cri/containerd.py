"""containerd's tools: `containerd`, `ctr`, `nerdctl`, `runc`.

The kubelet's containers are in the namespace `k8s.io`.
"""

from __future__ import annotations

import json
from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.machine.containerd_config import CONFIGURATION, USUAL
from k8slab.programs.plugins.nodetools.cri import crictl, list_commands
from k8slab.programs.runtime import node_queries, pflag
from k8slab.programs.runtime.tabwriter import table

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, TerminalContext

Argv = list[str]
RELEASE = "2.1.5"
"""The containerd version, which nodes also report in their status."""
RUNC = "1.3.3"
KUBERNETES = "k8s.io"
SPACES = "/var/lib/containerd/namespaces"
"""A directory with a file for each other containerd namespace that has images, with one JSON line per image."""
ALONE = "k8slab: containers can run only in Pods here: use kubectl run NAME --image={}"


def containerd(shell: Context, argv: Argv) -> int:
    """Run `containerd --version` or `containerd config default|dump`."""
    words = [word for word in argv[1:] if not word.startswith("-")]
    if words[:1] == ["config"]:
        own = shell.files.get(CONFIGURATION, "") if words[1:2] == ["dump"] else ""
        shell.write(own or USUAL)
        return 0
    shell.write(f"containerd github.com/containerd/containerd/v2 {RELEASE}\n")
    return 0


def runc(shell: Context, argv: Argv) -> int:
    """Run `runc --version` or `runc list`."""
    words = [word for word in argv[1:] if not word.startswith("-")]
    if words[:1] == ["list"]:
        shell.write(table(["ID", "PID", "STATUS", "BUNDLE", "CREATED", "OWNER"], []))
        return 0
    shell.write(f"runc version {RUNC}\nspec: 1.2.1\ngo: go1.24.9\nlibseccomp: 2.5.4\n")
    return 0


def ctr(shell: Context, argv: Argv) -> int:
    """Run `ctr version|containers|tasks|images|namespaces`, with -n."""
    space, quiet, words = _read(argv)
    if not words or words[0] == "help":
        shell.write("NAME:\n   ctr - unsupported debug and administrative client for containerd\n\nUSAGE:\n")
        shell.write("   ctr [global options] command [command options] [arguments...]\n")
        return 0
    kind, action = words[0], words[1] if words[1:] else "ls"
    if kind == "version":
        about = f"  Version:  {RELEASE}\n  Revision: 1c4457e00facac03ce1d75f7b6777a7a851e5c41\n"
        shell.write(f"Client:\n{about}  Go version: go1.24.9\n\nServer:\n{about}")
        return 0
    if kind in ("namespaces", "namespace", "ns"):
        others = [name for name in shell.files.names(SPACES) if name != KUBERNETES]
        shell.write(_aligned(["NAME", "LABELS"], [[name, ""] for name in sorted([KUBERNETES, *others])], 1))
        return 0
    if kind in ("images", "image", "i"):
        return _images(shell, action, words[2:], space, quiet)
    if kind == "run" or action not in ("ls", "list"):
        given = words[1:] if kind == "run" else words[2:]
        if kind == "run" and given and all(each["name"] != given[0] for each in _stored_in(shell, space)):
            shell.complain(f'ctr: image "{given[0]}": not found')
            return 1
        shell.complain(not_simulated(ALONE.format(given[0] if given else "IMAGE")))
        return 1
    if kind not in ("containers", "container", "c", "tasks", "task", "t"):
        shell.complain(f'No help topic for "{kind}"')
        return 3
    found = shell.ask(node_queries.Containers()) if space == KUBERNETES else []
    if quiet:
        shell.write("".join(each["id"] + "\n" for each in found))
    elif kind[0] == "c":
        rows = [[each["id"], each["reference"], "io.containerd.runc.v2"] for each in found]
        shell.write(_aligned(["CONTAINER", "IMAGE", "RUNTIME"], rows))
    else:
        rows = [[each["id"], str(each["pid"]), "RUNNING" if each["running"] else "STOPPED"] for each in found]
        shell.write(_aligned(["TASK", "PID", "STATUS"], rows))
    return 0


def _stored_in(shell: Context, space: str) -> list[dict[str, Any]]:
    """Return the images in a containerd namespace. The kubelet sees only those in `k8s.io`."""
    if space == KUBERNETES:
        return list(shell.ask(node_queries.Images()))
    return [json.loads(line) for line in shell.files.get(f"{SPACES}/{space}", "").splitlines()]


def _keep(shell: Context, space: str, images: list[dict[str, Any]]) -> None:
    """Store the image list of a containerd namespace other than the kubelet's."""
    lines = sorted(json.dumps(each) for each in images)
    shell.store(f"{SPACES}/{space}", "".join(f"{line}\n" for line in lines) or None)


def _images(shell: Context, action: str, names: Argv, space: str, quiet: bool) -> int:
    if action == "pull" and names:
        before = list_commands.known_image(shell, names[0])
        refused = shell.ask(node_queries.PullImage(names[0]))
        if refused:
            shell.complain(f"ctr: {refused}")
            return 1
        shell.sleep(2 * SECOND)
        found = list_commands.known_image(shell, names[0])
        digest = found["id"] if found is not None else ""
        if space != KUBERNETES and found is not None:
            others = [each for each in _stored_in(shell, space) if each["name"] != names[0]]
            _keep(shell, space, [*others, {**found, "name": names[0]}])
            if before is None:
                shell.ask(node_queries.RuntimeAction("rmi", found["name"], False))
        shell.write(f"{names[0]}: resolved\nmanifest-sha256:{digest}: done\nelapsed: 2.0 s\n")
        return 0
    if action in ("rm", "remove", "delete"):
        there = _stored_in(shell, space)
        for name in names:
            if all(each["name"] != name for each in there):
                shell.complain(f'ctr: image "{name}": not found')
                return 1
            if space == KUBERNETES:
                shell.ask(node_queries.RuntimeAction("rmi", name, False))
            there = [each for each in there if each["name"] != name]
            shell.write(name + "\n")
        if space != KUBERNETES:
            _keep(shell, space, there)
        return 0
    if action not in ("ls", "list", "check"):
        shell.complain(not_simulated(f"k8slab: `ctr images {action}` is not simulated"))
        return 1
    stored = _stored_in(shell, space)
    if quiet:
        shell.write("".join(each["name"] + "\n" for each in stored))
        return 0
    kind = "application/vnd.oci.image.index.v1+json"
    rows = [
        [each["name"], kind, f"sha256:{each['id']}", f"{each['size'] / 2**20:.1f} MiB", "linux/amd64", "-"]
        for each in stored
    ]
    shell.write(_aligned(["REF", "TYPE", "DIGEST", "SIZE", "PLATFORMS", "LABELS"], rows, 1))
    return 0


def nerdctl(shell: TerminalContext, argv: Argv) -> int:
    """Run `nerdctl -n k8s.io ps|images|...`, the Docker-compatible CLI for containerd."""
    space, quiet, words = _read(argv)
    if not words or words[0] == "version" or "--version" in argv:
        shell.write("nerdctl version 2.2.0\n")
        return 0
    action = words[0]
    if action in ("build", "push", "login", "tag", "save", "load"):
        shell.complain(not_simulated(f"k8slab: `nerdctl {action}` is not simulated: use `docker {action}`"))
        return 1
    if action in ("run", "compose"):
        shell.complain(not_simulated(ALONE.format("IMAGE")))
        return 1
    if action not in ("ps", "images"):
        same = {"rmi": "rmi", "exec": "exec", "logs": "logs", "inspect": "inspect", "pull": "pull", "stop": "stop"}
        if action not in same:
            shell.complain(f'unknown subcommand "{action}" for "nerdctl"')
            return 1
        return crictl.crictl(shell, ["crictl", *argv[argv.index(action) :]])
    found = (
        shell.ask(node_queries.Containers() if action == "ps" else node_queries.Images()) if space == KUBERNETES else []
    )
    if action == "ps" and not {"-a", "--all"} & set(argv):
        found = [each for each in found if each["running"]]
    if quiet:
        shell.write("".join(each["id"][:12] + "\n" for each in found))
    else:
        shell.write(_LISTED[action](shell, found))
    return 0


def _running(shell: Context, found: list[dict[str, Any]]) -> str:
    now = shell.wall + shell.now
    rows = []
    for each in found:
        line = each["line"] if len(each["line"]) <= 20 else each["line"][:19] + "…"
        state = "Up" if each["running"] else f"Exited ({each['exit_code']})"
        name = f"k8s://{each['namespace']}/{each['pod']}/{each['name']}"
        rows.append(
            [
                each["id"][:12],
                each["reference"],
                f'"{line}"',
                list_commands.since(now - each["created"]),
                state,
                "",
                name,
            ]
        )
    return _aligned(["CONTAINER ID", "IMAGE", "COMMAND", "CREATED", "STATUS", "PORTS", "NAMES"], rows)


def _stored(shell: Context, found: list[dict[str, Any]]) -> str:
    rows = []
    for each in found:
        name, _, tag = each["name"].removeprefix("docker.io/library/").rpartition(":")
        size = f"{each['size'] / 1e6:.1f}MB"
        rows.append([name, tag, each["id"][:12], "2 minutes ago", "linux/amd64", size, size])
    return _aligned(["REPOSITORY", "TAG", "IMAGE ID", "CREATED", "PLATFORM", "SIZE", "BLOB SIZE"], rows)


_LISTED: dict[str, Callable[[Context, list[dict[str, Any]]], str]] = {"ps": _running, "images": _stored}


def _read(argv: Argv) -> tuple[str, bool, Argv]:
    """Parse the command line into the namespace, the quiet flag and the remaining arguments."""
    flags, words = pflag.split(argv[1:], ("-n", "--namespace"))
    return flags.get("-n", flags.get("--namespace", "default")), "-q" in flags or "--quiet" in flags, words


def _aligned(heads: list[str], rows: list[list[str]], gap: int = 4) -> str:
    """Format a table as Go's tabwriter does, including padding after the last column."""
    widths = [gap + max(len(row[at]) for row in [heads, *rows]) for at in range(len(heads))]
    lines = ["".join(f"{cell:<{width}}" for cell, width in zip(row, widths, strict=True)) for row in [heads, *rows]]
    return "".join(line + "\n" for line in lines)
