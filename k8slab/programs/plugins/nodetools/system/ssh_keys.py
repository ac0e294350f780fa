"""`ssh-keygen` and `ssh-copy-id`. They create and copy key files, but nodes accept logins without keys too."""

from __future__ import annotations

import hashlib
from base64 import b64encode
from textwrap import wrap
from typing import TYPE_CHECKING

from k8slab.programs.runtime import node_queries

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext

KINDS = {"rsa": ("ssh-rsa", "RSA 3072", 397), "ed25519": ("ssh-ed25519", "ED25519 256", 32),
         "ecdsa": ("ecdsa-sha2-nistp256", "ECDSA 256", 65)}  # fmt: skip
"""For each key type of `-t`: its name in the public key file, the randomart title, and the key size in bytes."""
SYMBOLS = " .o+=*BOX@%&#/^SE"
WIDTH, HEIGHT = 17, 9
VALUED = ("-t", "-b", "-f", "-N", "-C", "-i", "-p", "-o")


def _options(argv: list[str]) -> tuple[dict[str, str], list[str]]:
    found: dict[str, str] = {}
    words: list[str] = []
    rest = list(argv[1:])
    while rest:
        word = rest.pop(0)
        if word in VALUED and rest:
            found[word] = rest.pop(0)
        elif word.startswith("-"):
            found[word[:2]] = word[2:]
        else:
            words.append(word)
    return found, words


def keygen(shell: JobContext, argv: list[str]) -> int:
    """Run `ssh-keygen`, with -t, -f, -N and -C, which writes a key pair."""
    options, _ = _options(argv)
    kind = options.get("-t", "ed25519")
    if kind not in KINDS:
        shell.complain(f"unknown key type {kind}")
        return 255
    name, title, size = KINDS[kind]
    path = shell.path(options.get("-f") or f"{shell.vars.get('HOME', '/root')}/.ssh/id_{kind}")
    comment = options.get("-C") or f"{shell.vars.get('USER', 'root')}@{shell.vars.get('HOSTNAME', '')}"
    seed = shell.chance(f"ssh{path}{shell.steps}")
    key = b"".join(hashlib.sha512(seed + bytes([turn])).digest() for turn in range(8))[:size]
    blob = b"".join(len(each).to_bytes(4, "big") + each for each in (name.encode(), key))
    private = "\n".join(wrap(b64encode(b"openssh-key-v1\0" + blob + seed).decode(), 70))
    if path.rpartition("/")[0] and not shell.files.is_directory(path.rpartition("/")[0]):
        shell.execute(shell.parsed(f"mkdir -p -m 700 {path.rpartition('/')[0]}"))
    shell.store(path, f"-----BEGIN OPENSSH PRIVATE KEY-----\n{private}\n-----END OPENSSH PRIVATE KEY-----\n")
    shell.store(f"{path}.pub", f"{name} {b64encode(blob).decode()} {comment}\n")
    shell.execute(shell.parsed(f"chmod 600 {path}"))
    if "-q" not in options:
        digest = hashlib.sha256(blob).digest()
        shell.write(
            f"Generating public/private {kind} key pair.\nYour identification has been saved in {path}\n"
            f"Your public key has been saved in {path}.pub\nThe key fingerprint is:\n"
            f"SHA256:{b64encode(digest).decode().rstrip('=')} {comment}\nThe key's randomart image is:\n"
            f"{picture(digest, title)}\n"
        )
    return 0


def picture(digest: bytes, title: str) -> str:
    """Draw a key's randomart image with OpenSSH's "drunken bishop" algorithm.

    >>> picture(bytes(32), "RSA 3072").splitlines()[0]
    '+---[RSA 3072]----+'
    """
    seen = [[0] * WIDTH for _ in range(HEIGHT)]
    x, y = WIDTH // 2, HEIGHT // 2
    for byte in digest:
        for shift in (0, 2, 4, 6):
            x = min(max(x + (1 if byte >> shift & 1 else -1), 0), WIDTH - 1)
            y = min(max(y + (1 if byte >> shift & 2 else -1), 0), HEIGHT - 1)
            seen[y][x] = min(seen[y][x] + 1, len(SYMBOLS) - 3)
    seen[HEIGHT // 2][WIDTH // 2], seen[y][x] = len(SYMBOLS) - 2, len(SYMBOLS) - 1
    rows = [f"|{''.join(SYMBOLS[each] for each in row)}|" for row in seen]
    return "\n".join((f"+{f'[{title}]':-^{WIDTH}}+", *rows, f"+{'[SHA256]':-^{WIDTH}}+"))


def copy_id(shell: Context, argv: list[str]) -> int:
    """Run `ssh-copy-id [-i FILE] USER@HOST`, which adds the public key to the host's authorized keys."""
    options, words = _options(argv)
    if not words:
        shell.complain("Usage: ssh-copy-id [-h|-?|-f|-n|-s|-x] [-i [identity_file]] [-p port] [user@]hostname")
        return 1
    home = f"{shell.vars.get('HOME', '/root')}/.ssh"
    given = options.get("-i", "").removesuffix(".pub")
    usual = [f"{home}/id_{kind}" for kind in KINDS]
    path = next((each for each in ([shell.path(given)] if given else usual) if f"{each}.pub" in shell.files), "")
    if not path:
        shell.complain("/usr/bin/ssh-copy-id: ERROR: No identities found")
        return 1
    user, _, host = words[0].rpartition("@")
    folder = "/root/.ssh" if user in ("", "root") else f"/home/{user}/.ssh"
    script = f"mkdir -p {folder}; cat >> {folder}/authorized_keys"
    code, _, complaint = shell.ask(node_queries.Login(host, script, shell.files[f"{path}.pub"]))
    if code:
        shell.complain(f"/usr/bin/ssh-copy-id: ERROR: {complaint.strip()}")
        return 1
    shell.write(f'\nNumber of key(s) added: 1\n\nNow try logging into the machine, with: "ssh \'{words[0]}\'"\n'
                "and check to make sure that only the key(s) you wanted were added.\n\n")  # fmt: skip
    return 0
