"""Type checking of SQL expressions, and rewriting of those that SQLite would compute differently.

SQLite has no dates, exact decimals or enums, and accepts much that PostgreSQL and MySQL reject. The parser knows
expressions and the keywords between them, not whole statements. It leaves all other tokens as they are.
"""

from __future__ import annotations

import re
from collections.abc import Callable
from contextlib import suppress
from typing import NamedTuple

from k8slab.programs.plugins.apps.sql import collation
from k8slab.programs.plugins.apps.sql.columns import NUMBERS, TIMES, Item, Kind, called, combined, of_column
from k8slab.programs.plugins.apps.sql.engine import Engine, Rejected, Result, unsimulated
from k8slab.programs.plugins.apps.sql.statements import masked, quoted, unmasked
from k8slab.programs.plugins.apps.sql.type_checks import fitted, written

TOKEN = re.compile(
    r"(?si)((?:\s|--[^\n]*|/\*.*?\*/)*+)(«\d+»|(?:\d+\.?\d*|\.\d+)(?:e[-+]?\d+)?(?!\w)|[@$]*\w[\w$]*"
    r"|::|<=>|[-#]>>?|!~\*?|[<>!:]=|<>|@>|<@|=>|\|\||&&|~\*|<<|>>|\S)"
)
QUERY = re.compile(
    r"(?si)\s*(\(|(select|with|values|insert|replace|update|delete)\b|create\b[^(]*\b(as\b|view\b|index\b(?=.*::)))"
)
CONSTANTS = re.compile(r"(?i)\s*insert\s[^(]*(\([^()]*\))?\s*values([\s(),]|«\d+»|-?[\d.]{1,15}(?=\s*[,)])|null)*+")
"""Matches an INSERT with only constants. Dumps have very long ones, which are not parsed."""
CLAUSES = "select from join on using where group having order limit offset union intersect except values set".split()
CLAUSES += "update into returning with window separator fetch for".split()
KEYWORDS = {*CLAUSES, *"as by distinct all asc desc when then else end nulls create insert delete".split()}
COMPARISONS = "= <> != < > <= >= <=>"
PRECEDENCE = f"or,and,not,is,{COMPARISONS},between in like ilike rlike regexp,"
PRECEDENCE += "|| -> ->> #> #>> ~ ~* !~ !~* @> <@ && & | << >>,+ -,* / % div mod,^,at collate,::"
LEVELS = {sign: level for level, signs in enumerate(PRECEDENCE.split(","), 1) for sign in signs.split()}
FUNCTIONS = {"#>": "path_", "#>>": "path_", "@>": "holds_", "^": "power"}
AGGREGATES = re.compile(r"count|sum|avg|min|max|every|bool_(and|or)|\w+_agg|group_concat|any_value|json_\w+agg")
FOREIGN = "iif|total|typeof|printf|strftime|julianday|datetime|unixepoch|randomblob|zeroblob|unicode|changes|"
DIFFERENT = (FOREIGN + "ifnull|if|instr|group_concat|hex|rand|unix_timestamp|format", FOREIGN + "random|quote")
"""Functions of SQLite that PostgreSQL (first) or MySQL (second) lacks or defines differently."""


class Term(NamedTuple):
    """An expression: its first token, the token after its last, and its type."""

    start: int
    end: int
    kind: Kind = Kind("")
    operation: bool = False


