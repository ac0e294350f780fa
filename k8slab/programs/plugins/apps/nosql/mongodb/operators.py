"""MongoDB's query, update and aggregation operators."""

from __future__ import annotations

import json
from copy import deepcopy
from typing import Any

from k8slab.programs.plugins.apps.python.stdlib.re_module import compiled

Document = dict[str, Any]
MISSING = object()


def at(document: Any, path: str) -> Any:
    """Return the value at a dotted path such as `size.h`, or MISSING."""
    for name in path.split("."):
        if isinstance(document, list) and name.isdigit() and int(name) < len(document):
            document = document[int(name)]
        elif isinstance(document, dict) and name in document:
            document = document[name]
        else:
            return MISSING
    return document


def put(document: Document, path: str, value: Any) -> None:
    """Set the value at a dotted path. MISSING removes the field."""
    *above, name = path.split(".")
    for each in above:
        document = document.setdefault(each, {})
    if value is MISSING:
        document.pop(name, None)
    else:
        document[name] = value


def matches(document: Document, wanted: Document) -> bool:
    """Return whether a document matches a filter."""
    for name, condition in wanted.items():
        if name in ("$and", "$or", "$nor"):
            said = [matches(document, each) for each in condition]
            if not (all(said) if name == "$and" else any(said) == (name == "$or")):
                return False
        elif not _holds(at(document, name), condition):
            return False
    return True


def _holds(value: Any, condition: Any) -> bool:
    if isinstance(condition, dict) and any(name.startswith("$") for name in condition) and "$oid" not in condition:
        return all(_compare(value, name, each, condition) for name, each in condition.items())
    return (
        value == condition
        or (isinstance(value, list) and condition in value)
        or (condition is None and value is MISSING)
    )


def _compare(value: Any, name: str, wanted: Any, condition: Document) -> bool:
    if name in ("$eq", "$ne"):
        return _holds(value, wanted) == (name == "$eq")
    if name in ("$in", "$nin"):
        return any(_holds(value, each) for each in wanted) == (name == "$in")
    if name == "$exists":
        return (value is not MISSING) == bool(wanted)
    if name == "$not":
        return not _holds(value, wanted)
    if name == "$regex":
        found = isinstance(value, str) and compiled(wanted, 2 if "i" in condition.get("$options", "") else 0).search(
            value
        )
        return bool(found)
    if name == "$options":
        return True
    if name == "$size":
        return isinstance(value, list) and len(value) == wanted
    if name == "$elemMatch":
        return isinstance(value, list) and any(isinstance(each, dict) and matches(each, wanted) for each in value)
    try:
        return bool(
            {"$gt": value > wanted, "$gte": value >= wanted, "$lt": value < wanted, "$lte": value <= wanted}[name]
        )
    except (TypeError, KeyError):
        return False


def change(document: Document, changes: Document) -> Document:
    """Return a document updated by operators such as `$set`, or its replacement document."""
    if not any(name.startswith("$") for name in changes):
        return {"_id": document["_id"], **{name: value for name, value in changes.items() if name != "_id"}}
    new = deepcopy(document)
    for operator, parts in changes.items():
        for path, value in parts.items():
            old = at(new, path)
            if operator == "$set":
                put(new, path, value)
            elif operator == "$unset":
                put(new, path, MISSING)
            elif operator in ("$inc", "$mul"):
                start = 0 if old is MISSING else old
                put(new, path, start + value if operator == "$inc" else start * value)
            elif operator in ("$push", "$addToSet"):
                items = [] if old is MISSING else old
                put(new, path, items if operator == "$addToSet" and value in items else [*items, value])
            elif operator == "$pull" and isinstance(old, list):
                put(new, path, [each for each in old if not _holds(each, value)])
            elif operator == "$rename" and old is not MISSING:
                put(new, path, MISSING)
                put(new, value, old)
    return new


def _rank(value: Any) -> tuple[int, Any]:
    """Return a value's sort key: its type first, then the value."""
    if value is MISSING or value is None:
        return 0, 0
    if isinstance(value, (int, float)) and not isinstance(value, bool):
        return 1, value
    return (2, value) if isinstance(value, str) else (3, json.dumps(value))


