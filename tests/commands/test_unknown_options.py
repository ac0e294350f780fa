"""An option that the real program has works, or gets a `k8slab:` line. The options come from the real `--help`."""

import re
import shutil
import subprocess

import pytest

from k8slab.runtime.packages import commands_of, packages_of
from k8slab.runtime.registry import plugins
from tests.runtime.sandbox import Sandbox

COMMANDS = {**plugins().commands, **commands_of((*packages_of("debian"), "curl", "wget"))}
DENIAL = re.compile(r"(unknown|unrecognized|invalid) (option|predicate|mode: '--)|is unknown|is ambiguous", re.I)


def run(*argv, **options):
    return Sandbox({"/x": "1\n"}, limit=5, **options).run(COMMANDS[argv[0]], *argv, commands=COMMANDS)


def real_options(name):
    if not shutil.which(name):
        pytest.skip(f"{name} is not installed")
    argv = [name, "--help", *["all"] * (name == "curl")]
    text = subprocess.run(argv, capture_output=True, text=True, check=False, stdin=subprocess.DEVNULL).stdout
    options = re.findall(r"^ +(?:(-\w), +)?(--\w[\w.-]*\w)", text, re.M)
    return sorted({each for pair in options for each in pair if each}) or pytest.skip(f"{name} is not GNU's")


@pytest.mark.parametrize("name", "chmod cp cut date diff grep ls sed sort tail tar xargs".split())
def test_no_real_option_is_denied_without_a_notice(name):
    outputs = [run(name, option, "1", "/x")[1] for option in real_options(name)]
    assert [text for text in outputs if DENIAL.search(text) and "\nk8slab: " not in f"\n{text}"] == []


@pytest.mark.parametrize("name", ["curl", "wget"])
def test_curl_and_wget_deny_no_real_option(name):
    # Some distributions build wget with Metalink and c-ares.
    options = [each for each in real_options(name) if not re.search("metalink|preferred-location|dns-", each)]
    assert [option for option in options if DENIAL.search(run(name, option)[1])] == []


@pytest.mark.parametrize(
    ("line", "code", "first"),
    [
        ("curl --silen web", 2, "curl: option --silen: is unknown"),
        ("curl -sW web", 2, "curl: option -W: is unknown"),
        ("wget --absent web", 2, "wget: unrecognized option '--absent'"),
        ("wget -qZ web", 2, "wget: invalid option -- 'Z'"),
    ],
)
def test_curl_and_wget_deny_other_options(line, code, first):
    result = run(*line.split())
    assert (result[0], result[1].splitlines()[0]) == (code, first) and "k8slab" not in result[1]


@pytest.mark.parametrize(
    ("line", "option"),
    [
        ("curl -sK file web", "-K"),
        ("curl --ntlm web", "--ntlm"),
        ("wget --mirr web", "--mirror"),
        ("wget -r web", "-r"),
        ("tar --zstd -cf /a /x", "--zstd"),
        ("tar cuf /a /x", "-u"),
        ("tac --separator=, /x", "--separator"),
        ("seq --separator=, 3", "--separator"),
        ("strings -n 1 /x", "-n"),
        ("truncate -c -s 1 /y", "-c"),
        ("find / -samefile /x", "-samefile"),
        ("awk -b 1 /x", "-b"),
        ("jq --raw-output0 .", "--raw-output0"),
    ],
)
def test_an_option_that_is_not_simulated_fails(line, option):
    code, text = run(*line.split())
    assert code and f"k8slab: the option {option} of {line.split()[0]} is not simulated" in text


@pytest.mark.parametrize(("option", "code"), [("NONSENSE", 49), ("ABSENT=1", 48)])
@pytest.mark.parametrize("is_open", [True, False])
def test_curl_checks_a_telnet_option_once_it_is_connected(option, code, is_open):
    def world(query):
        return (int(is_open), "") if hasattr(query, "port") else "10.0.0.1"

    assert run("curl", "--telnet-option", option, "telnet://db:5432", world=world)[0] == (code if is_open else 7)
