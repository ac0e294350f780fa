"""Hashes in password files: Apache's MD5 (`htpasswd -m`, `openssl passwd -apr1`) and SHA-1."""

from __future__ import annotations

import base64
import hashlib


def sha1(password: str) -> str:
    """Return a password's SHA-1 hash in the htpasswd format `{SHA}...`."""
    return "{SHA}" + base64.b64encode(hashlib.sha1(password.encode()).digest()).decode()
