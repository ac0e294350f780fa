"""Sample microservice applications that store their data in databases: Sock Shop and Yelb."""

from __future__ import annotations

import json
from typing import Any
from urllib.parse import parse_qs, unquote

from k8slab.base.sim.timestamps import rfc3339
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.exchange import Answer, HTTPRequest, Site
from k8slab.programs.runtime.origin import Origin

JSON = (("Content-Type", "application/json; charset=utf-8"),)
HTML = (("Content-Type", "text/html; charset=UTF-8"),)
BEHIND = {
    "catalogue": "catalogue", "tags": "catalogue", "cart": "carts", "orders": "orders", "login": "user",
    "register": "user", "customers": "user", "addresses": "user", "cards": "user",
}  # fmt: skip
"""The backend Service for each part of the front end's API."""
SOCKS = (
    "select sock.sock_id, sock.name, description, image_url_1, image_url_2, price, count, group_concat(tag.name) "
    "from sock join sock_tag on sock.sock_id = sock_tag.sock_id join tag on sock_tag.tag_id = tag.tag_id "
    "group by sock.sock_id order by sock.sock_id"
)
RESTAURANTS = ("outback", "bucadibeppo", "ihop", "chipotle")


def _query(site: Site, protocol: str, place: tuple[str, int], login: dict[str, str], sql: str) -> list[Any] | None:
    """Run a query on a remote database and return the rows, or None on an error or if it is unreachable."""
    request = HTTPRequest(protocol=protocol, body=json.dumps({**login, "sql": sql, "local": False}), host=place[0])
    answer = site.ask(queries.Exchange(*place, request._replace(port=place[1]))) if site.ask is not None else Answer(0)
    reply = json.loads(answer.body) if answer.status == 200 else {"error": ""}
    return None if "error" in reply else list(reply.get("rows") or ())


def _json(data: Any, status: int = 200) -> Answer:
    return Answer(status, json.dumps(data, separators=(",", ":"), ensure_ascii=False) + "\n", JSON)


def front_end(request: HTTPRequest, site: Site, origin: Origin) -> Answer:
    """Answer a request as Sock Shop's front end, which serves its page and proxies to the backend Services."""
    service = BEHIND.get(request.route.strip("/").partition("/")[0])
    if service is None:
        page = '<!DOCTYPE html>\n<html lang="en">\n<head>\n    <title>WeaveSocks</title>\n</head>\n</html>\n'
        return Answer(200, page, HTML) if request.route in ("/", "/index.html") else Answer(404, "", HTML)
    onward = request._replace(host=service, port=80, hops=request.hops + 1)
    answer: Answer = site.ask(queries.Exchange(service, 80, onward)) if site.ask is not None else Answer(0)
    if answer.status > 0:
        return Answer(answer.status, answer.body, answer.headers)
    return _json({"message": f"connect ECONNREFUSED {service}:80", "error": {"code": "ECONNREFUSED"}}, 500)


def catalogue(request: HTTPRequest, site: Site, origin: Origin) -> Answer:
    """Answer a request as Sock Shop's catalogue, with data from the database `catalogue-db`."""
    login = {"user": "catalogue_user", "password": "default_password", "db": "socksdb"}
    found = _query(site, "mysql", ("catalogue-db", 3306), login, SOCKS)
    if request.route.startswith("/health"):
        states = (("catalogue", "OK"), ("catalogue-db", "err" if found is None else "OK"))
        now = rfc3339(site.wall)
        return _json({"health": [{"service": name, "status": state, "time": now} for name, state in states]})
    if found is None:
        text = "Internal Server Error"
        return _json({"error": "database connection error", "status_code": 500, "status_text": text}, 500)
    query = {name: each[0] for name, each in parse_qs(request.path.partition("?")[2]).items()}
    wanted = {tag for tag in query.get("tags", "").split(",") if tag}
    socks = [sock for sock in map(_sock, found) if not wanted or wanted & {*sock["tag"]}]
    if request.route == "/tags":
        return _json({"tags": sorted({tag for sock in socks for tag in sock["tag"]}), "err": None})
    if request.route == "/catalogue/size":
        return _json({"size": len(socks), "err": None})
    if request.route == "/catalogue":
        size, page = (int(query[name]) if query.get(name, "").isdigit() else usual for name, usual in PAGES)
        return _json(socks[max(page - 1, 0) * size : page * size])
    identity = unquote(request.route.removeprefix("/catalogue/"))
    one = next((sock for sock in socks if sock["id"] == identity), None)
    return _json(one or {"error": "not found", "status_code": 404, "status_text": "Not Found"}, 200 if one else 404)


PAGES = (("size", 10), ("page", 1))
"""The default page size and page number of the catalogue."""


def _sock(row: list[Any]) -> dict[str, Any]:
    identity, name, about, first, second, price, count, tags = row
    price = float(price)
    return {
        "id": identity, "name": name, "description": about, "imageUrl": [first, second],
        "price": int(price) if price.is_integer() else price, "count": int(count), "tag": str(tags).split(","),
    }  # fmt: skip


def yelb(request: HTTPRequest, site: Site, origin: Origin) -> Answer:
    """Answer a request as Yelb's app server.

    Votes are in PostgreSQL (`yelb-db`), page views in Redis (`redis-server`).
    """
    from k8slab.programs.plugins.apps.redis.client import asked

    what = request.route.removeprefix("/api/")
    if what == "hostname":
        return Answer(200, site.hostname, JSON)
    if what in ("pageviews", "getstats"):
        views = asked(site, "redis-server", ["incr" if what == "pageviews" else "get", "pageviews"])
        if views is None:
            return Answer(500, "<h1>Internal Server Error</h1>", HTML)
        stats = json.dumps({"hostname": site.hostname, "pageviews": int(views or 0)})
        return Answer(200, str(views) if what == "pageviews" else stats, JSON)
    if what != "getvotes" and what not in RESTAURANTS:
        return Answer(404, "<h1>Not Found</h1>", HTML)
    login = {"user": "postgres", "password": "postgres_password", "db": "yelbdatabase"}
    if what in RESTAURANTS:
        _query(site, "postgres", DATABASE, login, f"update restaurants set count = count + 1 where name = '{what}'")
    rows = _query(site, "postgres", DATABASE, login, "select name, count from restaurants")
    if rows is None:
        return Answer(500, "<h1>Internal Server Error</h1>", HTML)
    votes = {str(name).strip(): int(count) for name, count in rows}
    if what in RESTAURANTS:
        return Answer(200, str(votes.get(what, 0)), HTML)
    return Answer(200, json.dumps([{"name": name, "value": votes.get(name, 0)} for name in RESTAURANTS]), JSON)


DATABASE = ("yelb-db", 5432)
SHOPS = {"sock-shop": front_end, "sock-catalogue": catalogue, "yelb": yelb}
"""The request handlers, by their names in the image catalogue."""
