"""The help texts of kubeadm."""

from __future__ import annotations

COMMANDS = {
    "certs": "Certificates of the cluster",
    "certs certificate-key": "Make a key that encrypts uploaded certificates",
    "certs check-expiration": "Show when certificates end",
    "certs renew": "Renew one certificate, or all",
    "completion": "Completion code for bash or zsh",
    "config": "Configuration that is kept in the cluster, and images",
    "config images": "List or pull the images that kubeadm uses",
    "config print": "Print the defaults for init and join",
    "config validate": "Check a file with kubeadm's configuration",
    "init": "Set up the first control plane",
    "join": "Have this machine join a cluster",
    "kubeconfig": "Kubeconfig files",
    "kubeconfig user": "Write a kubeconfig for another user",
    "reset": "Undo what init or join has done to this machine",
    "token": "Bootstrap tokens",
    "token create": "Make a token on the server",
    "token delete": "Delete tokens on the server",
    "token generate": "Make up a token, without the server",
    "token list": "List the tokens on the server",
    "upgrade": "Upgrade a cluster to a newer version",
    "upgrade apply": "Upgrade the cluster to a version",
    "upgrade diff": "Show what would change in the manifests of static Pods",
    "upgrade node": "Upgrade a node after the first control plane",
    "upgrade plan": "Check which versions one can upgrade to",
    "version": "Print the version of kubeadm",
}
GROUPS = ("certs", "config", "kubeconfig", "token", "upgrade")
"""The commands that only group subcommands."""
COMPLETION = "# completion for kubeadm\ncomplete -o default kubeadm\n"


def help_of(command: str) -> str:
    """Return the output of `kubeadm COMMAND --help`, or of `kubeadm --help` if the command is "".

    >>> print(help_of("kubeconfig"))
    Kubeconfig files
    <BLANKLINE>
    Usage:
      kubeadm kubeconfig [command]
    <BLANKLINE>
    Available Commands:
      user        Write a kubeconfig for another user
    <BLANKLINE>
    """
    below = {
        name.removeprefix(command).strip(): about
        for name, about in COMMANDS.items()
        if name.startswith(f"{command} ".lstrip()) and name.count(" ") == (command.count(" ") + 1 if command else 0)
    }
    about = COMMANDS.get(command, "kubeadm sets up Kubernetes clusters")
    rows = "".join(f"  {name:<{max(11, *map(len, below))}} {said}\n" for name, said in below.items())
    usage = f"Usage:\n  {f'kubeadm {command}'.strip()} [{'command' if below else 'flags'}]\n"
    return f"{about}\n\n{usage}" + (f"\nAvailable Commands:\n{rows}" if below else "")


def refusal(group: str, words: list[str]) -> str:
    """Return the error message for an unknown subcommand of a group."""
    return (
        f"invalid subcommand \"{' '.join(words)}\"\nSee 'kubeadm {group} -h' for help and examples\n"
        "To see the stack trace of this error execute with --v=5 or higher"
    )
