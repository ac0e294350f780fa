"""The statement evaluator of the Python interpreter."""

from __future__ import annotations

import ast
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any

from k8slab.programs.plugins.apps.python import costs
from k8slab.programs.plugins.apps.python.allowlist import admit
from k8slab.programs.plugins.apps.python.attributes import set_attribute
from k8slab.programs.plugins.apps.python.expressions import Expressions
from k8slab.programs.plugins.apps.python.generators import steps, yields
from k8slab.programs.plugins.apps.python.limits import Bulk, Busy, Unfollowed, UnknownPackage
from k8slab.programs.plugins.apps.python.loop_shortcuts import hurried, hurry, total
from k8slab.programs.plugins.apps.python.recursion import recalled, recursive
from k8slab.programs.plugins.apps.python.stdlib.asyncio_module import Coroutine
from k8slab.programs.plugins.apps.python.stdlib.class_helpers import FIELDS, Enum, Record, StrEnum, record
from k8slab.programs.plugins.apps.python.values import OWN, Function, Scope, Walked
from k8slab.programs.runtime.budget import OverBudget
from k8slab.programs.runtime.host_barrier import HostAccessError
from k8slab.programs.runtime.meter import Meter
from k8slab.programs.runtime.outcome import Blocked, Horizon, Interrupted, Jump, Leave

CALL_STEPS, CLASS_STEPS = 4, 100
MAX_DEPTH = 60
"""The maximum call depth. Python allows 1,000, but each script call uses several host frames."""
NOT_THEIRS = (
    Horizon,
    Blocked,
    Leave,
    Interrupted,
    Jump,
    Unfollowed,
    Busy,
    HostAccessError,
    KeyboardInterrupt,
    OverBudget,
)
"""The exceptions that a script's `except` cannot catch."""
_DUNDERS = frozenset(
    "__init__ __str__ __repr__ __len__ __iter__ __next__ __getitem__ __setitem__ __contains__ __call__ __enter__ "
    "__exit__ __eq__ __lt__ __le__ __gt__ __ge__ __ne__ __add__ __sub__ __mul__ __bool__ __hash__ __doc__ "
    "__post_init__ __truediv__ __radd__ __iadd__ __neg__ __delitem__ __format__ __getattr__ __aenter__ "
    "__aexit__ __slots__".split()
)


class Break(Exception):
    """Raised by a `break` statement."""


class Continue(Exception):
    """Raised by a `continue` statement."""


class Return(Exception):
    """Raised by a `return` statement, with its value."""