class Query:
    """The parser for one statement, whose strings must be in single quotes.

    Args:
        strict: reject what the real server rejects. It is optional because routines and drivers insert untyped values.
        grouping: every column of a grouped query must be grouped or aggregated.
    """

    def __init__(self, engine: Engine, text: str, strict: bool = False, grouping: bool = False) -> None:
        plain, self.held = masked(text)
        self.tokens = TOKEN.findall(plain.rstrip())
        engine.budget.spend(3 * len(self.tokens))
        self.out = [gap + token for gap, token in self.tokens]
        self.words, self.at, self.clause = [token.lower() for _, token in self.tokens] + [""] * 4, 0, ""
        self.engine, self.mysql, self.strict, self.grouping = engine, engine.mysql, strict, grouping
        self.typed = strict and not self.mysql
        # Token positions of the columns outside aggregates, and of the aggregates.
        self.columns, self.aggregates = list[int](), list[int]()
        self.items: list[Item] = []
        names = [self.name(at) for at in range(len(self.out))]
        self.tables = engine.described(names)
        self.aliased = {self.name(at + 1 + (self.words[at + 1] == "as")): name for at, name in enumerate(names)}

    def read(self) -> str:
        """Return the rewritten statement, as input for `from_postgres` or `from_mysql`. Raises Rejected."""
        while self.words[self.at]:
            self._bracket()
        return unmasked("".join(self.out), self.held)

    def spelt(self, at: int) -> str:
        """Return the word or unquoted identifier at a position, or "" for a string literal."""
        text = unmasked(self.words[at], self.held)
        return "" if text[:1] == "'" else text.strip('`"')

    def name(self, at: int) -> str:
        """Return the identifier at a position in lower case."""
        return self.spelt(at).lower()

    def _literal(self, term: Term) -> str | None:
        text = unmasked(self.words[term.start], self.held) if term.end == term.start + 1 else ""
        return text[1:-1].replace("''", "'") if text[:1] == "'" else None

    def _wrap(self, term: Term, before: str, after: str) -> None:
        if term.end > term.start:
            self.out[term.start] = f" {before}{self.out[term.start].lstrip()}"
            self.out[term.end - 1] += after

    def _replace(self, start: int, text: str) -> None:
        self.out[start : self.at] = [text, *[""] * (self.at - start - 1)]

    def _skip(self, *words: str) -> bool:
        self.at += (found := self.words[self.at] in words)
        return found

    def _bracket(self) -> list[tuple[str, Term]]:
        """Read up to the closing bracket; return the expressions, each with the keyword of its clause."""
        found, named, items = list[tuple[str, Term]](), dict[str, Term](), list[Item]()
        outer, clause, first = self.clause, "", 0
        while (word := self.words[self.at]) not in ("", ")", "]"):
            before, selects = self.words[self.at - 1], clause in ("select", "returning")
            if word in CLAUSES and (before, word) != ("distinct", "on"):
                if word in ("union", "intersect", "except"):
                    self._check(found[first:], named)
                    first = len(found)
                self.clause = clause = word
                items = [] if word == "returning" else items
            elif clause in ("set", "update") and before in ("set", "update", ",") and self.words[self.at + 1] == "=":
                self._column(self.at)
                self.at += 1
            elif (term := Term(self.at, self.at + 1) if word == "*" else self._expression()).end > term.start:
                found.append((clause, term))
                self.at = term.end
                if clause == "order":
                    self._order(term, self._meant(term, named, found).kind)
                elif selects and before in ("select", "returning", "distinct", "all", ","):
                    item = self._item(term, named)
                    items += [item] * (not first)
                continue
            self.at += 1
        self._check(found[first:], named)
        self.clause, self.items = outer, items or self.items
        self._skip(")", "]")
        return found

    def _item(self, term: Term, named: dict[str, Term]) -> Item:
        """Read the alias of a selected expression."""
        text, alias = unmasked("".join(map("".join, self.tokens[term.start : term.end])), self.held).strip(), None
        if "recursive" in self.words[:8] and ("||" in text or "(" in text):
            self._wrap(term, "sized_(", ")")  # The call is charged with the length of a growing string.
        if (self._skip("as") or self.words[self.at] not in KEYWORDS) and re.match(r"[^\W\d]|«", self.words[self.at]):
            alias, self.at = unmasked(self.tokens[self.at][1], self.held).strip("\"'`"), self.at + 1
            named[alias.lower()], self.engine.aliases[alias.lower()] = term, term.kind
        return Item(text, alias, term.kind, term.operation)

    def _meant(self, term: Term, named: dict[str, Term], found: list[tuple[str, Term]]) -> Term:
        """Return the selected column that an alias or a position refers to, or else the term itself."""
        items = {str(at): each for at, each in enumerate((each for own, each in found if own == "select"), 1)}
        return (named | items).get(self.name(term.start), term) if term.end == term.start + 1 else term

    def _order(self, term: Term, kind: Kind) -> None:
        """Sort by the order of the type, and in PostgreSQL with NULL as the greatest value."""
        if kind.name in ("enum", "interval") and self.words[term.start].isdecimal():
            raise unsimulated(f"ORDER BY the position of an {kind.name}")
        self._sortable(term, kind)
        self._collate(term, kind)
        self._skip("asc", "desc")
        if not self.mysql and self.words[self.at] in (",", ")", "", "rows", "range", "groups", *CLAUSES):
            self.out[self.at - 1] += " nulls first" if self.words[self.at - 1] == "desc" else " nulls last"
        while self.words[self.at] not in (",", ")", "", *CLAUSES):
            self.at += 1

    def _sortable(self, term: Term, kind: Kind) -> None:
        if kind.name == "enum":
            self._wrap(term, f"instr({quoted('|' + '|'.join(kind.labels) + '|')}, '|' || ", " || '|')")
        elif kind.name == "interval":
            self._wrap(term, "date_part('epoch', ", ")")

    def _collate(self, term: Term, kind: Kind) -> None:
        """Order text by the database's locale. The names in catalogs have the collation C."""
        if not self.engine.has_locale or kind.name not in ("text", "") or "collate" in self.words:
            return
        if not any(word.startswith(("pg_", "information_schema")) for word in self.words):
            self._wrap(term, "((", f") collate {collation.NAME})")

    def _check(self, found: list[tuple[str, Term]], named: dict[str, Term]) -> None:
        """Reject a table name in the wrong case, an alias that is used too early, and an ungrouped column."""

        def places(*clauses: str) -> list[int]:
            return [at for own, term in found if own in clauses for at in range(term.start, term.end)]

        sources = [self.spelt(term.end - 1) for own, term in found if own in ("from", "join")]
        for name in sources * self.typed:
            if self.engine.catalog.get(name.lower(), ("", name))[1] != name:
                raise Rejected(f'relation "{name}" does not exist', name)
        tables = {name: self.tables[name] for name in map(str.lower, sources) if name in self.tables}
        if not self.strict or not tables:
            return
        early = named.keys() - {each.name.lower() for table in self.tables.values() for each in table}
        for at in places("where", "" if self.mysql else "having") * (self.words.count("select") == 1):
            if self.name(at) in early and self.words[at + 1] not in ("(", "."):
                raise self._unknown(self.name(at))
        shown = {*places("select", "having", "order")}
        if not self.grouping or not (places("group") or shown & {*self.aggregates}):
            return
        groups = [self._meant(term, named, found) for own, term in found if own == "group"]
        # MySQL also accepts a column that a condition makes equal to a constant or to a grouped column.
        equal = [at for at in places("where", "on") * self.mysql if "=" in self.words[at - 3 : at + 2]]
        grouped = {*map(self.name, places("group") + equal + [at for term in groups for at in range(*term[:2])])}
        for name in (self.name(at) for at in self.columns if at in shown and self.name(at) not in {*grouped, *named}):
            owners = [table for table in tables if any(each.name.lower() == name for each in tables[table])]
            keys = [{each.name.lower() for each in tables[table] if each.key} for table in owners]
            keys += [{key} for table in owners * self.mysql for key in self.engine.unique(*self.engine.catalog[table])]
            if owners and not any(key and key <= grouped for key in keys):
                said = f'"{owners[0]}.{name}" must appear in the GROUP BY clause or be used in an aggregate function'
                raise Rejected(f"{'k8slab: ' * self.mysql}column {said}", name, 1055)

    def _unknown(self, name: str) -> Rejected:
        said = f"Unknown column '{name}' in 'where clause'" if self.mysql else f'column "{name}" does not exist'
        return Rejected(said, name, 1054, "42S22")

    def _expression(self, level: int = 0) -> Term:
        """Read an expression whose operators bind more tightly than `level`."""
        left = self._primary()
        while left.end > left.start:
            at = self.at + (self.words[self.at] == "not" and LEVELS.get(self.words[self.at + 1]) == LEVELS["in"])
            sign = {"||": "or", "&&": "and"}.get(self.words[at], self.words[at]) if self.mysql else self.words[at]
            if sign == "[":
                raise unsimulated("a subscript")
            if sign == "not" or LEVELS.get(sign, 0) <= level or (sign == "at" and self.words[at + 1] != "time"):
                break
            self.at = at + 1
            kind = self._cast(left, at) if sign == "::" else self._operator(left, sign, at)
            left = Term(left.start, self.at, kind, sign != "::")
        return left

    def _operator(self, left: Term, sign: str, at: int) -> Kind:
        """Read the rest of an operation, and return its type."""
        if sign == "at":
            self.at += self.words[at + 2] == "zone" and 2
            if str(self._literal(self._primary())).lower() not in ("utc", "etc/utc", "gmt"):
                raise unsimulated("a time zone other than UTC")
            self._replace(at, "")
            return Kind("timestamp" if left.kind.name == "timestamptz" else "timestamptz")
        if sign == "in" and self.words[self.at + 1] not in ("select", "with") and self._skip("("):
            return self._compare(left, "=", *(term for _, term in self._bracket()))
        while sign == "is" and self._skip("not", "distinct", *["from"] * (self.words[self.at - 1] == "distinct")):
            pass
        right = self._expression(LEVELS[sign])
        whole, function, value = Term(left.start, right.end), FUNCTIONS.get(sign), self._literal(right) or ""
        if sign in COMPARISONS.split() or (sign == "between" and self._skip("and")):
            return self._compare(left, sign, right, *([self._expression(LEVELS[sign])] if sign == "between" else []))
        if LEVELS[sign] in (LEVELS["+"], LEVELS["*"]):
            return self._arithmetic(left, sign, at, right)
        if sign == "like" and self.typed and left.kind.name in (*NUMBERS, *TIMES):
            raise Rejected(f"operator does not exist: {left.kind.title} ~~ unknown")
        if sign == "||" and "array" in (left.kind.name, right.kind.name):
            raise unsimulated("`||` on arrays")
        if sign == "||" and {left.kind.name, right.kind.name} - {""} == {"jsonb"}:
            function = "merged_"
        if function and not self.mysql:
            self.out[at] = ","
            self._wrap(whole, f"{function}(", ")")
        elif sign == "||":
            self._as_text(left, right)
        elif sign == "or":
            self.out[at] = " or "
        elif sign == "like" and "\\" in value and self.words[self.at] != "escape":
            self._wrap(right, "", " escape char(92)")
        elif sign == "->>" and not self.mysql:
            self._wrap(whole, "(", " || '')")
        if LEVELS[sign] <= LEVELS["in"] or sign in ("~", "~*", "!~", "!~*", "@>", "<@"):
            return Kind("boolean")
        name = "jsonb" if function == "merged_" or sign in ("->", "#>") else "text" * (sign in ("||", "->>", "#>>"))
        return left.kind if sign == "collate" else Kind(name)

    def _arithmetic(self, left: Term, sign: str, at: int, right: Term) -> Kind:
        one, two, kind = left.kind.name, right.kind.name, combined(left.kind, sign, right.kind, self.mysql)
        if (self.mysql and two == "interval") or right.end == right.start:
            return Kind("")  # `dialect` rewrites MySQL's intervals.
        moves = one in (*TIMES, "") and two in (*TIMES, "interval", "", "integer" * (one == "date"))
        if {one, two} & {*TIMES, "interval", "time"} and (self.mysql or sign not in "+-" or not moves):
            raise unsimulated(f"`{left.kind.title} {sign} {right.kind.title}`")
        if self.typed and {one, two} & {"text", "boolean", "enum"}:
            raise Rejected(f"operator does not exist: {left.kind.title} {sign} {right.kind.title}")
        self.out[at], self.out[at + 1] = f",'{sign}',", self.out[at + 1].lstrip()
        self._wrap(Term(left.start, right.end), "compute_(", f",'{kind.name}',{kind.bits})")
        return kind

    def _compare(self, left: Term, sign: str, *others: Term) -> Kind:
        kind = next((term.kind for term in (left, *others) if term.kind.name), Kind(""))
        for term in (left, *others) * all(self.words[each.start] not in ("any", "all", "some") for each in others):
            value, names = self._literal(term), (kind.name, term.kind.name)
            groups = {"number" if name in NUMBERS else "date" if name in TIMES else name for name in names}
            if self.typed and len(groups & {"number", "date", "text", "boolean"}) > 1:
                raise Rejected(f"operator does not exist: {kind.title} {sign} {term.kind.title}")
            if value is not None and not self.mysql and kind.name in (*NUMBERS, *TIMES, "boolean", "enum"):
                new = fitted(value, kind, False)
                self.out[term.start] = f" {quoted(new) if isinstance(new, str) else new}"
            elif self.mysql and "number" in groups and (value is not None or "text" in groups):
                self._wrap(left if kind.name == "text" else term, "(", " + 0)")
            elif self.mysql and value is not None and kind.name not in TIMES and "binary" not in self.words:
                self._wrap(term, "", " collate nocase")
            if kind.name in TIMES:
                self._wrap(term, "cast_(", ", 'timestamp')")
            elif not self.mysql:
                self._sortable(term, kind)
        if sign in ("<", "<=", ">", ">=", "between") and kind.name in ("text", ""):
            self._collate(left, kind)
        return Kind("boolean")

    def _as_text(self, *terms: Term) -> None:
        """Preserve a decimal's scale, and a boolean's word, when the value is converted to text."""
        for term in terms:
            if term.kind.name == "ratio":
                raise unsimulated("a quotient as text without round()")
            if term.kind.name == "numeric" and term.kind.digits >= 0:
                self._wrap(term, "digits_(", f", {term.kind.digits})")
            elif term.kind.name == "boolean" and not self.mysql:
                self._wrap(term, "(case (", ") when 1 then 'true' when 0 then 'false' end)")

    def _cast(self, value: Term, at: int) -> Kind:
        """Read the type after the `::` or AS at position `at`."""
        self.at += bool(self.words[self.at])
        self.at += 3 * (self.words[self.at + 1 : self.at + 3] == ["time", "zone"] and self.words[self.at] != "at")
        self._skip("varying", "precision", "integer")
        for opening in "([":
            if self._skip(opening):
                self._bracket()
        name = " ".join(self.words[at + 1 : self.at]).replace(" ( ", "(").replace(" )", ")")
        kind, text = self.engine.kind(name), self._literal(value)
        self._as_text(*[value] * (kind.name == "text"))
        if text is not None and kind.name in ("enum", "boolean", "uuid", "integer") and not self.mysql:
            fitted(text, kind, False)
        self._replace(at, f", {quoted(name)})")
        self._wrap(value, "cast_(", "")
        return kind

    def _primary(self) -> Term:
        start, word, after, kind = self.at, self.words[self.at], self.words[self.at + 1], Kind("")
        self.at += 1
        if word in ("-", "+", "not"):
            kind = self._expression(LEVELS["not" if word == "not" else "^"]).kind
            kind = Kind("boolean") if word == "not" else kind
        elif word == "(" or (word == "array" and self._skip("[")):
            kind = self._nested(start) if word == "(" else Kind("array" if self._bracket() else "")
        elif word == "case":
            kinds = [self._expression().kind][:0]  # The subject of a simple CASE does not affect the result's type.
            while self._skip("when", "then", "else"):
                kinds += (self.words[self.at - 1] != "when") * [self._expression().kind]
            kind = called("coalesce" * self._skip("end"), kinds)
        elif number := re.fullmatch(r"(?=\.?\d)\d*(\.\d*)?(e.+)?", word):
            if self.strict and len(word.replace(".", "").strip("0")) > (15 if number[1] else 19):
                raise unsimulated(f"a number with as many digits as {word[:40]}")
            kind = (
                Kind("numeric", len(number[1]) - 1) if number[1] else Kind("integer", 0, 32 << (float(word) >= 2**31))
            )
            kind = Kind("float") if number[2] else kind
        elif word == "interval" and self.mysql and self._expression(LEVELS["||"]).end > start + 1:
            kind, self.at = Kind(word), self.at + bool(self.words[self.at])
        elif word in (*TIMES, "time", "interval") and after[:1] == "«":
            kind, self.at = Kind(word), self.at + 1
            self._replace(start, f" cast_({after}, '{word}')")
        elif word in ("true", "false"):
            kind = Kind("boolean")
        elif not re.match(r"[\w«@$]", word) or (word in KEYWORDS and (after != "(" or word not in ("values", "all"))):
            self.at = start
        elif self.name(start):
            while self.words[self.at] == "." and self.words[self.at + 1]:
                self.at += 2
            kind = self._call(start, self.at - 2) if self._skip("(") else self._column(self.at - 1)
        return Term(start, self.at, kind, word == "not")

    def _nested(self, start: int) -> Kind:
        """Read the content of parentheses: an expression, a list or a subquery."""
        columns, aggregates = len(self.columns), len(self.aggregates)
        values = [term for own, term in self._bracket() if own in ("", "select")]
        if self.words[start + 1] in ("select", "with"):
            scalar = self.words[start - 1] in ("select", ",", *COMPARISONS.split()) and len(values) == 1
            if scalar and self.clause in ("select", "where", "set") and len(self.aggregates) == aggregates:
                self._wrap(Term(start, self.at), "(with one_(v) as ", " select single_(v, count(*)) from one_)")
            del self.columns[columns:], self.aggregates[aggregates:]
        return values[0].kind if len(values) == 1 else Kind("")

    def _column(self, at: int) -> Kind:
        """Return the type of a column, or no type if the name could refer to columns of different types."""
        name, owner, aliases = self.name(at), self.name(at - 2) * (self.words[at - 1] == "."), self.engine.aliases
        owner = owner if owner in self.tables else self.aliased.get(owner, "") if owner else ""
        tables = [self.tables[owner]] if owner in self.tables else self.tables.values()
        found = [column for table in tables for column in table if column.name.lower() == name]
        if found and self.clause not in ("from", "join") and name not in self.tables:
            self.columns.append(at)
            if self.typed and name.isascii() and self.spelt(at) not in (*aliases, *(each.name for each in found)):
                raise self._unknown(self.spelt(at))
        kinds = {self.engine.kind(column.type) for column in found if column.type}
        kinds |= {aliases[name]} if name in aliases and not (owner in self.tables and kinds) else set()
        return kinds.pop() if len(kinds) == 1 else called(name * name.startswith("current_"), [])

    def _call(self, start: int, at: int) -> Kind:
        """Read the arguments of the function at `at`, and what follows them."""
        name, columns = self.words[at], len(self.columns)
        if name == "cast":
            self.out[at], value = " ", self._expression()
            kind = self._cast(value, self.at - 1) if self._skip("as") else Kind("")
            self._bracket()
            return kind
        inner = self._bracket()
        terms = [term for own, term in inner if own in ("", "from")]
        first = terms[0].kind if terms else Kind("")
        if (
            (re.fullmatch(DIFFERENT[self.mysql], name) and self.clause in ("select", "where", "set", "values"))
            or (name in ("sum", "avg") and first.name in ("text", "interval", *TIMES) and not self.mysql)
            or (name in ("min", "max") and (terms[1:] or first.name in ("interval", "enum")))
            or (name == "round" and first.name == "float" and terms[1:] and self.typed)
            or (name.startswith("substr") and not self.mysql and "-" in (self.words[each.start] for each in terms))
        ) and name not in self.engine.routines:
            raise unsimulated(f"{name}({', '.join(term.kind.title for term in terms)})")
        if name in ("string_agg", "array_agg", "group_concat") and self.words[self.at] != "over":
            self._joined(at, inner)
        elif AGGREGATES.fullmatch(name) and any(own == "order" for own, _ in inner):
            # Only some versions of SQLite accept this, and an answer must not depend on the version.
            raise unsimulated(f"ORDER BY in {name}()")
        if name in ("min", "max") and terms:
            self._collate(terms[0], first)
        self._as_text(*terms * (name in ("concat", "concat_ws")))
        if self.words[self.at + 1] == "(" and self._skip("filter"):
            self._primary()
        if self._skip("over"):
            self._primary()
        elif AGGREGATES.fullmatch(name):
            self.aggregates.append(start)
            del self.columns[columns:]
        if name == "sum" and first.name == "numeric":
            self._wrap(Term(start, self.at), "round(", f", {first.digits if first.digits >= 0 else 9})")
        elif name == "round" and first.name == "float":
            self.out[at] = " even_"
        elif name in ("upper", "lower") and self.words[0] != "create":
            self.out[at] += "_"  # SQLite's own functions know only ASCII, and stored indexes depend on them.
        elif name == "compute_" and terms[2:]:  # A view keeps its statement in rewritten form.
            return combined(first, self._literal(terms[1]) or "", terms[2].kind, self.mysql)
        elif name == "cast_" and terms[1:]:
            return of_column(self._literal(terms[1]) or "")
        if (scale := self.engine.routines.get(name)) is not None and not self.mysql:
            return Kind("numeric", scale)
        return called(name, [term.kind for term in terms], self.words[terms[1].start] if terms[1:] else "")

    def _joined(self, at: int, inner: list[tuple[str, Term]]) -> None:
        """Turn an aggregate that joins values into `joined_(how, value, separator, keys...)`."""
        values, keys, marks = ([term for own, term in inner if own == each] for each in ("", "order", "separator"))
        if len(values) not in (1, 2 - self.mysql):
            raise unsimulated(f"{self.words[at]}() in this form")
        self._as_text(values[0])
        texts = [re.sub(r" nulls \w+$", "", "".join(self.out[each[0] : each[1]])) for each in values + marks + keys]
        texts[1:1] = ["','"] * (len(values + marks) == 1)
        how = [self.words[at], str(self.words[at + 2] == "distinct")]
        for after in (self.words[key.end : key.end + 3] for key in keys):
            nulls_first = "first" in after if "nulls" in after else (after[0] == "desc") != self.mysql
            how.append(f"{after[0] == 'desc':d}{nulls_first:d}")
        self._replace(at, f" joined_('{' '.join(how)}', {', '.join(texts)})")


