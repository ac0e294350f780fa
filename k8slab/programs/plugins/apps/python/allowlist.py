"""The allowlists of the types that a Python script may hold and of the functions that it may call.

The interpreter passes the value of every expression, the arguments of every callback and the contents of every module
through `admit`. A value is allowed if it is one of these:

- an instance of a host type in `METHODS` or `OPAQUE`, or an exception of a module in `ERROR_MODULES`;
- a host function or class in `LIBRARY`, or a method that `METHODS` names;
- a function of this package, or an instance of one of its classes that declares `ATTRIBUTES` or extends `Walked`;
- a class of this package that declares `STATIC` (its readable class attributes), or a class of the script.

Before you add a host function, read its source. It must not use an argument as an attribute name, as a format string
with `{}` fields, as a path or as code, and it must not change state that outlives the script.
"""

from __future__ import annotations

import base64
import binascii
import bisect
import builtins
import calendar
import collections
import configparser
import csv
import datetime
import decimal
import difflib
import fnmatch
import fractions
import functools
import hashlib
import heapq
import hmac
import html
import io
import ipaddress
import itertools
import json
import math
import operator
import posixpath
import pprint
import random
import re
import shlex
import signal
import socket
import stat
import statistics
import string
import struct
import textwrap
import time
import tomllib
import types
import urllib.parse
import uuid
import zlib
from collections import abc
from email.message import Message
from http import HTTPStatus
from typing import Any, TypeVar

from k8slab.base import patterns
from k8slab.programs.plugins.apps.python.limits import Bulk, Busy, Unfollowed
from k8slab.programs.plugins.apps.python.values import OWN, Bound, Function, Module, Walked

T = TypeVar("T", bound=type)
LIBRARY: dict[types.ModuleType, str] = {
    base64: "b64encode b64decode urlsafe_b64encode urlsafe_b64decode encodebytes",
    binascii: "hexlify unhexlify",
    bisect: "bisect bisect_left bisect_right insort",
    builtins: "abs all any ascii bin bool bytearray bytes callable chr classmethod complex dict divmod enumerate "
    "filter float format frozenset hash hex int isinstance issubclass iter len list map max min next object oct ord "
    "property range repr reversed round set slice sorted staticmethod str sum tuple zip",
    calendar: "timegm month isleap monthrange day_name month_name",
    collections: "Counter OrderedDict defaultdict deque",
    csv: "reader writer DictReader DictWriter QUOTE_ALL QUOTE_MINIMAL",
    datetime: "time timedelta timezone UTC",
    decimal: "Decimal ROUND_HALF_UP ROUND_DOWN ROUND_UP ROUND_HALF_EVEN InvalidOperation",
    difflib: "get_close_matches unified_diff",
    fnmatch: "fnmatch fnmatchcase filter",
    fractions: "Fraction",
    functools: "partial reduce cache",
    hashlib: "md5 sha1 sha256 sha384 sha512",
    heapq: "heappush heappop heapify nlargest nsmallest heappushpop",
    hmac: "new compare_digest",
    html: "escape unescape",
    io: "StringIO BytesIO",
    ipaddress: "ip_address ip_network IPv4Address IPv4Network",
    itertools: "chain count cycle islice product permutations combinations repeat zip_longest groupby accumulate",
    json: "loads JSONDecodeError",
    # No script may hold a module of the host, such as `math.integer` from Python 3.15 on.
    math: " ".join(name for name, one in vars(math).items() if name[0] != "_" and type(one) is not types.ModuleType),
    operator: "itemgetter sub truediv",
    posixpath: "join basename dirname splitext split normpath isabs",
    pprint: "pformat",
    re: "escape",
    shlex: "quote join",
    signal: "SIG_DFL SIG_IGN Signals strsignal",
    stat: "S_IMODE S_ISDIR S_ISREG filemode",
    statistics: "mean median stdev pstdev mode variance quantiles",
    string: "ascii_letters ascii_lowercase ascii_uppercase digits punctuation printable Template",
    struct: "pack unpack calcsize",
    textwrap: "dedent indent fill wrap shorten",
    time: "strptime",
    tomllib: "loads",
    urllib.parse: "quote unquote urlencode urljoin urlparse urlsplit parse_qs parse_qsl quote_plus unquote_plus "
    "urlunparse",
    uuid: "UUID",
    zlib: "crc32 adler32 compress error",
}
"""The names of host modules that scripts get unchanged."""

