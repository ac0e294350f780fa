"""The template functions that generate random values, times and certificates, from the lab's seed and clock."""

from __future__ import annotations

import base64
import re
import string
from collections.abc import Callable
from datetime import UTC, datetime
from functools import partial
from random import Random
from typing import Any

from k8slab.base.pki import certificates, ecdsa, extensions, keyfiles, rsa
from k8slab.base.pki.x509 import pem, subject
from k8slab.base.sim.seed import Streams
from k8slab.programs.helm.errors import Unsupported
from k8slab.programs.helm.go_types import Struct, to_bytes

MAX_RANDOM, MAX_KEYS = 100_000, 50
_ALPHABETS = {
    "Alpha": string.ascii_letters,
    "AlphaNum": string.ascii_letters + string.digits,
    "Ascii": "".join(map(chr, range(32, 127))),
    "Numeric": string.digits,
}
#: The elements of Go's time layouts, as patterns of `str.format`. Longer ones come first.
_LAYOUT = {
    **{"January": "{0:%B}", "Jan": "{0:%b}", "Monday": "{0:%A}", "Mon": "{0:%a}", "MST": "UTC", "PM": "{0:%p}"},
    **{"2006": "{0:%Y}", "Z07:00": "Z", "Z0700": "Z", "-07:00": "+00:00", "-0700": "+0000", "002": "{0:%j}"},
    **{".000000000": ".{0:%f}000", ".000000": ".{0:%f}", ".000": ".{2:03}", "_2": "{0.day:2}", "15": "{0:%H}"},
    **{"01": "{0:%m}", "02": "{0:%d}", "03": "{0:%I}", "04": "{0:%M}", "05": "{0:%S}", "06": "{0:%y}"},
    **{"1": "{0.month}", "2": "{0.day}", "3": "{1}", "4": "{0.minute}", "5": "{0.second}"},
}


def _format_time(moment: datetime, layout: str) -> str:
    if len(layout) > 200 or re.search(r"5[.,]9|pm", layout):
        raise Unsupported(f"the time layout {layout[:200]}")
    parts = (moment, moment.hour % 12 or 12, moment.microsecond // 1000)
    return re.sub("|".join(map(re.escape, _LAYOUT)), lambda found: _LAYOUT[found[0]].format(*parts), layout)


class Generators:
    """The random source and the time of one rendering."""

    def __init__(self, seed: int, now_us: int) -> None:
        self._random, self._seconds = Random(seed), now_us // 1_000_000
        self._moment = datetime.fromtimestamp(self._seconds, UTC).replace(microsecond=now_us % 1_000_000)
        self._characters_left, self._keys_left = MAX_RANDOM, MAX_KEYS

    def table(self) -> dict[str, Callable[..., Any]]:
        """Return the functions, in the form of `functions.TABLE`."""
        members = {"Unix": self._seconds, "Year": self._moment.year, "Format": partial(_format_time, self._moment)}
        now = Struct("time.Time", members, f"{self._moment:%Y-%m-%d %H:%M:%S.%f} +0000 UTC")
        return {
            **{f"rand{name} i": partial(self._text, letters) for name, letters in _ALPHABETS.items()},
            "randBytes i": lambda count: base64.b64encode(self._random.randbytes(self._spend(count))).decode(),
            "randInt ii": self._random.randrange,
            "shuffle s": lambda text: "".join(self._random.sample(text, self._spend(len(text)))),
            "uuidv4 ": lambda: Streams(self._random.getrandbits(128)).uid(),
            "now ": lambda: now,
            "date sa": self._date,
            "unixEpoch a": lambda _now: str(self._seconds),
            "bcrypt s": self._bcrypt,
            "htpasswd ss": self._htpasswd,
            "genPrivateKey s": lambda kind: self._key(kind).old(),
            "genCA si": lambda name, days: self._certificate(name, None, None, days, is_authority=True),
            "genSelfSignedCert saai": self._certificate,
            "genSignedCert saaia": self._certificate,
        }

    def _spend(self, count: int) -> int:
        self._characters_left -= max(count, 0)
        if self._characters_left < 0:
            raise Unsupported(f"more than {MAX_RANDOM:,} random characters in one chart")
        return count

    def _text(self, letters: str, count: int) -> str:
        return "".join(self._random.choices(letters, k=self._spend(count)))

    def _htpasswd(self, user: str, password: str) -> str:
        return f"invalid username: {user}" if ":" in user else f"{user}:{self._bcrypt(password)}"

    def _bcrypt(self, password: str) -> str:
        try:
            from bcrypt import hashpw
        except ImportError:
            raise Unsupported("bcrypt and htpasswd in the browser") from None
        self._keys_left -= 1
        if self._keys_left < 0:
            raise Unsupported(f"more than {MAX_KEYS} keys and password hashes in one chart")
        if len(data := to_bytes(password)) > 72:
            return "failed to encrypt string with bcrypt: bcrypt: password length exceeds 72 bytes"
        # The last character of a salt holds only two bits.
        return hashpw(data, f"$2a$10${self._text(_ALPHABETS['AlphaNum'], 21)}.".encode()).decode()

    def _date(self, layout: str, time: Any) -> str:
        return _format_time(datetime.fromtimestamp(time, UTC) if isinstance(time, int) else self._moment, layout)

    def _key(self, kind: str) -> keyfiles.Key:
        self._keys_left -= 1
        if self._keys_left < 0 or kind not in ("", "rsa", "ecdsa"):
            raise Unsupported(f"more than {MAX_KEYS} keys in one chart" if self._keys_left < 0 else f"{kind} keys")
        return keyfiles.Key((ecdsa.generate if kind == "ecdsa" else rsa.ready)(self._random.getrandbits(64)))

    def _certificate(
        self, name: str, addresses: Any, hosts: Any, days: int, authority: Any = None, is_authority: bool = False
    ) -> Struct:
        key = signer = self._key("rsa")
        issuer = subject(name)
        if authority is not None:
            if not isinstance(authority, Struct) or "Cert" not in authority.members:
                raise ValueError("the last argument must be the result of genCA")
            signer, issuer = (
                keyfiles.read(authority.members["Key"]),
                certificates.read(authority.members["Cert"]).subject.raw,
            )
        names = [*(f"DNS:{each}" for each in hosts or ()), *(f"IP:{each}" for each in addresses or ())]
        wanted = {
            "keyUsage": "critical,digitalSignature,keyEncipherment" + ",keyCertSign" * is_authority,
            "extendedKeyUsage": "serverAuth,clientAuth",
            "basicConstraints": f"critical,CA:{is_authority}",
            "subjectAltName": ",".join(names),
        }
        more = [extensions.make(kind, value, {}, key.spki, signer.spki) for kind, value in wanted.items() if value]
        serial = self._random.getrandbits(127)
        data = certificates.certificate(subject(name), key.spki, issuer, signer, serial, self._seconds, days, more)
        self._spend(len(data) // 10)
        return Struct("sprig.certificate", {"Cert": pem("CERTIFICATE", data), "Key": key.old()})
