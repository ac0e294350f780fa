"""`crictl ps`, `pods`, `images`, `stats` and `logs`."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterable
from typing import TYPE_CHECKING, Any

from k8slab.base.patterns import compiled
from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.timestamps import rfc3339, rfc3339_nano
from k8slab.programs.plugins.nodetools.systemd.journalctl import moment_of
from k8slab.programs.runtime import node_queries
from k8slab.programs.runtime.tabwriter import table

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

Argv = list[str]
Options = dict[str, str]
SHORT = 13


def since(span: int) -> str:
    """Format a duration in microseconds as an age, such as "3 seconds ago".

    >>> since(75 * SECOND), since(3 * SECOND), since(3 * 3600 * SECOND)
    ('About a minute ago', '3 seconds ago', '3 hours ago')
    """
    seconds = span // SECOND
    if seconds < 1:
        return "Less than a second ago"
    if seconds < 60:
        return f"{seconds} second{'' if seconds == 1 else 's'} ago"
    if seconds < 120:
        return "About a minute ago"
    if seconds < 3600:
        return f"{seconds // 60} minutes ago"
    if seconds < 7200:
        return "About an hour ago"
    units = (("years", 8760), ("months", 720), ("weeks", 168), ("days", 24), ("hours", 1))
    return next(f"{seconds // 3600 // hours} {unit} ago" for unit, hours in units if seconds >= 7200 * hours)


def fatal(shell: Context, text: str) -> int:
    """Print a fatal error in crictl's format, and return the exit code."""
    shell.complain(f'time="{rfc3339(shell.wall + shell.now)}" level=fatal msg="{text}"')
    return 1


# -- lists ------------------------------------------------------------------------------------------------------------


def chosen(shell: Context, options: Options) -> list[dict[str, Any]]:
    """Return the containers that the options select."""
    found = shell.ask(node_queries.Containers())
    state = (options.get("--state") or options.get("-s") or "").lower()
    if state:
        found = [each for each in found if state == ("running" if each["running"] else "exited")]
    elif not {"-a", "--all", "--last", "--latest", "-l", "-n"} & options.keys():
        found = [each for each in found if each["running"]]
    image, pod = options.get("--image", ""), options.get("--pod") or options.get("-p") or ""
    found = [each for each in found if image in each["reference"] or each["image"].startswith(image)]
    return _filtered([each for each in found if each["pod_id"].startswith(pod)], options, _labels)


def _filtered(found: list[dict[str, Any]], options: Options, labels: Callable[[Any], Options]) -> list[dict[str, Any]]:
    """Apply the filter options that containers and Pods share."""
    for name in ("name", "namespace"):
        found = [each for each in found if compiled(options.get(f"--{name}", "")).search(each[name])]
    wanted = dict(pair.partition("=")[::2] for pair in options.get("--label", "").split(",") if pair)
    found = [each for each in found if each["id"].startswith(options.get("--id", ""))]
    found = [each for each in found if wanted.items() <= labels(each).items()]
    last = options.get("--last") or options.get("-n") or ("1" if "-l" in options or "--latest" in options else "")
    return found[: int(last)] if last.isdigit() else found


def _verbose(shell: Context, options: Options, records: Iterable[dict[str, Any]]) -> bool:
    """Print a paragraph for each record if `-v` is given, and return whether it was."""
    if not {"-v", "--verbose"} & options.keys():
        return False
    for record in records:
        for name, value in record.items():
            inner = isinstance(value, dict) and "".join(f"\n\t{key} -> {value[key]}" for key in sorted(value))
            shell.write(f"{name}: {value}\n" if inner is False else f"{name}:{inner}\n")
        shell.write("\n")
    return True


