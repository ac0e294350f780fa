"""Rules for a client that connects to its server but is refused: its user, password or database is not the server's.

The values of Secrets are compared, and never shown.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from shlex import quote
from typing import Any, NamedTuple
from urllib.parse import unquote

from k8slab.analysis.commands import choice, compact, describe, fix, kubectl
from k8slab.analysis.fields import field
from k8slab.analysis.findings import Evidence, Finding, problem
from k8slab.analysis.near_misses import is_misspelling, listed
from k8slab.analysis.settings import Value, is_literal, mounted_files, rewrite, values
from k8slab.analysis.template import Template
from k8slab.diagnosis.rules.configuration import LESSON
from k8slab.i18n import _

USER, PASSWORD, DATABASE = "user", "password", "database"
#: The errors with which a server refuses a login or a database.
REFUSAL = re.compile(
    r"NOAUTH|WRONGPASS|authentication failed|access denied for user|ACCESS_REFUSED|invalid password"
    r"|no password supplied"
    r'|unknown database|(?:database|role) "[^"]*"? ?(?:does not exist|$)|database error|database connection',
    re.IGNORECASE,
)
_ROLES = (
    (PASSWORD, re.compile(r"(?:PASS(?:WORD|WD)?|_PWD|CLI_AUTH)$")),
    (USER, re.compile(r"USER(?:_?NAME)?$")),
    (DATABASE, re.compile(r"(?:DATABASE|(?:^|_)DB)(?:_?NAME)?$")),
)
_URL = re.compile(
    r"\b(?!http)[a-z+]+://(?:(?P<user>[^:/@]*)(?::(?P<password>[^/@]*))?@)?"
    r"[^/@\s]+(?:/(?P<database>[a-zA-Z][\w-]*))?"
)
_OPTIONS = (
    (PASSWORD, re.compile(r"(?m)(?:--requirepass[= ]|^requirepass |--password=)(\S+)")),
    (PASSWORD, re.compile(r"(?:\bredis-cli\b[^;|&]* -a |\bmysql\b[^;|&]* -p)(\S+)")),
    (USER, re.compile(r"(?:\bpsql\b[^;|&]* -U ?|\bmysql\b[^;|&]* -u ?)(\S+)")),
    (DATABASE, re.compile(r"(?:\bpsql\b[^;|&]* -d ?|\bmysql\b[^;|&]* -D ?)(\S+)")),
)
#: The user and the databases that each image has without any setting.
_BUILT_IN = {"postgres": ("postgres", "postgres"), "mysql": ("root", "mysql"), "mariadb": ("root", "mysql")}
_VARIABLE = re.compile(r"\$(?:\((\w+)\)|\{(\w+)\}|([A-Z][A-Z_\d]{2,})\b)")


class Setting(NamedTuple):
    """A user, password or database, and the variable, argument or file that contains it."""

    role: str
    text: str
    value: Value
    is_option: bool = False

    @property
    def is_secret(self) -> bool:
        """Whether the text must not be shown."""
        return self.role == PASSWORD or self.value.source.kind == "Secret"


def origin(value: Value) -> str:
    """Name a variable, argument or file, with the object that it comes from."""
    name = value.name or value.path.rpartition(".")[2]
    text = _("`{name}` in the {kind} `{source}`")
    return text.format(name=name, kind=value.source.kind, source=value.source.metadata.name)


def oddity(text: str, value: Value, container: Any) -> str:
    """Return a sentence about what is hard to see in a value: white space, quotes or a variable; or ""."""
    names = {"setting": origin(value)}
    if (found := _VARIABLE.search(text)) and is_literal(value, container):
        name = next(filter(None, found.groups()))
        # A Secret's value can contain a dollar sign by chance, and the letters after it must not be shown.
        if value.source.kind != "Secret" or any(one.name == name for one in container.env or ()):
            cause = _(
                "{setting} contains `{text}`, which is not expanded. Kubernetes expands only `$({name})`, in `env`, "
                "`command` and `args`, and only if the variable is defined earlier."
            )
            return cause.format(text=found[0], name=name, **names)
    if text.endswith("\n"):
        return _("{setting} ends with a newline, which `echo` adds without `-n`.").format(**names)
    if text != text.strip() or not text.isprintable():
        return _("{setting} has a space at one end, or an invisible character.").format(**names)
    if len(text) > 1 and text[0] == text[-1] in "'\"":
        return _("{setting} is in quotation marks, which are part of the value.").format(**names)
    return ""


def involved(template: Template, container: Any, lines: list[str]) -> list[tuple[Value, str]]:
    """Return the settings whose values or hosts are in some log lines, each with a remark on what is odd about it."""
    errors, found = " ".join(map(template.view.unmasked, lines)), []
    for value in values(template, container):
        hosts = re.findall(r"://(?:[^/@\s]*@)?([^/:\s\"';]+)", value.text[:20_000])
        odd, text = oddity(value.text, value, container), value.text.strip()
        texts = [*hosts, text] if (odd and text) or (value.name and len(text) > 2) else hosts
        if any(re.search(rf"(?<![\w-]){re.escape(one)}(?![\w-])", errors) for one in texts):
            found.append((value, odd))
    return sorted(found, key=lambda pair: not pair[1])[:3]


def remarks(settings: list[tuple[Value, str]]) -> list[str]:
    """Return a sentence for each result of `involved`."""
    return [odd or _("The error quotes a value from {setting}.").format(setting=origin(one)) for one, odd in settings]


def _settings(template: Template, container: Any) -> Iterator[Setting]:
    """Yield a container's settings. One that ``$(NAME)`` has inserted is attributed to that variable."""
    found = values(template, container)
    for setting in _parsed(template, container, found):
        written = _written(template, setting.value)
        inserted = (one for one in found if one.name and f"$({one.name})" in written and one.text == setting.text)
        yield setting._replace(value=next(inserted, setting.value))


