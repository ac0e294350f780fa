"""The allow-list of the arguments that a lab's replay shows by default. A command is cut off at any other argument."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Iterator, Sequence
from itertools import takewhile

from k8slab.explain.analysis.secret_masking import MASK
from k8slab.programs.kubectl.command import find
from k8slab.programs.kubectl.flags import GLOBAL, Flag
from k8slab.programs.kubectl.verbs import ROOT

#: An operator or a word of the shell. A word's quotes may be unclosed.
_TOKEN = re.compile(r"""\d?>&\d|\d?>>?|<+|[|&;\n]+|(?:"(?:\\.|[^"\\])*"?|'[^']*'?|\\.|[^\s|&;<>])+""", re.DOTALL)
_SEPARATOR, _REDIRECTION = re.compile(r"[|&;\n]+"), re.compile(r"\d?>&\d|\d?>>?|<")
#: A name, a path, a number, a variable's name, or a URL without credentials and query.
_NAME = re.compile(r"(?:[\w./*~,:%+-]|\$\{?\w+\}?)*")
#: The value of a harmless flag, which may be a selector, a schedule, a JSONPath or an image with a digest.
_SETTING = re.compile(r"(?:[^@$`?]|@sha256:|\$\{?\w|\?\(@)*")
_KEY = re.compile(r"""["']?[A-Za-z_][\w./\[\]-]*=(?=[^=])""")
#: The flags of kubectl and Helm whose text is a name, a path, a selector or a setting. Booleans and numbers are shown.
_HARMLESS_FLAGS = frozenset(
    """address aggregation-rule api-group api-version as as-group audience cascade categories cert
    certificate-authority class client-certificate client-key cluster cluster-ip clusterip clusterrole container
    containers context copy-to cpu default-backend destination docker-server dry-run external-ip external-name
    field-manager field-selector filename for from from-env-file from-file group hard image image-pull-policy key keys
    kubeconfig kustomize label-columns labels limits load-balancer-ip max-unavailable memory min-available name
    namespace namespaces non-resource-url output output-directory patch-file pod-selector port preemption-policy prefix
    profile protocol prune-allowlist repo request-timeout requests resource resource-name resource-version restart role
    rule schedule scopes selector server serviceaccount session-affinity set-image show-only since-time sort-by
    subresource target target-port tcp type types user v validate values verb verbs version wait""".split()
)
#: The flags whose value is `KEY=VALUE`, of which the key is shown.
_KEYED_FLAGS = ("env", "from-literal", "annotation", "annotations", "set", "set-string")
#: The verbs whose arguments may be `KEY=VALUE`, because the board shows labels, taints and images anyway.
_ASSIGNING_VERBS = ("label", "taint", "set image", "set selector")
#: The programs whose flags and arguments are only names, paths and numbers.
_PLAIN_PROGRAMS = frozenset(
    """apt apt-get apt-mark cat cd chmod chown column cp cut date df diff dig du find free grep head host
    hostname id ip iptables iptables-save journalctl kill kubectx kubens kustomize less ln ls mkdir modprobe more
    mount mv nano nc nft nslookup ping ps pwd reboot rm rmdir seq sleep sort ss stat swapoff swapon systemctl tail
    tar top touch traceroute tree uname uniq uptime vi vim wc which whoami""".split()
)
#: The programs that also take credentials, each with its harmless flags.
_FLAGS_OF = {
    "curl": r"-[sSfLIikv]+|-[moX]|--(max-time|connect-timeout|cacert|cert|key|head|silent|insecure)",
    "wget": r"-[qS]*(O-?)?|-T|--(timeout|spider)",
    "crictl": r"-[aqo]|--(name|pod|state|tail|all|output|runtime-endpoint)",
    "docker": r"-[adqtf]|-it|--(rm|name|tag|file|all)",
    "etcdctl": r"-w|--(endpoints|cacert|cert|key|prefix|keys-only|write-out|data-dir|cluster)",
    "etcdutl": r"-w|--(data-dir|write-out)",
    "kubeadm": r"-[fy]|--(config|force|yes|dry-run|control-plane|print-join-command|pod-network-cidr)",
    "minikube": r"-[pn]|--(nodes|driver|url|all)",
}
#: After these subcommands, the arguments are data or a container's command line.
_TAKE_DATA = {
    "crictl": ("exec",),
    "docker": ("run", "exec", "create", "login"),
    "etcdctl": ("put", "user"),
    "kubeadm": ("token",),
}
#: The programs that run the command after their own flags and numbers.
_WRAPPERS = ("sudo", "watch", "time", "timeout")

#: The index of the first word that is not harmless, and the number of its characters that are shown.
_Cut = tuple[int, int]


