"""The plug-in manifest, which declares the commands, servers and packages that a plug-in adds.

Code is named by strings and imported on first use.

Each plug-in has a module `plugin.py` with a `PLUGIN`. It imports nothing but this module.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from importlib import import_module
from typing import TYPE_CHECKING, Any, NamedTuple, Protocol

if TYPE_CHECKING:
    from k8slab.programs.runtime.api_client import ClientInput, Work
    from k8slab.programs.runtime.exchange import Answer, HTTPRequest, Server
    from k8slab.programs.runtime.identity import Identity
    from k8slab.programs.runtime.mounts import Mount
    from k8slab.programs.runtime.origin import Origin
    from k8slab.programs.runtime.program import Program

Argv = list[str]
Env = Mapping[str, str]
Files = Mapping[str, str]
Command = Callable[[Any, Argv], int]
"""A command: it takes its context and its arguments, and returns its exit code."""


class Later:
    """A function whose module is imported when the function is first called."""

    __slots__ = ("_found", "function", "module")

    def __init__(self, module: str, function: str) -> None:
        self.module, self.function = module, function
        self._found: Callable[..., Any] | None = None

    @property
    def command(self) -> Callable[..., Any]:
        """The imported function."""
        if self._found is None:
            self._found = getattr(import_module(self.module), self.function)
        return self._found

    def __call__(self, *arguments: Any) -> Any:
        """Call the function."""
        return self.command(*arguments)

    def __reduce__(self) -> tuple[type[Later], tuple[str, str]]:
        return Later, (self.module, self.function)


class Loader(NamedTuple):
    """A factory of lazily imported functions from one Python package."""

    package: str

    def __call__(self, target: str) -> Later:
        """Return a lazily imported function, given as `module:function`."""
        module, _, function = target.partition(":")
        return Later(f"{self.package}.{module}", function)

    def commands(self, places: dict[str, str]) -> dict[str, Command]:
        """Build a table of lazily imported commands from `{module: command names}`.

        Write `name=function` where the two differ.

        >>> Loader("k8slab.programs.plugins.commands.unix").commands({"text_tools": "cut tr=translate"})["tr"].function
        'translate'
        """
        words = ((module, word.partition("=")) for module, names in places.items() for word in names.split())
        return {name: self(f"{module}:{function or name}") for module, (name, _, function) in words}

    def aliases(self, target: str, names: str) -> dict[str, Command]:
        """Return a command table that maps each space-separated name to the function `target`."""
        return dict.fromkeys(names.split(), self(target))


class ContainerProcess(Protocol):
    """The main process of a container, as the hooks of a plug-in see it."""

    image: str
    argv: tuple[str, ...]
    env: dict[str, str]
    files: dict[str, str]
    identity: Identity
    mounts: tuple[Mount, ...]
    program: Program
    script: tuple[Any, ...] | None

    def files_at(self, now: int) -> dict[str, str]:
        """Return the file system at a lab time."""

    def logs(self, until: int) -> list[tuple[int, str]]:
        """Return the log up to a lab time."""


class ServerSpec(NamedTuple):
    """The specification of a simulated server, which `Program.server` refers to by name.

    Attributes:
        create: returns the object that answers requests.
        administered: in place of `create`, the module of a server that speaks `admin_protocol`.
        prepare: adapts the program to its command line, environment and volumes. It returns None if the command line
            has to run in the shell instead.
        is_restless: returns whether responses change over time, so that every probe has to be sent.
        first_request: returns the request that makes a new server fill its data directory.
        startup_error: returns the message with which the server fails to start, or "".
        admit: the server's admission webhook; it returns why it denies an object, or "".
        shutdown_log: the lines logged at the stop signal.
        shows_environment: responses may contain the environment, so all Service variables are needed.
        variables: has no effect. An image declares its variables under `simulates` in `images.yaml`.
    """

    create: Callable[[Origin, Env, Program], Server] | None = None
    administered: str = ""
    prepare: Callable[[Program, Origin, dict[str, str], Files], Program | None] | None = None
    is_restless: Callable[[Origin], bool] | None = None
    first_request: Callable[[Program], HTTPRequest | None] | None = None
    startup_error: Callable[[ContainerProcess, Program], str] | None = None
    admit: Callable[..., str] | None = None
    shutdown_log: tuple[str, ...] = ()
    shows_environment: bool = False
    variables: str | None = None


class ProcessSpec(NamedTuple):
    """The specification of an executable's process: its `ps` titles, user and behavior.

    Attributes:
        titles: returns the process IDs and titles that `ps` shows for a command line.
        user: the user to which it switches when it is started as root.
        images: the images whose entrypoint starts it when given only options.
        port_in_use: returns the program as it fails when its port is taken.
        runs_source: returns whether a command line runs a source file of the container, not the image's application.
        is_daemon: a script can leave it running in the background.
        is_lasting: it runs until it is stopped.
        is_dual_stack: it opens one socket for IPv4 and one for IPv6.
        is_client: it sends requests to other programs.
        is_interactive: without arguments it waits for typed input.
    """

    titles: Callable[[Argv], list[list[object]]] | None = None
    user: str = ""
    images: tuple[str, ...] = ()
    port_in_use: Callable[[Program, int], Program] | None = None
    runs_source: Callable[[Argv, Any, str], bool] | None = None
    is_daemon: bool = False
    is_lasting: bool = False
    is_dual_stack: bool = False
    is_client: bool = False
    is_interactive: bool = False


class User(NamedTuple):
    """One line of /etc/passwd."""

    name: str
    uid: int
    gid: int
    about: str
    home: str
    login: str


class Store(NamedTuple):
    """A server's data directory: its path, permission bits, and file sizes by file name suffix."""

    folder: str
    file: int
    directory: int
    sizes: dict[str, int]


