"""Placeholders: whether one runs in place of a container's program, and which of its ports are only assumed."""

from __future__ import annotations

from k8slab.kube.api import core_v1 as core
from k8slab.programs.containers.images.listen_ports import listen_ports
from k8slab.programs.containers.images.reference import InvalidReference, parse_reference
from k8slab.programs.containers.images.registry import ImageRegistry
from k8slab.programs.containers.images.repository import Image
from k8slab.programs.containers.process import Process


def known_image(registry: ImageRegistry, name: str) -> Image | None:
    """Return the image that a name stands for, even if its pull needs credentials, or None if there is none."""
    try:
        found = registry.find(name)
        return found if isinstance(found, Image) else registry.original(name)
    except InvalidReference:
        return None


def is_placeholder_image(image: Image) -> bool:
    """Return whether nothing simulates an image's own program. An image that is recognized by its name counts too."""
    if image.addon:
        return False
    return bool(image.kin) or image.only_answers or (image.program.stand_in and image.program.server is None)


def runs_placeholder(image: Image, process: Process | None) -> bool:
    """Return whether a placeholder runs in place of a container's program. Without a process, the image decides."""
    if process is None:
        return is_placeholder_image(image)
    if process.script is None:
        # The engine simulates the control plane's programs, also as a second scheduler, and gives them no settings.
        is_component = process.settings is None and not (image.kin or image.program.stand_in)
        return is_placeholder_image(image) and not is_component and (bool(image.kin) or process.program.server is None)
    if image.program.stand_in and is_placeholder_image(image):
        return True
    # A simulated script may start the image's own program, or a command that falls back to a placeholder server.
    servers = [program for _at, program, _argv in process.effects("serve", process.clock.now)]
    has_fallback = any(one.effect == "placeholder" for one in process.not_simulated_until(process.clock.now))
    if has_fallback:
        return bool(servers)
    return any(one.server is None and (one.stand_in or is_placeholder_image(image)) for one in servers)


def is_port_assumed(pod: core.Pod, spec: core.Container, image: Image, process: Process, port: int) -> bool:
    """Return whether a container answers on a port that no declaration, setting or simulated program names.

    A placeholder opens the ports of its probes, or else all ports. So a probe or a `targetPort` is no evidence.
    """
    containers = (*(pod.spec.containers or ()), *(pod.spec.initContainers or ())) if pod.spec else ()
    named = {one.containerPort for each in containers for one in each.ports or ()}
    line = " ".join((*(spec.command or ()), *(spec.args or ())))
    named.update(listen_ports(parse_reference(spec.image or "").path.rpartition("/")[2], line, process.env).all)
    if port in named:
        return False
    if port in (image.program.ports or ()):
        return bool(image.kin)
    program = process.serving(process.clock.now, port)
    return program is not None and (program.ports is None or (program.stand_in and program.server is None))
