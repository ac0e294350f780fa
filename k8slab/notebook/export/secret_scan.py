"""The scan for secrets in parsed objects, files and commands, for an export and for a shared cluster.

Each text is parsed, also inside another text, so the result does not depend on the layout of YAML or on shell quoting.
"""

from __future__ import annotations

import json
import posixpath
import re
import textwrap
from base64 import b64decode
from collections.abc import Container, Mapping, Sequence
from contextlib import suppress
from functools import lru_cache
from itertools import pairwise, takewhile
from typing import Any

from msgspec import Struct
from msgspec.structs import astuple
from yaml import MappingNode, Node, SequenceNode

from k8slab.base.i18n import _
from k8slab.kube.api import documents, yaml_reader
from k8slab.notebook.export.secret_patterns import (
    ASSIGNED,
    PASSWORD,
    is_credential_name,
    is_likely_credential,
    may_have_secret,
    suspects,
)
from k8slab.notebook.export.shell_words import EXPANSION, simple_commands

#: A Secret's manifest in YAML or JSON, or the command or kustomization that creates one.
_DEFINITION = re.compile(r"""kind[\\"'\s]*:[\\"'\s]*Secret\b|create\s+secret\s|secretGenerator""")
#: For the types that Kubernetes fills in itself, the only confidential key. The others hold words such as "true".
_CONFIDENTIAL = {"bootstrap.kubernetes.io/token": "token-secret", "kubernetes.io/service-account-token": "token"}
#: A reference, a template, a Boolean, a size, or what a program prints in place of a value.
_NO_VALUE = re.compile(
    r"\$(?-i:[A-Z_]+)|\$[({].*[)}]|\{\{.*\}\}|<[a-z].*>.*|true|false|null|none|~|\d+ bytes|data\+omitted|[.*=-]*",
    re.IGNORECASE | re.DOTALL,
)
#: What an export or a twin has in place of a value, also in base64.
_PLACEHOLDER = re.compile(r"\[?redacted\]?\d*|cmVkYWN0ZWQ[\w=]{1,5}|placeholder|cGxhY2Vob2xkZXI=", re.IGNORECASE)
#: A setting of this name usually holds the name of a Secret, which may not exist.
_SECRET_REFERENCE = re.compile(r"(?:existing|tls|pull|auth|cert)[_.-]?secret$", re.IGNORECASE)
#: The flags that take a password, by a word that comes before them in the command.
_PASSWORD_FLAGS = {
    **dict.fromkeys(("login", "sshpass", "mongo", "mongosh", "mongodump", "mongorestore"), "-p"),
    **dict.fromkeys(("redis-cli", "valkey-cli"), "-a"),
    "sqlcmd": "-P",
}
#: After an object's name such as `mysql` or `login`, the flag `-p` may also take a patch or a port.
_PATCH_OR_PORT = re.compile(r"[{\[].*|[\d.:]*\d:\d+(?:/\w+)?|\w+:\s.*", re.DOTALL)
#: The flags that take `USER:PASSWORD`.
_USER_FLAG = re.compile(r"-[A-Za-z]*?[uU](?P<attached>.*:.*)?|--(?:proxy-)?user(?:=(?P<assigned>.*))?", re.DOTALL)
_LEADING_VARIABLE = re.compile(r"\w+=")
_SUBSTITUTION = re.compile(r"(?:/[^/]*/|[\d,$]*)s([/|#,@]).*?(?<!\\)\1(.*?)(?<!\\)\1\w*", re.DOTALL)
#: The headers that hold credentials, and the field that has them in a registry's configuration.
_HEADERS = ("authorization", "proxy-authorization", "cookie", "auth")
_CREDENTIALS = re.compile(r"[A-Za-z]+ [^\s$]+|[^\s$]{12,}")
_TAINT_EFFECT = re.compile(r":(?:NoSchedule|PreferNoSchedule|NoExecute)-?$")
_COMMENT = re.compile(r"(?:^[ \t]*#.*\n?)+", re.MULTILINE)
_ENCODED_PEM = re.compile(r"LS0tLS1CRUdJTi[A-Za-z0-9+/]+=*")
_PEM = re.compile(r"-----BEGIN [^-]+-----[^-]*")
#: The fields of built-in kinds that Kubernetes fills in itself.
_UNSCANNED_FIELDS = frozenset(("managedFields", "ownerReferences", "status", "involvedObject", "source"))
#: Texts in texts are parsed down to this depth.
_MAX_DEPTH = 6


