"""The opening time and the access code of a class exam or a supervised quiz."""

from __future__ import annotations

import hashlib
import hmac
import unicodedata
from datetime import datetime

from msgspec import Struct

from k8slab.errors import K8sLabError

MIN_CODE_LENGTH = 6


class Access(Struct, frozen=True):
    """The conditions under which a learner may begin. ``opens`` has a time zone. Either can be empty."""

    opens: datetime | None = None
    code: str = ""

    def is_open(self, now: datetime) -> bool:
        """Return whether the opening time has come."""
        return self.opens is None or self.opens <= now

    def accepts(self, typed: str) -> bool:
        """Return whether a text is the code. The time that this takes tells nothing about the code, or its length."""
        return hmac.compare_digest(_digest(typed), _digest(self.code))


def checked_code(code: str) -> str:
    """Return an instructor's access code, or "" for none. Raises K8sLabError if it is easy to guess."""
    if code and len(_normalized(code)) < MIN_CODE_LENGTH:
        raise K8sLabError(f"the access code is too easy to guess: use at least {MIN_CODE_LENGTH} characters")
    return code


def _normalized(code: str) -> str:
    # Learners copy the code from a board, and a Chinese input method may type full-width letters.
    return "".join(unicodedata.normalize("NFKC", code).casefold().split())


def _digest(code: str) -> bytes:
    return hashlib.sha256(_normalized(code).encode(errors="replace")).digest()
