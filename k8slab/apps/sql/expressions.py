"""Type-check the expressions of a statement, and rewrite those that SQLite would compute differently.

SQLite has no dates, exact decimals or enums, and accepts much that PostgreSQL and MySQL reject. The parser here knows
expressions and the keywords between them, not whole statements. It leaves all other tokens as they are.
"""

from __future__ import annotations

import re
from typing import NamedTuple

from k8slab.apps.sql.columns import NUMBERS, TIMES, Kind, called, combined, of_column
from k8slab.apps.sql.engine import Engine, Rejected, unsimulated
from k8slab.apps.sql.statements import masked, quoted, unmasked
from k8slab.apps.sql.type_checks import fitted

TOKEN = re.compile(
    r"((?:\s|--[^\n]*|/\*.*?\*/)*+)(«\d+»|(?:\d+\.?\d*|\.\d+)(?:e[-+]?\d+)?(?!\w)|[@$]*\w[\w$]*"
    r"|::|<=>|[-#]>>?|!~\*?|[<>!:]=|<>|@>|<@|=>|\|\||&&|~\*|<<|>>|\S)",
    re.DOTALL | re.IGNORECASE,
)
CLAUSES = frozenset(
    "select from join on using where group having order limit offset union intersect except values set update into "
    "returning with window separator fetch for".split()
)
KEYWORDS = CLAUSES | frozenset("as by distinct all asc desc when then else end nulls create insert delete".split())
COMPARISONS = frozenset("= <> != < > <= >= <=>".split())
LEVELS = {
    sign: level
    for level, signs in enumerate(
        ("or", "and", "not", "is", " ".join(sorted(COMPARISONS)), "between in like ilike rlike regexp",
         "|| -> ->> #> #>> ~ ~* !~ !~* @> <@ && & | << >>", "+ -", "* / % div mod", "^", "at collate", "::"), 1
    )
    for sign in signs.split()
}  # fmt: skip
AGGREGATES = re.compile(r"count|sum|avg|min|max|every|bool_(and|or)|\w+_agg|group_concat|any_value|json_\w+agg")
ONLY_SQLITE = re.compile(
    r"iif|total|typeof|printf|strftime|julianday|datetime|unixepoch|randomblob|zeroblob|unicode|changes|sqlite_\w+"
)
DIFFERENT = {
    False: frozenset("ifnull if instr group_concat hex rand unix_timestamp format json_extract".split()),
    True: frozenset("random quote char json_type".split()),
}
"""Functions that SQLite has, but that PostgreSQL (False) or MySQL (True) lacks or defines differently."""


class Term(NamedTuple):
    """An expression: its first token, the token after its last, and its type."""

    start: int
    end: int
    kind: Kind = Kind("")


