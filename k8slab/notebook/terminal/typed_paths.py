"""Finds the paths that a user typed as arguments of kubectl, helm, kustomize and `docker build`."""

from __future__ import annotations

import posixpath
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import chain, dropwhile, islice, product
from typing import Any, NamedTuple, Self

from k8slab.base.lazy import lazy_imports
from k8slab.programs.kubectl.command import Parsed, find, parse
from k8slab.programs.kubectl.failure import CommandError
from k8slab.programs.kubectl.flags import FILES, Flag
from k8slab.programs.kubectl.verbs import ROOT

with lazy_imports(globals()):
    from k8slab.programs.runtime import image_queries, pflag

_PROGRAMS = ("kubectl", "k", "helm", "kustomize")
_BUILDERS = ("docker", "podman", "buildah")
#: Programs that take a script as one argument.
_RUNNERS = ("bash", "sh", "eval", "watch")
_CREDENTIALS = ("client-certificate", "client-key", "certificate-authority")
_READ = (
    *("filename", "kustomize", "from-file", "from-env-file", "cert", "key", "patch-file", "template", "custom"),
    *("values", "kubeconfig", *_CREDENTIALS),
)
_WRITTEN = ("kubeconfig", "output-directory")
#: The helm commands whose last argument is a chart.
_CHART_VERBS = (["create"], ["install"], ["upgrade"], ["template"], ["show"])
#: Limits the words that several variables in one word can expand to.
_MAX_VALUES = 200
_MAX_LENGTH = 20_000


class TypedPaths(NamedTuple):
    """The file paths that a user typed in a command, grouped by the access that they grant.

    Attributes:
        credentials: The certificates and keys among the readable paths.
        unrestricted: The kustomizations that were typed with `--load-restrictor=LoadRestrictionsNone`.
    """

    readable: list[str]
    writable: list[str]
    credentials: list[str]
    unrestricted: list[str]


class Composed(str):
    """A command line that k8slab generated, whose paths must not grant access to the host's files.

    It can contain values from a manifest or a cluster.

    Attributes:
        typed: The script that the user typed, from which the paths are taken instead.
    """

    typed: str

    def __new__(cls, line: str, typed: str = "") -> Self:
        """Create a generated command line, and attach the script that the user actually typed."""
        composed = super().__new__(cls, line)
        composed.typed = typed
        return composed


def in_command(words: Sequence[str], program: str = "kubectl") -> TypedPaths:
    """Return the file paths in the arguments of one kubectl, helm or kustomize command.

    >>> in_command("logs -f web".split()).readable, in_command("apply -Rf app".split()).readable
    ([], ['app'])
    """
    found = TypedPaths([], [], [], [])
    try:
        parsed = parse_command(list(dropwhile(lambda word: not word, words)), program)
    except CommandError:
        return found
    is_build, arguments = parsed.path == "kubectl kustomize", parsed.args
    for flag, value in parsed.typed:
        if flag.name in _READ:
            parts = [value, *value.split(",")]
            found.readable.extend(
                dict.fromkeys(part.split("=", 1)[-1] if flag.name == "from-file" else part for part in parts)
            )
        if flag.name in _WRITTEN or (flag.name == "output" and is_build):
            found.writable.append(value)
        elif flag.name == "output" and value.partition("=")[0].endswith("file"):
            found.readable.append(value.partition("=")[2])
        if flag.name in _CREDENTIALS:
            found.credentials.append(value)
    if parsed.path == "kubectl cp":
        found.readable.extend(arguments[:-1])
        found.writable.extend(arguments[-1:])
    elif is_build:
        found.readable.extend(arguments or ["."])
        if parsed.flags["load-restrictor"] == "LoadRestrictionsNone":
            found.unrestricted.extend(arguments or ["."])
    elif parsed.path == "helm lint":
        found.readable.extend(arguments or ["."])
    elif program == "helm" and parsed.path.split()[1:2] in _CHART_VERBS:
        found.readable.extend(arguments[-1:])
    return found


def in_build(words: Sequence[str]) -> list[str]:
    """Return the context and the Dockerfile if the words follow `docker` in a build command.

    >>> in_build("image build -t web -f a/Dockerfile app".split()), in_build("push web".split())
    (['app', 'a/Dockerfile'], [])
    """
    flags, arguments = pflag.split(words, image_queries.VALUED)
    arguments = arguments[arguments[:1] in (["image"], ["buildx"], ["builder"]) :]
    if arguments[:1] not in (["build"], ["bud"]) or len(arguments) > 2:
        return []
    return [*arguments[1:], *(flags[name] for name in ("-f", "--file") if name in flags)]


