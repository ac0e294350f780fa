"""`bc`: an arbitrary-precision calculator with variables, functions, loops and conditions."""

from __future__ import annotations

import re
from collections.abc import Callable
from decimal import ROUND_DOWN, Context, Decimal, DecimalException, getcontext, localcontext
from typing import TYPE_CHECKING

from k8slab.programs.runtime.budget import Budget
from k8slab.programs.runtime.input_files import text_of

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import TerminalContext

Argv = list[str]
_TOKEN = re.compile(
    r'"[^"]*"|/\*.*?\*/|[0-9A-F]*\.?[0-9A-F]+\.?|\.|[a-z][a-z0-9_]*|\+\+|--|[-+*/%^<>=!]=|&&|\|\||\\\n|[^ \t]', re.S
)
_LEVELS = (("||",), ("&&",), ("==", "!=", "<", ">", "<=", ">="), ("+", "-"), ("*", "/", "%"), ("^",))
_WORDS = frozenset("if else while for define return break print sqrt length scale ibase obase last quit halt".split())
MAX_SCALE, WIDTH = 5000, 69


class _Wrong(Exception):
    """An error, with bc's message."""


class _Flow(Exception):
    """An exception for control flow: `break`, `return` or `quit`."""


class Reckoner:
    """The interpreter for one run of bc.

    Args:
        write: the function that receives the output.
        library: whether `-l` is set, which gives a scale of 20 and the functions s, c, a, l and e.
        budget: the process's execution budget.
    """

    def __init__(self, write: Callable[[str], None], library: bool, budget: Budget) -> None:
        self.write, self.library, self.budget = write, library, budget
        self.vars: dict[str, Decimal] = {}
        self.functions: dict[str, tuple[list[str], list[str]]] = {}
        self.scale, self.ibase, self.obase = 20 if library else 0, 10, 10
        self.tokens: list[str] = []
        self.at = 0

    def run(self, text: str) -> None:
        """Parse and run a program. Raises _Wrong."""
        text = re.sub(r"#[^\n]*", "", text)
        self.tokens = [each for each in _TOKEN.findall(text) if not each.startswith(("/*", "\\"))]
        self.at = 0
        while self.at < len(self.tokens):
            if self._take("\n", ";"):
                continue
            self._statement()

    # -- reading ----------------------------------------------------------------------------------------------------

    @property
    def _next(self) -> str:
        return self.tokens[self.at] if self.at < len(self.tokens) else "\n"

    def _take(self, *wanted: str) -> str:
        found = self._next
        if self.at < len(self.tokens) and found in wanted:
            self.at += 1
            return found
        return ""

    def _expect(self, token: str) -> None:
        while token != "\n" and self._next == "\n" and self.at < len(self.tokens):
            self.at += 1
        if not self._take(token):
            raise _Wrong("syntax error")

    def _skipped(self) -> tuple[int, int]:
        """Skip the next statement without running it, and return its start and end positions."""
        while self._take("\n"):
            pass
        start, depth = self.at, 0
        while self.at < len(self.tokens):
            token = self._next
            if token in ("{", "("):
                depth += 1
            elif token in ("}", ")"):
                if not depth:
                    break
                depth -= 1
                if not depth and token == "}":
                    self.at += 1
                    break
            elif token in (";", "\n") and not depth:
                break
            self.at += 1
        return start, self.at

    # -- statements -------------------------------------------------------------------------------------------------

    def _statement(self) -> None:
        self.budget.spend(5)
        word = self._next
        if word == "{":
            self._block()
        elif word in ("if", "while", "for", "define", "print"):
            self.at += 1
            getattr(self, f"_{word}")()
        elif word in ("break", "quit", "halt"):
            raise _Flow(word)
        elif word == "return":
            self.at += 1
            raise _Flow("return", Decimal(0) if self._next in ("\n", ";", "}") else self._value())
        elif word[0] == '"':
            self.at += 1
            self.write(word[1:-1])
        else:
            start = self.at
            value = self._value()
            following = self.tokens[start + 1] if start + 1 < len(self.tokens) else ""
            if not (word[0].isalpha() and following in ("=", "+=", "-=", "*=", "/=", "%=", "^=")):
                self.vars["last"] = value
                self.write(self._shown(value) + "\n")
        if self._next not in ("\n", ";", "}", "else"):
            raise _Wrong("syntax error")

    def _block(self) -> None:
        self._expect("{")
        while self._next != "}":
            if self.at >= len(self.tokens):
                raise _Wrong("syntax error")
            if not self._take("\n", ";"):
                self._statement()
        self.at += 1

    def _if(self) -> None:
        self._expect("(")
        holds = bool(self._value())
        self._expect(")")
        if holds:
            self._inner()
        else:
            self._skipped()
        before = self.at
        self._take(";")
        while self._take("\n"):
            pass
        if self._take("else"):
            if holds:
                self._skipped()
            else:
                self._inner()
        else:
            self.at = before

    def _inner(self) -> None:
        while self._take("\n"):
            pass
        self._statement()

    def _while(self) -> None:
        self._expect("(")
        condition = self.at
        self._loop(condition, lambda: None)

    def _for(self) -> None:
        self._expect("(")
        if self._next != ";":
            self._value()
        self._expect(";")
        condition = self.at
        while self._next != ";":
            self.at += 1
        self.at += 1
        step = self.at

        def forward() -> None:
            self.at = step
            if self._next != ")":
                self._value()

        self._loop(condition, forward)

    def _loop(self, condition: int, forward: Callable[[], None]) -> None:
        """Run a loop whose condition starts at the given position, and then move past its body."""
        depth, self.at = 0, condition
        while depth or self._next != ")":
            depth += {"(": 1, ")": -1}.get(self._next, 0)
            self.at += 1
        self.at += 1
        body, end = self._skipped()
        while True:
            self.at = condition
            if self._next not in (";", ")") and not self._value():
                break
            self.at = body
            try:
                self._statement()
            except _Flow as flow:
                if flow.args[0] != "break":
                    raise
                break
            forward()
        self.at = end

    def _define(self) -> None:
        self._take("void")
        name = self._next
        self.at += 1
        self._expect("(")
        names = []
        while not self._take(")"):
            names.append(self._next)
            self.at += 1
            self._take(",")
        while self._take("\n"):
            pass
        start, end = self._skipped()
        self.functions[name] = (names, self.tokens[start:end])

    def _print(self) -> None:
        while True:
            if self._next[0] == '"':
                self.write(self._next[1:-1].replace("\\n", "\n").replace("\\t", "\t"))
                self.at += 1
            else:
                self.write(self._shown(self._value()))
            if not self._take(","):
                return

    # -- expressions ------------------------------------------------------------------------------------------------

    def _value(self) -> Decimal:
        name = self._next
        following = self.tokens[self.at + 1] if self.at + 1 < len(self.tokens) else ""
        if re.fullmatch(r"[a-z]\w*", name) and following in ("=", "+=", "-=", "*=", "/=", "%=", "^="):
            self.at += 2
            value = self._value()
            if following != "=":
                value = self._worked(following[0], self._read(name), value)
            self._assign(name, value)
            return value
        return self._binary(0)

    def _binary(self, level: int) -> Decimal:
        if level == len(_LEVELS):
            return self._unary()
        left = self._binary(level + 1)
        while operator := self._take(*_LEVELS[level]):
            right = self._binary(level if operator == "^" else level + 1)
            left = self._worked(operator, left, right)
        return left

    def _worked(self, operator: str, left: Decimal, right: Decimal) -> Decimal:
        if operator in ("/", "%"):
            if not right:
                raise _Wrong("divide by zero")
            quotient = self._cut(left / right, self.scale)
            return quotient if operator == "/" else left - quotient * right
        if operator == "*":
            places = max(self.scale, _places(left), _places(right))
            return self._cut(left * right, min(_places(left) + _places(right), places))
        if operator == "^":
            power = int(right)
            if abs(power) > 100_000:
                raise _Wrong("exponent too large")
            whole = left ** abs(power)
            places = min(_places(left) * abs(power), max(self.scale, _places(left)))
            return self._cut(1 / whole, self.scale) if power < 0 else self._cut(whole, places)
        answers: dict[str, Callable[[], Decimal | bool]] = {
            "+": lambda: left + right, "-": lambda: left - right, "<": lambda: left < right, ">": lambda: left > right,
            "<=": lambda: left <= right, ">=": lambda: left >= right, "==": lambda: left == right,
            "!=": lambda: left != right, "&&": lambda: bool(left and right), "||": lambda: bool(left or right),
        }  # fmt: skip
        return Decimal(answers[operator]())

    def _unary(self) -> Decimal:
        self.budget.spend(15 + getcontext().prec // 50)
        token = self._next
        self.at += 1
        if token == "-":
            return -self._unary()
        if token == "!":
            return Decimal(not self._unary())
        if token in ("++", "--"):
            name = self._next
            self.at += 1
            self._assign(name, self._read(name) + (1 if token == "++" else -1))
            return self._read(name)
        if token == "(":
            value = self._value()
            self._expect(")")
            return value
        if re.fullmatch(r"[0-9A-F]*\.?[0-9A-F]*", token) and token != ".":
            return self._number(token)
        if re.fullmatch(r"[a-z]\w*", token):
            if self._take("("):
                return self._call(token)
            value = self._read(token)
            if step := self._take("++", "--"):
                self._assign(token, value + (1 if step == "++" else -1))
            return value
        raise _Wrong("syntax error")

    def _number(self, text: str) -> Decimal:
        if self.ibase == 10 and text.replace(".", "").isdigit():
            return Decimal(text)
        whole, _, part = text.partition(".")
        value = Decimal(0)
        for digit in whole:
            value = value * self.ibase + int(digit, 16)
        for place, digit in enumerate(part, 1):
            value += self._cut(Decimal(int(digit, 16)) / Decimal(self.ibase) ** place, len(part))
        return value

    def _read(self, name: str) -> Decimal:
        if name in ("scale", "ibase", "obase"):
            return Decimal(getattr(self, name))
        return self.vars.get(name, Decimal(0))

    def _assign(self, name: str, value: Decimal) -> None:
        if name in ("scale", "ibase", "obase"):
            setattr(self, name, max(0 if name == "scale" else 2, min(int(value), MAX_SCALE)))
        else:
            self.vars[name] = value

    def _call(self, name: str) -> Decimal:
        values = []
        while not self._take(")"):
            values.append(self._value())
            self._take(",")
        if name in self.functions:
            return self._own(name, values)
        value = values[0] if values else Decimal(0)
        if name == "sqrt":
            if value < 0:
                raise _Wrong("square root of a negative number")
            self.budget.spend(getcontext().prec)
            return self._cut(value.sqrt(), max(self.scale, _places(value)))
        if name == "length":
            return Decimal(len(str(abs(value)).replace(".", "").lstrip("0") or "0"))
        if name == "scale":
            return Decimal(_places(value))
        if self.library and name in _LIBRARY:
            self.budget.spend(200 + getcontext().prec ** 2 // 30)
            return self._cut(_LIBRARY[name](value, self.scale), self.scale)
        raise _Wrong(f"Function {name} not defined.")

    def _own(self, name: str, values: list[Decimal]) -> Decimal:
        names, body = self.functions[name]
        held, tokens, at = dict(self.vars), self.tokens, self.at
        local = set(names)
        self.vars.update(zip(names, values, strict=False))
        words = [*body]
        if words[:1] == ["{"] and "auto" in words:
            start = words.index("auto")
            end = next(at for at in range(start, len(words)) if words[at] in ("\n", ";"))
            local |= set(words[start + 1 : end]) - {","}
            self.vars.update(dict.fromkeys(local - set(names), Decimal(0)))
            del words[start:end]
        self.tokens, self.at = words, 0
        result = Decimal(0)
        try:
            self._statement()
        except _Flow as flow:
            if flow.args[0] != "return":
                raise
            result = flow.args[1]
        finally:
            self.tokens, self.at = tokens, at
            for each in local:
                self.vars.pop(each, None)
                if each in held:
                    self.vars[each] = held[each]
        return result

    # -- writing ----------------------------------------------------------------------------------------------------

    @staticmethod
    def _cut(value: Decimal, places: int) -> Decimal:
        return value.quantize(Decimal(1).scaleb(-places), ROUND_DOWN)

    def _shown(self, value: Decimal) -> str:
        if self.obase != 10:
            return self._based(value)
        self.budget.hold(100 + 2 * abs(value.adjusted()))
        text = f"{value:f}"
        if not value:
            return "0"
        text = re.sub(r"^(-?)0\.", r"\1.", text)
        lines = [text[at : at + WIDTH - 1] for at in range(0, len(text), WIDTH - 1)] if len(text) > WIDTH else [text]
        return "\\\n".join(lines)

    def _based(self, value: Decimal) -> str:
        """Format a number in the output base. Above base 16, digits are decimal numbers separated by spaces."""
        whole, digits = int(abs(value)), []
        while whole:
            self.budget.spend(2 + whole.bit_length() // 512)
            whole, digit = divmod(whole, self.obase)
            digits.append(f"{digit:X}" if self.obase <= 16 else f" {digit:0{len(str(self.obase - 1))}}")
        text = "".join(reversed(digits)) or "0"
        rest, places = abs(value) % 1, _places(value)
        if places and self.obase <= 16:
            text += "."
            reached = Decimal(1)
            while reached < Decimal(10) ** places:
                self.budget.spend(10 + places // 50)
                rest *= self.obase
                text += f"{int(rest):X}"
                rest, reached = rest % 1, reached * self.obase
        return "-" * (value < 0) + text


def _places(value: Decimal) -> int:
    return max(0, -int(value.as_tuple().exponent))


def _arctangent(value: Decimal, scale: int) -> Decimal:
    """Compute the arctangent by halving the angle until it is small, and then summing the Taylor series."""
    turns = 0
    while abs(value) > Decimal("0.1"):
        value /= 1 + (1 + value * value).sqrt()
        turns += 1
    total, term, number, least = value, value, 1, Decimal(1).scaleb(-scale - 5)
    while abs(term) > least:
        term = -term * value * value
        number += 2
        total += term / number
    return total * 2**turns


def _sine(value: Decimal, scale: int) -> Decimal:
    value %= 8 * _arctangent(Decimal(1), scale)
    return _series(value, value, 1, scale)


def _cosine(value: Decimal, scale: int) -> Decimal:
    return _series(value % (8 * _arctangent(Decimal(1), scale)), Decimal(1), 0, scale)


def _series(value: Decimal, term: Decimal, number: int, scale: int) -> Decimal:
    """Sum the Taylor series of sine or cosine, given its first term and that term's exponent."""
    total, least = term, Decimal(1).scaleb(-scale - 5)
    while abs(term) > least:
        term = -term * value * value / ((number + 1) * (number + 2))
        number += 2
        total += term
    return total


_LIBRARY: dict[str, Callable[[Decimal, int], Decimal]] = {
    "a": _arctangent, "s": _sine, "c": _cosine,
    "e": lambda value, scale: value.exp(), "l": lambda value, scale: value.ln(),
}  # fmt: skip


def bc(shell: TerminalContext, argv: Argv) -> int:
    """Run `bc`, with -l and -q."""
    names = [word for word in argv[1:] if not word.startswith("-")]
    texts = [text_of(shell, "bc", name) for name in names]
    if None in texts:
        return 1
    library = any(word.startswith("-") and ("l" in word.lstrip("-") or word == "--mathlib") for word in argv[1:])
    written: list[str] = []
    reckoner = Reckoner(written.append, library, shell.budget)
    source = "".join(map(str, texts)) + ("" if names and shell.input.terminal else shell.slurp())
    with localcontext(Context(prec=2 * _scale_in(source) + 60)):
        line = 1
        for part in _parts(source):
            line += part.count("\n")
            try:
                reckoner.run(part)
            except _Flow:
                break
            except (_Wrong, DecimalException, ValueError, IndexError, RecursionError) as error:
                said = str(error) if isinstance(error, _Wrong) else "syntax error"
                shell.write("".join(written))
                written.clear()
                if said == "syntax error":
                    shell.complain(f"(standard_in) {line}: syntax error" if shell.gnu else "bc: syntax error")
                else:
                    shell.complain(f"Runtime error (func=(main), adr=3): {said[0].upper()}{said[1:]}")
    shell.write("".join(written))
    return 0


def _scale_in(source: str) -> int:
    return max([20, *(min(int(found), MAX_SCALE) for found in re.findall(r"scale\s*=\s*(\d{1,6})", source))])


def _parts(source: str) -> list[str]:
    """Split source into lines, keeping multi-line blocks and strings together."""
    found, held = [], ""
    for line in source.splitlines(True):
        held += line
        if held.count("{") <= held.count("}") and not held.endswith("\\\n") and held.count('"') % 2 == 0:
            found.append(held)
            held = ""
    return [*found, held] if held else found
