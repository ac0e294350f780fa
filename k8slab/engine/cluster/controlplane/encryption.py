"""Encryption at rest of objects in etcd (`--encryption-provider-config`).

Follows `apiserver/pkg/server/options/encryptionconfig`. A lab stores objects unencrypted; the value shown for an etcd
key is derived from the configuration in effect when the key was written.
"""

from __future__ import annotations

import hashlib
from base64 import b64decode
from functools import cache
from typing import Any, ClassVar, NamedTuple

import msgspec

from k8slab.errors import quote
from k8slab.kube.api import documents
from k8slab.kube.api.base import KubeStruct
from k8slab.kube.api.codec import convert
from k8slab.kube.api.decoding import DecodeError
from k8slab.kube.api.scheme import SCHEME
from k8slab.kube.apiserver.registry.endpoint import storage_prefix

SIZES = {"aescbc": (16, 24, 32), "aesgcm": (16, 24, 32), "secretbox": (32,)}
"""The allowed key sizes of each provider, in bytes."""
BLOCK = 16


class Key(KubeStruct):
    """An encryption key and its name, which is recorded in the values that it encrypts."""

    GO_TYPE: ClassVar[str] = "v1.Key"
    name: str = ""
    secret: str = ""


class KeysConfiguration(KubeStruct):
    """Configuration of a provider that encrypts with local keys."""

    GO_TYPE: ClassVar[str] = "v1.AESConfiguration"
    keys: tuple[Key, ...] = ()


class KMSConfiguration(KubeStruct):
    """Configuration of the KMS provider, which calls an external service."""

    GO_TYPE: ClassVar[str] = "v1.KMSConfiguration"
    apiVersion: str = "v1"
    name: str = ""


class IdentityConfiguration(KubeStruct):
    """Configuration of the identity provider, which does not encrypt."""

    GO_TYPE: ClassVar[str] = "v1.IdentityConfiguration"


class ProviderConfiguration(KubeStruct):
    """One encryption provider; exactly one of its fields is set."""

    GO_TYPE: ClassVar[str] = "v1.ProviderConfiguration"
    aesgcm: KeysConfiguration | None = None
    aescbc: KeysConfiguration | None = None
    secretbox: KeysConfiguration | None = None
    identity: IdentityConfiguration | None = None
    kms: KMSConfiguration | None = None


class ResourceConfiguration(KubeStruct):
    """A set of resources and their providers; the first provider encrypts new writes."""

    GO_TYPE: ClassVar[str] = "v1.ResourceConfiguration"
    resources: tuple[str, ...] = ()
    providers: tuple[ProviderConfiguration, ...] = ()


class EncryptionConfiguration(KubeStruct):
    """The parts of an EncryptionConfiguration file that a lab reads."""

    GO_TYPE: ClassVar[str] = "v1.EncryptionConfiguration"
    resources: tuple[ResourceConfiguration, ...] = ()


class Rule(NamedTuple):
    """The provider that encrypts new values of some resources. `prefix` is "" for `identity`."""

    resources: tuple[str, ...]
    prefix: str
    secret: str


class EncryptionError(ValueError):
    """Raised for an encryption configuration that the API server rejects."""


def read(text: str) -> tuple[Rule, ...]:
    """Parse an EncryptionConfiguration into rules. Raise EncryptionError if it is invalid."""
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
        found.append(Rule(entry.resources, *_prefix_and_secret(*providers[0])))
    return tuple(found)


def _prefix_and_secret(name: str, about: Any) -> tuple[str, str]:
    """Return a provider's value prefix and its secret."""
    if name == "identity":
        return "", ""
    if name == "kms":
        return f"k8s:enc:kms:{about.apiVersion}:{about.name}:", about.name
    key = about.keys[0]
    return f"k8s:enc:{name}:v1:{key.name}:", key.secret


def _provider(path: str, provider: ProviderConfiguration) -> tuple[str, Any]:
    """Return a provider's name and configuration. Raise EncryptionError if it is invalid."""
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
    """Return the API server's fatal log line for an invalid configuration, or nothing if it is valid."""
    try:
        if text is not None:
            read(text)
    except EncryptionError as error:
        return (f'"command failed" err={quote(f"error while parsing file: {error}")}',)
    return ()


class Vault:
    """The history of encryption rules, by the revision from which each applied."""

    def __init__(self) -> None:
        self._eras: list[tuple[int, tuple[Rule, ...]]] = []

    def change(self, revision: int, text: str | None) -> None:
        """Apply an encryption configuration to the writes after a revision; None disables encryption."""
        rules = read(text) if text is not None else ()
        if rules != self._rules():
            self._eras.append((revision, rules))

    def dump(self) -> list[tuple[int, tuple[Rule, ...]]]:
        """Return each set of rules, with the revision after which it applied."""
        return [*self._eras]

    def resume(self, eras: Any) -> None:
        """Restore the state that `dump` returned, also from plain data."""
        self._eras = msgspec.convert(eras, list[tuple[int, tuple[Rule, ...]]])

    def _rules(self, revision: int | None = None) -> tuple[Rule, ...]:
        """Return the current rules, or those with which a revision was written."""
        eras = (rules for since, rules in reversed(self._eras) if revision is None or revision > since)
        return next(eras, ())

    def is_stale(self, key: str, revision: int) -> bool:
        """Return whether a key was written under other rules than the current ones.

        If so, even a no-op update rewrites it.
        """
        then, now = (_rule(rules, key) for rules in (self._rules(revision), self._rules()))
        return (then and then[1:]) != (now and now[1:])

    def sealed(self, key: str, revision: int, plain: bytes) -> bytes:
        """Return a key's value as etcd stores it, encrypted by the rules of the revision that wrote it."""
        rule = _rule(self._rules(revision), key)
        if rule is None:
            return plain
        size = BLOCK * (len(plain) // BLOCK + 2)
        return rule.prefix.encode() + hashlib.shake_256(f"{rule.secret}{key}{revision}".encode()).digest(size)


def _rule(rules: tuple[Rule, ...], key: str) -> Rule | None:
    """Return the rule that encrypts a key, or None. A resource's own rule takes precedence over wildcards."""
    if not rules:
        return None
    plural, group = _resource(key)
    for wanted in ((plural, group), ("*", group), ("*", "*")):
        for rule in rules:
            if any(_parts(name) == wanted for name in rule.resources):
                return rule if rule.prefix else None
    return None


def _parts(name: str) -> tuple[str, str]:
    """Split `secrets`, `deployments.apps`, `*.apps`, `*.` (the core group) or `*.*` into plural and group."""
    plural, _, group = name.partition(".")
    return plural, group


def _resource(key: str) -> tuple[str, str]:
    """Return the plural and group of a key such as `/registry/secrets/default/pass`."""
    _, _, first, second, *_ = (*key.split("/"), "")
    places = _places()
    found = places.get(f"/registry/{first}/") or places.get(f"/registry/{first}/{second}/")
    return found or (second, first)


@cache
def _places() -> dict[str, tuple[str, str]]:
    """Map the etcd key prefix of each built-in resource to its plural and group."""
    found: dict[str, tuple[str, str]] = {}
    for each in SCHEME.all_resources():
        found.setdefault(storage_prefix(each), (each.plural, each.group))
    return found
