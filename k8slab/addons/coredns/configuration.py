"""A Corefile that CoreDNS can run with: its server blocks with their plugins, its pages for probes."""

from __future__ import annotations

from collections.abc import Mapping
from functools import lru_cache
from typing import NamedTuple

from k8slab.addons.coredns import plugin_options
from k8slab.addons.coredns.corefile import Block, Directive, Mistake, Reader
from k8slab.addons.coredns.query import Plugin
from k8slab.addons.coredns.zones import port_of, zone
from k8slab.api import durations
from k8slab.sim.clock import SECOND

PAGES = {"health": (":8080", "/health"), "ready": (":8181", "/ready"), "prometheus": ("localhost:9153", "/metrics")}
"""Plugins that answer over HTTP: where they listen unless they are told, and their page."""
RELOAD = 30 * SECOND


class Part(NamedTuple):
    """A server block that is ready to answer."""

    zones: tuple[str, ...]
    port: int
    chain: tuple[Plugin, ...]
    names: frozenset[str]


class Configuration(NamedTuple):
    """A Corefile that CoreDNS can run with.

    Attributes:
        parts: its server blocks.
        pages: what answers over HTTP: path by port.
        reload: microseconds between two looks at the file; 0: it never looks again.
        keys: the zones and ports that it names when it starts.
        lameduck: microseconds for which it goes on answering once it is told to stop.
    """

    parts: tuple[Part, ...]
    pages: Mapping[int, str]
    reload: int
    keys: tuple[str, ...]
    lameduck: int

    @property
    def ports(self) -> tuple[int, ...]:
        """Where it listens."""
        return tuple(dict.fromkeys((*(part.port for part in self.parts), *self.pages)))


def configure(path: str, files: Mapping[str, str], env: Mapping[str, str]) -> Configuration:
    """Read a Corefile as CoreDNS does when it starts. Raises Mistake with what it says."""
    text = files.get(path, "")
    if "import" in text or "{$" in text or "{%" in text:
        return _configured(Reader(path, files, env).read())
    return _alone(path, text)


@lru_cache(maxsize=64)
def _alone(path: str, text: str) -> Configuration:
    """A Corefile that needs no other file and no environment."""
    return _configured(Reader(path, {path: text}, {}).read())


@lru_cache(maxsize=64)
def _configured(blocks: tuple[Block, ...]) -> Configuration:
    parts: list[Part] = []
    pages: dict[int, str] = {}
    keys: dict[str, None] = {}
    every = lameduck = 0
    for block in blocks:
        for part in _parts(block):
            for each in part.zones:
                if f"{each}:{part.port}" in keys:
                    raise Mistake(f"cannot serve dns://{each}:{part.port} - it is already defined")
                keys[f"{each}:{part.port}"] = None
            parts.append(part)
        for directive in block.directives:
            name = directive.name.text
            if name in PAGES:
                pages[_listens(directive)] = PAGES[name][1]
                lameduck = _lameduck(directive) if name == "health" else lameduck
            elif name == "reload":
                every = _period(directive)
    return Configuration(tuple(parts), pages, every, tuple(keys), lameduck)


def _parts(block: Block) -> list[Part]:
    """A server block, once for each port."""
    grouped: dict[str, list[Directive]] = {}
    for directive in block.directives:
        grouped.setdefault(directive.name.text, []).append(directive)
    try:
        ports = {key: port_of(key) for key in block.keys}
    except ValueError:
        raise Mistake(f"invalid port in {' '.join(block.keys)}") from None
    zones = tuple(zone(key) for key in block.keys)
    read = {name: plugin_options.read(name, found, zones) for name, found in grouped.items()}
    chain = tuple(plugin for name in plugin_options.ORDER for plugin in read.get(name, ()))
    names = frozenset(grouped)
    return [
        Part(tuple(zone(key) for key in block.keys if ports[key] == port), port, chain, names)
        for port in dict.fromkeys(ports.values())
    ]


def _listens(directive: Directive) -> int:
    name = directive.name.text
    if len(directive.words) > 1:
        raise Mistake(f"plugin/{name}: {directive.miscounted()}")
    address = directive.words[0] if directive.words else PAGES[name][0]
    port = address.rpartition(":")[2]
    if not port.isdigit():
        raise Mistake(f"plugin/{name}: address {address}: missing port in address")
    return int(port)


def _lameduck(directive: Directive) -> int:
    """What `health` says about the end."""
    found = 0
    for line in directive.block:
        if line.name.text != "lameduck" or len(line.words) != 1:
            raise Mistake(f"plugin/health: {line.miscounted()}")
        try:
            found = durations.parse(line.words[0])
        except ValueError:
            raise Mistake(f"plugin/health: unable to parse lameduck duration {line.words[0]!r}") from None
    return found


def _period(directive: Directive) -> int:
    """How often the Corefile is looked at."""
    try:
        period = durations.parse(directive.words[0]) if directive.words else RELOAD
    except ValueError as error:
        raise Mistake(f"plugin/reload: {error}") from None
    if 0 < period < 2 * SECOND:
        raise Mistake("plugin/reload: interval value must be greater or equal to 2s")
    return period
