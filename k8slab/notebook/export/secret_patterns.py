"""Patterns for what looks secret: the names of credentials, tokens, and assignments in text without a structure."""

from __future__ import annotations

import re
from functools import lru_cache
from typing import NamedTuple

from k8slab.base.i18n import N_, _

#: The end of the name of a variable, a flag or a field that holds a credential.
_ENDING = (
    r"(?:passw(?:or)?d|passphrase|(?:[_.-]|(?<![\w.-])(?!pwd)|require|store)(?:pass|pwd?)|(?-i:(?<=[a-z])P(?:ass|wd))"
    r"|secret|token|credentials?|(?<![a-z])creds|masterauth|(?-i:_AUTH)|key-data|secret_key_base"
    r"|(?:api|access|account|app|auth|encryption|licen[sc]e|master|private|secret|signing)[_.-]?key|certificate-key)"
    r"(?:[_-]?\d|[_-]?hash)?"
)
_NAME = rf"(?P<name>[\w.-]{{0,60}}?(?<!proxy)(?<!fastcgi)(?<!uwsgi)(?<!grpc){_ENDING})"
_WHOLE_NAME = re.compile(rf"(?:.*/)?{_NAME}", re.IGNORECASE)
#: A reference such as `$TOKEN`, a placeholder, a nested field, a Boolean and a size are not values.
_VALUE = (
    r"""(?P<quote>["']?)(?![$<{\[(|>*&`!=#\0-]|(?:true|false|null|redacted|\d+ bytes|data\+omitted)(?!\w))"""
    r"""(?P<value>(?<=")[^"\n]+(?=")|(?<=')[^'\n]+(?=')|[^\s"',;&|{}]+)"""
)
_GAP = r"(?:[\s,]|#[^\n]*+){1,200}+"
#: An Event's name ends in a dot and the time in hexadecimal nanoseconds, and so may look like a bootstrap token.
_NO_TIME = r"(?!1[0-9a-f]{15})"
ASSIGNED, PASSWORD = N_("the value of {name}"), N_("a password")
#: What looks secret, each with its description. The group `value` is masked.
_PATTERNS = [
    (
        N_("a private key"),
        r"-----BEGIN [A-Z ]*PRIVATE KEY-----(?:\s|\\n)*(?P<value>[\w+/=:,\s\\-]*?[\w+/=])(?:\s|\\n)*(?:-----END|\Z)",
    ),
    (ASSIGNED, rf"(?<![\w.-]){_NAME}(?:=| += *){_VALUE}"),
    (ASSIGNED, rf"(?<!\S)(?=--)(?!--no-){_NAME} +{_VALUE}"),
    (ASSIGNED, rf"""(?:^[ \t-]*+|[{{,#] *+)["']?{_NAME}(?:["']: *|: +){_VALUE}"""),
    (ASSIGNED, rf"""\bname"?: *["']?{_NAME}["']?{_GAP}"?value"?: *{_VALUE}"""),
    # Source code, XML, the configuration of Redis, and the summary of a write.
    (ASSIGNED, rf"""[(\[] *["']{_NAME}["'](?:, *|\] *= *)(?=["']){_VALUE}(?=["'] *(?:[);]|$))"""),
    (ASSIGNED, rf"""["']{_NAME}["'] *=> *{_VALUE}"""),
    (ASSIGNED, rf"<{_NAME}>\s*+(?![$\[])(?P<value>[^<]+)</"),
    (ASSIGNED, rf"^[ \t]*+(?P<name>requirepass|masterauth) +{_VALUE}"),
    (ASSIGNED, rf"(?<![\w.-]){_NAME} {_VALUE} (?:->|→) "),
    (ASSIGNED, rf"(?<![\w.-]){_NAME} \S+ (?:->|→) {_VALUE}"),
    (N_("a token"), r"\bAuthorization: *(?:Bearer|Basic|token) +(?P<value>[\w.~+/=-]+)"),
    # JSON Web Tokens, kubeadm's bootstrap tokens, and the keys of well-known services.
    (N_("a token"), r"(?-i:(?<![\w-])(?P<value>eyJ[\w-]{8,}\.[\w-]{8,}\.[\w-]*))"),
    (N_("a token"), rf"(?-i:(?<![\w.-])(?P<value>[a-z0-9]{{6}}\.{_NO_TIME}(?=[a-z]*\d)[a-z0-9]{{16}})(?![\w.-]))"),
    (N_("a token"), r"(?-i:(?<![\w-])(?P<value>(?:gh[opsu]_|github_pat_|glpat-|xox[abp]-|sk-|AKIA)[\w-]{16,}))"),
    (PASSWORD, r"://[^\s/@:]*:(?![$\[])(?P<value>[^\s/\"]+)@"),
    (N_("a token"), r"\bhttps?://(?P<value>[\w.-]{10,})@"),
    (PASSWORD, rf"\blogin\s+\S+\s+password\s+{_VALUE}"),
    (PASSWORD, rf"(?<!\S)pass:{_VALUE}"),
    (PASSWORD, r"(?<![\w.-])[\w.-]++:(?![$\[])(?P<value>[^\s/]{1,200})@tcp\("),
    (PASSWORD, r"\b(?:identified (?:with \w+ )?by|password) +'(?![$\[])(?P<value>[^'\n]+)'"),
    (PASSWORD, r"""\bcurl\b[^\n|]{0,500} (?:-u|--user) *["']?[^\s:]+:(?![$\[])(?P<value>[^\s"']+)"""),
    (PASSWORD, r"""\b(?:mysql|mariadb)\w*\b[^\n|]{0,500} (?-i:-p)["']?(?![$\[])(?P<value>[^\s"']+)"""),
]
#: The patterns with a name are slow, and can match only if a text has such an ending before a separator.
_HAS_NAME = re.compile(rf"""{_ENDING}[\s=:>"']""", re.IGNORECASE)
#: Each text with a secret has one of these. Most texts have none, and need neither the patterns nor a parser.
_HINT = re.compile(
    r"pass|pw|secret|token|key|cred|auth|identified|login|@|eyj|\.[a-z0-9]{16}|gh._|github_|glpat|xox|sk-|akia|ls0tls"
    r"|curl|mysql|mariadb|redis|mongo|etcdctl|sqlcmd|rabbitmq|cookie"
)
#: A name that may hold a credential, such as `STRIPE_KEY` or `DB_PASSWORD_PROD`, unless it ends like a setting.
_LIKELY_NAME = re.compile(r"[A-Z0-9_]*(?:_KEY|(?:PASSWORD|SECRET|TOKEN)_[A-Z0-9_]+)")
_SETTING_NAME = re.compile(r"(?:PUBLIC_KEY|FILE|PATH|DIR|NAME|NAMESPACE|REF|UR[LI]|ENDPOINT|TYPE|HEADER|PREFIX)$")
#: Technical words with digits, which occur within longer names.
_TERM = re.compile(r"k8s|ipv[46]|x509|base64|sha\d{3}|md5|utf8|oauth2|int(?:32|64)|http2|i18n|amd64", re.IGNORECASE)
_RUN = re.compile(r"[A-Za-z0-9]{6,}")
_DURATION = re.compile(r"(?:\d+(?:h|ms?|s))+")


