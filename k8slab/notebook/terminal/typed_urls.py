"""Finds the URLs that a user typed as arguments of kubectl, helm, curl and wget."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Iterable, Sequence
from contextlib import suppress
from itertools import dropwhile, pairwise

from k8slab.notebook.terminal.host_network import TypedUrls
from k8slab.notebook.terminal.typed_paths import commands, parse_command
from k8slab.programs.kubectl.failure import CommandError
from k8slab.programs.kubectl.manifests import is_url

#: The words that may come before a program: wrappers, their options and durations, and variables.
_PREFIX = re.compile(r"|sudo|env|time|timeout|watch|command|nohup|minikube|microk8s|k3s|-.*|[\d.]+[smh]?|\w+=.*")
_WITHOUT_SCHEME = re.compile(r"\w[\w.-]*(:\d+)?([/?].*)?")
#: The options whose value can look like a URL, as in `curl -o get.sh`.
_WITH_VALUE = {
    "curl": re.compile(r"-[fsSLkv]*[obcdeuxADFHKT]|--(output|data|header|referer|proxy|cacert|upload-file)(-\w+)?"),
    "wget": re.compile(r"-q?[OoPiU]|--(output-\w+|post-\w+|header|directory-prefix)"),
}
_KUBECTL = ("kubectl", "k", "microk8s.kubectl")
_CHART_VERBS = ("install", "upgrade", "template", "show", "pull")


class TypedNames:
    """The variables and aliases that a user has spelled out in one terminal, or in the cells of one lab.

    The shell's own tables cannot be used, because a script such as a saved lab's `.bashrc` can change them.
    """

    def __init__(self) -> None:
        self.variables: dict[str, list[str]] = {}
        self.aliases: dict[str, str] = {}

    def urls_in(self, script: str) -> TypedUrls:
        """Return the downloads that a typed script asks for, and remember its variables and aliases.

        >>> TypedNames().urls_in("V=v1; curl -so get.sh https://a.example/$V https://a.example/$(id) $HOME").urls
        ('https://a.example/v1',)
        """
        assigned: dict[str, list[str]] = {}
        found = list(commands(script, self.variables, assigned))
        self.variables |= assigned
        for words in found:
            if words[:1] == ["alias"]:
                self.aliases.update(word.partition("=")[::2] for word in words[1:] if "=" in word)
        expanded = ([*self.aliases.get(words[0], words[0]).split(), *words[1:]] for words in found if words)
        return _merged(map(urls_in_command, expanded))


def _merged(parts: Iterable[TypedUrls]) -> TypedUrls:
    found = TypedUrls()
    for urls, charts, updates in parts:
        found = TypedUrls(found.urls + urls, found.charts + charts, found.updates or updates)
    return found


def urls_in_command(words: Sequence[str]) -> TypedUrls:
    """Return the downloads that one command asks for. A command for a container or another node asks for none."""
    program, *arguments = list(dropwhile(_PREFIX.fullmatch, words)) or [""]
    program = posixpath.basename(program)
    if program in _WITH_VALUE:
        arguments = [word for before, word in pairwise(["", *arguments]) if not _WITH_VALUE[program].fullmatch(before)]
        urls = (f"http://{word}" if _WITHOUT_SCHEME.fullmatch(word) else word for word in arguments)
        return TypedUrls(tuple(filter(is_url, (url.removeprefix("--url=") for url in urls))))
    with suppress(CommandError):
        if program == "helm":
            return _of_helm(arguments)
        if program in _KUBECTL and any("://" in word for word in arguments):
            parsed = parse_command(arguments[arguments[0] == "--" :], "kubectl")
            return TypedUrls(_urls(value for flag, value in parsed.typed if flag.name == "filename"))
    return TypedUrls()


def _of_helm(arguments: list[str]) -> TypedUrls:
    from k8slab.programs.helm.repositories import index_url

    parsed = parse_command(arguments, "helm")
    charts = parsed.args[-1:] if parsed.path.removeprefix("helm ").startswith(_CHART_VERBS) else []
    repositories = parsed.args[1:] if parsed.path == "helm repo add" else [parsed.flags.get("repo") or ""]
    files = [value for flag, value in parsed.typed if flag.name == "values"]
    urls = _urls([*files, *charts, *map(index_url, repositories)])
    return TypedUrls(urls, tuple(map(posixpath.basename, charts)), parsed.path == "helm repo update")


def _urls(values: Iterable[str]) -> tuple[str, ...]:
    return tuple(dict.fromkeys(part for value in values for part in (value, *value.split(",")) if is_url(part)))
