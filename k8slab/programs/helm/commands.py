"""The commands of `helm`, with their arguments and flags."""

from __future__ import annotations

import json
import re
from collections.abc import Callable
from functools import partial
from typing import NamedTuple

from k8slab.base import textfile
from k8slab.programs.helm import charts, dependencies, lint, output, repositories, semver, values
from k8slab.programs.helm.actions import Actions, all_values, check_name, context_without_cluster
from k8slab.programs.helm.engine import BUILD, glob
from k8slab.programs.helm.errors import HelmError, prefixed
from k8slab.programs.helm.objects import Objects
from k8slab.programs.helm.releases import Release, Releases
from k8slab.programs.helm.rendering import render, split
from k8slab.programs.kubectl import goyaml
from k8slab.programs.kubectl.invocation import Invocation
from k8slab.programs.kubectl.waiting import Steps


def _create(inv: Invocation) -> None:
    inv.print(f"Creating {inv.args[0]}")
    charts.create(inv, inv.args[0])


def _chart(inv: Invocation) -> charts.Chart:
    chart = charts.find(inv, inv.args[-1])
    if chart.metadata.get("type") == "library":
        raise HelmError("library charts are not installable")
    return chart


def _values(inv: Invocation) -> values.Values:
    found: values.Values = {}
    for path in inv.flags["values"]:
        if "://" in path:
            content = textfile.decode(repositories.download(inv, path), path)
        else:
            content = inv.stdin if path == "-" else charts.read(inv, path)
        found = values.merged(found, values.parse(content, f"failed to parse {path}"))
    for flag in ("set", "set-string"):
        for line in inv.flags[flag]:
            values.assign(found, line, as_strings=flag == "set-string")
    return found


def _template(inv: Invocation) -> None:
    name = inv.args[0] if len(inv.args) == 2 else "release-name"
    check_name(name)
    context, config = context_without_cluster(inv, name), _values(inv)
    context = context._replace(api_versions=(*context.api_versions, *inv.flags["api-versions"]))
    if version := inv.flags["kube-version"]:
        if not semver.is_compatible(">=0-0", version):
            raise HelmError(f"invalid kube version '{version}': could not parse \"{version}\" as version")
        context = context._replace(kube_version="v" + version.removeprefix("v"))
    chart = dependencies.resolve(_chart(inv), config)
    rendered = render(chart, config, context)
    crds = [{"path": path, "manifest": text} for path, text in chart.crds() if inv.flags["include-crds"]]
    hooks = [] if inv.flags["no-hooks"] else rendered.hooks
    text = (output.hooks(crds) + rendered.manifest).strip() + "\n" + output.hooks(hooks)
    inv.write("".join(_only(text, pattern) for pattern in inv.flags["show-only"]) or text)


def _only(manifest: str, pattern: str) -> str:
    sources = [(re.search(r"# Source: [^/]+/(.+)", each), each) for each in split(manifest)]
    try:
        chosen = [f"---\n{each}\n" for source, each in sources if source and glob(pattern).search(source[1])]
    except ValueError:
        chosen = []
    if not chosen:
        raise HelmError(f"could not find template {pattern} in chart")
    return "".join(chosen)


def _lint(inv: Invocation) -> None:
    paths, config, failed = inv.args or ["."], _values(inv), 0
    for path in paths:
        lines = lint.messages(inv, path, config)
        failed += any(line.startswith(("Error", "[ERROR]", *["[WARNING]"] * inv.flags["strict"])) for line in lines)
        inv.print("".join(f"{line}\n" for line in (f"==> Linting {path}", *lines)))
    summary = f"{len(paths)} chart(s) linted, {failed} chart(s) failed"
    if failed:
        raise HelmError(summary)
    inv.print(summary)


def _install(inv: Invocation) -> Steps[None]:
    with prefixed("INSTALLATION FAILED: "):
        release = yield from Actions(inv, inv.args[0]).install(_chart(inv), _values(inv))
    inv.write(output.status(release, inv.flags["output"]))


