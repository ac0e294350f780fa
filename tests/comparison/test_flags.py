"""The lab's kubectl and helm know every flag that the real programs' help lists."""

import os
import re
import subprocess

import pytest

from k8slab.programs.helm import program
from k8slab.programs.helm.commands import COMMANDS
from k8slab.programs.kubectl.command import find, parse
from k8slab.programs.kubectl.failure import CommandError
from k8slab.programs.kubectl.verbs import ROOT
from tests.comparison.client import real_helm, real_kubectl


def real_flags(path, words, home):
    if path is None:
        pytest.skip("run tests/comparison/install")
    env = {"HOME": str(home), "KUBECONFIG": os.devnull}
    text = subprocess.run([path, *words], capture_output=True, text=True, check=True, env=env).stdout
    listed = re.split(r"^(?:Flags|Options):$", text, maxsplit=1, flags=re.M)[-1]
    return [each for pair in re.findall(r"^ {2,6}(?:(-\w), )?(--[\w-]+)[= ]", listed, re.M) for each in pair if each]


def paths(command, path=""):
    for child in command.commands:
        yield from paths(child, f"{path} {child.name}") if child.commands else ()
        yield from [f"{path} {child.name}".strip()] * bool(child.flags and child.name[0] != "_")


@pytest.mark.parametrize("command", ["options", *(each for each in paths(ROOT) if each != "plugin")])
def test_kubectl(command, tmp_path):
    words = [] if command == "options" else command.split()
    flags, errors = real_flags(real_kubectl(), [*words, "--help"] if words else ["options"], tmp_path), []
    for flag in flags:
        try:
            parse(*find(ROOT, [*words, f"{flag}=1"]))
        except CommandError as error:
            errors += [flag] * ("unknown" in error.text and "unit" not in error.text)
    assert flags and errors == []


def helm_error(*words):
    errors = []
    list(program.steps([*words, "--help"], None, "", [], errors))
    return "".join(errors)


@pytest.mark.parametrize("command", COMMANDS)
def test_helm(command, tmp_path):
    flags = real_flags(real_helm(), [*command.split(), "--help"], tmp_path)
    assert flags and [flag for flag in flags if "unknown" in helm_error(*command.split(), f"{flag}=1")] == []


def test_helm_denies_other_flags():
    assert helm_error("list", "--set=a") == "Error: unknown flag: --set\n"
    assert helm_error("list", "-Az") == "Error: unknown shorthand flag: 'z' in -z\n"
    assert "k8slab: not simulated" in helm_error("list", "-Ar")
