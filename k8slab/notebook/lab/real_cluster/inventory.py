"""The objects imported from a real cluster, with warnings about omitted or changed ones. Secret values are removed."""

from __future__ import annotations

import base64
import hashlib
import re
import textwrap
from collections.abc import Iterable
from typing import Any

from k8slab.base.i18n import _
from k8slab.base.sim.seed import uuid_text
from k8slab.engine.cluster.persistence.encoding import encode_record
from k8slab.engine.cluster.persistence.packing import pack, unpack
from k8slab.errors import K8sLabError
from k8slab.kube.api.codec import convert
from k8slab.kube.api.decoding import DecodeError
from k8slab.kube.api.documents import map_at
from k8slab.kube.api.meta_v1 import ObjectMeta
from k8slab.kube.api.scheme import SCHEME, Resource
from k8slab.kube.rules.defaults import set_defaults
from k8slab.kube.rules.validation import validate_create

#: The resources that are imported into a simulated copy (twin) of a real cluster. Webhooks, APIServices and custom
#: resources are left out, because their servers do not run in the twin.
RESOURCES = tuple(
    SCHEME.resource(name)
    for name in """
    nodes namespaces priorityclasses runtimeclasses storageclasses csidrivers csinodes csistoragecapacities
    volumeattachments persistentvolumes persistentvolumeclaims serviceaccounts configmaps secrets limitranges
    resourcequotas deployments replicasets replicationcontrollers statefulsets daemonsets controllerrevisions cronjobs
    jobs horizontalpodautoscalers poddisruptionbudgets pods services endpoints endpointslices ingressclasses ingresses
    networkpolicies clusterroles clusterrolebindings roles rolebindings events
    """.split()
)
_BY_KIND = {(resource.api_version, resource.kind): resource for resource in RESOURCES}
PLACEHOLDER = base64.b64encode(b"placeholder").decode()
#: The maximum number of object names listed in one import warning.
MOST_NAMED = 12
#: Validation errors that would make a controller fail. Other rules apply only to new objects, or differ by version.
_FATAL = ("Required value", "Invalid value")
#: The exceptions that reading an object raises if a required value is missing or malformed.
MALFORMED = (AttributeError, LookupError, TypeError, ValueError, ArithmeticError)


class RealClusterError(K8sLabError):
    """A dump or kubeconfig cannot be used, or a real cluster cannot be read."""


