"""`expr`, `seq` and `factor`."""

from __future__ import annotations

import math
import re
from typing import TYPE_CHECKING

from k8slab.programs.runtime.budget import OutOfSteps
from k8slab.programs.runtime.globs import regex
from k8slab.programs.runtime.options import accept_only, parse, usage

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

Argv = list[str]
_LEVELS = (("|",), ("&",), ("<", "<=", "=", "==", "!=", ">=", ">"), ("+", "-"), ("*", "/", "%"), (":",))
MAX_COUNT = 4_000_000
FIRST = 100_000
"""The count of numbers that `seq` prints of a sequence longer than MAX_COUNT, for a reader such as `head`."""


class _Fault(ValueError):
    """An invalid `expr` expression."""


def expr(shell: Context, argv: Argv) -> int:
    """Run `expr`. The exit code is 1 if the result is empty or 0."""
    words = argv[2:] if argv[1:2] == ["--"] and shell.gnu else argv[1:]
    try:
        value, at = _value(words, 0, 0)
        if at < len(words):
            raise _Fault("syntax error")
    except (_Fault, IndexError) as error:
        said = str(error) if isinstance(error, _Fault) else "syntax error"
        said = said if shell.gnu else said.replace("non-integer", "non-numeric")
        if shell.gnu and said == "syntax error":
            said = f"syntax error: unexpected argument '{words[-1]}'" if words else "missing operand"
        if shell.gnu and not words:
            usage(shell, "expr", said, "")
            return 2
        shell.complain(f"expr: {said if words else 'too few arguments'}")
        return 2
    shell.write(value + "\n")
    return 1 if value in ("", "0") else 0


def _value(words: Argv, at: int, level: int) -> tuple[str, int]:
    if level == len(_LEVELS):
        return _single(words, at)
    left, at = _value(words, at, level + 1)
    while at < len(words) and words[at] in _LEVELS[level]:
        operator = words[at]
        right, at = _value(words, at + 1, level + 1)
        left = _applied(left, operator, right)
    return left, at


def _single(words: Argv, at: int) -> tuple[str, int]:
    word = words[at]
    if word == "(":
        value, at = _value(words, at + 1, 0)
        if words[at] != ")":
            raise _Fault("syntax error")
        return value, at + 1
    if word == "length" and at + 1 < len(words):
        return str(len(words[at + 1])), at + 2
    if word == "substr" and at + 3 < len(words):
        start, count = int(words[at + 2]), int(words[at + 3])
        return words[at + 1][start - 1 : start - 1 + count], at + 4
    if word == "index" and at + 2 < len(words):
        places = [words[at + 1].find(letter) + 1 for letter in words[at + 2] if letter in words[at + 1]]
        return str(min(places, default=0)), at + 3
    if word == "match" and at + 2 < len(words):
        return _applied(words[at + 1], ":", words[at + 2]), at + 3
    return word, at + 1


def _applied(left: str, operator: str, right: str) -> str:
    if operator == ":":
        hit = regex(f"^{right}" if not right.startswith("^") else right, False).match(left)
        if r"\(" in right:
            return (hit[1] or "") if hit else ""
        return str(hit.end() if hit else 0)
    if operator == "|":
        return left if left not in ("", "0") else right
    if operator == "&":
        return left if left not in ("", "0") and right not in ("", "0") else "0"
    numbers = all(re.fullmatch(r"-?\d{1,30}", text) for text in (left, right))
    if operator in _LEVELS[2]:
        a, b = (int(left), int(right)) if numbers else (left, right)
        verdicts = {"<": a < b, "<=": a <= b, "=": a == b, "==": a == b, "!=": a != b, ">=": a >= b, ">": a > b}  # type: ignore[operator]
        return str(int(verdicts[operator]))
    if not numbers:
        raise _Fault("non-integer argument")
    one, other = int(left), int(right)
    if operator in "/%":
        if not other:
            raise _Fault("division by zero")
        quotient = abs(one) // abs(other) * (1 if (one < 0) == (other < 0) else -1)
        return str(quotient if operator == "/" else one - quotient * other)
    return str({"+": one + other, "-": one - other, "*": one * other}[operator])


def seq(shell: Context, argv: Argv) -> int:
    """Run `seq`, with -s and -w."""
    accept_only(shell, argv, r"-w|-[sf].*")
    words, separator, wide, form = list(argv[1:]), "\n", False, ""
    while words and re.match(r"-[swf-]", words[0]):
        option = words.pop(0)
        if option[1:2] == "s":
            separator = option[2:] or words.pop(0)
        elif option[1:2] == "f" and not shell.gnu:
            parse(shell, [argv[0], option], "")  # this call rejects the option, because BusyBox has no -f
        elif option[1:2] == "f":
            form = option[2:] or words.pop(0)
        wide = wide or option == "-w"
    if not words or len(words) > 3 or not all(re.fullmatch(r"[-+]?(\d+\.?\d*|\.\d+)", word) for word in words):
        bad = next((word for word in words if not re.fullmatch(r"[-+]?(\d+\.?\d*|\.\d+)", word)), "")
        if shell.gnu or not words:
            return usage(shell, "seq", f"invalid floating point argument: '{bad}'" if words else "missing operand", "")
        shell.complain(f"seq: invalid number '{bad}'")
        return 1
    places = max(len(word.partition(".")[2]) for word in words[: max(1, len(words) - 1)])
    unit = 10**places
    first = round(float(words[0]) * unit) if len(words) > 1 else unit
    step = round(float(words[1]) * unit) if len(words) > 2 else unit
    last = math.floor(float(words[-1]) * unit + 1e-9) if step > 0 else math.ceil(float(words[-1]) * unit - 1e-9)
    if not step:
        shell.complain("seq: invalid Zero increment value: '0'")
        return 1
    numbers = range(first, last + (1 if step > 0 else -1), step)
    unfinished = bool(numbers[MAX_COUNT:])
    numbers = numbers[:FIRST] if unfinished else numbers
    shell.budget.spend(len(numbers) // (1 if places or wide or form else 3))
    widths = [int(digits) for digits in re.findall(r"%[-0]*\.?(\d+)", form)]
    shell.budget.check(len(numbers) * (56 + len(str(last)) + places + len(separator) + len(form) + sum(widths)))
    texts = [f"{number / unit:.{places}f}" if places else str(number) for number in numbers]
    if wide and texts:
        width = max(map(len, texts))
        texts = [text.zfill(width) for text in texts]
    if form:
        texts = [form % (number / unit) if re.search(r"%[-0-9.]*[gfe]", form) else form for number in numbers]
    if texts:
        shell.write(separator.join(texts) + "\n")
    if unfinished:
        raise OutOfSteps
    return 0


def factor(shell: Context, argv: Argv) -> int:
    """Run `factor`, for numbers up to 10**12."""
    for word in argv[1:]:
        number, factors, divisor = int(word) if word.isdigit() else 0, [], 2
        left = number if number <= 10**12 else 1
        while divisor * divisor <= left:
            while left % divisor == 0:
                factors.append(divisor)
                left //= divisor
            divisor += 1
        shell.budget.spend(divisor // 4)
        shell.write(f"{number}:" + "".join(f" {each}" for each in [*factors, *([left] if left > 1 else [])]) + "\n")
    return 0
