"""Apache's MD5 password hash, as `openssl passwd -apr1` and `htpasswd -m` write it."""

from __future__ import annotations

import hashlib

LETTERS = "./0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"
ROUNDS = 1000


def apr1(password: str, salt: str) -> str:
    """Return the hash of a password in the form `$apr1$salt$...`.

    >>> apr1("secret", "abcdefgh")
    '$apr1$abcdefgh$h9FWgUz3n9YxylKLlR5SQ/'
    """
    word, grain = password.encode(), salt.encode()
    inner = hashlib.md5(word + grain + word).digest()
    start = word + b"$apr1$" + grain + (inner * (len(word) // 16 + 1))[: len(word)]
    length = len(word)
    while length:
        start += b"\0" if length & 1 else word[:1]
        length >>= 1
    digest = hashlib.md5(start).digest()
    for turn in range(ROUNDS):
        text = word if turn & 1 else digest
        text += grain if turn % 3 else b""
        text += word if turn % 7 else b""
        digest = hashlib.md5(text + (digest if turn & 1 else word)).digest()
    return f"$apr1${salt}${_encoded(digest)}"


def _encoded(digest: bytes) -> str:
    text = ""
    for first, second, third in ((0, 6, 12), (1, 7, 13), (2, 8, 14), (3, 9, 15), (4, 10, 5)):
        number = digest[first] << 16 | digest[second] << 8 | digest[third]
        text += "".join(LETTERS[number >> shift & 63] for shift in (0, 6, 12, 18))
    return text + LETTERS[digest[11] & 63] + LETTERS[digest[11] >> 6]