def _written(template: Template, value: Value) -> str:
    return str(field(template.owner, value.path, "")) if value.source is template.owner else value.text


def _parsed(template: Template, container: Any, found: list[Value]) -> Iterator[Setting]:
    known, words = {one.name: one for one in found if one.name}, [one for one in found if not one.name]
    for value in known.values():
        role = next((role for role, pattern in _ROLES if pattern.search(value.name.upper())), "")
        if role and not _URL.match(value.text):
            yield Setting(role, value.text, value)
    for value in (*found, *mounted_files(template, container)):
        if url := _URL.search(value.text[:20_000]):
            yield from (Setting(role, unquote(text), value) for role, text in url.groupdict().items() if text)
    lines = [(" ".join(one.text for one in words), words)]
    lines += [(one.text, [one]) for one in mounted_files(template, container)]
    for (line, parts), (role, pattern) in ((one, each) for one in lines for each in _OPTIONS):
        if option := pattern.search(line[:20_000]):
            text = option[1].strip("'\"")
            value = next((one for one in reversed(parts) if text in one.text), parts[0])
            variable = re.fullmatch(r"\$[({]?(\w+)[)}]?", text) if not is_literal(value, container) else None
            meant = variable and known.get(variable[1])
            if meant or not variable:
                yield Setting(role, meant.text, meant, True) if meant else Setting(role, text, value, True)


