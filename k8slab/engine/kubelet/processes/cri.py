"""Creation of a process from a container's spec and image, as containerd and runc do it."""

from __future__ import annotations

import posixpath
import re
from typing import Any

from k8slab.base.lazy import lazy_imports
from k8slab.engine.kubelet.pod import termination_message
from k8slab.engine.kubelet.pod.container import RUNC, StartError
from k8slab.engine.kubelet.pod.environment import expand
from k8slab.engine.kubelet.processes.ports import clash
from k8slab.engine.kubelet.volumes.setup import Files, mount_points, mounted
from k8slab.engine.kubelet.volumes.sharing import shares
from k8slab.kube.api import core_v1 as core
from k8slab.programs.containers.assumptions import has_fixed_answers, lists_programs
from k8slab.programs.containers.images import Image, parse_reference
from k8slab.programs.containers.images.notices import with_remark
from k8slab.programs.containers.process import Process
from k8slab.programs.containers.webserver import unhidden
from k8slab.programs.runtime.dialects import SHELLS
from k8slab.programs.runtime.filesystem import MARK, PROGRAMS, STANDARD, Attributes, FileSystem
from k8slab.programs.runtime.identity import CHOWN, ROOT, Identity
from k8slab.programs.runtime.mounts import Mount, room
from k8slab.programs.runtime.origin import Origin
from k8slab.programs.runtime.packages import STAND_IN, commands_of, packages_of
from k8slab.programs.runtime.program import Program
from k8slab.programs.runtime.registry import plugins, process_spec
from k8slab.programs.runtime.servers import giving_up, prepared, runs_source, unable_to_bind
from k8slab.programs.runtime.users import root_groups
from k8slab.programs.runtime.versions import version_told

with lazy_imports(globals()):
    from k8slab.engine.kubelet.processes.mount_errors import not_a_directory
    from k8slab.programs.containers.command_support import runs_here
    from k8slab.programs.containers.images.start_command import own_command
    from k8slab.programs.shell.builtin.control import options_of
    from k8slab.programs.shell.commandline import command_node

INTERPRETERS = frozenset(("python", "python3", "perl", "php", "ruby", "node", "sh", "bash", "ash"))
HANDING_OVER = frozenset(("docker-entrypoint.sh", "docker-php-entrypoint", "entrypoint.sh", "tini"))
"""Entrypoints that run the command which follows them."""
IN_BIN = frozenset(("sh", "/bin/sh", "sleep", "/bin/sleep", "cat", "echo", "ls"))
"""Common busybox container commands, which are in /bin."""
ETC_FILES = frozenset(("/etc/group", "/etc/hostname", "/etc/hosts", "/etc/passwd", "/etc/resolv.conf"))
"""Files that are not among an image's declared files, because the lab generates them."""
NOTHING = Program(ready_after=0, ports=(), memory="1Mi", cpu=0, runs_for="1ms", exit_code=255)
"""The program of a container whose command the kernel refuses to execute."""
# i18n: engine
SKIPPED_SCRIPT = "this container's script does not run, because it needs a file or program of the real image"


def command_line(spec: core.Container, image: Image, references: dict[str, str]) -> list[str]:
    """Return the command line from the container's command and args, or from the image's defaults.

    `references` has the variables that `$(NAME)` can refer to.
    """
    if not spec.command and spec.args is None:
        return [*image.entrypoint, *image.cmd]
    words = [expand(word, references) for word in (*(spec.command or ()), *(spec.args or ()))]
    return words if spec.command else [*image.entrypoint, *words]


def likely_start(spec: core.Container, image: Image, program: Program, files: Files) -> tuple[core.Container, Program]:
    """Replace a command that probably starts the image's real program with the one that starts the simulated program.

    The program logs the replacement, unless the image is known to have the command.
    """
    name, words = spec.image or "", [*(spec.command or ()), *(spec.args or ())]
    if image.built is not None or not (image.binaries or image.entrypoint or image.cmd) or lists_programs(name, image):
        return spec, program
    commands, cwd = commands_of(packages_of(name, image.packages)), spec.workingDir or image.workdir or "/"
    path = parse_reference(name).path
    own = own_command(words, image, path.startswith("library/"), commands, {**image.program.files, **files}, cwd)
    command = words[0]
    is_missing = (short := command.rpartition("/")[2]) not in commands
    if own == words and is_missing and has_fixed_answers(program) and short in re.split("[-/]", path):
        own = words if short in image.binaries or command in files else [*image.entrypoint, *image.cmd]
    if own == words:
        return spec, program
    if is_missing and not command.startswith("-"):
        # i18n: engine
        said = f"assuming that `{command}` starts this image's own program"
        program = with_remark(program, said)
    is_default = own == [*image.entrypoint, *image.cmd]
    return spec.replace(command=None if is_default else tuple(own), args=None), program


