"""The course's shop. Its version is the image's tag, and its orders are in a file or in Redis."""

from __future__ import annotations

import re
from html import escape

from k8slab.programs.plugins.apps.samples import web_pages
from k8slab.programs.runtime.exchange import Answer, HTTPRequest, Site
from k8slab.programs.runtime.origin import Origin

ORDERS = "/data/orders"
TEXT = (("Content-Type", "text/plain; charset=utf-8"),)
COLOURS = ("blue", "purple", "orange", "green", "grey")
PRODUCTS = ("Tea", "Coffee", "Cake")
#: The products' pictures are gradients, because not every computer has an emoji font.
_ICONS = """
.product{flex:1;padding:10px 2px 8px;font-size:13px;--fill:linear-gradient(var(--brand) 0 0) no-repeat;
 --disc:radial-gradient(closest-side,var(--brand) 90%,transparent) no-repeat;
 --ring:radial-gradient(closest-side,transparent 52%,var(--brand) 62% 90%,transparent) no-repeat}
.product::before{content:"";display:block;width:48px;height:34px;margin:0 auto 6px}
[value=Tea]::before{background:var(--fill) 7px 31px/34px 3px,var(--ring) 33px 12px/13px 13px,
 var(--fill) 20px 1px/2px 7px,var(--fill) 26px 1px/2px 7px,
 radial-gradient(16px 19px at top,var(--brand) 95%,transparent) no-repeat 8px 11px/32px 19px}
[value=Coffee]::before{background:var(--fill) 11px 10px/23px 24px,var(--ring) 27px 13px/16px 16px,
 var(--fill) 16px 0/2px 7px,var(--fill) 22px 0/2px 7px,var(--fill) 28px 0/2px 7px}
[value=Cake]::before{background:var(--fill) 4px 31px/40px 3px,var(--fill) 8px 20px/32px 9px,
 var(--fill) 13px 10px/22px 8px,var(--disc) 20px 1px/8px 8px}
"""
_BUTTONS = (f'<button class="product" name="item" value="{name}">Order {name.lower()}</button>' for name in PRODUCTS)
_FORMS = (
    f'<form method="post">{"".join(_BUTTONS)}</form><form method="post">'
    '<input name="item" placeholder="Something else" aria-label="Item" required><button>Order</button></form>'
)


class StorageError(Exception):
    """The shop cannot read or write its orders."""


def shop(request: HTTPRequest, site: Site, origin: Origin) -> Answer:
    """Answer a request: browsers get the shop's page, and other clients get text."""
    is_browser = web_pages.wants_html(request)
    if request.route == "/healthz":
        return Answer(200, "ok\n", TEXT)
    try:
        if request.method == "POST":
            return _order(request, site)
        if is_browser:
            orders = _orders(site)
            return _page(site, origin, f"Orders: {len(orders)}", web_pages.listing(orders, "No orders yet."))
        if request.route == "/orders":
            return Answer(200, "".join(f"{item}\n" for item in _orders(site)), TEXT)
    except StorageError as error:
        page = _page(site, origin, "Orders", web_pages.error_box(str(error)), 503)
        return (page if is_browser else Answer(503, f"{error}\n", TEXT))._replace(log=(str(error),))
    return Answer(200, f"shop {origin.tag}\n", TEXT)


def _page(site: Site, origin: Origin, heading: str, orders: str, status: int = 200) -> Answer:
    major, minor, *_ = (*map(int, re.findall("[0-9]+", origin.tag)), 0, 0)
    colour = COLOURS[(3 * (major - 1) + minor) % len(COLOURS)]  # 1.0 is blue, and 2.0 is green
    place = f"Redis at {site.env['REDIS_HOST']}" if site.env.get("REDIS_HOST") else ORDERS
    sections = {"Menu": _FORMS, heading: f"{orders}<small>Stored in {escape(place)}</small>"}
    return web_pages.page("Shop", origin.tag, colour, sections, status, _ICONS)


def _order(request: HTTPRequest, site: Site) -> Answer:
    item = web_pages.posted(request, "item")
    if not item:
        return Answer(400, "An order needs the field item, as in item=Tea.\n", TEXT)
    orders = [*_orders(site), item]
    line = f"order {len(orders)}: {item}"
    answer = web_pages.see_page() if web_pages.wants_html(request) else Answer(201, f"{line}\n", TEXT)
    if site.env.get("REDIS_HOST"):
        _redis(site, "rpush", "orders", item)
        return answer._replace(log=(line,))
    if site.read_only is not None and site.read_only(ORDERS):
        raise StorageError(f"Cannot write {ORDERS}: read-only file system")
    return answer._replace(log=(line,), files=((ORDERS, "".join(f"{each}\n" for each in orders)),))


def _orders(site: Site) -> list[str]:
    if site.env.get("REDIS_HOST"):
        return _redis(site, "lrange", "orders", "0", "-1")
    return str(site.files.get(ORDERS, "")).splitlines()


def _redis(site: Site, *command: str) -> list[str]:
    from k8slab.programs.plugins.apps.redis.client import asked, plain

    host = site.env["REDIS_HOST"]
    reply = asked(site, host, list(command))
    if reply is None or isinstance(reply, dict):
        raise StorageError(f"Cannot use Redis at {host}:6379: {plain(reply) or 'no connection'}")
    return list(map(str, reply)) if isinstance(reply, list) else []
