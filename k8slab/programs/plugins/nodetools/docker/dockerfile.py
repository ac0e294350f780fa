"""The syntax of a Dockerfile: instructions with their lines, and the expansion of variables in their words."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping
from difflib import get_close_matches
from typing import NamedTuple

from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.runtime.globs import trimmed

NAMES = (
    "ADD ARG CMD COPY ENTRYPOINT ENV EXPOSE FROM HEALTHCHECK LABEL MAINTAINER ONBUILD RUN SHELL STOPSIGNAL USER VOLUME "
    "WORKDIR"
).split()
MAX_INSTRUCTIONS, MAX_TEXT = 300, 100_000
_HERE_DOCUMENT = re.compile(r"""(^|\s)\d?<<-?["']?[A-Za-z_]\w*["']?(\s|$)""")
_VARIABLE = re.compile(r"\$(?:(\w+)|\{(\w+)(\}|:?[-+?]|##?|%%?))")


class BuildError(Exception):
    """A mistake that fails the build. `instruction` is the place in the Dockerfile, if it has one."""

    def __init__(self, message: str, instruction: Instruction | None = None) -> None:
        super().__init__(message)
        self.instruction = instruction


class Instruction(NamedTuple):
    """An instruction: its first line, its name in capitals, its `--options`, and the text that follows them."""

    line: int
    name: str
    options: tuple[str, ...]
    text: str
    escape: str = "\\"

    def __str__(self) -> str:
        return " ".join((self.name, *self.options, self.text))

    @property
    def array(self) -> tuple[str, ...] | None:
        """The strings of the exec form, or None for the shell form."""
        try:
            found = json.loads(self.text) if self.text.startswith("[") else None
        except (ValueError, RecursionError):
            return None
        return tuple(found) if found is not None and all(isinstance(each, str) for each in found) else None

    def words(self, variables: Mapping[str, str]) -> list[str]:
        """Split the text at spaces outside quotes, and expand each word."""
        escaped = re.escape(self.escape) + "."
        word = rf"""(?:{escaped}|"(?:{escaped}|[^"{escaped[:-1]}])*"|'[^']*'|\$\{{[^}}]*\}}|\S)+"""
        return [expand(each, variables, self.escape) for each in re.findall(word, self.text)]


def parse(text: str) -> list[Instruction]:
    """Parse a Dockerfile. Raises BuildError."""
    if len(text) > MAX_TEXT:
        raise BuildError(not_simulated(f"k8slab: a Dockerfile can have at most {MAX_TEXT:,} characters"))
    text = text.removeprefix("\ufeff").replace("\r\n", "\n")
    directive = re.match(r"(?i)(?:#\s*(?:syntax|check)\s*=.*\n)*#\s*escape\s*=\s*`", text)
    escape = "`" if directive else "\\"
    lines, found = enumerate(text.split("\n"), 1), []
    for number, line in lines:
        if _is_blank(line):
            continue
        while line.rstrip().endswith(escape):
            line = line.rstrip()[:-1] + next((each for _, each in lines if not _is_blank(each)), "")
        found.append(_instruction(number, line.strip(), escape))
        if len(found) > MAX_INSTRUCTIONS:
            raise BuildError(
                not_simulated(f"k8slab: a Dockerfile can have at most {MAX_INSTRUCTIONS} instructions"), found[-1]
            )
    return found


def _is_blank(line: str) -> bool:
    return line.strip()[:1] in ("", "#")


def _instruction(number: int, line: str, escape: str) -> Instruction:
    name, text = [*line.split(None, 1), "", ""][:2]
    options = "".join(re.findall(r"^(?:--\S+\s+)*", text))
    found = Instruction(number, name.upper(), tuple(options.split()), text[len(options) :], escape)
    problem = f"dockerfile parse error on line {number}: "
    if found.name not in NAMES:
        hint = "".join(f" (did you mean {each}?)" for each in get_close_matches(found.name, NAMES, 1, 0.7))
        raise BuildError(f"{problem}unknown instruction: {name}{hint}", found)
    if not found.text:
        raise BuildError(f"{problem}{found.name} requires at least one argument", found)
    if found.name in ("RUN", "COPY", "ADD") and not found.array and _HERE_DOCUMENT.search(text):
        raise BuildError(
            not_simulated("k8slab: here-documents are not simulated. Put the text into a file, and COPY it"), found
        )
    return found


def expand(word: str, variables: Mapping[str, str], escape: str = "\\") -> str:
    """Remove a word's quotes, and replace `$NAME` and `${NAME:-default}`. Raises BuildError.

    >>> expand("${A:-${B}x}'$B'${B:+y}", {"B": "b"})
    'bx$By'
    """
    result, quote, at = "", "", 0
    while at < len(word):
        letter, following = word[at], word[at + 1 : at + 2]
        at += 1
        if letter in "'\"" and quote in ("", letter):
            quote = "" if quote else letter
        elif quote == "'":
            result += letter
        elif letter == escape and (not quote or following in (quote, "$", escape)):
            result, at = result + following, at + 1
        elif letter == "$" and (found := _VARIABLE.match(word, at - 1)):
            value, at = _variable(found, variables, escape)
            result += value
        elif letter + following == "${":
            raise BuildError(
                not_simulated(f'k8slab: failed to process "{word}": this substitution is invalid, or is not simulated')
            )
        else:
            result += letter
        if len(result) > MAX_TEXT:
            raise BuildError(not_simulated(f"k8slab: a value can have at most {MAX_TEXT:,} characters"))
    if quote:
        raise BuildError(f'failed to process "{word}": unexpected end of statement while looking for matching {quote}')
    return result


def _variable(found: re.Match[str], variables: Mapping[str, str], escape: str) -> tuple[str, int]:
    """Return the value of a substitution, and the position after it."""
    name = found[1] or found[2]
    operator = found[3] or "}"
    end = found.end()
    depth = 1
    value = variables.get(name, "")
    if operator == "}":
        return value, end
    while 0 < depth < 20 and end < len(found.string):
        depth, end = depth + {"{": 1, "}": -1}.get(found.string[end], 0), end + 1
    if depth:
        raise BuildError(f"failed to process \"{found.string}\": syntax error: missing '}}'")
    other = expand(found.string[found.end() : end - 1], variables, escape)
    is_set = bool(value) if operator[0] == ":" else name in variables
    if operator[0] in "#%":
        return trimmed(value, other, operator[0] == "%", len(operator) == 2), end
    if operator[-1] == "?" and not is_set:
        raise BuildError(f"{name}: {other or 'is not allowed to be unset'}")
    if operator[-1] == "+":
        return (other if is_set else ""), end
    return (value if is_set else other), end
