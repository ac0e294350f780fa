"""The command line of `curl`: its options and URLs, and the request that they describe."""

from __future__ import annotations

import re
from itertools import islice, product
from typing import TYPE_CHECKING
from urllib.parse import quote, quote_plus

from k8slab.programs.plugins.commands.network import http_client
from k8slab.programs.plugins.commands.network.http_client import Options, Url
from k8slab.programs.runtime.exchange import Answer, HTTPRequest
from k8slab.programs.runtime.numbers_text import encoded_length

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

VERSION = "8.17.0"
VALUED = "omwXHdueAbcxFTrEKyYzDCPQtU"
NAMES = frozenset(
    """
    aws-sigv4 cacert capath cert cert-type ciphers connect-timeout connect-to continue-at cookie cookie-jar
    create-file-mode curves data data-ascii data-binary data-raw data-urlencode dump-header expect100-timeout form
    header hsts interface json keepalive-cnt keepalive-time key key-type limit-rate local-port max-redirs max-time
    noproxy oauth2-bearer output output-dir parallel-max pass proto proto-default proto-redir proxy proxy-user range
    rate referer request resolve retry retry-delay retry-max-time speed-limit speed-time telnet-option time-cond
    tls-max tls13-ciphers trace-config unix-socket upload-file url user user-agent write-out
    """.split()
)
"""The accepted options that take a value."""
SWITCHES = frozenset(
    """
    alpn anyauth basic buffer ca-native cert-status clobber compressed create-dirs digest disable
    disallow-username-in-url fail fail-early fail-with-body follow form-escape get globoff head help http0.9 http1.0
    http1.1 http2 http2-prior-knowledge http3 http3-only ignore-content-length include insecure ipv4 ipv6
    junk-session-cookies keepalive location location-trusted negotiate netrc-optional npn parallel parallel-immediate
    path-as-is post301 post302 post303 progress-bar progress-meter proxy-insecure proxytunnel raw remote-header-name
    remote-name remote-time remove-on-error retry-all-errors retry-connrefused sessionid show-error show-headers
    silent ssl ssl-no-revoke ssl-reqd styled-output tcp-fastopen tcp-nodelay tls-earlydata tlsv1 tlsv1.0 tlsv1.1
    tlsv1.2 tlsv1.3 tr-encoding trace-ids trace-time verbose version
    """.split()
)
LETTERS = frozenset("ACDEFGHIJLNORSTUVXYZbcdefghijkmopqrstuvwxyz0146#")
UNSIMULATED = frozenset(
    """
    2 3 : B K M P Q a abstract-unix-socket alt-svc append compressed-ssh config crlf crlfile delegation disable-eprt
    disable-epsv dns-interface dns-ipv4-addr dns-ipv6-addr dns-servers doh-cert-status doh-insecure doh-url
    dump-ca-embed ech egd-file engine eprt epsv etag-compare etag-save false-start form-string ftp-account
    ftp-alternative-to-user ftp-create-dirs ftp-method ftp-pasv ftp-port ftp-pret ftp-skip-pasv-ip ftp-ssl ftp-ssl-ccc
    ftp-ssl-ccc-mode ftp-ssl-control ftp-ssl-reqd happy-eyeballs-timeout-ms haproxy-clientip haproxy-protocol
    hostpubmd5 hostpubsha256 ip-tos ipfs-gateway knownhosts krb krb4 l libcurl list-only login-options mail-auth
    mail-from mail-rcpt mail-rcpt-allowfails manual max-filesize metalink mptcp n netrc netrc-file next ntlm ntlm-wb
    out-null parallel-max-host pinnedpubkey preproxy proxy-anyauth proxy-basic proxy-ca-native proxy-cacert
    proxy-capath proxy-cert proxy-cert-type proxy-ciphers proxy-crlfile proxy-digest proxy-header proxy-http2
    proxy-key proxy-key-type proxy-negotiate proxy-ntlm proxy-pass proxy-pinnedpubkey proxy-service-name
    proxy-ssl-allow-beast proxy-ssl-auto-client-cert proxy-tls13-ciphers proxy-tlsauthtype proxy-tlspassword
    proxy-tlsuser proxy-tlsv1 proxy1.0 pubkey quote random-file remote-name-all request-target sasl-authzid sasl-ir
    service-name sigalgs skip-existing socks4 socks4a socks5 socks5-basic socks5-gssapi socks5-gssapi-nec
    socks5-gssapi-service socks5-hostname ssl-allow-beast ssl-auto-client-cert ssl-revoke-best-effort ssl-sessions
    sslv2 sslv3 stderr suppress-connect-headers tftp-blksize tftp-no-options tlsauthtype tlspassword tlsuser trace
    trace-ascii upload-flags url-query use-ascii variable vlan-priority xattr
    """.split()
)
"""The other options of the real curl."""
MOST_URLS = 1001
BOUNDARY = "------------------------k8slab"