class SecretScan:
    """Collects the secrets in what it is given.

    Args:
        secret_names: The names of the cluster's Secrets, which a field such as `existingSecret` may hold.

    Attributes:
        found: each value, with a description that does not quote it.
        keys: each value of a Secret, with its keys there.
        passwords: the values that are credentials. A Secret may also hold a user name, a host or a port.
        arguments: the arguments of commands and containers, and the values of their variables.
        syntax: the names of programs, subcommands and flags.
    """

    def __init__(self, secret_names: Container[str] = ()) -> None:
        self.found: dict[str, str] = {}
        self.keys: dict[str, set[str]] = {}
        self.passwords: set[str] = set()
        self.arguments: dict[str, None] = {}
        self.syntax: set[str] = set()
        self._secret_names, self._depth = secret_names, 0
        self._texts: set[str] = set()
        # The revisions of an object share most of their parts.
        self._visited: dict[int, object] = {}

    def data(self, value: Any) -> None:
        """Scan an API object, or plain data such as a patch or Helm's values."""
        if isinstance(value, str):
            self.text(value)
            return
        if isinstance(value, int | float) or id(value) in self._visited:
            return
        self._visited[id(value)] = value
        if isinstance(value, Struct):
            pairs = zip(value.__struct_fields__, astuple(value), strict=True)
            self._mapping({name: one for name, one in pairs if one is not None and name not in _UNSCANNED_FIELDS})
        elif isinstance(value, list | tuple):
            self._sequence(value)
        elif isinstance(value, Mapping):
            self._mapping(value)

    def secret(self, secret: Any) -> None:
        """Scan a Secret or a patch of one. Either may be invalid, or may still be YAML or JSON text."""
        if isinstance(secret, str):
            secret = next(iter(_parsed(secret)), None)
        for operation in secret if isinstance(secret, list) else ():  # a JSON patch
            field, _slash, key = str(documents.map_at(operation).get("path")).lstrip("/").partition("/")
            value = documents.map_at(operation).get("value")
            self.secret({field: {key: value} if key else value})
        if not isinstance(secret, Mapping):
            return
        confidential = _CONFIDENTIAL.get(str(secret.get("type")))
        for field in ("data", "stringData"):
            for key, value in secret[field].items() if isinstance(secret.get(field), Mapping) else ():
                if value is not None and confidential in (None, key):
                    self.secret_value(_decoded(value) if field == "data" else _as_text(value), str(key))

    def secret_value(self, value: str, key: str = "") -> None:
        """Add the value of a Secret's key, and scan the file that it may be."""
        value = value.strip()
        if value and EXPANSION not in value and not _PLACEHOLDER.fullmatch(value):
            self.found[value] = _("a Secret's value")
            self.keys.setdefault(value, set()).add(key)
            if is_credential_name(key) and not _NO_VALUE.fullmatch(value):
                self.passwords.add(value)
            self.text(value)

    def file(self, text: str, path: str = "") -> None:
        """Scan a file or a standard input. A single line counts as an argument, because `echo` may have written it."""
        self.text(text)
        line = text.strip()
        if "\n" not in line and not (_parsed(line) and line[:1] in "{["):
            self._argument(line)
            self._named(posixpath.splitext(posixpath.basename(path))[0], line)

    def text(self, text: str) -> None:
        """Scan a text that may be YAML, JSON, a script, a configuration file or a program's output."""
        if text in self._texts or self._depth >= _MAX_DEPTH:
            return
        self._texts.add(text)
        if not may_have_secret(text) and "env" not in text:
            return
        self._depth += 1
        parsed = _parsed(text)
        self.data(parsed)
        self._patterns(text)
        if not parsed and _DEFINITION.search(text):
            self._invalid_secret(text)
        if not parsed and re.search(r"\s-", text):
            self._script(text, is_typed=False)
        for comment in _COMMENT.findall(text):  # A comment may have an earlier version of a manifest's lines.
            self.text(textwrap.dedent(re.sub(r"(?m)^[ \t]*#+", "", comment)))
        for encoded in _ENCODED_PEM.findall(text):
            self.text(_decoded(encoded))
        self._depth -= 1

    def command(self, script: str) -> None:
        """Scan a command line or a script."""
        self._script(script, is_typed=True)
        for comment in re.findall(r"(?<!\S)#.*", script):
            self._patterns(comment)

    def _add(self, value: str, what: str, is_password: bool = True) -> None:
        value = _TAINT_EFFECT.sub("", value.strip())
        if EXPANSION not in value and not _NO_VALUE.fullmatch(value) and not _PLACEHOLDER.fullmatch(value):
            self.found.setdefault(value, what)
            # In escaped text, a pattern may take the backslash before a quote for a value.
            if is_password and value.strip("\\"):
                self.passwords.add(value)

    def _named(self, name: Any, value: Any) -> None:
        """Add a value if its name is that of a credential."""
        if not isinstance(name, str) or not isinstance(value, str | int | float):
            return
        is_credential = is_credential_name(name) or is_likely_credential(name, str(value))
        if is_credential and not self._is_reference(name, str(value)):
            self._add(str(value), _(ASSIGNED).format(name=name), not _SECRET_REFERENCE.search(name))
        elif name.lower() in _HEADERS and _CREDENTIALS.fullmatch(str(value)):
            self._add(str(value).rpartition(" ")[2], _("a token"))

    def _is_reference(self, name: str, value: str) -> bool:
        return name.lower().endswith("secret") and value in self._secret_names

    def _patterns(self, text: str) -> None:
        for one in suspects(text):
            name = text[max(0, one.start - 20) : one.start].rstrip("\"'=: ")
            value = text[one.start : one.end]
            if "[" not in value and text.count("[", 0, one.start) > text.count("]", 0, one.start):
                value = value.rstrip("]},")  # These belong to a list in YAML, as in `[mysql, -pVALUE]`.
            if not self._is_reference(name, value):
                self._add(value, one.what, not _SECRET_REFERENCE.search(name))

    def _argument(self, text: str) -> None:
        # A certificate is public, and the patterns find a private key.
        self.arguments[_PEM.sub("", _ENCODED_PEM.sub("", text))] = None

    def _mapping(self, fields: Mapping[Any, Any]) -> None:
        if fields.get("kind") == "Secret":
            self.secret(fields)
        if "value" in fields:  # a variable, a header, a taint, or an operation of a JSON patch
            for label in ("name", "key", "path"):
                self._named(fields.get(label), fields["value"])
        for name, value in fields.items():
            if isinstance(name, str) and _may_be_credential(name):
                self._named(name, value)
            if isinstance(name, str) and isinstance(value, list | tuple):
                self._list_field(name, value, fields)
            self.data(value)

    def _list_field(self, name: str, items: Sequence[Any], fields: Mapping[Any, Any]) -> None:
        if name in ("command", "args"):
            parts = [fields[part] for part in ("command", "args") if isinstance(fields.get(part), list | tuple)]
            self._words([str(word) for part in parts for word in part], is_typed=True)
        for item in items:
            if name == "env":
                self._argument(str(item.get("value") if isinstance(item, Mapping) else getattr(item, "value", "")))
            elif name == "secretGenerator" and isinstance(literals := documents.map_at(item).get("literals"), list):
                for key, _equals, value in (str(literal).partition("=") for literal in literals):
                    self.secret_value(value.strip("\"'"), key)
            elif name.endswith(("asswords", "okens")):
                self._named(name[:-1], item)

    def _sequence(self, items: Sequence[Any]) -> None:
        for first, second in pairwise(items):
            if isinstance(first, str) and first.startswith("--") and isinstance(second, str):
                self._flag(first, second)
        for item in items:
            self.data(item)

    def _flag(self, flag: str, following: str) -> None:
        if not flag.startswith("--no-") and not following.startswith("-"):
            self._named(flag, following)

    def _invalid_secret(self, text: str) -> None:
        """Scan the manifest of a Secret that has a syntax error."""
        for block in re.findall(r"^ *(?:data|stringData):(.*(?:\n[ \t].*)*)", text, re.MULTILINE):
            for key, value in re.findall(r"""([\w.-]+): +["']?([^\s"',{}|>]+)""", block):
                self.secret_value(value, key)

    # -- Commands -----------------------------------------------------------------------------------------------------

    def _script(self, script: str, is_typed: bool) -> None:
        commands, invalid = simple_commands(script)
        if invalid:
            self._patterns(script)
            self._words([word.strip("\"'") for word in script.split()], is_typed)
        for command, following in zip(commands, [*commands[1:], None], strict=False):
            for name, value in command.assignments:
                self._named(name, value)
                self._word(value, is_typed)
            self._words(command.words, is_typed)
            for text in command.inputs:
                self.file(text, command.output)
                self._password_input(text, command.words)
            if command.words[:1] in (["echo"], ["printf"]) and command.words[1:]:
                printed = command.words[-1].replace("\\n", "\n")
                self.file(printed, command.output)
                self._password_input(printed, following.words if following else [])

    def _password_input(self, text: str, reader: list[str]) -> None:
        """Add a standard input if the command that reads it takes a password from there."""
        if "--password-stdin" in reader:
            self._add(text, _(PASSWORD))
        elif "chpasswd" in reader:
            self._add(text.partition(":")[2], _(PASSWORD))
        elif reader[:1] == ["base64"] and not {"-d", "--decode"} & set(reader):
            # This is how Kubernetes' documentation prepares a value for a Secret's manifest.
            self._add(text, _("a value for base64"), is_password=False)

    def _words(self, words: list[str], is_typed: bool) -> None:
        """Scan a command's words. The program may be any of them, as after `sudo` or `kubectl exec POD --`."""
        earlier: set[str] = set()
        if is_typed:
            count = 3 if words[:1] in (["kubectl"], ["k"], ["helm"]) else 1
            self.syntax.update(takewhile(str.isalpha, words[:count]))
            self.syntax.update(word.partition("=")[0] for word in words if word.startswith("--"))
        for previous, (word, following) in zip(["", *words], pairwise([*words, ""]), strict=False):
            if previous == "-c" and not earlier.isdisjoint(("sh", "bash", "ash")) and _LEADING_VARIABLE.match(word):
                # In a script, a variable's value ends with its word, and the command after it must stay.
                self.text(word)
                self._script(word, is_typed)
                continue
            if "sed" in earlier and (substitution := _SUBSTITUTION.fullmatch(word)):
                self._word(substitution[2], is_typed)
                continue
            # The escapes of `printf` are line breaks in what it prints.
            self._word(word.replace("\\n", "\n") if earlier & {"echo", "printf"} else word, is_typed)
            self._credential_flag(word, following, earlier)
            if not earlier.isdisjoint(("secret", "secrets")) or any(re.match("secrets?/", one) for one in earlier):
                self._secret_argument(word, following)
            if len(earlier) < 50:
                earlier.add(posixpath.basename(word) if word.startswith("/") else word)
        if "helm" in earlier:
            self.data(_helm_values(words))
        is_htpasswd = "htpasswd" in earlier and any(re.fullmatch(r"-\w*b\w*", word) for word in words)
        if is_htpasswd or earlier & {"add_user", "change_password"}:  # The latter belong to `rabbitmqctl`.
            self._add(words[-1], _(PASSWORD))

    def _word(self, word: str, is_typed: bool) -> None:
        if is_typed and not ("\n" in word and _parsed(word)):
            self._argument(word)
        # In `--env=NAME=VALUE` and `-eNAME=VALUE`, the value is the rest of the word, with its spaces and commas.
        rest = re.sub(r"^--(?:env|from-literal|build-arg|patch|overrides|set-literal)=|^-[ep]=?", "", word)
        name, equals, value = rest.partition("=")
        if equals and re.fullmatch(r"[\w./\[\]-]+", name):
            self._named(name.rpartition("]")[2], re.split(r",[\w.\[\]-]+=", value)[0])
            self.text(value)
        self.text(rest)

    def _credential_flag(self, word: str, following: str, earlier: set[str]) -> None:
        if word.startswith("--") or ("set" in earlier and "config" in earlier):
            self._flag(word, following)
        attached = word[2:].removeprefix("=")
        takes_password = any(_PASSWORD_FLAGS[program] == word[:2] for program in earlier & _PASSWORD_FLAGS.keys())
        if takes_password and not attached:
            password = "" if following.startswith("-") else following
        else:  # MySQL's clients prompt for the password unless it is attached.
            is_mysql = word.startswith("-p") and any(one.startswith(("mysql", "mariadb")) for one in earlier)
            password = attached if takes_password or is_mysql else ""
        if password and not _PATCH_OR_PORT.fullmatch(password):
            self._add(password, _(PASSWORD))
        if not earlier.isdisjoint(("curl", "etcdctl")) and (user := _USER_FLAG.fullmatch(word)):
            self._add((user["attached"] or user["assigned"] or following).partition(":")[2], _(PASSWORD))
        if "curl" in earlier and word in ("-b", "--cookie"):
            self._add(following.partition("=")[2], _("a token"))
        if "redis-cli" in earlier and word.lower() in ("auth", "requirepass"):
            self._add(following, _(PASSWORD))

    def _secret_argument(self, word: str, following: str) -> None:
        """Scan an argument of a command about a Secret. The command may have failed before it built a request."""
        flag, equals, value = word.partition("=")
        if flag == "--from-literal":
            key, equals, literal = (value if equals else following).partition("=")
            self.secret_value(literal if equals else key, key)
        elif flag == "--docker-password":
            self.secret_value(value if equals else following, "password")
        elif ":" in word:
            self.secret(re.sub(r"^(-p|--patch)=?", "", word))


