"""A command that has no effect in the lab says so, instead of reporting success."""

import pytest

from k8slab.base.sim.clock import SECOND
from k8slab.programs.plugins.commands.network.downloads import published
from k8slab.programs.runtime.packages import commands_of, packages_of
from k8slab.programs.shell import Shell, parse

DEB = "/cri-dockerd_0.3.20_amd64.deb"


def run(script, *packages):
    """Return a script's exit code and output in an image with these packages."""
    commands = commands_of(packages_of("mine", packages))
    shell = Shell(
        {"PATH": "/usr/bin:/bin"}, {DEB: published(DEB, "github.com")}, 60 * SECOND, commands=commands, ask=lambda _: []
    )
    outcome = shell.run(parse(script))
    return outcome.code, "".join(line + "\n" for _, kind, line, _ in outcome.effects if kind == "log")


@pytest.mark.parametrize(
    ("script", "packages", "claim"),
    [
        ("apt-key add -", "debian machine", "OK"),
        ("add-apt-repository ppa:a/b", "debian machine", "Adding"),
        ("echo key | gpg --import", "debian machine", "imported"),
        ("timedatectl set-timezone Asia/Tokyo", "debian machine", "Time zone"),
        ("hostnamectl set-chassis vm", "debian machine", "Static hostname"),
        ("systemd-analyze verify a.service", "debian machine", "Startup"),
        ("loginctl enable-linger root", "debian machine", "No sessions"),
        ("resolvectl dns eth0 10.0.0.1", "debian machine", "Global"),
        ("echo root:a | chpasswd", "debian", "updated"),
        ("passwd -l root", "debian", "password changed"),
        ("apk del curl", "alpine curl", "Purging"),
        ("yum remove -y curl", "redhat", "Removed"),
        ("a2enmod rewrite", "debian apache2", "Enabling"),
        ("service curl start", "debian curl", "Starting"),
        ("npm install -g serve", "debian node", "added"),
        ("pip install .", "debian python", "Successfully"),
        ("jenkins-plugin-cli --plugins git", "debian jenkins", "Done"),
        ("xtrabackup --backup --target-dir=/b", "debian xtrabackup", "completed OK"),
    ],
)
def test_a_command_without_an_effect_says_so(script, packages, claim):
    code, output = run(script, *packages.split())
    assert code == 0 and "k8slab: " in output and "simulat" in output and claim not in output


def test_dpkg_lists_a_package_and_says_that_its_contents_are_missing():
    code, output = run(f"dpkg -i {DEB} && dpkg -l cri-dockerd", "debian")
    assert code == 0 and f"k8slab: the contents of {DEB} are not simulated" in output and "ii  cri-dockerd" in output


def test_a_package_that_was_installed_is_removed():
    code, output = run("apk add curl && apk del curl && curl", "alpine")
    assert code == 127 and "Purging curl" in output and "k8slab:" not in output


def test_npm_needs_a_package_and_claims_no_audit():
    assert run("npm install", "debian", "node")[0] == 254
    assert run("npm install express", "debian", "node") == (0, "\nadded 1 package in 2s\n")
