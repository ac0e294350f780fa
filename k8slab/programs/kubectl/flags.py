"""Command-line flags as spf13/pflag parses them: value types, defaults and error messages."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from k8slab.base.lazy import lazy_imports
from k8slab.kube.api.booleans import FALSE, TRUE

with lazy_imports(globals()):
    import csv

    from k8slab.programs.kubectl import duration


@dataclass(frozen=True)
class Flag:
    """One flag. `kind`: bool, text, int, duration, slice (comma separated, repeatable) or array (repeatable).

    `implied` is the value of a flag that is given without one (pflag's NoOptDefVal). `deprecated` is the deprecation
    message, which is printed on use; such a flag is hidden from the help.
    """

    name: str
    short: str = ""
    kind: str = "text"
    default: Any = ""
    implied: str | None = None
    required: bool = False
    deprecated: str = ""

    @property
    def label(self) -> str:
        """The flag's name in pflag's errors: `-w, --watch` or `--replicas`."""
        return f"-{self.short}, --{self.name}" if self.short else f"--{self.name}"

    def read(self, text: str, before: Any) -> Any:
        """Parse one occurrence of the flag. `before` is the value from earlier occurrences, or None.

        Raises ValueError with Go's reason.
        """
        if self.kind == "bool":
            return read_bool(text)
        if self.kind == "int":
            return _read_int(text)
        if self.kind == "duration":
            duration.parse(text)
            return text
        if self.kind == "slice":
            return [*(before or []), *(next(csv.reader([text])) if text else [])]
        if self.kind == "array":
            return [*(before or []), text]
        return text

    @property
    def shown_default(self) -> str:
        """The default as `--help` shows it."""
        if self.kind == "bool":
            return "true" if self.default else "false"
        if self.kind in ("slice", "array"):
            return "[" + ",".join(self.default) + "]"
        return str(self.default) if self.kind in ("int", "duration") else f"'{self.default}'"


def read_bool(text: str) -> bool:
    """Parse a boolean as Go does. Raises ValueError with Go's reason."""
    if text in TRUE:
        return True
    if text in FALSE:
        return False
    raise ValueError(f'strconv.ParseBool: parsing "{text}": invalid syntax')


def _read_int(text: str) -> int:
    try:
        return int(text.replace("_", "x"), 0) if text.lstrip("+-") != "00" else 0
    except ValueError:
        raise ValueError(f'strconv.ParseInt: parsing "{text}": invalid syntax') from None


def boolean(name: str, short: str = "", default: bool = False) -> Flag:
    """Return a boolean flag, such as `--watch` or `--watch=false`."""
    return Flag(name, short, "bool", default, implied="true")


def text(name: str, short: str = "", default: str = "", implied: str | None = None, required: bool = False) -> Flag:
    """Return a flag that takes a string."""
    return Flag(name, short, "text", default, implied, required)


def integer(name: str, short: str = "", default: int = 0, required: bool = False) -> Flag:
    """Return a flag that takes an integer."""
    return Flag(name, short, "int", default, None, required)


def period(name: str, default: str = "0s") -> Flag:
    """Return a flag that takes a Go duration. Its value remains a string."""
    return Flag(name, "", "duration", default)


def several(name: str, short: str = "", required: bool = False, default: tuple[str, ...] = ()) -> Flag:
    """Return a repeatable flag whose values may also be separated by commas."""
    return Flag(name, short, "slice", default, None, required)


def array(name: str, short: str = "") -> Flag:
    """Return a repeatable flag whose values are not split at commas."""
    return Flag(name, short, "array", ())


GLOBAL = (
    text("as"),
    array("as-group"),
    text("as-uid"),
    array("as-user-extra"),
    text("cache-dir", default="~/.kube/cache"),
    text("certificate-authority"),
    text("client-certificate"),
    text("client-key"),
    text("cluster"),
    text("context"),
    boolean("disable-compression"),
    boolean("help", "h"),
    boolean("insecure-skip-tls-verify"),
    text("kubeconfig"),
    text("kuberc"),
    period("log-flush-frequency", "5s"),
    boolean("match-server-version"),
    text("namespace", "n"),
    text("password"),
    text("profile", default="none"),
    text("profile-output", default="profile.pprof"),
    text("proxy-url"),
    text("request-timeout", default="0"),
    text("server", "s"),
    text("tls-server-name"),
    text("token"),
    text("user"),
    text("username"),
    integer("v", "v"),
    text("vmodule"),
    boolean("warnings-as-errors"),
)

FILES = (several("filename", "f"), text("kustomize", "k"), boolean("recursive", "R"))
FILES_RECURSIVE = (several("filename", "f"), text("kustomize", "k"), boolean("recursive", "R", default=True))
PRINT = (
    text("output", "o"),
    text("template"),
    boolean("allow-missing-template-keys", default=True),
    boolean("show-managed-fields"),
)
RECORD = Flag("record", kind="bool", default=False, implied="true", deprecated="--record will be removed in the future")
"""The `--record` flag, which writes the command line to the annotation `kubernetes.io/change-cause`."""
DRY_RUN = (text("dry-run", default="none", implied="unchanged"),)
SELECTOR = (text("selector", "l"),)
ALL_NAMESPACES = (boolean("all-namespaces", "A"),)
VALIDATE = (text("validate", default="strict", implied="strict"),)


def manager(name: str) -> Flag:
    """Return the `--field-manager` flag with the given default."""
    return text("field-manager", default=name)
