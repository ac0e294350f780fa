"""One run of a command: its flags, arguments, output and API client."""

from __future__ import annotations

from typing import Any

from k8slab.base.lazy import lazy_imports
from k8slab.base.sim import user_actions
from k8slab.base.sim.timestamps import parse_rfc3339
from k8slab.kube.api.request import MERGE_PATCH, UserInfo
from k8slab.programs.kubectl.access import Access
from k8slab.programs.kubectl.command import Parsed
from k8slab.programs.kubectl.failure import CommandError, UsageError, system_reason
from k8slab.programs.kubectl.identity import Identity, Way
from k8slab.programs.kubectl.kubeconfig import Kubeconfig
from k8slab.programs.kubectl.kubeconfig_storage import InFiles, place
from k8slab.programs.kubectl.waiting import Until

with lazy_imports(globals()):
    from k8slab.programs.kubectl import duration, revisions
    from k8slab.programs.kubectl.disk import Disk, disk_of
    from k8slab.programs.kubectl.manifests import Info
    from k8slab.programs.kubectl.verbose_log import Talk

FOREVER_US = 24 * 3600 * 1_000_000
"""The virtual time that a command without `--timeout` waits. The real kubectl would wait forever."""

_TEMPLATES = ("go-template", "jsonpath", "template")