class Expressions:
    """One statement whose strings are between single quotes; `edited` is the result.

    Args:
        strict: reject what the server rejects. Routines and drivers put values into statements without their types.
        grouping: every column of a grouped query must be grouped or aggregated.
        aliases: the types of the columns of subqueries and views, as far as they are known.
    """

    def __init__(self, engine: Engine, text: str, strict: bool, grouping: bool, aliases: dict[str, Kind]) -> None:
        plain, self.held = masked(text)
        found = TOKEN.findall(plain.rstrip())
        self.gaps, self.out = [gap for gap, _ in found], [token for _, token in found]
        self.words, self.at = [token.lower() for token in self.out] + ["", "", ""], 0
        self.engine, self.mysql, self.strict, self.grouping = engine, engine.mysql, strict, grouping
        self.aliases, self.clause = aliases, ""
        self.uses: list[int] = []
        """Tokens that name a column outside any aggregate."""
        self.aggregates: list[int] = []
        names = [self.name(at) for at in range(len(found))]
        self.tables = engine.described([name.lower() for name in names])
        self.ranges = {
            self.name(at + 1 + (self.words[at + 1] == "as")).lower(): name.lower()
            for at, name in enumerate(names)
            if name.lower() in self.tables
        }
        """Tables by the word that follows them, which may be their alias."""

    @property
    def edited(self) -> str:
        """The statement with all changes."""
        return unmasked("".join(gap + token for gap, token in zip(self.gaps, self.out, strict=True)), self.held)

    def name(self, at: int) -> str:
        """Return a token as a name without quotes; a string is no name."""
        text = unmasked(self.words[at], self.held) if self.words[at][:1] == "«" else self.words[at]
        return "" if text[:1] == "'" else text.strip('`"')

    def literal(self, term: Term) -> str | None:
        """Return the value of a term that is a single string."""
        text = unmasked(self.words[term.start], self.held) if term.end == term.start + 1 else ""
        return text[1:-1].replace("''", "'") if text[:1] == "'" else None

    def wrap(self, term: Term, before: str, after: str) -> None:
        """Put text around a term."""
        if term.end > term.start:
            self.out[term.start] = f" {before}{self.out[term.start]}"
            self.out[term.end - 1] += after

    def skip(self, *words: str) -> bool:
        """Take the next token if it is one of these."""
        found = self.words[self.at] in words
        self.at += found
        return found

    def sequence(self) -> list[tuple[str, Term]]:
        """Read up to the closing bracket; return the expressions, each with the keyword of its clause."""
        raise NotImplementedError

    def expression(self, level: int = 0) -> Term:
        """Read an expression whose operators bind more tightly than `level`."""
        left = self._primary()
        while left.end > left.start:
            negated = self.words[self.at] == "not" and LEVELS.get(self.words[self.at + 1]) == LEVELS["in"]
            at = self.at + negated
            sign = {"||": "or", "&&": "and"}.get(self.words[at], self.words[at]) if self.mysql else self.words[at]
            if sign == "[":
                raise unsimulated("a subscript")
            if sign == "not" or LEVELS.get(sign, 0) <= level or (sign == "at" and self.words[at + 1] != "time"):
                break
            self.at = at + 1
            kind = self._operator(left, sign, at)
            left = Term(left.start, self.at, kind)
        return left

    def _operator(self, left: Term, sign: str, at: int) -> Kind:
        """Read the rest of an operation, and return its type."""
        if sign == "::":
            return self._cast(left)
        if sign == "at":
            self.at += 2 * (self.words[self.at + 1] == "zone")
            if str(self.literal(self._primary())).lower() not in ("utc", "etc/utc", "gmt"):
                raise unsimulated("a time zone other than UTC")
            return Kind("timestamp" if left.kind.name == "timestamptz" else "timestamptz")
        if sign == "is":
            self.skip("not")
            self.at += 2 * (self.words[self.at : self.at + 2] == ["distinct", "from"])
        if sign == "in" and self.words[self.at + 1] not in ("select", "with") and self.skip("("):
            self._compare(left, [term for _, term in self._bracket()], False)
            return Kind("boolean")
        right = self.expression(LEVELS[sign])
        if sign == "between" and self.skip("and"):
            self._compare(left, [right, self.expression(LEVELS[sign])], True)
        elif sign in COMPARISONS:
            self._compare(left, [right], sign not in ("=", "<>", "!=", "<=>"), sign)
        elif sign == "or":
            self.out[at] = " or "
        elif sign == "like":
            if self.strict and not self.mysql and left.kind.name in (*NUMBERS, *TIMES):
                raise Rejected(f"operator does not exist: {left.kind.title} ~~ unknown")
            if "\\" in (self.literal(right) or "") and self.words[self.at] != "escape":
                self.wrap(right, "", " escape char(92)")
        elif LEVELS[sign] in (LEVELS["+"], LEVELS["*"]) and right.end > right.start:
            return self._arithmetic(left, sign, at, right)
        elif sign == "||":
            if "array" in (left.kind.name, right.kind.name):
                raise unsimulated("`||` on arrays")
            self._as_text(left)
            self._as_text(right)
        elif sign == "->>" and not self.mysql:
            self.wrap(Term(left.start, right.end), "(", " || '')")
        if LEVELS[sign] <= LEVELS["in"] or sign in ("~", "~*", "!~", "!~*", "@>", "<@"):
            return Kind("boolean")
        names = {"||": "jsonb" if left.kind.name == "jsonb" else "text", "->": "jsonb", "#>": "jsonb", "#>>": "text"}
        return left.kind if sign == "collate" else Kind({**names, "->>": "text"}.get(sign, ""))

    def _arithmetic(self, left: Term, sign: str, at: int, right: Term) -> Kind:
        one, two = left.kind, right.kind
        if self.mysql and two.name == "interval":
            return Kind("")  # `dialect` rewrites this form.
        if {one.name, two.name} & {*TIMES, "interval", "time"}:
            moves = one.name in TIMES and two.name in (*TIMES, "interval", *("integer", "") * (one.name == "date"))
            if (
                self.mysql
                or sign not in "+-"
                or not (moves or (one.name, two.name) in (("", "date"), ("", "interval")))
            ):
                raise unsimulated(f"`{one.title} {sign} {two.title}`")
        elif self.strict and not self.mysql and {one.name, two.name} & {"text", "boolean", "enum"}:
            raise Rejected(f"operator does not exist: {one.title} {sign} {two.title}")
        kind = combined(one, sign, two, self.mysql)
        self.out[at] = f",'{sign}',"
        self.gaps[at] = self.gaps[at + 1] = ""
        self.wrap(Term(left.start, right.end), "compute_(", f",'{kind.name}{kind.bits}')")
        return kind

    def _compare(self, left: Term, others: list[Term], ordered: bool, sign: str = "=") -> None:
        terms = [left, *others]
        kind = next((term.kind for term in terms if term.kind.name), Kind(""))
        for term in terms:
            value, names = self.literal(term), {kind.name, term.kind.name}
            if value is not None and not self.mysql and kind.name in (*NUMBERS, *TIMES, "boolean", "enum"):
                found = fitted(value, kind, False, None)
                self.out[term.start] = quoted(found) if isinstance(found, str) else f" {found}"
            elif value is not None and kind.name in NUMBERS:
                self.wrap(term, "(", " + 0)")
            groups = {"number" if name in NUMBERS else "date" if name in TIMES else name for name in names}
            if self.strict and not self.mysql and len(groups & {"number", "date", "text", "boolean"}) > 1:
                raise Rejected(f"operator does not exist: {kind.title} {sign} {term.kind.title}")
            if self.mysql and groups == {"text", "number"}:
                self.wrap(term if term.kind.name == "text" else left, "(", " + 0)")
        if any(self.words[term.start] in ("any", "all", "some") for term in others):
            return
        for term in terms:
            if kind.name in TIMES:
                self.wrap(term, "moment_(", ")")
            elif kind.name == "interval" or (kind.name == "enum" and ordered and not self.mysql):
                self.sortable(term._replace(kind=kind))
        if self.mysql and kind.name in ("", "text", "enum") and any(self.literal(term) for term in terms):
            self.wrap(left, "", "" if {"binary", "collate"} & {*self.words} else " collate nocase")

    def sortable(self, term: Term) -> None:
        """Replace an enum or an interval by a number with the same order."""
        if term.kind.name == "enum":
            self.wrap(term, f"instr({quoted('|' + '|'.join(term.kind.labels) + '|')}, printf('|%s|', ", "))")
            self.wrap(term, "nullif(", ", 0)")
        elif term.kind.name == "interval":
            self.wrap(term, "date_part('epoch', ", ")")

    def _as_text(self, term: Term) -> None:
        """Keep the digits of a decimal, and the word for a truth value, where the value becomes text."""
        if term.kind.name == "numeric" and term.kind.digits >= 0:
            self.wrap(term, "digits_(", f", {term.kind.digits})")
        elif term.kind.name == "boolean" and not self.mysql:
            self.wrap(term, "(case (", ") when 1 then 'true' when 0 then 'false' end)")
        elif term.kind.name == "ratio":
            raise unsimulated("a quotient as text without round()")

    def _cast(self, value: Term) -> Kind:
        """Read the type of a cast."""
        start = self.at
        self.at += bool(self.words[self.at])
        while self.skip("varying", "precision", "integer") or (
            self.words[self.at + 1 : self.at + 3] == ["time", "zone"] and self.skip("with", "without")
        ):
            self.at += 2 * (self.words[self.at] == "time")
        for opening in "([":
            if self.skip(opening):
                self._bracket()
        kind = self.engine.kind(" ".join(self.words[start : self.at]))
        if kind.name == "text":
            self._as_text(value)
        elif kind.name == "integer" and value.kind.name == "float":
            self.wrap(value, "even_(", ")")
        elif (text := self.literal(value)) is not None and kind.name in ("enum", "boolean", "uuid", "json", "jsonb"):
            fitted(text, kind, self.mysql, None)
        return kind

    def _bracket(self) -> list[tuple[str, Term]]:
        found = self.sequence()
        self.skip(")", "]")
        return found

    def _primary(self) -> Term:
        start, word, after = self.at, self.words[self.at], self.words[self.at + 1]
        self.at += 1
        kind = Kind("")
        if word in ("-", "+", "not"):
            kind = self.expression(LEVELS["not" if word == "not" else "^"]).kind
            kind = Kind("boolean") if word == "not" else kind
            if kind.name == "interval":
                raise unsimulated("a sign before an interval")
        elif word == "(" or (word == "array" and self.skip("[")):
            kind = self._nested(start) if word == "(" else Kind("array" if self._bracket() else "")
        elif word == "case":
            kind = self._case()
        elif number := re.fullmatch(r"(?=\.?\d)(\d*)(?:\.(\d*))?(e.+)?", word):
            if (
                self.strict
                and not number[3]
                and len((number[1] + (number[2] or "")).strip("0")) > (15 if "." in word else 19)
            ):
                raise unsimulated(f"a number with as many digits as {word[:40]}")
            kind = Kind("integer", bits=32 if len(word) < 11 and int(word) < 1 << 31 else 64) if word.isdecimal() else (
                Kind("float") if number[3] else Kind("numeric", len(number[2] or "")))  # fmt: skip
        elif word == "interval" and (after[:1] == "«" or (self.mysql and after not in ("", ",", ")", "from"))):
            self.expression(LEVELS["||"]) if self.mysql else self._primary()
            self.at += self.mysql and bool(self.words[self.at])
            self.wrap(Term(start, self.at), *(("", "") if self.mysql else ("cast_(", ", 'interval')")))
            kind = Kind("interval")
        elif word in (*TIMES, "time") and after[:1] == "«":
            kind, self.at = Kind(word), self.at + 1
            self.out[start] = ""
            self.out[start + 1] = quoted(str(fitted(self.literal(Term(start + 1, self.at)), kind, self.mysql, None)))
        elif word in ("true", "false"):
            kind = Kind("boolean")
        elif not re.match(r"[\w«@$]", word) or (word in KEYWORDS and (after != "(" or word not in ("values", "all"))):
            self.at = start
        elif self.name(start):
            while self.words[self.at] == "." and self.words[self.at + 1]:
                self.at += 2
            kind = self._call(start) if self.skip("(") else self._column(self.at - 1)
        return Term(start, self.at, kind)

    def _nested(self, start: int) -> Kind:
        """Read what stands in parentheses: an expression, a list or a subquery."""
        clause, uses, aggregates = self.clause, len(self.uses), len(self.aggregates)
        inner = self._bracket()
        values = [term for own, term in inner if own in ("", "select")]
        if self.words[start + 1] in ("select", "with"):
            alone = len(self.aggregates) > aggregates and "group" not in self.words[start : self.at]
            scalar = self.words[start - 1] in ("select", ",", *COMPARISONS, *"+-/") and len(values) == 1 and not alone
            if scalar and clause in ("select", "where", "having", "set", "values"):
                self.wrap(Term(start, self.at), "(with one_(v) as ", " select single_(v) from one_)")
            del self.uses[uses:], self.aggregates[aggregates:]
        return values[0].kind if len(values) == 1 else Kind("")

    def _case(self) -> Kind:
        self.expression()
        kinds = []
        while self.skip("when", "then", "else"):
            result, term = self.words[self.at - 1] != "when", self.expression()
            kinds += [term.kind] * result
        self.skip("end")
        return called("coalesce", kinds, "")

    def _column(self, at: int) -> Kind:
        """Return the type of a column; it has none where several columns of different types may be meant."""
        name, owner = self.name(at), self.name(at - 2).lower() if self.words[at - 1] == "." else ""
        owner = owner if owner in self.tables else self.ranges.get(owner, "")
        tables = [self.tables[owner]] if owner else self.tables.values()
        found = [column for table in tables for column in table if column.name.lower() == name.lower()]
        if found and self.clause not in ("from", "join"):
            self.uses.append(at)
            spelt = self.mysql or name in (each.name for each in found) or name.lower() in self.aliases
            if self.strict and not spelt and name.isascii() and name.lower() not in self.tables:
                raise Rejected(f'column "{name}" does not exist', name)
        kinds = {self.engine.kind(column.type) for column in found if column.type}
        kinds |= {self.aliases[name.lower()]} if name.lower() in self.aliases and not (owner and kinds) else set()
        return kinds.pop() if len(kinds) == 1 else called(name * name.startswith("current_"), [], "")

    def _call(self, start: int) -> Kind:
        """Read the arguments of a function, and what follows them."""
        at, name, uses, clause = self.at - 2, self.words[self.at - 2], len(self.uses), self.clause
        if name == "cast":
            value = self.expression()
            place = self.at
            kind = self._cast(value) if self.skip("as") else Kind("")
            if self.mysql and kind.name:
                self.out[at], self.out[place : self.at] = "cast_", [""] * (self.at - place)
                self.out[place] = f", {quoted(''.join(self.words[place + 1 : self.at]))}"
            self._bracket()
            return kind
        inner = self._bracket()
        terms, end = [term for own, term in inner if own in ("", "from")], self.at
        backwards = name.startswith("substr") and not self.mysql and "-" in (self.words[each.start] for each in terms)
        if clause in ("select", "where", "set", "values", "having") and name not in self.engine.routines:
            if (
                ONLY_SQLITE.fullmatch(name)
                or name in DIFFERENT[self.mysql]
                or (name in ("min", "max") and terms[1:])
                or backwards
            ):
                raise unsimulated(f"the function {name}() in this form")
        if self.words[self.at : self.at + 2] == ["filter", "("]:
            self.at += 1
            self._primary()
        if windowed := self.skip("over"):
            self._primary()
        first = terms[0].kind if terms else Kind("")
        if AGGREGATES.fullmatch(name):
            if not windowed:
                self.aggregates.append(start)
                del self.uses[uses:]
            odd = first.name in (
                "interval",
                *("enum",) * (not self.mysql),
                *("text", *TIMES) * (name in ("sum", "avg")),
            )
            if odd and name in ("sum", "avg", "min", "max"):
                raise unsimulated(f"{name}() of the type {first.title}")
            if name in ("string_agg", "array_agg", "group_concat") and not windowed:
                self._joined(at, end, inner)
            elif name == "sum" and first.name == "numeric":
                self.wrap(Term(start, self.at), "round(", f", {first.digits if first.digits >= 0 else 9})")
        elif name in ("concat", "concat_ws"):
            for term in terms:
                self._as_text(term)
        elif name == "round" and first.name == "float":
            if terms[1:] and self.strict and not self.mysql:
                raise Rejected(f"function round({first.title}, integer) does not exist", "round")
            self.out[at] = "even_"
        digits = self.words[terms[1].start] if terms[1:] else "0"
        kind = called(name, [term.kind for term in terms], digits)
        if name == "compute_" and len(terms) == 4:  # A view keeps its statement in rewritten form.
            kind = combined(first, self.literal(terms[1]) or "", terms[2].kind, self.mysql)
        return of_column(self.literal(terms[1]) or "") if name == "cast_" and terms[1:] else kind

    def _joined(self, at: int, end: int, inner: list[tuple[str, Term]]) -> None:
        """Turn an aggregate that joins values into `joined_(how, value, separator, keys...)`."""
        raise NotImplementedError
