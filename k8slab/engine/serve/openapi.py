"""The `/openapi/v3` and `/openapi/v2` documents, which list the API's operations and schemas.

kubectl reads them for `explain`, for `apply`'s patches and to know whether the server validates fields itself.
"""

from __future__ import annotations

import hashlib
from collections.abc import Iterable
from functools import lru_cache
from typing import TYPE_CHECKING, Any

from k8slab.engine.serve import swagger
from k8slab.engine.serve.exchange import JSON, TEXT
from k8slab.kube.api.codec import to_dict
from k8slab.kube.api.custom_schemas import PRESERVES, published
from k8slab.kube.api.meta_v1 import ListMeta, ObjectMeta
from k8slab.kube.api.request import Response
from k8slab.kube.api.schema import Definitions, Schema, object_meta, type_meta
from k8slab.kube.api.scheme import NoMatch, Resource
from k8slab.kube.apiserver.encoding import encode

if TYPE_CHECKING:
    from k8slab.kube.apiserver import APIServer

OTHERS = (".well-known/openid-configuration", "openid/v1/jwks", "version")
PATCHES = (
    "application/apply-patch+yaml",
    "application/json-patch+json",
    "application/merge-patch+json",
    "application/strategic-merge-patch+json",
)
WRITING = ("dryRun", "fieldManager", "fieldValidation")
LISTING = (
    *("allowWatchBookmarks", "continue", "fieldSelector", "labelSelector", "limit", "resourceVersion"),
    *("resourceVersionMatch", "sendInitialEvents", "timeoutSeconds", "watch"),
)
DELETING = ("dryRun", "gracePeriodSeconds", "orphanDependents", "propagationPolicy")
NUMBERS = ("limit", "timeoutSeconds", "gracePeriodSeconds")
SWITCHES = ("allowWatchBookmarks", "sendInitialEvents", "watch", "orphanDependents", "force")
METHODS = {
    "create": ("post", "post"),
    "delete": ("delete", "delete"),
    "deletecollection": ("delete", "deletecollection"),
    "get": ("get", "get"),
    "list": ("get", "list"),
    "patch": ("patch", "patch"),
    "update": ("put", "put"),
}
ON_COLLECTION = ("create", "deletecollection", "list")
PARAMETERS = {
    "create": WRITING,
    "update": WRITING,
    "patch": (*WRITING, "force"),
    "list": LISTING,
    "deletecollection": (*LISTING, *DELETING),
    "delete": DELETING,
}


