"""The flags of `helm`, with their help texts. `commands.py` says which command has which."""

from __future__ import annotations

from k8slab.programs.kubectl.flags import Flag, array, boolean, integer, period, several, text

_HELP = {
    several("values", "f"): "read values from a YAML file (repeatable; the last one wins)",
    array("set"): "set a value, as KEY=VALUE (repeatable; wins over files)",
    array("set-string"): "like --set, but the value is always a string",
    boolean("skip-schema-validation"): "ignore values.schema.json",
    text("version"): "use this version or version range of a repository's chart, not the newest",
    boolean("devel"): "without --version, also consider prereleases",
    text("repo"): "take the chart from the repository with this URL",
    boolean("install", "i"): "install the release if it does not exist",
    boolean("create-namespace"): "create the release's namespace when installing",
    text("wait", default="hookOnly", implied="watcher"): "wait until the objects are ready, or deleted",
    boolean("wait-for-jobs"): "with --wait, also wait until Jobs are complete",
    period("timeout", "5m"): "how long to wait for the objects or for a hook (default 5m)",
    boolean("rollback-on-failure"): "wait, and undo the change if it fails",
    boolean("atomic"): "the old name of --rollback-on-failure",
    text("dry-run", default="none", implied="client"): "change nothing; with =server, templates can use `lookup`",
    boolean("force-conflicts"): "overwrite fields that another client, such as kubectl, has changed",
    boolean("no-hooks"): "skip the chart's hooks",
    boolean("skip-crds"): "skip the chart's crds directory",
    several("labels", "l"): "label the release, as KEY=VALUE",
    boolean("reuse-values"): "start from the last revision's values, including its chart's defaults",
    boolean("reset-values"): "start from the chart's defaults",
    boolean("reset-then-reuse-values"): "start from the chart's defaults and the values that the release was given",
    array("show-only", "s"): "print only this template, such as templates/service.yaml",
    boolean("include-crds"): "also print the chart's crds directory",
    text("kube-version"): "the Kubernetes version in .Capabilities",
    several("api-versions", "a"): "further API versions in .Capabilities",
    boolean("strict"): "fail on warnings too",
    boolean("all-namespaces", "A"): "list the releases of all namespaces",
    boolean("all", "a"): "get values: include the chart's defaults; list: the default in Helm 4",
    **{boolean(status): f"list {status} releases" for status in ("deployed", "failed", "pending")},
    text("selector", "l"): "list only releases with these labels",
    boolean("short", "q"): "print only the names, or only the version",
    integer("revision"): "use this revision, not the newest",
    boolean("versions", "l"): "list all versions of each chart",
    boolean("untar"): "unpack the chart",
    text("untardir"): "with --untar, the directory to unpack into",
    text("destination", "d"): "the directory to write into",
    boolean("force-update"): "replace a repository of the same name",
    text("output", "o", "table"): "the format: table, json or yaml",
    text("namespace", "n"): "the namespace of the release",
    boolean("help", "h"): "show this help",
}
FLAGS: dict[str, Flag] = {flag.name: flag for flag in _HELP}
#: The values that some flags are limited to.
CHOICES = {
    "output": ("table", "json", "yaml"),
    "wait": ("watcher", "hookOnly", "legacy", "true", "false"),
    "dry-run": ("none", "client", "server", "true", "false"),
}
_TLS = "ca-file cert-file insecure-skip-tls-verify key-file pass-credentials password username"
_SOURCE = f"{_TLS} keyring plain-http verify"
_SET = "set-file set-json set-literal"
_CHANGE = "force force-replace server-side"
_RELEASE = f"""{_SOURCE} {_SET} {_CHANGE} dependency-update description disable-openapi-validation enable-dns
    hide-notes post-renderer post-renderer-args render-subchart-notes take-ownership"""
_INSTALL = f"{_RELEASE} g generate-name name-template replace"
#: The flags of Helm 4.2 that the lab lacks, by command or group of commands. Those of "" are global.
_UNSIMULATED = {
    "": """burst-limit color colour content-cache debug kube-apiserver kube-as-group kube-as-user kube-ca-file
        kube-context kube-insecure-skip-tls-verify kube-tls-server-name kube-token kubeconfig qps registry-config
        repository-cache repository-config add-dir-header alsologtostderr alsologtostderrthreshold log-backtrace-at
        legacy-stderr-threshold-behavior log-dir log-file log-file-max-size logtostderr one-output skip-headers
        skip-log-headers stderrthreshold v vmodule""",
    "create": "p starter",
    "lint": f"{_SET} kube-version quiet with-subcharts",
    "template": f"{_INSTALL} is-upgrade output-dir release-name skip-tests validate",
    "install": f"{_INSTALL} hide-secret",
    "upgrade": f"{_RELEASE} cleanup-on-fail hide-secret history-max",
    "rollback": f"{_CHANGE} cleanup-on-fail history-max",
    "uninstall": "cascade description ignore-not-found keep-history",
    "list": "d date f filter m max no-headers offset r reverse superseded time-format uninstalled uninstalling",
    "history": "max",
    "get all": "template",
    "show": _SOURCE,
    "show values": "jsonpath",
    "pull": f"{_SOURCE} prov",
    "repo add": f"{_TLS} allow-deprecated-repos password-stdin timeout",
    "repo list": "no-headers",
    "repo update": "timeout",
    "search repo": "fail-on-no-result max-col-width r regexp",
    "version": "template",
}


def is_unsimulated(spelling: str, command: str) -> bool:
    """Return whether real Helm's command, such as `repo add`, has a flag that the lab's lacks."""
    places = ("", command, command.partition(" ")[0])
    return any(spelling.lstrip("-") in _UNSIMULATED.get(place, "").split() for place in places)


def describe(flags: tuple[Flag, ...]) -> str:
    """Return the lines of `--help` for these flags."""
    return "".join(f"  {flag.label if flag.short else '    ' + flag.label:<31}{_HELP[flag]}\n" for flag in flags)
