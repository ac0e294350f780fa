"""The simulated image registries."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import fields, replace
from typing import Any, Literal, NamedTuple

from k8slab.base.lazy import lazy_imports
from k8slab.base.sim.clock import MILLISECOND, SECOND
from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.containers.images.builds import Builds
from k8slab.programs.containers.images.reference import DEFAULT_DOMAIN, InvalidReference, Reference, parse_reference
from k8slab.programs.containers.images.repository import Image, Repository
from k8slab.programs.runtime.numbers_text import quoted, size
from k8slab.programs.runtime.program import EVERY_LIBRARY, Program
from k8slab.programs.runtime.program_checks import ProgramError, suggestion
from k8slab.programs.runtime.registry import plugins

with lazy_imports(globals()):
    from k8slab.programs.containers.images import existence
    from k8slab.programs.containers.images.existence import exists, is_own
    from k8slab.programs.containers.images.name_matching import meant
    from k8slab.programs.containers.pull_secrets import Credential, refusal

RESOLVE_TIME = 600 * MILLISECOND
"""Microseconds that it takes to resolve a tag to its manifest."""
DENIED_TIME = 900 * MILLISECOND
UNPACK_SPEED = 150_000_000
"""Bytes of compressed layers per second that containerd unpacks."""
_PLAIN = Program(stand_in=True, grpc=True, memory="30Mi", cpu=2)
MOST_NAMES = 1000
"""Size of the cache of plausibility checks; many Pods have the same image."""
STANDS_IN = "a placeholder server runs instead of its program"
UNKNOWN = Image(_PLAIN, 50_000_000, about=f"This image is not in k8slab's catalogue: {STANDS_IN}.")
"""The stand-in for a published image that is not in the catalogue."""
OWN = Image(
    _PLAIN,
    50_000_000,
    about=f"It counts as built by you and loaded onto the nodes; {STANDS_IN}.",
)
"""The stand-in for an image that a learner has built."""


class PullError(NamedTuple):
    """A failed pull: the runtime's message, the microseconds until it failed, and the kind of failure."""

    message: str
    time: int
    cause: Literal["missing", "denied", "unreachable"] = "denied"


