"""Objects that stand in etcd encrypted, as `--encryption-provider-config` asks for.

Follows `apiserver/pkg/server/options/encryptionconfig`. A lab keeps objects as they are; how a key's value looks in
etcd follows from the configuration that held when it was written.
"""

from __future__ import annotations

import hashlib
from base64 import b64decode
from functools import cache
from typing import Any, ClassVar, NamedTuple

import msgspec

from k8slab.api import documents
from k8slab.api.base import KubeStruct
from k8slab.api.codec import convert
from k8slab.api.decoding import DecodeError
from k8slab.api.scheme import SCHEME
from k8slab.apiserver.registry.endpoint import storage_prefix
from k8slab.errors import quote

SIZES = {"aescbc": (16, 24, 32), "aesgcm": (16, 24, 32), "secretbox": (32,)}
"""How long keys may be, in bytes."""
BLOCK = 16


class Key(KubeStruct):
    """A key and its name, by which values tell what they were encrypted with."""

    GO_TYPE: ClassVar[str] = "v1.Key"
    name: str = ""
    secret: str = ""


class KeysConfiguration(KubeStruct):
    """Of the providers that encrypt with keys of their own."""

    GO_TYPE: ClassVar[str] = "v1.AESConfiguration"
    keys: tuple[Key, ...] = ()


class KMSConfiguration(KubeStruct):
    """Of the provider that asks a service outside."""

    GO_TYPE: ClassVar[str] = "v1.KMSConfiguration"
    apiVersion: str = "v1"
    name: str = ""


class IdentityConfiguration(KubeStruct):
    """Of the provider that writes plain text."""

    GO_TYPE: ClassVar[str] = "v1.IdentityConfiguration"


class ProviderConfiguration(KubeStruct):
    """One way to encrypt: just one of its fields is there."""

    GO_TYPE: ClassVar[str] = "v1.ProviderConfiguration"
    aesgcm: KeysConfiguration | None = None
    aescbc: KeysConfiguration | None = None
    secretbox: KeysConfiguration | None = None
    identity: IdentityConfiguration | None = None
    kms: KMSConfiguration | None = None


class ResourceConfiguration(KubeStruct):
    """Resources with their providers, of which the first one writes."""

    GO_TYPE: ClassVar[str] = "v1.ResourceConfiguration"
    resources: tuple[str, ...] = ()
    providers: tuple[ProviderConfiguration, ...] = ()


class EncryptionConfiguration(KubeStruct):
    """The file, as far as a lab looks at it."""

    GO_TYPE: ClassVar[str] = "v1.EncryptionConfiguration"
    resources: tuple[ResourceConfiguration, ...] = ()


class Rule(NamedTuple):
    """The first provider of some resources, which new values are written with; `prefix` is "" for `identity`."""

    resources: tuple[str, ...]
    prefix: str
    secret: str


class EncryptionError(ValueError):
    """A configuration that an API server refuses."""


def read(text: str) -> tuple[Rule, ...]:
    """The rules of an EncryptionConfiguration. Raises EncryptionError."""
    try:
        data = documents.load(text)
        if not isinstance(data, dict) or data.get("kind") != "EncryptionConfiguration":
            raise EncryptionError('no kind "EncryptionConfiguration" is registered for it')
        entries = convert(data, EncryptionConfiguration, False).resources
    except documents.DocumentError as error:
        raise EncryptionError(error.reason) from None
    except DecodeError as error:
        raise EncryptionError(str(error)) from None
    found = []
    for place, entry in enumerate(entries):
        path = f"resources[{place}].providers"
        if not entry.providers:
            raise EncryptionError(f"{path}: Required value")
        providers = [_provider(f"{path}[{turn}]", each) for turn, each in enumerate(entry.providers)]
        found.append(Rule(entry.resources, *_written(*providers[0])))
    return tuple(found)


def _written(name: str, about: Any) -> tuple[str, str]:
    """How values of a provider begin, and its secret."""
    if name == "identity":
        return "", ""
    if name == "kms":
        return f"k8s:enc:kms:{about.apiVersion}:{about.name}:", about.name
    key = about.keys[0]
    return f"k8s:enc:{name}:v1:{key.name}:", key.secret


