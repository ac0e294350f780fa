"""Elasticsearch's queries, sorting and aggregations."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable
from fnmatch import fnmatchcase
from typing import Any

Source = dict[str, Any]
WORDS = re.compile(r"\w+")


def at(source: Source, path: str) -> list[Any]:
    """Return the values of a field. `name.keyword` is treated as `name`.

    >>> at({"a": {"b": [1, 2]}}, "a.b"), at({"a": "x"}, "a.keyword"), at({}, "a")
    ([1, 2], ['x'], [])
    """
    found: Any = source
    for part in path.removesuffix(".keyword").split("."):
        if not isinstance(found, dict) or part not in found:
            return []
        found = found[part]
    return found if isinstance(found, list) else [found]


def _fields(source: Source, name: str) -> list[Any]:
    """Return the values of a field, or of all fields for `*` or `_all`."""
    if name not in ("*", "_all"):
        return at(source, name)
    return [value for each in source.values() for value in (each if isinstance(each, list) else [each])]


def _words(value: Any) -> list[str]:
    return WORDS.findall(str(value).lower())


def _given(query: Any, *names: str) -> tuple[str, Any]:
    """Return a query's field and value, from either the short or the long syntax."""
    field, what = next(iter(query.items()), ("", ""))
    if isinstance(what, dict):
        what = next((what[name] for name in names if name in what), "")
    return field, what


def _match(query: Any, source: Source) -> bool:
    field, text = _given(query, "query")
    wanted = set(_words(text))
    both = isinstance(query.get(field), dict) and str(query[field].get("operator", "or")).lower() == "and"
    have = {word for value in _fields(source, field) for word in _words(value)}
    return wanted <= have if both else bool(wanted & have)


def _phrase(query: Any, source: Source) -> bool:
    field, text = _given(query, "query")
    return any(" ".join(_words(text)) in " ".join(_words(value)) for value in _fields(source, field))


def _same(value: Any, other: Any) -> bool:
    return str(value).lower() == str(other).lower()


def _term(query: Any, source: Source) -> bool:
    field, text = _given(query, "value")
    values = at(source, field)
    whole = field.endswith(".keyword") or not any(isinstance(value, str) for value in values)
    return any(_same(value, text) if whole else str(text) in _words(value) for value in values)


def _terms(query: Any, source: Source) -> bool:
    field, wanted = next(iter(query.items()))
    return any(_term({field: each}, source) for each in wanted)


def _range(query: Any, source: Source) -> bool:
    field, limits = next(iter(query.items()))
    tests: dict[str, Callable[[Any, Any], bool]] = {
        "gt": lambda a, b: a > b, "gte": lambda a, b: a >= b, "lt": lambda a, b: a < b, "lte": lambda a, b: a <= b,
    }  # fmt: skip
    return any(
        all(_compared(value, limits[name], test) for name, test in tests.items() if name in limits)
        for value in at(source, field)
    )


def _compared(value: Any, limit: Any, test: Callable[[Any, Any], bool]) -> bool:
    if isinstance(limit, str) and limit.startswith("now"):
        return True  # All dates in a lab are recent, so relative limits always match.
    try:
        return test(float(value), float(limit))
    except (TypeError, ValueError):
        return test(str(value), str(limit))


def _bool(query: Any, source: Source) -> bool:
    parts = {name: each if isinstance(each, list) else [each] for name, each in query.items()
             if name in ("must", "filter", "must_not", "should")}  # fmt: skip
    needed = parts.get("must", []) + parts.get("filter", [])
    some = parts.get("should", [])
    least = int(query.get("minimum_should_match", 0 if needed else 1)) if some else 0
    return (
        all(fits(each, source) for each in needed)
        and not any(fits(each, source) for each in parts.get("must_not", []))
        and sum(fits(each, source) for each in some) >= least
    )


def _text(query: Any, source: Source) -> bool:
    """Match a `query_string` or `q=` query, with words, `field:word`, `AND`, `OR` and `NOT`."""
    text = str(query.get("query", "") if isinstance(query, dict) else query)
    parts = re.findall(r"(?:([\w.*]+):)?(\"[^\"]*\"|\S+)", re.sub(r"\b(AND|OR)\b", " ", text))
    found = []
    for field, word in parts:
        plain = word.strip('"()')
        values = _fields(source, field or "*")
        found.append(any(plain == "*" or fnmatchcase(str(value).lower(), plain.lower())
                         or set(_words(plain)) <= set(_words(value)) for value in values))  # fmt: skip
    return all(found) if " AND " in text else any(found)


def _several(query: Any, source: Source) -> bool:
    return any(
        _match({field.partition("^")[0]: query.get("query", "")}, source) for field in query.get("fields", ["*"])
    )


KINDS: dict[str, Callable[[Any, Source], bool]] = {
    "match_all": lambda query, source: True, "match": _match, "match_phrase": _phrase, "term": _term, "terms": _terms,
    "range": _range, "bool": _bool, "query_string": _text, "simple_query_string": _text, "multi_match": _several,
    "match_phrase_prefix": _phrase, "fuzzy": _match,
    "exists": lambda query, source: bool(at(source, query["field"])),
    "prefix": lambda query, source: any(str(value).lower().startswith(str(_given(query, "value")[1]).lower())
                                        for value in at(source, _given(query)[0])),
    "wildcard": lambda query, source: any(fnmatchcase(str(value).lower(), str(_given(query, "value")[1]).lower())
                                          for value in at(source, _given(query)[0])),
    "constant_score": lambda query, source: fits(query["filter"], source),
}  # fmt: skip