class Failure(Exception):
    """A fatal curl error, with its exit code and message."""


def unaccepted(options: Options) -> tuple[str, bool]:
    """Return the first option that the lab does not accept, or "", and whether the real curl has it."""
    for option in options.typed:
        name = option[2:].partition("=")[0] if option.startswith("--") else option[1:]
        if option.startswith("--") == (len(name) == 1):
            return option, False
        if name not in NAMES and name not in LETTERS and name.removeprefix("no-") not in SWITCHES:
            expands = name.removeprefix("expand-") in NAMES | UNSIMULATED
            return option, expands or name.removeprefix("no-") in UNSIMULATED
    return "", False


def misused(words: list[str], options: Options) -> str:
    """Return the error message for invalid options, or "" if they are valid."""
    if option := unaccepted(options)[0]:
        return f"option {option}: is unknown"
    last = words[-1] if words else ""
    name = last[2:] if last.startswith("--") else last[-1:]
    if last.startswith("-") and options.given.get(name, ["-"])[-1] == "":
        return f"option {last}: requires parameter"
    for name in ("m", "max-time", "connect-timeout", "retry", "retry-delay", "retry-max-time", "max-redirs"):
        number = r"\d*\.?\d+.*" if name[0] == "c" or name in ("m", "max-time") else r"-?\d+"
        if name in options.given and not re.fullmatch(number, options.value(name)):
            return f"option {'-' * min(len(name), 2)}{name}: expected a proper numerical parameter"
    return ""


def numbered(target: str) -> list[str]:
    """Expand the globs `[1-3]` and `{a,b}` in a URL. Raises Failure.

    >>> numbered("web/{a,b}[1-2]")
    ['web/a1', 'web/a2', 'web/b1', 'web/b2']
    """
    if found := re.search(r"(?<!/)(?<!^)\[(?!\]|\w+-\w+[\]:])", target):
        place = found.end() + 2
        raise Failure(3, f"bad range in URL position {place}:\n{target}\n{'^':>{place}}")
    choices = []
    for part in re.split(r"(\[\d{1,9}-\d{1,9}\]|\{[^{}]+\})", target):
        if found := re.fullmatch(r"\[(\d{1,9})-(\d{1,9})\]", part):
            choices.append([str(number) for number in range(int(found[1]), int(found[2]) + 1)[:MOST_URLS]])
        else:
            choices.append(part[1:-1].split(",") if re.fullmatch(r"\{[^{}]+\}", part) else [part])
    return ["".join(each) for each in islice(product(*choices), MOST_URLS)]


def address(target: str) -> Url:
    """Parse and validate a URL. Raises Failure."""
    url = http_client.url_of(re.sub(r"^(https?):/(?!/)", r"\1://", target))
    if re.search(r"\s", target):
        raise Failure(3, "URL rejected: Malformed input to a URL function")
    if url.scheme not in ("http", "https", "telnet"):
        raise Failure(1, f'Protocol "{url.scheme}" not supported')
    if url.port > 65535 or (":" in url.host and "[" not in target):
        raise Failure(3, "URL rejected: Port number was not a decimal number between 0 and 65535")
    if not url.host:
        raise Failure(3, "URL rejected: No host part in the URL")
    if re.search(r"[$<>()!,;=*]", url.host):
        raise Failure(3, "URL rejected: Bad hostname")
    return url


def _read(shell: Context, name: str) -> str:
    """Return the content of a file to send, or of standard input for `-`. Raises Failure."""
    if name != "-" and shell.path(name) not in shell.files:
        raise Failure(26, f"Failed to open {name}")
    return shell.slurp() if name == "-" else str(shell.files[shell.path(name)])


def _body(shell: Context, options: Options) -> tuple[str, str]:
    """Return the request body and its content type. Raises Failure."""
    if options.has("T", "upload-file"):
        return _read(shell, options.value("T", "upload-file")), ""
    parts = [*options.all("data-raw")]
    for text in options.all("d", "data", "data-ascii", "data-binary", "json"):
        read = _read(shell, text[1:]) if text.startswith("@") else text
        parts.append(read if read is text or options.has("data-binary", "json") else re.sub(r"[\r\n]", "", read))
    for text in options.all("data-urlencode"):
        name, equals, value = text.partition("=")
        parts.append(f"{name}={quote_plus(value)}" if equals else quote_plus(name))
    if options.has("F", "form"):
        return "".join(f"{text}\r\n" for text in options.all("F", "form")), f"multipart/form-data; boundary={BOUNDARY}"
    return "&".join(parts), "application/x-www-form-urlencoded" if parts else ""