def execute(engine: Engine, text: str, translate: Callable[[str], str], strict: bool, mode: str) -> Result:
    """Check a statement and run it; `mode` is MySQL's `sql_mode`. Raises SqlError."""
    engine.aliases = {}
    if QUERY.match(text) and not CONSTANTS.fullmatch(masked(text)[0]):
        query = Query(engine, text, strict, not engine.mysql or "ONLY_FULL_GROUP_BY" in mode)
        views = [each for name, each in engine.view_texts().items() if name.lower() in query.tables]
        # A column of a view or a subquery is used before it is defined, so a first pass collects the types.
        for each in views + [text] * (query.words.count("select") > 1):
            with suppress(Rejected):
                Query(engine, each).read()
        text = query.read()
    return written(engine, translate(text), not engine.mysql or "STRICT" in mode)


def selected(engine: Engine, text: str, names: list[str]) -> list[Item]:
    """Return an item for each column of a statement's result. `*` covers the columns that no other item does."""
    query = Query(engine, text)
    with suppress(Rejected):
        query.read()
    kinds = {each.name.lower(): of_column(each.type) for table in query.tables.values() for each in table if each.type}
    items, plain = (
        query.items,
        [Item(name, name, (engine.aliases | kinds).get(name.lower(), Kind(""))) for name in names],
    )
    if len(stars := [at for at, each in enumerate(items) if each.text.endswith("*")]) == 1:
        items[stars[0] : stars[0] + 1] = plain[stars[0] : len(names) - len(items) + stars[0] + 1]
    return items if len(items) == len(names) and not stars[1:] else plain