class Invocation:
    """The context that is passed to every command."""

    def __init__(self, parsed: Parsed, session: Any, stdin: str, root: Any) -> None:
        self.command, self.path, self.args, self.dash = parsed.command, parsed.path, parsed.args, parsed.dash
        self.flags, self.given, self.line = parsed.flags, parsed.given, parsed.line
        self.session, self.stdin, self.root = session, stdin, root
        self.out: list[str] = []
        self.err: list[str] = []
        self.place = place(session, parsed.flags.get("kubeconfig") or "")
        way = self._way()
        self.access = Access(session.client, way.user, self.warn, self._impersonated())
        self.access.command = user_actions.Command(parsed.path)
        self.access.server = way.server or getattr(session, "server", "")
        self.address = way.address
        self.access.obstacle, self.access.refusal = way.obstacle, way.refusal
        self.access.managed_fields = bool(parsed.flags.get("show-managed-fields")) or has_template(parsed.flags)
        if parsed.flags.get("v", 0) >= 6:
            self.access.talk = Talk(parsed.flags["v"], session.clock, self.complain, way.address)
        self._warned: set[str] = set()

    # -- output ---------------------------------------------------------------------------------------------------

    def write(self, text: str) -> None:
        """Write text to standard output unchanged."""
        self.out.append(text)

    def print(self, text: str = "") -> None:
        """Add a line to standard output."""
        self.out.append(text + "\n")

    def complain(self, text: str) -> None:
        """Add a line to standard error."""
        self.err.append(text + "\n")

    def warn(self, text: str) -> None:
        """Print a warning, unless the same text was already printed."""
        if text not in self._warned:
            self._warned.add(text)
            self.complain(f"Warning: {text}")

    # -- who and where --------------------------------------------------------------------------------------------

    @property
    def kubeconfig(self) -> Kubeconfig:
        """The kubeconfig that `kubectl config` shows and changes."""
        return self.place.config

    def _way(self) -> Way:
        """Resolve the command's server and user. `kubectl config` needs neither."""
        if self.path.startswith("kubectl config"):
            return Way()
        if self.flags.get("kubeconfig") and isinstance(self.place, InFiles) and not self.place.is_there:
            raise CommandError(f"stat {self.flags['kubeconfig']}: no such file or directory")
        # A command may have a `--user` of its own (`create rolebinding`).
        own = {flag.name for flag in self.command.flags}
        flags = {name: value for name, value in self.flags.items() if name not in own}
        return Identity(self.session, flags, self.place).way()

    def _impersonated(self) -> UserInfo | None:
        """Return the user to impersonate according to the `--as` flags, or None."""
        name, groups = self.flags.get("as") or "", tuple(self.flags.get("as-group") or ())
        uid = self.flags.get("as-uid") or ""
        extra: dict[str, tuple[str, ...]] = {}
        for pair in self.flags.get("as-user-extra") or ():
            key, equals, value = pair.partition("=")
            if not equals:
                raise CommandError(f"invalid value for --as-user-extra: {pair}: expected key=value")
            extra[key.lower()] = (*extra.get(key.lower(), ()), value)
        return UserInfo(name=name, groups=groups, uid=uid, extra=extra) if name or groups or uid or extra else None

    @property
    def context(self) -> str:
        """Name of the current context."""
        return self.kubeconfig.current

    @property
    def namespace(self) -> str:
        """The namespace from the `-n` flag or the context."""
        if given := self.flags.get("namespace"):
            return str(given)
        name = self.flags.get("context") or self.context
        context = self.kubeconfig.contexts.get(name)
        if context is None or (name == self.context and not self.flags.get("kubeconfig")):
            return (context or {}).get("namespace") or self.session.namespace or "default"
        return context.get("namespace") or "default"

    @property
    def has_namespace(self) -> bool:
        """True if `-n` was given, in which case the objects in manifests must match it."""
        return bool(self.given.get("namespace"))

    @property
    def all_namespaces(self) -> bool:
        """True if `-A` was given."""
        return bool(self.flags.get("all-namespaces"))

    # -- time ------------------------------------------------------------------------------------------------------

    @property
    def now_us(self) -> int:
        """Virtual time, microseconds since 1970."""
        return self.session.clock.unix_us

    def age(self, timestamp: str | None) -> str:
        """Return the time since an RFC 3339 timestamp, formatted as kubectl does."""
        if not timestamp:
            return "<unknown>"
        return duration.human(self.now_us - parse_rfc3339(timestamp))

    def until(self, predicate: Any, timeout_us: int | None = None) -> Until:
        """Return a value to yield in order to wait until the predicate holds. The default timeout is one day."""
        return Until(predicate, FOREVER_US if timeout_us is None else timeout_us)

    def pause(self, period_us: int) -> Until:
        """Return a value to yield in order to wait for a period of lab time."""
        return Until(_never, period_us)

    # -- what --record keeps ------------------------------------------------------------------------------------------

    def recorded(self, obj: dict[str, Any]) -> dict[str, Any]:
        """Return the object, with this command line as its change-cause annotation if `--record` is set."""
        if not self.flags.get("record"):
            return obj
        metadata = obj.get("metadata") or {}
        annotations = {**(metadata.get("annotations") or {}), revisions.CHANGE_CAUSE: self.line}
        return {**obj, "metadata": {**metadata, "annotations": annotations}}

    def record(self, info: Info) -> None:
        """With `--record`, add this command line as the change cause of an object that was already changed."""
        if self.flags.get("record") and self.dry_run == "none":
            patch = {"metadata": {"annotations": {revisions.CHANGE_CAUSE: self.line}}}
            self.access.patch(info.resource, info.name, info.namespace, patch, MERGE_PATCH)

    # -- common flags ----------------------------------------------------------------------------------------------

    @property
    def dry_run(self) -> str:
        """The `--dry-run` mode: none, client or server. Raises CommandError for any other value."""
        value = self.flags.get("dry-run", "none")
        if value == "unchanged":
            self.complain(
                "W0101 00:00:00.000000       1 helpers.go:741] --dry-run is deprecated and can be replaced with "
                "--dry-run=client."
            )
            self.flags["dry-run"] = value = "client"
        if value not in ("none", "client", "server"):
            raise CommandError(f'Invalid dry-run value ({value}). Must be "none", "server", or "client".')
        return value

    @property
    def dry_run_suffix(self) -> str:
        """The dry-run suffix for messages such as `created`."""
        return {"client": " (dry run)", "server": " (server dry run)"}.get(self.dry_run, "")

    @property
    def validation(self) -> str:
        """The server's field validation mode for `--validate`: Strict, Warn or Ignore."""
        value = self.flags.get("validate", "strict")
        chosen = {"strict": "Strict", "true": "Strict", "warn": "Warn", "ignore": "Ignore", "false": "Ignore"}.get(
            value
        )
        if chosen is None:
            raise CommandError(
                f'invalid - validate option "{value}"; must be one of: strict (or true), warn, ignore (or false)'
            )
        return chosen

    def write_options(self) -> dict[str, Any]:
        """Return the options for a write request."""
        return {"dry_run": self.dry_run == "server", "field_manager": self.flags.get("field-manager", "")}

    def usage_error(self, text: str) -> UsageError:
        """Return a usage error that points to this command's help."""
        return UsageError(text, self.path)

    def read_file(self, path: str) -> str:
        """Return the text of a file. Raises CommandError with kubectl's message."""
        try:
            return self.session.read_file(path)
        except OSError as error:
            raise CommandError(f"error reading {path}: {system_reason(error)}") from None

    @property
    def disk(self) -> Disk:
        """The file system that the command sees."""
        return disk_of(self.session)

    def read_bytes(self, path: str) -> bytes:
        """Return the content of a file as bytes. Raises OSError."""
        read = getattr(self.session, "read_bytes", None)
        return read(path) if read else self.session.read_file(path).encode("utf-8", "surrogateescape")


def has_template(flags: dict[str, Any]) -> bool:
    """Return whether `-o` is a template format. Templates get the whole object, including managedFields."""
    return bool(flags.get("template")) or (flags.get("output") or "").startswith(_TEMPLATES)


def _never() -> bool:
    return False
