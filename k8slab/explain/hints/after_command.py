"""Hints to show after a kubectl command in a shell, separate from kubectl's unchanged output."""

from __future__ import annotations

import re
import shlex
from typing import Any

from k8slab.base.i18n import _, translate
from k8slab.explain.diagnosis.help_policy import HelpPolicy
from k8slab.explain.hints import fullwidth, pasted_text
from k8slab.explain.hints.commands import command_hint, hint_line, without_backticks
from k8slab.explain.hints.manifest import for_rejection
from k8slab.explain.hints.suggestions import meant
from k8slab.explain.hints.yaml_errors import located
from k8slab.explain.hints.yaml_syntax import misindented
from k8slab.programs.kubectl.output import Output

_MANIFEST = re.compile(r"\bapiVersion\b|^kind:", re.MULTILINE)
_ABOUT_MANIFEST = re.compile(r"error (?:parsing|validating|when)|is invalid|no matches for kind|resource name may not")
#: Larger manifests are not parsed a second time for hints.
_MAX_TEXT = 200_000


def command_hints(words: list[str], output: Output, session: Any, policy: HelpPolicy) -> str:
    """Return the "Hint:" lines for a command. ``session`` is that of the command, with a client that only reads."""
    command, hints = shlex.join(words), ""
    errors = output.stderr if output.exit_code else ""
    if _ABOUT_MANIFEST.search(errors):
        hints = "".join(_for_manifest(name, text, errors, session) for name, text in manifests(session).items())
    elif name := meant(errors, command, session):
        hints = hint_line(_("Did you mean {name}?").format(name=name))
    return hints + command_hint(command, output, policy)


def pasted_hints(texts: dict[str, str], ignored: str = "") -> str:
    """Return the hints for fences and invisible characters in the files that a command has read, by name."""
    return "".join(pasted_text.hint(text, 1, name, ignored) for name, text in _manifests(texts).items())


def manifests(session: Any) -> dict[str, str]:
    """Return the manifests that a command has read, by file name."""
    return _manifests(session.texts)


def _manifests(texts: dict[str, str]) -> dict[str, str]:
    return {name: text for name, text in texts.items() if name.endswith((".yaml", ".yml")) or _MANIFEST.search(text)}


def _for_manifest(name: str, text: str, errors: str, session: Any) -> str:
    is_other_file = len(manifests(session)) > 1 and name not in errors
    if is_other_file or len(text) > _MAX_TEXT or any(one.is_syntax for one in fullwidth.in_yaml(text, errors)):
        return ""
    if pasted_text.breaks_syntax(text):
        return ""  # `pasted_hints` names the cause.
    places = [f"{name}, {line}" for line in located(errors, text, session)]
    advice = without_backticks(translate(for_rejection(errors, text, session)))
    return "".join(hint_line(line) for line in (*places, advice) if line)


def edit_hints(text: str, error: str, session: Any, lines_above: int) -> list[str]:
    """Return hint lines for the mistakes in a manifest that `kubectl edit` could not save.

    Their line numbers count ``lines_above`` other lines and the hints themselves.
    """
    # The API server describes a bad patch without a field, so `located` is told to decode the whole object.
    errors = f"The request is invalid: patch: {error}"
    pair = misindented(text)
    check = _('Check the indentation of "{first}" and "{second}".')
    more = [check.format(first=pair[0], second=pair[1])] if pair else []
    if "yaml: line" in error and located(errors, text, session):
        more.append(_("Use the hint's line number. kubectl's own number does not count these comment lines."))
    first_line = lines_above + len(located(errors, text, session)) + len(more) + 1
    return [hint_line(line).rstrip("\n") for line in (*located(errors, text, session, first_line), *more)]
