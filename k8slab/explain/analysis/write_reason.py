"""The reason for a write, as views show it.

Controllers record one form for every count. That text is part of the history, which saved labs and share links
compare when they are replayed, so the singular is formed only for display.
"""

from __future__ import annotations

import re

from k8slab.base.i18n import translate_engine

#: The count 1, except at the end of a name and in "0 of 1".
_ONE = r"(?<!\S)(?<!\d of )1 "
_NOUN = re.compile(rf"({_ONE}(?:old |parallel |finished )?(?:endpoint|replica|Pod|Job|node|revision|expression))s\b")
_VERBS = {"are": "is", "have": "has", "exist": "exists", "run": "runs", "do": "does", "fail": "fails"}
_VERB = re.compile(rf"({_ONE}(?:of \d+ )?(?:parallel )?(?:\w+ )?)({'|'.join(_VERBS)})\b")


def reason_text(note: str) -> str:
    """Return a write's reason in the user's language, with the singular for a count of one."""
    if (translated := translate_engine(note)) != note:
        return translated
    return _VERB.sub(lambda found: found[1] + _VERBS[found[2]], _NOUN.sub(r"\1", note))
