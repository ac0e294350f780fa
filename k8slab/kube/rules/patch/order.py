"""Element order in merged lists: patched elements follow the patch's order, and the rest the live order."""

from __future__ import annotations

from typing import Any

from k8slab.kube.rules.patch.failure import go_text, go_type, internal, no_merge_key, rejected


def are_maps(*lists: list[Any]) -> bool:
    """Return whether the list elements are objects. Raises ApiError for mixed types or nested lists."""
    kinds = {go_type(item): None for items in lists for item in items}
    if "[]interface {}" in kinds:
        raise rejected()
    if len(kinds) > 1:
        text = go_text(list(lists))
        raise internal(f"list element types are not identical: {text}")
    return "map[string]interface {}" in kinds


def identity(value: Any) -> tuple[str, Any]:
    """Return a hashable key for a JSON value that distinguishes 1, true and "1"."""
    return go_type(value), go_text(value) if isinstance(value, dict | list) else value


def key_of(item: Any, merge_key: str) -> tuple[str, Any]:
    """Return an element's identity: the value of its merge key, or the element itself if it is a scalar."""
    if not merge_key:
        return identity(item)
    if merge_key not in item:
        raise no_merge_key(item, merge_key)
    return identity(item[merge_key])


def positions(items: list[Any], merge_key: str) -> dict[tuple[str, Any], int]:
    """Return the first index of each key in a list, skipping elements without the merge key."""
    found: dict[tuple[str, Any], int] = {}
    for place, item in enumerate(items):
        if not merge_key or merge_key in item:
            found.setdefault(key_of(item, merge_key), place)
    return found


def arrange(merged: list[Any], wanted: list[Any], live: list[Any], merge_key: str) -> list[Any]:
    """Order a merged list: the elements of `wanted` in that order, with the others interleaved as in `live`."""
    wanted_places = positions(wanted, merge_key)
    live_places = positions(live, merge_key)
    named: list[Any] = []
    others: list[Any] = []
    for item in merged:
        (named if key_of(item, merge_key) in wanted_places else others).append(item)
    named = arrange_by(named, wanted_places, merge_key)
    others = arrange_by(others, live_places, merge_key)
    return _weave(others, named, live_places, merge_key)


def arrange_by(items: list[Any], places: dict[tuple[str, Any], int], merge_key: str) -> list[Any]:
    """Sort elements by their index in `places`. Deletions (`$patch: delete`) go last."""
    kept = [item for item in items if not is_deletion(item)]
    gone = [item for item in items if is_deletion(item)]
    return sorted(kept, key=lambda item: places.get(key_of(item, merge_key), len(places))) + gone


def is_deletion(item: Any) -> bool:
    """Return whether a patch element is a `$patch: delete` directive."""
    return isinstance(item, dict) and item.get("$patch") == "delete"


def _weave(left: list[Any], right: list[Any], places: dict[tuple[str, Any], int], merge_key: str) -> list[Any]:
    """Interleave two ordered lists. An element of `left` goes first only if it came first in the live list."""
    woven = []
    i = j = 0
    while i < len(left) and j < len(right):
        a, b = places.get(key_of(left[i], merge_key)), places.get(key_of(right[j], merge_key))
        if a is not None and b is not None and a < b:
            woven.append(left[i])
            i += 1
        else:
            woven.append(right[j])
            j += 1
    return woven + left[i:] + right[j:]


def check(patch: list[Any], wanted: list[Any], merge_key: str) -> None:
    """Raise ApiError unless the patch's elements appear in the order of its `$setElementOrder`."""
    if not patch or not wanted:
        return
    named = [item for item in patch if not (isinstance(item, dict) and "$patch" in item)]
    place = 0
    for item in named:
        while place < len(wanted) and key_of(wanted[place], merge_key) != key_of(item, merge_key):
            place += 1
        if place == len(wanted):
            orders = f"{go_text(patch)}\n doesn't match $setElementOrder list:\n{go_text(wanted)}\n"
            raise internal(f"The order in patch list:\n{orders}")
        place += 1