def as_json(shell: Context, options: Options, key: str, items: list[dict[str, Any]]) -> bool:
    """Print a list as JSON or YAML if `-o` asks for it, and return whether it did."""
    form = options.get("-o") or options.get("--output") or ""
    if form == "json":
        shell.write(json.dumps({key: items}, indent=2) + "\n")
    elif form == "yaml":
        import yaml

        shell.write(yaml.safe_dump({key: items}, sort_keys=False))
    return form in ("json", "yaml")


def container_list(shell: Context, words: Argv, options: Options) -> int:
    """Run `crictl ps`."""
    found = chosen(shell, options)
    if as_json(shell, options, "containers", list(map(summary, found))):
        return 0
    if {"-q", "--quiet"} & options.keys():
        shell.write("".join(each["id"] + "\n" for each in found))
        return 0
    now, whole = shell.wall + shell.now, "--no-trunc" in options
    if _verbose(shell, options, (_paragraph(each, now) for each in found)):
        return 0
    rows = [
        [
            each["id"] if whole else each["id"][:SHORT], each["image"] if whole else each["image"][:SHORT],
            since(now - each["created"]), "Running" if each["running"] else "Exited", each["name"],
            str(each["attempt"]), each["pod_id"][:SHORT], each["pod"], each["namespace"],
        ]
        for each in found
    ]  # fmt: skip
    heads = ["CONTAINER", "IMAGE", "CREATED", "STATE", "NAME", "ATTEMPT", "POD ID", "POD", "NAMESPACE"]
    shell.write(table(heads, rows))
    return 0


def _paragraph(each: dict[str, Any], now: int) -> dict[str, Any]:
    return {
        "ID": each["id"], "PodID": each["pod_id"], "Namespace": each["namespace"], "Name": each["name"],
        "Attempt": each["attempt"], "State": "Running" if each["running"] else "Exited",
        "Image": f"sha256:{each['image']}", "Created": since(now - each["created"]), "Labels": _labels(each),
        "Annotations": summary(each)["annotations"],
    }  # fmt: skip


def _pod_labels(each: dict[str, Any]) -> dict[str, str]:
    return {**each["labels"], **{f"io.kubernetes.pod.{name}": each[name] for name in ("name", "namespace", "uid")}}


def _labels(each: dict[str, Any]) -> dict[str, str]:
    return {
        "io.kubernetes.container.name": each["name"], "io.kubernetes.pod.name": each["pod"],
        "io.kubernetes.pod.namespace": each["namespace"], "io.kubernetes.pod.uid": each["uid"],
    }  # fmt: skip


def summary(each: dict[str, Any]) -> dict[str, Any]:
    """Return a container in the format of the CRI API."""
    return {
        "id": each["id"], "podSandboxId": each["pod_id"],
        "metadata": {"name": each["name"], "attempt": each["attempt"]}, "image": {"image": f"sha256:{each['image']}"},
        "imageRef": f"sha256:{each['image']}",
        "state": "CONTAINER_RUNNING" if each["running"] else "CONTAINER_EXITED",
        "createdAt": str(each["created"] * 1000),
        "labels": _labels(each), "annotations": {"io.kubernetes.container.restartCount": str(each["attempt"])},
    }  # fmt: skip


def pod_list(shell: Context, words: Argv, options: Options) -> int:
    """Run `crictl pods`."""
    now = shell.wall + shell.now
    state = (options.get("--state") or options.get("-s") or "").lower()
    found = [each for each in shell.ask(node_queries.Sandboxes()) if not state or each["ready"] == (state == "ready")]
    found = _filtered(sorted(found, key=lambda each: -each["created"]), options, _pod_labels)
    if as_json(shell, options, "items", [pod_data(each) for each in found]):
        return 0
    if {"-q", "--quiet"} & options.keys():
        shell.write("".join(each["id"] + "\n" for each in found))
        return 0
    paragraphs = (
        {"ID": each["id"], "Name": each["name"], "UID": each["uid"], "Namespace": each["namespace"],
         "Status": "Ready" if each["ready"] else "NotReady", "Labels": _pod_labels(each),
         "Annotations": each["annotations"], "Runtime": "(default)"}
        for each in found
    )  # fmt: skip
    if _verbose(shell, options, paragraphs):
        return 0
    rows = [
        [each["id"][:SHORT], since(now - each["created"]), "Ready" if each["ready"] else "NotReady", each["name"],
        each["namespace"], str(each["attempt"]), "(default)"]
        for each in found
    ]  # fmt: skip
    shell.write(table(["POD ID", "CREATED", "STATE", "NAME", "NAMESPACE", "ATTEMPT", "RUNTIME"], rows))
    return 0