def request_of(shell: Context, options: Options, url: Url) -> HTTPRequest:
    """Build the HTTP request that the options describe. Raises Failure."""
    (body, kind), path = _body(shell, options), url.path
    method = "HEAD" if options.has("I", "head") else "POST" if kind else "GET"
    if name := options.value("T", "upload-file"):
        method, path = "PUT", path + name.rpartition("/")[2] * path.endswith("/")
    if options.has("G", "get") and body:
        path, body, kind, method = f"{path}{'&' if '?' in path else '?'}{body}", "", "", "GET"
    user, token = options.value("u", "user") or url.user, options.value("oauth2-bearer")
    headers = {
        "Host": url.shown, "Authorization": http_client.basic(user)[1] if user else token and f"Bearer {token}",
        "Range": options.value("r", "range") and f"bytes={options.value('r', 'range')}",
        "User-Agent": options.value("A", "user-agent") or f"curl/{VERSION}", "Accept": "*/*",
        "Accept-Encoding": "deflate, gzip" * options.has("compressed"), "Referer": options.value("e", "referer"),
        "Cookie": _cookies(shell, options, url),
    }  # fmt: skip
    headers |= {"Content-Type": "application/json", "Accept": "application/json"} if options.has("json") else {}
    for name, colon, value in (line.partition(":") for line in options.all("H", "header")):
        if colon:
            headers[next((each for each in headers if each.lower() == name.lower()), name.strip())] = value.strip()
    own = {"Content-Length": str(encoded_length(body)) if body or kind else "", "Content-Type": kind}
    headers |= {name: value for name, value in own.items() if name.lower() not in map(str.lower, headers)}
    sent = tuple((name, value) for name, value in headers.items() if value)
    escaped = quote(path, safe="/?&=%:;,@!$'()*+~[]{}|.-_#\"<>^`\\")
    request = HTTPRequest(escaped, options.value("X", "request") or method, sent, body, tls=url.scheme == "https")
    version = "1.0" if options.has("0", "http1.0") else "2" if request.tls and not options.has("http1.1") else "1.1"
    return _secured(shell, options, request._replace(version=version))


def _secured(shell: Context, options: Options, request: HTTPRequest) -> HTTPRequest:
    """Return the request with the TLS options applied. Raises Failure."""
    authorities, own = options.value("cacert"), options.value("E", "cert").partition(":")[0]
    if authorities and shell.path(authorities) not in shell.files:
        raise Failure(77, f"error setting certificate file: {authorities}")
    if own and shell.path(own) not in shell.files:
        reason = "OpenSSL error error:80000002:system library::No such file or directory"
        said = f"could not load PEM client certificate from {own}, {reason}"
        raise Failure(58, f"{said}, (no key found, wrong pass phrase, or wrong file format?)")
    authorities = authorities or shell.vars.get("CURL_CA_BUNDLE", "")
    trusts = str(shell.files.get(shell.path(authorities), "")) if authorities else ""
    return request._replace(
        trusts=None if options.has("k", "insecure") else trusts,
        shows=str(shell.files[shell.path(own)]) if own else "",
        oldest_tls=next((version for version in ("1.3", "1.2") if options.has(f"tlsv{version}")), "1.0"),
        newest_tls=options.value("tls-max") or "1.3",
    )


def _jar(shell: Context, options: Options) -> list[list[str]]:
    """Return the entries of the cookie file given with `-b`: host, four attributes, name and value."""
    name = options.value("b", "cookie")
    text = str(shell.files.get(shell.path(name), "")) if name and "=" not in name else ""
    return [line.split("\t") for line in text.splitlines() if line.count("\t") == 6]


def _cookies(shell: Context, options: Options, url: Url) -> str:
    kept = [f"{each[5]}={each[6]}" for each in _jar(shell, options) if each[0].removeprefix("#HttpOnly_") == url.host]
    return "; ".join((*kept, *(text for text in options.all("b", "cookie") if "=" in text)))


def jar(shell: Context, options: Options, url: Url, answer: Answer) -> str:
    """Return the cookie jar that `-c` writes: the known cookies and those that the response sets."""
    lines = {each[5]: "\t".join(each) for each in _jar(shell, options)}
    for text in (value for name, value in answer.headers if name.lower() == "set-cookie"):
        name, _, value = text.partition(";")[0].partition("=")
        lines[name] = f"{'#HttpOnly_' * ('httponly' in text.lower())}{url.host}\tFALSE\t/\tFALSE\t0\t{name}\t{value}"
    return "# Netscape HTTP Cookie File\n\n" + "".join(f"{line}\n" for line in lines.values())