class OpenAPI:
    """The OpenAPI documents of an API server, built on first request and rebuilt when CRDs change."""

    def __init__(self, server: APIServer) -> None:
        self._server = server
        self._made: dict[str, tuple[tuple[object, ...], bytes]] = {}
        self._builtin: dict[str, Any] = {}

    def document(self, path: str, accept: str = "") -> tuple[Response, str]:
        """Return the response and content type for a path below `/openapi/`."""
        if path == "/openapi/v2" and any(name in accept for name in swagger.ASKED):
            return Response(200, self._cached("v2.protobuf")), swagger.MEDIA_TYPE
        response = self._in_json(path)
        # The list of documents is JSON, but upstream's handler leaves it to Go to guess the type.
        return response, JSON if response.is_success and path != "/openapi/v3" else TEXT

    def _in_json(self, path: str) -> Response:
        if path == "/openapi/v3":
            return Response(200, {"paths": {name: self._entry(name) for name in self._names()}})
        if path == "/openapi/v2":
            return Response(200, self._cached("v2"))
        name = path.removeprefix("/openapi/v3/")
        if name not in self._names():
            return Response(404, "404 page not found\n")
        return Response(200, self._cached(name))

    def _names(self) -> list[str]:
        versions = {_root(resource) for resource in self._resources()}
        groups = {name.rpartition("/")[0] for name in versions}
        return sorted({"api", "apis", *OTHERS, *versions, *groups})

    def _resources(self) -> tuple[Resource, ...]:
        return tuple(each for each in self._server.scheme.all_resources() if not each.untyped)

    def _entry(self, name: str) -> dict[str, str]:
        return {"serverRelativeURL": f"/openapi/v3/{name}?hash={digest(self._cached(name))}"}

    def _cached(self, name: str) -> bytes:
        version = (self._server.version, *self._version(name))
        found = self._made.get(name)
        if found is None or found[0] != version:
            found = self._made[name] = (version, self._document(name))
        return found[1]

    def _version(self, name: str) -> tuple[int, ...]:
        """Return a document's cache key: the revisions of all CRDs, or () if it has no custom resources."""
        if name.startswith("v2") or any(each.custom and _root(each) == name for each in self._resources()):
            definitions = self._server.store.range("/registry/apiextensions.k8s.io/customresourcedefinitions/")
            return tuple(each.mod_revision for each in definitions)
        return ()

    def _document(self, name: str) -> bytes:
        if name == "builtin.protobuf":
            return swagger.encode(self._builtin_v2())
        if not name.startswith("v2"):
            return encode(self._v3(name))
        builtin, custom = self._builtin_v2(), self._v2(custom=True)
        if name == "v2":
            return encode(custom | {part: builtin[part] | custom[part] for part in ("paths", "definitions")})
        added = {key: schema for key, schema in custom["definitions"].items() if key not in builtin["definitions"]}
        # A protobuf decoder merges concatenated messages, so the large built-in part is encoded only once.
        more = swagger.encode(custom | {"definitions": added}) if added else b""
        return self._cached("builtin.protobuf") + more

    def _builtin_v2(self) -> dict[str, Any]:
        """Return the part of the v2 document that no CRD changes."""
        if not self._builtin or self._builtin["info"]["version"] != self._server.version:
            self._builtin = self._v2(custom=False)
        return self._builtin

    def _v3(self, name: str) -> dict[str, Any]:
        definitions = Definitions("#/components/schemas/")
        paths: dict[str, Any] = {}
        for resource in self._resources():
            if _root(resource) == name:
                paths |= Paths(self._server, definitions, resource).made()
        return {
            "openapi": "3.0.0",
            "info": {"title": "Kubernetes", "version": self._server.version},
            "paths": paths,
            "components": {"schemas": dict(sorted(definitions.schemas.items()))},
        }

    def _v2(self, custom: bool) -> dict[str, Any]:
        definitions = Definitions("#/definitions/")
        paths: dict[str, Any] = {}
        for resource in self._resources():
            if resource.custom == custom:
                paths |= Paths(self._server, definitions, resource).made()
        return {
            "swagger": "2.0",
            "info": {"title": "Kubernetes", "version": self._server.version},
            "paths": paths,
            "definitions": dict(sorted(definitions.schemas.items())),
        }