def pod_data(each: dict[str, Any]) -> dict[str, Any]:
    """Return a Pod sandbox in the format of `-o json`."""
    metadata = {"attempt": each["attempt"], "name": each["name"], "namespace": each["namespace"], "uid": each["uid"]}
    state = "SANDBOX_READY" if each["ready"] else "SANDBOX_NOTREADY"
    about = {"labels": _pod_labels(each), "annotations": each["annotations"]}
    return {"createdAt": str(each["created"] * 1000), "id": each["id"], "metadata": metadata, "state": state, **about}


def image_list(shell: Context, words: Argv, options: Options) -> int:
    """Run `crictl images`."""
    every = [each for each in shell.ask(node_queries.Images()) if not words or words[0] in each["name"]]
    if as_json(shell, options, "images", [image_data(each) for each in every]):
        return 0
    if {"-q", "--quiet"} & options.keys():
        shell.write("".join(f"sha256:{each['id']}\n" for each in every))
        return 0
    paragraphs = (
        {"ID": f"sha256:{each['id']}", "RepoTags": each["name"], "RepoDigests": each["digest"], "Size": each["size"]}
        for each in every
    )
    if _verbose(shell, options, paragraphs):
        return 0
    rows, digests = [], "--digests" in options
    for each in every:
        name, _, tag = each["name"].partition("@")[0].rpartition(":")
        identity = f"sha256:{each['id']}" if "--no-trunc" in options else each["id"][:SHORT]
        rows.append([name, tag, *[identity] * digests, identity, human_size(each["size"], 3)])
    shell.write(table(["IMAGE", "TAG", *["DIGEST"] * digests, "IMAGE ID", "SIZE"], rows))
    return 0


def image_data(each: dict[str, Any]) -> dict[str, Any]:
    """Return an image in the format of the CRI API."""
    names = {"repoTags": [each["name"]], "repoDigests": [each["digest"]]}
    return {"id": f"sha256:{each['id']}", **names, "size": str(each["size"]), "pinned": each["pinned"]}


def stats(shell: Context, words: Argv, options: Options) -> int:
    """Run `crictl stats`."""
    loads = {each["id"]: each for each in shell.ask(node_queries.ContainerLoads())}
    found = [each for each in chosen(shell, options) if not words or each["id"].startswith(words[0])]
    if as_json(shell, options, "stats", [_use(each, loads[each["id"]]) for each in found if each["id"] in loads]):
        return 0
    rows = []
    for each in found:
        load = loads.get(each["id"], {"cpu": 0, "memory": 0})
        cpu, memory = f"{load['cpu'] / 10:.2f}", human_size(load["memory"])
        rows.append([each["id"][:SHORT], each["name"], cpu, memory, "12.29kB", "8", "0B"])
    shell.write(table(["CONTAINER", "NAME", "CPU %", "MEM", "DISK", "INODES", "SWAP"], rows))
    return 0


def _use(each: dict[str, Any], load: dict[str, Any]) -> dict[str, Any]:
    state = summary(each)
    return {
        "attributes": {name: state[name] for name in ("id", "metadata", "labels", "annotations")},
        "cpu": {"usageNanoCores": {"value": str(load["cpu"] * 10**6)}},
        "memory": {"workingSetBytes": {"value": str(load["memory"])}},
    }


