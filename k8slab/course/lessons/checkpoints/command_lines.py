"""What the text of a command line tells: its program, its operands, and whether it only reads."""

from __future__ import annotations

import re

#: The programs that have subcommands.
_TOOLS = ("kubectl", "helm", "docker", "crictl", "kubeadm", "systemctl")
#: The programs that only prepare a shell or wait.
_PREPARING = ("cd", "mkdir", "sleep")
#: The flags that may come before a subcommand, with their value as a separate word.
_FLAG_WITH_VALUE = re.compile(r" (?:-n|--namespace|--context|--kubeconfig|--as|--user|-v) \S+")
_HELP = re.compile(r" (?:--help|-h)\b|^\S+ help\b")
_READING = re.compile(
    r"\S+ (?:get|describe|logs|top|explain|events|api-\w+|cluster-info|version|diff|wait|kustomize|auth|port-forward"
    r"|status|is-\w+|cat|show|list\S*|ls|history|template|lint|search|ps|pods|images|inspect\w*|info|stats)\b"
    r"|\S+ (?:rollout|config|certs|upgrade|token|image) (?:status|history|view|get-|current-|check-|plan|list|ls)"
    r"|(?:cat|ls|less|head|tail|grep|find|tree|stat|journalctl)\b(?!.*>)"
)
_OUTPUT_FLAG = re.compile(r" (?:-o|--output)")


def _words(line: str) -> list[str]:
    """Return the words of a line's first command, without flags and without a container's command."""
    line = re.split(r" -- |[|;&\n]", line.replace("\\\n", ""))[0]
    line = re.sub(r"^k ", "kubectl ", line.strip().removeprefix("sudo "))
    return [word for word in _FLAG_WITH_VALUE.sub("", line).split() if not word.startswith("-")]


def command_of(line: str) -> str:
    """Return the program that a command line runs, with its subcommand, or "".

    >>> command_of("k -n shop get pods"), command_of("iptables-save -t nat"), command_of("cd /etc")
    ('kubectl get', 'iptables-save', '')
    """
    words = _words(line)
    if not words or words[0] in _PREPARING or not re.fullmatch(r"[a-z][a-z0-9-]*", words[0]):
        return ""
    if words[0] == "cat" and any(word.startswith((">", "<<")) for word in words):
        return ""
    return " ".join(words[:2]) if words[0] in _TOOLS else words[0]


def has_subcommand(line: str) -> bool:
    """Return whether a line runs kubectl, Helm or another tool with subcommands."""
    return " " in command_of(line)


def asks_for_help(line: str) -> bool:
    """Return whether a line only prints a program's help."""
    return bool(_HELP.search(line.partition(" -- ")[0]))


def only_reads(line: str) -> bool:
    """Return whether a line is meant to show something. A dry run that prints a manifest is such a line.

    >>> only_reads("k -n shop get pods"), only_reads("kubectl delete pod web --dry-run=client"), only_reads("ls -l")
    (True, False, True)
    """
    if "--dry-run" in line and _OUTPUT_FLAG.search(line) and "| kubectl" not in line:
        return True
    return bool(_READING.match(" ".join(_words(line))))


def names_in(text: str) -> set[str]:
    """Return the words of a command or a manifest that may name an object, a file or an image."""
    return {word.rstrip(":") for word in re.findall(r"[\w.:-]+", text)}


def files_and_images(line: str) -> set[str]:
    """Return the last parts of the paths and images that a line names.

    >>> sorted(files_and_images("kind load docker-image site:2") | files_and_images("cp ~/a.yaml /etc/"))
    ['a.yaml', 'site:2']
    """
    return {word.rpartition("/")[2] for word in _words(line)[1:] if "/" in word or ":" in word} - {""}