_TEXT = (
    "capitalize casefold center count encode endswith expandtabs find index isalnum isalpha isdecimal isdigit "
    "isidentifier islower isnumeric isspace istitle isupper join ljust lower lstrip partition removeprefix "
    "removesuffix replace rfind rindex rjust rpartition rsplit rstrip split splitlines startswith strip swapcase "
    "title translate upper zfill decode hex"
)
_SET = "add clear copy difference discard intersection isdisjoint issubset issuperset pop remove union update"
_DAY = "day isoformat isoweekday month replace strftime weekday year toordinal"
_STREAM = "getvalue write read readline readlines seek close tell truncate"
_URL = "scheme netloc path params query fragment hostname port username password geturl"
PATTERN = type(patterns.compiled("a"))
_HASHES = (hashlib.md5(), hashlib.sha1(), hashlib.sha256(), hashlib.sha384(), hashlib.sha512())
_METHODS: dict[type, str] = {
    str: _TEXT,
    bytes: _TEXT,
    bytearray: f"{_TEXT} append extend",
    int: "bit_length to_bytes real imag",
    float: "is_integer",
    list: "append clear copy count extend index insert pop remove reverse sort",
    tuple: "count index",
    set: _SET,
    frozenset: _SET,
    dict: "clear copy get items keys pop popitem setdefault update values",
    collections.Counter: "most_common elements",
    collections.deque: "append appendleft clear copy count extend extendleft index insert maxlen pop popleft remove "
    "reverse rotate",
    configparser.ConfigParser: "read_string sections get getint getfloat getboolean has_option has_section items",
    configparser.SectionProxy: "get getint getboolean items keys",
    csv.DictReader: "fieldnames",
    csv.DictWriter: "writerow writerows writeheader",
    type(csv.writer(io.StringIO())): "writerow writerows",
    datetime.date: _DAY,
    datetime.datetime: "astimezone date hour microsecond minute second time timestamp tzinfo",
    datetime.timedelta: "days seconds total_seconds microseconds",
    decimal.Decimal: "quantize sqrt as_integer_ratio normalize ln exp to_integral_value",
    fractions.Fraction: "numerator denominator limit_denominator",
    **dict.fromkeys((hmac.HMAC, *map(type, _HASHES)), "digest hexdigest update"),
    HTTPStatus: "name value phrase",
    io.BytesIO: _STREAM,
    io.StringIO: _STREAM,
    ipaddress.IPv4Address: "is_private is_loopback version",
    ipaddress.IPv4Network: "hosts num_addresses netmask network_address broadcast_address prefixlen",
    Message: "get get_all items keys values get_content_type get_param as_string",
    random.Random: "random randint choice uniform shuffle sample choices gauss randrange getrandbits expovariate "
    "randbytes",
    signal.Signals: "name value",
    string.Template: "substitute safe_substitute",
    time.struct_time: "tm_year tm_mon tm_mday tm_hour tm_min tm_sec tm_wday tm_yday tm_isdst",
    **dict.fromkeys((urllib.parse.ParseResult, urllib.parse.ParseResultBytes), _URL),
    **dict.fromkeys((urllib.parse.SplitResult, urllib.parse.SplitResultBytes), _URL),
    uuid.UUID: "hex int version",
    PATTERN: "search match fullmatch findall finditer sub subn split pattern",
    type(patterns.compiled("a").match("a")): "group groups groupdict start end span string",
}
METHODS = {kind: frozenset(names.split()) for kind, names in _METHODS.items()}
"""The host types with attributes that scripts may read."""
CLASS_ATTRIBUTES = frozenset(("fromkeys", "fromhex", "utc"))
"""The attributes that scripts may read of host classes."""
ERROR_ATTRIBUTES = frozenset(
    "add_note args code colno doc encoding end errno filename filename2 lineno message msg name object offset option "
    "path pos problem reason section sqlite_errorcode sqlite_errorname start strerror text value with_traceback".split()
)
"""The attributes that scripts may read of host exceptions.

`AttributeError.obj` is excluded because it can be any object.
"""
ERROR_MODULES = frozenset(
    "_csv argparse binascii builtins calendar configparser decimal io ipaddress json pymongo re redis requests socket "
    "sqlite3 statistics struct tomllib yaml zlib".split()
)
SLOTS = frozenset(("__init__", "__str__", "__repr__", "__call__"))
"""The special methods that a script's class may take from `object` or from an exception."""

