"""An option that the real program has works, or gets a `k8slab:` line. The options come from the real `--help`."""

import re
import shlex
import shutil
import subprocess

import pytest

from k8slab import Lab
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.accepted_options import unaccepted
from k8slab.programs.runtime.packages import commands_of, packages_of
from k8slab.programs.runtime.registry import plugins
from tests.programs.runtime.sandbox import Sandbox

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


EXEMPT = {
    "treat it as an operand, as the real ones do": "echo printf true false test [ [[ expr yes",
    "pass their arguments on": "entrypoint.sh docker-entrypoint.sh tini zgrep compiled k microk8s.kubectl",
    "start a server": "zkServer.sh start-zookeeper agnhost",
    "have no effect, and say so": "aws k3d aa-genprof aa-logprof falco sysdig tracee kubelet",
}
"""The commands that need not report a made-up option, by reason."""
COMPLETE = """
    curl wget nginx nginx-debug hey kubectx kubens kill dd sleep usleep redis-server redis-sentinel valkey-server
""".split()
"""The commands that print only the real program's error."""
ON_NODE = {"kubectl": "get", "helm": "list", "crictl": "ps", "ps": "", "free": "", "nproc": ""}
"""The commands that need a cluster to read their options, each with its subcommand."""


def perform(command, argv, image="debian", files=None):
    sandbox = Sandbox(files, limit=5)
    sandbox.world = lambda query: [] if isinstance(query, queries.Processes) else sandbox.ask(query)
    return sandbox.run(lambda shell, _: shell.perform(argv[0], command, argv), commands=commands_of(packages_of(image)))


def is_reported(name, option, code, text):
    if name in COMPLETE:
        return bool(code) and bool(re.search(rf"{option.lstrip('-')}\b|invalid option", text))
    return bool(re.search(rf"^k8slab: .*(-{option.lstrip('-')}\b|only nping)", text, re.M))


@pytest.mark.parametrize("image", ["debian", "busybox"])
def test_every_command_reports_a_made_up_option(image):
    skipped = {*" ".join(EXEMPT.values()).split(), *ON_NODE}
    if image == "busybox":
        skipped.add("lsof")  # BusyBox's real lsof ignores its arguments
    tables = (plugins().commands, *plugins().packages.values())
    commands = {(name, each.module): each for table in tables for name, each in table.items() if name not in skipped}
    silent = [
        (name, module, options[0])
        for (name, module), command in commands.items()
        # No letter is free in every program, so one of several must be reported.
        for options in (["--made-up"], ["-J", "-Y", "-Z", "-G", "-W"])
        if not any(is_reported(name, each, *perform(command, [name, each], image)) for each in options)
    ]
    assert len(commands) > 400 and silent == []


def test_commands_that_need_a_cluster_report_a_made_up_option():
    lab = Lab(workers=1)
    lab.kubectl("run box --image=busybox -- sleep 1d", echo=False)
    lab.run("20s")
    for line in (*(f"{name} {verb}" for name, verb in ON_NODE.items()), "kubectl exec box -- ps"):
        for option in ("--made-up", "-Y"):
            result = lab.node("control-plane-1").sh(f"{line} {option}", echo=False)
            assert result.exit_code and option.lstrip("-") in result.stderr, (line, option)


@pytest.mark.parametrize(
    ("line", "option"),
    [
        ("psql -U ann -o result.txt -c 'select 1'", "-o"),
        ("pg_dump --schema=sales shop", "--schema"),
        ("pg_dump -n sales shop", "-n"),
        ("mysql -BX -e 'select 1'", "-BX"),
        ("mongoexport -d shop -c orders --query={}", "--query"),
        ("kafka-consumer-groups.sh --reset-offsets --shift-by -2", "--shift-by"),
        ("kubeadm upgrade apply v1.37.0 --dry-run", "--dry-run"),
        ("kubeadm reset -f --dry-run", "--dry-run"),
        ("apt-get -s install curl", "-s"),
        ("nice -n 5 --made-up true", "--made-up"),
    ],
)
def test_an_option_that_would_change_the_result_is_refused(line, option):
    argv = shlex.split(line)
    assert unaccepted(argv[0], argv) == (option, True)


@pytest.mark.parametrize(
    "line",
    [
        "pg_isready -U ann -d shop -h db -t5",
        "pg_dump -Fc -n public --schema=public shop",
        "mysqladmin ping -h db -uroot -pXYZ --connect_timeout=2 --ssl-mode=DISABLED",
        "mysql -p -Nse -XYZ",
        "mongosh --quiet --password -XYZ --eval 'db.stats()'",
        "chown -R 999:999 -- -XYZ",
        "sysctl -qw vm.max_map_count=262144",
        "nice -n 5 ls -XYZ",
        "python -umhttp.server --bind ::",
        "bash -euo pipefail -c -XYZ",
        "ip netns exec red ping -W 1 10.0.0.1",
        "vault server -config=/vault -log-level=debug",
        "kubeadm upgrade node --dry-run",
    ],
)
def test_values_harmless_options_and_other_programs_options_are_accepted(line):
    argv = shlex.split(line)
    assert unaccepted(argv[0], argv) == ("", False)


def test_a_refused_command_does_nothing_and_a_server_still_starts():
    notice = "k8slab: the option {} of {} is not simulated, or does not exist\n"
    refused = perform(COMMANDS["chown"], ["chown", "-v", "--from=7", "5", "/x"], files={"/x": ""})
    assert refused == (1, notice.format("--from", "chown"))
    code, text = perform(COMMANDS["stress"], ["stress", "--cpu", "1", "--cpu-load", "50"])
    assert code is None and text.startswith(notice.format("--cpu-load", "stress")) and "1 cpu" in text