def ordered(documents: list[Document], command: Document) -> list[Document]:
    """Apply a command's `sort`, `skip`, `limit` and `projection` to documents."""
    for name, direction in reversed(list((command.get("sort") or {}).items())):
        documents = sorted(documents, key=lambda each, name=name: _rank(at(each, name)), reverse=direction < 0)  # type: ignore[misc]
    start = int(command.get("skip") or 0)
    documents = documents[start : start + int(command.get("limit") or len(documents))]
    wanted = command.get("projection") or {}
    return [projected(each, wanted) for each in documents] if wanted else documents


def projected(document: Document, wanted: Document) -> Document:
    """Apply a projection, which includes or excludes fields of a document."""
    if not any(value for name, value in wanted.items() if name != "_id"):
        return {name: value for name, value in document.items() if wanted.get(name, 1)}
    found = {"_id": document["_id"]} if wanted.get("_id", 1) and "_id" in document else {}
    for name, value in wanted.items():
        kept = at(document, name) if value in (1, True) else worked_out(document, value)
        if name != "_id" and value not in (0, False) and kept is not MISSING:
            put(found, name, kept)
    return found


def worked_out(document: Document, value: Any) -> Any:
    """Evaluate an aggregation expression such as `"$price"` for a document."""
    if isinstance(value, str) and value.startswith("$"):
        return at(document, value[1:])
    if isinstance(value, dict) and len(value) == 1:
        name, parts = next(iter(value.items()))
        given = [worked_out(document, part) for part in (parts if isinstance(parts, list) else [parts])]
        if name in ("$add", "$multiply", "$subtract", "$divide") and all(
            isinstance(each, (int, float)) for each in given
        ):
            total = given[0]
            for each in given[1:]:
                total = {"$add": total + each, "$multiply": total * each, "$subtract": total - each}.get(name, total)
                total = total / each if name == "$divide" and each else total
            return total
        if name == "$concat":
            return "".join(map(str, given))
    return value


def summed(documents: list[Document], pipeline: list[Document]) -> list[Document]:
    """Run an aggregation pipeline on documents."""
    for stage in pipeline:
        name, value = next(iter(stage.items()))
        if name == "$match":
            documents = [each for each in documents if matches(each, value)]
        elif name == "$group":
            documents = _grouped(documents, value)
        elif name in ("$sort", "$limit", "$skip"):
            documents = ordered(documents, {name[1:]: value})
        elif name == "$project":
            documents = [projected(each, value) for each in documents]
        elif name == "$count":
            documents = [{value: len(documents)}] if documents else []
        elif name == "$unwind":
            path = (value["path"] if isinstance(value, dict) else value)[1:]
            documents = [{**each, path: item} for each in documents for item in _items(at(each, path))]
    return documents


def _items(value: Any) -> list[Any]:
    return value if isinstance(value, list) else [] if value is MISSING else [value]


def _grouped(documents: list[Document], wanted: Document) -> list[Document]:
    groups: dict[str, tuple[Any, list[Document]]] = {}
    for each in documents:
        key = worked_out(each, wanted["_id"])
        key = None if key is MISSING else key
        groups.setdefault(json.dumps(key), (key, []))[1].append(each)
    found = []
    for key, members in groups.values():
        row: Document = {"_id": key}
        for name, action in wanted.items():
            if name != "_id":
                operator, value = next(iter(action.items()))
                row[name] = _total(operator, [worked_out(each, value) for each in members])
        found.append(row)
    return found


def _total(operator: str, values: list[Any]) -> Any:
    numbers = [value for value in values if isinstance(value, (int, float))]
    if operator == "$count":
        return len(values)
    if operator == "$push":
        return [value for value in values if value is not MISSING]
    if operator == "$first":
        return values[0]
    if operator == "$avg":
        average = sum(numbers) / len(numbers) if numbers else None
        return int(average) if average is not None and average == int(average) else average
    return {"$sum": sum(numbers), "$max": max(numbers, default=None), "$min": min(numbers, default=None)}.get(operator)