_ORDERED = collections.OrderedDict(a=1)
_VIEWS = [view for each in (dict(_ORDERED), _ORDERED) for view in (each.keys(), each.values(), each.items())]
_SEQUENCES: list[Any] = [*_VIEWS, "", "\u20ac", b"", bytearray(), [], (), range(0), range(1 << 64), collections.deque()]
ITERATORS = frozenset((
    *(type(way(each)) for each in _SEQUENCES for way in (iter, reversed)),
    *(getattr(itertools, name) for name in LIBRARY[itertools].split()),
    *map(type, (iter(set()), iter(int, 0), iter(calendar.day_name), next(itertools.groupby("a"))[1])),
    enumerate, filter, map, zip, types.GeneratorType,
))  # fmt: skip
OPAQUE = frozenset((
    *ITERATORS, *map(type, _VIEWS), abc.ItemsView, abc.KeysView, bool, classmethod, complex, object, property, range,
    slice, staticmethod, super, types.EllipsisType, types.GenericAlias, types.NoneType, types.NotImplementedType,
    types.UnionType, collections.OrderedDict, collections.defaultdict, datetime.time, datetime.timezone,
    functools.partial, type(functools.cache(len)), ipaddress.IPv6Address, ipaddress.IPv6Network, operator.itemgetter,
    signal.Handlers, socket.AddressFamily, socket.SocketKind, type(calendar.day_name), type(calendar.month_name),
    type(csv.reader(())), *(getattr(calendar, name) for name in ("Day", "Month") if hasattr(calendar, name)),
    # Errors of `configparser` hold this subclass of `str` in Python 3.13.
    *(kind for kind in [getattr(configparser, "_Line", int)] if issubclass(kind, str)),
    Bound, Bulk, Function, Module,
))  # fmt: skip
"""The types without attributes of their own that scripts may read."""
_ABSTRACT = (configparser.ConfigParser,)
"""The types of which scripts hold only this package's subclasses, because an inherited method reads real files."""


def from_host(module: types.ModuleType) -> dict[str, Any]:
    """Return the names of a host module that scripts may have."""
    return {name: getattr(module, name) for name in LIBRARY[module].split()}


CALLABLES = {each for module in LIBRARY for each in from_host(module).values() if callable(each)} | {HTTPStatus}
INSTANCES = {*METHODS, *OPAQUE}.difference(_ABSTRACT)
"""The host types whose instances scripts may hold; the interpreter looks here first."""


def offer(kind: type, attributes: str) -> None:
    """Add a class of a host module that is imported only when a script asks for it."""
    METHODS[kind] = frozenset(attributes.split())
    INSTANCES.add(kind)
    CALLABLES.add(kind)


def offered_tuple(kind: T) -> T:
    """Let scripts hold the instances of a named tuple of this package, and read their fields."""
    setattr(kind, "ATTRIBUTES", ())  # noqa: B010 (in the class body, type checkers take it for a field)
    return kind


def is_lab(module: str) -> bool:
    """Return whether a module belongs to this package."""
    return module.startswith(f"{__package__}.")


def is_own(kind: type) -> bool:
    """Return whether a class was created for one script, which may therefore change it."""
    return OWN in vars(kind)