class Paths:
    """A builder of the OpenAPI paths and operations of one resource and its subresources."""

    def __init__(self, server: APIServer, definitions: Definitions, resource: Resource) -> None:
        self._server, self._definitions, self._resource = server, definitions, resource
        self._is_v3 = definitions.prefix.startswith("#/components")

    def made(self) -> dict[str, Any]:
        """Return the resource's OpenAPI operations, by URL path."""
        resource = self._resource
        root = f"/{_root(resource)}"
        scope = "/namespaces/{namespace}" if resource.namespaced else ""
        collection, item = f"{root}{scope}/{resource.plural}", f"{root}{scope}/{resource.plural}/{{name}}"
        schema, many = self._schema(), self._list_schema()
        verbs = set(resource.verbs)
        paths = {
            collection: self._operations(verbs.intersection(ON_COLLECTION), collection, schema, many),
            item: self._operations(verbs.intersection(METHODS).difference(ON_COLLECTION), item, schema, many),
        }
        if resource.namespaced and "list" in verbs:
            everywhere = f"{root}/{resource.plural}"
            paths[everywhere] = self._operations({"list"}, everywhere, schema, many)
        for each in resource.subresources:
            path = f"{item}/{each.name}"
            shape = self._subresource_schema(each.api_version, each.kind, schema)
            paths[path] = self._operations(set(each.verbs).intersection(METHODS), path, shape, many)
        return {path: operations for path, operations in paths.items() if len(operations) > 1}

    def _operations(self, verbs: Iterable[str], path: str, schema: Schema, many: Schema) -> dict[str, Any]:
        names = [name for name in ("name", "namespace") if f"{{{name}}}" in path]
        found: dict[str, Any] = {"parameters": [self._parameter(name, "path") for name in names]}
        for verb in sorted(verbs):
            method, action = METHODS[verb]
            found[method] = self._operation(verb, action, many if verb == "list" else schema)
        return found

    def _operation(self, verb: str, action: str, schema: Schema) -> dict[str, Any]:
        resource = self._resource
        parameters = [self._parameter(name, "query") for name in (*PARAMETERS.get(verb, ()), "pretty")]
        operation: dict[str, Any] = {"parameters": parameters, "x-kubernetes-action": action}
        operation["x-kubernetes-group-version-kind"] = {
            "group": resource.group,
            "kind": resource.kind,
            "version": resource.version,
        }
        codes = {"create": (200, 201, 202), "update": (200, 201), "patch": (200, 201)}.get(verb, (200,))
        body = {} if verb == "patch" else schema
        if verb in ("create", "update", "patch"):
            # kubectl learns from this list that custom resources do not support strategic merge patch.
            patches = PATCHES[:-1] if resource.custom else PATCHES
            self._add_body(operation, patches if verb == "patch" else ("application/json", "application/yaml"), body)
        operation["responses"] = {str(code): self._answer(schema) for code in codes}
        return operation

    def _add_body(self, operation: dict[str, Any], types: Iterable[str], schema: Schema) -> None:
        shape = schema or {"type": "object"}
        if self._is_v3:
            content = {each: {"schema": shape} for each in types}
            operation["requestBody"] = {"content": content, "required": True}
        else:
            operation["consumes"] = list(types)
            operation["parameters"].append({"name": "body", "in": "body", "required": True, "schema": shape})

    def _answer(self, schema: Schema) -> dict[str, Any]:
        if self._is_v3:
            return {"description": "OK", "content": {"application/json": {"schema": schema}}}
        return {"description": "OK", "schema": schema}

    def _parameter(self, name: str, place: str) -> dict[str, Any]:
        kind = "integer" if name in NUMBERS else "boolean" if name in SWITCHES else "string"
        schema = {"type": kind, "uniqueItems": True}
        required = {"required": True} if place == "path" else {}
        parameter: dict[str, Any] = {"name": name, "in": place, **required}
        return parameter | ({"schema": schema} if self._is_v3 else schema)

    # -- schemas -------------------------------------------------------------------------

    def _schema(self) -> Schema:
        resource = self._resource
        if not resource.custom:
            return self._definitions.reference(resource.cls)
        standard = {**type_meta(), "metadata": object_meta(self._definitions.reference(ObjectMeta))}
        schema = published(self._custom() or {"type": "object", PRESERVES: True}, standard, self._is_v3)
        kind = {"group": resource.group, "kind": resource.kind, "version": resource.version}
        schema["x-kubernetes-group-version-kind"] = [kind]
        return self._definitions.add(self._custom_name(), schema)

    def _custom_name(self) -> str:
        resource = self._resource
        return ".".join((*reversed(resource.group.split(".")), resource.version, resource.kind))

    def _custom(self) -> Schema | None:
        """Return the OpenAPI schema of a custom resource from its CRD, or None if it has none."""
        resource = self._resource
        name = f"{resource.plural}.{resource.group}"
        definition = self._server.peek("customresourcedefinitions", name, group="apiextensions.k8s.io")
        versions = to_dict(definition)["spec"]["versions"] if definition is not None else ()
        found: dict[str, Any] = next((each for each in versions if each["name"] == resource.version), {})
        return (found.get("schema") or {}).get("openAPIV3Schema")

    def _list_schema(self) -> Schema:
        resource = self._resource
        if not resource.custom:
            return self._definitions.list_of(resource.cls) if "list" in resource.verbs else {}
        items, metadata = {"type": "array", "items": self._schema()}, self._definitions.reference(ListMeta)
        kind = {"group": resource.group, "kind": resource.list_kind, "version": resource.version}
        schema = {
            "description": f"{resource.list_kind} is a list of {resource.kind}",
            "type": "object",
            "required": ["items"],
            "properties": {
                **type_meta(),
                "items": items,
                "metadata": {"allOf": [metadata]} if self._is_v3 else metadata,
            },
            "x-kubernetes-group-version-kind": [kind],
        }
        return self._definitions.add(f"{self._custom_name()}List", schema)

    def _subresource_schema(self, api_version: str, kind: str, schema: Schema) -> Schema:
        if not kind or kind.endswith("Options") or kind == self._resource.kind:
            return schema
        try:
            cls = self._server.scheme.class_of(api_version or self._resource.api_version, kind)
        except NoMatch:
            return schema
        return self._definitions.reference(cls)


@lru_cache(maxsize=4)
def digest(document: bytes) -> str:
    """Return the hash of a document, which is also its ETag."""
    return hashlib.sha512(document).hexdigest().upper()


def _root(resource: Resource) -> str:
    return f"apis/{resource.api_version}" if resource.group else f"api/{resource.version}"
