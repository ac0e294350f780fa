"""The findings of the diagnosis as an export may show them.

A finding can quote a log, a file, or a value from a manifest. It does so between backticks or after a colon, and such
a quotation stays only if it is known to be public.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping
from functools import cached_property
from typing import TYPE_CHECKING, Any

from msgspec import Struct

from k8slab.base.i18n import _
from k8slab.explain.analysis.findings import Finding
from k8slab.explain.analysis.secret_masking import MASK, without_output
from k8slab.notebook.export.namespace import WORD, Scope, is_within

if TYPE_CHECKING:
    from k8slab.engine.cluster.cluster import Cluster
    from k8slab.explain.analysis.graph import Key

#: A quoted value may have backticks of its own, so the last of them before a gap ends it.
_QUOTATION = re.compile(r"`(.*?)`(?![\w$`/-])", re.DOTALL | re.ASCII)
_BEFORE_COLON = re.compile(rf"(?>{_QUOTATION.pattern}|[^`:：]|:(?! ))*(?:: |：)", re.DOTALL | re.ASCII)
_SENTENCE_END = re.compile(r"(?<=[.。]) ")
_READS_LOG = re.compile(r"\b(?:logs|journalctl)\b")
#: The fields that hold what a user passes to a program. Of maps, the keys are public.
_PRIVATE_FIELDS = frozenset("annotations args binaryData command data httpHeaders managedFields stringData".split())
#: The words that the rules quote themselves, and that a cluster's objects may lack.
_OWN_WORDS = frozenset(
    "Forbid NOSPACE Never allowedRoutes claimRef controllers drain echo html index ingressClassName kubectl latest "
    "localhost manifests maxReplicas n parallelism postStart scaleTargetRef serviceName startingDeadlineSeconds".split()
)


class PublicFindings:
    """A filter for the findings of a cluster's present state.

    Args:
        cluster: The cluster. Its lock is held.
        namespace: The only namespace that is exported, or "".
    """

    def __init__(self, cluster: Cluster, namespace: str = "") -> None:
        self._cluster, self._namespace = cluster, namespace
        self._scope = Scope(cluster, namespace)

    def __call__(self, findings: Iterable[Finding]) -> list[Finding]:
        """Return the findings about the exported objects, with only their explanations and their first details."""
        return [public for finding in findings if (public := self._public(finding))]

    def _public(self, finding: Finding) -> Finding | None:
        affected = tuple(filter(self._includes, finding.affected))
        # The chain leads from the first affected object to the cause, and does not say where it changes namespaces.
        is_local = affected == finding.affected
        if not self._includes(finding.key):
            cause = _("the cause is in another namespace")
            return Finding(affected[-1], "", (cause,), level=finding.level, affected=affected) if affected else None
        has_output = (_READS_LOG.search(one.command) or "probe failed" in one.words for one in finding.evidence)
        quotes_output = "Probe" in finding.field or any(has_output)
        links = finding.chain if is_local else finding.chain[-1:]
        if any(map(self._quotes_other, links)):
            # Masking the object's name would leave the rest of what the sentence says about it.
            cause = _("the cause involves an object in another namespace")
            return Finding(finding.key, "", (cause,), level=finding.level, affected=affected)
        chain = tuple(self._text(one, quotes_output) for one in links)
        details = tuple(self._details(finding, quotes_output))
        return Finding(finding.key, finding.field, chain, details=details, level=finding.level, affected=affected)

    def _includes(self, key: Key) -> bool:
        return is_within(key.name if key.kind == "Namespace" else key.namespace, self._namespace)

    def _quotes_other(self, text: str) -> bool:
        return any(map(self._scope.mentions_other, _QUOTATION.findall(text)))

    def _details(self, finding: Finding, quotes_output: bool) -> Iterator[str]:
        for detail in finding.details[:1]:
            if detail == finding.assumption:
                # The reader must know the assumption, but cannot run the line that corrects it.
                yield self._text(_SENTENCE_END.split(detail)[0], quotes_output)
            elif self._text(detail, quotes_output) == detail and not self._quotes_other(detail):
                yield detail

    def _text(self, text: str, quotes_output: bool) -> str:
        text = without_output(text)
        start = _BEFORE_COLON.match(text)
        if start and quotes_output and text[start.end() :].strip() not in self._messages:
            text = start[0] + MASK
        return _QUOTATION.sub(lambda found: found[0] if self._is_public(found[1]) else MASK, text)

    def _is_public(self, quotation: str) -> bool:
        if not quotation.isascii():
            return False
        return all(word in self._words or (word.isdecimal() and len(word) <= 5) for word in WORD.findall(quotation))

    @cached_property
    def _objects(self) -> list[Any]:
        found = (one.value for one in self._cluster.store.range("/registry/"))
        return [obj for obj in found if hasattr(obj, "metadata")]

    @cached_property
    def _messages(self) -> str:
        """The messages of Events and of nodes' conditions, which a replay holds anyway."""
        events = (obj for obj in self._objects if obj.kind == "Event")
        nodes = (obj.status for obj in self._objects if obj.kind == "Node" and obj.status)
        reports = (*events, *(one for status in nodes for one in status.conditions or ()))
        return "\n".join(dict.fromkeys(without_output(one.message or "") for one in reports))

    @cached_property
    def _words(self) -> set[str]:
        """The words of those messages, of the API's field names, and of the objects outside their private fields."""
        texts, examples = {self._messages}, {}
        for obj in self._objects:
            texts.add(obj.metadata.name)
            # The Pods of one owner are alike, and a cluster may have very many.
            owner = next(iter(obj.metadata.ownerReferences or ()), obj.metadata) if obj.kind == "Pod" else obj.metadata
            if obj.kind != "Event":
                examples[obj.kind, owner.uid] = obj
        for obj in examples.values():
            _add_public_texts(obj, texts)
        return {*WORD.findall(" ".join(texts)), *_OWN_WORDS}


def _add_public_texts(value: Any, texts: set[str], field: str = "") -> None:
    if isinstance(value, Struct):
        value = {name: getattr(value, name) for name in value.__struct_fields__}
    if isinstance(value, Mapping):
        texts.update(value)
        for name, inner in value.items() if field not in _PRIVATE_FIELDS else ():
            # A container's status has its termination message in `message`.
            if inner is not None and name != "message" and (field, name) != ("env", "value"):
                _add_public_texts(inner, texts, name)
    elif field in _PRIVATE_FIELDS:
        return
    elif isinstance(value, list | tuple):
        for item in value:
            _add_public_texts(item, texts, field)
    elif isinstance(value, str):
        texts.add(value)
