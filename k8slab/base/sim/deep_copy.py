"""Deep copies of whole clusters, three times as fast as ``copy.deepcopy``.

The object is pickled, which runs in C, and immediately unpickled. Immutable objects are shared instead of copied, as
``copy.deepcopy`` does with classes and functions. So a learner's notebook code, including lambdas, can be part of a
copy although pickle cannot serialize it.
"""

from __future__ import annotations

import io
import pickle
import weakref
from array import array
from collections.abc import Callable, Mapping
from copy import deepcopy
from functools import partial
from random import Random
from types import BuiltinFunctionType, CodeType, FunctionType, MethodType
from typing import Any, TypeVar

from k8slab.base.sim.gc_tuning import undisturbed

Whole = TypeVar("Whole")
Reduced = tuple[Callable[..., Any], tuple[Any, ...]]

#: Types whose instances are shared instead of copied, as in ``copy.deepcopy``.
ATOMS = (type, FunctionType, BuiltinFunctionType, CodeType, property, weakref.ref)
#: Special methods with which a class customizes how its instances are created or their attributes are set.
OWN_WAYS = ("__new__", "__reduce__", "__reduce_ex__", "__getstate__", "__setstate__", "__setattr__")


class OwnWayError(TypeError):
    """Raised when an object has a custom ``__deepcopy__``, which only ``copy.deepcopy`` can honor."""


class Mould:
    """A snapshot of an object, from which any number of deep copies can be made.

    An object whose ``unchanging`` attribute is true is treated as immutable and shared between the copies.

    >>> mould = Mould({"name": "web", "greet": lambda: "hello"})
    >>> one, other = mould.cast(), mould.cast()
    >>> one["greet"](), one == other, one is other
    ('hello', True, False)
    """

    __slots__ = ("_shared", "_text")

    def __init__(self, whole: Any, shared_types: tuple[type, ...] = ()) -> None:
        """Snapshot ``whole``. The instances of ``shared_types`` are shared too.

        Raise TypeError or pickle.PicklingError if a part cannot be copied, such as an open file.
        """
        text = io.BytesIO()
        writer = _Writer(text, shared_types)
        with undisturbed():
            writer.dump(whole)
            # The memo references every pickled object, which the garbage collector would have to scan.
            writer.clear_memo()
        self._text, self._shared = text.getvalue(), writer.shared

    def __getstate__(self) -> tuple[bytes, list[Any]]:
        # MethodType is the only class that pickle cannot look up by name.
        return self._text, [None if one is MethodType else one for one in self._shared]

    def __setstate__(self, state: tuple[bytes, list[Any]]) -> None:
        self._text, self._shared = state[0], [MethodType if one is None else one for one in state[1]]

    def share_streams(self, earlier: Mould) -> None:
        """Reuse an earlier snapshot's equal states of random streams, which take most of a snapshot's memory."""
        known = {one: one for one in earlier._shared if type(one) is tuple}
        self._shared = [known.setdefault(one, one) if type(one) is tuple else one for one in self._shared]

    def cast(self, substitutes: Mapping[int, object] | None = None) -> Any:
        """Return a new deep copy of the snapshot. ``substitutes`` replaces shared objects, by their ``id``."""
        things = [substitutes.get(id(one), one) for one in self._shared] if substitutes else self._shared
        with undisturbed():
            return _Reader(io.BytesIO(self._text), things).load()


def twin(whole: Whole) -> Whole:
    """Return a deep copy. Raise TypeError or pickle.PicklingError as `Mould` does."""
    try:
        copied: Whole = Mould(whole).cast()
    except OwnWayError:
        return deepcopy(whole)
    return copied


def copier(whole: Whole) -> Callable[[], Whole]:
    """Return a function that makes deep copies of an object that no longer changes, faster than `twin` does."""
    try:
        return Mould(whole).cast
    except OwnWayError:
        return partial(deepcopy, whole)


