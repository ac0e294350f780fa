"""Suggests the name that was meant when a kubectl command names something that does not exist."""

from __future__ import annotations

import posixpath
import re
from typing import Any

from k8slab.base.i18n import _
from k8slab.base.sim.seed import ALPHANUMS
from k8slab.explain.hints.fields import Fields, nearest
from k8slab.programs.kubectl.completion import complete

_TYPE = re.compile(r"doesn't have a resource type \"(?P<name>[^\"]+)\"")
_FLAG = re.compile(r"unknown flag: (?P<name>--[\w-]+)")
_OBJECT = re.compile(r"\b(?P<type>[a-z][\w.]*) \"(?P<name>[^\"]+)\" not found")
_FILE = re.compile(r"the path \"(?P<name>[^\"]+)\" does not exist")
_FIELD = re.compile(r"field \"(?P<name>[^\"]+)\" does not exist")
_NAMESPACE = re.compile(r"(?:^|\s)(?:-n|--namespace)[ =]*(?P<name>[\w-]+)")
#: The template hash or start time, and the random suffix, that controllers append to the names of Pods.
_GENERATED = re.compile(rf"(?:(?:-[{ALPHANUMS}]{{6,10}}|-\d{{8}})?-|^)[{ALPHANUMS}]{{5}}$")
_DIGITS = re.compile(r"\d+")
_MAX_LISTED = 3


def suggested(errors: str, command: str, session: Any) -> str:
    """Return kubectl's errors, with "did you mean ...?" at the end of the first line if a name is close."""
    first, newline, more = errors.partition("\n")
    name = meant(errors, command, session)
    return first.rstrip(".") + _(": did you mean {name}?").format(name=name) + newline + more if name else errors


def meant(errors: str, command: str, session: Any) -> str:
    """Return the likely correction of the misspelled name in kubectl's first error, or "".

    ``session`` is that of the command, with a client that only reads.
    """

    def offers(line: str) -> list[str]:
        return complete(line, len(line), session)

    error = errors.partition("\n")[0]
    if found := _TYPE.search(error):
        return nearest(found["name"], offers("get "))
    if found := _FLAG.search(error):
        verbs = [word for word in command.split()[:2] if word.isalpha()]
        flag = nearest(found["name"], (offer.rstrip("=") for offer in offers(f"{' '.join(verbs)} --")))
        # `create deploymnet --image` is parsed as `create`, which lacks the flag, so the mistake is in the second word.
        return flag or (nearest(verbs[1], offers(f"{verbs[0]} ")) if len(verbs) > 1 else "")
    if found := _OBJECT.search(error):
        namespace = _NAMESPACE.search(command)
        names = offers(f"get {namespace[0].strip() if namespace else ''} {found['type']} ")
        following = re.search(rf"(?<![\w.-]){re.escape(found['name'])} +(\w+)(?!\S)", command)
        similar = _objects(found["name"], following[1] if following else "", names)
        return _listed([name for name in similar if name != found["name"]])
    if found := _FILE.search(error):
        name = posixpath.basename(found["name"])
        near = nearest(name, session.disk.siblings(found["name"]))
        return found["name"].removesuffix(name) + near if near else ""
    found = _FIELD.search(error)
    return _field(found["name"], command, session) if found else ""


def _field(name: str, command: str, session: Any) -> str:
    """Return the field that is closest to the first wrong one in a path, as in `explain pod.spec.contaners`."""
    path = next((word.split(".") for word in command.split() if name in word.split(".")[1:]), None)
    if path is None:
        return ""
    above = path[1 : path.index(name, 1)]
    return nearest(name, Fields.of(session.client, session.client.scheme.resource(path[0])).names(above))


def _objects(name: str, next_word: str, names: list[str]) -> list[str]:
    """Return the existing object names that a wrong name may mean.

    The name of one replica is never corrected to that of another.

    The board shows the Pod `web-HASH-SUFFIX` as "web SUFFIX", so the suffix may be the command's next word.
    """
    is_suffix = next_word.isdigit() or _GENERATED.fullmatch(next_word)
    name = f"{name}-{next_word}" if is_suffix else name
    if name in names:
        return [name]
    # Two replicas rarely differ in one character only, so that is a typo.
    mistyped = [each for each in names if _GENERATED.search(each) and _differ_in_one(each, name)]
    if mistyped or _GENERATED.search(name):
        start, _dash, suffix = name.rpartition("-")
        return [each for each in names if each.endswith(f"-{suffix}") and each.startswith(start)] or mistyped
    by_workload: dict[str, list[str]] = {}
    for each in names:
        workload = _GENERATED.sub("", each)
        # Other digits mean another object: worker-9 is not a typo of worker-2, nor db-3 of db-0.
        if _DIGITS.findall(name) in ([], _DIGITS.findall(workload)):
            by_workload.setdefault(workload, []).append(each)
    begun = [each for each in names if each.startswith(name) and len(name) > len(_GENERATED.sub("", each))]
    numbered = [each for each in names if re.fullmatch(rf"{re.escape(name)}-?\d+", each)]
    return by_workload.get(name) or numbered or begun or by_workload.get(nearest(name, by_workload), [])


def _differ_in_one(first: str, second: str) -> bool:
    return len(first) == len(second) and sum(a != b for a, b in zip(first, second, strict=True)) == 1


def _listed(names: list[str]) -> str:
    if len(names) < 2:
        return "".join(names)
    return _("one of {names}").format(names=", ".join(names[:_MAX_LISTED] + ["..."] * (len(names) > _MAX_LISTED)))
