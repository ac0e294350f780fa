"""Listening sockets and upstream hosts of nginx, checked once at its start."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping
from ipaddress import ip_network
from typing import NamedTuple

from k8slab.programs.plugins.apps.web.nginx.configuration import Entry, Mistake, placed
from k8slab.programs.plugins.apps.web.nginx.filters import EXPIRES
from k8slab.programs.runtime.exchange import HTTPRequest

Addresses = tuple[tuple[str, tuple[str, ...]], ...]
"""Host names, each with the IP addresses it resolved to when the configuration was loaded."""
NUMBERS = (
    ("limit_req_zone", "rate=", r"rate=\d+r/[sm]", "invalid rate"),
    ("limit_req", "burst=", r"burst=\d+", "invalid burst value"),
)
"""Numeric parameters to validate, as (directive, prefix, valid pattern, error message)."""


WAYS = frozenset("default_server default ssl http2 spdy quic udp proxy_protocol deferred bind reuseport".split())
"""The valueless flags that may follow the address in a `listen` directive."""
HTTP2 = [1, 25, 1]
"""The nginx version that added the `http2` directive and removed the `ssl` directive."""


class Listen(NamedTuple):
    """A parsed `listen` directive: port, address, TLS and default_server."""

    port: int
    address: str = "0.0.0.0"
    tls: bool = False
    default: bool = False

    def hears(self, request: HTTPRequest) -> bool:
        """Return whether this socket receives a request. A loopback socket serves only its own Pod."""
        local = self.address.startswith(("127.", "localhost", "[::1]"))
        return self.port == request.port and (not local or request.client.startswith("127."))


def servers(root: Entry, kind: str = "http") -> list[Entry]:
    """Return the `server` blocks of the `http` or `stream` context."""
    return [server for block in root.all(kind) for server in block.all("server")]


def listens(server: Entry) -> list[Listen]:
    """Return a server block's listening sockets; the default is port 80. Raises Mistake."""
    found: list[Listen] = []
    for entry in server.all("listen"):
        where, address = entry.place, (*entry.args, "")[0]
        host, _, port = address.rpartition(":") if not address.endswith("]") else (address, "", "80")
        if not port.isdigit():
            host, port = address, "80"
        if host and not re.fullmatch(r"[\d.]+|\*|\[[\da-f:]*\]|localhost", host):
            raise Mistake(f'host not found in "{address}" of the "listen" directive in {where}')
        if not 0 < int(port) < 65536:
            raise Mistake(f'invalid port in "{address}" of the "listen" directive in {where}')
        if strange := next((word for word in entry.args[1:] if word not in WAYS and "=" not in word), ""):
            raise Mistake(f'invalid parameter "{strange}" in {where}')
        one = Listen(int(port), host.replace("*", "") or "0.0.0.0", "ssl" in entry.args, "default_server" in entry.args)
        if any((one.port, one.address) == (each.port, each.address) for each in found):
            raise Mistake(f"a duplicate listen {one.address}:{one.port} in {where}")
        found.append(one)
    return found or [Listen(80)]


def defaults(root: Entry) -> None:
    """Raise Mistake if a port has more than one default server."""
    seen = set[Listen]()
    for server in servers(root):
        for one, entry in zip(listens(server), server.all("listen"), strict=False):
            if one.default and one._replace(tls=False) in seen:
                raise Mistake(f"a duplicate default server for {one.address}:{one.port} in {entry.place}")
            seen.add(one._replace(tls=False))


def release(version: str) -> list[int]:
    """Split a version string into a list of integers."""
    return [int(number) for number in re.findall(r"\d+", version)]


def unknown_to(root: Entry, version: str) -> None:
    """Raise Mistake if the configuration uses `ssl` or `http2` in an nginx version that lacks it."""
    name = "ssl" if release(version) >= HTTP2 else "http2"
    for entry in _within(root, (name,)) if version.startswith("1.") else ():  # other image tags are not nginx versions
        raise Mistake(f'unknown directive "{name}" in {entry.place}')


def outdated(root: Entry, version: str) -> list[str]:
    """Return the deprecation warnings that this nginx version prints for the configuration."""
    said = 'the "listen ... http2" directive is deprecated, use the "http2" directive instead'
    old = [each for each in _within(root, ("listen",)) if "http2" in each.args and release(version) >= HTTP2]
    return [f"{said} in {each.place}" for each in old]


def speaks(http: Entry, server: Entry, request: HTTPRequest) -> bool:
    """Return whether a server and its client share a TLS version (`ssl_protocols`)."""
    own = next((each.args for block in (server, http) for each in block.all("ssl_protocols")), ("TLSv1.2", "TLSv1.3"))
    versions = [name.removeprefix("TLSv") if "." in name else "1.0" for name in own if name.startswith("TLSv")]
    return any(request.oldest_tls <= version <= request.newest_tls for version in versions)


