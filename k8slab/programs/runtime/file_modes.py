"""Numeric and symbolic file modes, as `chmod` and `umask` read them."""

from __future__ import annotations

import re


def changed_mode(text: str, mode: int, folder: bool = False, umask: int = 0) -> int:
    """Apply a mode such as `755`, `+x` or `u=rw,go-w`, and return the new mode. Raises ValueError.

    The file's type stays. `umask` protects bits from clauses that name no class of users.
    """
    if re.fullmatch(r"[0-7]+", text):
        return mode & ~0o7777 | int(text, 8)
    # `o-rx+t` is short for `o-rx,o+t`.
    for part in [
        (re.match("[ugoa]*", clause) or [""])[0] + each
        for clause in text.split(",")
        for each in re.findall("[-+=][^-+=]*", clause) or ["?"]
    ]:
        # `g=u` copies one class's permissions to another. Images for arbitrary users rely on it.
        if like := re.fullmatch(r"([ugoa]*[-+=])([ugo])", part):
            own = mode >> 3 * "ogu".index(like[2])
            part = like[1] + "r" * (own >> 2 & 1) + "w" * (own >> 1 & 1) + "x" * (own & 1)
        found = re.fullmatch(r"([ugoa]*)([-+=])([rwxXst]*)", part)
        if not found:
            raise ValueError(text)
        who, bits = (found[1] or "a").replace("a", "ugo"), 0
        for letter in found[3]:
            if letter == "X" and not folder and not mode & 0o111:
                continue
            value = {"r": 4, "w": 2, "x": 1, "X": 1}.get(letter, 0)
            for each, shift in (("u", 6), ("g", 3), ("o", 0)):
                if each in who:
                    bits |= value << shift
            bits |= 0o1000 if letter == "t" else (0o4000 * ("u" in who) | 0o2000 * ("g" in who)) if letter == "s" else 0
        whole = sum(7 << shift for each, shift in (("u", 6), ("g", 3), ("o", 0)) if each in who)
        bits &= ~0 if found[1] else ~umask
        mode = mode | bits if found[2] == "+" else mode & ~bits if found[2] == "-" else mode & ~whole | bits
    return mode
