"""The rule for an env file that `--from-file` has stored under one key, where `--from-env-file` was meant.

No finding quotes the file, because it may be in a Secret.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import replace
from shlex import join
from typing import Any, NamedTuple

from k8slab.base.i18n import _
from k8slab.explain.analysis.commands import describe, fix, kubectl
from k8slab.explain.analysis.fields import field
from k8slab.explain.analysis.findings import Finding, Fix, problem
from k8slab.explain.analysis.graph import Key
from k8slab.explain.analysis.settings import data_of
from k8slab.explain.analysis.template import Template

_LESSON = "configuration-and-storage"
_ASSIGNMENT = re.compile(r"\s*([A-Za-z_][\w.-]*)=")


class EnvFile(NamedTuple):
    """A key of a ConfigMap or Secret whose value has only ``NAME=VALUE`` lines, with the names in those lines."""

    source: Any
    key: str
    names: tuple[str, ...]

    @property
    def cause(self) -> str:
        """The clause that says how the file is stored."""
        text = _("the {kind} `{name}` has a whole file of `NAME=VALUE` lines under the one key `{key}`")
        return text.format(kind=self.source.kind, name=self.source.metadata.name, key=self.key)

    def finding(self, *parts: object) -> Finding:
        """Return the finding that blames this key."""
        detail = _("`--from-file` stores a file under one key. `--from-env-file` creates a key for each line.")
        # The description of a ConfigMap prints its values, and an env file often has passwords.
        evidence = describe(self.source, self.key) if self.source.kind == "Secret" else None
        return problem(self.source, f"data.{self.key}", self.cause, _LESSON, detail, *parts, evidence)

    def fix(self, *further: str) -> Fix:
        """Return the fix that adds a key for each line. The values pass through pipes, so that no command has them."""
        _kind, namespace, name = key = Key(self.source.kind, self.source.metadata.namespace, self.source.metadata.name)
        is_secret = self.source.kind == "Secret"
        read = kubectl("get", key, "-o", "jsonpath={.data." + self.key.replace(".", r"\.") + "}")
        kind = ("secret", "generic") if is_secret else ("configmap",)
        create = join(["kubectl", "create", *kind, name, "-n", namespace, "--dry-run=client", "-o", "json"])
        keys = f"{create} --from-env-file <({read}{' | base64 -d' if is_secret else ''})"
        text = _("Load the file with `--from-env-file` instead of `--from-file`.")
        return fix(text, f"{kubectl('patch', key)} --patch-file <({keys})", further)


def env_files(source: Any) -> Iterator[EnvFile]:
    """Yield the env files among the values of a ConfigMap or Secret."""
    data = data_of(source)
    for key, text in data.items():
        lines = [line for line in text.splitlines() if line.strip() and not line.lstrip().startswith("#")]
        assignments = [_ASSIGNMENT.match(line) for line in lines]
        # One line under a variable's name is an ordinary value, such as a password that ends with `=`.
        is_file = len(lines) > 1 or "." in key or "env" in key
        names = tuple(one[1] for one in assignments if one and one[1] not in data)
        if is_file and names and all(assignments):
            yield EnvFile(source, key, names)


def of_container(template: Template, container: Any) -> Iterator[EnvFile]:
    """Yield the env files whose lines a container expects as variables, but does not get."""
    graph = template.view.graph
    for kind, prefix in (("ConfigMap", "configMap"), ("Secret", "secret")):
        for entry in container.envFrom or ():
            source = graph.get(kind, template.namespace, field(entry, f"{prefix}Ref.name", ""))
            # A key in capitals is meant as a variable, and a program may parse the lines in its value.
            yield from (one for one in env_files(source) if not re.fullmatch(r"[A-Z\d_]+", one.key))
        for entry in container.env or ():
            if selector := field(entry, f"valueFrom.{prefix}KeyRef"):
                source = graph.get(kind, template.namespace, selector.name)
                yield from (one for one in env_files(source) if selector.key in one.names)


def behind(template: Template, container: Any, finding: Finding) -> Finding:
    """Return a finding about a variable that is not set with its cause, if the variable is a line of an env file."""
    if not finding.field.endswith(".env"):
        return finding
    prefixes = {"", *(one.prefix for one in container.envFrom or () if one.prefix)}
    for file in of_container(template, container):
        if any(f"`{prefix}{name}`" in finding.chain[-1] for name in file.names for prefix in prefixes):
            own = file.finding(*finding.evidence, file.fix(*template.restart()))
            return replace(own, chain=(*finding.chain, *own.chain))
    return finding