def _upgrade(inv: Invocation) -> Steps[None]:
    name, is_table = inv.args[0], inv.flags["output"] == "table"
    actions = Actions(inv, name)
    if inv.flags["install"] and not actions.releases.history(name):
        inv.write(f'Release "{name}" does not exist. Installing it now.\n' * is_table)
        release = yield from actions.install(_chart(inv), _values(inv))
    else:
        chart, config = _chart(inv), _values(inv)
        with prefixed("UPGRADE FAILED: "):
            release = yield from actions.upgrade(chart, config)
        inv.write(f'Release "{name}" has been upgraded. Happy Helming!\n' * is_table)
    inv.write(output.status(release, inv.flags["output"]))


def _rollback(inv: Invocation) -> Steps[None]:
    name, revision, *_ = (*inv.args, "0")
    if not re.fullmatch(r"[0-9]{1,18}", revision):
        raise HelmError(f'could not convert revision to a number: strconv.Atoi: parsing "{revision}": invalid syntax')
    yield from Actions(inv, name).rollback(int(revision))
    inv.print("Rollback was a success! Happy Helming!")


def _uninstall(inv: Invocation) -> Steps[None]:
    for name in inv.args:
        if kept := (yield from Actions(inv, name).uninstall()):
            lines = "".join(f"[{each.resource.kind}] {each.name}\n" for each in kept)
            inv.print(f"These resources were kept due to the resource policy:\n{lines}")
        inv.print(f'release "{name}" uninstalled')


def _releases(inv: Invocation) -> Releases:
    return Releases(inv.access, None if inv.all_namespaces else inv.namespace, inv.session.clock)


def _release(inv: Invocation) -> Release:
    history = _releases(inv).existing(inv.args[0])
    if found := [each for each in history if inv.flags["revision"] in (0, each["version"])]:
        return found[-1]
    raise HelmError("release: not found")


def _list(inv: Invocation) -> None:
    releases, form = _releases(inv), inv.flags["output"]
    newest = list({(each["name"], each["namespace"]): each for each in releases.history()}.values())
    if inv.flags["selector"]:
        matching = releases.history(selector=inv.flags["selector"])
        newest = [each for each in newest if each in matching]
    if states := tuple(filter(inv.flags.get, ("deployed", "failed", "pending"))):
        newest = [each for each in newest if each["info"]["status"].startswith(states)]
    names = [each["name"] for each in newest]
    if inv.flags["short"]:
        inv.write("".join(f"{name}\n" for name in names) if form == "table" else output.encoded(names, form))
    else:
        inv.write(output.listing(newest, form))


def _history(inv: Invocation) -> None:
    inv.write(output.history(_releases(inv).existing(inv.args[0]), inv.flags["output"]))


def _status(inv: Invocation) -> None:
    release = _release(inv)
    targets = Objects(inv.access, inv.args[0], inv.namespace).targets(
        release.get("manifest", ""), "from release manifest"
    )
    inv.write(output.status(release, inv.flags["output"], output.resources(inv.access, targets)))


def _get_values(inv: Invocation) -> None:
    found = all_values(_release(inv)) if inv.flags["all"] else _release(inv)["config"] or None
    if inv.flags["output"] == "table":
        inv.print("COMPUTED VALUES:" if inv.flags["all"] else "USER-SUPPLIED VALUES:")
    inv.write(output.encoded(json.loads(json.dumps(found, sort_keys=True)), inv.flags["output"]))


def _get(text_of: Callable[[Release], str], inv: Invocation) -> None:
    inv.write(text_of(_release(inv)))


def _notes(release: Release) -> str:
    return f"NOTES:\n{release['info']['notes']}\n" if release["info"].get("notes") else ""


