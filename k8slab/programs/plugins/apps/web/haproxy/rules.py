"""HAProxy's ACL conditions, and the actions of `http-request` and `http-response`."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from ipaddress import ip_address, ip_network
from itertools import pairwise
from urllib.parse import parse_qs

from k8slab.programs.plugins.apps.web.haproxy.configuration import Line, Mistake, Proxy, Words, after
from k8slab.programs.plugins.apps.web.nginx.matching import matched
from k8slab.programs.runtime.exchange import Answer, HTTPRequest, responses

Headers = tuple[tuple[str, str], ...]
FETCHES: dict[str, Callable[[HTTPRequest, str], str]] = {
    "path": lambda request, _: request.route,
    "url": lambda request, _: request.path,
    "method": lambda request, _: request.method,
    "src": lambda request, _: request.client,
    "dst_port": lambda request, _: str(request.port),
    "ssl_fc": lambda request, _: "1" * request.tls,
    "hdr": lambda request, name: request.header(name),
    **dict.fromkeys(
        ("url_param", "urlp"), lambda request, name: parse_qs(request.path.partition("?")[2]).get(name, [""])[0]
    ),
}
MATCHES: dict[str, Callable[[str, str], bool]] = {
    "str": str.__eq__, "beg": str.startswith, "end": str.endswith, "sub": str.__contains__,
    "dir": lambda value, given: f"/{given.strip('/')}/" in f"/{value}/",
    "dom": lambda value, given: f".{given}." in f".{value.replace(':', '.')}.",
}  # fmt: skip
PREDEFINED = {
    "TRUE": ("method",), "FALSE": ("method", ""), "LOCALHOST": ("src", "127.0.0.1/8"),
    "METH_GET": ("method", "GET", "HEAD"), **{f"METH_{name}": ("method", name) for name in ("POST", "PUT", "DELETE")},
}  # fmt: skip
EDITS = ("set-header", "add-header", "del-header")
ACTIONS = (*EDITS, "allow", "deny", "redirect", "return", "set-path", "replace-path")
PAGES = {
    200: "Service ready.", 401: "You need a valid user and password to access this content.",
    403: "Request forbidden by administrative rules.", 503: "No server is available to handle this request.",
    400: "Your browser sent an invalid request.", 502: "The server returned an invalid or incomplete response.",
}  # fmt: skip
_FETCH = re.compile(r"(?:req\.)?(\w+?)(?:_(beg|end|sub|dir|dom|reg))?(?:\(([^)]*)\))?")


def page(status: int) -> Answer:
    """Return HAProxy's built-in page for a status code."""
    body = f"<html><body><h1>{status} {responses.get(status, '')}</h1>\n{PAGES.get(status, '')}\n</body></html>\n"
    return Answer(status, body, (("cache-control", "no-cache"), ("content-type", "text/html")))


def _fetched(name: str, request: HTTPRequest) -> tuple[str | None, str]:
    """Return the value that a fetch such as `hdr_beg(host)` reads (None if unsupported), and its match method."""
    found = _FETCH.fullmatch(name)
    if found is None or found[1] not in FETCHES:
        return None, ""
    return FETCHES[found[1]](request, found[3] or ""), found[2] or "str"


def _fits(test: Words, request: HTTPRequest) -> bool:
    value, how = _fetched(test[0], request)
    how, folded = after(test, "-m", how), "-i" in test
    given = [word for before, word in pairwise(test) if "-m" not in (before, word) and word != "-i"]
    if not value or not given:
        return bool(value)
    if test[0] == "src":
        return any(_within(value, each) for each in given)
    if how == "reg":
        return any(matched(each, value, folded) for each in given)
    compare = MATCHES.get(how, str.__eq__)
    return any(compare(value.lower(), each.lower()) if folded else compare(value, each) for each in given)


def _within(address: str, network: str) -> bool:
    try:
        return ip_address(address) in ip_network(network, strict=False)
    except ValueError:
        return False


def split(words: Words) -> tuple[Words, Words]:
    """Split a rule into its action and its condition, which starts at `if` or `unless`."""
    at = next((at for at, word in enumerate(words) if word in ("if", "unless")), len(words))
    return words[:at], words[at:]