class Walker(Expressions):
    """The tree-walking interpreter for one run of a script.

    Args:
        builtin: the built-in functions that the script may use.
        load: returns a module by name; raises ModuleNotFoundError, Unfollowed.
        tick: called on each iteration of a loop.
        weigh: called with the size of large values in bytes.
        meter: charges steps and real memory to the budget.

    Attributes:
        frames: the call stack, as pairs of function name and calling node.
        trace: the latest exception and the call stack where it was raised, for its traceback.
    """

    def __init__(
        self,
        builtin: dict[str, Any],
        load: Callable[[str], Any],
        tick: Callable[[], None],
        weigh: Callable[[int], None],
        meter: Meter,
    ) -> None:
        super().__init__(builtin, weigh, meter)
        self.load, self.tick = load, tick
        self.whiles: list[tuple[ast.While, Scope]] = []
        """The `while` loops being executed, or those that were when the script was stopped."""
        self.spin: Callable[[], bool] = lambda: False
        self.frames: list[tuple[str, Any]] = [("<module>", None)]
        self.trace: tuple[BaseException, list[tuple[str, Any]]] | None = None
        self.handled: list[BaseException] = []
        self.ended = False
        """True once the process has exited, so that a generator collected later does not run its `finally`."""
        self.compute: Callable[[int], None] = lambda _: None
        """Called with the CPU time in microseconds of the loop iterations that were skipped."""

    def run(self, body: list[ast.stmt], scope: Scope) -> None:
        """Run statements one after another."""
        for statement in body:
            self.nodes += 1
            self.meter.budget.spend()
            handler = getattr(self, "_do_" + type(statement).__name__, None)
            self.at = statement
            if handler is None:
                raise Unfollowed(f"'{type(statement).__name__.lower()}' statements")
            try:
                handler(statement, scope)
            except (*NOT_THEIRS, Break, Continue, Return):
                raise
            except BaseException as error:
                # the next step detects if this exceeded the budget
                self.meter.budget.steps += 16 + len(self.frames) // 2
                if self.trace is None or self.trace[0] is not error:
                    self.trace = (error, [*self.frames, ("", self.at)])
                raise

    def call(self, function: Function, args: tuple[Any, ...], named: dict[str, Any]) -> Any:
        """Call a function of the script."""
        node = function.node
        if len(self.frames) > MAX_DEPTH:
            raise RecursionError("maximum recursion depth exceeded")
        self.meter.budget.spend(CALL_STEPS)
        for each in (*args, *named.values()):
            admit(each)
        names = bound(function, args, named)
        scope = Scope(names, function.scope, function.own - function.shared.keys())
        scope.shared = {name: _declared(function.scope, name, kind) for name, kind in function.shared.items()}
        if isinstance(node, ast.Lambda):
            return self.value(node.body, scope)
        if function.owner is not None:
            scope.outer = Scope({"__class__": function.owner}, function.scope)
        if yields(node):
            return steps(self, node.body, scope)
        if isinstance(node, ast.AsyncFunctionDef):
            return Coroutine(lambda: self._body(function, node, scope), function.__name__)
        if recursive(node) and not named and all(type(each) is int for each in args):
            return recalled(self, function, args, lambda: self._body(function, node, scope))
        return self._body(function, node, scope)

    def _body(self, function: Function, node: Any, scope: Scope) -> Any:
        self.frames.append((function.__name__, self.at))
        try:
            self.run(node.body, scope)
        except Return as leave:
            return leave.args[0]
        finally:
            self.frames.pop()
        return None

    @contextmanager
    def frame(self, name: str) -> Iterator[None]:
        """Push a traceback frame while other source code runs, such as a module. Raises RecursionError."""
        if len(self.frames) > MAX_DEPTH:
            raise RecursionError("maximum recursion depth exceeded")
        self.frames.append((name, self.at))
        try:
            yield
        finally:
            self.frames.pop()

    def tired(self) -> None:
        """Handle reaching the node limit: an infinite loop spins until a signal handler runs. Otherwise raises Busy."""
        self.nodes = 0
        if not (self.endless and self.spin()):
            raise Busy

    def total(self, node: ast.Call, scope: Scope) -> Any:
        """Return the result of `sum` if it can be computed without every item, and otherwise None."""
        return total(self, node, scope)

    # -- assignments ------------------------------------------------------------------------------------------------

    def assign(self, target: Any, value: Any, scope: Scope) -> None:
        """Execute `target = value`, including unpacking into several names."""
        if isinstance(target, ast.Name):
            scope.set(target.id, value)
        elif isinstance(target, ast.Tuple | ast.List):
            self._unpack(target, list(self.items(value)), scope)
        elif isinstance(target, ast.Subscript):
            owner, key = self.value(target.value, scope), self.value(target.slice, scope)
            if not isinstance(owner, Bulk):  # writing to a Bulk only touches its pages, and stores nothing readable
                owner[self.hashed(key)] = value if type(key) is not slice else self._spliced(owner, value)
        elif isinstance(target, ast.Attribute):
            set_attribute(self.value(target.value, scope), target.attr, value)
        else:
            raise Unfollowed("this assignment")

    def _spliced(self, owner: Any, values: Any) -> list[Any]:
        """Charge `owner[a:b] = values`, and return the values."""
        found = list(self.items(values))
        self.meter.budget.spend(len(self.meter.made(owner)) // 1024)
        return found

    def _unpack(self, target: Any, values: list[Any], scope: Scope) -> None:
        parts = target.elts
        star = next((index for index, part in enumerate(parts) if isinstance(part, ast.Starred)), None)
        if star is not None:
            after = len(parts) - star - 1
            end = len(values) - after
            values = [*values[:star], values[star:end], *values[end:]]
            parts = [part.value if isinstance(part, ast.Starred) else part for part in parts]
        if len(values) > len(parts):
            raise ValueError(f"too many values to unpack (expected {len(parts)})")
        if len(values) < len(parts):
            raise ValueError(f"not enough values to unpack (expected {len(parts)}, got {len(values)})")
        for part, value in zip(parts, values, strict=True):
            self.assign(part, value, scope)

    def _do_Assign(self, node: ast.Assign, scope: Scope) -> None:
        value = self.value(node.value, scope)
        for target in node.targets:
            self.assign(target, value, scope)

    def _do_AnnAssign(self, node: ast.AnnAssign, scope: Scope) -> None:
        if node.value is not None:
            self.assign(node.target, self.value(node.value, scope), scope)

    def _do_AugAssign(self, node: ast.AugAssign, scope: Scope) -> None:
        target: Any = node.target
        reading = type(target)(**{name: getattr(target, name) for name in target._fields})
        ast.copy_location(reading, target)
        value = self.value(node.value, scope)
        held = self.value(reading, scope)
        self.at = node
        if isinstance(held, list) and isinstance(node.op, ast.Add) and not hasattr(value, "weigh"):
            costs.call(self.meter, held.extend, value)
        else:
            held = self.binary(node.op, held, value)
        self.assign(target, held, scope)

    def _do_Delete(self, node: ast.Delete, scope: Scope) -> None:
        for target in node.targets:
            if isinstance(target, ast.Name):
                self.value(ast.copy_location(ast.Name(target.id, ast.Load()), target), scope)
                scope.shared.get(target.id, scope).names.pop(target.id, None)
            elif isinstance(target, ast.Subscript):
                del self.value(target.value, scope)[self.value(target.slice, scope)]
            else:
                raise Unfollowed("this 'del'")

    # -- simple statements ------------------------------------------------------------------------------------------

    def _do_Expr(self, node: ast.Expr, scope: Scope) -> None:
        self.value(node.value, scope)

    def _do_Pass(self, node: ast.Pass, scope: Scope) -> None:
        pass

    _do_Global = _do_Nonlocal = _do_Pass

    def _do_Break(self, node: ast.Break, scope: Scope) -> None:
        raise Break

    def _do_Continue(self, node: ast.Continue, scope: Scope) -> None:
        raise Continue

    def _do_Return(self, node: ast.Return, scope: Scope) -> None:
        raise Return(None if node.value is None else self.value(node.value, scope))

    def _do_Raise(self, node: ast.Raise, scope: Scope) -> None:
        if node.exc is None:
            if not self.handled:
                raise RuntimeError("No active exception to reraise")
            raise self.handled[-1]
        error = self.value(node.exc, scope)
        error = error() if isinstance(error, type) else error
        if node.cause is not None and isinstance(error, BaseException):
            error.__cause__ = self.value(node.cause, scope)
        self.at = node
        if not isinstance(error, BaseException):
            raise TypeError("exceptions must derive from BaseException")
        raise error

    def _do_Assert(self, node: ast.Assert, scope: Scope) -> None:
        if not self.value(node.test, scope):
            self.at = node.test
            raise AssertionError(*(() if node.msg is None else (self.value(node.msg, scope),)))

    def _do_Import(self, node: ast.Import, scope: Scope) -> None:
        for name in node.names:
            module = self.load(name.name)
            scope.set(name.asname or name.name.partition(".")[0], module if name.asname else self._top(name.name))

    def _top(self, name: str) -> Any:
        return self.load(name.partition(".")[0])

    def _do_ImportFrom(self, node: ast.ImportFrom, scope: Scope) -> None:
        module = self.load(node.module or "")
        for name in node.names:
            if name.name == "*":
                scope.names.update(module.names)
                self.starred = self.starred if "__file__" in module.names else module.name
                return
            if "__file__" in module.names and name.name not in module.names:
                raise ImportError(f"cannot import name '{name.name}' from '{module.name}' ({module.names['__file__']})")
            if name.name not in module.names:
                raise Unfollowed(f"{node.module}.{name.name}")
            scope.set(name.asname or name.name, module.names[name.name])

    # -- blocks -----------------------------------------------------------------------------------------------------

    def _do_If(self, node: ast.If, scope: Scope) -> None:
        self.run(node.body if self.value(node.test, scope) else node.orelse, scope)

    def _do_While(self, node: ast.While, scope: Scope) -> None:
        depth = len(self.whiles)
        self.whiles.append((node, scope))
        try:
            hurry(self, node, scope)
            while self.value(node.test, scope):
                if self._turn(node.body, scope):
                    break
            else:
                self.run(node.orelse, scope)
        except BaseException as error:
            if not isinstance(error, Busy):
                del self.whiles[depth:]
            raise
        del self.whiles[depth:]

    @property
    def endless(self) -> bool:
        """True inside a `while` loop whose condition is not a comparison, and so is assumed to be infinite."""
        return any(not isinstance(node.test, ast.Compare) for node, _ in self.whiles)

    def _do_For(self, node: ast.For, scope: Scope) -> None:
        for item in self.items(hurried(self, node, self.value(node.iter, scope), scope)):
            self.assign(node.target, item, scope)
            if self._turn(node.body, scope):
                return
        self.run(node.orelse, scope)

    def _turn(self, body: list[ast.stmt], scope: Scope) -> bool:
        """Run one iteration of a loop, and return True if the loop ends."""
        self.tick()
        try:
            self.run(body, scope)
        except Continue:
            pass
        except Break:
            return True
        return False

    def _do_FunctionDef(self, node: ast.FunctionDef, scope: Scope) -> None:
        value: Any = self.function(node.name, node, scope)
        for decorator in reversed(node.decorator_list):
            value = self.value(decorator, scope)(value)
        scope.set(node.name, value)

    _do_AsyncFunctionDef = _do_FunctionDef

    def _do_ClassDef(self, node: ast.ClassDef, scope: Scope) -> None:
        bases = tuple(self.value(base, scope) for base in node.bases)
        named = any(each.arg != "metaclass" for each in node.keywords)
        if named or any(not isinstance(base, type) for base in bases):
            raise Unfollowed("this class")
        if Enum in bases and len(bases) > 1:
            bases = (StrEnum,)
        bases = tuple(base for base in bases if base is not object) or (Walked,)
        if not all(issubclass(base, Walked | BaseException) for base in bases):
            raise Unfollowed(f"a class that extends {bases[0].__name__}")
        self.meter.budget.spend(CLASS_STEPS)
        inner = Scope({}, scope)
        self.run(node.body, inner)
        strange = next((each for each in inner.names if each.startswith("__") and each not in _DUNDERS), None)
        if strange:
            raise Unfollowed(f"the method {strange}")
        declared = [each for each in node.body if isinstance(each, ast.AnnAssign)]
        fields = {
            each.target.id: ast.unparse(each.annotation)
            for each in declared
            if isinstance(each.target, ast.Name) and not each.target.id.startswith("__")
        }
        if Record in bases:
            scope.set(node.name, record(node.name, list(fields), inner.names))
            return
        inner.names.pop("__slots__", None)
        names = {**inner.names, "__module__": "__main__", FIELDS: fields, OWN: True}
        made: Any = type(node.name, bases, names)
        for value in inner.names.values():
            function = value.__func__ if isinstance(value, staticmethod | classmethod) else value
            if isinstance(function, Function):
                function.owner, function.scope = made, scope
        for decorator in reversed(node.decorator_list):
            made = self.value(decorator, scope)(made)
        scope.set(node.name, made)

    def _do_With(self, node: ast.With, scope: Scope, index: int = 0) -> None:
        if index == len(node.items):
            self.run(node.body, scope)
            return
        item = node.items[index]
        manager = self.value(item.context_expr, scope)
        entered = manager.__enter__()
        if item.optional_vars is not None:
            self.assign(item.optional_vars, entered, scope)
        try:
            self._do_With(node, scope, index + 1)
        except NOT_THEIRS:
            raise
        except (Break, Continue, Return):
            manager.__exit__(None, None, None)
            raise
        except BaseException as error:
            if not manager.__exit__(type(error), error, None):
                raise
        else:
            manager.__exit__(None, None, None)

    _do_AsyncWith = _do_With
    _do_AsyncFor = _do_For

    def _do_Match(self, node: ast.Match, scope: Scope) -> None:
        value = self.value(node.subject, scope)
        for case in node.cases:
            if self._fits(case.pattern, value, scope) and (case.guard is None or self.value(case.guard, scope)):
                self.run(case.body, scope)
                return

    def _fits(self, pattern: Any, value: Any, scope: Scope) -> bool:
        """Return whether a value matches a `case` pattern, and bind the pattern's names."""
        if isinstance(pattern, ast.MatchValue):
            return bool(self.value(pattern.value, scope) == value)
        if isinstance(pattern, ast.MatchSingleton):
            return pattern.value is value
        if isinstance(pattern, ast.MatchOr):
            return any(self._fits(each, value, scope) for each in pattern.patterns)
        if isinstance(pattern, ast.MatchSequence) and not any(isinstance(p, ast.MatchStar) for p in pattern.patterns):
            same = isinstance(value, (list, tuple)) and len(value) == len(pattern.patterns)
            return same and all(self._fits(p, each, scope) for p, each in zip(pattern.patterns, value, strict=True))
        if not isinstance(pattern, ast.MatchAs):
            raise Unfollowed("this 'case'")
        fits = pattern.pattern is None or self._fits(pattern.pattern, value, scope)
        if fits and pattern.name:
            scope.set(pattern.name, value)
        return fits

    def _do_Try(self, node: ast.Try, scope: Scope) -> None:
        try:
            self._guarded(node, scope)
        except NOT_THEIRS:
            raise
        except BaseException:
            self.run(node.finalbody, scope)
            raise
        self.run(node.finalbody, scope)

    def _guarded(self, node: ast.Try, scope: Scope) -> None:
        try:
            self.run(node.body, scope)
        except UnknownPackage as error:
            # A `try` that contains only imports marks the package as optional.
            if not all(isinstance(each, ast.Import | ast.ImportFrom) for each in node.body):
                raise
            self._caught(node, ModuleNotFoundError(str(error)), scope)
            return
        except (*NOT_THEIRS, Break, Continue, Return):
            raise
        except BaseException as error:
            self._caught(node, error, scope)
            return
        self.run(node.orelse, scope)

    def _caught(self, node: ast.Try, error: BaseException, scope: Scope) -> None:
        """Run the `except` clause that matches an exception, or re-raise it if none does."""
        for handler in node.handlers:
            if handler.type is None or isinstance(error, self.value(handler.type, scope)):
                self._handle(handler, error, scope)
                return
        raise error

    def _handle(self, handler: ast.ExceptHandler, error: BaseException, scope: Scope) -> None:
        if handler.name:
            scope.set(handler.name, error)
        self.handled.append(error)
        trace = self.trace
        try:
            self.run(handler.body, scope)
        except Exception as later:
            if later is not error and trace is not None and trace[0] is error:
                vars(later).setdefault("earlier", (error, trace[1][len(self.frames) - 1 :]))
            raise
        finally:
            self.handled.pop()


def _declared(scope: Scope, name: str, kind: str) -> Scope:
    """Return the scope that holds a name declared `global` or `nonlocal`."""
    if kind == "global":
        return scope.module
    while name not in scope.names and scope.outer is not None:
        scope = scope.outer
    return scope


def bound(function: Function, args: tuple[Any, ...], named: dict[str, Any]) -> dict[str, Any]:
    """Bind arguments to a function's parameters. Raises TypeError with Python's message."""
    spec, name = function.node.args, function.__name__ + "()"
    defaults, named_defaults = function.defaults
    places = [each.arg for each in (*spec.posonlyargs, *spec.args)]
    found = dict(zip(places, args, strict=False))
    if spec.vararg:
        found[spec.vararg.arg] = args[len(places) :]
    elif len(args) > len(places):
        plural, were = ("" if len(places) == 1 else "s"), ("was" if len(args) == 1 else "were")
        raise TypeError(f"{name} takes {len(places)} positional argument{plural} but {len(args)} {were} given")
    only = [each.arg for each in spec.kwonlyargs]
    extra = {}
    for key, value in named.items():
        if key in found and key in places:
            raise TypeError(f"{name} got multiple values for argument '{key}'")
        if key in places or key in only:
            found[key] = value
        elif spec.kwarg:
            extra[key] = value
        else:
            raise TypeError(f"{name} got an unexpected keyword argument '{key}'")
    for key, value in zip(places[len(places) - len(defaults) :], defaults, strict=True):
        found.setdefault(key, value)
    for key, value in zip(only, named_defaults, strict=True):
        found.setdefault(key, value)
    if spec.kwarg:
        found[spec.kwarg.arg] = extra
    missing = [key for key in places if key not in found]
    if missing:
        words = " and ".join([", ".join(f"'{key}'" for key in missing[:-1]), f"'{missing[-1]}'"][len(missing) == 1 :])
        plural = "" if len(missing) == 1 else "s"
        raise TypeError(f"{name} missing {len(missing)} required positional argument{plural}: {words}")
    return found
