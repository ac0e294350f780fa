"""Share links, which carry a cluster's set-up and journal in the fragment ``#share=FORMAT.DATA``.

In format 1, the data is zlib-compressed JSON Lines in URL-safe base64: a `_Header`, and then the journal. Links are
stored data, so every later release must read this format.
"""

from __future__ import annotations

import base64
import re
import zlib
from typing import Annotated
from urllib.parse import unquote

import msgspec

from k8slab.base.i18n import _
from k8slab.base.kubernetes_version import GIT_VERSION, installable, stored_version
from k8slab.base.sim.journal import Entry, Journal
from k8slab.engine.cluster.cluster import Cluster, enter, enter_recorded, from_setup
from k8slab.engine.cluster.persistence.formats import SIMULATION
from k8slab.engine.cluster.persistence.savedlab import MALFORMED, digest
from k8slab.errors import K8sLabError
from k8slab.notebook.lab.lab import Lab
from k8slab.notebook.sandbox import limits
from k8slab.notebook.sandbox.limits import LimitError, ReplayBudget, SandboxError

FORMAT = 1
#: The length of the longest link that is offered. Chat and mail programs tend to cut longer ones.
MAX_LENGTH = 8000
MAX_COMPRESSED, MAX_EXPANDED = 100_000, 2_000_000
_DIGEST_LENGTH = 16


class _Header(msgspec.Struct, omit_defaults=True):
    simulation: int
    digest: str
    namespace: Annotated[str, msgspec.Meta(pattern=r"^[^\x00-\x1f\x7f-\x9f]{1,253}\Z")]
    question: str = ""
    kubernetes: str = ""


def create_link(lab: Lab, question: str = "", max_length: int = MAX_LENGTH) -> str:
    """Return the value for a link's ``#share=``, or "" if the cluster does not fit into a link."""
    with lab.lock:
        journal = lab.cluster.whole_journal()
        # Encoding a journal that holds a large download takes seconds.
        if lab.cluster.origin or _text_length([entry.data for entry in journal]) > MAX_EXPANDED:
            return ""
        header = _Header(SIMULATION, digest(lab.cluster)[:_DIGEST_LENGTH], lab.namespace, question, GIT_VERSION)
        content = msgspec.json.encode(header) + b"\n" + journal.dumps().encode()
    if len(content) > MAX_EXPANDED:
        return ""
    link = f"{FORMAT}.{base64.urlsafe_b64encode(zlib.compress(content, 9)).decode().rstrip('=')}"
    return link if len(link) <= max_length else ""


def _text_length(value: object) -> int:
    """Return the number of characters in the strings of a JSON value, which its encoding cannot be shorter than."""
    if isinstance(value, dict):
        return sum(map(_text_length, value.values()))
    if isinstance(value, list | tuple):
        return sum(map(_text_length, value))
    return len(value) if isinstance(value, str) else 0


def open_link(link: str) -> tuple[Lab, str]:
    """Replay a link. Return its lab, and a notice if the history differs from the sender's. Raises SandboxError."""
    return open_with_question(link)[:2]


def open_with_question(link: str) -> tuple[Lab, str, str]:
    """Return the results of `open_link`, and the sender's question."""
    try:
        first, _newline, journal = _decode(link).partition("\n")
        header = msgspec.json.decode(first, type=_Header)
        question = limits.checked_question(header.question)
        saved = stored_version(header.kubernetes)
        cluster, failures = _replay(Journal.loads(journal).entries, header.simulation == SIMULATION, saved)
    except SandboxError:
        raise
    except EOFError:
        raise SandboxError(_("This link is cut off. Copy the whole link, or ask the sender for the file.")) from None
    except (*MALFORMED, zlib.error, msgspec.MsgspecError, K8sLabError):
        raise SandboxError(_("This link is damaged. Copy it again, or ask the sender for the file.")) from None
    lab = Lab._of(cluster)
    lab.namespace = header.namespace
    if saved != GIT_VERSION:
        notice = _(
            "This link was made with Kubernetes {saved}, and this release of k8slab simulates {current}. "
            "Names, times and results may differ. For the exact state, ask the sender for the file."
        )
        return lab, notice.format(saved=saved, current=GIT_VERSION), question
    if not failures and digest(cluster)[:_DIGEST_LENGTH] == header.digest:
        return lab, "", question
    notice = _(
        "The history differs from the sender's, probably because another release of k8slab made the link. "
        "Names, times and results may differ. For the exact state, ask the sender for the file."
    )
    return lab, notice, question


def _decode(link: str) -> str:
    limits.check_size(len(link), MAX_COMPRESSED)
    # Mail programs wrap long links, and chat programs include the punctuation that follows them.
    found = re.match(r"(\d{1,9})\.([\w-]*)", "".join(unquote(link).split()), re.ASCII)
    if found is None:
        raise EOFError
    if int(found[1]) > FORMAT:
        raise SandboxError(_("A newer release of k8slab made this link. Open it in a site that has that release."))
    data = found[2][:-1] if len(found[2]) % 4 == 1 else found[2]
    return limits.decompress(base64.urlsafe_b64decode(data + "=" * (-len(data) % 4)), MAX_EXPANDED).decode()


def _replay(entries: list[Entry], is_same_simulation: bool, version: str) -> tuple[Cluster, int]:
    """Return the cluster of a journal, and the number of its inputs that this release could not apply."""
    if entries[0].kind != "setup":
        raise ValueError(entries[0].kind)
    limits.check_setup(entries[0].data)
    for entry in entries:
        limits.check_kind(entry.kind)
    budget, failures = ReplayBudget(limits.MAX_SECONDS), 0
    cluster = from_setup({"kubernetes": installable(version)} | entries[0].data)
    apply = enter if is_same_simulation else enter_recorded
    for entry in entries[1:]:
        try:
            (budget.advance if entry.kind == "advance" else apply)(cluster, entry)
        except LimitError:
            raise
        except K8sLabError:  # In another history, a fault can name a Pod that does not exist.
            failures += 1
        budget.check(cluster)
    return cluster, failures