def _show(part: str, inv: Invocation) -> None:
    chart = charts.find(inv, inv.args[0])
    others = sorted(chart.other_files().items()) if part in ("readme", "all") else []
    readme = next((text for name, text in others if name.lower() in ("readme.md", "readme.txt", "readme")), None)
    parts = {"chart": goyaml.dump(chart.metadata), "values": chart.files.get("values.yaml"), "readme": readme}
    inv.write("---\n".join(f"{text}\n" for name, text in parts.items() if text is not None and part in (name, "all")))
    if part in ("crds", "all"):
        inv.write("".join("---\n" * (not text.startswith("---")) + f"{text}\n" for _, text in chart.crds()))


def _repo_add(inv: Invocation) -> None:
    (name, url), added = inv.args, repositories.added(inv)
    if "/" in name:
        raise HelmError(f"repository name ({name}) contains '/', please specify a different name without '/'")
    is_same = added.get(name, "").rstrip("/") == url.rstrip("/")
    if name in added and not is_same and not inv.flags["force-update"]:
        raise HelmError(f"repository name ({name}) already exists, please specify a different name")
    # A known repository is read again, because that allows its downloads in a lab that was loaded from a file.
    try:
        charts.index_of(inv, url, updates=True)
    except HelmError as error:
        advice = f"k8slab: the bundled repository {charts.REPOSITORY_URL} needs no download."
        raise HelmError(f"{error}\n{advice}") from None
    if is_same and not inv.flags["force-update"]:
        inv.print(f'"{name}" already exists with the same configuration, skipping')
        return
    repositories.set_added(inv, added | {name: url if "?" in url else url.rstrip("/")})
    inv.print(f'"{name}" has been added to your repositories')


def _repo_list(inv: Invocation) -> None:
    rows = list(repositories.added(inv).items())
    if rows or inv.flags["output"] != "table":
        inv.write(output.records("name url", rows, inv.flags["output"]))
    else:
        inv.complain("no repositories to show")


def _repo_update(inv: Invocation) -> None:
    names, failed = repositories.added(inv), []
    if not names:
        raise HelmError("no repositories found. You must add one before updating")
    for name in inv.args:
        if name not in names:
            raise HelmError(f"no repositories found matching '{name}'.  Nothing will be updated")
    inv.print("Hang tight while we grab the latest from your chart repositories...")
    for name in inv.args or names:
        try:
            charts.index_of(inv, names[name], updates=True)
            inv.print(f'...Successfully got an update from the "{name}" chart repository')
        except HelmError as error:
            inv.print(f'...Unable to get an update from the "{name}" chart repository ({names[name]}):\n\t{error}')
            failed.append(names[name])
    if failed:
        raise HelmError(f"failed to update the following repositories: [{' '.join(failed)}]")
    inv.print("Update Complete. ⎈Happy Helming!⎈")


def _repo_remove(inv: Invocation) -> None:
    for name in inv.args:
        names = repositories.added(inv)
        if name not in names:
            raise HelmError(f'no repo named "{name}" found' if names else "no repositories configured")
        repositories.set_added(inv, {each: url for each, url in names.items() if each != name})
        inv.print(f'"{name}" has been removed from your repositories')


def _search_repo(inv: Invocation) -> None:
    added, form = repositories.added(inv), inv.flags["output"]
    if not added:
        raise HelmError("no repositories configured")
    rows = [
        (f"{repository}/{name}", entry["version"], entry["appVersion"], entry["description"])
        for repository, url in sorted(added.items())
        for name, versions in sorted(charts.index_of(inv, url).items())
        for entry in charts.matching(versions, charts.wanted(inv) or ">0.0.0")[: None if inv.flags["versions"] else 1]
    ]
    rows = [row for row in rows if " ".join(inv.args).lower() in f"{row[0]}\n{row[3]}".lower()]
    text = output.records(
        "name version app_version description", rows, form, "name chart_version app_version description"
    )
    inv.write(text if rows or form != "table" else "No results found\n")


