"""`sed`, the stream editor."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import TYPE_CHECKING

from k8slab.programs.plugins.commands.unix.sed.editor import Editor
from k8slab.programs.plugins.commands.unix.sed.grammar import Reader, SedFault
from k8slab.programs.runtime.globs import without_digits
from k8slab.programs.runtime.input_files import lines_of, text_of
from k8slab.programs.runtime.options import Options, is_musl, parse, usage

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext, TerminalContext

Argv = list[str]
_LONG = {
    "quiet": "n",
    "silent": "n",
    "expression": "e",
    "file": "f",
    "in-place": "i",
    "regexp-extended": "E",
    "separate": "s",
    "null-data": "z",
    "follow-symlinks": "u",
}


def sed(shell: JobContext, argv: Argv) -> int:
    """Run `sed`, with -n, -e, -f, -i, -E, -r and -s."""
    scripts, words = _scripts(shell, argv)
    reader = Reader("", False)
    try:
        options = _parsed(shell, words)
        names = list(options.words)
        if not scripts:
            if not names:
                if not shell.gnu:
                    return usage(shell, "sed", "", "")
                shell.complain("Usage: sed [OPTION]... {script-only-if-no-other-script} [input-file]...")
                return 1
            scripts = [names.pop(0)]
        extended = bool(options.values.keys() & {"E", "r"})
        text = "\n".join(scripts)
        reader = Reader(text if is_musl(shell) else without_digits(text), extended)
        editor = Editor(shell, reader.commands(), "n" in options or text.startswith("#n\n"))
    except SedFault as error:
        place = f"-e expression #1, char {reader.at}: "
        shell.complain(f"sed: {place}{error}" if shell.gnu else f"sed: {_in_busybox(str(error))}")
        return 1
    editor.ending = "\0" if "z" in options else "\n"
    if "i" in options and not names:
        shell.complain("sed: no input files" if shell.gnu else "sed: -i requires an argument")
        return 4 if shell.gnu else 1
    if "i" in options:
        return _in_place(shell, editor, names, options.get("i"))
    status = [0]
    for group in [[name] for name in names] if "s" in options and names else [names]:
        editor.number, editor.ended = 0, False
        editor.run(_all(shell, group, status), shell.write)
    return editor.code or status[0]


def _in_busybox(fault: str) -> str:
    """Convert an error message of GNU sed to BusyBox's wording."""
    said = {
        "unterminated `s' command": "unmatched '/'",
        "unknown option to `s'": "bad option in substitution expression",
    }
    return said.get(fault, re.sub("unknown command: `(.)'", r"unsupported command \1", fault))


def _scripts(shell: Context, argv: Argv) -> tuple[Argv, Argv]:
    """Return the scripts of all -e and -f options, and the remaining arguments."""
    scripts, rest, words = [], [argv[0]], list(argv[1:])
    while words:
        word = words.pop(0)
        found = re.fullmatch(r"(-[nrEsz]*)([ef])(.*)|--(expression|file)=(.*)", word, re.S)
        if word == "--" or not found:
            rest.append(word)
            continue
        value = found[5] if found[4] else found[3] or (words.pop(0) if words else "")
        is_file = found[2] == "f" or found[4] == "file"
        scripts.append((text_of(shell, "sed", value) or "").removesuffix("\n") if is_file else value)
        rest.extend([found[1]] if found[1] and found[1] != "-" else [])
    return scripts, rest


def _parsed(shell: Context, words: Argv) -> Options:
    """Parse the options. Text attached directly to -i is the backup suffix."""
    suffix, rest = None, [words[0]]
    for word in words[1:]:
        found = re.fullmatch(r"-([nrEsz]*)i(.*)|--in-place=?(.*)", word)
        if found and suffix is None:
            suffix = found[2] or found[3] or ""
            rest.extend([f"-{found[1]}"] if found[1] else [])
        else:
            rest.append(word)
    options = parse(shell, rest, "nrEszu", _LONG)
    if suffix is not None:
        options.values["i"] = suffix
    return options


def _all(shell: TerminalContext, names: Argv, status: list[int]) -> Iterator[str]:
    for name in names or ["-"]:
        text = None if name == "-" else text_of(shell, "sed", name, gnu="{tool}: can't read {name}: {reason}")
        if text is None and name != "-":
            status[0] = 2 if shell.gnu else 1
        else:
            yield from lines_of(shell, text)


def _in_place(shell: JobContext, editor: Editor, names: Argv, suffix: str) -> int:
    status = 0
    for name in names:
        text = text_of(shell, "sed", name, gnu="{tool}: can't read {name}: {reason}")
        if text is None:
            status = 2 if shell.gnu else 1
            continue
        found: list[str] = []
        editor.number, editor.ended = 0, False
        editor.run(lines_of(shell, text), found.append)
        if shell.is_mounted(shell.path(name)) and not shell.files.refusal(shell.path(name) + "~", 0, (), False):
            folder = name.rpartition("/")[0] or "."
            said = f"cannot rename {folder}/sedXq3Zk1" if shell.gnu else f"can't move '{name}Xq3Zk1' to '{name}'"
            shell.complain(f"sed: {said}: Device or resource busy")
            return 4 if shell.gnu else 1
        if suffix:
            shell.save(name + suffix, text, False)
        shell.save(name, "".join(found), False)
    return status
