"""The scan for what looks secret, in a shared cluster and in the commands and output of an export."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from k8slab.base.i18n import N_, _
from k8slab.base.sim.journal import Entry
from k8slab.engine.cluster.cluster import Cluster
from k8slab.explain.analysis.secret_masking import MASK, MIN_LENGTH_IN_WORD
from k8slab.notebook.export.masking import ReplayMask

_PREFIX = "/registry/secrets/"
#: A Secret's manifest in YAML or JSON, or the command or kustomization that creates one.
_DEFINITION = re.compile(r"""kind[\\"'\s]*:[\\"'\s]*Secret\b|create\s+secret\s|secretGenerator""")
#: The name of a variable, a flag or a field that holds a credential.
_NAME = (
    r"(?P<name>[\w.-]{0,60}?(?:passw(?:or)?d|[_.-]pass|secret|token|(?:api|access|secret|private)[_-]?key|key-data))"
)
#: A reference such as `$TOKEN`, a placeholder, a nested field, a Boolean and a size are not values.
_VALUE = (
    r"""(?P<quote>["']?)(?![$<{\[(|>*&`-]|(?:true|false|null|redacted|\d+ bytes|data\+omitted)(?!\w))"""
    r"""(?P<value>(?<=")[^"\n]+(?=")|(?<=')[^'\n]+(?=')|[^\s"',;&|{}]+)"""
)
_ASSIGNED = N_("the value of {name}")
#: What looks secret, each with its description. The group `value` is masked.
_PATTERNS = [
    (
        N_("a private key"),
        r"-----BEGIN [A-Z ]*PRIVATE KEY-----(?:\s|\\n)*(?P<value>[\w+/=:,\s\\-]*?[\w+/=])(?:\s|\\n)*(?:-----END|\Z)",
    ),
    (_ASSIGNED, rf"(?<![\w.-]){_NAME}={_VALUE}"),
    (_ASSIGNED, rf"(?<!\S)(?=--){_NAME} +{_VALUE}"),
    (_ASSIGNED, rf"""(?:^[ -]*|[{{,] *)["']?{_NAME}["']?: *{_VALUE}"""),
    (_ASSIGNED, rf"""\bname"?: *["']?{_NAME}["']?,?\s*"?value"?: *{_VALUE}"""),
    (N_("a token"), r"\bAuthorization: *(?:Bearer|Basic|token) +(?P<value>[\w.~+/=-]+)"),
    # JSON Web Tokens, kubeadm's bootstrap tokens, and the keys of well-known services.
    (N_("a token"), r"(?-i:(?<![\w-])(?P<value>eyJ[\w-]{8,}\.[\w-]{8,}\.[\w-]*))"),
    (N_("a token"), r"(?-i:(?<![\w.-])(?P<value>[a-z0-9]{6}\.(?=[a-z]*\d)[a-z0-9]{16})(?![\w.-]))"),
    (N_("a token"), r"(?-i:(?<![\w-])(?P<value>(?:gh[opsu]_|github_pat_|glpat-|xox[abp]-|sk-|AKIA)[\w-]{16,}))"),
    (N_("a password"), r"://[^\s/@:]*:(?![$\[])(?P<value>[^\s/@]+)@"),
    (N_("a password"), r"""\bcurl\b[^\n|]{0,500} (?:-u|--user) *["']?[^\s:]+:(?![$\[])(?P<value>[^\s"']+)"""),
    (N_("a password"), r"""\b(?:mysql|mariadb)\w*\b[^\n|]{0,500} (?-i:-p)["']?(?![$\[])(?P<value>[^\s"']+)"""),
]
_COMPILED = [(what, re.compile(pattern, re.IGNORECASE | re.MULTILINE)) for what, pattern in _PATTERNS]


class Suspect(NamedTuple):
    """A part of a text that looks secret: its description, which does not quote it, and its position."""

    what: str
    start: int
    end: int


def suspects(text: str) -> list[Suspect]:
    """Return the parts of a text that look secret, in their order and without overlaps.

    >>> suspects("kubectl run db --env PASSWORD=hunter2 --env USER=me")
    [Suspect(what='the value of PASSWORD', start=30, end=37)]
    """
    found = [
        Suspect(_(what).format(name=match.groupdict().get("name")), *match.span("value"))
        for what, pattern in _COMPILED
        for match in pattern.finditer(text)
    ]
    kept: list[Suspect] = []
    for one in sorted(found, key=lambda one: (one.start, -one.end)):
        if not kept or one.start >= kept[-1].end:
            kept.append(one)
    return kept


class SecretScan:
    """Lists and masks what looks secret in the ``texts`` of one export, and the values of Secrets.

    A value that looks secret in one text is masked in all, unless it could be an ordinary word or number.
    """

    def __init__(self, mask: ReplayMask, texts: Iterable[str]) -> None:
        self._mask = mask
        values = {text[one.start : one.end] for text in texts for one in suspects(text)}
        distinctive = (
            one for one in values if len(one) >= MIN_LENGTH_IN_WORD or not (one.isalpha() or one.isdecimal())
        )
        patterns = [rf"(?<![\w.-]){re.escape(one)}(?![\w-])" for one in sorted(distinctive, key=len, reverse=True)]
        self._values = re.compile("|".join(patterns)) if patterns else None

    def findings(self, places: Iterable[tuple[str, str]]) -> list[str]:
        """Return a line for each thing that is masked in some texts, which are given with the names of their places."""
        found = []
        for place, text in places:
            kinds = [one.what for one in suspects(text)]
            if self._mask.secrets(rest := self._without_suspects(text)) != rest:
                kinds.append(_("a Secret's value"))
            elif not kinds and self.masked(text) != text:
                kinds.append(_("a value that looks secret in another command"))
            found += [_("{what} in {place}").format(what=what, place=place) for what in kinds]
        return list(dict.fromkeys(found))

    def masked(self, text: str) -> str:
        """Return a text with `MASK` in place of each secret."""
        text = self._without_suspects(self._mask.secrets(text))
        return self._values.sub(MASK, text) if self._values else text

    def _without_suspects(self, text: str) -> str:
        for one in reversed(suspects(text)):
            text = text[: one.start] + MASK + text[one.end :]
        return text


def included_secrets(cluster: Cluster) -> list[str]:
    """List what a cluster's recipient can read: its present and deleted Secrets, and the inputs that look secret."""
    with cluster.gate.lock:
        present = {kv.key.removeprefix(_PREFIX) for kv in cluster.store.range(_PREFIX)}
        deleted = [_("{name} (deleted)").format(name=name) for name in sorted(set(_written(cluster)) - present)]
        places = sorted({line for entry in (*cluster.told, *cluster.journal) for line in _in_input(entry)})
        # A replay also brings back the Secrets that Pods created before the store's oldest revision.
        unknown = [_("any Secret that was deleted over a day ago in lab time")] if cluster.store.compacted else []
    return [*sorted(present), *deleted, *places, *unknown]


def _written(cluster: Cluster) -> Iterator[str]:
    """Yield the Secrets in the store's history, whoever wrote them, and those in the journal's requests."""
    store = cluster.store
    writes = [entry.kv for entry in store.entries(max(store.compacted, 1) + 1) if hasattr(entry, "kv")]
    yield from (kv.key.removeprefix(_PREFIX) for kv in writes if kv.key.startswith(_PREFIX))
    for entry in cluster.journal:
        if entry.data.get("resource") == "secrets" and entry.name:
            yield f"{entry.data.get('namespace')}/{entry.name}"


def _in_input(entry: Entry) -> list[str]:
    """Return a line for each thing that looks secret in a journal entry, unless the entry is a Secret."""
    data = entry.data
    if data.get("resource") == "secrets" and entry.name:
        return []
    if data.get("verb") == "write_file":
        place, text = data["targets"][1:]
    else:
        is_named = entry.kind == "request" and entry.name
        place = f"{data['resource']}/{entry.name}" if is_named else _("the input of a command")
        text = json.dumps(data, default=str)
    kinds = [_("a Secret")] if _DEFINITION.search(text) else [one.what for one in suspects(text)]
    return [_("{what} in {place}").format(what=what, place=place) for what in kinds]