def passed_on(spec: core.Container, image: Image, argv: list[str], commands: Any, env: dict[str, str]) -> list[str]:
    """Return the command that an entrypoint script hands over to, if it is not the image's own program."""
    if spec.command or not spec.args or not argv or argv[0].rpartition("/")[2] not in HANDING_OVER:
        return argv
    words = list(spec.args)
    name = words[0].rpartition("/")[2]
    if version_told(name, words, env) or (name in commands and not {name, words[0]} & {*image.binaries}):
        return argv[-len(words) :]
    return argv


def make_process(
    spec: core.Container,
    image: Image,
    env: dict[str, str],
    volumes: dict[str, Files],
    clock: Any,
    ask: Any,
    etc: Any = None,
    identity: Identity = ROOT,
    shared: Any = None,
    pod: core.Pod | None = None,
    publish: Any = None,
    taken: frozenset[int] = frozenset(),
    references: dict[str, str] | None = None,
) -> Process:
    """Start a container's process. Raises StartError where its command cannot be executed."""
    named = image.packages or (STAND_IN if image.program.stand_in else ())
    packages = () if image.any_command else packages_of(spec.image or "", named)
    packages = image.packages if image.built and packages else packages  # Its name says nothing about its contents.
    words = command_line(spec, image, env if references is None else references)
    argv = passed_on(spec, image, words, commands_of(packages), env)
    files = mounted(spec, volumes)
    ports = tuple(port.containerPort for port in spec.ports or ())
    common: dict[str, Any] = {"env": env, "files": files, "declared": ports, "ask": ask, "clock": clock}
    common.update(etc=etc, identity=joined(identity, packages, pod))
    common.update(image=spec.image or "", argv=tuple(argv), stdin=bool(spec.stdin), tty=bool(spec.tty))
    common.update(cwd=spec.workingDir or image.workdir or "/", publish=publish)
    common["born"] = pod.metadata.resourceVersion or "" if pod is not None else ""
    common.update(mounts=mount_points(pod, spec, volumes, clock.unix_us), shared=shared if shares(pod, spec) else None)
    common["packages"] = packages
    if not argv and not (image.any_command or image.program.stand_in):
        raise StartError("failed to generate container spec: failed to generate spec: no command specified")
    if "execve" in identity.confinement.denied:
        raise StartError(f"{RUNC}error closing exec fds: open /proc/self/fd: operation not permitted")
    if not (image.program.stand_in or image.any_command):
        _check_mounts(common["mounts"], image, pod, spec)
        _check_working_directory(common["cwd"], common["mounts"], image, files)
        _check_path(argv[0], env, common["mounts"], {**image.program.files, **files}, "busybox" in packages)
    if (message := termination_message.path_of(spec)) != termination_message.DEFAULT_PATH:
        files |= {message: "", message + MARK: str(Attributes(0o666))}
        common["mounts"] += (Mount(message, whole=False),)
    name = argv[0].rsplit("/", 1)[-1] if argv else ""
    asked = version_told(name, argv, env) is not None
    mount_paths = tuple(mount.path for mount in common["mounts"])
    if not asked and _is_program(argv, name, spec, image, files):
        if image.built and (failing := _hidden_program(argv, image, files, mount_paths, common["cwd"], env)):
            return Process(failing, clock.now, clock.unix_us, None, **common)
        around = {**etc(), **files} if etc is not None else files
        if image.built:  # A server reads the configuration files of layers like those of volumes.
            around = {**{path: text or "" for path, text in image.built.changes.items()}, **around}
        program = prepared(image.program, Origin(spec.image or "", tuple(argv), mount_paths), env, around)
        if program is None and image.program.stand_in:
            program = image.program
        if program is not None and program.stand_in and spec.command and name in SHELLS:
            program = with_remark(program, SKIPPED_SCRIPT)
        if program is not None and not (
            "nginx" in packages and _simulates_nginx_startup(program, identity, common["mounts"])
        ):
            port = clash(program, taken)
            program = unable_to_bind(program, name, argv, port) if port else program
            return Process(program, clock.now, clock.unix_us, None, **common)
    there = {**unhidden(image.program.files, mount_paths), **files}
    if argv and "/" not in argv[0] and name not in commands_of(packages):
        folders = (env.get("PATH") or "/usr/local/bin:/usr/bin:/bin").split(":")
        argv = [next((place for each in folders if (place := f"{each}/{name}") in there), name), *argv[1:]]
    if image.built and "/" in argv[0]:
        path = FileSystem(there).real(posixpath.normpath(posixpath.join(common["cwd"], argv[0])))
        argv = [path if path in there else argv[0], *argv[1:]]
    is_found = (image.shell and name in commands_of(packages)) or ((image.shell or image.built) and argv[0] in there)
    if not asked and not is_found:
        raise StartError(RUNC + not_found(argv[0]))
    if said := refusal(argv, there, commands_of(packages), spec.image or ""):
        return Process(NOTHING.but(logs=((0, said),)), clock.now, clock.unix_us, None, **common)
    serves = tuple(word.rsplit("/", 1)[-1] for word in image.binaries if not _installed(word, packages))
    # An entrypoint that is simulated as a built-in command has a file only for users to read.
    scripts = files if name in HANDING_OVER and name in commands_of(packages) else there
    script = _script(_inlined(argv, scripts, common["cwd"]), name, spec, commands_of(packages))
    return Process(image.program, clock.now, clock.unix_us, script, serves=serves, **common)