def certify(root: Entry, files: Mapping[str, str]) -> None:
    """Raise Mistake if a TLS server has no usable certificate and key."""
    for http in root.all("http"):
        for server in http.all("server"):
            if not any(each.tls for each in listens(server)):
                continue
            certificate = server.get("ssl_certificate") or http.get("ssl_certificate")
            key = server.get("ssl_certificate_key") or http.get("ssl_certificate_key")
            place = next((each.place for each in server.all("listen") if "ssl" in each.args), server.place)
            if not certificate:
                raise Mistake(f'no "ssl_certificate" is defined for the "listen ... ssl" directive in {place}')
            if not key:
                raise Mistake(f'no "ssl_certificate_key" is defined for certificate "{certificate}"')
            _readable(certificate, "certificate", files)
            _readable(key, "certificate key", files)
            _paired(placed(certificate), placed(key), files)


def _paired(certificate: str, key: str, files: Mapping[str, str]) -> None:
    from k8slab.base.pki import certificates, keyfiles

    shown, own = certificates.read(files[certificate]), keyfiles.read(files[key])
    if shown is not None and own is not None and shown.spki.raw != own.spki:
        reason = "error:05800074:x509 certificate routines::key values mismatch"
        raise Mistake(f'SSL_CTX_use_PrivateKey("{key}") failed (SSL: {reason})')


def _readable(name: str, what: str, files: Mapping[str, str]) -> None:
    path = placed(name)
    text = files.get(path)
    if text is None:
        raise Mistake(
            f'cannot load {what} "{path}": BIO_new_file() failed (SSL: error:80000002:system library::No such file or '
            f"directory:calling fopen({path}, r) error:10000080:BIO routines::no such file)"
        )
    if "-----BEGIN " not in text:
        call = "PEM_read_bio_X509_AUX" if what == "certificate" else "PEM_read_bio_PrivateKey"
        raise Mistake(
            f'cannot load {what} "{path}": {call}() failed (SSL: error:0480006C:PEM routines::no start line:Expecting: '
            + ("TRUSTED CERTIFICATE)" if what == "certificate" else "ANY PRIVATE KEY)")
        )


def upstreams(block: Entry) -> dict[str, Entry]:
    """Return the `upstream` blocks in `http` or `stream`, by lower-case name. Raises Mistake."""
    found: dict[str, Entry] = {}
    for group in block.all("upstream"):
        if not group.all("server"):
            raise Mistake(f"no servers are inside upstream in {group.place}")
        if found.setdefault(group.args[0].lower(), group) is not group:
            raise Mistake(f'duplicate upstream "{group.args[0]}" in {group.place}')
    return found


def conflicts(root: Entry) -> list[str]:
    """Return the warnings for servers with the same name and port. Only the first gets requests."""
    seen, found = set[tuple[str, str, int]](), list[str]()
    for server in servers(root):
        names = [name for entry in server.all("server_name") for name in entry.args] or [""]
        for one in listens(server):
            for name in names:
                if (name, one.address, one.port) in seen:
                    found.append(f'conflicting server name "{name}" on {one.address}:{one.port}, ignored')
                seen.add((name, one.address, one.port))
    return found


def _twice(block: Entry, entry: Entry) -> str:
    """Return the name of an earlier `root` or `alias` directive that conflicts with this one, or ""."""
    other = "alias" if entry.name == "root" else "root"
    before = block.block[: block.block.index(entry)]
    return other if any(each.name == other for each in before) else ""


def _unclosed(pattern: str) -> bool:
    """Return whether a regular expression has an unclosed parenthesis."""
    plain = re.sub(r"\\.|\[[^\]]*\]", "", pattern)
    return plain.count("(") > plain.count(")")


def _test(entry: Entry) -> None:
    """Check the condition of an `if`. Raises Mistake."""
    words = " ".join(entry.args).strip("() ").split()
    if len(words) > 1 and words[0].startswith("$") and words[1] not in ("=", "!=", "~", "~*", "!~", "!~*"):
        raise Mistake(f'unexpected "{words[1]}" in condition in {entry.place}')
    if words and not words[0].startswith(("$", "-", "!-")):
        raise Mistake(f'invalid condition "{words[0]}" in {entry.place}')


def _whole(entry: Entry, inner: Entry) -> None:
    """Raise Mistake if `proxy_pass` has a URI in a regex or named location, `if` or `limit_except`."""
    patterned = entry.name == "location" and (entry.args[0] in ("~", "~*") or entry.args[-1].startswith("@"))
    if (patterned or entry.name in ("if", "limit_except")) and re.match(r"https?://[^/$]+/[^$]*$", inner.args[0]):
        raise Mistake(
            '"proxy_pass" cannot have URI part in location given by regular expression, or inside named location, or '
            f'inside "if" statement, or inside "limit_except" block in {inner.place}'
        )


def resolve(root: Entry, known: Callable[[str], tuple[str, ...]]) -> Addresses:
    """Resolve all upstream host names once, as nginx does at start-up. Raises Mistake."""
    found = {}
    for block in (*root.all("http"), *root.all("stream")):
        for host, entry in _named(block):
            name = re.sub(r":\d+$", "", host)
            if name not in found and not name.startswith(("unix:", "[")) and not re.fullmatch(r"[\d.]+", name):
                found[name] = ("127.0.0.1",) if name == "localhost" else known(name)
                if not found[name]:
                    what = "resolver" if entry.name == "resolver" else "upstream"
                    raise Mistake(f'host not found in {what} "{host}" in {entry.place}')
    return tuple(found.items())


