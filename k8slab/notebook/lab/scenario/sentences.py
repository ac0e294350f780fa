"""The sentences that a slide shows for the lines that are not shell commands, in the current language."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from k8slab.base.i18n import N_, _, ngettext
from k8slab.engine.network.load_schedule import parse_schedule

#: The options of a load, as they follow its sentence.
_LOAD_OPTIONS = {
    "source": N_("from {value}"),
    "namespace": N_("in the namespace {value}"),
    "timeout": N_("timeout: {value}"),
    "retries": N_("retries: {value}"),
    "connections": N_("connections: {value}"),
}


def traffic_sentence(target: str, rate: Any, options: Mapping[str, Any]) -> str:
    """Return the sentence of a load, from its rate or schedule and the options that its line names.

    >>> traffic_sentence("svc/web", "0s=10,1m=50", {"retries": 2})
    'Start sending up to 50 requests per second to svc/web (retries: 2)'
    """
    rates = {one for _time, one in parse_schedule(rate)}
    peak = f"{max(rates):g}"
    values = {"target": target, "rate": _("up to {rate}").format(rate=peak) if len(rates) > 1 else peak}
    if duration := options.get("duration"):
        text = _("Send {rate} requests per second to {target} for {duration}")
        text = text.format(**values, duration=_in_words(str(duration)))
    else:
        text = _("Start sending {rate} requests per second to {target}").format(**values)
    notes = [_(note).format(value=options[name]) for name, note in _LOAD_OPTIONS.items() if name in options]
    return f"{text} ({', '.join(notes)})" if notes else text


def stop_traffic_sentence(number: str) -> str:
    """Return the sentence that stops a load, counted from 1."""
    return _("Stop load {number}").format(number=number)


def install_sentence(name: str) -> str:
    """Return the sentence that installs an add-on."""
    return _("Install {name}").format(name=name)


def wait_sentence(duration: str) -> str:
    """Return the sentence of a wait.

    >>> wait_sentence("1m30s"), wait_sentence("0.5s")
    ('Wait 1 minute 30 seconds', 'Wait 0.5s')
    """
    return _("Wait {duration}").format(duration=_in_words(duration))


def _in_words(duration: str) -> str:
    """Spell out a duration's units. One with a fraction or another unit stays as it is."""
    if not re.fullmatch(r"(\d+[smh])+", duration):
        return duration
    return " ".join(_count(int(number), unit) for number, unit in re.findall(r"(\d+)(.)", duration))


def _count(number: int, unit: str) -> str:
    phrases = {
        "s": ngettext("{n} second", "{n} seconds", number),
        "m": ngettext("{n} minute", "{n} minutes", number),
        "h": ngettext("{n} hour", "{n} hours", number),
    }
    return phrases[unit].format(n=number)