def refused(client: Template, container: Any, server: Template, errors: list[str], evidence: Evidence) -> list[Finding]:
    """Explain why a server refuses a client, by comparing their settings. Return nothing if they agree."""
    main = server.spec.containers[0]
    own, theirs = list(_settings(client, container)), list(_settings(server, main))
    if not any(one.role == PASSWORD for one in theirs):
        return []
    # A server that gets its password as an argument ignores the variables.
    given = [one for one in theirs if one.role == PASSWORD and one.is_option]
    theirs = [one for one in theirs if one.role != PASSWORD or not given or one in given]
    user, database = _built_in(main)
    is_root = any(one.role == USER and one.text == "root" for one in own)
    is_about_database = re.search('unknown database|database "', " ".join(errors), re.IGNORECASE)
    roles = (DATABASE, USER, PASSWORD) if is_about_database else (USER, PASSWORD, DATABASE)
    # An initialization script can create further users and databases, whose passwords are not compared.
    scripts = {word for one in mounted_files(server, main) for word in re.findall(r"[\w-]+", one.text[:20_000])}
    if any(one.role == USER and one.text in scripts - {user} for one in own):
        return []
    for role in roles:
        mine, offered = ([one for one in each if one.role == role] for each in (own, theirs))
        if role == PASSWORD and user == "root" and any(one.role == USER for one in own):
            offered = [one for one in offered if ("ROOT" in one.value.name) == is_root] or offered
        # A value that refers to another variable is the one that the program reads.
        mine = [one for one in mine if _VARIABLE.fullmatch(one.text)] or mine
        accepted = {one.text for one in offered} | {{USER: user, DATABASE: database}.get(role, "")} - {""}
        accepted |= scripts if role == DATABASE else set()
        if mine and (accepted or user) and not accepted & {one.text for one in mine}:
            return [_difference(client, container, server, mine[-1], offered, evidence)]
        if role == PASSWORD and not mine:
            cause = _("the server requires the password in {theirs}, and the client has no setting for one")
            advice = fix(_("Give the client the password, from the same Secret."))
            path, cause = f"{client.at(container.name)}.env", cause.format(theirs=origin(offered[0].value))
            return [client.problem(path, cause, LESSON, evidence, advice)]
    return []


def unset(client: Template, container: Any, server: Template, errors: list[str], evidence: Evidence) -> list[Finding]:
    """Explain a refusal by a user or database that the client does not set, so that its program's default applies."""
    main = server.spec.containers[0]
    own, theirs = {one.role for one in _settings(client, container)}, {one.role: one for one in _settings(server, main)}
    is_login = re.search("authentication failed|using password", " ".join(errors))
    role = USER if USER not in own else DATABASE if DATABASE not in own and not is_login else ""
    if not role or not _built_in(main)[0]:
        return []
    cause = _("it has no setting for the {role}, and `{server}` refuses its default")
    cause = cause.format(role=_("user") if role == USER else _("database"), server=server.owner.metadata.name)
    detail = role in theirs and _("The server's comes from {setting}.").format(setting=origin(theirs[role].value))
    return [client.problem(f"{client.at(container.name)}.env", cause, LESSON, detail, evidence)]


def _built_in(container: Any) -> tuple[str, str]:
    return _BUILT_IN.get(container.image.rpartition("/")[2].partition(":")[0], ("", ""))


