"""Masking of all text in an export: secrets, the output of containers, and the names of other namespaces."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import cached_property
from html import escape, unescape
from typing import TYPE_CHECKING, Any, NamedTuple, TypeVar

from k8slab.base.i18n import _
from k8slab.explain.analysis.secret_masking import MASK, SecretMask, without_output
from k8slab.notebook.export.moment import inputs_of
from k8slab.notebook.export.namespace import Scope
from k8slab.notebook.export.options import ExportError
from k8slab.notebook.export.public_words import PublicWords
from k8slab.notebook.export.secret_patterns import generated_parts
from k8slab.notebook.export.secret_scan import SecretScan
from k8slab.notebook.export.secret_values import Place, Placeholders, Reach, SecretValues, replaced

if TYPE_CHECKING:
    from k8slab.base.sim.user_actions import TypedCommand
    from k8slab.engine.cluster.cluster import Cluster

T = TypeVar("T")

#: A write's summary of a field that holds a termination message or a command line.
_PRIVATE_CHANGE = re.compile(r"\b((?:terminated|waiting)\.message|\w+\.(?:command|args)) (?:= |.* (?:->|→) ).*")
#: The credentials and the query in the URL of a request.
_URL_SECRETS = re.compile(r"[^\s/@]+:[^\s/@]+(?=@)|(?<=\?)\S+")
#: A style sheet, which must stay as it is, or else a text: between tags, in a tooltip, or in an element's data.
_HTML_TEXT = re.compile(
    r'<style>.*?</style>|(?:(?<=>)|(?<= title=")|(?<= aria-label=")|(?<= data-key=")|(?<= data-choose="))([^<>"]+)',
    re.DOTALL,
)


class Sources(NamedTuple):
    """What an export scans beside the cluster's objects and inputs.

    Attributes:
        commands: a lab's commands, with their input, output and files.
        scripts: further commands.
        texts: further texts, such as captions and output.
        secrets: the Secrets and other objects that the API server may never have got, as plain data.
    """

    commands: Iterable[TypedCommand] = ()
    scripts: Iterable[str] = ()
    texts: Iterable[str] = ()
    secrets: Iterable[Any] = ()


class ReplayMask:
    """The mask through which the text of an export passes, and the check of the finished file.

    It knows the secrets in every revision of every object, in every input, and in the ``sources``.

    Args:
        cluster: The cluster.
        namespace: The only namespace that is exported, or "".
        sources: What else may have secrets.
        is_on: The option `mask`. Without it, only the cluster's own texts lose the values of Secrets.
        is_strict: Whether arguments that are not known to be harmless count as secrets too.
    """

    def __init__(
        self,
        cluster: Cluster,
        namespace: str = "",
        sources: Sources | None = None,
        is_on: bool = True,
        is_strict: bool = False,
    ) -> None:
        self.scope = Scope(cluster, namespace)
        self._cluster, self._sources = cluster, sources or Sources()
        self._is_on, self._is_strict = is_on, is_strict
        self._masked: dict[str, str] = {}  # The summaries of objects repeat most of their texts.
        self._places: dict[str, list[Place]] = {}

    def for_cluster(self, cluster: Cluster) -> ReplayMask:
        """Return the mask with the same options and sources for a cluster, such as that of another history."""
        if cluster is self._cluster:
            return self
        return ReplayMask(cluster, self.scope.namespace, self._sources, self._is_on, self._is_strict)

    def text(self, text: str) -> str:
        """Mask a text of the cluster. Do this before the text is cut, because a part of a value is not recognized."""
        if text not in self._masked:
            self._masked[text] = self._drawn(without_output(text))
        return self._masked[text]

    def typed(self, text: str, placeholders: Placeholders | None = None) -> str:
        """Mask the secrets in a command, its output, a file or a caption, unless the option `mask` is off."""
        return replaced(text, self._places_in(text), placeholders) if self._is_on else text

    def html(self, html: str) -> str:
        """Mask the texts in a view's HTML, and leave its markup as it is. The view leaves out containers' output."""
        return _in_markup(html, self._drawn)

    def data(self, value: T) -> T:
        """Mask each string in lists and in the values of dicts."""
        return mapped(value, self.text)

    def request(self, title: str) -> str:
        """Mask the title of a moving request, such as `GET web/search?key=1`."""
        return self.text(_URL_SECRETS.sub(MASK, title))

    def findings(self, places: Iterable[tuple[str, str]]) -> list[str]:
        """Return a line for each secret in some texts, which are given with the names of their places."""
        lines = []
        for name, text in places:
            end = 0
            for place in self._places_in(text):
                if place.end > end:
                    end = place.end
                    what = self._values.description(place.value, text)
                    lines.append(_("{what} in {place}").format(what=what, place=name))
        return list(dict.fromkeys(lines))

    def descriptions(self, values: Iterable[str]) -> list[str]:
        """Return what some secrets are, without quoting them."""
        return list(dict.fromkeys(map(self._values.description, values)))

    # -- The finished file --------------------------------------------------------------------------------------------

    def may_be_in(self, text: str) -> bool:
        """Return False if `swept` would change no part of a long text."""
        return self._is_on and self._values.may_be_in(text)

    def swept(self, text: str) -> str:
        """Mask the values that no part of a file may have. This suits any string, also one that a program reads."""
        return replaced(text, self._values.places(text, Reach.EVERYWHERE)) if self._is_on else text

    def swept_svg(self, svg: str) -> str:
        """Return an image after `swept` has masked its texts."""
        return _in_markup(svg, self.swept) if self.may_be_in(svg) else svg

    def left_in(self, texts: Iterable[str]) -> str:
        """Return the description of a password that the texts of a finished file still have, or ""."""
        value = self._values.left_in(texts) if self._is_on else None
        return "" if value is None else self._values.description(value)

    def check(self, texts: Iterable[str]) -> None:
        """Raise ExportError if the texts of a finished file still have a password."""
        if what := self.left_in(texts):
            problem = _(
                "the file is not written, because it would still hold {what}, which is too short to replace, or is "
                "also a name, an image or another word of the file: repeat the lab with a distinctive value, "
                "or use mask=False or --no-mask if this one is not confidential"
            )
            raise ExportError(problem.format(what=what))

    # -- The secrets --------------------------------------------------------------------------------------------------

    def _drawn(self, text: str) -> str:
        text = _PRIVATE_CHANGE.sub(rf"\1 = {MASK}", text)
        places = [one for one in self._places_in(text) if self._is_on or self._values.is_of_secret(one.value)]
        return self.scope.text(replaced(text, places))

    def _places_in(self, text: str) -> list[Place]:
        if text not in self._places:
            self._places[text] = self._values.places(text)
        return self._places[text]

    @cached_property
    def _values(self) -> SecretValues:
        objects = [version.value for version in self.scope.versions]
        scan = SecretScan({obj.metadata.name for obj in objects if obj.kind == "Secret"})
        commands = list(self._sources.commands)
        paths = _scan_inputs(scan, self._cluster) + [path for command in commands for path in command.files]
        scan.data(objects)
        # A container can be older than the retained history of its Secrets.
        for value in SecretMask(self._cluster)._read():
            scan.secret_value(value)
        printed = _scan_commands(scan, commands)
        for script in self._sources.scripts:
            scan.command(script)
        scan.data([*self._sources.texts, *self._sources.secrets])
        latest = {version.key: version for version in self.scope.versions}.values()
        everything = [*(one.value for one in latest), self._cluster.setup]
        own = (one.value for one in latest if not self.scope.is_built_in(one))
        values = SecretValues(
            scan,
            lambda: PublicWords(everything, paths, scan.syntax),
            lambda: PublicWords(own, paths, scan.syntax, common=frozenset()),
        )
        if self._is_strict:
            values.add_unknown_arguments(printed)
        return values


def _scan_inputs(scan: SecretScan, cluster: Cluster) -> list[str]:
    """Scan the journal and the refused requests, and return the names of the files and images in them."""
    names = []
    for data in (*(entry.data for entry in inputs_of(cluster)), *(one.request for one in cluster.gate.refusals)):
        if data.get("verb") == "write_file":
            _node, path, text = data["targets"]
            scan.file(text, path)
            names.append(path)
            continue
        if data.get("resource") == "secrets":
            scan.secret(data.get("body"))
        if "image" in data:
            names.append(str(data.get("name")))
        scan.data(data)
    return names


def _scan_commands(scan: SecretScan, commands: Sequence[TypedCommand]) -> set[str]:
    """Scan a lab's commands, and return the IDs that the lab printed before the user typed them."""
    typed: set[str] = set()
    printed: set[str] = set()
    for command in commands:
        scan.command(command.text)
        for path, text in (("", command.stdin), *command.files.items()):
            scan.file(text, path)
        scan.data([command.secrets, command.printed])
        typed.update(generated_parts("\n".join([command.text, command.stdin, *command.files.values()])))
        printed.update(part for part in generated_parts(command.output) if part not in typed)
    return printed


def _in_markup(markup: str, convert: Callable[[str], str]) -> str:
    """Convert the texts in HTML or SVG, and leave the markup as it is."""

    def replace(found: re.Match[str]) -> str:
        text = unescape(found[1] or "")
        converted = convert(text)
        return found[0] if converted == text else escape(converted)

    return _HTML_TEXT.sub(replace, markup)


def mapped(value: T, convert: Callable[[str], object]) -> T:
    """Convert each string in lists and in the values of dicts."""
    result: Any = value
    if isinstance(value, str):
        result = convert(value)
    elif isinstance(value, dict):
        result = {key: mapped(each, convert) for key, each in value.items()}
    elif isinstance(value, list | tuple):
        result = [mapped(each, convert) for each in value]
    return result


def texts_in(value: object) -> list[str]:
    """Return each string in lists and in the values of dicts."""
    texts: list[str] = []
    mapped(value, texts.append)
    return texts


def drawn_texts(html: str) -> Iterator[str]:
    """Yield the texts in a view's HTML."""
    return (unescape(text) for text in _HTML_TEXT.findall(html))
