"""The command `haproxy`: its start, `-c` and `-v`, and the entrypoint of its image."""

from __future__ import annotations

import re
from itertools import pairwise
from typing import TYPE_CHECKING

from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.plugins.apps.web.haproxy import balancing, configuration, rules
from k8slab.programs.plugins.apps.web.haproxy.configuration import Line, Mistake, Proxy, after
from k8slab.programs.plugins.apps.web.haproxy.server import HAProxy
from k8slab.programs.plugins.commands.network.httpd import STARTS
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.entrypoints import replaced
from k8slab.programs.runtime.origin import Origin
from k8slab.programs.runtime.plugin import Env, Files
from k8slab.programs.runtime.program import Program
from k8slab.programs.runtime.resolver import is_address

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

Argv = list[str]
PACKAGED = "2.6.12"
"""The version in Debian's package."""


def entrypoint(shell: Context, argv: Argv) -> int:
    """Run the image's entrypoint, which keeps HAProxy in the foreground regardless of its configuration."""
    words = ["haproxy", *argv[1:]] if "".join(argv[1:2]).startswith("-") else argv[1:]
    return replaced(shell, ["haproxy", "-W", "-db", *words[1:]] if words[:1] == ["haproxy"] else words)


def haproxy(shell: Context, argv: Argv) -> int:
    """Run `haproxy -f FILE`. With `-c`, only check the configuration."""
    version = shell.vars.get("HAPROXY_VERSION") or PACKAGED
    release = tuple(map(int, re.findall(r"\d+", version)[:2]))
    paths = [word for before, word in pairwise(argv) if before == "-f"]
    if not paths:
        shell.write(f"HAProxy version {version}\n" + "Usage : haproxy [-f <cfgfile|cfgdir>]*\n" * ("-v" not in argv))
        return int("-v" not in argv)
    try:
        proxies = configuration.proxies_of([line for path in paths for line in _read(shell, path, release)])
        configuration.check_references(proxies)
        _tell_unfollowed(shell, proxies)
        server = HAProxy(proxies, tuple(_addresses(shell, proxies).items()))
    except Mistake as mistake:
        _say(shell, "NOTICE", f"haproxy version is {version}")
        _say(shell, "ALERT", f"config : {mistake}")
        if not str(mistake).startswith(("Cannot", "[")):
            _say(shell, "ALERT", "config : Fatal errors found in configuration.")
        return 1
    if "-c" in argv:
        shell.write("Configuration file is valid\n" * (release < (2, 9) or "-V" in argv))
        return 0
    return _start(shell, argv, server)


def _say(shell: Context, level: str, text: str) -> None:
    shell.complain(f"{f'[{level}]':<11}({shell.pid}) : {text}")


def _read(shell: Context, path: str, release: tuple[int, ...]) -> list[Line]:
    """Return the configuration lines of a file, or of a directory's `.cfg` files. Raises Mistake."""
    if shell.files.is_directory(shell.path(path)):
        names = (name for name in shell.files.names(shell.path(path)) if name.endswith(".cfg"))
        return [line for name in names for line in _read(shell, f"{path.rstrip('/')}/{name}", release)]
    text = shell.files.get(shell.path(path))
    if text is None:
        raise Mistake(f"Cannot open configuration file/directory {path} : No such file or directory")
    *whole, last = text.split("\n")
    if last and release >= (2, 3):
        said = f"Missing LF on last line, file might have been truncated at position {len(last) + 1}."
        raise Mistake(f"parsing [{path}:{len(whole) + 1}]: {said}")
    return list(configuration.lines_of(path, text, shell.vars))


def _tell_unfollowed(shell: Context, proxies: tuple[Proxy, ...]) -> None:
    """Warn about the lines that affect a real HAProxy's responses but are not simulated. Raises Mistake."""
    left = (
        line
        for proxy in proxies[1:]
        for line in proxy.lines
        if line.words[0] in configuration.UNFOLLOWED or not rules.is_followed(proxy, line)
    )
    for line in dict.fromkeys(left):
        shell.complain(
            not_simulated(f"k8slab: not simulated in HAProxy, {line.place}: {' '.join(line.words)}", "ignored")
        )


def _addresses(shell: Context, proxies: tuple[Proxy, ...]) -> dict[str, str]:
    """Resolve the servers' host names, which HAProxy does once at start-up. Raises Mistake."""
    found: dict[str, str] = {}
    for proxy in proxies[1:]:
        places = [line.place for line in proxy.lines if line.words[0] == "server"]
        for place, (name, host, _, options) in zip(places, balancing.written(proxy), strict=True):
            found[host] = host if is_address(host) else str(shell.ask(queries.AddressOf(host)))
            if not found[host] and "none" not in after(options, "init-addr"):
                raise Mistake(f"[{place}] : 'server {proxy.name}/{name}' : could not resolve address '{host}'.")
    return found


def _start(shell: Context, argv: Argv, server: HAProxy) -> int:
    ports = {port: proxy for proxy in server.proxies for port in proxy.binds}
    if not ports:
        _say(shell, "ALERT", "[haproxy.main()] No enabled listener found (check for 'bind' directives) ! Exiting.")
        return 1
    taken = {each[1] for each in shell.ask(queries.Ports()) or ()}
    for port, proxy in ports.items():
        if port in taken:
            refusal = f"cannot bind socket (Address already in use) for [0.0.0.0:{port}]"
            _say(shell, "ALERT", f"Binding [{proxy.place}] for {proxy.kind} {proxy.name}: {refusal}")
            return 1
    if "-W" in argv:
        _say(shell, "NOTICE", f"New worker ({shell.pid + 7}) forked")
        _say(shell, "NOTICE", "Loading success.")
    program = Program(ready_after=0, ports=tuple(ports), memory="15Mi", cpu=1, server=server)
    shell.emit("serve", program, argv)
    if {"-db", "-d"} & {*argv} or not ("-D" in argv or server.proxies[0].all("daemon")):
        shell.block()
    shell.sleep(STARTS)  # HAProxy is listening before it returns to the caller
    return 0


def prepare(program: Program, origin: Origin, env: Env, files: Files) -> Program | None:
    """Return None, so that the `haproxy` command always runs in the shell and reads haproxy.cfg."""
    return None
