"""The images that a lab knows: the ones that tutorials, courses and Helm charts use.

They are data: one YAML file a group of images, in the form that `k8slab.containers.images.form` describes,
`mirrors.yaml` for names under which the same images are served too, `names.yaml` for names of which no more is known
than whether they exist. To add an image, write it down. Sizes are compressed
bytes, rounded. Versions are ranges of minor versions that exist (`{1: 7-29}` has 1.7, 1.7.3, ..., 1.29.x). Below
`editions` stands what is otherwise in the images whose tags have a word in them: `{rootless: {user: nobody}}`.

An image whose server or client belongs to a plug-in is in that plug-in's `images.yaml`.

A lab needs a handful of all these, and YAML is slow to read: files are cut at the names, which stand at the beginning
of their lines, and an image is read when somebody first asks for it.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from functools import cache
from pathlib import Path
from typing import Any

import yaml

from k8slab.containers.images.form import LIKE, load_image, load_repository, merged
from k8slab.containers.images.repository import Image, Repository
from k8slab.runtime.program_checks import ProgramError
from k8slab.runtime.registry import manifests

MIRRORS, NAMES = "mirrors.yaml", "names.yaml"
EDITIONS = "editions"
_FOLDER = Path(__file__).parent
_LOADER = getattr(yaml, "CSafeLoader", yaml.SafeLoader)
_NAME = re.compile(r"^([^\s#].*):$", re.MULTILINE)


class Catalogue(Mapping[str, Repository]):
    """Repositories by full name. There is one: copies and pickles are the same object."""

    def __getitem__(self, name: str) -> Repository:
        return _repository(_original(name))

    def __contains__(self, name: object) -> bool:
        return isinstance(name, str) and _original(name) in _texts()

    def __iter__(self) -> Iterator[str]:
        return iter(_texts())

    def __len__(self) -> int:
        return len(_texts())

    def __reduce__(self) -> str:
        return "REPOSITORIES"


REPOSITORIES = Catalogue()


@dataclass(frozen=True)
class Editions(Repository):
    """A repository that has other images under some of its tags.

    Args:
        editions: these, by the word that their tags have.
    """

    editions: dict[str, Image] = field(default_factory=dict)

    def _sized(self, variant: str) -> Image:
        own = (self.editions[word] for word in variant.split("-") if word in self.editions)
        return next(own, None) or super()._sized(variant)


def names() -> tuple[frozenset[str], frozenset[str]]:
    """Names without an owner on Docker Hub that exist, and such that do not, beside those of the catalogue."""
    known = _read(NAMES)
    return frozenset(known["official"]), frozenset(known["missing"])


@cache
def _texts() -> dict[str, str]:
    """The part of a file that describes an image, by its name."""
    found: dict[str, str] = {}
    own = sorted(file for file in _FOLDER.iterdir() if file.name not in (MIRRORS, NAMES))
    for file in (*own, *(_FOLDER.parents[2].joinpath(*package.split("."), "images.yaml") for package in manifests())):
        if file.name.endswith(".yaml") and file.is_file():
            _, *parts = _NAME.split(file.read_text(encoding="utf-8"))
            found.update(zip(parts[::2], parts[1::2], strict=True))
    return found


@cache
def _mirrors() -> dict[str, str]:
    return _read(MIRRORS)


def _read(name: str) -> dict[str, Any]:
    return yaml.load((_FOLDER / name).read_text(encoding="utf-8"), _LOADER)


@cache
def _original(name: str) -> str:
    """The name under which the catalogue has an image; the same where it is no mirror's."""
    if name in _texts():
        return name
    for mirror, original in _mirrors().items():
        if name == mirror or (mirror.endswith(("/", "-")) and name.startswith(mirror)):
            return _original(original + name.removeprefix(mirror))
    return name


@cache
def _repository(name: str) -> Repository:
    data = dict(_data(name))
    otherwise = data.pop(EDITIONS, {})
    plain = load_repository(name, data)
    editions = {word: load_image(name, merged(data, own)) for word, own in otherwise.items()}
    return Editions(**vars(plain), editions=editions) if editions else plain


@cache
def _data(name: str) -> dict[str, Any]:
    data = yaml.load(_texts()[name], _LOADER)
    if not isinstance(data, dict):
        raise ProgramError(f"the catalogue says nothing of {name}")
    return merged(_data(data[LIKE]), data) if LIKE in data else data
