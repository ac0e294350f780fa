"""The long options of GNU tools that are aliases of supported short options."""

from __future__ import annotations

_COPYING = "link=l dereference=L symbolic-link=s no-target-directory=T"
_NAMING = "canonicalize-existing=e canonicalize-missing=m quiet=q silent=s strip=s no-symlinks=s verbose=v"
_SPELLINGS = {
    "cat": "show-all=A number-nonblank=b show-ends=E number=n squeeze-blank=s show-tabs=T show-nonprinting=v",
    "cp": f"{_COPYING} no-dereference=d",
    "du": "bytes=b one-file-system=x",
    "grep": "basic-regexp=G null-data=z dereference-recursive=R null=Z",
    "gzip": "quiet=q suffix=S",
    "install": "preserve-timestamps=p verbose=v target-directory=t no-target-directory=T",
    "ln": "relative=r no-target-directory=T verbose=v target-directory=t",
    "ls": "dereference=L literal=N hide-control-chars=q width=w",
    "mktemp": "dry-run=u quiet=q",
    "mv": _COPYING,
    "nl": "body-numbering=b line-increment=i number-format=n number-separator=s starting-line-number=v number-width=w",
    "readlink": _NAMING,
    "realpath": _NAMING,
    "rm": "dir=d",
    "sed": "unbuffered=u",
    "sort": """
        ignore-leading-blanks=b general-numeric-sort=g month-sort=M check=c stable=s buffer-size=S zero-terminated=z
    """,
    "stat": "file-system=f",
    "tail": "sleep-interval=s",
    "tee": "ignore-interrupts=i",
    "touch": "no-dereference=h",
    "uniq": "skip-fields=f skip-chars=s check-chars=w",
    "wc": "max-line-length=L",
    "xargs": "arg-file=a max-chars=s",
}


def letter_of(tool: str, name: str) -> str:
    """Return the short option letter for a long option, or an empty string if it is unknown.

    >>> letter_of("/usr/bin/sort", "stable"), letter_of("sort", "stale")
    ('s', '')
    """
    pairs = (each.partition("=") for each in _SPELLINGS.get(tool.rpartition("/")[2], "").split())
    return next((letter for long, _, letter in pairs if long == name), "")