def public_command(command: str) -> str:
    """Return a command up to its first argument that is not known to be harmless.

    >>> public_command("kubectl run db --image=mysql --env USER=me --port=3306")
    'kubectl run db --image=mysql --env USER=[REDACTED]'
    """
    tokens = [token for token in _TOKEN.finditer(command) if token[0] != "\\\n"]
    for words in _simple_commands(tokens):
        if cut := _cut([word[0] for word in words]):
            return command[: words[cut[0]].start() + cut[1]] + MASK
    return command


def _simple_commands(tokens: list[re.Match[str]]) -> Iterator[list[re.Match[str]]]:
    words: list[re.Match[str]] = []
    for token in tokens:
        if _SEPARATOR.fullmatch(token[0]):
            yield words
            words = []
        elif not _REDIRECTION.fullmatch(token[0]):
            words.append(token)
    yield words


def _cut(words: Sequence[str], first: int = 0) -> _Cut | None:
    """Return where a simple command that starts at a word is cut off, or None if all of it is shown."""
    while first < len(words) and words[first] in _WRAPPERS:
        first += 1 + len([*takewhile(re.compile(r"-\w+|\d[\w.]*").fullmatch, words[first + 1 :])])
    if first >= len(words):
        return None
    if words[first] == "ssh" and all(re.fullmatch(r"[\w.][\w.@-]*", host) for host in words[first + 1 : first + 2]):
        return _cut(words, first + 2)
    program = posixpath.basename(words[first])
    if not _is_name(words[first]):
        return first, _key_length(words[first])
    if program in ("kubectl", "k", "helm"):
        return _cut_with_flags(words, first, program)
    for index, word in enumerate(words[first + 1 :], first + 1):
        flag, _equals, value = word.partition("=") if word.startswith("-") else ("", "", word)
        is_known = program in _PLAIN_PROGRAMS or (program in _FLAGS_OF and re.fullmatch(f"|{_FLAGS_OF[program]}", flag))
        if not (is_known and _is_name(flag) and _is_name(value)) or words[index - 1] in _TAKE_DATA.get(program, ()):
            return index, 0
    return None


def _cut_with_flags(words: Sequence[str], first: int, program: str) -> _Cut | None:
    """Return where a command of kubectl or Helm is cut off."""
    from k8slab.programs.helm.program import find_command

    plain = [word.strip("\"'") for word in words[first + 1 :]]
    command, path, _rest = find_command(plain) if program == "helm" else find(ROOT, plain)
    verb = path.partition(" ")[2]
    flags: dict[str, Flag] = {}
    for flag in (*GLOBAL, *command.flags):
        flags |= {f"--{flag.name}": flag, f"-{flag.short}": flag}
    waiting: Flag | None = None
    for index, word in enumerate(words[first + 1 :], first + 1):
        if waiting:
            shown, waiting = _shown_of_value(waiting, word), None
        elif word == "--":
            rest = _cut(words, index + 1) if verb == "exec" else (index + 1, 0)
            return rest if words[index + 1 :] else None
        elif word.startswith("-") and word != "-":
            shown, waiting = _shown_of_flag(word, flags)
        elif verb == "config set" and words[index - 1] not in ("kubectl", "k", "config", "set"):
            shown = 0
        else:
            is_harmless = _is_name(word) or (verb in _ASSIGNING_VERBS and _SETTING.fullmatch(word))
            shown = None if is_harmless else _key_length(word)
        if shown is not None:
            return index, shown
    return None


def _shown_of_flag(word: str, flags: dict[str, Flag]) -> tuple[int | None, Flag | None]:
    """Return how many characters of a flag are shown, or None for all, and the flag if its value is the next word."""
    end = len(word.partition("=")[0]) if word.startswith("--") else 2
    flag = flags.get(word[:end])
    # Short flags may be joined, as in `-it`.
    while flag and flag.kind == "bool" and not word.startswith("--") and word[end : end + 1] not in ("", "="):
        flag, end = flags.get(f"-{word[end]}"), end + 1
    if flag is None:
        return (end + 1 if re.match(r"--[a-z-]+=", word) else 0), None
    if end == len(word):
        return None, flag if flag.implied is None else None
    end += word[end] == "="
    shown = _shown_of_value(flag, word[end:])
    return None if shown is None else end + shown, None


def _shown_of_value(flag: Flag, value: str) -> int | None:
    is_number = flag.kind in ("bool", "int", "duration") and _is_name(value)
    if is_number or (flag.name in _HARMLESS_FLAGS and _SETTING.fullmatch(value)):
        return None
    return _key_length(value) if flag.name in _KEYED_FLAGS else 0


def _is_name(word: str) -> bool:
    return _NAME.fullmatch(word.strip("\"'")) is not None


def _key_length(word: str) -> int:
    key = _KEY.match(word)
    return key.end() if key else 0
