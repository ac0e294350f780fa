"""Checks of environment variables: references that are not expanded, and values that are not what they seem."""

from __future__ import annotations

import re
from base64 import b64decode
from collections.abc import Iterator

from k8slab.base.i18n import _
from k8slab.explain.analysis.commands import fix
from k8slab.explain.analysis.fields import field
from k8slab.explain.analysis.graph import key_of, named_by
from k8slab.explain.analysis.settings import Value, rewrite
from k8slab.explain.diagnosis.rules import env_files
from k8slab.explain.diagnosis.rules.client_settings import origin
from k8slab.explain.diagnosis.rules.configuration import LESSON
from k8slab.explain.diagnosis.rules.manifest_checks.mistake import ContainerSpec, Mistake, harmless, mistake

_SHELL_VARIABLE = re.compile(r"(?<![$\\])\$(?:\{(\w+)\}|([A-Za-z_]\w*))")
_REFERENCE = re.compile(r"(?<!\$)\$\((\w+)\)")
#: The variables whose values are used exactly as they are, unlike options for a shell or the text of a file.
_EXACT = re.compile(r"(?:PASS(?:WORD|WD)?|PWD|USER(?:_?NAME)?|HOST(?:NAME)?|PORT|UR[LI]|DATABASE|DB(?:_?NAME)?)$")
#: The variables that are templates or scripts for a program that expands them itself.
_TEMPLATE = re.compile(r"^SPRING_|_(?:OPTS|OPTIONS|ARGS|FLAGS|COMMAND|CMD|SCRIPT|TEMPLATE|FORMAT|PATTERN)$")


def _plain_values(spec: ContainerSpec) -> Iterator[Value]:
    """Yield the variables that are one line and may be quoted in a sentence."""
    return (one for one in spec.variables.values() if one.source.kind != "Secret" and "\n" not in one.text)


def _secret_values(spec: ContainerSpec) -> Iterator[Value]:
    return (one for one in spec.variables.values() if one.source.kind == "Secret")


def shell_variable(spec: ContainerSpec) -> Iterator[Mistake]:
    """Find ``$NAME`` or ``${NAME}`` for one of the container's variables, where no shell expands it."""
    words = [] if spec.has_shell else [one for one in spec.words if not re.search(r"\s", one.text)]
    for value in (*(one for one in _plain_values(spec) if not _TEMPLATE.search(one.name)), *words):
        found = next((one for one in _SHELL_VARIABLE.finditer(value.text) if (one[1] or one[2]) in spec.names), None)
        if found is None:
            continue
        name = found[1] or found[2]
        cause = _("Kubernetes does not expand `{text}` in {setting}, so the program gets it as it is written")
        text = _("Unless the program expands it, write `$({name})` in `env`, `command` or `args`.").format(name=name)
        advice = fix(text)
        if name == value.name:
            advice = fix(_("Write the whole value. A variable cannot refer to itself, or to a value from the image."))
        elif value.source is spec.owner:
            advice = fix(text, rewrite(spec.template, value, value.text.replace(found[0], f"$({name})")))
        cause = cause.format(text=found[0], setting=origin(value))
        yield mistake(value.source, value.path, cause, LESSON, advice, signs=(re.escape(found[0]),))


def late_reference(spec: ContainerSpec) -> Iterator[Mistake]:
    """Find ``$(NAME)`` before the definition of that variable, or in a ConfigMap."""
    entries = list(spec.container.env or ())
    order = {one.name: index for index, one in reversed(list(enumerate(entries)))}
    for value in _plain_values(spec):
        for name in (one for one in _REFERENCE.findall(value.text) if one in spec.names and one != value.name):
            if value.source is not spec.owner:
                cause = _("`$({name})` in {setting} is not expanded, because only values written in `env` are")
                advice = fix(_("Move this variable to `env`, after `{name}`.").format(name=name))
            elif order.get(name, -1) > order[value.name] and not spec.container.envFrom:
                cause = _("`$({name})` in {setting} is not expanded, because `{name}` is not defined earlier")
                reordered = sorted(entries, key=lambda one: one.name == value.name)
                advice = fix(_("Define `{name}` earlier in `env`.").format(name=name), spec.change(env=reordered))
            else:
                continue
            cause = cause.format(name=name, setting=origin(value))
            yield mistake(value.source, value.path, cause, LESSON, advice, signs=(re.escape(f"$({name})"),))


