"""`git clone`, which init containers use to fetch pages and charts into a volume."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.exchange import NO_NAME, Answer, HTTPRequest
from k8slab.programs.runtime.options import refuse, unknown_notice

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

Argv = list[str]
VALUED = frozenset(("-b", "--branch", "--depth", "-o", "--origin", "-c", "--config", "-j", "--jobs", "--filter"))
SWITCHES = frozenset(
    "-- -q --quiet -v --verbose --progress --single-branch --no-single-branch --no-tags --recursive "
    "--recurse-submodules --shallow-submodules".split()
)
PAGE = "<!doctype html>\n<title>{0}</title>\n<h1>{0}</h1>\n"


def git(shell: Context, argv: Argv) -> int:
    """Run `git clone URL [DIRECTORY]` or `git --version`. A clone has a README and a page with its name."""
    if argv[1:2] in (["--version"], ["version"]):
        shell.write("git version 2.49.1\n")
        return 0
    if argv[1:2] != ["clone"]:
        command = " ".join(["git", *argv[1:2]])
        return refuse(shell, f"k8slab: `{command}` is not simulated. Only `git clone URL` and `git --version` are")
    words, rest = [], argv[2:]
    while rest:
        word = rest.pop(0)
        if word in VALUED:
            rest = rest[1:]
        elif not word.startswith("-"):
            words.append(word)
        elif word.partition("=")[0] not in VALUED | SWITCHES:
            shell.complain(unknown_notice("git clone", word))
            return 1
    if not words:
        shell.complain("fatal: You must specify a repository to clone.")
        return 129
    if not words[0].startswith(("http://", "https://", "git://")):
        return refuse(shell, "k8slab: `git clone` over SSH or from a directory is not simulated. Use an https:// URL")
    name = words[0].rstrip("/").rpartition("/")[2].removesuffix(".git")
    given = words[1] if len(words) > 1 else name
    folder = shell.path(given).rstrip("/")
    if shell.files.names(folder):
        shell.complain(f"fatal: destination path '{given}' already exists and is not an empty directory.")
        return 128
    shell.complain(f"Cloning into '{given}'...")
    authority, _, path = words[0].partition("://")[2].partition("/")
    host, _, named = authority.rpartition("@")[2].partition(":")
    tls = words[0].startswith("https")
    usual = 443 if tls else 80
    port = int(named) if named.isdecimal() and len(named) <= 5 else usual
    answer: Answer = shell.ask(queries.Exchange(host, port, HTTPRequest(f"/{path}", host=host, port=port, tls=tls)))
    if answer.status <= 0:
        why = (
            f"Could not resolve host: {host}"
            if answer.status == NO_NAME
            else f"Failed to connect to {host} port {port}"
        )
        shell.complain(f"fatal: unable to access '{words[0]}/': {why}")
        return 128
    if answer.status != 200:
        return refuse(shell, f"k8slab: {host} responds, but Git servers are not simulated")
    shell.sleep(2 * SECOND)
    shell.complain(
        not_simulated(
            "k8slab: the repository's content is not simulated: README.md and index.html are invented", "placeholder"
        )
    )
    for place in (folder, f"{folder}/.git"):
        if not shell.files.is_directory(place):
            shell.store(f"{place}/", "")
    shell.store(f"{folder}/.git/HEAD", "ref: refs/heads/main\n")
    shell.store(f"{folder}/.git/config", f'[remote "origin"]\n\turl = {words[0]}\n')
    shell.store(f"{folder}/README.md", f"# {name}\n")
    shell.store(f"{folder}/index.html", PAGE.format(name))
    return 0
