"""The name that a marker gives on the instructor's computer, which the history records in place of the login.

It is kept in a cookie, because the port changes at each start and only a cookie is shared between ports. Other servers
on this computer can therefore read and set it, so it grants nothing.
"""

from __future__ import annotations

import unicodedata

COOKIE, MAX_LENGTH = "k8slab-marker", 60
#: The action of the form in the top bar, and its field.
ACTION, FIELD = "set-name", "marker"
#: The invisible characters that Persian and Indic names need.
_JOINERS = "\u200c\u200d"


def as_name(text: str) -> str:
    """Return untrusted text as one short line without invisible characters. Messages show backticks as code.

    >>> as_name("  Marker\\n`1`\\u202e ")
    "Marker '1'"
    """
    line = " ".join(text.replace("`", "'").split())
    visible = "".join(one for one in line if one in _JOINERS or unicodedata.category(one) not in ("Cc", "Cf", "Cs"))
    return visible[:MAX_LENGTH].strip(f" {_JOINERS}")
