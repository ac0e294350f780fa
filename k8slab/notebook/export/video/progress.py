"""The progress bar of a video's export."""

from __future__ import annotations

import sys
from collections.abc import Iterable
from typing import TypeVar

from k8slab.base.terminal_escaping import unescaped

T = TypeVar("T")
#: The bar appears only if the work takes longer than this many seconds.
_DELAY = 2


def progress(items: Iterable[T], total: int, label: str) -> Iterable[T]:
    """Yield the items, and show a bar of text, which works in a terminal and in a notebook."""
    from tqdm import tqdm

    layout = "{desc}: {bar} {n}/{total} [{remaining}]"
    return tqdm(items, label, total, leave=False, file=unescaped(sys.stderr), delay=_DELAY, bar_format=layout)