def parse_command(words: list[str], program: str) -> Parsed:
    """Parse a command as kubectl does, but accept any value, because a shell variable's may be unknown."""
    if program == "kustomize":
        words = ["kustomize", *words[1:]] if words[:1] == ["build"] else []
    if program == "helm":
        from k8slab.programs.helm.program import find_command
    command, path, rest = find_command(words) if program == "helm" else find(ROOT, words)
    flags = tuple(Flag(flag.name, flag.short, implied=flag.implied) for flag in (*FILES, *command.flags))
    return parse(replace(command, flags=flags), path, rest)


def in_script(text: str, aliases: Mapping[str, str] = {}) -> TypedPaths:
    """Return the file paths that a script passes to kubectl, helm, kustomize and `docker build`.

    A variable counts only with values that the script spells out.

    An alias counts only if it is another name for kubectl or helm. With further words, it could turn any argument into
    a path.

    >>> in_script("for f in a b; do kubectl apply -f $f.yaml -f $(cat list) -f $OTHER; done; ls /etc").readable
    ['a.yaml', 'b.yaml']
    """
    found = TypedPaths([], [], [], [])
    for words in commands(text, {}, {}):
        # The program may follow `sudo`, `watch` or `xargs`.
        names = [posixpath.basename(aliases.get(word, word).strip()) for word in words]
        builder = next((index for index, name in enumerate(names) if name in _BUILDERS), len(names))
        start = next((index for index, name in enumerate(names) if name in _PROGRAMS), None)
        if built := in_build(words[builder + 1 :]):
            found.readable.extend(filter(None, built))
        elif start is not None:
            for paths, more in zip(found, in_command(words[start + 1 :], names[start]), strict=True):
                paths.extend(path for path in dict.fromkeys(more) if path and path not in paths)
    return found


def commands(text: str, outer: dict[str, list[str]], assigned: dict[str, list[str]]) -> Iterator[list[str]]:
    """Yield the words that the commands of a script can expand to, including those in `bash -c '...'`.

    `outer` has the known values of variables, and `assigned` receives the last values that the script gives them.
    """
    from k8slab.programs.shell.syntax import BASH, script, walk

    nodes = list(filter(_is_command_or_loop, walk(script(text, BASH))))
    variables = dict(outer)
    for name, values in _assignments(nodes, variables):
        variables[name] = [*variables.get(name, ()), *values][:_MAX_VALUES]
        assigned[name] = values
    for node in nodes:
        choices = [_fields(word, variables) or [[""]] for word in node[2]] if node[0] == "cmd" else []
        for fields in islice(product(*choices), _MAX_VALUES):
            words = list(chain.from_iterable(fields))
            yield words
            # Each level is shorter than the last, so the recursion ends.
            if words[1:] and words[0] in _RUNNERS and len(words[-1]) < len(text):
                yield from commands(words[-1], variables, {})


def _is_command_or_loop(node: tuple[Any, ...]) -> bool:
    return node[:1] in (("cmd",), ("for",)) and len(node) > 3 and isinstance(node[2], tuple)


def _assignments(nodes: Iterable[tuple[Any, ...]], known: dict[str, list[str]]) -> Iterator[tuple[str, list[str]]]:
    """Yield each variable with the values that an assignment, `export` or a `for` loop gives it."""
    for node in nodes:
        if node[0] == "for":
            yield from ((node[1], fields) for word in node[2] for fields in _fields(word, known))
            continue
        for name, _index, _appends, value in node[1]:
            yield name, [] if value[:1] == ("array",) else _values(value, known)
        if node[2][:1] == ((("text", "export", False),),):
            for first, *rest in filter(None, node[2][1:]):
                name, _equals, value = first[1].partition("=") if first[0] == "text" else ("", "", "")
                yield name, _values((("text", value, False), *rest), known)


def _fields(word: Any, variables: dict[str, list[str]]) -> list[list[str]]:
    """Return the arguments that a word can expand to. The shell splits a variable without quotes at spaces."""
    is_split = len(word) == 1 and word[0][0] == "variable" and not word[0][2]
    return [value.split() if is_split else [value] for value in _values(word, variables)]


def _values(word: Any, variables: dict[str, list[str]]) -> list[str]:
    """Return the strings that a shell word can expand to, using only values written in the script.

    The list is empty if the word depends on anything else.
    """
    parts = []
    for kind, value, *_rest in word:
        is_plain_variable = kind == "variable" and not any(value[1:])
        parts.append([value] if kind == "text" else variables.get(value[0], []) if is_plain_variable else [])
    # Without a limit, a series of `a=$a$a` would fill the memory.
    return ["".join(each) for each in islice(product(*parts), _MAX_VALUES) if sum(map(len, each)) <= _MAX_LENGTH]