def _version(inv: Invocation) -> None:
    fields = ", ".join(f'{name}:"{value}"' for name, value in BUILD.items())
    inv.print(
        f"{BUILD['Version']}+g{BUILD['GitCommit'][:7]}" if inv.flags["short"] else f"version.BuildInfo{{{fields}}}"
    )


class Command(NamedTuple):
    """A command. In `arguments`, brackets mark an optional one, and `...` any number. `flags` are keys of `FLAGS`."""

    run: Callable[[Invocation], Steps[None] | None]
    arguments: str
    summary: str
    flags: str = ""


_SOURCE = "version devel repo"
_VALUES = "values set set-string skip-schema-validation"
_WAIT = "wait timeout no-hooks dry-run"
_CHANGE = f"{_WAIT} wait-for-jobs force-conflicts"
_INSTALL = f"{_VALUES} {_SOURCE} {_CHANGE} create-namespace rollback-on-failure atomic labels skip-crds"
_REUSE = "reuse-values reset-values reset-then-reuse-values"
_SHOWN = {
    "values": "default values",
    "chart": "Chart.yaml",
    "readme": "README",
    "crds": "CustomResourceDefinitions",
    "all": "Chart.yaml, values, README and CRDs",
}
_STORED: dict[str, Callable[[Release], str]] = {
    "manifest": lambda release: f"{release.get('manifest', '')}\n",
    "notes": _notes,
    "hooks": lambda release: output.hooks(release.get("hooks")),
    "all": partial(output.status, shows_all=True),
}
COMMANDS = {
    "create": Command(_create, "NAME", "write a new chart into the directory NAME"),
    "lint": Command(_lint, "[PATH] [...]", "check a chart for mistakes", f"{_VALUES} strict"),
    "template": Command(
        _template,
        "[NAME] CHART",
        "print the manifest of a chart",
        f"{_INSTALL} show-only include-crds kube-version api-versions",
    ),
    "install": Command(_install, "NAME CHART", "install a chart as a release", f"{_INSTALL} output"),
    "upgrade": Command(
        _upgrade, "NAME CHART", "change a release's chart or values", f"install {_INSTALL} {_REUSE} output"
    ),
    "rollback": Command(_rollback, "NAME [REVISION]", "return to an earlier revision", _CHANGE),
    "uninstall": Command(_uninstall, "NAME [...]", "delete a release and its history", _WAIT),
    "list": Command(_list, "", "list releases", "all-namespaces all deployed failed pending selector short output"),
    "history": Command(_history, "NAME", "list the revisions of a release", "output"),
    "status": Command(_status, "NAME", "show a release and its objects", "revision output"),
    "get values": Command(_get_values, "NAME", "show the values that a release was given", "all revision output"),
    **{
        f"get {part}": Command(
            partial(_get, text_of), "NAME", f"show the {part.replace('all', 'details')} of a release", "revision"
        )
        for part, text_of in _STORED.items()
    },
    **{
        f"show {part}": Command(partial(_show, part), "CHART", f"show a chart's {text}", _SOURCE)
        for part, text in _SHOWN.items()
    },
    "pull": Command(
        lambda inv: charts.pull(inv, inv.args[0]),
        "CHART",
        "save a repository's chart",
        f"{_SOURCE} untar untardir destination",
    ),
    "repo add": Command(_repo_add, "NAME URL", f"add a repository, such as {charts.REPOSITORY_URL}", "force-update"),
    "repo list": Command(_repo_list, "", "list the added repositories", "output"),
    "repo update": Command(_repo_update, "[NAME] [...]", "refresh the lists of charts"),
    "repo remove": Command(_repo_remove, "NAME [...]", "remove a repository"),
    "search repo": Command(
        _search_repo, "[KEYWORD]", "list the charts of the added repositories", "version devel versions output"
    ),
    "version": Command(_version, "", "show the version of Helm", "short"),
}
