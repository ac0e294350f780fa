"""Preparation of a manifest for the demo: the setup that Helm, an administrator or a cloud would do.

Users bring the output of `helm template` or manifests from their own clusters. The demo therefore creates missing
namespaces, ServiceAccounts and StorageClasses, fills in placeholders, applies CRDs first, and holds back Helm tests
until everything is running.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator
from typing import Any, NamedTuple

from k8slab.kube.api.documents import DocumentError, dump, load, split
from k8slab.kube.api.scheme import Scheme
from k8slab.notebook.demo.operators import GROUPS, Operator, defining, operating
from k8slab.notebook.demo.placeholders import fill, is_foreign
from k8slab.programs.containers.images.existence import slipped

HOOK = "helm.sh/hook"
TESTS = frozenset(("test", "test-success", "test-failure"))
INSTALLING = frozenset(("pre-install", "post-install", "crd-install"))
DEFINITION = "CustomResourceDefinition"
DEFAULT_CLASS = "standard"
IS_DEFAULT = "storageclass.kubernetes.io/is-default-class"
OLD_CLASS = "volume.beta.kubernetes.io/storage-class"
CLASS = """\
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: {}
  annotations: {{{}: "{}"}}
provisioner: k8s.io/minikube-hostpath
"""

OF_PODS = {
    "PriorityClass": "apiVersion: scheduling.k8s.io/v1\nkind: PriorityClass\nmetadata: {{name: {}}}\nvalue: 1000000\n",
    "RuntimeClass": "apiVersion: node.k8s.io/v1\nkind: RuntimeClass\nmetadata: {{name: {}}}\nhandler: runc\n",
}
"""Manifest templates for the classes that a Pod references in `priorityClassName` and `runtimeClassName`."""


class Part(NamedTuple):
    """A document of a manifest: its text, and the objects in it."""

    text: str
    objects: tuple[dict[str, Any], ...]

    @property
    def hooks(self) -> frozenset[str]:
        """The Helm hooks of this document, or an empty set for an ordinary document."""
        notes = _metadata(self.objects[0]).get("annotations") if self.objects else None
        return frozenset(word.strip() for word in str((notes or {}).get(HOOK, "")).split(",")) - {""}


class Application:
    """A manifest, split into parts in the order in which they are applied.

    Args:
        manifest: YAML or JSON. If it cannot be parsed, it stays a single part, so that kubectl reports the error.

    Attributes:
        filled: the value substituted for each placeholder, such as `${TAG}`.
    """

    def __init__(self, manifest: str) -> None:
        self.filled: dict[str, str] = {}
        try:
            self.parts = [_part(text, self.filled) for text in split(manifest) if text.strip()]
        except DocumentError:
            self.parts = [Part(manifest, ())]

        self.objects = [obj for part in self.parts for obj in part.objects]
        defining = [part for part in self.parts if part.objects and all(map(_defines, part.objects))]
        self._defining = defining if len(defining) < len(self.parts) else []
        spaces = [part for part in self.parts if part.objects and all(_is(obj, "Namespace") for obj in part.objects)]
        self._spaces = spaces if len(spaces) < len(self.parts) else []

    @property
    def definitions(self) -> str:
        """The CustomResourceDefinitions to apply first, because other parts may need them."""
        return _joined(self._defining)

    @property
    def spaces(self) -> str:
        """The manifest's Namespace objects, which are applied before the objects in them."""
        return _joined(self._spaces)

    def rest(self, scheme: Scheme) -> str:
        """Return the main manifest to apply: all parts of known kinds, except Helm hooks that run later.

        Webhook configurations come last, because their servers are not running yet and would be called for every later
        object.
        """
        return _joined(sorted((part for part in self._now(scheme) if not _is_nameless(part)), key=_intercepts))

    def nameless(self, scheme: Scheme) -> str:
        """Return the parts that use `generateName`, which need `kubectl create` instead of `apply`."""
        return _joined(filter(_is_nameless, self._now(scheme)))

    def _now(self, scheme: Scheme) -> list[Part]:
        now = (part for part in self.parts if not part.hooks or part.hooks & INSTALLING)
        before = (*self._defining, *self._spaces)
        return [part for part in now if part not in before and not _foreign(part, scheme)]

    @property
    def asks_a_cloud(self) -> bool:
        """True if a Service has type LoadBalancer, which needs a cloud provider."""
        return any(
            _is(obj, "Service") and (obj.get("spec") or {}).get("type") == "LoadBalancer" for obj in self.objects
        )

    @property
    def tests(self) -> str:
        """The parts that `helm test` runs."""
        return _joined(part for part in self.parts if part.hooks & TESTS)

    def foreign(self, scheme: Scheme) -> list[str]:
        """Return the third-party kinds in the manifest that the cluster has no definition for."""
        kinds = {f"{obj['kind']} ({obj['apiVersion']})" for part in self.parts for obj in _foreign(part, scheme)}
        return sorted(kinds)

    def operators(self, scheme: Scheme, any_kind: bool = False) -> list[Operator]:
        """Return the built-in operators that the manifest needs but does not include.

        With ``any_kind``, a kind that has no effect by itself counts too, such as a ServiceMonitor.
        """
        kinds = {(obj["apiVersion"], obj["kind"]) for part in self.parts for obj in _foreign(part, scheme)}
        return defining(kinds) if any_kind else operating(kinds)

    def outdated(self, scheme: Scheme) -> list[str]:
        """Return a message for each kind in a removed API version, naming the current version."""
        served = {resource.kind: resource for resource in reversed(scheme.all_resources())}
        known = {(resource.api_version, resource.kind) for resource in scheme.all_resources()}
        old = dict.fromkeys((str(obj.get("apiVersion")), str(obj.get("kind"))) for obj in self.objects)
        return [
            f"{kind} is in {served[kind].api_version} now; {version} is no longer served"
            for version, kind in old
            if (version, kind) not in known and kind in served and not is_foreign(version)
        ]

    @property
    def home(self) -> str:
        """The namespace that the manifest was rendered for, if its objects omit it; otherwise "".

        Helm takes the namespace from `--namespace`, but a role binding must name its ServiceAccount's namespace, which
        reveals it.
        """
        accounts = {
            _name(obj) for obj in self.objects if _is(obj, "ServiceAccount") and not _metadata(obj).get("namespace")
        }
        subjects = (each for obj in self.objects for each in _subjects(obj))
        found = {
            str(each["namespace"]) for each in subjects if str(each.get("name")) in accounts and each.get("namespace")
        }
        return found.pop() if len(found) == 1 else ""

    def namespaces(self) -> list[str]:
        """Return the namespaces that the manifest uses but does not define."""
        brought = {_name(obj) for obj in self.objects if obj.get("kind") == "Namespace"}
        wanted = dict.fromkeys([self.home, *(_metadata(obj).get("namespace") for obj in self.objects)])
        return [str(name) for name in wanted if name and name not in brought]

    def accounts(self) -> list[tuple[str, str]]:
        """Return (namespace, name) for each ServiceAccount that Pods use but the manifest lacks, except typos."""
        brought = {(_metadata(obj).get("namespace"), _name(obj)) for obj in self.objects if _is(obj, "ServiceAccount")}
        wanted = dict.fromkeys(
            (_metadata(obj).get("namespace"), name)
            for obj in self.objects
            if not _defines(obj)
            for name in _values(obj, "serviceAccountName")
        )
        return [
            (str(space or self.home or "default"), name)
            for space, name in wanted
            if name != "default" and not any(name == other or slipped(name, str(other)) for _, other in brought)
        ]

    def loaded(self) -> list[str]:
        """Return the images with `imagePullPolicy: Never`, which users load onto their nodes themselves."""
        found = (each for obj in self.objects if not _defines(obj) for each in _holders(obj, "imagePullPolicy"))
        return list(dict.fromkeys(str(each.get("image")) for each in found if each["imagePullPolicy"] == "Never"))

    def classes(self, there: Collection[str] = ()) -> list[str]:
        """Return YAML for the classes that volume claims and Pods reference but the manifest does not define.

        `there` holds the names of the cluster's existing StorageClasses.
        """
        objects = [obj for obj in self.objects if not _defines(obj)]
        brought = {_name(obj) for obj in objects if obj.get("kind") == "StorageClass"}
        brought |= {
            name
            for obj in objects
            if _is(obj, "PersistentVolume")
            for name in (*_values(obj, "storageClassName"), *_values(obj, OLD_CLASS))
        }
        has_default = any((_metadata(obj).get("annotations") or {}).get(IS_DEFAULT) == "true" for obj in objects)
        wanted = dict.fromkeys(claim.get("storageClassName") for obj in objects for claim in _claims(obj))
        wanted |= dict.fromkeys(name for obj in objects for name in _values(obj, OLD_CLASS))
        claims = {_name(obj) for obj in objects if _is(obj, "PersistentVolumeClaim")}
        if not claims.issuperset(name for obj in objects for name in _values(obj, "claimName")):
            wanted.setdefault(None)  # claims that users create manually beforehand use the default class
        if None in wanted and not has_default:
            wanted = {DEFAULT_CLASS: None, **wanted}
        names = [name for name in wanted if name and name not in brought and name not in there]
        has_default = has_default or None not in wanted
        return [
            CLASS.format(name, IS_DEFAULT, str(name == DEFAULT_CLASS and not has_default).lower()) for name in names
        ] + [text.format(name) for kind, text in OF_PODS.items() for name in self._named(kind)]

    def _named(self, kind: str) -> list[str]:
        """Return the classes of a kind that Pods reference but neither the manifest nor the cluster has."""
        field = kind[0].lower() + kind[1:] + "Name"
        brought = {_name(obj) for obj in self.objects if _is(obj, kind)}
        wanted = dict.fromkeys(name for obj in self.objects if not _defines(obj) for name in _values(obj, field))
        return [name for name in wanted if name not in brought and not name.startswith("system-")]