def _provider(path: str, provider: ProviderConfiguration) -> tuple[str, Any]:
    """The name of a provider and what it is told. Raises EncryptionError."""
    given = ((name, getattr(provider, name)) for name in provider.__struct_fields__)
    name, about = next((each for each in given if each[1] is not None), ("", None))
    if not name:
        known = "KMS, AESGCM, AESCBC, Secretbox, Identity"
        raise EncryptionError(
            f"{path}: Invalid value: provider does not contain any of the expected providers: {known}"
        )
    if name in SIZES:
        _check_keys(f"{path}.{name}.keys", about.keys, SIZES[name])
    return name, about


def _check_keys(path: str, keys: tuple[Key, ...], sizes: tuple[int, ...]) -> None:
    if not keys:
        raise EncryptionError(f"{path}: Required value: at least one keys is required")
    for place, key in enumerate(keys):
        for name in ("name", "secret"):
            if not getattr(key, name):
                raise EncryptionError(f"{path}[{place}].{name}: Required value: {name} is a mandatory field for a key")
        where = f'{path}[{place}].secret: Invalid value: "REDACTED": '
        try:
            size = len(b64decode(key.secret, validate=True))
        except ValueError:
            raise EncryptionError(f"{where}secrets must be base64 encoded") from None
        if size not in sizes:
            expected = " ".join(map(str, sizes))
            raise EncryptionError(
                f"{where}secret is not of the expected length, got {size}, expected one of [{expected}]"
            )


def complaint(text: str | None) -> tuple[str, ...]:
    """What an API server says before it ends, where it cannot use its configuration."""
    try:
        if text is not None:
            read(text)
    except EncryptionError as error:
        return (f'"command failed" err={quote(f"error while parsing file: {error}")}',)
    return ()


class Vault:
    """Which rules held from which revision on."""

    def __init__(self) -> None:
        self._eras: list[tuple[int, tuple[Rule, ...]]] = []

    def change(self, revision: int, text: str | None) -> None:
        """An API server writes by these rules from a revision on; None: in plain text."""
        rules = read(text) if text is not None else ()
        if rules != self._rules():
            self._eras.append((revision, rules))

    def dump(self) -> list[tuple[int, tuple[Rule, ...]]]:
        """The rules, each with the revision after which they held."""
        return [*self._eras]

    def resume(self, eras: Any) -> None:
        """Go on with what `dump` returned, also as plain data."""
        self._eras = msgspec.convert(eras, list[tuple[int, tuple[Rule, ...]]])

    def _rules(self, revision: int | None = None) -> tuple[Rule, ...]:
        """The rules that hold, or by which a revision was written."""
        eras = (rules for since, rules in reversed(self._eras) if revision is None or revision > since)
        return next(eras, ())

    def is_stale(self, key: str, revision: int) -> bool:
        """Whether a key's value would be written otherwise today: then it is, also where the object has not changed."""
        then, now = (_rule(rules, key) for rules in (self._rules(revision), self._rules()))
        return (then and then[1:]) != (now and now[1:])

    def sealed(self, key: str, revision: int, plain: bytes) -> bytes:
        """A key's value as it stands in etcd since the revision that wrote it."""
        rule = _rule(self._rules(revision), key)
        if rule is None:
            return plain
        size = BLOCK * (len(plain) // BLOCK + 2)
        return rule.prefix.encode() + hashlib.shake_256(f"{rule.secret}{key}{revision}".encode()).digest(size)


def _rule(rules: tuple[Rule, ...], key: str) -> Rule | None:
    """The rule that a key is encrypted by, if it is: its resource's own comes before those for a group and for all."""
    if not rules:
        return None
    plural, group = _resource(key)
    for wanted in ((plural, group), ("*", group), ("*", "*")):
        for rule in rules:
            if any(_parts(name) == wanted for name in rule.resources):
                return rule if rule.prefix else None
    return None


def _parts(name: str) -> tuple[str, str]:
    """Plural and group of `secrets`, `deployments.apps`, `*.apps`, `*.` (the core group) or `*.*`."""
    plural, _, group = name.partition(".")
    return plural, group


def _resource(key: str) -> tuple[str, str]:
    """Plural and group of a key such as `/registry/secrets/default/pass`."""
    _, _, first, second, *_ = (*key.split("/"), "")
    places = _places()
    found = places.get(f"/registry/{first}/") or places.get(f"/registry/{first}/{second}/")
    return found or (second, first)


@cache
def _places() -> dict[str, tuple[str, str]]:
    """Where the built-in resources stand in etcd."""
    found: dict[str, tuple[str, str]] = {}
    for each in SCHEME.all_resources():
        found.setdefault(storage_prefix(each), (each.plural, each.group))
    return found