def _terms(proxy: Proxy, condition: Words) -> Iterator[tuple[str, list[Words]]]:
    """Yield a condition's terms: `or`, `!`, and ACL names with their tests. An inline ACL is named `{`."""
    words = iter([part for word in condition[1:] for part in (("!", word[1:]) if word[:1] == "!" else (word,)) if part])
    for word in words:
        if word == "{":
            yield word, [tuple(iter(lambda: next(words, "}"), "}")) or ("",)]
        else:
            own = proxy.all("acl", word)
            yield word.replace("||", "or"), own or ([PREDEFINED[word]] if word in PREDEFINED else [])


def holds(proxy: Proxy, condition: Words, request: HTTPRequest) -> bool:
    """Return whether a condition is true for a request. An empty condition is always true."""
    alternatives, negated = [True], False
    for word, tests in _terms(proxy, condition):
        if word == "or":
            alternatives.append(True)
        elif word != "!":
            alternatives[-1] &= any(_fits(test, request) for test in tests) != negated
        negated = word == "!" and not negated
    return any(alternatives) != (condition[:1] == ("unless",))


def is_followed(proxy: Proxy, line: Line) -> bool:
    """Return whether a rule's action and all its fetches are simulated. Raises Mistake for an undefined ACL."""
    rule, condition = split(line.words)
    terms = [(word, tests) for word, tests in _terms(proxy, condition) if word not in ("or", "!")]
    if lacking := next((word for word, tests in terms if not tests and not word.isupper()), ""):
        what = "switching rule" if rule[0] == "use_backend" else f"an '{' '.join(rule[:2])}' condition"
        raise Mistake(f"parsing [{line.place}] : error detected while parsing {what} : no such ACL : '{lacking}'.")
    looked_at = [test[0] for _, tests in terms for test in tests or [("",)]] + re.findall(r"%\[(.*?)\]", " ".join(rule))
    known = ACTIONS if rule[0] == "http-request" else EDITS
    return all(_fetched(name, HTTPRequest())[0] is not None for name in looked_at) and (
        rule[0] not in ("http-request", "http-response") or "".join(rule[1:2]) in known
    )


def filled(text: str, request: HTTPRequest) -> str:
    """Substitute sample expressions such as `%[src]` in a string."""
    return re.sub(r"%\[(.*?)\]", lambda found: _fetched(found[1], request)[0] or "", text)


def edited(headers: Headers, rule: Words, request: HTTPRequest) -> Headers:
    """Return the headers after applying a `set-header`, `add-header` or `del-header` rule."""
    action, name, value = (*rule, "", "")[:3]
    kept = tuple(each for each in headers if action == "add-header" or each[0].lower() != name.lower())
    return kept if action == "del-header" else (*kept, (name, filled(value, request)))


def applied(proxy: Proxy, request: HTTPRequest) -> HTTPRequest | Answer:
    """Apply a proxy's rules, and return the modified request or the response that a rule produces."""
    for words in (*proxy.all("http-request"), *(("redirect", *each) for each in proxy.all("redirect"))):
        rule, condition = split(words)
        if not rule or not holds(proxy, condition, request):
            continue
        action, first, second = (*rule, "", "")[:3]
        if action == "allow":
            break
        if action in ("deny", "redirect", "return"):
            return _own_answer(rule, request)
        query = request.path[len(request.route) :]
        if action in EDITS:
            request = request._replace(headers=edited(request.headers, rule, request))
        elif action == "set-path":
            request = request._replace(path=filled(first, request) + query)
        elif action == "replace-path" and (found := matched(first, request.route, False)):
            request = request._replace(path=_expanded(second, found.groups()) + query)
    return request


def _expanded(text: str, groups: tuple[str | None, ...]) -> str:
    return re.sub(r"\\([1-9])", lambda found: (*groups, *[""] * 9)[int(found[1]) - 1] or "", text)


def _own_answer(rule: Words, request: HTTPRequest) -> Answer:
    given = after(rule, "status") or after(rule, "deny_status") or after(rule, "code")
    status = int(given) if given.isdecimal() else {"deny": 403, "redirect": 302, "return": 200}[rule[0]]
    if rule[0] == "redirect":
        how, place = (*rule, "", "")[1:3]
        rest = {"prefix": request.path, "scheme": f"://{request.header('Host')}{request.path}"}.get(how, "")
        return Answer(status, "", (("location", filled(place, request) + rest), ("cache-control", "no-cache")))
    if rule[0] == "deny" and "content-type" not in rule:
        return page(status)
    kind = after(rule, "content-type")
    body = after(rule, "string") or filled(after(rule, "lf-string"), request)
    return Answer(status, body, (("content-type", kind),) if kind else ())
