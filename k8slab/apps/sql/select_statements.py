"""Check and rewrite the clauses of a statement: ORDER BY, GROUP BY, aliases, and the columns of an INSERT."""

from __future__ import annotations

import re
from collections.abc import Callable
from contextlib import suppress

from k8slab.apps.sql.columns import Item, Kind, matched, of_column
from k8slab.apps.sql.engine import Engine, Rejected, Result, unsimulated
from k8slab.apps.sql.expressions import CLAUSES, KEYWORDS, Expressions, Term
from k8slab.apps.sql.statements import masked, plain_quotes
from k8slab.apps.sql.type_checks import written

QUERY = re.compile(
    r"\s*(?:\(|(?:select|with|values|insert|replace|update|delete)\b|create\b[^(]*\bas\b)", re.IGNORECASE
)
CONSTANTS = re.compile(
    r"\s*insert\s[^(]*(?:\([^()]*\))?\s*values(?:[\s(),]|«\d+»|-?[\d.]{1,15}(?=\s*[,)])|null)*+", re.I
)
"""An INSERT without expressions. Dumps have very long ones, which are not parsed."""


class Query(Expressions):
    """A statement with its clauses."""

    def read(self) -> str:
        """Return the statement for `from_postgres` or `from_mysql`. Raises Rejected."""
        while self.words[self.at]:
            self._bracket()
        return self.edited

    def sequence(self) -> list[tuple[str, Term]]:
        """Read up to the closing bracket; return the expressions, each with the keyword of its clause."""
        found: list[tuple[str, Term]] = []
        outer, clause, first = self.clause, "", 0
        named: dict[str, Term] = {}
        while (word := self.words[self.at]) not in ("", ")", "]"):
            before = self.words[self.at - 1] if self.at else ""
            if word in CLAUSES and not (word == "on" and before == "distinct"):
                if word in ("union", "intersect", "except"):
                    self._check(found[first:], named)
                    first = len(found)
                self.clause = clause = word
            elif clause in ("set", "update") and before in ("set", "update", ",") and self.words[self.at + 1] == "=":
                self._column(self.at)
                self.at += 1
            elif (term := self.expression()).end > term.start:
                found.append((clause, term))
                if clause == "order":
                    self._order(term, named, [each for own, each in found if own == "select"])
                if (
                    clause == "select"
                    and "recursive" in self.words[:8]
                    and {"||", "("} & {*self.words[term.start : term.end]}
                ):
                    self.wrap(term, "sized_(", ")")  # The call is charged with the length of a growing string.
                if clause == "select" and (alias := self._alias()):
                    named[alias] = term
                    self.aliases[alias] = term.kind
                continue
            self.at += 1
        self._check(found[first:], named)
        self.clause = outer
        return found

    def _alias(self) -> str:
        if self.skip("as") or (self.words[self.at] not in KEYWORDS and re.match(r"[^\W\d]|«", self.words[self.at])):
            self.at += bool(self.words[self.at])
            return self.name(self.at - 1).lower()
        return ""

    def _meant(self, term: Term, named: dict[str, Term], items: list[Term]) -> Term:
        """Return the selected column that an alias or a position stands for, or else the term itself."""
        word = self.name(term.start).lower() if term.end == term.start + 1 else ""
        return items[int(word) - 1] if word.isdecimal() and 0 < int(word) <= len(items) else named.get(word, term)

    def _order(self, term: Term, named: dict[str, Term], items: list[Term]) -> None:
        """Sort by the order of the type, and in PostgreSQL with NULL as the greatest value."""
        kind = self._meant(term, named, items).kind
        if kind.name in ("enum", "interval") and self.words[term.start].isdecimal():
            raise unsimulated(f"ORDER BY the position of an {kind.name}")
        self.sortable(term._replace(kind=kind))
        self.skip("asc", "desc")
        if self.skip("nulls"):
            self.skip("first", "last")
        elif not self.mysql and self.words[self.at] in (",", ")", "", "rows", "range", "groups", *CLAUSES):
            self.out[self.at - 1] += " nulls first" if self.words[self.at - 1] == "desc" else " nulls last"
        while self.words[self.at] not in (",", ")", "", *CLAUSES):
            self.at += 1  # The frame of a window has no expressions.

    def _check(self, found: list[tuple[str, Term]], named: dict[str, Term]) -> None:
        """Reject a SELECT that uses an alias too early, a table in another case, or a column outside its groups."""
        terms = {clause: [term for own, term in found if own == clause] for clause in CLAUSES}
        sources = [self.name(term.end - 1) for term in terms["from"] + terms["join"]]
        for name in [*sources, *(self.name(term.start) for term in terms["into"] + terms["update"])]:
            if self.strict and not self.mysql and self.engine.catalog.get(name.lower(), ("", name))[1] != name:
                raise Rejected(f'relation "{name}" does not exist', name)
        own = {name.lower(): self.tables[name.lower()] for name in sources if name.lower() in self.tables}
        if not terms["select"] or not own or not self.strict:
            return
        columns = {column.name.lower() for table in self.tables.values() for column in table}
        simple = "with" not in self.words and self.words.count("select") == 1
        for term in (terms["where"] + terms["having"] * (not self.mysql)) * simple:
            for at in range(term.start, term.end):
                if self.name(at).lower() in named.keys() - columns and self.words[at + 1] not in ("(", "."):
                    unknown = f"Unknown column '{self.name(at)}' in 'where clause'"
                    said = unknown if self.mysql else f'column "{self.name(at)}" does not exist'
                    raise Rejected(said, self.name(at), 1054, "42S22")
        shown = terms["select"] + [
            each for each in terms["having"] + terms["order"] if self._meant(each, named, []) is each
        ]
        if not self.grouping or not (
            terms["group"] or any(t.start <= at < t.end for t in shown for at in self.aggregates)
        ):
            return
        groups = terms["group"] + [self._meant(term, named, terms["select"]) for term in terms["group"]]
        # MySQL also accepts columns that a condition makes equal to a constant or to a grouped column.
        equal = [at for term in (terms["where"] + terms["on"]) * self.mysql for at in range(term.start, term.end)]
        grouped = {self.name(at).lower() for term in groups for at in range(term.start, term.end)}
        grouped |= {
            self.name(at).lower() for at in equal if self.words[at + 1] == "=" or "=" in self.words[at - 3 : at]
        }
        for name in (self.name(at).lower() for term in shown for at in self.uses if term.start <= at < term.end):
            owners = [table for table in own if any(column.name.lower() == name for column in own[table])]
            keys = [{column.name.lower() for column in own[table] if column.key} for table in owners]
            keys += [
                {each} for table in owners * self.mysql for each in self.engine.unique(self.engine.names[0], table)
            ]
            if owners and name not in grouped and name not in named and not any(key and key <= grouped for key in keys):
                if self.mysql:
                    raise unsimulated(f"the ungrouped column '{name}', which sql_mode=only_full_group_by rejects,")
                table = next((each for each in sources if self.ranges.get(each) == owners[0]), owners[0])
                table = owners[0] if table in ("left", "right", "inner", "cross", "full") else table
                said = f'column "{table}.{name}" must appear in the GROUP BY clause or be used in an aggregate function'
                raise Rejected(said, name)

    def _joined(self, at: int, end: int, inner: list[tuple[str, Term]]) -> None:
        """Turn an aggregate that joins values into `joined_(how, value, separator, keys...)`."""
        values, keys, marks = ([term for own, term in inner if own == each] for each in ("", "order", "separator"))
        if not values or values[1 + (not self.mysql) :]:
            raise unsimulated(f"{self.words[at]}() in this form")
        self._as_text(values[0])
        text = {term: "".join(self.gaps[i] + self.out[i] for i in range(term.start, term.end)) for _, term in inner}
        how = [f"{self.words[at]} {self.words[at + 2] if self.words[at + 2] == 'distinct' else 'all'}"]
        given = [text[values[0]], next((text[term] for term in values[1:] + marks), "','")]
        for key in keys:
            after = self.words[key.end : key.end + 3]
            down = after[0] == "desc"
            nulls = after[after.index("nulls") + 1] == "first" if "nulls" in after[:2] else down != self.mysql
            how.append(f"{int(down)}{int(nulls)}")
            given.append(re.sub(r" nulls (first|last)$", "", text[key]))
        self.out[at:end] = [f"joined_('{' '.join(how)}', {', '.join(given)})"] + [""] * (end - at - 1)