class Inventory:
    """The objects to import from a real cluster, by kind, and the import warnings for the user.

    Attributes:
        listed: The kinds that the source has listed. If an object of such a kind is missing, it does not exist.
        date: When the cluster was read, in Unix seconds, or 0 if the source does not say.
    """

    def __init__(self) -> None:
        self.objects: dict[str, dict[tuple[str, str], Any]] = {resource.kind: {} for resource in RESOURCES}
        self.listed: set[str] = set()
        self.date = 0
        self._notes: dict[str, dict[str, None]] = {}

    def packed(self) -> str:
        """Return the objects, the listed kinds and the date as compressed text."""
        head = {"listed": sorted(self.listed), "date": self.date}
        return pack(map(encode_record, (head, *self.of(*self.objects))))

    @classmethod
    def unpacked(cls, text: str) -> Inventory:
        """Return the inventory of a text from `packed`."""
        inventory, (head, *objects) = cls(), unpack(text)
        inventory.listed, inventory.date = set(head["listed"]), head["date"]
        for data in objects:
            inventory.put(convert(data, _BY_KIND[data["apiVersion"], data["kind"]].cls, False))
        return inventory

    def namespaces(self) -> set[str] | None:
        """Return the namespaces that were read, or None if they include `kube-system` and so seem to be all."""
        found = {namespace for objects in self.objects.values() for namespace, _name in objects} - {""}
        return None if "kube-system" in found and len(found) > 1 else found

    def of(self, *kinds: str) -> list[Any]:
        """Return the imported objects of the given kinds."""
        return [obj for kind in kinds for obj in self.objects[kind].values()]

    def get(self, kind: str, namespace: str | None, name: str) -> Any:
        """Return the imported object with this kind, namespace and name, or None."""
        return self.objects[kind].get((namespace or "", name))

    def put(self, obj: Any) -> None:
        """Add or replace an object."""
        self.objects[obj.kind][obj.metadata.namespace or "", obj.metadata.name] = obj

    def note(self, sentence: str, name: str) -> None:
        """Add an object's name to an import warning. ``sentence`` is the warning, with a ``{names}`` field."""
        self._notes.setdefault(sentence, {})[name] = None

    def notes(self) -> list[str]:
        """Return the import warnings, each with all the names that it applies to."""
        return [sentence.format(names=listing(names)) for sentence, names in self._notes.items()]

    def add(self, data: dict[str, Any]) -> None:
        """Add an object from its JSON form. Raises RealClusterError if it is invalid."""
        resource = _BY_KIND.get((data["apiVersion"], data["kind"]))
        if resource is None:
            self.note(_("Kinds that were left out: {names}."), f"{data['kind']} ({data['apiVersion']})")
            return
        unknown: list[str] = []
        name = f"{resource.kind} {map_at(data, 'metadata').get('name') or ''}".strip()
        try:
            obj = set_defaults(decode(resource, data, unknown))
            # A Secret's placeholders are not valid for every type, and Events have looser rules once they are stored.
            errors = [] if resource.kind in ("Secret", "Event") else validate_create(obj)
        except (DecodeError, *MALFORMED) as error:
            raise RealClusterError(_("{name} cannot be read: {error}").format(name=name, error=error)) from None
        if not (obj.metadata.uid and obj.metadata.name and bool(obj.metadata.namespace) == resource.namespaced):
            text = _(
                "{name} lacks its uid, name or namespace, so it does not come from `kubectl get`. "
                "To create objects from a manifest, use lab.apply()."
            )
            raise RealClusterError(text.format(name=name))
        for problem in unknown:
            field = re.sub(r"\[\d+\]", "[]", problem.partition('"')[2].rstrip('"'))
            self.note(_("Unknown fields that were left out: {names}."), f"{resource.kind}.{field}")
        fatal = next((error for error in errors if error.type in _FATAL), None)
        self.listed.add(resource.kind)
        if fatal is None:
            self.put(obj)
        else:
            self.note(_("Objects that were left out because a field is invalid: {names}."), f"{name} ({fatal.field})")


def decode(resource: Resource, data: dict[str, Any], unknown: list[str] | None = None) -> Any:
    """Return the typed object, without managedFields and Secret values. Raises DecodeError."""
    metadata = {name: value for name, value in map_at(data, "metadata").items() if name != "managedFields"}
    data = {**data, "apiVersion": resource.api_version, "kind": resource.kind, "metadata": metadata}
    if resource.kind == "Secret":
        # kubectl and other tools copy the values into annotations, such as last-applied-configuration.
        annotations = map_at(metadata, "annotations").items()
        kept = {key: text for key, text in annotations if key.startswith("kubernetes.io/service-account.")}
        metadata["annotations"] = kept or None
        data["data"] = dict.fromkeys((*map_at(data, "data"), *map_at(data, "stringData")), PLACEHOLDER) or None
        data.pop("stringData", None)
    elif resource.kind == "ConfigMap" and map_at(metadata, "labels").get("owner") == "helm":
        # Helm can store a release in a ConfigMap, and the release contains the manifests of its Secrets.
        metadata["annotations"] = None
        data["data"] = dict.fromkeys(map_at(data, "data"), "placeholder") or None
    return convert(data, resource.cls, False, unknown)


def made_up(kind: str, namespace: str | None, name: str) -> ObjectMeta:
    """Return metadata for a placeholder object, with a UID derived from its name."""
    uid = uuid_text(hashlib.sha256(f"{kind}/{namespace}/{name}".encode()).hexdigest())
    return ObjectMeta(name=name, namespace=namespace, uid=uid, annotations={"k8slab.io/placeholder": "true"})


def say(*notes: str) -> None:
    """Print import warnings, wrapped at 80 columns to fit beside the dock panel."""
    for note in notes:
        print(textwrap.fill(note, 80, subsequent_indent="  ", break_on_hyphens=False, break_long_words=False))


def listing(names: Iterable[str]) -> str:
    """Join names with commas for a warning. Control characters are removed, and a long list is shortened."""
    shown = ["".join(filter(str.isprintable, name)) for name in sorted(names)]
    if len(shown) <= MOST_NAMED:
        return ", ".join(shown)
    return _("{names} and {count} more").format(names=", ".join(shown[:MOST_NAMED]), count=len(shown) - MOST_NAMED)
