"""The costs of built-in functions and operators, charged to the budget before the host runs them."""

from __future__ import annotations

import decimal
import functools
import operator
import re
import struct
from collections import deque
from collections.abc import Callable, Iterator
from fractions import Fraction
from types import BuiltinFunctionType, FunctionType, MethodType, ModuleType, NoneType
from typing import Any

from k8slab.programs.plugins.apps.python.allowlist import ITERATORS, PATTERN, admit, is_lab, is_own
from k8slab.programs.plugins.apps.python.limits import MAX_BITS, Bulk, Unfollowed, bearable
from k8slab.programs.plugins.apps.python.values import Bound, Function, Walked
from k8slab.programs.runtime.meter import CHARACTERS_PER_STEP, CONTAINERS, MATCH_STEPS, TEXTS, Meter, extent, size_of

# Functions are told apart by name. A wrong match changes only the estimate.
CONSTANT = frozenset(
    "abs append appendleft bisect bisect_left bisect_right bool callable choice chr endswith get hash heappop "
    "heappush heappushpop isinstance issubclass items iter keys kind len next ord popitem popleft randint random range "
    "setdefault sleep startswith values add discard getattr has set_attribute".split()
)
"""Functions whose time does not depend on the size of an argument, except for hashing a tuple."""
LAZY = frozenset("chain enumerate filter groupby islice map partial repeat reversed zip zip_longest".split())
"""Functions that only wrap their arguments."""
CALLING = frozenset(("filter", "map", "partial", "reduce"))
"""Functions that call their first argument."""
GROWING = frozenset("extend extendleft update write writelines".split())
"""Methods that add to their object without visiting it."""
SIZED = frozenset(
    "choices combinations dump dumps fill getrandbits month permutations pool product randbytes round sample seek "
    "truncate wrap".split()
)
"""Functions with an integer argument that sets the size of the result."""
_AMPLIFYING = SIZED | {"format", "pack"}
PER_STEP: dict[str, float] = {
    **dict.fromkeys(("insert", "pop"), 1024),
    **dict.fromkeys("Counter dump dumps output repr set sort sorted str _deepcopy".split(), 4),
    **dict.fromkeys("shown split_words".split(), 1),
    **dict.fromkeys("dump_yaml load_all_yaml load_yaml".split(), 1 / 16),
}
"""The number of items that a function processes per step, if it differs from the default."""
CALL_STEPS = 8
_NATIVE = (BuiltinFunctionType, type)
_TRIVIAL = frozenset((float, bool, NoneType, ModuleType))
NATIVE, INTERPRETED = 32, 1
"""The default items per step: for functions written in C or by the lab, and for Python's standard library."""