class ImageRegistry:
    """All the registries that a lab knows, shared by its nodes.

    Learners add their own: `images["shop:v2"] = Program(ready_after="3s")`, or `images.add(...)` with a size.

    Args:
        bandwidth: bytes per second of one node's pulls.
        repositories: the repositories by full name; by default, the catalogue.
        strict: if true, no other images exist; otherwise a plain server stands in for every plausible name.
    """

    imported: Mapping[str, Image] = {}
    """The placeholders for containers imported from a real cluster, regardless of image (`standin.imported`)."""
    desktop: bool = False
    """Whether a node's container runtime sees the images that are built on the node, without a load."""

    def __init__(
        self,
        bandwidth: int = 25_000_000,
        repositories: Mapping[str, Repository] | None = None,
        strict: bool = False,
    ) -> None:
        from k8slab.programs.containers.catalog import REPOSITORIES

        self.bandwidth = bandwidth
        self.strict = strict
        self.repositories = REPOSITORIES if repositories is None else repositories
        self.own: dict[str, Image] = {}
        self.removed: set[str] = set()
        self.private: dict[str, tuple[str, str]] = {}
        self.builds = Builds()
        self._plausible: dict[Reference, bool] = {}

    def __setitem__(self, name: str, program: Program | Image) -> None:
        key = parse_reference(name).canonical
        self.own[key] = self.made(name, program)
        self.removed.discard(key)
        self.builds.pushed.pop(key, None)

    @staticmethod
    def made(name: str, program: Program | Image) -> Image:
        """Wrap a Program in an Image, or return an Image unchanged. Raise ProgramError for any other value."""
        if not isinstance(program, Image | Program):
            raise ProgramError(
                f"images[{name!r}] must be a Program(...) or an Image(...), not {type(program).__name__}: "
                f'lab.images[{name!r}] = Program(ready_after="3s")'
            )
        return program if isinstance(program, Image) else Image(program, any_command=True)

    def __getitem__(self, name: str) -> Image:
        found = self.find(name)
        if not isinstance(found, Image):
            raise KeyError(name)
        return found

    def __contains__(self, name: str) -> bool:
        return isinstance(self.find(name), Image)

    def __delitem__(self, name: str) -> None:
        """Make an image unavailable to further pulls."""
        self.removed.add(parse_reference(name).canonical)

    def __iter__(self) -> Iterator[str]:
        yield from self.own
        yield from self.repositories

    def add(self, name: str, program: Program | None = None, image_size: int | str = "30M", **behaviour: Any) -> None:
        """Add an image with a given download size.

        Args:
            name: The image's name, such as ``"shop:v2"``.
            program: The behaviour of its main process.
            image_size: The download size, as a string such as ``"120M"`` or in bytes.
            **behaviour: The arguments of ``Program``, instead of ``program``.

        Raises:
            InvalidReference: The name is invalid.
            ProgramError: The behaviour is invalid.

        Examples:
            >>> Lab().images.add("shop:v2", image_size="120M", ready_after="3s", memory="80Mi")
        """
        known = tuple(each.name for each in fields(Program))
        for field_name in behaviour:
            if field_name not in known:
                hint = suggestion(field_name, known)
                raise ProgramError(f"a program has no {field_name!r}{hint}: it has {', '.join(known)}")
        self[name] = Image(program or Program(**behaviour), size(image_size), any_command=True)

    def protect(self, repositories: str, username: str, password: str) -> None:
        """Make a registry (`registry.example.com`) or a path in it private, so that pulls need credentials.

        Pods provide them with `kubectl create secret docker-registry` and imagePullSecrets.
        """
        self.private[repositories.rstrip("/")] = (username, password)

    def _denied(self, reference: Reference, credentials: Iterable[Credential]) -> str:
        """Return why a pull is denied, or an empty string if it is allowed."""
        for prefix, (username, password) in self.private.items():
            if reference.repository == prefix or reference.repository.startswith(prefix + "/"):
                return refusal(reference.repository, username, password, credentials)
        return ""

    def find(self, name: str, credentials: Iterable[Credential] = ()) -> Image | PullError:
        """Return the named image, or a PullError. Raise InvalidReference for a malformed name."""
        reference = parse_reference(name)
        denied = self._denied(reference, credentials) if self.private else ""
        if denied:
            full = quoted(reference.canonical)
            stem = f"failed to pull and unpack image {full}: failed to resolve reference {full}: "
            text = f"{stem}pull access denied, repository does not exist or may require authorization: {denied}"
            return PullError(text, DENIED_TIME)
        if reference.canonical not in self.removed and (pushed := self.builds.in_registry(reference)):
            return pushed
        is_built = reference.canonical in self.builds.names or reference.digest in self.builds.images
        return self._find(reference, not is_built)

    def original(self, name: str, assumes: bool = True) -> Image | None:
        """Return the image that a name has apart from builds, pushes and credentials, or None.

        `assumes` allows the placeholder for a name that a user could have built.
        """
        found = self._find(parse_reference(name), assumes)
        return found if isinstance(found, Image) else None

    def is_described(self, reference: Reference) -> bool:
        """Return whether the user has decided if an image can be pulled, by building, removing or protecting it."""
        is_named = reference.canonical in self.removed or reference.canonical in self.builds.names
        return self.strict or is_named or bool(self._denied(reference, ()))

    def push_error(self, reference: Reference) -> str:
        """Return Docker's error for a push, or an empty string if the registry accepts it."""
        host = reference.domain.partition(":")[0]
        if reference.domain == "localhost" or host.endswith(existence.NOWHERE):
            return f'Get "https://{reference.domain}/v2/": {_dial_error(host)}'
        if self._denied(reference, ()):
            return not_simulated(
                "k8slab: a push to a private repository is not simulated. Push before you call lab.images.protect"
            )
        if _is_library(reference) or reference.repository in self.repositories:
            return "denied: requested access to the resource is denied"
        return ""

    def _find(self, reference: Reference, assumes: bool) -> Image | PullError:
        if reference.canonical in self.own and reference.canonical not in self.removed:
            return self.own[reference.canonical]
        repository = self.repositories.get(reference.repository)
        known = repository is not None or any(key.startswith(reference.repository + ":") for key in self.own)
        if reference.canonical not in self.removed:
            if repository is not None:
                look = repository.find if self.strict else repository.expect
                # a digest takes precedence over a tag
                image = look(reference.tag) or (look("") if reference.digest else None)
            elif not assumes and (is_own(reference) or not _is_library(reference)):
                # The registry of a built image exists, because it would accept a push.
                image, known = None, known or reference.domain not in (DEFAULT_DOMAIN, "localhost")
            else:
                image = None if self.strict or known else self._stand_in(reference)
            if image:
                return image
        return pull_error(reference, known)

    def _stand_in(self, reference: Reference) -> Image | None:
        """Return the stand-in for a plausible image that is not in the catalogue, or None."""
        if reference not in self._plausible:
            if len(self._plausible) > MOST_NAMES:
                self._plausible.clear()
            self._plausible[reference] = exists(reference, self.repositories)
        if not self._plausible[reference]:
            return None
        image, kin = OWN if is_own(reference) else UNKNOWN, meant(reference)
        return replace(image, kin=kin) if kin in self.repositories else image

    def about(self, name: str) -> str:
        """Return the note about an image, or an empty string if it has none or does not exist."""
        try:
            found = self.find(name)
        except InvalidReference:
            return ""
        return found.about if isinstance(found, Image) else ""

    def loaded(self, name: str) -> Image | None:
        """Return the image if it looks locally built and loaded onto the nodes.

        Raise InvalidReference for a malformed name.
        """
        found = self.find(name)
        if isinstance(found, Image) and found.program is _PLAIN and is_own(parse_reference(name)):
            return found
        return None

    def taken(self, image: Image, whole: bool = True) -> Image:
        """Return the catalogue image that an unknown image's name suggests, with the unknown image's size.

        With `whole`, the image keeps its entrypoint and that entrypoint's requirements; otherwise any command runs the
        server.
        """
        from k8slab.programs.runtime.packages import STAND_IN, packages_of

        known = self.repositories[image.kin].expect("latest")
        assert known is not None
        name = image.kin.rpartition("/")[2]
        tools = (*packages_of(image.kin, known.packages), *STAND_IN, *plugins().related_packages.get(name, ()))
        about = image.about.replace(STANDS_IN, f"judging by its name, it is simulated as {name}")
        known = replace(known, size=image.size, packages=tools, about=about, kin=image.kin)
        # The version of its base is unknown, and most derived images are older than the changes in `since`.
        original = self.repositories[image.kin].image
        known = replace(known, env=original.env, volumes=original.volumes)
        if whole:
            return known
        program = known.program.but(
            stand_in=True,
            needs_env=(),
            refuses_env={},
            needs_root_log="",
            needs_writable_log="",
            writes_to=(),
            files={},
        )
        return replace(known, program=program, user="", entrypoint=(), cmd=())

    def speaking(self, image: Image, language: str) -> Image:
        """Return a language's image for a container that runs a script, with every library available."""
        from k8slab.programs.runtime.packages import STAND_IN, packages_of

        name = f"docker.io/library/{language}"
        known = self.repositories[name].expect("latest")
        assert known is not None
        tools = tuple(dict.fromkeys((*packages_of(name, known.packages), *STAND_IN)))
        program = known.program.but(files={**known.program.files, EVERY_LIBRARY: ""})
        about = image.about.replace(STANDS_IN, f"its script runs as in {language}")
        known = replace(known, program=program, packages=tools, size=image.size, about=about, kin=name)
        return replace(known, entrypoint=(), cmd=())

    def pull_time(self, image: Image) -> int:
        """Return the microseconds that it takes to fetch and unpack an image."""
        return RESOLVE_TIME + image.size * SECOND // self.bandwidth + image.size * SECOND // UNPACK_SPEED


