"""The form of a login in the names of the hub's files, which the grader reads and writes too."""

from __future__ import annotations

import re
import unicodedata


def folder_name(login: str) -> str:
    """Percent-encode a login for use in a path. Different logins get different names.

    >>> folder_name("ann.lee@example.org"), folder_name("../ann+1")
    ('ann.lee@example.org', '%2E.%2Fann%2B1')
    """
    # The grader normalizes Unicode in paths, which would merge a login with its normal form.
    flags = 0 if unicodedata.is_normalized("NFC", login) else re.ASCII
    unsafe = re.compile(r"^[^\w]|^__|[^\w@. -]|[. ]\Z", flags)
    return unsafe.sub(lambda found: "".join(f"%{byte:02X}" for byte in found[0].encode()), login)
