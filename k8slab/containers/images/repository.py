"""What is in an image, and which images a repository has."""

from __future__ import annotations

import re
from dataclasses import dataclass, field, replace

from k8slab.runtime.origin import versions
from k8slab.runtime.program import Program, unusual, written

VERSION, MINOR = "{version}", "{minor}"
"""What stands for it in logs and pages; MINOR: without its last part."""
MAX_PATCH = 130
PATCHES_AHEAD = 30
MOST_TAGS = 200
"""Tags of which it is remembered what they are."""
MINORS_AHEAD = 10
MAJORS_AHEAD = 3
FIRST_MINORS = 3
"""So many minor versions the next major one may have where majors are few."""
BY_MAJOR = 4
"""Who has published so many major versions goes on with that."""
MOVING = frozenset(("latest", "main", "master", "stable", "edge", "nightly", "dev", "canary", "release", "rc", "lts"))
"""Tags that publishers move from version to version."""
DATE = 10_000
"""Numbers that are no versions but dates, such as v20231011."""
COMMON = frozenset(
    "alpine slim minimal stretch buster bullseye bookworm trixie bionic focal jammy noble ubi oraclelinux "
    "al windowsservercore nanoserver ltsc rc beta alpha otel openssl builder rootless headless jdk jre "
    "openjdk java temurin eclipse amazoncorretto corretto ibmjava semeru community developer enterprise "
    "standalone apache fpm php".split()
)
"""Words that official images put behind their versions, whatever they hold."""
FPM = ((300_000, "fpm is running, pid 1"), (300_000, "ready to handle connections"))
"""When PHP-FPM says what."""
_SIMPLE = re.compile(r"v?\d{1,4}(\.\d+){0,2}")
"""Versions: where their form is known, one with another prefix does not exist."""


@dataclass(frozen=True)
class Image:
    """An image of a repository: its size, what starts by default, and which commands are in it.

    Args:
        program: behaviour of the default entrypoint.
        size: compressed bytes, as a pull transfers and the node status shows them.
        entrypoint, cmd: as in the image's configuration.
        binaries: commands that start `program` as well.
        user: as whom it runs, a number or a name; empty: root.
        about: what there is to say of it where it is pulled.
        version: what moving tags such as `latest` stand for.
        env: its variables; `{version}`, `{minor}` and `{major}` are those of its tag.
        workdir: its working directory.
        packages: what is installed in it (`k8slab.runtime.packages`); empty: what its name says.
        shell: there is a shell with the usual small tools; distroless images have none.
        script: the default command is this script instead of `program`.
        kin: the image that its name makes one think of, where nothing else is known of it.
        any_command: whatever command is given, `program` runs (for programs that learners register).
    """

    program: Program = field(default_factory=Program)
    size: int = 30_000_000
    entrypoint: tuple[str, ...] = ()
    cmd: tuple[str, ...] = ()
    binaries: tuple[str, ...] = ()
    shell: bool = True
    script: str = ""
    any_command: bool = False
    user: str = ""
    about: str = ""
    packages: tuple[str, ...] = ()
    version: str = ""
    env: dict[str, str] = field(default_factory=dict)
    workdir: str = ""
    kin: str = ""

    def __repr__(self) -> str:
        """As one would write it: only what is not the default, and first whether something stands in for it."""
        return written(self, ({"about": self.about} if self.about else {}) | unusual(self, Image()))