def is_listed_method(kind: type, name: str) -> bool:
    """Return whether `METHODS` names an attribute for a type or for one of its bases."""
    return name in METHODS.get(kind, ()) or any(name in METHODS.get(base, ()) for base in kind.__mro__)


def is_allowed(value: Any) -> bool:
    """Return whether a script may hold a value."""
    kind = type(value)
    if kind in INSTANCES:
        return True
    if kind is types.BuiltinFunctionType:  # the most frequent case: a method such as `append`
        owner = type(value.__self__)
        if owner in INSTANCES and value.__name__ in METHODS.get(owner, ()):
            return True
    if issubclass(kind, type):
        return value in CALLABLES or _is_class(value)
    if kind is types.FunctionType:
        return is_lab(value.__globals__.get("__name__", "")) or value in CALLABLES
    if kind is types.MethodType:
        return is_allowed(value.__func__) or _is_method(value) or value in CALLABLES
    if issubclass(kind, types.BuiltinFunctionType):
        return value in CALLABLES or _is_method(value)
    if kind in (types.MethodWrapperType, types.WrapperDescriptorType):
        return value.__name__ in SLOTS and (value.__objclass__ is object or _is_error(value.__objclass__))
    if kind is types.MethodDescriptorType:
        return _is_error(value.__objclass__) and value.__name__ in ERROR_ATTRIBUTES
    return _is_open(kind) or (is_lab(kind.__module__) and hasattr(kind, "ATTRIBUTES"))


def _is_error(kind: type) -> bool:
    if not issubclass(kind, BaseException) or issubclass(kind, Unfollowed | Busy | KeyboardInterrupt):
        return False
    return is_own(kind) or is_lab(kind.__module__) or kind.__module__.partition(".")[0] in ERROR_MODULES


def _is_open(kind: type) -> bool:
    """Return whether scripts may hold both a class and its instances without a further declaration."""
    return issubclass(kind, Walked) or is_own(kind) or _is_error(kind)


def _is_class(kind: type) -> bool:
    return kind in CALLABLES or _is_open(kind) or (is_lab(kind.__module__) and "STATIC" in vars(kind))


def _is_method(method: Any) -> bool:
    owner, name = method.__self__, getattr(method, "__name__", "")
    if isinstance(owner, type):
        return _is_class(owner) and name in (*CLASS_ATTRIBUTES, *getattr(owner, "STATIC", ()))
    if isinstance(owner, BaseException):
        return name in ERROR_ATTRIBUTES or name in SLOTS
    return is_allowed(owner) and is_listed_method(type(owner), name)


def admit(value: Any) -> Any:
    """Return the value if a script may hold it. Raises Unfollowed otherwise."""
    if type(value) in INSTANCES or is_allowed(value):
        return value
    raise Unfollowed(f"values of the type {type(value).__name__}")


def admit_module(module: Module) -> Module:
    """Return a module after a check of all its names. Raises Unfollowed."""
    for value in module.names.values():
        admit(value)
    return module


class Sealed(type):
    """The type of the substitutes for classes that scripts may compare and print, but not call or extend."""

    real: type

    def __call__(cls, *args: Any, **named: Any) -> Any:
        """Refuse to create an instance. Raises Unfollowed."""
        raise Unfollowed(f"{cls.__name__}()")

    def __instancecheck__(cls, value: Any) -> bool:
        return isinstance(value, cls.real)

    def __repr__(cls) -> str:
        return f"<class '{cls.__name__}'>" if is_lab(cls.real.__module__) else repr(cls.real)


@functools.lru_cache(maxsize=512)
def _sealed(kind: type) -> type:
    return Sealed(kind.__name__, (), {"real": kind, "STATIC": (), "__module__": __name__})


def class_of(value: Any) -> type:
    """Return `type(value)` as a script sees it: a sealed substitute if the class itself is not allowed."""
    kind = value.kind if type(value) is Bulk else type(value)
    return kind if _is_class(kind) else _sealed(kind)
