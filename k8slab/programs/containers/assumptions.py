"""Assumptions: which facts about a container are known, and which the lab only assumes.

A fact is known if it comes from the manifest, a built image, the user's `Program`, a simulated program or an entry of
the catalogue. The diagnosis and the chaos experiments ask only this module.
"""

from __future__ import annotations

from collections.abc import Iterator
from enum import Enum, auto
from typing import NamedTuple

from k8slab.base.lazy import lazy_imports
from k8slab.base.sim.clock import MILLISECOND
from k8slab.kube.api import core_v1 as core
from k8slab.kube.api import quantity
from k8slab.programs.containers.images.reference import parse_reference
from k8slab.programs.containers.images.registry import UNKNOWN, ImageRegistry
from k8slab.programs.containers.images.repository import Image
from k8slab.programs.containers.process import Process
from k8slab.programs.runtime.dialects import SHELLS
from k8slab.programs.runtime.program import Program

with lazy_imports(globals()):
    from k8slab.programs.containers.ignored_settings import significant_settings
    from k8slab.programs.containers.images.listen_ports import listen_ports

LISTED = frozenset(f"docker.io/library/{name}" for name in ("alpine", "busybox", "debian", "ubuntu"))
"""The images whose programs `runtime.packages` lists. For others it has only the base system and a few tools."""
_DEFAULT = Program()


class Fact(Enum):
    """A fact about a container.

    KIND is the program that it is simulated as, which is assumed for an unknown image, for an entry that declares
    nothing and for an unknown major version. SETTINGS is that the settings which the simulation ignores have no effect.
    """

    KIND = auto()
    PORTS = auto()
    START_UP = auto()
    SHUTDOWN = auto()
    CPU = auto()
    MEMORY = auto()
    PROGRAMS = auto()
    FILES = auto()
    SETTINGS = auto()


class Knowledge(NamedTuple):
    """What the lab knows about a container.

    Attributes:
        image: the model of its image.
        program: the program as it runs in this container.
        is_catalogued: whether the catalogue has its image.
        assumed: the facts that are not known.
        ignored: the ignored settings that could change what the real program does.
    """

    spec: core.Container
    image: Image
    program: Program
    is_catalogued: bool
    assumed: frozenset[Fact]
    ignored: tuple[str, ...] = ()

    def assumes(self, fact: Fact, program: str = "") -> bool:
        """Return whether a fact is assumed. For PROGRAMS, name the missing one: each image's shells are known."""
        return fact in self.assumed and not (fact is Fact.PROGRAMS and program.rpartition("/")[2] in SHELLS)

    def doubts(self, fact: Fact, program: str = "") -> list[Fact]:
        """Return the assumed facts on which a finding about a fact depends, the most specific one last."""
        found = [one for one in dict.fromkeys((Fact.KIND, fact)) if self.assumes(one, program)]
        # A setting can change what a program does, but not what its image contains.
        if not found and self.ignored and fact not in (Fact.PROGRAMS, Fact.FILES):
            return [Fact.SETTINGS]
        return found

    @property
    def capacity(self) -> float:
        """The requests per second that its CPU limit allows, or one core if it has none."""
        limits = (self.spec.resources.limits if self.spec.resources else None) or {}
        return quantity.milli(limits.get("cpu") or 1) * MILLISECOND / max(self.program.cpu_per_request, 1)


def knowledge(spec: core.Container, image: Image, process: Process | None, registry: ImageRegistry) -> Knowledge:
    """Return what is known about a container, given its image and its last process."""
    name = spec.image or ""
    program = process.program if process is not None else image.program
    is_catalogued = parse_reference(name).repository in registry.repositories
    if is_described(name, image, registry):
        return Knowledge(spec, image, program, is_catalogued, frozenset())
    is_undeclared = is_catalogued and not image.built and (image.simulates is None or bool(image.assumed_version))
    facts = set(_assumed(spec, image, program, process, is_undeclared))
    ignored = significant_settings(process) if process is not None else ()
    if ignored:
        facts.add(Fact.SETTINGS)
    return Knowledge(spec, image, program, is_catalogued, frozenset(facts), ignored)


def has_fixed_answers(program: Program) -> bool:
    """Return whether a program only listens and answers, and ignores its arguments and configuration."""
    return program.server is None and bool(program.stand_in or program.ports)


