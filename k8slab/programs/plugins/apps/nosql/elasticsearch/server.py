"""Elasticsearch: indices with their documents, the state of the cluster, and the lists of `_cat`."""

from __future__ import annotations

import hashlib
import json
import re
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any
from urllib.parse import parse_qs, unquote

from k8slab.base.sim.clock import MILLISECOND, SECOND
from k8slab.programs.plugins.apps.nosql.elasticsearch import security
from k8slab.programs.plugins.apps.nosql.elasticsearch.queries import aggregated, fits, mapping, ordered, unknown
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.admin_protocol import AdminCommand, Ensemble, neighbours
from k8slab.programs.runtime.exchange import Answer, HTTPRequest, Site, not_implemented
from k8slab.programs.runtime.origin import Origin, versions

Reply = tuple[int, Any]


OTHERS = frozenset("_snapshot _index_template _template _ilm _aliases _ingest _security _license".split())
"""The APIs that only store their input and return it unchanged."""
PAGE = {"size": 10, "from": 0}
"""The default pagination of a search."""


class Refused(Exception):
    """Raised for an invalid request, with the error's type and reason."""


def refusal(kind: str, reason: str, status: int = 400, **more: str) -> Reply:
    """Build an Elasticsearch error response."""
    why = {"type": kind, "reason": reason, **more}
    return status, {"error": {"root_cause": [why], **why}, "status": status}


@contextmanager
def understood(part: str) -> Iterator[None]:
    """Convert the errors from a malformed part of a request to a `parsing_exception`."""
    try:
        yield
    except (AttributeError, KeyError, StopIteration, TypeError, ValueError) as error:
        raise Refused("parsing_exception", f"[{part}] malformed") from error


def _number(name: str, value: Any) -> int:
    if not re.fullmatch(r"\d{1,9}", str(value)):
        raise Refused("illegal_argument_exception", f"Failed to parse int parameter [{name}] with value [{value}]")
    return int(value)


def _copies(settings: dict[str, Any], usual: int) -> int:
    """Return an index's `number_of_replicas`, which may be nested under `index`."""
    with understood("settings"):
        return _number("number_of_replicas", {**settings, **settings.get("index", {})}.get("number_of_replicas", usual))


def _nested(settings: dict[str, Any]) -> dict[str, Any]:
    """Expand dotted setting names into nested objects, as in responses.

    >>> _nested({"cluster.routing.allocation": "all"})
    {'cluster': {'routing': {'allocation': 'all'}}}
    """
    found: dict[str, Any] = {}
    for name, value in settings.items():
        place, (*path, last) = found, name.split(".")
        for part in path:
            place = place.setdefault(part, {})
        place[last] = value
    return found


def _action(line: str, count: int) -> tuple[str, dict[str, Any]]:
    """Parse an action line of `_bulk` into its action and metadata.

    `count` is the number of earlier actions. Raises Refused.
    """
    try:
        verb, about = next(iter(json.loads(line).items()))
        return str(verb), dict(about)
    except (AttributeError, StopIteration, TypeError, ValueError) as error:
        said = f"Malformed action/metadata line [{count * 2 + 1}], expected START_OBJECT"
        raise Refused("illegal_argument_exception", said) from error


def kept(site: Site) -> str:
    """Return the path of the file that stores the indices."""
    return "/usr/share/elasticsearch/data/indices.json"


def identity(text: str) -> str:
    """Derive an Elasticsearch-style ID from a string."""
    return hashlib.md5(text.encode()).hexdigest()[:20]


def web(request: HTTPRequest, site: Site, origin: Origin) -> Answer:
    """Answer a request."""
    if request.port != 9200:
        return Answer(-3)
    query = {name: each[0] for name, each in parse_qs(request.path.partition("?")[2], keep_blank_values=True).items()}
    node = Node(AdminCommand(origin, request._replace(body=""), site), request, query)
    try:
        parts = [unquote(part) for part in request.route.strip("/").split("/") if part]
        status, found = security.refused(site, request) or node.answer(parts)
    except Refused as refused:
        status, found = refusal(*refused.args)
    if isinstance(found, str):
        return Answer(
            status, found, (("content-type", "text/plain; charset=UTF-8"),), files=tuple(node.task.writes.items())
        )
    pretty = "pretty" in query or (not request.route.strip("/") and request.method == "GET")
    text = (
        json.dumps(found, indent=2, separators=(",", " : ")) + "\n"
        if pretty
        else json.dumps(found, separators=(",", ":"))
    )
    headers = (("X-elastic-product", "Elasticsearch"), ("content-type", "application/json"))
    return Answer(status, text, headers, files=tuple(node.task.writes.items()))