def _hidden_program(
    argv: list[str], image: Image, files: Files, mount_paths: tuple[str, ...], cwd: str, env: dict[str, str]
) -> Program | None:
    """Return a failing program if a volume hides the file that a built image's interpreter runs, or else None.

    Raises StartError if a volume hides the executable itself.
    """
    own = image.program.files
    hidden = own.keys() - unhidden(own, mount_paths).keys() - files.keys()
    if not argv or not hidden:
        return None
    folders = [cwd] if "/" in argv[0] else env.get("PATH", "").split(":")
    places = [posixpath.normpath(posixpath.join(folder, argv[0])) for folder in folders]
    candidates = {place for place in places if place in own or place in files}
    if candidates and candidates <= hidden:
        raise StartError(RUNC + not_found(argv[0]))
    command, *operands = [word for word in argv if word not in HANDING_OVER and not word.startswith("-")] or [""]
    path = posixpath.normpath(posixpath.join(cwd, *operands[:1]))
    if path in hidden and posixpath.basename(command) in (*INTERPRETERS, "java", "dotnet"):
        return giving_up(NOTHING, f"{command}: {path}: No such file or directory")
    return None


def _check_mounts(mounts: tuple[Mount, ...], image: Image, pod: core.Pod, spec: core.Container) -> None:
    """Raise StartError if a directory is mounted onto a file of the image, or a file onto a directory.

    Also raises it if the kubelet cannot mount its own files, such as /etc/hosts.
    """
    own = image.program.files
    for mount, asked in zip(mounts, spec.volumeMounts or (), strict=True):
        if mount.written and mount.path == "/etc":
            raise StartError(f'{RUNC}error mounting to rootfs at "/etc/hosts": open /etc/hosts: read-only file system')
        if any(other.holds(mount.path) and other is not mount for other in mounts):
            continue
        if mount.path in own if mount.whole else any(path.startswith(mount.path + "/") for path in own):
            raise not_a_directory(pod, asked)


def _check_working_directory(path: str, mounts: tuple[Mount, ...], image: Image, mounted: Files) -> None:
    """Raise StartError if the working directory is a file of a volume or of the image."""
    path = posixpath.normpath(path)
    in_image = (path in image.program.files or path in ETC_FILES) and not any(each.holds(path) for each in mounts)
    if in_image or path in mounted:
        raise StartError(f"{RUNC}mkdir {path}: not a directory")


def _check_path(command: str, env: dict[str, str], mounts: tuple[Mount, ...], files: Files, busybox: bool) -> None:
    """Raise StartError if the command is a directory, is not on PATH, or is hidden by a volume."""
    if command in STANDARD:
        raise StartError(f'{RUNC}exec: "{command}": is a directory')
    folders = env.get("PATH", PROGRAMS[0]).split(":")
    lost = "/" not in command and not any(each in PROGRAMS or each.endswith("/bin") for each in folders)
    hidden = busybox and command in IN_BIN and any(mount.path == "/bin" and mount.whole for mount in mounts)
    if (lost or hidden) and not any(each in files for each in (command, *(f"{top}/{command}" for top in folders))):
        raise StartError(RUNC + not_found(command))


def _installed(word: str, packages: tuple[str, ...]) -> bool:
    """Return whether a program is simulated by its own command, which parses its options."""
    if process_spec(word).runs_source:
        return False
    return word in INTERPRETERS or (bool(packages) and word.rpartition("/")[2] in commands_of(packages))


