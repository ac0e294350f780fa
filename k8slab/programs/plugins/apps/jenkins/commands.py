"""The commands of the Jenkins image: its start-up script and `jenkins-plugin-cli`."""

from __future__ import annotations

import hashlib
from typing import TYPE_CHECKING

from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.runtime.entrypoints import replaced
from k8slab.programs.runtime.plugin import Argv

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

VERSION = "2.13.2"
REFERENCE = "/usr/share/jenkins/ref/plugins"


def plugins(shell: Context, argv: list[str]) -> int:
    """Run `jenkins-plugin-cli` with `--plugins git:5.7.0 workflow-aggregator` or `--plugin-file plugins.txt`."""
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
    shell.complain(not_simulated("k8slab: Jenkins plugins are not simulated, so their files are empty", "ignored"))
    return 0


HOME_OF_JENKINS = (
    "config.xml copy_reference_file.log hudson.model.UpdateCenter.xml identity.key.enc jobs/ logs/ nodeMonitors.xml "
    "jenkins.telemetry.Correlator.xml plugins/ secret.key secret.key.not-so-secret secrets/ updates/ userContent/ "
    "users/ war/"
)
"""The contents of the Jenkins home directory after the first start."""


def jenkins(shell: Context, argv: Argv) -> int:
    """Run Jenkins's start-up script, which generates the initial admin password and prints its location."""
    words = [word for word in argv[1:] if word != "--"]
    if words[:1] and not words[0].endswith("jenkins.sh"):
        return replaced(shell, words)
    path, line = "/var/jenkins_home/secrets/initialAdminPassword", "*" * 61 + "\n"
    if path not in shell.files:
        secret = hashlib.md5(f"{shell.vars.get('HOSTNAME')} {shell.wall}".encode()).hexdigest()
        shell.sleep(15 * SECOND)
        home = path.partition("/secrets")[0]
        for name in HOME_OF_JENKINS.split():
            shell.store(f"{home}/{name}", "")
        shell.store(path, secret + "\n")
        shell.write(
            f"\n{line * 3}\nJenkins initial setup is required. An admin user has been created and a password "
            f"generated.\n"
            f"Please use the following password to proceed to installation:\n\n{secret}\n\n"
            f"This may also be found at: {path}\n\n{line * 3}\n"
        )
    return shell.command(["jenkins"])
