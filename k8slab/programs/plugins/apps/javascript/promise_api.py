"""The `Promise` API that scripts use."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from k8slab.programs.plugins.apps.javascript.classes import kind
from k8slab.programs.plugins.apps.javascript.promises import DONE, FAILED, PENDING, Promise
from k8slab.programs.plugins.apps.javascript.values import UNDEFINED, Native, Thing, Thrown, native, silent, type_of
from k8slab.programs.plugins.apps.python.limits import Unfollowed


def promises(walker: Any) -> Native:
    """Return the `Promise` constructor."""
    loop = walker.loop

    def make(action: Any) -> Promise:
        made = Promise(loop)
        resolve = native(silent(lambda value=UNDEFINED: made.settle(DONE, value)), "resolve")
        reject = native(silent(lambda value=UNDEFINED: made.settle(FAILED, value)), "reject")
        try:
            walker.call(action, UNDEFINED, [resolve, reject])
        except Thrown as thrown:
            made.settle(FAILED, thrown.value)
        return made

    def then(this: Promise, done: Any = UNDEFINED, failed: Any = UNDEFINED) -> Promise:
        made = Promise(loop)

        def go_on() -> None:
            action = done if this.state == DONE else failed
            if type_of(action) != "function":
                made.settle(this.state, this.value)
                return
            try:
                made.settle(DONE, walker.call(action, UNDEFINED, [this.value]))
            except Thrown as thrown:
                made.settle(FAILED, thrown.value)

        this.after(go_on)
        return made

    def after(this: Promise, action: Any) -> Promise:
        def act(*_: Any) -> Any:
            walker.call(action, UNDEFINED, [])
            return this

        return then(this, native(act), native(act))

    def settled(state: str, value: Any = UNDEFINED) -> Promise:
        made = Promise(loop)
        made.settle(state, value)
        return made

    def joined(values: Any, first: str = "", told: bool = False) -> Promise:
        made, parts = Promise(loop), [each if isinstance(each, Promise) else settled(DONE, each) for each in values]

        def look(part: Promise) -> Callable[[], None]:
            def act() -> None:
                if first == "any" and part.state == FAILED:
                    raise Unfollowed("Promise.any() with a rejected promise")
                if first or (part.state == FAILED and not told):
                    made.settle(part.state, part.value)
                elif made.state == PENDING and all(each.state != PENDING for each in reversed(parts)):
                    made.settle(DONE, [_settled_result(each) if told else each.value for each in parts])

            return act

        for part in parts:
            part.after(look(part))
        if not parts:
            made.settle(DONE, [])
        return made

    found = kind(
        "Promise", make, resolve=lambda value=UNDEFINED: settled(DONE, value),
        reject=lambda value=UNDEFINED: settled(FAILED, value), all=joined, race=lambda values: joined(values, "race"),
        any=lambda values: joined(values, "any"), allSettled=lambda values: joined(values, told=True),
    )  # fmt: skip
    found.items["prototype"].items = {
        "then": Native(then), "finally": Native(after),
        "catch": Native(lambda this, failed=UNDEFINED: then(this, UNDEFINED, failed)),
    }  # fmt: skip
    return found


def _settled_result(part: Promise) -> Thing:
    return Thing({"status": part.state, "value" if part.state == DONE else "reason": part.value})