@dataclass(frozen=True)
class Repository:
    """A repository of a public registry and the tags that it has.

    Args:
        image: what all its tags contain.
        tags: names of tags.
        versions: major version to lowest and highest minor version (`{1: (7, 29)}` has 1.7, 1.7.3, ..., 1.29.x).
        variants: suffixes that versions may carry, with the size of such an image (0: the same size).
        prefix: before a version (`v`; `v?` where tags are there with it and without).
        found: what is known of tags by now.
        releases: the newest ones of older versions, for tags that leave the rest open (`1.27` is 1.27.5).
        official: it is one of Docker's official images, whose tags follow rules and are all known.
        logs_since: the version before which its program starts without a word.
    """

    image: Image
    tags: tuple[str, ...] = ("latest",)
    versions: dict[int, tuple[int, int]] = field(default_factory=dict)
    variants: dict[str, int] = field(default_factory=dict)
    prefix: str = ""
    official: bool = False
    releases: tuple[str, ...] = ()
    found: dict[tuple[bool, str], Image | None] = field(default_factory=dict, compare=False, repr=False)
    logs_since: str = ""

    def find(self, tag: str) -> Image | None:
        """The image of a tag that is known."""
        return self._once(tag, True)

    def expect(self, tag: str) -> Image | None:
        """The image of a tag that is known, or is to be expected: this catalogue is older than who uses it."""
        return self._once(tag, False)

    def _once(self, tag: str, known: bool) -> Image | None:
        """Many Pods have the same image: what was found out of a tag is remembered."""
        if (known, tag) not in self.found:
            if len(self.found) > MOST_TAGS:
                self.found.clear()
            found = self._known(tag) if known else self._expected(tag)
            self.found[known, tag] = self._spelt_out(found, tag) if found is not None else None
        return self.found[known, tag]

    def _spelt_out(self, image: Image, tag: str) -> Image:
        """An image whose program names its version in logs and pages."""
        if self.logs_since and _numbers(image.version) < _numbers(self.logs_since):
            image = replace(image, program=image.program.but(logs=()))
        program = image.program
        texts = (*(line for _, line in program.logs), *program.pages.values())
        if not any(word in text for text in texts for word in (VERSION, MINOR)):
            return image
        newest = max(self.versions, default=1)
        moving = image.version or f"{newest}.{self.versions.get(newest, (0, 0))[1]}"
        told = versions(tag, moving)

        def filled(text: str) -> str:
            return text.replace(VERSION, told["version"]).replace(MINOR, told["minor"])

        logs = tuple((at, _on_alpine(filled(line)) if "alpine" in tag else filled(line)) for at, line in program.logs)
        pages = {path: filled(text) for path, text in program.pages.items()}
        return replace(image, program=program.but(logs=logs, pages=pages))

    def _known(self, tag: str) -> Image | None:
        if tag in self.tags or not tag:
            return self._sized(tag)
        base, _, variant = tag.partition("-")
        if not all(map(self._is_variant, _parts(variant))):
            return None
        found = self._version(base)
        if not found or int(found[1]) not in self.versions:
            return None
        low, high = self.versions[int(found[1])]
        if found[2] and not low <= int(found[2]) <= high:
            return None
        if int(found[3] or 0) > self.most_patches:
            return None
        image = self._sized(variant)
        full = f"{found[1]}.{found[2] or high}"
        # What the image itself says of its newest version is more exact.
        if image.version.startswith(full):
            return image
        given = base.removeprefix(self.prefix.rstrip("?"))
        newest = next((each for each in self.releases if each.startswith(given + ".")), "")
        return replace(image, version=newest or f"{full}.{found[3] or 0}")

    def _expected(self, tag: str) -> Image | None:
        if found := self.find(tag):
            return found
        base, _, variant = tag.partition("-")
        version = self._version(base)
        if self.official and not all(map(self._is_usual, _parts(variant))):
            return None
        if self.official and version and self.find(base):
            return self._sized(variant)
        if version and self.versions and int(version[1]) < DATE:
            near = self._is_near(int(version[1]), int(version[2] or 0)) and int(version[3] or 0) <= self.most_patches
            return self._sized(variant) if near else None
        if self.official:
            known = base in self.tags or base in self.variants or (self._is_variant(base) and "." in base)
            return self._sized(tag) if base != "latest" and known else None
        if not self.versions and len(self.tags) > 1:
            return None
        moving = re.split(r"[-_.]", tag)[0] in MOVING
        other = bool(self.versions) and _SIMPLE.fullmatch(tag) is not None
        return self._sized(tag) if moving or (re.search(r"\d", tag) and not other) else None

    @property
    def most_patches(self) -> int:
        """The highest patch version that there may be: some way past the highest known one."""
        known = [int(found[1]) for each in self.releases if (found := re.search(r"^\d+\.\d+\.(\d+)", each))]
        return max(known) + PATCHES_AHEAD if known else MAX_PATCH

    def _version(self, text: str) -> re.Match[str] | None:
        prefix = re.escape(self.prefix.rstrip("?"))
        prefix = f"(?:{prefix})?" if self.official or self.prefix.endswith("?") else prefix
        return re.fullmatch(prefix + r"(\d+)(?:\.(\d+))?(?:\.(\d+))?(?:[._u]\d+)?", text)

    def _is_variant(self, part: str) -> bool:
        return part in self.variants or re.sub(r"[\d.]+$", "", part) in self.variants

    def _is_usual(self, part: str) -> bool:
        word = re.sub(r"[\d._]+$", "", part)
        return not word or word in COMMON or self._is_variant(part)

    def _is_near(self, major: int, minor: int) -> bool:
        """Whether a version may have been published since: a few minor ones past the newest, or the next major ones."""
        newest = max(self.versions)
        if major == newest or (not self.official and major in self.versions):
            lowest = self.versions[major][0] if self.official else 0  # catalogues name the versions in use
            ahead = MINORS_AHEAD if major else 3 * MINORS_AHEAD  # before 1.0, every release is a minor one
            return lowest <= minor <= self.versions[major][1] + ahead
        if minor > max(high for _, high in self.versions.values()) + MINORS_AHEAD:
            return False
        if self.official and len(self.versions) < BY_MAJOR:
            return major == newest + 1 and len(self.versions) > 1 and minor <= FIRST_MINORS
        return newest < major <= newest + MAJORS_AHEAD

    def _sized(self, variant: str) -> Image:
        image = _fpm(self.image) if "fpm" in self.variants and "fpm" in _parts(variant) else self.image
        for name, bytes_ in self.variants.items():
            if bytes_ and (variant.startswith(name) or f"-{name}" in variant):
                return replace(image, size=bytes_)
        return image


def _fpm(image: Image) -> Image:
    """An application in PHP whose variant has no web server: that asks it on port 9000."""
    said = tuple((at, "[{fpm}] NOTICE: " + line) for at, line in FPM)
    program = image.program.but(ports=(9000,), logs=said, server=image.program.server and "fpm")
    binaries = (*(name for name in image.binaries if name != "apache2-foreground"), "php-fpm")
    return replace(image, program=program, cmd=("php-fpm",), binaries=binaries)


def _on_alpine(line: str) -> str:
    """A line in which a program tells how it was built, for its image on Alpine.

    >>> _on_alpine("PostgreSQL 17.7 (Debian 17.7-1) on x86_64-pc-linux-gnu, compiled by gcc (Debian 14.2.0-19)")
    'PostgreSQL 17.7 on x86_64-pc-linux-musl, compiled by gcc (Alpine 14.2.0)'
    """
    line = re.sub(r" \(Debian [^)]*\)( on \S+)-gnu", r"\1-musl", line)
    return re.sub(r"\(Debian ([\d.]+)-\d+\)", r"(Alpine \1)", line)


def _numbers(version: str) -> list[int]:
    return [int(each) for each in re.findall(r"\d+", version)]


def _parts(variant: str) -> list[str]:
    return variant.split("-") if variant else []