class Node:
    """An Elasticsearch node's handler for one request."""

    def __init__(self, task: AdminCommand, request: HTTPRequest, query: dict[str, str]) -> None:
        self.task, self.request, self.query, env = task, request, query, task.site.env
        self.name = env.get("node.name") or task.site.hostname
        self.cluster = env.get("cluster.name") or "docker-cluster"
        alone = env.get("discovery.type") == "single-node"
        seeds = re.split(r"[, ]+", env.get("discovery.seed_hosts") or env.get("discovery.zen.ping.unicast.hosts") or "")
        self.seeds = [each.partition(":")[0] for each in seeds if not alone]
        self.members = neighbours(task.site, *self.seeds)
        self.ensemble = Ensemble(task, "elasticsearch", self.members, 9300)
        self.data = self.ensemble.load()
        self.indices: dict[str, dict[str, Any]] = self.data.setdefault("indices", {})

    def answer(self, parts: list[str]) -> Reply:
        """Route the request, and return the status and the response body."""
        method = self.request.method
        if not parts:
            return 200, self._about()
        if parts[0] == "_cat":
            table = self._listed(parts[1] if len(parts) > 1 else "")
            return self._not_implemented() if table is None else (200, table)
        if parts[:2] == ["_cluster", "settings"]:
            return self._settings(method)
        if parts[:2] in (["_cluster", "health"], ["_cluster", "state"]):
            return 200, self._state(parts[1])
        if parts[0] == "_nodes":
            nodes = {identity(each): {"name": each, "ip": each, "version": self._version()} for each in self.members}
            return 200, {"_nodes": {"total": len(nodes)}, "cluster_name": self.cluster, "nodes": nodes}
        if parts[0] == "_bulk" or parts[-1] == "_bulk":
            return self._bulk("" if parts[0] == "_bulk" else parts[0])
        if parts[0] in OTHERS:
            return self._kept("/".join(parts), method)
        if parts[0] in ("_search", "_count", "_all"):
            parts = ["*", *parts]
        if parts[0].startswith("_"):
            return self._not_implemented()
        if len(parts) == 1:
            return self._index(parts[0], method)
        if parts[1] in ("_search", "_count"):
            return self._search(parts[0], parts[1])
        if parts[1] in ("_doc", "_create", "_update"):
            reply = self._document(parts[0], parts[2] if len(parts) > 2 else "", method)
            if method != "GET" and reply[0] < 300:
                self.ensemble.save(self.data)
            return reply
        if parts[1] == "_delete_by_query":
            return self._removed(parts[0])
        if parts[1] in ("_mapping", "_settings"):
            return self._index(parts[0], "PUT" if method == "PUT" else "GET", parts[1])
        if parts[1] in ("_refresh", "_flush", "_forcemerge"):
            return 200, {"_shards": {"total": 2, "successful": 1, "failed": 0}}
        if parts[1].startswith("_"):
            return self._not_implemented()
        return 400, {"error": f"no handler found for uri [{self.request.path}] and method [{method}]"}

    def _not_implemented(self) -> Reply:
        answer = not_implemented("Elasticsearch", self.request)
        return answer.status, answer.body

    def _called(self, address: str) -> str:
        """Return a member's name: this node's name, or the name of the seed Pod with that IP address."""
        if address in self._own():
            return self.name
        ask = self.task.site.ask
        pods = [name for name in self.seeds if re.search(r"-\d+(\.|$)", name)]
        named = (name for name in pods if ask is not None and address in ask(queries.Resolve(name)).addresses)
        return next(named, "").partition(".")[0] or address

    def _version(self) -> str:
        return versions(self.task.origin.tag, "9.2.2")["version"]

    def _about(self) -> dict[str, Any]:
        number = self._version()
        built = {"number": number, "build_flavor": "default", "build_type": "docker", "build_snapshot": False}
        return {"name": self.name, "cluster_name": self.cluster, "cluster_uuid": identity(self.cluster),
        "version": built,
                "tagline": "You Know, for Search"}  # fmt: skip

    def _health(self) -> str:
        copies = any(index["replicas"] for index in self.indices.values())
        return "yellow" if copies and len(self.members) == 1 else "green"

    def _state(self, what: str) -> dict[str, Any]:
        count, shards = len(self.members), len(self.indices)
        if what == "state":
            nodes = {identity(each): {"name": each, "transport_address": f"{each}:9300"} for each in self.members}
            return {"cluster_name": self.cluster, "cluster_uuid": identity(self.cluster),
            "version": self.data["version"],
                    "master_node": identity(self.members[0]), "nodes": nodes}  # fmt: skip
        spare = shards if self._health() == "yellow" else 0
        percent = 100.0 * shards / (shards + spare) if shards else 100.0
        return {
            "cluster_name": self.cluster, "status": self._health(), "timed_out": False, "number_of_nodes": count,
            "number_of_data_nodes": count, "active_primary_shards": shards, "active_shards": shards,
            "relocating_shards": 0, "initializing_shards": 0, "unassigned_shards": spare,
            "delayed_unassigned_shards": 0, "number_of_pending_tasks": 0, "number_of_in_flight_fetch": 0,
            "task_max_waiting_in_queue_millis": 0, "active_shards_percent_as_number": percent,
        }  # fmt: skip

    def _settings(self, method: str) -> Reply:
        """Get or update `_cluster/settings`. Settings are only stored, and `null` removes one."""
        held: dict[str, dict[str, Any]] = self.data.setdefault("settings", {"persistent": {}, "transient": {}})
        if method != "PUT":
            return 200, held
        with understood("settings"):
            given = {part: dict(self._body().get(part) or {}) for part in held}
        for part, settings in given.items():
            held[part] = {name: value for name, value in {**held[part], **settings}.items() if value is not None}
        self.ensemble.save(self.data)
        return 200, {"acknowledged": True, **{part: _nested(settings) for part, settings in given.items()}}

    def _listed(self, what: str) -> str | None:
        count = str(len(self.members))
        wall = self.task.site.wall
        tables: dict[str, Callable[[], tuple[list[str], list[list[str]]]]] = {
            "nodes": lambda: ("ip heap.percent ram.percent cpu load_1m load_5m load_15m node.role master name".split(),
                              [[each, "42", "71", "3", "0.12", "0.10", "0.08", "cdfhilmrstw", "*" if not at else "-",
                                self._called(each)] for at, each in enumerate(self.members)]),
            "health": lambda: (
                "epoch timestamp cluster status node.total node.data shards pri".split(),
                [[str(wall // SECOND), f"{wall // SECOND // 3600 % 24:02d}:{wall // SECOND // 60 % 60:02d}:"
                  f"{wall // SECOND % 60:02d}", self.cluster, self._health(), count, count, str(len(self.indices)),
                  str(len(self.indices))]]),
            "indices": lambda: (
                "health status index uuid pri rep docs.count docs.deleted store.size pri.store.size".split(),
                [[self._health(), "open", name, identity(name), "1", str(index["replicas"]),
                str(len(index["documents"])),
                  "0", "5kb", "5kb"] for name, index in sorted(self.indices.items())]),
            "count": lambda: (["epoch", "timestamp", "count"], [[str(wall // SECOND), "00:00:00", str(sum(
                len(index["documents"]) for index in self.indices.values()))]]),
            "shards": lambda: (
                "index shard prirep state docs store ip node".split(),
                [[name, "0", kind, state, *([str(len(index["documents"])), "5kb", self.members[0], self.name]
                                            if state == "STARTED" else ["", "", "", ""])]
                 for name, index in sorted(self.indices.items())
                 for kind, state in [("p", "STARTED"), *[("r", "UNASSIGNED" if len(self.members) == 1 else "STARTED")]
                                     * index["replicas"]]]),
            "allocation": lambda: (
                "shards disk.indices disk.used disk.avail disk.total disk.percent host ip node".split(),
                [[str(len(self.indices)), "5kb", "12.4gb", "87.6gb", "100gb", "12", each, each, self._called(each)]
                 for each in self.members]),
            "aliases": lambda: (["alias", "index", "filter", "routing.index"], []),
            "plugins": lambda: (["name", "component", "version"], []),
            "templates": lambda: (["name", "index_patterns", "order", "version"], []),
            "master": lambda: (["id", "host", "ip", "node"], [[identity(self.members[0]), self.members[0],
            self.members[0],
                                                              self.name]]),
        }  # fmt: skip
        if what not in tables:
            return None if what else "=^.^=\n" + "".join(f"/_cat/{name}\n" for name in tables)
        heads, rows = tables[what]()
        lines = [heads, *rows] if "v" in self.query else rows
        widths = [max(map(len, column)) for column in zip(*lines, strict=True)] if lines else []
        return "".join(" ".join(map(str.ljust, line, widths)).rstrip() + "\n" for line in lines)

    def _own(self) -> list[str]:
        return [each for each in self.members if each not in self.ensemble.copies]

    # -- indices ----------------------------------------------------------------------------------------------------

    def _body(self) -> dict[str, Any]:
        """Parse the request body. Raises Refused if it is not a JSON object."""
        try:
            found = json.loads(self.request.body or "{}")
        except ValueError as error:
            place = f"[{getattr(error, 'lineno', 1)}:{getattr(error, 'colno', 1)}] "
            raise Refused("x_content_parse_exception", place + getattr(error, "msg", str(error))) from error
        if not isinstance(found, dict):
            raise Refused("parsing_exception", "Expected [START_OBJECT] but found something else")
        return found

    def _missing(self, name: str) -> Reply:
        return refusal("index_not_found_exception", f"no such index [{name}]", 404, index=name)

    def _bulk(self, usual: str) -> Reply:
        """Handle `_bulk`, whose body has action lines, each followed by its document."""
        whole, items = self.request, list[dict[str, Any]]()
        lines = iter([line for line in whole.body.splitlines() if line.strip()])
        for line in lines:
            verb, about = _action(line, len(items))
            body = next(lines, "{}") if verb != "delete" else ""
            name = about.get("_index") or usual
            key = str(about.get("_id") or identity(f"{self.task.site.wall} {len(items)}"))
            self.request = whole._replace(body=body)
            try:
                if verb == "update":
                    self.request = whole._replace(body=json.dumps(self._body().get("doc", {})))
                status, found = self._document(name, key, "DELETE" if verb == "delete" else "PUT", verb == "update")
            except Refused as refused:
                status, told = refusal(*refused.args)
                found = {"_index": name, "_id": key, "error": told["error"]["root_cause"][0]}
            items.append({verb: {**found, "status": status}})
        self.request = whole
        self.ensemble.save(self.data)
        wrong = any(each["status"] >= 400 for item in items for each in item.values())
        return 200, {"took": 5, "errors": wrong, "items": items}

    def _kept(self, path: str, method: str) -> Reply:
        """Store or return repositories, templates and similar objects, which have no other effect."""
        held: dict[str, Any] = self.data.setdefault("others", {})
        if method in ("PUT", "POST"):
            held[path] = self._body()
            self.ensemble.save(self.data)
            if path.startswith("_snapshot/") and path.count("/") > 1:
                return 200, {"accepted": True}
            return 200, {"acknowledged": True}
        if method == "DELETE":
            held.pop(path, None)
            self.ensemble.save(self.data)
            return 200, {"acknowledged": True}
        found = {name[len(path) :].strip("/") or name.rpartition("/")[2]: each for name, each in held.items()
                 if name.startswith(path)}  # fmt: skip
        return (200, found) if found or "/" not in path else (404, {"error": f"[{path}] missing", "status": 404})

    def _removed(self, name: str) -> Reply:
        documents = self.indices.get(name, {}).get("documents", {})
        query = self._body().get("query", {})
        with understood("query"):
            gone = [key for key, each in documents.items() if fits(query, each["source"])]
        for key in gone:
            del documents[key]
        self.ensemble.save(self.data)
        return 200, {"took": 12, "timed_out": False, "total": len(gone), "deleted": len(gone), "failures": []}

    def _index(self, name: str, method: str, part: str = "") -> Reply:
        if part and method == "PUT" and name in self.indices:
            if part == "_settings":
                self.indices[name]["replicas"] = _copies(self._body(), self.indices[name]["replicas"])
            else:
                self.indices[name].setdefault("mapping", {}).update(self._body().get("properties", {}))
            self.ensemble.save(self.data)
            return 200, {"acknowledged": True}
        if method == "PUT":
            if name in self.indices:
                return refusal("resource_already_exists_exception", f"index [{name}/{identity(name)}] already exists")
            asked = self._body()
            given = (asked.get("mappings") or {}).get("properties", {})
            copies = _copies(asked.get("settings") or {}, 1)
            self.indices[name] = {"documents": {}, "replicas": copies, "mapping": given}
            self.ensemble.save(self.data)
            return 200, {"acknowledged": True, "shards_acknowledged": True, "index": name}
        if name not in self.indices:
            return self._missing(name)
        if method == "DELETE":
            del self.indices[name]
            self.ensemble.save(self.data)
            return 200, {"acknowledged": True}
        index = self.indices[name]
        fields = {**mapping(each["source"] for each in index["documents"].values()), **index.get("mapping", {})}
        mappings = {"properties": fields} if fields else {}
        about = {"number_of_shards": "1", "provided_name": name, "uuid": identity(name),
                 "number_of_replicas": str(index["replicas"])}  # fmt: skip
        whole = {"aliases": {}, "mappings": mappings, "settings": {"index": about}}
        return 200, {
            name: {part[1:] + "s" * (part == "_mapping"): whole[part[1:] + "s" * (part == "_mapping")]}
            if part
            else whole
        }

    def _document(self, name: str, key: str, method: str, part: bool = False) -> Reply:
        documents = self.indices.get(name, {}).get("documents", {})
        if method in ("PUT", "POST"):
            if name not in self.indices:
                self.indices[name] = {"documents": documents, "replicas": 1}
            key = key or identity(f"{self.task.site.wall} {len(documents)}")
            number = documents.get(key, {"version": 0})["version"] + 1
            source = self._body()
            if part or "/_update/" in self.request.route:
                source = {**documents.get(key, {}).get("source", {}), **(source if part else source.get("doc", {}))}
            documents[key] = {"version": number, "source": source}
            shards = {"total": 2, "successful": 1, "failed": 0}
            return 201 if number == 1 else 200, {"_index": name, "_id": key, "_version": number, "result":
                    "created" if number == 1 else "updated", "_shards": shards, "_seq_no": len(documents) - 1,
                    "_primary_term": 1}  # fmt: skip
        if name not in self.indices:
            return self._missing(name)
        if key not in documents:
            return 404, {"_index": name, "_id": key, "found": False}
        if method == "DELETE":
            number = documents.pop(key)["version"] + 1
            return 200, {"_index": name, "_id": key, "_version": number, "result": "deleted"}
        found = documents[key]
        return 200, {"_index": name, "_id": key, "_version": found["version"], "_seq_no": 0, "_primary_term": 1,
                     "found": True, "_source": found["source"]}  # fmt: skip

    def _search(self, pattern: str, what: str) -> Reply:
        wanted = re.compile("|".join(re.escape(each).replace(r"\*", ".*") for each in pattern.split(",")))
        names = [name for name in self.indices if wanted.fullmatch(name)]
        if not names and "*" not in pattern:
            return self._missing(pattern)
        asked = self._body()
        query = asked.get("query") or ({"query_string": {"query": self.query["q"]}} if "q" in self.query else {})
        if strange := unknown(query):
            return refusal("parsing_exception", f"unknown query [{strange}]")
        with understood("query"):
            hits = [{"_index": name, "_id": key, "_score": 1.0, "_source": each["source"]} for name in names
                    for key, each in self.indices[name]["documents"].items()
                    if fits(query, each["source"])]  # fmt: skip
        shards = {"total": len(names), "successful": len(names), "skipped": 0, "failed": 0}
        if what == "_count":
            return 200, {"count": len(hits), "_shards": shards}
        groups = asked.get("aggs") or asked.get("aggregations") or {}
        with understood("aggs"):
            more = {"aggregations": aggregated(groups, [hit["_source"] for hit in hits])} if groups else {}
        size, first = (_number(key, asked.get(key, self.query.get(key, usual))) for key, usual in PAGE.items())
        words = [each.partition(":") for each in self.query.get("sort", "").split(",") if each]
        if how := asked.get("sort") or [{field: way or "asc"} for field, _, way in words]:
            with understood("sort"):
                hits = ordered(hits, how)
        total = {"value": len(hits), "relation": "eq"}
        found = {"total": total, "max_score": hits[0]["_score"] if hits else None, "hits": hits[first : first + size]}
        took = 1 + self.task.site.wall // MILLISECOND % 5
        return 200, {"took": took, "timed_out": False, "_shards": shards, "hits": found, **more}
