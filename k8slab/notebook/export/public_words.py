"""PublicWords: the names and words that an export needs, and so cannot mask everywhere if a secret equals one."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from typing import Any

from msgspec import Struct

from k8slab.notebook.export.secret_patterns import generated_parts, is_credential_name

_WORD = re.compile(r"[A-Za-z0-9]+")
#: A text that is too simple to hold a credential beside a public part.
_SIMPLE = re.compile(r"[\w./:-]+")
#: The fields whose values are free text, or come from a user's settings. Of maps, the keys are public.
_PRIVATE_FIELDS = frozenset(
    "annotations args binaryData command data fieldsV1 labels matchLabels message nodeSelector note selector "
    "stringData value values".split()
)
#: The words of commands, URLs and configuration files that a cluster's objects may lack.
_COMMON = frozenset(
    "admin bash busybox curl database debug default disabled echo enabled error example exit false guest http https "
    "info json localhost mariadb mongo mongodb mysql nginx none null password postgres postgresql rabbitmq redis root "
    "secret sleep test token true user username wget while yaml".split()
)


class PublicWords:
    """The names, images, keys and other public fields of a cluster's objects.

    Args:
        objects: The last version of every object, also of deleted ones, and the cluster's set-up.
        names: Further names, such as those of files.
        syntax: The names of the programs, subcommands and flags in the commands.
        common: Further words.
    """

    def __init__(
        self, objects: Iterable[Any], names: Iterable[str], syntax: Iterable[str], common: frozenset[str] = _COMMON
    ) -> None:
        self._common = common
        self._names, self._texts = set(names), set(syntax)
        self._visited: dict[int, object] = {}
        for obj in objects:
            if metadata := getattr(obj, "metadata", None):
                self._names.add(metadata.name or "")
            self._add(obj, "")
        self._all_names = "\n".join(self._names)
        self._words = {*_WORD.findall(" ".join(self._texts)), *_WORD.findall(self._all_names), *common}

    def has(self, value: str) -> bool:
        """Return whether a value is a word of the cluster, the whole of a public field, or a part of a name."""
        if generated_parts(value):
            return value in self._all_names
        is_in_name = not value.isalpha() and value in self._all_names
        return is_in_name or value in self._texts or value in self._words or value.lower() in self._common

    def has_words_of(self, text: str) -> bool:
        """Return whether each word of a text is public."""
        return self._words.issuperset(_WORD.findall(text))

    def has_identifier(self, part: str) -> bool:
        """Return whether letters and digits are in a name or a key, or are a hash or a UID that the cluster made."""
        return part in self._all_names or (part.islower() and part in self._words)

    def names_with(self, value: str) -> list[str]:
        """Return the names of objects, images and files that contain a value."""
        return sorted(name for name in self._names if value in name)

    def _add(self, value: Any, field: str) -> None:
        if isinstance(value, str | int):
            if field == "image":
                self._names.add(str(value))
            elif _SIMPLE.fullmatch(str(value)) and field not in _PRIVATE_FIELDS and not is_credential_name(field):
                self._texts.add(str(value))
            return
        if value is None or id(value) in self._visited:
            return
        self._visited[id(value)] = value
        if isinstance(value, Struct):
            self._texts.update(value.__struct_fields__)
            for name in value.__struct_fields__:
                if (inner := getattr(value, name)) is not None:
                    self._add(inner, name)
        elif isinstance(value, Mapping):
            self._texts.update(map(str, value))
            for name, inner in value.items() if field not in _PRIVATE_FIELDS else ():
                self._add(inner, str(name))
        elif isinstance(value, list | tuple):
            for item in value:
                self._add(item, field)
