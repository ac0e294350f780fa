"""Fast path for merge patches, which touches only the fields that the patch names.

Most patches set a condition, a label or a taint, and components send the same patch to thousands of objects, so the
result for equal patches and fields is cached. Patches that use directives, set apiVersion or kind, or are invalid take
the full path (`verbs/patch.py`).
"""

from __future__ import annotations

from functools import lru_cache
from typing import Any, NamedTuple

import msgspec
from msgspec.structs import replace

from k8slab.errors import ApiError
from k8slab.kube.api.base import KubeStruct
from k8slab.kube.api.codec import to_dict
from k8slab.kube.api.decoding import contents
from k8slab.kube.api.request import STRATEGIC_MERGE_PATCH
from k8slab.kube.api.unstructured import Unstructured
from k8slab.kube.api.wire import to_wire
from k8slab.kube.apiserver.incremental_decoding import attributes, grafted
from k8slab.kube.rules.patch import merge_patch
from k8slab.kube.rules.patch.strategic import SERVER, merge_maps

MAX_ALIKE = 8192
"""Size limit, in bytes of JSON, for caching a merge. Larger fields and patches rarely repeat."""
_ENCODE = msgspec.json.Encoder().encode


class Patched(NamedTuple):
    """The result of a merge, with the parts that it shares with other results of the same merge.

    Attributes:
        change: the merged fields, one shared object for all equal merges; None if too large to cache.
        texts: the status strings that the patch also sets, each with whether it was unset and whether it changed.
    """

    obj: Any
    change: Any
    texts: tuple[tuple[str, bool, bool], ...]


def merge(current: Any, patch: Any, kind: str) -> Patched | None:
    """Merge a patch of content type `kind` into an object. Return None if the patch needs the full path.

    Fields that the patch does not name are shared with `current`.
    """
    if not isinstance(current, KubeStruct) or isinstance(current, Unstructured) or not _is_plain(patch):
        return None
    current, patch, texts_set = _with_texts(current, patch)
    part = _patched_fields(current, patch)
    if part is None:
        return None
    try:
        texts = _ENCODE(part), _ENCODE(patch)
    except TypeError:
        return None
    is_usual = len(texts[0]) + len(texts[1]) <= MAX_ALIKE
    work = _merged if is_usual else _merged.__wrapped__
    cls: Any = type(current)
    changed = work(cls, kind, *texts)
    if changed is None:
        return None
    return Patched(_overlaid(current, changed, patch), changed if is_usual else None, texts_set)


def _with_texts(current: Any, patch: dict[str, Any]) -> tuple[Any, dict[str, Any], tuple[tuple[str, bool, bool], ...]]:
    """Apply the patch's status strings, such as a node name, and split them from the rest of the patch.

    These strings differ between objects, while the rest of the patch is the same for many.
    """
    wanted, status = patch.get("status"), getattr(current, "status", None)
    if not isinstance(status, KubeStruct) or not _is_plain(wanted):
        return current, patch, ()
    fields = contents(type(status))
    texts = {
        name: value for name, value in wanted.items() if value and type(value) is str and _is_text(fields.get(name))
    }
    if not texts:
        return current, patch, ()
    names = attributes(status)
    before = {name: getattr(status, names[name]) for name in texts}
    changed = replace(status, **{names[name]: value for name, value in texts.items()})
    rest = {name: value for name, value in wanted.items() if name not in texts}
    how = tuple((name, before[name] is None, before[name] != value) for name, value in texts.items())
    return replace(current, status=changed), patch | {"status": rest}, how


def _is_text(content: Any) -> bool:
    return content is not None and content.kind == "str"


def _is_plain(patch: Any) -> bool:
    if type(patch) is not dict:
        return False
    for name in patch:  # noqa: SIM110 - this is done for each patch, and twice as fast as any()
        if name[:1] == "$":
            return False
    return True


def _patched_fields(current: Any, patch: dict[str, Any]) -> Any:
    """Extract the fields that the patch names as plain data, down to the subfields of metadata, spec and status."""
    names = attributes(current)
    parts: dict[str, Any] = {}
    for name, value in patch.items():
        if name not in names or name in ("apiVersion", "kind"):
            return None
        part = getattr(current, names[name])
        if isinstance(part, KubeStruct) and isinstance(value, dict):
            inner = attributes(part)
            if not _is_plain(value) or not value.keys() <= inner.keys():
                return None
            part = {each: held for each in value if (held := getattr(part, inner[each])) is not None}
        if part is not None:
            parts[name] = part
    return parts


@lru_cache(maxsize=1024)
def _merged(cls: Any, kind: str, part: bytes, patch: bytes) -> Any:
    obj, changes = msgspec.json.decode(part, type=cls), msgspec.json.decode(patch)
    try:
        if kind == STRATEGIC_MERGE_PATCH:
            return grafted(obj, to_dict(obj), merge_maps(to_dict(obj), changes, cls, SERVER))
        before = to_wire(obj)
        return grafted(obj, before, merge_patch(before, changes, share=True))
    except ApiError:
        return None


def _overlaid(current: Any, changed: Any, patch: dict[str, Any]) -> Any:
    """Return `current` with the fields that the patch names taken from `changed`."""
    names = attributes(current)
    parts: dict[str, Any] = {}
    for name, value in patch.items():
        old, new = getattr(current, names[name]), getattr(changed, names[name])
        if isinstance(old, KubeStruct) and isinstance(value, dict):
            inner = attributes(old)
            new = replace(old, **{inner[each]: getattr(new, inner[each]) for each in value})
        parts[names[name]] = new
    return replace(current, **parts)
