"""Conversion between the images of `docker build` and the images that the kubelet runs."""

from __future__ import annotations

import re
from dataclasses import replace

from k8slab.programs.containers.images.denials import with_notice
from k8slab.programs.containers.images.reference import InvalidReference, parse_reference
from k8slab.programs.containers.images.registry import OWN, UNKNOWN, ImageRegistry, PullError, pull_error
from k8slab.programs.containers.images.repository import Image
from k8slab.programs.containers.images.variables import variables
from k8slab.programs.runtime.built_image import Account, BuiltImage, Config, account
from k8slab.programs.runtime.distribution import files_of
from k8slab.programs.runtime.filesystem import MARK
from k8slab.programs.runtime.packages import INSTALLED, STAND_IN, commands_of, packages_of, parts
from k8slab.programs.runtime.program import Program
from k8slab.programs.runtime.users import group, passwd

SCRATCH = Image(Program(ready_after=0, ports=(), memory="1Mi", cpu=0), 0, shell=False, packages=("distroless",))
HANDING_OVER = ("docker-entrypoint.sh", "docker-php-entrypoint")
"""Entrypoints of official images that only execute any command other than their server."""


def base_image(name: str, registry: ImageRegistry) -> BuiltImage | str:
    """Return an image of the registry with its configuration, or the error of the pull."""
    try:
        found = registry.find(name)
    except InvalidReference as error:
        return str(error)
    if isinstance(found, PullError):
        return with_notice(found.message, name, registry)
    if found.built is not None:
        return found.built
    if found.about == OWN.about:  # A Pod may assume that such an image was loaded, but no registry has it.
        return with_notice(pull_error(parse_reference(name), False).message, name, registry)
    ports = tuple(f"{port}/tcp" for port in found.program.ports or ())
    env = variables(found, name)
    return BuiltImage(name, Config(found.entrypoint, found.cmd, env, found.workdir, found.user, ports))


def unpacked(built: BuiltImage, registry: ImageRegistry) -> Image:
    """Return the base image with a built image's files, packages and configuration."""
    found = registry.original(built.base) if built.base else SCRATCH
    base, config = found if isinstance(found, Image) else UNKNOWN, built.config
    packages = packages_of(built.base, base.packages or (STAND_IN if base.program.stand_in else ()))
    release = files_of(built.base, "busybox" in packages, "apk" in packages) if built.base else {}
    files = {**release, **base.program.files}
    # A directory of the base must outlive the removal of its files.
    files |= {path[: at + 1]: "" for path in files for at in range(1, len(path)) if path[at] == "/"}
    changes = built.changes
    files = {path: text for path, text in {**files, **changes}.items() if text is not None}
    added = (path.removeprefix(INSTALLED + "/") for path in files if path.startswith(INSTALLED + "/"))
    packages += tuple(part for name in added if name and name[-1] != MARK for part in parts(name))
    commands = commands_of(packages) if base.shell else {}
    # An interpreter runs the user's own source, and a file of a layer replaces the base's program.
    binaries = tuple(
        name
        for name in base.binaries
        if (base.program.server or name not in commands) and not {name, f"/usr/local/bin/{name}"} & changes.keys()
    )
    entrypoint, first = config.entrypoint, "".join(config.cmd[:1])
    is_other = config.cmd != base.cmd and first[:1] not in ("", "-") and first.rpartition("/")[2] not in binaries
    if is_other and len(entrypoint) == 1 and entrypoint[0] in binaries and entrypoint[0].endswith(HANDING_OVER):
        entrypoint = ()
    return replace(
        base, program=base.program.but(files=files), size=base.size + sum(layer.size for layer in built.layers),
        entrypoint=entrypoint, cmd=config.cmd, binaries=binaries, user=config.user, env=config.env, kin="",
        workdir=config.workdir, packages=tuple(dict.fromkeys(packages)), built=built,
    )  # fmt: skip


def runnable(built: BuiltImage, registry: ImageRegistry) -> Image:
    """Return the image that the kubelet runs. It is a placeholder if the build or the program is not simulated."""
    image = unpacked(built, registry)
    if not built.placeholder:
        return image
    sites = (text or "" for path, text in built.changes.items() if path.startswith("/etc/nginx/"))
    ports = (*built.config.tcp_ports, *map(int, re.findall(r"\blisten\s+(\d{1,5})\b", "\n".join(sites))))
    # i18n: engine
    about = f"A placeholder runs instead of this image's program, because {built.placeholder}."
    program = UNKNOWN.program.but(
        ports=tuple(dict.fromkeys(ports)) or None, files=image.program.files, logs=((0, "k8slab: " + about),)
    )
    # Only the user of an unknown base is assumed; any other image without USER runs as root.
    user = image.user or ("" if image.program.stand_in else "0")
    return replace(image, program=program, about=about, user=user, binaries=(), script="", any_command=False)


def user_files(image: Image) -> dict[str, str]:
    """Return /etc/passwd and /etc/group of an unpacked image."""
    files, commands = image.program.files, commands_of(image.packages)
    release = files.get("/etc/os-release", "")
    usual = {"/etc/passwd": passwd(commands, release), "/etc/group": group(commands, release)}
    return {path: files.get(path, text) for path, text in usual.items()}


def account_in(image: Image, user: str) -> Account | None:
    """Look up `USER[:GROUP]` in an unpacked image. A placeholder may have users that the lab has not seen."""
    return account(user, user_files(image), image.program.stand_in or bool(image.built and image.built.not_simulated))
