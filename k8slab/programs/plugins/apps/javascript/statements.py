"""JavaScript statements: variables, loops, conditionals and exceptions."""

from __future__ import annotations

from typing import Any

from k8slab.programs.plugins.apps.javascript.members import Members
from k8slab.programs.plugins.apps.javascript.scope import Jump, Return, Scope, Walk
from k8slab.programs.plugins.apps.javascript.syntax import Node
from k8slab.programs.plugins.apps.javascript.values import UNDEFINED, Function, Thing, Thrown, same, text, truthy


class Statements(Members):
    """The part of the interpreter that executes statements."""

    endless = 0
    """The number of enclosing infinite loops."""

    def _expression(self, scope: Scope, node: Node) -> Walk:
        return (yield from self.value(node, scope))

    def _block(self, scope: Scope, statements: tuple[Node, ...]) -> Walk:
        return (yield from self.run(statements, Scope({}, scope)))

    def _variables(self, scope: Scope, kind: str, parts: tuple[Any, ...]) -> Walk:
        for target, node in parts:
            value = (yield from self.value(node, scope)) if node else UNDEFINED
            if isinstance(value, Function) and target[0] == "name" and not value.name:
                value.items["name"] = target[1]
            yield from self.bind(target, value, scope, kind)
        return UNDEFINED

    def bind(self, target: Node, value: Any, scope: Scope, kind: str = "") -> Walk:
        """Assign a value to a variable, property or pattern. A `kind` such as `let` declares new variables."""
        if target[0] == "name":
            self._name_gets(target[1], value, scope, kind)
        elif target[0] == "member":
            holder = yield from self.value(target[1], scope)
            self.set(holder, (yield from self.value(target[2], scope)), value)
        elif target[0] == "assign":
            value = (yield from self.value(target[3], scope)) if value is UNDEFINED else value
            yield from self.bind(target[2], value, scope, kind)
        elif target[0] == "array":
            items = self.each(value)
            for place, part in enumerate(target[1]):
                if part[0] == "spread":
                    yield from self.bind(part[1], items[place:], scope, kind)
                elif part != ("name", "undefined"):
                    yield from self.bind(part, items[place] if place < len(items) else UNDEFINED, scope, kind)
        else:
            yield from self._take_apart(target, value, scope, kind)

    def _take_apart(self, target: Node, value: Any, scope: Scope, kind: str) -> Walk:
        if value is None or value is UNDEFINED:
            raise self.error("TypeError", f"Cannot destructure '{text(value)}' as it is {text(value)}.")
        taken = []
        for how, key, part in target[1]:
            if how == "spread":
                rest = {name: self.get(value, name) for name in self.keys(value) if name not in taken}
                yield from self.bind(part, Thing(rest), scope, kind)
                continue
            name = text((yield from self.value(key, scope)))
            taken.append(name)
            yield from self.bind(part, self.get(value, name), scope, kind)

    def _name_gets(self, name: str, value: Any, scope: Scope, kind: str) -> None:
        if kind == "var":
            while not scope.calls and scope.around is not None and scope.around.around is not None:
                scope = scope.around
        holder = scope if kind else scope.holder(name)
        if holder is None:
            holder = scope
            while holder.around is not None:
                holder = holder.around
        elif not kind and name in holder.fixed:
            raise self.error("TypeError", "Assignment to constant variable.")
        elif kind in ("let", "const") and name in holder.fixed and holder.around is not None:
            raise self.error("SyntaxError", f"Identifier '{name}' has already been declared")
        if kind == "const":
            holder.fixed.add(name)
        holder.names[name] = value

    def _if(self, scope: Scope, condition: Node, yes: Node, no: Node | None) -> Walk:
        chosen = yes if truthy((yield from self.value(condition, scope))) else no
        return (yield from self.run((chosen,), Scope({}, scope))) if chosen else UNDEFINED

    def _turn(self, body: Node, scope: Scope, label: str) -> Walk:
        """Run one iteration of a loop, and return True if the loop ends."""
        try:
            yield from self.run((body,), scope)
        except Jump as jump:
            kind, named = jump.args
            if named and named != label:
                raise
            return kind == "break"
        return False

    def _for(
        self, scope: Scope, start: Node | None, condition: Node | None, step: Node | None, body: Node, label: str = ""
    ) -> Walk:
        inner = Scope({}, scope)
        if start is not None:
            yield from self.value(start, inner)
        endless = condition is None or condition[0] == "value"
        self.endless += endless
        while condition is None or truthy((yield from self.value(condition, inner))):
            # Each iteration gets its own variables, because closures capture them.
            turn = Scope(dict(inner.names), scope)
            if (yield from self._turn(body, turn, label)):
                break
            inner = Scope({name: turn.names[name] for name in inner.names}, scope)
            if step is not None:
                yield from self.value(step, inner)
        self.endless -= endless
        return UNDEFINED

    def _do(self, scope: Scope, body: Node, condition: Node, label: str = "") -> Walk:
        while not (yield from self._turn(body, Scope({}, scope), label)):
            if not truthy((yield from self.value(condition, scope))):
                break
        return UNDEFINED

    def _each(self, scope: Scope, kind: str, start: Node, values: Node, body: Node, label: str = "") -> Walk:
        value = yield from self.value(values, scope)
        target = start[2][0][0] if start[0] == "variables" else start[1]
        for item in self.keys(value) if kind == "in" else value if isinstance(value, list) else self.each(value):
            inner = Scope({}, scope)
            yield from self.bind(target, item, inner, start[1] if start[0] == "variables" else "")
            if (yield from self._turn(body, inner, label)):
                break
        return UNDEFINED

    def _labelled(self, scope: Scope, label: str, statement: Node) -> Walk:
        _, node = statement
        if node[0] in ("for", "do", "each"):
            return (yield from getattr(self, f"_{node[0]}")(scope, *node[1:], label=label))
        try:
            return (yield from self.value(node, scope))
        except Jump as jump:
            if jump.args[1] != label:
                raise
            return UNDEFINED

    def _return(self, scope: Scope, node: Node | None) -> Walk:
        raise Return((yield from self.value(node, scope)) if node else UNDEFINED)

    def _import(self, scope: Scope, source: str, wanted: tuple[tuple[str, str], ...]) -> Walk:
        found = self.loader(source)
        for name, own in wanted:
            scope.names[own] = found if name in ("*", "default") else self.get(found, name)
        return UNDEFINED
        yield

    def _break(self, scope: Scope, label: str) -> Walk:
        raise Jump("break", label)
        yield

    def _continue(self, scope: Scope, label: str) -> Walk:
        raise Jump("continue", label)
        yield

    def _throw(self, scope: Scope, node: Node) -> Walk:
        line = self.line
        raise Thrown((yield from self.value(node, scope)), line)

    def _try(self, scope: Scope, body: Any, target: Node | None, handler: Any, ending: Any) -> Walk:
        try:
            try:
                value = yield from self.run(body, Scope({}, scope))
            except Thrown as thrown:
                if handler is None:
                    raise
                inner = Scope({}, scope)
                if target is not None:
                    yield from self.bind(target, thrown.value, inner, "let")
                value = yield from self.run(handler, inner)
        except (Thrown, Return, Jump):  # `finally` must not see Ctrl-C, the budget's end or process.exit().
            yield from self.run(ending or (), Scope({}, scope))
            raise
        yield from self.run(ending or (), Scope({}, scope))
        return value

    def _switch(self, scope: Scope, node: Node, cases: tuple[Any, ...]) -> Walk:
        value = yield from self.value(node, scope)
        chosen = next((place for place, (test, _) in enumerate(cases) if test is None), len(cases))
        for place, (test, _) in enumerate(cases):
            if test is not None and same(value, (yield from self.value(test, scope))):
                chosen = place
                break
        inner = Scope({}, scope)
        try:
            for _, body in cases[chosen:]:
                yield from self.run(body, inner)
        except Jump as jump:
            if jump.args != ("break", ""):
                raise
        return UNDEFINED
