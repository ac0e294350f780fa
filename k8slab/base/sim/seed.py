"""Named random streams: the source of all randomness in a lab, derived from one seed.

A stream depends only on the seed and its name, so adding a consumer does not affect the other streams.
"""

from __future__ import annotations

import hashlib
from random import Random
from typing import Any

#: The alphabet of Kubernetes name suffixes: no vowels, no look-alikes (apimachinery/pkg/util/rand).
ALPHANUMS = "bcdfghjklmnpqrstvwxz2456789"


class Streams:
    """Random streams by name.

    >>> one, other = Streams(7), Streams(7)
    >>> one.stream("scheduler").random() == other.stream("scheduler").random()
    True
    >>> len(one.suffix("pods", 5))
    5
    """

    __slots__ = ("_marks", "_streams", "seed", "turn")

    def __init__(self, seed: int, turn: int | str = 0) -> None:
        """Create the streams for a seed.

        A different ``turn`` gives different streams, for a lab that resumes from saved state.
        """
        self.seed = seed
        self.turn = turn
        self._marks: dict[str, Any] | None = None
        self._streams: dict[str, Random] = {}

    def stream(self, name: str) -> Random:
        """Return the named stream; every call returns the same object."""
        found = self._streams.get(name)
        if found is None:
            found = self.begin(name)
        if self._marks is not None and name not in self._marks:
            self._marks[name] = found.getstate()
        return found

    def begin(self, name: str, after: str = "") -> Random:
        """Reseed the named stream and return it. ``after`` is mixed into the new seed."""
        found = self._streams[name] = Random(self._seed_of(name + after))
        return found

    def reseed(self, seed: int) -> None:
        """Give all streams new random numbers from now on. Keys and named UIDs stay the same."""
        # Earlier turns stay part of the new one, so that a seed that is used twice does not repeat UIDs.
        self.turn = f"{self.turn}+{seed}"
        for name, stream in self._streams.items():
            stream.seed(self._seed_of(name))

    def _seed_of(self, name: str) -> int:
        turn = f"{self.turn}/" if self.turn else ""
        return int.from_bytes(hashlib.sha256(f"{self.seed}/{turn}{name}".encode()).digest()[:16])

    def mark(self, *held: str) -> None:
        """Start saving stream states for `rewind`.

        Streams named in ``held`` are saved now, because callers hold references to them; the others are saved on first
        use.
        """
        self._marks = None
        self._marks = {name: self.stream(name).getstate() for name in held}

    def rewind(self, back: bool, but: str = "") -> None:
        """Stop saving states. With ``back``, restore every stream except ``but`` to the state that `mark` saved."""
        marks, self._marks = self._marks or {}, None
        for name, state in marks.items():
            if back and name != but:
                self._streams[name].setstate(state)

    def secret(self, name: str) -> int:
        """Derive a 256-bit key from the seed and ``name``, without advancing any stream."""
        return int.from_bytes(hashlib.sha256(f"{self.seed}/secret/{name}".encode()).digest())

    def uid(self, name: str = "uid") -> str:
        """Return a version-4 UUID drawn from the stream ``name``."""
        return _uuid(self.stream(name).getrandbits(128))

    def named_uid(self, name: str) -> str:
        """Derive a stable version-4 UUID from the seed and ``name``, without advancing any stream."""
        return _uuid(self.secret(name) >> 128)

    def suffix(self, name: str, length: int = 5) -> str:
        """Return a random name suffix like the one that ``generateName`` appends."""
        rng = self.stream(name).random
        return "".join(ALPHANUMS[int(rng() * 27)] for _ in range(length))


def uuid_text(digits: str) -> str:
    """Format the first 32 hexadecimal digits as a UUID with dashes."""
    return f"{digits[:8]}-{digits[8:12]}-{digits[12:16]}-{digits[16:20]}-{digits[20:32]}"


def _uuid(bits: int) -> str:
    """Format 128 random bits as a version-4 UUID."""
    return uuid_text(f"{(bits & ~(0xF << 76) & ~(0x3 << 62)) | (0x4 << 76) | (0x2 << 62):032x}")
