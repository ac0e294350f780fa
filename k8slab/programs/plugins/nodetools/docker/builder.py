"""The builder: runs the stages of a Dockerfile step by step, with the layer cache, and prints the progress."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from msgspec.structs import replace

from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.plugins.nodetools.docker import context
from k8slab.programs.plugins.nodetools.docker.dockerfile import BuildError, Instruction, expand, parse
from k8slab.programs.plugins.nodetools.docker.stage import Stage, archive_entries
from k8slab.programs.plugins.nodetools.docker.store import Store
from k8slab.programs.runtime.built_image import BuiltImage, Config, Layer, digest
from k8slab.programs.runtime.filesystem import FURNISHED, OMITTED
from k8slab.programs.runtime.globs import is_pattern
from k8slab.programs.runtime.image_queries import CachedLayer, CacheLayer, Entry, RunStep
from k8slab.programs.runtime.node_queries import BaseImage

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

STEPS = ("FROM", "RUN", "COPY", "ADD", "WORKDIR")
"""The instructions that the progress shows, and the cache remembers."""
OPTIONS = {
    "FROM": "platform", "RUN": "mount network", "COPY": "from chown chmod link", "ADD": "chown chmod link checksum",
    "HEALTHCHECK": "interval timeout start-period start-interval retries",
}  # fmt: skip
PLATFORM = {
    side + name: value
    for side in ("BUILD", "TARGET")
    for name, value in (("PLATFORM", "linux/amd64"), ("OS", "linux"), ("ARCH", "amd64"))
}
SCRATCH = BuiltImage("", Config(env={"PATH": "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"}))
LONGEST_STEP, SHOWN_LINES, MAX_STAGES = 3 * SECOND, 8, 30


@dataclass
class Builder:
    """One build. `write` prints its progress, and `arguments` are the values of `--build-arg`."""

    shell: Context
    store: Store
    files: context.Context
    arguments: dict[str, str]
    uses_cache: bool
    write: Callable[[str], object]
    number: int = 0
    _bytes: int = 0
    _globals: dict[str, str] = field(default_factory=PLATFORM.copy)
    _stages: list[list[Instruction]] = field(default_factory=list)
    _built: dict[int, Stage] = field(default_factory=dict)

    def build(self, instructions: list[Instruction], target: str) -> Stage:
        """Build the target stage, by default the last one, and the stages that it needs. Raises BuildError."""
        for each in instructions:
            for name in (option[2:].partition("=")[0] for option in each.options):
                if name not in OPTIONS.get(each.name, "").split():
                    raise BuildError(
                        not_simulated(f"k8slab: {each.name} --{name} is not simulated, or does not exist"), each
                    )
            if each.name == "FROM" and not re.fullmatch(r"(?i)\S+(\s+as\s+\S+)?", each.text):
                raise BuildError("FROM requires either one or three arguments", each)
            if each.name == "FROM":
                self._stages.append([each])
            elif self._stages:
                self._stages[-1].append(each)
            elif each.name == "ARG":
                self._declare(each, self._globals, self._globals)
            else:
                raise BuildError("no build stage in current context", each)
        if not 0 < len(self._stages) <= MAX_STAGES:
            raise BuildError(f"a Dockerfile needs at least one FROM, and can have at most {MAX_STAGES} in the lab")
        index = self._index(target, len(self._stages)) if target else len(self._stages) - 1
        if index is None:
            raise BuildError(f'target stage "{target}" could not be found')
        return self._stage(index)

    def show(self, text: str) -> None:
        """Print lines of the current step."""
        self.write("".join(f"#{self.number} {line}\n" for line in text.splitlines()))

    def _name(self, index: int) -> str:
        return "".join(self._stages[index][0].text.lower().split()[2:])

    def _index(self, name: str, before: int) -> int | None:
        return next((index for index in range(before) if name.lower() in (self._name(index), str(index))), None)

    def _declare(self, instruction: Instruction, scope: dict[str, str], variables: dict[str, str]) -> None:
        for name, has_default, default in (word.partition("=") for word in instruction.words(variables)):
            value = self.arguments.get(name, default if has_default else self._globals.get(name))
            scope.update({} if value is None else {name: value})

    def _source(self, name: str, before: int) -> Stage:
        """Return a new stage that starts as an earlier stage or as an image."""
        if (index := self._index(name, before)) is not None:
            earlier = self._stage(index)
            stage = Stage(self.shell, earlier.image, earlier.key)
            stage.arguments = dict(earlier.arguments)
            return stage
        if not name:
            raise BuildError("base name should not be blank")
        if name == "scratch":
            return Stage(self.shell, SCRATCH)
        local = None if re.fullmatch("[0-9a-f]{1,11}", name) else self.store.find(name)
        found: BuiltImage | str = local[0].image if local else self.shell.ask(BaseImage(name))
        if isinstance(found, str):
            error, newline, notice = found.partition("\n")
            reason = error.rpartition('": ')[2]
            raise BuildError(f"{name}: failed to resolve source metadata: {reason}{newline}{notice}")
        return Stage(self.shell, found)

    def _stage(self, index: int) -> Stage:
        if index in self._built:
            return self._built[index]
        current, *rest = self._stages[index]
        try:
            base = expand(current.text.split()[0], self._globals)
            stage = self._source(base, index)
            triggers = [each._replace(line=current.line) for each in parse("\n".join(stage.image.config.onbuild))]
            stage.set(onbuild=())
            default_name = f"stage-{index}" if len(self._stages) > 1 else ""
            name = self._name(index) or default_name
            total = 1 + sum(each.name in STEPS for each in (*triggers, *rest))
            places = (f"[{name} {step}/{total}]".replace("[ ", "[") for step in range(1, total + 1))
            self._begin(f"{next(places)} FROM {base}")
            for current in (*triggers, *rest):
                self._apply(stage, current, index, places)
        except BuildError as error:
            raise BuildError(str(error), error.instruction or current) from None
        self._built[index] = stage
        return stage

    def _begin(self, title: str) -> None:
        self.number += 1
        self.show(" ".join(title.split()))

    def _apply(self, stage: Stage, instruction: Instruction, index: int, places: Iterator[str]) -> None:
        if instruction.name == "ARG":
            self._declare(instruction, stage.arguments, stage.variables)
        if instruction.name not in STEPS[1:]:
            stage.add(Layer(stage.configure(instruction)))
            return
        options = dict(
            expand(each[2:], self._globals | stage.variables).partition("=")[::2] for each in instruction.options
        )
        origin = self._source(options["from"], index) if "from" in options else None
        mounted = self._mounted(stage, instruction, index)
        self._begin(f"{next(places)} {instruction}")
        config = stage.image.config
        layer = None
        took = 0
        if instruction.name == "WORKDIR":
            stage.set(workdir=(path := stage.path(expand(instruction.text, stage.variables, instruction.escape))))
            owner = (0, 0) if stage.files.is_directory(path) else stage.owner(config.user)
            layer = Layer(f"WORKDIR {path}", stage.directories(path, owner))
        elif instruction.name != "RUN":
            layer = self._copy(stage, instruction, options, origin)
        # The key of RUN has the command, but not its result: Docker cannot know that without running it.
        inputs = layer or (instruction[1:], stage.variables, config.user, config.workdir, config.shell)
        key = digest((stage.key + mounted, inputs))
        cached = self.shell.ask(CachedLayer(key)) if self.uses_cache else None
        if layer is None:
            layer, took = (cached, 0) if cached else self._run(stage, instruction, mounted)
        self._bytes += sum(len(path) + len(text or "") for path, text in layer.files.items())
        if self._bytes > context.MAX_BYTES:
            raise BuildError(not_simulated(context.TOO_LARGE))
        if not cached:
            self.store.change(CacheLayer(key, layer if instruction.name == "RUN" else Layer(layer.created_by)))
        if layer.not_simulated:
            said = f"k8slab: `{layer.not_simulated}` is not simulated. The build goes on, but this step is incomplete."
            self.show(not_simulated(said, "ignored"))
        self.show("CACHED" if cached else f"DONE {took / SECOND:.1f}s")
        stage.add(layer)
        stage.key = digest((key, layer))

    def _run(self, stage: Stage, instruction: Instruction, mounted: str) -> tuple[Layer, int]:
        argv = stage.command(instruction) or ("true",)
        given = [f"|{len(stage.arguments)}", *map("=".join, stage.arguments.items())] if stage.arguments else []
        created_by = " ".join(("RUN", *given, *argv))
        if mounts := [each for each in instruction.options if re.match("--mount(?!.*type=(cache|tmpfs))", each)]:
            return Layer(created_by, not_simulated=f"RUN {mounts[0]}", inputs=mounted), 0
        result = self.shell.ask(RunStep(stage.image, argv, dict(stage.arguments), self.shell.wall + self.shell.now))
        lines = [line for line in result.output.splitlines() if line]
        omitted = ["..."] if len(lines) > SHOWN_LINES else []
        self.show("\n".join(omitted + lines[-SHOWN_LINES:]))
        process = f'process "{" ".join(argv)}"'
        if result.error == "never":
            raise BuildError(f"{process} does not end, so k8slab stopped it. To start a server, use CMD instead of RUN")
        if result.error:
            raise BuildError(f"{process} did not complete successfully: exit code: {result.error}")
        self.shell.budget.spend(result.cost)
        self.shell.sleep(took := min(result.took, LONGEST_STEP))
        return replace(result.layer, created_by=created_by), took

    def _copy(self, stage: Stage, instruction: Instruction, options: dict[str, str], origin: Stage | None) -> Layer:
        *sources, destination = stage.paths(instruction)
        if not sources:
            raise BuildError(f"{instruction.name} requires at least two arguments, but only one was provided")
        if not re.fullmatch("[0-7]{3,4}", options.get("chmod", "644")):
            raise BuildError(not_simulated("k8slab: only an octal mode, such as --chmod=755, is simulated"))
        tree = self.files
        if origin is not None:
            tree = context.Context(lambda path: context.entry_in(origin.files, "/" + path), self.shell.budget)
        groups: list[list[tuple[context.Path, Entry]]] = []
        skipped = ""
        for source in sources:
            paths = tree.find(source)
            reason = _unknown(origin, options["from"], source, paths) if origin else ""
            if instruction.name == "ADD" and re.match(r"https?://|git@", source):
                reason = f"ADD {source}"
            elif not paths and not reason:
                self._check_absent(tree, source)
            groups += [list(tree.walk(path)) for path in paths]
            skipped = skipped or reason
        target = stage.path(destination)
        is_directory = posixpath.basename(destination) in ("", ".") or stage.files.is_directory(target)
        if len(groups) > 1 and not is_directory and any(group[0][1].names is None for group in groups):
            raise BuildError("with more than one source file, the destination must be a directory and end with a /")
        owner = stage.owner(options["chown"]) if "chown" in options else None
        entries: list[tuple[str, Entry]] = []
        changes: dict[str, str | None] = {}
        for (top, first), *below in groups:
            members = archive_entries(first.text) if instruction.name == "ADD" and first.names is None else None
            if OMITTED in first.text and instruction.name == "ADD" and re.search(r"\.(tar(\.\w+)?|tgz)$", top[-1]):
                skipped = f"ADD {top[-1]}"
            if first.names is None and not members:
                below, top = [(top[-1:] if is_directory else (), first)], ()
            else:
                changes = stage.directories(target, owner or (0, 0))
            for path, entry in members or [(path[len(top) :], entry) for path, entry in below]:
                is_owned = origin or members  # The files of a context always belong to root.
                entry = entry if is_owned else entry._replace(attributes=entry.attributes._replace(uid=0, gid=0))
                entries.append((posixpath.join(target, *path), entry))
        left_out = [*tree.left_out, *(posixpath.basename(path) for path, entry in entries if OMITTED in entry.text)]
        if left_out:
            self.show(f"k8slab: copied without their contents, to save memory: {', '.join(sorted({*left_out})[:5])}")
        tree.left_out.clear()
        mode = int(options["chmod"], 8) if "chmod" in options else None
        changes |= stage.copied(entries, owner, mode)
        inputs = origin.key if origin and skipped else ""
        return Layer(" ".join((instruction.name, *sources, destination)), changes, skipped, inputs)

    def _mounted(self, stage: Stage, instruction: Instruction, index: int) -> str:
        """Return the digest of the files and stages that a step mounts with `--mount=type=bind`, or ""."""
        found: list[object] = []
        for option in instruction.options:
            name, _, value = expand(option, self._globals | stage.variables).partition("=")
            mount = dict(part.partition("=")[::2] for part in value.split(","))
            if name != "--mount" or mount.get("type", "bind") != "bind":
                continue
            if "from" in mount:
                found.append(self._source(mount["from"], index).key)
                continue
            for top in self.files.find(mount.get("source") or mount.get("src") or "."):
                found += [(path, entry.text) for path, entry in self.files.walk(top)]
            self.files.left_out.clear()
        return digest(found) if found else ""

    def _check_absent(self, tree: context.Context, source: str) -> None:
        """Fail for a source that matches nothing, unless it has wildcards and its directory exists."""
        folder = posixpath.dirname(source.rstrip("/"))
        if not is_pattern(source):
            cause = " (.dockerignore excludes it)" if tree.entry(context.split(source)) else ""
            raise BuildError(f'failed to compute cache key: "/{"/".join(context.split(source))}": not found{cause}')
        if not is_pattern(folder) and not tree.find(folder):
            raise BuildError(f"lstat /{'/'.join(context.split(folder))}: no such file or directory")


def _unknown(origin: Stage, name: str, source: str, paths: list[context.Path]) -> str:
    """Return the command because of which the lab may lack files at a source of `COPY --from`, or ""."""
    image, path = origin.image, "/" + "/".join(context.split(source))
    if paths and not is_pattern(source) and not origin.files.is_directory(path):
        return ""
    # The catalogue lists few files of an image, and pip's packages are not where the real pip puts them.
    is_work = len(image.config.workdir) > 1 and f"{path}/".startswith(image.config.workdir + "/")
    is_system = f"{path}/".startswith((*FURNISHED, "/bin/", "/root/.")) and not is_work
    has_pip = any("/site-packages/" in each for each in image.changes)
    if paths:
        is_unknown = has_pip and (is_system or any(each.startswith(path) for each in image.changes if "pyvenv" in each))
    else:
        is_unknown = is_system or not image.layers or origin.is_assumed or (has_pip and not is_work)
    return image.not_simulated or f"COPY --from={name} {source}" * is_unknown
