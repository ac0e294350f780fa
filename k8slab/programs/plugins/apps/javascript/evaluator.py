"""The JavaScript evaluator. It is built from Python generators, so that `await` can suspend and resume."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from k8slab.programs.plugins.apps.javascript import unsupported
from k8slab.programs.plugins.apps.javascript.expressions import Expressions
from k8slab.programs.plugins.apps.javascript.promises import DONE, Promise
from k8slab.programs.plugins.apps.javascript.scope import Return, Scope, Short, Walk
from k8slab.programs.plugins.apps.javascript.statements import Statements
from k8slab.programs.plugins.apps.javascript.syntax import Node
from k8slab.programs.plugins.apps.javascript.values import UNDEFINED, Function, Native, Thing, native, text
from k8slab.programs.plugins.apps.python.limits import MAX_NODES, Busy, Unfollowed


class Walker(Statements, Expressions):
    """A tree-walking evaluator of statements and expressions."""

    nodes = 0

    def run(self, statements: tuple[Node, ...], scope: Scope) -> Walk:
        """Run statements, and return the value of the last expression."""
        for _, node in statements:
            if node[0] == "declare" and node[1][0] == "function":
                scope.names[node[1][1]] = self.function(node[1], scope)
            elif node[:2] == ("variables", "var") and scope.calls:
                scope.names = {each[1]: UNDEFINED for each, _ in node[2] if each[0] == "name"} | scope.names
        last: Any = UNDEFINED
        for line, node in statements:
            self.line = line
            last = yield from self.value(node, scope)
        return last

    def value(self, node: Node, scope: Scope) -> Walk:
        """Evaluate a syntax node."""
        self.nodes += 1
        self.heap.budget.spend(2)
        if self.nodes > MAX_NODES:
            raise Busy
        kind = node[0]
        if kind == "value":
            return node[1]
        if kind == "name":
            return self.named(node[1], scope)
        action: Callable[..., Walk] = getattr(self, f"_{kind}")
        return (yield from action(scope, *node[1:]))

    def named(self, name: str, scope: Scope) -> Any:
        """Return the value of a variable."""
        if name == "undefined":
            return UNDEFINED
        holder = scope.holder(name)
        if holder is None and name in unsupported.GLOBALS:
            raise Unfollowed(name)
        if holder is None:
            raise self.error("ReferenceError", f"{name} is not defined")
        return holder.names[name]

    # -- functions --------------------------------------------------------------------------------------------------

    def function(self, node: Node, scope: Scope) -> Function:
        """Create a closure from a function's syntax node."""
        holder = scope.holder("this")
        self.heap.budget.spend(8)
        return Function(node, scope, holder.names["this"] if holder is not None else UNDEFINED, self.call)

    def call(self, function: Any, this: Any, arguments: list[Any]) -> Any:
        """Call a function and return its result, which is a promise for an async function."""
        if isinstance(function, Native):
            return self.heap.call(function, this, arguments)
        if not isinstance(function, Function):
            raise self.error("TypeError", f"{text(function)} is not a function")
        if function.is_class:
            raise self.error("TypeError", f"Class constructor {function.name} cannot be invoked without 'new'")
        walk = self._body(function, this, arguments)
        return self.loop.task(walk) if function.node[5] else self.finished(walk)

    def finished(self, walk: Walk) -> Any:
        """Run an evaluation to completion and return its value. An `await` in it is an error."""
        try:
            next(walk)
        except StopIteration as end:
            return end.value
        except RecursionError:
            self.heap.budget.spend(5000)  # A stack overflow is slow, and a script can catch it and recurse again.
            raise self.error("RangeError", "Maximum call stack size exceeded") from None
        raise self.error("SyntaxError", "await is only valid in async functions and the top level bodies of modules")

    def _body(self, function: Function, this: Any, arguments: list[Any]) -> Walk:
        _, _, parameters, body, arrow, _ = function.node
        names = {"this": function.this if arrow else this}
        if not arrow:
            names["arguments"] = arguments
            names["super"] = function.home
        scope = Scope(names, function.scope, True)
        for place, parameter in enumerate(parameters):
            given = arguments[place] if place < len(arguments) else UNDEFINED
            if parameter[0] == "spread":
                yield from self.bind(parameter[1], arguments[place:], scope, "let")
            else:
                yield from self.bind(parameter, given, scope, "let")
        try:
            yield from self.run(body, scope)
        except Return as back:
            return back.args[0]
        return UNDEFINED

    def _function(self, scope: Scope, *node: Any) -> Walk:
        made = self.function(("function", *node), inner := Scope({}, scope))
        inner.names[node[0] if scope.holder(node[0]) is None else ""] = made  # A named function can call itself.
        return made
        yield

    def _declare(self, scope: Scope, node: Node) -> Walk:
        if node[0] == "class":
            scope.names[node[1]] = yield from self.value(node, scope)
        return UNDEFINED

    def _class(self, scope: Scope, name: str, base: Node | None, members: tuple[Any, ...]) -> Walk:
        parent = (yield from self.value(base, scope)) if base else None
        shape = Thing({}, parent.items.get("prototype") if parent else None, name)
        made = Function(("function", name, (), (), False, False), scope, UNDEFINED, self.call, shape)
        made.is_class, made.base, made.proto = True, parent, parent
        made.items["prototype"], shape.items["constructor"] = shape, made
        inner = Scope({name: made} if name else {}, scope)
        fields = []
        for kind, static, key, body in members:
            word = text((yield from self.value(key, inner)))
            target = made if static else shape
            if kind == "field":
                if static:
                    target.items[word] = (yield from self.value(body, inner)) if body else UNDEFINED
                else:
                    fields.append((word, body))
                continue
            function = self.function(body, inner)
            function.home = target.proto
            if kind == "method" and word == "constructor" and not static:
                made.node, made.scope, made.home = body, inner, shape.proto
            else:
                self.define(target, kind if kind != "method" else "value", word, function)
        made.fields = (inner, tuple(fields))
        made.items["name"] = name
        return made

    def make(self, function: Any, arguments: list[Any], thing: Thing | None = None) -> Any:
        """Construct an object, like `new`."""
        if isinstance(function, Native) and function.makes is not None:
            made = self.heap.call(native(function.makes, function.name), UNDEFINED, arguments)
            if thing is None:
                return made
            if not isinstance(made, Thing) or made.data is not None:
                raise Unfollowed(f"extending {function.name}")
            thing.items, thing.data = {**made.items, **thing.items}, made.data
            return thing
        if isinstance(function, Native):
            return self.call(function, UNDEFINED, arguments)
        if not isinstance(function, Function) or function.node[4]:
            raise self.error("TypeError", f"{text(function) if function else 'undefined'} is not a constructor")
        shape = function.items["prototype"]
        thing = thing if thing is not None else Thing({}, shape, function.name)
        if function.base is None or function.node[3]:
            if function.base is None:
                self._fill(function, thing)
            result = self.finished(self._body(function, thing, arguments))
            return result if isinstance(result, Thing) else thing
        self.make(function.base, arguments, thing)
        self._fill(function, thing)
        return thing

    def _fill(self, function: Function, thing: Thing) -> None:
        """Initialize an object's class fields."""
        if function.fields:
            scope = Scope({"this": thing}, function.fields[0], True)
            for word, body in function.fields[1]:
                thing.items[word] = self.finished(self.value(body, scope)) if body else UNDEFINED

    def _new(self, scope: Scope, target: Node, arguments: tuple[Node, ...]) -> Walk:
        function = yield from self.value(target, scope)
        return self.make(function, (yield from self.collected(arguments, scope)))

    def _call(self, scope: Scope, target: Node, arguments: tuple[Node, ...], optional: bool, line: int) -> Walk:
        if target == ("super",):
            return (yield from self._above(scope, arguments))
        this: Any = UNDEFINED
        if target[0] == "member":
            this = self.named("this", scope) if target[1] == ("super",) else UNDEFINED
            holder = yield from self.value(target[1], scope)
            if target[3] and (holder is None or holder is UNDEFINED):
                raise Short
            this = holder if target[1] != ("super",) else this
            function = self.get(holder, (yield from self.value(target[2], scope)))
        else:
            function = yield from self.value(target, scope)
        if optional and (function is None or function is UNDEFINED):
            raise Short
        given = yield from self.collected(arguments, scope)
        self.line = line
        if isinstance(function, Native):
            unsupported.check_call(function, given, written(target))
        elif not isinstance(function, Function):
            if unsupported.is_builtin(this if function is UNDEFINED else function):
                raise Unfollowed(f"{written(target)}(), if it exists")
            raise self.error("TypeError", f"{written(target)} is not a function")
        return self.call(function, this, given)

    def _above(self, scope: Scope, arguments: tuple[Node, ...]) -> Walk:
        """Run `super(...)`, which calls the parent class's constructor on the object."""
        this = self.named("this", scope)
        home = self.named("super", scope)
        given = yield from self.collected(arguments, scope)
        above = home.items.get("constructor") if isinstance(home, Thing) else None
        if above is not None:
            self.make(above, given, this)
        own = next((each for each in _makers(this) if each.base is above), None)
        if own is not None:
            self._fill(own, this)
        return UNDEFINED

    def collected(self, items: tuple[Node, ...], scope: Scope) -> Walk:
        """Evaluate a list of expressions, expanding spread elements."""
        found: list[Any] = []
        for item in items:
            if item[0] == "spread":
                found.extend(self.each((yield from self.value(item[1], scope))))
            else:
                found.append((yield from self.value(item, scope)))
        return found

    def _await(self, scope: Scope, node: Node) -> Walk:
        value = yield from self.value(node, scope)
        if not isinstance(value, Promise):
            value, result = Promise(self.loop), value
            value.settle(DONE, result)
        return (yield value)


def _makers(thing: Any) -> list[Any]:
    """Return the constructors in an object's prototype chain, its own first."""
    found = []
    shape = thing.proto if isinstance(thing, Thing) else None
    while shape is not None:
        made = shape.items.get("constructor")
        if isinstance(made, Function):
            found.append(made)
        shape = shape.proto
    return found


def written(node: Node) -> str:
    """Format an expression for an error message, such as `app.listen`."""
    if node[0] == "member":
        member = f".{node[2][1]}" if node[2][0] == "value" else "[...]"
        return f"{written(node[1])}{member}"
    if node[0] in ("call", "chain"):
        return f"{written(node[1])}(...)" if node[0] == "call" else written(node[1])
    return str(node[1]) if node[0] in ("name", "value") else "(intermediate value)"