def lists_programs(name: str, image: Image) -> bool:
    """Return whether the lab knows all programs of an image, so that any other is missing."""
    if not image.shell or "distroless" in image.packages:
        return True
    return parse_reference(name).repository in LISTED if image.built is None else not image.program.stand_in


def is_described(name: str, image: Image, registry: ImageRegistry) -> bool:
    """Return whether an image comes from the user's description, such as a `Program`."""
    return _description(name, registry) is not None and image.built is None and not _is_default(name, image, registry)


def corrected(name: str, image: Image, registry: ImageRegistry) -> Image:
    """Return the user's description of an image if a node has the lab's default or a placeholder, or else the image.

    A description corrects the lab's assumptions about the same image, so it needs no new pull.
    """
    own = _description(name, registry)
    if own is None:
        return image
    is_assumed = image.program.stand_in if image.built else _is_default(name, image, registry)
    return own if is_assumed else image


def _description(name: str, registry: ImageRegistry) -> Image | None:
    own = registry.own.get(parse_reference(name).canonical) if registry.own else None
    return own if own is not None and own.built is None and own.program != UNKNOWN.program else None


def _is_default(name: str, image: Image, registry: ImageRegistry) -> bool:
    """Return whether an image is what the lab supplies for a name that the user has not described."""
    reference = parse_reference(name)
    repository = registry.repositories.get(reference.repository)
    if repository is not None:
        return image == repository.expect(reference.tag)
    return bool(image.kin) or image.program == UNKNOWN.program


def _assumed(
    spec: core.Container, image: Image, program: Program, process: Process | None, is_undeclared: bool
) -> Iterator[Fact]:
    is_guess = (bool(image.kin) or is_undeclared) and not (program.stand_in and program.server is None)
    if is_guess:
        yield Fact.KIND
    if not lists_programs(spec.image or "", image):
        yield from (Fact.PROGRAMS, Fact.FILES)
    is_invented, is_fixed = is_guess or (program.stand_in and program.server is None), has_fixed_answers(program)
    # The catalogue records a value by overriding the default.
    if is_invented or (program.cpu_per_request == _DEFAULT.cpu_per_request and not program.capacity):
        yield Fact.CPU
    if process is not None and program.server is not None and _ignores_port(spec, process):
        yield Fact.PORTS
    # A simulated script decides the rest itself, unless it starts a placeholder.
    if process is not None and process.script is not None and not (is_invented and process.bound(process.clock.now)):
        return
    if is_invented or program.memory == _DEFAULT.memory:
        yield Fact.MEMORY
    if is_invented or (is_fixed and program.ready_after == _DEFAULT.ready_after):
        yield Fact.START_UP
    is_usual = image.built or (image.simulates is not None and image.simulates.shutdown)
    is_unrecorded = program.stop_after == _DEFAULT.stop_after and program.stop_code is not None
    if is_invented or (is_unrecorded and (is_fixed or (program.server is not None and not is_usual))):
        yield Fact.SHUTDOWN
    # `EXPOSE` only documents a port, so a manifest that declares another one may be the right one.
    named = {*(program.ports or ()), *(port.containerPort for port in spec.ports or ())}
    is_exposed = image.built and program.ports and named <= {*image.built.config.tcp_ports}
    if (is_invented or (is_fixed and is_configured(spec))) and not is_exposed:
        yield Fact.PORTS


def _ignores_port(spec: core.Container, process: Process) -> bool:
    """Return whether an argument or a variable names a port on which the simulated server does not listen."""
    line, env = " ".join((*(spec.command or ()), *(spec.args or ()))), process.env
    names = {each.name for each in spec.env or ()}
    own = {name: value for name, value in env.items() if spec.envFrom or name in names}
    found = listen_ports(parse_reference(spec.image or "").path.rpartition("/")[2], line, own).all
    named = {*map(str, found), own.get("PGPORT", "")} - {""}
    return bool(named and named - {*map(str, process.bound(process.clock.now))})


def is_configured(spec: core.Container) -> bool:
    """Return whether a container has a command, variables or volumes of its own."""
    mounts = [one for one in spec.volumeMounts or () if not (one.name or "").startswith("kube-api-access-")]
    return bool(spec.command or spec.args or spec.env or spec.envFrom or mounts)