@lru_cache(maxsize=4096)
def _may_be_credential(name: str) -> bool:
    """Return whether a field's name is worth a closer look. All objects have the same few names."""
    return may_have_secret(name)


def _parsed(text: str) -> list[Any]:
    """Return the mappings and lists of a YAML or JSON text, with all scalars as text. Invalid documents are skipped."""
    found: list[Any] = []
    for document in documents.split(text) if ":" in text or text.lstrip().startswith("[") else ():
        # The actions of a Helm template are not YAML.
        for variant in dict.fromkeys((document, re.sub(r"(?m)^\s*\{\{.*\}\}$|\{\{.*?\}\}", "", document))):
            with suppress(yaml_reader.YamlError):
                found += map(_plain, yaml_reader.compose_all(variant))
                break
    return [one for one in found if not isinstance(one, str)]


def _plain(node: Node) -> Any:
    if isinstance(node, SequenceNode):
        return [_plain(item) for item in node.value]
    if not isinstance(node, MappingNode):
        return node.value
    fields: dict[str, Any] = {}
    for number, (key, value) in enumerate(node.value):
        name, plain = str(key.value), _plain(value)
        if name == "<<" and isinstance(plain, dict):
            fields = plain | fields
            continue
        if name in fields:  # The text still has the value that a repeated key replaces.
            fields[f"{number}/{name}"] = fields[name]
        fields[name] = plain
    return fields


def _helm_values(words: list[str]) -> dict[str, Any]:
    """Return the values that the flags of a Helm command set together."""
    from k8slab.programs.helm.errors import HelmError
    from k8slab.programs.helm.values import assign

    values: dict[str, Any] = {}
    for word, following in pairwise([*words, ""]):
        flag, equals, line = word.partition("=")
        if flag in ("--set", "--set-string"):
            with suppress(HelmError):
                # Only the grouping matters, and a large index would build a long list.
                assign(values, re.sub(r"\[(\d+)\]", r".\1", line if equals else following), as_strings=True)
    return values


def _as_text(value: Any) -> str:
    return value if isinstance(value, str) else json.dumps(value, default=str)


def _decoded(value: Any) -> str:
    """Return the text that a value in base64 stands for, or else the value itself."""
    if isinstance(value, bytes):
        return value.decode(errors="surrogateescape")
    try:
        return b64decode("".join(_as_text(value).split()), validate=True).decode()
    except ValueError:
        return _as_text(value)