@dataclass(frozen=True)
class Plugin:
    """A plug-in's manifest: the commands, packages, servers and hooks that it adds.

    Its images are in `images.yaml` beside the manifest.

    Attributes:
        commands: commands of the base system; `runtime.packages.PACKAGES` says which package has each.
        packages: the commands of further packages. Several plug-ins can add to one package.
        package_aliases: the names that distributions use for those packages.
        image_packages: the packages of an image, by the last part of its name.
        image_words: the official image implied by a word in the name of an unknown image.
        image_ports: the official image implied by a container port.
        related_packages: further packages of an unknown image that runs as an official one.
        servers: the server specifications, by the name in `Program.server`.
        clients: clients of the API server, by the name in `Program.client`.
        processes: the process specifications, by the name of the executable.
        accounts, alpine_accounts: the user that an image has if it has a command.
        data_directories: the data directory that an image has if it has a command.
        local_commands: prefixes of the commands in /usr/local/bin, by a variable of the image.
        version_variables: the official image's version variable, by the application name of Bitnami's image.
        start_hooks: by a variable of the image; each returns the files that a new process creates in its volumes.
        install_hooks: by the prefix of a package name; each runs after the package is installed.
        help_texts: each returns the `--help` output of a program, or "".
        line_protocols: each sends lines typed into `nc` to a server, and returns the reply or "".
        hosts: web sites of the simulated internet, by host name.
        downloads: each returns the file at a path and host of the simulated internet, or None.
    """

    commands: dict[str, Command] = field(default_factory=dict)
    packages: dict[str, dict[str, Command]] = field(default_factory=dict)
    package_aliases: dict[str, str] = field(default_factory=dict)
    image_packages: dict[str, tuple[str, ...]] = field(default_factory=dict)
    image_words: dict[str, str] = field(default_factory=dict)
    image_ports: dict[int, str] = field(default_factory=dict)
    related_packages: dict[str, tuple[str, ...]] = field(default_factory=dict)
    servers: dict[str, ServerSpec] = field(default_factory=dict)
    clients: dict[str, Callable[[ClientInput], Work]] = field(default_factory=dict)
    processes: dict[str, ProcessSpec] = field(default_factory=dict)
    accounts: dict[str, User] = field(default_factory=dict)
    alpine_accounts: dict[str, User] = field(default_factory=dict)
    data_directories: dict[str, Store] = field(default_factory=dict)
    local_commands: dict[str, tuple[str, ...]] = field(default_factory=dict)
    version_variables: dict[str, str] = field(default_factory=dict)
    start_hooks: dict[str, Callable[..., tuple[tuple[str, str], ...]]] = field(default_factory=dict)
    install_hooks: dict[str, Callable[[Any, str], None]] = field(default_factory=dict)
    help_texts: dict[str, Callable[[str], str]] = field(default_factory=dict)
    line_protocols: dict[str, Callable[[Any, str, int, Argv], str]] = field(default_factory=dict)
    hosts: dict[str, Callable[[HTTPRequest], Answer]] = field(default_factory=dict)
    downloads: dict[str, Callable[[str, str], str | None]] = field(default_factory=dict)