def _simulates_nginx_startup(program: Program, identity: Identity, mounts: tuple[Mount, ...]) -> bool:
    """Return whether nginx's startup must be simulated, because permissions or volumes affect its success."""
    if program.server != "nginx" or not program.writes_to:
        return False
    if any(mount.path == "/var/log" for mount in mounts):  # This mount hides nginx's log directory.
        return True
    restricted = identity.read_only or (identity.uid and program.needs_root_log)
    helped = restricted and any(room(mounts, each) for each in program.writes_to)
    return bool(helped or not (restricted or identity.uid or identity.capabilities & CHOWN))


def joined(identity: Identity, packages: tuple[str, ...], pod: core.Pod | None) -> Identity:
    """Add root's groups from the image's /etc/group to a root identity, unless the Pod's policy is Strict."""
    context = pod.spec.securityContext if pod is not None else None
    if identity.uid or not packages or (context is not None and context.supplementalGroupsPolicy == "Strict"):
        return identity
    return identity._replace(groups=tuple(dict.fromkeys((*identity.groups, *root_groups(commands_of(packages))))))


def _is_program(argv: list[str], name: str, spec: core.Container, image: Image, files: Files) -> bool:
    if image.program.stand_in:
        volumes = tuple(mount.mountPath for mount in spec.volumeMounts or ())
        if image.built:
            return not ((spec.command or spec.args) and runs_here(argv, True, image.program.files | files, volumes))
        commands = commands_of(image.packages).keys() - {*image.binaries}
        is_client = name in commands and name not in plugins().commands
        return not runs_here(argv, bool(spec.command) or is_client, files, volumes, commands)
    if image.any_command:
        return not (spec.command and name in SHELLS)
    if runs_source(argv, files, spec.workingDir or image.workdir or "/"):
        return False
    if name in INTERPRETERS and len(argv) == 1:
        # An interpreter without arguments reads standard input, unless it is the default command of a server image.
        return bool(image.program.ports) and not (spec.command or spec.args)
    if name in INTERPRETERS:
        place = posixpath.join(spec.workingDir or image.workdir or "/", argv[1])
        # A script from a volume is executed. The image's own script is represented by the image's program.
        if argv[1].startswith("-") or place in files:
            return False
    return argv[0] in image.binaries or name in image.binaries


def _inlined(argv: list[str], files: Files, cwd: str) -> list[str]:
    """Rewrite `sh FILE` as `sh -c` with the file's content, so that an endless script is evaluated once."""
    words, first = argv, str(files.get(argv[0], "") if argv else "").partition("\n")[0]
    if first.startswith("#!") and not first.endswith("\r"):  # With CRLF, the interpreter's name includes the CR.
        words = [*first[2:].replace("/usr/bin/env ", "").split(), *argv]
    if not words or words[0].rpartition("/")[2] not in SHELLS:
        return argv
    letters, rest = options_of(words[1:])
    text = files.get(posixpath.join(cwd, rest[0])) if rest and not set(letters) & {"c", "s"} else None
    if not isinstance(text, str):
        return argv
    return [*words[: len(words) - len(rest)], "-c", text, *rest]


def _script(argv: list[str], name: str, spec: core.Container, commands: Any) -> tuple[Any, ...]:
    if name in SHELLS and len(argv) == 1 and not (spec.stdin or spec.tty):
        return ("seq", ())
    return command_node(argv, commands)


def refusal(argv: list[str], files: Files, commands: Any, image: str) -> str:
    """Return the kernel's error for a script from a volume that it cannot execute, or "".

    Raises StartError if the runtime rejects the file first.
    """
    path = argv[0]
    if path not in files or str(files[path]).startswith("\x7fELF"):
        return ""
    mode = Attributes.parse(str(files[path + MARK])).mode if path + MARK in files else 0o644
    if not mode & 0o111:
        raise StartError(RUNC + f'exec: "{path}": permission denied')
    first = str(files[path]).partition("\n")[0]
    if not first.startswith("#!") or not first[2:].split():
        return f"exec {path}: exec format error"
    interpreter = first[2:].split()[0]
    name = interpreter.rpartition("/")[2]
    # The `bash` image has bash only in /usr/local/bin.
    elsewhere = interpreter == "/bin/bash" and re.fullmatch(r"(.*/)?bash(:.*)?", image)
    there = name == "env" or (name in commands and not elsewhere)
    return "" if there or interpreter in files else f"exec {path}: no such file or directory"


def not_found(command: str) -> str:
    """Return runc's error message for a missing command."""
    if "/" in command:
        return f'exec: "{command}": stat {command}: no such file or directory'
    return f'exec: "{command}": executable file not found in $PATH'