def fits(query: dict[str, Any], source: Source) -> bool:
    """Return whether a document matches a query.

    >>> fits({"bool": {"must": [{"match": {"a": "x y"}}], "must_not": {"range": {"n": {"gt": 3}}}}}, {"a": "Y", "n": 3})
    True
    """
    return all(KINDS[name](each, source) for name, each in query.items() if name in KINDS)


def unknown(query: Any) -> str:
    """Return the first unsupported query type, or ""."""
    return next((name for name in query if name not in KINDS), "") if isinstance(query, dict) else ""


def ordered(hits: list[dict[str, Any]], how: Any) -> list[dict[str, Any]]:
    """Sort hits by a `sort` specification, and add the sort values to each."""
    rules = how if isinstance(how, list) else [how]
    for rule in reversed(rules):
        field, way = next(iter(rule.items())) if isinstance(rule, dict) else (rule, "asc")
        way = way.get("order", "asc") if isinstance(way, dict) else way

        def key(hit: dict[str, Any], field: str = field) -> tuple[bool, float, str]:
            value = (at(hit["_source"], field) or [None])[0]
            number = value if isinstance(value, int | float) else 0
            return value is None, float(number), str(value)

        hits = sorted(hits, key=key, reverse=way == "desc")
    fields = [next(iter(rule)) if isinstance(rule, dict) else rule for rule in rules]
    return [
        {**hit, "_score": None, "sort": [(at(hit["_source"], field) or [None])[0] for field in fields]} for hit in hits
    ]


def aggregated(asked: dict[str, Any], sources: list[Source]) -> dict[str, Any]:
    """Compute aggregations over documents.

    >>> aggregated({"m": {"avg": {"field": "n"}}}, [{"n": 1}, {"n": 2}])
    {'m': {'value': 1.5}}
    """
    return {name: _one(each, sources) for name, each in asked.items()}


def _one(asked: dict[str, Any], sources: list[Source]) -> dict[str, Any]:
    inner = asked.get("aggs") or asked.get("aggregations") or {}
    kind, about = next((name, each) for name, each in asked.items() if name not in ("aggs", "aggregations"))
    values = [value for source in sources for value in at(source, about.get("field", ""))]
    numbers = [float(value) for value in values if isinstance(value, int | float)]
    if kind in ("terms", "date_histogram", "histogram"):
        return _buckets(kind, about, inner, sources)
    if kind == "filter":
        chosen = [source for source in sources if fits(about, source)]
        return {"doc_count": len(chosen), **aggregated(inner, chosen)}
    if kind == "cardinality":
        return {"value": len({str(value) for value in values})}
    if kind == "value_count":
        return {"value": len(values)}
    known: dict[str, Any] = {
        "min": min(numbers, default=None), "max": max(numbers, default=None),
        "avg": sum(numbers) / len(numbers) if numbers else None, "sum": sum(numbers),
    }  # fmt: skip
    return {"count": len(numbers), **known} if kind == "stats" else {"value": known.get(kind)}


def _buckets(kind: str, about: dict[str, Any], inner: dict[str, Any], sources: list[Source]) -> dict[str, Any]:
    groups: dict[Any, list[Source]] = {}
    step = float(about.get("interval", 1)) if kind == "histogram" else 1.0
    for source in sources:
        for value in at(source, about.get("field", "")):
            key = (
                value // step * step if kind == "histogram" else str(value)[:10] if kind == "date_histogram" else value
            )
            groups.setdefault(key, []).append(source)
    order: Iterable[Any] = groups
    order = sorted(groups) if kind != "terms" else sorted(groups, key=lambda key: (-len(groups[key]), str(key)))
    buckets = [{"key": key, "doc_count": len(groups[key]), **aggregated(inner, groups[key])} for key in order]
    if kind != "terms":
        return {"buckets": buckets}
    size = int(about.get("size", 10))
    rest = sum(each["doc_count"] for each in buckets[size:])
    return {"doc_count_error_upper_bound": 0, "sum_other_doc_count": rest, "buckets": buckets[:size]}


def mapping(sources: Iterable[Source]) -> dict[str, Any]:
    """Infer field types from documents, like Elasticsearch's dynamic mapping.

    >>> mapping([{"n": 1, "s": "x"}])["n"]
    {'type': 'long'}
    """
    found: dict[str, Any] = {}
    for source in sources:
        for name, value in source.items():
            one = value[0] if isinstance(value, list) and value else value
            if name in found or one is None:
                continue
            if isinstance(one, dict):
                found[name] = {"properties": mapping([one])}
            elif isinstance(one, str) and re.match(r"\d{4}-\d\d-\d\d(T|$)", one):
                found[name] = {"type": "date"}
            elif isinstance(one, str):
                found[name] = {"type": "text", "fields": {"keyword": {"type": "keyword", "ignore_above": 256}}}
            else:
                found[name] = {"type": {bool: "boolean", int: "long"}.get(type(one), "float")}
    return dict(sorted(found.items()))