def _values(value: Any, field: str) -> Iterator[str]:
    """Yield the string values of a field at any depth in an object."""
    return (each[field] for each in _holders(value, field))


def _holders(value: Any, field: str) -> Iterator[dict[str, Any]]:
    """Yield the nested dicts in which a field has a non-empty string value."""
    if isinstance(value, dict):
        if isinstance(value.get(field), str) and value[field]:
            yield value
        for each in value.values():
            yield from _holders(each, field)
    elif isinstance(value, list):
        for each in value:
            yield from _holders(each, field)


def _part(text: str, places: dict[str, str]) -> Part:
    given = load(text)
    value = fill(given, places)
    text = text if value == given else dump(value)
    items = value.get("items") if isinstance(value, dict) and str(value.get("kind")).endswith("List") else None
    found = items if isinstance(items, list) else [value]
    return Part(text, tuple(each for each in found if isinstance(each, dict) and _is_regular(each)))


def _is_regular(obj: dict[str, Any]) -> bool:
    """Return whether an object's names are strings and its sections are dicts. kubectl reports other objects."""
    metadata = obj.get("metadata") or {}
    if not isinstance(metadata, dict):
        return False
    parts = (obj.get("spec"), metadata.get("annotations"), metadata.get("labels"))
    names = (metadata.get("name"), metadata.get("namespace"))
    return all(isinstance(each or {}, dict) for each in parts) and all(isinstance(each or "", str) for each in names)