def _difference(
    client: Template, container: Any, server: Template, own: Setting, offered: list[Setting], evidence: Evidence
) -> Finding:
    role = {USER: _("user"), PASSWORD: _("password"), DATABASE: _("database")}[own.role]
    main, theirs = server.spec.containers[0], next(iter(offered), None)
    names = {"role": role, "own": origin(own.value), "server": server.owner.metadata.name}
    if theirs is None:
        cause = _("the {role} from {own} does not exist: no setting of `{server}` creates it").format(**names)
    else:
        cause = _("the {role} from {own} differs from the server's, which comes from {theirs}")
        cause = cause.format(theirs=origin(theirs.value), **names)
    details = [
        oddity(own.text, own.value, container),
        theirs and oddity(theirs.text, theirs.value, main),
        not own.is_secret and _("The client uses {values}.").format(values=listed([own.text.strip()])),
        theirs and not theirs.is_secret and _("The server has {values}.").format(values=listed([theirs.text.strip()])),
    ]
    # The side whose value has a hidden flaw is the mistaken one; otherwise the client must follow its server.
    is_server = theirs is not None and details[1] and not details[0]
    template, wrong, right = (server, theirs, own) if theirs and is_server else (client, own, theirs)
    commands = (
        _expansion(template, wrong) or _trimming(template, wrong) or (_copy(template, wrong, right) if right else [])
    )
    text = _("Make the client and the server use the same {role}, and restart the Pods.").format(role=role)
    # An expanded value can contain parts of Secrets, which neither a command nor a sentence may show.
    if any("$(" in _written(each, one.value) for each, one in ((client, own), (server, theirs)) if one):
        commands, details = [], [*details[:2], *(client.view.mask.log(one) for one in details[2:] if one)]
    use = fix(text, commands)
    # Another user may have more privileges, and another database holds other data.
    if right and commands and own.role != PASSWORD and not _expansion(template, wrong):
        use = choice(right.value.name if right.is_secret else right.text, is_misspelling(wrong.text, right.text), use)
    parts = (*details, evidence, describe(template.source, wrong.value.name), use)
    return problem(wrong.value.source, wrong.value.path, cause, LESSON, *parts)


def _expansion(template: Template, wrong: Setting) -> list[str]:
    """Return the commands that write a shell's variable in Kubernetes' syntax."""
    value, found = wrong.value, _VARIABLE.search(wrong.text)
    if not found or found[1] or value.source is not template.owner:
        return []
    text = field(template.owner, value.path).replace(found[0], f"$({found[2] or found[3]})")
    return rewrite(template, value, text)


def _trimming(template: Template, wrong: Setting) -> list[str]:
    """Return the commands that remove white space from the ends of a value."""
    value = wrong.value
    if wrong.text == wrong.text.strip() or wrong.text != value.text:
        return []
    if value.source.kind != "Secret":
        return rewrite(template, value, value.text.strip())
    return _set_secret(template, value, f"{_read_secret(value)} | base64 -d | tr -d '\\r\\n ' | base64 -w0")


def _copy(template: Template, wrong: Setting, right: Setting) -> list[str]:
    """Return the commands that give one side the other's value, without showing that of a Secret."""
    value, other = wrong.value, right.value
    is_whole, is_same_namespace = wrong.text == value.text, other.source.metadata.namespace == template.namespace
    if not is_same_namespace:
        return []
    if other.source.kind != "Secret" and value.source.kind != "Secret" and not right.is_secret:
        start, found, end = value.text.rpartition(wrong.text)
        return rewrite(template, value, start + right.text + end) if found else []
    if not is_whole or right.text != other.text:
        return []
    if value.source.kind == "Secret":
        source = _read_secret(other) if other.source.kind == "Secret" else f"{_read_plain(other)} | base64 -w0"
        return _set_secret(template, value, source)
    if value.source is not template.owner or not value.name:
        return []
    entry = value.path.removeprefix(f"{template.prefix}.").removesuffix(".value")
    if other.source.kind != "Secret":
        return template.set("env", [f"{value.name}={right.text}"], {f"{entry}.value": right.text})
    reference = {"secretKeyRef": {"name": other.source.metadata.name, "key": other.path.removeprefix("data.")}}
    return template.change({entry: {"name": value.name, "valueFrom": reference}})


def _read_plain(value: Value) -> str:
    return kubectl("get", value.source, "-o", f"jsonpath={{.{value.path}}}")


def _read_secret(value: Value) -> str:
    key = value.path.removeprefix("data.").replace(".", "\\.")
    return kubectl("get", value.source, "-o", f"jsonpath={{.data.{key}}}")


def _set_secret(template: Template, value: Value, command: str) -> list[str]:
    start, _mark, end = compact({"data": {value.path.removeprefix("data."): "@"}}).rpartition("@")
    return [f"{kubectl('patch', value.source, '-p')} {quote(start)}$({command}){quote(end)}", *template.restart()]