class Suspect(NamedTuple):
    """A part of a text that looks secret: its description, which does not quote it, and its position."""

    what: str
    start: int
    end: int


def may_have_secret(text: str) -> bool:
    """Return whether a text is worth a scan."""
    return _HINT.search(text.lower()) is not None


def suspects(text: str) -> list[Suspect]:
    """Return the parts of a text that look secret, in their order and without overlaps.

    >>> suspects("kubectl run db --env PASSWORD=hunter2 --env USER=me")
    [Suspect(what='the value of PASSWORD', start=30, end=37)]
    """
    if not may_have_secret(text):
        return []
    has_name = _HAS_NAME.search(text)
    found = [
        Suspect(_(what).format(name=match.groupdict().get("name")), *match.span("value"))
        for what, pattern in _PATTERNS
        if what != ASSIGNED or has_name
        for match in re.finditer(pattern, text, re.IGNORECASE | re.MULTILINE)
    ]
    kept: list[Suspect] = []
    for one in sorted(found, key=lambda one: (one.start, -one.end)):
        if not kept or one.start >= kept[-1].end:
            kept.append(one)
    return kept


@lru_cache(maxsize=4096)
def is_credential_name(name: str) -> bool:
    """Return whether a variable, a flag or a field of this name holds a credential.

    >>> [name for name in ("DB_PW", "example.com/api-token", "secretName", "PWD") if is_credential_name(name)]
    ['DB_PW', 'example.com/api-token']
    """
    return may_have_secret(name) and _WHOLE_NAME.fullmatch(name) is not None


def is_likely_credential(name: str, value: str) -> bool:
    """Return whether a variable with a less certain name holds a credential, judging by its value too.

    >>> is_likely_credential("STRIPE_KEY", "a1-b2-c3-d4"), is_likely_credential("SORT_KEY", "created")
    (True, False)
    """
    if not _LIKELY_NAME.fullmatch(name) or _SETTING_NAME.search(name) or _DURATION.fullmatch(value):
        return False
    has_digits = re.search(r"\d", value) is not None and re.search("[A-Za-z]", value) is not None
    return not value.startswith("/") and len(value) >= (7 if has_digits else 16)


def generated_parts(text: str) -> list[str]:
    """Return the runs of letters and digits that are not a word, a number, a quantity or a word with a number.

    >>> generated_parts("sha256sum 500Mi Version2 1h30m15s HelloK8sWorld p4ssw0rd x7Lm9pw")
    ['p4ssw0rd', 'x7Lm9pw']
    """
    parts = []
    for run in _RUN.findall(text):
        changes = len(re.findall(r"\d+|\D+", _TERM.sub("a", run))) - 1
        has_both_cases = not (run.islower() or run.isupper())
        if (changes >= 2 and has_both_cases) or (changes >= 4 and len(run) >= 8 and not _DURATION.fullmatch(run)):
            parts.append(run)
    return parts