def call(meter: Meter, function: Any, /, *args: Any, **named: Any) -> Any:
    """Call a function for a script, and charge what the host does for it. Raises OverBudget, Unfollowed."""
    if type(function) in (Function, Bound) or isinstance(function, Walked):
        return function(*args, **named)
    meter.budget.spend(4)
    if isinstance(function, type) and is_own(function) and not issubclass(function, tuple):
        meter.budget.spend(CALL_STEPS)
        return function(*args, **named)
    name = getattr(function, "__name__", "")
    if name in CONSTANT:
        if args and type(args[0]) is tuple and name not in ("append", "len", "isinstance"):
            meter.visit(args[0])
        return function(*args, **named)
    owner = getattr(function, "__self__", None)
    if not named and name not in _AMPLIFYING and type(function) in _NATIVE and _are_small(owner, *args):
        return made(meter, function(*args))
    meter.budget.spend(CALL_STEPS)
    _charge(meter, function, name, owner, (*args, *named.values()))
    args = tuple(_metered(meter, each, name) for each in args)
    if name in CALLING and args:
        args = (_checked(meter, args[0]), *args[1:])
    if "key" in named:
        named["key"] = _checked(meter, named["key"])
    found = function(*args, **named)
    if name in GROWING:
        made(meter, owner)
    if isinstance(found, CONTAINERS) and isinstance(owner if isinstance(owner, TEXTS) else (*args, 0)[0], TEXTS):
        meter.budget.spend(extent(found, {})[0] // 2)  # a parser creates every item of its result
    return made(meter, found)


def _are_small(*values: Any) -> bool:
    """Return whether these values are too small for any C function to do much work with them."""
    for each in values:
        kind = type(each)
        if not (kind in _TRIVIAL or (kind is int and each.bit_length() < 24) or (kind is str and len(each) < 64)):
            return False
    return True


def _charge(meter: Meter, function: Any, name: str, owner: Any, given: tuple[Any, ...]) -> None:
    if name in LAZY:
        return
    if name == "output":
        bearable(*given)
    interpreted = isinstance(function, FunctionType | MethodType) and not is_lab(function.__module__ or "")
    per_step = PER_STEP.get(name, INTERPRETED if interpreted else NATIVE)
    spend = meter.budget.spend
    if type(owner) is PATTERN:
        _charge_pattern(meter, owner, name, given)
        return
    if isinstance(owner, TEXTS):
        spend(len(owner) // CHARACTERS_PER_STEP)
    elif isinstance(owner, CONTAINERS) and name not in GROWING and (given or name != "pop"):
        keyed = isinstance(owner, dict | set) and name in ("pop", "remove")
        spend(0 if keyed else int(len(owner) / per_step))
    elif isinstance(owner, decimal.Decimal):
        spend(decimal.getcontext().prec ** 2 // 16)
    for each in given:
        if isinstance(each, (*TEXTS, *CONTAINERS)):
            characters = meter.visit(each, per_step) if name not in ("insert", "pop", "join") else 0
            spend(int(characters / per_step / 2) if per_step <= 1 else len(each) // 16 if name == "join" else 0)
            spend(characters // 16 if name in ("compress", "packed") else 0)
            meter.reserve(0 if isinstance(each, TEXTS) else characters)
        elif type(each) is int:
            spend(each.bit_length() >> 7)
            if name in SIZED:
                meter.reserve(abs(each) * (1 if name in ("getrandbits", "randbytes", "seek", "truncate") else 8))
                spend(abs(each) if name in ("choices", "pool", "round", "sample") else 0)
    if function is struct.pack and given:
        meter.reserve(struct.calcsize(given[0]))
    elif function is format and len(given) > 1:
        meter.reserve(max(map(int, re.findall(r"\d+", given[1])), default=0))
    elif function is sum and len(given) > 1 and isinstance(given[0], CONTAINERS) and isinstance(given[1], CONTAINERS):
        spend(len(given[0]) * extent(given[0], {})[0] // 8192)  # each addition copies the result so far


def _charge_pattern(meter: Meter, pattern: Any, name: str, given: tuple[Any, ...]) -> None:
    meter.budget.spend(MATCH_STEPS)
    meter.visit(given)
    replacement, text, *_ = (*given, "", "") if name in ("sub", "subn") else ("", *given, "")
    if name not in ("search", "match", "fullmatch") and isinstance(text, str):
        meter.matches(pattern, text, replacement)


def _checked(meter: Meter, function: Any) -> Any:
    """Wrap a function that the host will call, so that those calls are checked and charged like the script's own."""
    if not callable(function) or type(function) in (Function, Bound):
        return function

    def checked(*args: Any, **named: Any) -> Any:
        return admit(call(meter, function, *map(admit, args), **named))

    return checked


def _metered(meter: Meter, value: Any, name: str) -> Any:
    """Charge for the items of a lazy argument, which may be infinite."""
    if type(value) is range and name not in ("sample", "choices", "reversed", "output", "repr", "str"):
        return each_of(meter, value) if name in LAZY else _spent(meter, value)
    return each_of(meter, value) if type(value) in ITERATORS and name not in ("output", "repr", "str") else value


def _spent(meter: Meter, numbers: range) -> range:
    meter.budget.spend(max(0, (numbers.stop - numbers.start) // numbers.step))
    return numbers


def each_of(meter: Meter, values: Any) -> Iterator[Any]:
    """Yield the items of an iterable, and charge each."""
    for item in values:
        meter.budget.spend(2)
        yield item if type(item) is float else made(meter, item)


def made(meter: Meter, value: Any) -> Any:
    """Charge a new value, and return it. Raises OverBudget, Unfollowed."""
    kind = type(value)
    if kind is int and value.bit_length() < 512:
        return value
    if kind is Fraction:
        bits = max(value.numerator.bit_length(), value.denominator.bit_length())
        if bits > MAX_BITS:
            raise Unfollowed("numbers of more than 39,000 digits")
        meter.budget.spend(4 + (bits >> 7) ** 2 // 32)
    elif kind is decimal.Decimal:
        meter.budget.spend(decimal.getcontext().prec // 16)
    elif kind in (list, dict) and value and type(next(iter(value.values() if kind is dict else value))) is Bulk:
        # A reference from the meter would delay the moment at which the container frees this memory.
        meter.budget.spend(len(value))
        return value
    return meter.made(value)


def before_operator(meter: Meter, action: Callable[[Any, Any], Any], left: Any, right: Any) -> None:
    """Charge the operators whose work is not proportional to their result. Raises OverBudget, Unfollowed."""
    if action is operator.mod and isinstance(left, TEXTS):
        meter.reserve(meter.visit(right, 4))
    elif action is operator.mul and type(right) is int and isinstance(left, deque):
        meter.reserve(size_of(left) * right)
    elif action is operator.pow and isinstance(left, Fraction) and isinstance(right, int | Fraction):
        meter.budget.spend((int(right) * (max(abs(left.numerator), left.denominator).bit_length() - 1)) ** 2 >> 23)
    elif action is operator.pow and isinstance(left, decimal.Decimal):
        meter.budget.spend(decimal.getcontext().prec ** 2 // (4096 if isinstance(right, int) else 16))
    elif type(left) is int and action in (operator.floordiv, operator.mod, operator.truediv):
        meter.budget.spend(size_of(left) ** 2 >> 17)
    elif isinstance(left, set | frozenset | dict) and isinstance(right, CONTAINERS):
        meter.budget.spend((len(left) + len(right)) // NATIVE)


def before_comparison(meter: Meter, left: Any, right: Any, member: bool) -> Any:
    """Charge `left in right` if `member`, else a comparison. Return the right side, metered if it is an iterator."""
    if not member:
        if isinstance(left, (*TEXTS, *CONTAINERS)) and isinstance(right, (*TEXTS, *CONTAINERS)):
            meter.visit(min(left, right, key=len))
    elif type(right) in ITERATORS or (type(right) is range and type(left) is not int):
        return each_of(meter, right)
    elif isinstance(right, dict | set | frozenset):
        meter.visit(left)
    elif isinstance(right, TEXTS) or isinstance(left, CONTAINERS):
        meter.visit(right)
    elif isinstance(right, CONTAINERS):
        meter.budget.spend(len(right) // 64)
    return right


def folding(meter: Meter, action: Callable[[Any, Any], Any], values: Any, start: Any) -> Any:
    """Reduce numbers with an operation whose results grow, and charge each of them."""
    return functools.reduce(lambda total, each: made(meter, action(total, each)), values, start)