def service_link(spec: ContainerSpec) -> Iterator[Mistake]:
    """Find ``host:$(DB_PORT)`` where only the Service ``db`` defines that variable, as ``tcp://ADDRESS:PORT``."""
    if spec.template.spec.enableServiceLinks is False or spec.container.envFrom:
        return
    for value in (*_plain_values(spec), *spec.words):
        for name in re.findall(r"(?::|port[= ])\$[({]?([A-Z][A-Z\d_]*)_PORT\b", value.text):
            service = spec.graph.get("Service", spec.template.namespace, name.lower().replace("_", "-"))
            is_set = f"{name}_PORT" in spec.names or f"{name}_PORT=" in value.text
            if field(service, "spec.clusterIP", "None") != "None" and not is_set:
                cause = _("{setting} uses `{name}_PORT` as a port, but Kubernetes sets it to a `tcp://` URL")
                advice = _("Use `{name}_SERVICE_PORT`, or set the variable yourself.").format(name=name)
                cause = cause.format(setting=origin(value), name=name)
                yield mistake(value.source, value.path, cause, "services", advice, signs=("tcp://",))


def duplicate_variable(spec: ContainerSpec) -> Iterator[Mistake]:
    """Find a variable that `env` sets twice, to different values."""
    first: dict[str, int] = {}
    for index, entry in enumerate(spec.container.env or ()):
        earlier = first.setdefault(entry.name, index)
        if spec.container.env[earlier] != entry and f"$({entry.name})" not in (entry.value or ""):
            cause = _("the container `{container}` sets `{name}` twice, and only the last value counts")
            cause = cause.format(container=spec.container.name, name=entry.name)
            found = spec.mistake(f"env[{earlier}]", cause, LESSON, _("Remove or rename one of them."))
            # Charts override their defaults in this way.
            yield harmless(found)


def env_file_as_key(spec: ContainerSpec) -> Iterator[Mistake]:
    """Find a file of ``NAME=VALUE`` lines under one key, whose lines therefore do not become variables."""
    mounted = {one.target for one in named_by(spec.owner) if ".volumes[" in one.field}
    for file in env_files.of_container(spec.template, spec.container):
        # A program can read the same key as a file.
        if key_of(file.source) not in mounted and not spec.names.issuperset(file.names):
            signs = tuple(rf"\b{re.escape(name)}\b" for name in file.names)
            yield Mistake(file.finding(), file.fix(*spec.template.restart()), signs=signs)


def quoted_value(spec: ContainerSpec) -> Iterator[Mistake]:
    """Find quotation marks that have become part of an address or a login, as with ``--from-env-file``."""
    for value in spec.variables.values():
        if _EXACT.search(value.name) and re.fullmatch(r"""(["'])[^"']+\1""", value.text):
            cause = _("the quotation marks around {setting} are part of its value").format(setting=origin(value))
            advice = fix(_("Remove the quotation marks."), rewrite(spec.template, value, value.text[1:-1]))
            yield mistake(value.source, value.path, cause, LESSON, advice, signs=(re.escape(value.text),))


def _text_of(encoded: str | bytes) -> str | None:
    """Decode base64, and return None unless the result is text."""
    try:
        text = (encoded if isinstance(encoded, bytes) else b64decode(encoded, validate=True)).decode()
    except ValueError:
        return None
    return text if "".join(text.split()).isprintable() else None


def unencoded_secret(spec: ContainerSpec) -> Iterator[Mistake]:
    """Find plain text under a Secret's `data`. A word such as ``password`` is valid base64 for binary data."""
    for value in _secret_values(spec):
        if _text_of(value.source.data[value.path.removeprefix("data.")]) is None:
            cause = _("{setting} decodes to binary data, as happens to plain text under `data`")
            advice = _("Write the value under `stringData`, or encode it with base64. Mount binary data as a file.")
            cause, is_login = cause.format(setting=origin(value)), bool(_EXACT.search(value.name.upper()))
            yield mistake(value.source, value.path, cause, LESSON, advice, is_certain=is_login, signs=("UTF-?8",))


def secret_with_newline(spec: ContainerSpec) -> Iterator[Mistake]:
    """Find a Secret's value of one line that was encoded with the end of that line."""
    for value in _secret_values(spec):
        if re.fullmatch(r"\S+\r?\n", value.text) and not value.text.startswith(("{", "[")):
            cause = _("{setting} ends with a newline, which is part of its value").format(setting=origin(value))
            advice = _("Encode the value with `echo -n`, or write it under `stringData`.")
            signs = (re.escape(value.text.strip()) + r"(?:\\n|%0A)",)
            yield mistake(value.source, value.path, cause, LESSON, advice, signs=signs)


def secret_encoded_twice(spec: ContainerSpec) -> Iterator[Mistake]:
    """Find a login that is still base64 when the program gets it, as after encoding a value for `stringData`."""
    for value in _secret_values(spec):
        is_login = len(value.text) >= 8 and _EXACT.search(value.name)
        # A random password is valid base64 too, but practically never that of a word.
        if is_login and re.fullmatch(r"[\w@!:/.-]{4,}\n?", _text_of(value.text) or "", re.ASCII):
            cause = _("{setting} looks like base64 even after Kubernetes has decoded it").format(setting=origin(value))
            advice = _("Encode a value only for `data`. `stringData` and `--from-literal` take plain text.")
            yield mistake(value.source, value.path, cause, LESSON, advice, signs=(re.escape(value.text),))