def pod_stats(shell: Context, words: Argv, options: Options) -> int:
    """Run `crictl statsp`."""
    totals: dict[str, list[int]] = {}
    for each in shell.ask(node_queries.ContainerLoads()):
        total = totals.setdefault(each["pod_id"], [0, 0])
        total[0], total[1] = total[0] + each["cpu"], total[1] + each["memory"]
    rows = [
        [each["name"], each["id"][:SHORT], f"{totals[each['id']][0] / 10:.2f}", human_size(totals[each["id"]][1])]
        for each in shell.ask(node_queries.Sandboxes())
        if each["id"] in totals
    ]
    shell.write(table(["POD", "POD ID", "CPU %", "MEM"], rows))
    return 0


def human_size(amount: float, digits: int = 4) -> str:
    """Format a number of bytes in decimal units, as Docker and crictl do."""
    for unit in ("B", "kB", "MB"):
        if amount < 1000:
            return f"{amount:.{digits}g}{unit}"
        amount /= 1000
    return f"{amount:.{digits}g}GB"


# -- single containers and images -------------------------------------------------------------------------------------


def complain(shell: Context, text: str) -> None:
    """Print an error line in crictl's log format."""
    now = rfc3339(shell.wall + shell.now)
    shell.complain(f"E{now[5:7]}{now[8:10]} {now[11:19]}.000000    2211 log.go:32] {text}")


def found_container(shell: Context, words: Argv, asked: str = "ContainerStatus") -> dict[str, Any] | None:
    """Return the container whose ID starts with the first argument, or print an error and return None."""
    wanted = words[0] if words else ""
    found = [each for each in shell.ask(node_queries.Containers()) if wanted and each["id"].startswith(wanted)]
    if not wanted:
        fatal(shell, "ID cannot be empty")
    elif not found:
        why = f'an error occurred when try to find container \\"{wanted}\\": not found'
        text = f"rpc error: code = NotFound desc = {why}"
        complain(shell, f'"{asked} failed" err="{text}"')
    return found[0] if found else None


def logs(shell: Context, words: Argv, options: Options) -> int:
    """Run `crictl logs`. The container's stderr goes to stderr, so a pipe does not receive it."""
    found = found_container(shell, words)
    if found is None:
        return 1
    if {"-p", "--previous"} & options.keys():
        wanted = (found["uid"], found["name"], found["attempt"] - 1)
        every = shell.ask(node_queries.Containers())
        earlier = [each for each in every if (each["uid"], each["name"], each["attempt"]) == wanted]
        if not earlier:
            return fatal(shell, f"previous terminated container {found['name']} not found")
        found = earlier[0]
    first = moment_of(options["--since"], shell.wall + shell.now) if "--since" in options else 0
    if first is None:
        return fatal(shell, f'failed to parse value as time or duration: \\"{options["--since"]}\\"')
    lines = [each for each in shell.ask(node_queries.ContainerLog(found["id"])) if each[0] >= first]
    tail = options.get("--tail") or options.get("-n") or ""
    lines = lines[max(0, len(lines) - int(tail)) :] if tail.isdigit() else lines
    stamped = "--timestamps" in options or "-t" in options
    wanted_stream = options.get("--stream") or options.get("-s") or ""
    for at, line, stream in lines:
        if wanted_stream in ("", stream):
            shell.write(f"{rfc3339_nano(at)} " * stamped + f"{line}\n", 2 if stream == "stderr" else 1)
    return 0


def known_image(shell: Context, wanted: str) -> dict[str, Any] | None:
    """Return the image with this name or ID prefix, or None."""
    plain = wanted.removeprefix("sha256:")
    full = wanted if ":" in wanted.rpartition("/")[2] else f"{wanted}:latest"
    for each in shell.ask(node_queries.Images()):
        if plain and (each["id"].startswith(plain) or each["name"] == full or each["name"].endswith("/" + full)):
            return dict(each)
    return None
