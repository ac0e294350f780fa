"""`jenkins-plugin-cli`: fetches the plugins that a list names into the image's reference directory."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8slab.sim.clock import SECOND

if TYPE_CHECKING:
    from k8slab.shell.run import Shell

VERSION = "2.13.2"
REFERENCE = "/usr/share/jenkins/ref/plugins"


def plugins(shell: Shell, argv: list[str]) -> int:
    """`jenkins-plugin-cli --plugins git:5.7.0 workflow-aggregator`, `--plugin-file plugins.txt`."""
    if "--version" in argv:
        shell.write(f"{VERSION}\n")
        return 0
    named, target, option = [], REFERENCE, ""
    for word in argv[1:]:
        if word.startswith("-"):
            option, _, word = word.partition("=")
        if option in ("--plugins", "-p") and word:
            named.extend(word.split())
        elif option in ("--plugin-file", "-f") and word:
            path = shell.path(word)
            if path not in shell.files:
                shell.complain(f"Plugin file {word} does not exist")
                return 1
            lines = (line.partition("#")[0].strip() for line in str(shell.files[path]).splitlines())
            named.extend(line for line in lines if line)
        elif option in ("--plugin-download-directory", "-d") and word:
            target = shell.path(word)
    shell.sleep(5 * SECOND if named else SECOND)
    for plugin in named:
        shell.store(f"{target}/{plugin.partition(':')[0]}.jpi", "")
    shell.write("Done\n")
    return 0