def _is_nameless(part: Part) -> bool:
    return any(_metadata(obj).get("generateName") and not _name(obj) for obj in part.objects)


def _intercepts(part: Part) -> bool:
    return any(str(obj.get("kind")).endswith("WebhookConfiguration") for obj in part.objects)


def _subjects(obj: dict[str, Any]) -> Iterator[dict[str, Any]]:
    """Yield the subjects of a role binding."""
    found = obj.get("subjects")
    yield from (each for each in (found if isinstance(found, list) else ()) if isinstance(each, dict))


def _joined(parts: Any) -> str:
    return "\n---\n".join(part.text for part in parts)


def _is(obj: dict[str, Any], kind: str) -> bool:
    return obj.get("kind") == kind


def _defines(obj: dict[str, Any]) -> bool:
    return _is(obj, DEFINITION)


def _metadata(obj: dict[str, Any]) -> dict[str, Any]:
    found = obj.get("metadata")
    return found if isinstance(found, dict) else {}


def _name(obj: dict[str, Any]) -> Any:
    return _metadata(obj).get("name")


def _foreign(part: Part, scheme: Scheme) -> list[dict[str, Any]]:
    """Return a part's objects from third-party APIs that the cluster has no definition for."""
    known = scheme.all_resources()
    own, kinds = {each.group for each in known} - GROUPS, {(each.group, each.kind) for each in known}
    groups = ((obj, str(obj.get("apiVersion", "")).rpartition("/")[0]) for obj in part.objects)
    return [obj for obj, group in groups if "." in group and group not in own and (group, obj.get("kind")) not in kinds]


def _claims(value: Any) -> Iterator[dict[str, Any]]:
    """Yield the PersistentVolumeClaim specs at any depth in an object."""
    if isinstance(value, dict):
        has_name = isinstance(value.get("storageClassName") or "", str)
        if "accessModes" in value and isinstance(value.get("resources"), dict) and has_name:
            yield value
        for each in value.values():
            yield from _claims(each)
    elif isinstance(value, list):
        for each in value:
            yield from _claims(each)