def shared(index: int) -> Any:
    """Mark a shared object in the pickle. The unpickler substitutes the object, so this is never called."""
    raise LookupError(index)


def stream(index: int) -> Random:
    """Mark a random stream in the pickle. The stream's state of 625 numbers is shared, not serialized."""
    raise LookupError(index)


class _Writer(pickle.Pickler):
    def __init__(self, text: io.BytesIO, shared_types: tuple[type, ...]) -> None:
        super().__init__(text, pickle.HIGHEST_PROTOCOL)
        self._shared_types = shared_types
        self.shared: list[Any] = []
        self._ways: dict[type, Way] = {}

    def reducer_override(self, obj: Any) -> Any:
        kind = type(obj)
        way = self._ways.get(kind)
        if way is None:
            way = self._ways[kind] = _Writer.keep if issubclass(kind, self._shared_types) else _copy_strategy(kind)
        return NotImplemented if way is _plainly else way(self, obj)

    def keep(self, obj: Any, stand_in: Callable[[int], Any] = shared) -> Any:
        if obj is shared or obj is stream:
            return NotImplemented
        self.shared.append(obj)
        return stand_in, (len(self.shared) - 1,)


class _Reader(pickle.Unpickler):
    def __init__(self, text: io.BytesIO, things: list[Any]) -> None:
        super().__init__(text)
        self._things = things

    def find_class(self, module: str, name: str) -> Any:
        if module != __name__:
            return super().find_class(module, name)
        # A bound method of the unpickler would form a reference cycle that keeps all its objects alive until the next
        # garbage collection.
        return self._things.__getitem__ if name == "shared" else partial(_resumed, self._things)


def _resumed(states: list[Any], index: int) -> Random:
    made = Random.__new__(Random)
    made.setstate(states[index])
    return made


Way = Callable[[_Writer, Any], Any]


def _copy_strategy(kind: type) -> Way:
    """Return the copy strategy for instances of a class."""
    if issubclass(kind, ATOMS):
        return _Writer.keep
    if hasattr(kind, "unchanging"):
        return _share_if_immutable
    # An array, such as a load's response times, has __deepcopy__ too, but pickle copies it correctly.
    if hasattr(kind, "__deepcopy__") and kind is not array:
        return _by_custom_deepcopy
    if _is_ordinary(kind):
        return _attribute_by_attribute
    return {MethodType: _method, Random: _random}.get(kind, _plainly)


def _is_ordinary(kind: type) -> bool:
    """Return whether this is a k8slab class with a ``__dict__`` and no custom pickling or attribute hooks."""
    is_plain = all(getattr(kind, name, None) is getattr(object, name, None) for name in OWN_WAYS)
    return is_plain and bool(kind.__dictoffset__) and kind.__module__.startswith("k8slab.")


def _attribute_by_attribute(writer: _Writer, obj: Any) -> Any:
    """Make pickle set attributes one by one, which gives faster lookups than filling `__dict__`."""
    make, arguments, state, *_ = obj.__reduce_ex__(pickle.HIGHEST_PROTOCOL)
    # Pickle calls setattr for the second item of a state pair, which is meant for slots.
    return make, arguments, (None, state) if isinstance(state, dict) else state


def _plainly(writer: _Writer, obj: Any) -> Any:
    return NotImplemented


def _share_if_immutable(writer: _Writer, obj: Any) -> Any:
    return writer.keep(obj) if obj.unchanging else NotImplemented


def _by_custom_deepcopy(writer: _Writer, obj: Any) -> Any:
    if obj.__deepcopy__({}) is not obj:
        raise OwnWayError(f"a {type(obj).__name__} copies itself in its own way")
    return writer.keep(obj)


def _method(writer: _Writer, obj: Any) -> Reduced:
    return MethodType, (obj.__func__, obj.__self__)


def _random(writer: _Writer, obj: Any) -> Any:
    return writer.keep(obj.getstate(), stream)