def pull_error(reference: Reference, known: bool) -> PullError:
    """Return containerd's error for a missing tag (if the repository is `known`) or a missing repository."""
    name = quoted(reference.canonical)
    stem = f"failed to pull and unpack image {name}: failed to resolve reference {name}: "
    time = RESOLVE_TIME if known else DENIED_TIME
    if known or reference.domain in ("registry.k8s.io", "gcr.io", "k8s.gcr.io", "mcr.microsoft.com"):
        return PullError(f"rpc error: code = NotFound desc = {stem}{reference.canonical}: not found", time, "missing")
    if reference.domain == DEFAULT_DOMAIN:
        return PullError(
            f"{stem}pull access denied, repository does not exist or may require authorization: "
            "server message: insufficient_scope: authorization failed",
            time,
        )
    head = f"https://{reference.domain}/v2/{reference.path}/manifests/{reference.digest or reference.tag}"
    if reference.domain in ("quay.io", "public.ecr.aws"):
        return PullError(f"{stem}unexpected status from HEAD request to {head}: 401 UNAUTHORIZED", time)
    if reference.domain == "ghcr.io" or reference.domain.endswith(".pkg.dev"):
        return PullError(f"{stem}unexpected status from HEAD request to {head}: 403 Forbidden", time)
    host = reference.domain.partition(":")[0]
    return PullError(f"{stem}failed to do request: Head {quoted(head)}: {_dial_error(host)}", time, "unreachable")


def _dial_error(host: str) -> str:
    if host == "localhost":
        return "dial tcp 127.0.0.1:443: connect: connection refused"
    return f"dial tcp: lookup {host} on 192.168.0.1:53: no such host"


def _is_library(reference: Reference) -> bool:
    """Return whether a name belongs to Docker Hub's official images, as every name without a slash does."""
    return reference.domain == DEFAULT_DOMAIN and reference.path.startswith(existence.LIBRARY)
