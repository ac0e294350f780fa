"""Flag parsing as in spf13/pflag, for the Go programs whose flags the lab knows only in part."""

from __future__ import annotations

from collections.abc import Container, Iterable

from k8slab.kube.api.booleans import FALSE


def split(
    words: Iterable[str], valued: Container[str], every: list[tuple[str, str]] | None = None
) -> tuple[dict[str, str], list[str]]:
    """Return the last value of each flag by its spelling, and the arguments. `valued` has the flags that take a value.

    Any other flag is a switch, which is left out if it is set to false. `every` receives repeated flags too.

    >>> split("scan -qojson --config - --force=false -- -x".split(), {"-o", "--config"})
    ({'-q': '', '-o': 'json', '--config': '-'}, ['scan', '-x'])
    """
    flags: dict[str, str] = {}
    arguments: list[str] = []
    rest = iter(words)
    for word in rest:
        if word == "--":
            arguments += rest
        elif word == "-" or not word.startswith("-"):
            arguments.append(word)
        else:
            name, equals, value = word.partition("=")
            if not word.startswith("--"):
                last = next((at for at in range(1, len(name)) if f"-{name[at]}" in valued), len(name) - 1)
                flags |= {f"-{letter}": "" for letter in name[1:last]}
                name = f"-{name[last]}"
                equals = word[last + 1 :]
                value = equals.removeprefix("=")
            flags[name] = value if equals or name not in valued else next(rest, "")
            if every is not None:
                every.append((name, flags[name]))
            if name not in valued and value in FALSE:
                del flags[name]
    return flags, arguments