def execute(engine: Engine, text: str, translate: Callable[[str], str], strict: bool, mode: str) -> Result:
    """Check a statement and run it; `mode` is MySQL's `sql_mode`. Raises SqlError.

    `engine.last` is the statement as SQLite got it, and `engine.aliases` has the types of its named columns.
    """
    engine.aliases = {}
    if QUERY.match(text) and not CONSTANTS.fullmatch(masked(text)[0]):
        query = Query(engine, text, strict, not engine.mysql or "ONLY_FULL_GROUP_BY" in mode, engine.aliases)
        views = [each for name, each in engine.view_texts().items() if name.lower() in query.tables]
        # A column of a view or a subquery is used before it is defined, so a first pass collects the types.
        for each in [*views, *[text] * (query.words.count("select") > 1)]:
            with suppress(Rejected):
                Query(engine, each, False, False, engine.aliases).read()
        text = query.read()
    return written(engine, translate(text), not engine.mysql or "STRICT" in mode)


def typed(engine: Engine, text: str, names: list[str]) -> tuple[list[Item], list[Kind]]:
    """Return the columns that the last statement selected, and the type of each."""
    columns, kinds = matched(text, names), []
    declared = {column.name.lower(): of_column(column.type) for column in engine.every_column()}
    context = Query(engine, plain_quotes(text, engine.mysql), False, False, {})
    for item in columns:
        query = Query(engine, plain_quotes(item.text, engine.mysql), False, False, dict(engine.aliases))
        query.tables, query.ranges, kind = context.tables, context.ranges, Kind("")
        with suppress(Rejected):
            kind = query.expression().kind
        kinds.append(kind if kind.name else declared.get(item.text.rpartition(".")[2].strip('`"').lower(), kind))
    return columns, kinds