def _named(block: Entry) -> Iterator[tuple[str, Entry]]:
    """Yield each upstream host in an `http` or `stream` block, with its directive. Raises Mistake."""
    groups = upstreams(block)
    for member in (each for group in groups.values() for each in group.all("server")):
        if "://" in member.args[0]:
            raise Mistake(f'invalid host in upstream "{member.args[0]}" in {member.place}')
        if "resolve" not in member.args:
            yield member.args[0], member
    for entry in _within(block, ("resolver", "proxy_pass", "grpc_pass", "fastcgi_pass", "uwsgi_pass")):
        target = entry.args[0]
        if entry.name == "proxy_pass" and block.name == "http" and not re.match(r"https?://|.*\$", target):
            raise Mistake(f"invalid URL prefix in {entry.place}")
        host = target.rpartition("://")[2].partition("/")[0]
        name, _, port = host.partition(":")
        if "$" in target and entry.name != "resolver":
            continue
        if name.lower() in groups and port:
            raise Mistake(f'upstream "{name}" may not have port {port} in {entry.place}')
        if name.lower() not in groups:
            yield name if "://" in target else host, entry


def examine(entry: Entry, formats: frozenset[str] = frozenset(("combined",))) -> None:
    """Check that a block's directives are consistent, such as references to log formats. Raises Mistake."""
    formats |= {each.args[0] for each in entry.all("log_format") if each.args}
    for each in entry.block:
        if wrong := _mistyped(entry, each):
            raise Mistake(f"{wrong} in {each.place}")
        if each.name == "location" and each.args[0] in ("~", "~*") and _unclosed(each.args[-1]):
            text = "missing closing parenthesis"
            raise Mistake(f'pcre2_compile() failed: {text} in "{each.args[-1]}" in {each.place}')
        if each.name == "location" and entry.name == "location":
            _nested(entry, each)
        elif each.name == "return" and not re.match(r"\d{1,3}$|https?://|\$", each.args[0]):
            raise Mistake(f'invalid return code "{each.args[0]}" in {each.place}')
        elif each.name == "proxy_pass":
            _whole(entry, each)
        elif each.name == "keepalive_timeout" and not re.fullmatch(r"(\d+(ms|[smhdwMy])?\s*)+", each.args[0]):
            raise Mistake(f'"keepalive_timeout" directive invalid value in {each.place}')
        elif each.name in ("root", "alias") and (other := _twice(entry, each)):
            was = f'"{each.name}" directive is duplicate, "{other}" directive was specified earlier'
            raise Mistake(f"{was} in {each.place}")
        elif each.name == "error_page" and (
            code := next((word for word in each.args if re.fullmatch("[12]..|[6-9]..", word)), "")
        ):
            raise Mistake(f'value "{code}" must be between 300 and 599 in {each.place}')
        elif each.name == "fastcgi_pass" and re.fullmatch(r"[\d.]+|localhost", each.args[0]):
            raise Mistake(f'no port in upstream "{each.args[0]}" in {each.place}')
        elif each.name == "if":
            _test(each)
        elif each.name == "expires" and not EXPIRES.fullmatch(each.args[-1]):
            raise Mistake(f'"expires" directive invalid value in {each.place}')
        elif each.name in ("allow", "deny") and not _is_network(each.args[0]):
            raise Mistake(f'invalid parameter "{each.args[0]}" in {each.place}')
        elif each.name == "access_log" and len(each.args) > 1 and each.args[1] not in formats:
            raise Mistake(f'unknown log format "{each.args[1]}" in {each.place}')
        if each.name != "stream":  # directives in `stream` take different arguments
            examine(each, formats)


def _mistyped(around: Entry, entry: Entry) -> str:
    """Return the error message for an invalid rate, burst or percentage, or "" if it is valid."""
    if around.name == "split_clients" and not re.fullmatch(r"\*|\d+(\.\d\d?)?%", entry.name):
        return f'invalid percent value "{entry.name}"'
    for name, start, pattern, said in NUMBERS if entry.name.startswith("limit_req") else ():
        wrong = next((word for word in entry.args if word.startswith(start) and not re.fullmatch(pattern, word)), "")
        if entry.name == name and wrong:
            return f'{said} "{wrong}"'
    return ""


def _nested(outer: Entry, inner: Entry) -> None:
    path, around = inner.args[-1], outer.args[-1]
    if outer.args[0] == "=":
        raise Mistake(f'location "{path}" cannot be inside the exact location "{around}" in {inner.place}')
    plain = inner.args[0] not in ("~", "~*") and outer.args[0] not in ("~", "~*")
    if plain and not path.startswith(around):
        raise Mistake(f'location "{path}" is outside location "{around}" in {inner.place}')


def _is_network(text: str) -> bool:
    try:
        return text in ("all", "unix:") or bool(ip_network(text, strict=False))
    except ValueError:
        return False


def _within(entry: Entry, names: tuple[str, ...]) -> list[Entry]:
    return [each for each in entry.below() if each.name in names and each.args]
