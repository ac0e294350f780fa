"""Detects the language of a cell: YAML is applied, ``kubectl`` and ``helm`` lines run, and the rest is Python."""

from __future__ import annotations

import re
import sys
from difflib import get_close_matches
from typing import Any

from k8slab.base.lazy import lazy_imports
from k8slab.notebook.terminal.mixed_cell import is_python, with_scripts
from k8slab.notebook.terminal.ssh import HERE_DOCUMENT

with lazy_imports(globals()):
    from k8slab.explain.hints import fullwidth
    from k8slab.kube.api import yaml_pasted

#: A line that starts like a kubectl command: the name followed by a word or a flag, which is never valid Python.
_BARE = re.compile(r"^kubectl(?:[ \t]+(?!(?:in|is|and|or|if|not|for)\b)-{0,2}\w.*)?$")
#: The same for helm.
_HELM = re.compile(r"^helm[ \t]+(?!(?:in|is|and|or|if|not|for)\b)-{0,2}[a-z].*$")
#: Two adjacent words are never valid Python either.
_WORDS = re.compile(
    r"^(?P<name>\w{5,9})[ \t]+(?P<rest>(?!(?:in|is|and|or|if|not|for|as|import)\b)[a-z]+\b(?![ \t]*[=.(\[]).*)$"
)
#: The terminal's alias for kubectl, before a verb or a flag with its value. `k in keys` and `k -1` are Python.
_ALIAS = re.compile(r"^k(?=[ \t]+(?:(?!(?:in|is|and|or|if|not|for)\b)[a-z]|--[a-z]|-[a-zA-Z]\S*[ \t]+\w))")
#: A command for another node, between lines of Python.
_SSH = re.compile(r"ssh[ \t]+(?!(?:in|is|and|or|if|not|for)\b)-?\w")
#: `!kubectl`, which would run the real computer's kubectl.
_SHELL = re.compile(r"^[ \t]*(?:[\w, \t]+=[ \t]*)?!{1,2}[ \t]*(?:sudo[ \t]+)?kubectl\b(?P<rest>.*)$", re.DOTALL)
#: Flags that select a cluster explicitly.
_CHOSEN = re.compile(r"--(?:kubeconfig|context|cluster|server)\b|[ \t]-s[ \t=]")
_KEY = re.compile(r"^[\"']?(?P<name>[A-Za-z]\w*)[\"']?[ \t]*:(?=\s|$)", re.MULTILINE)
#: `kind:Pod`, without the space that YAML needs. The error for it should be YAML's, not Python's.
_GLUED = re.compile(r"^(?P<name>apiVersion|kind):(?=\S)", re.MULTILINE)
_RULE_KEY = re.compile(r"[ \t-]*+[\"']?(?P<name>\w++)[\"']?[ \t]*+:")
#: An assignment with a type annotation, such as `groups: list[str] = []`.
_ANNOTATED = re.compile(r"\w+ *:[\w .,|\[\]]+=(?!=)")
_VERSION = re.compile(r"apiVersion:[ \t]*(?:[\w.]+/)?v\d\w*[ \t]*$", re.IGNORECASE)
_LINE_MAGICS = ("%kubectl", "%helm", "%node")
_FENCES = ("```", "~~~")
_HEAD = ("apiVersion", "kind")
_COMMAND = re.compile(r"[\w.-]+[ \t]+[^\s=]")
#: The start of a shell script: a command with arguments, an assignment without spaces, or a loop.
_SCRIPT = re.compile(
    r"(?:export[ \t]+)?\w+=\S|(?:for|while)\b.*\bdo\b|(?:docker|podman)[ \t]+[a-z]+[ \t].*="
    r"|[\w.-]+(?:[ \t]+[^\s=(,:][^=(]*|[ \t]+-.*|[ \t].*(?:\||<<|\$\(|\$\{).*)?$"
)


def speak_kubernetes(lines: list[str]) -> list[str]:
    """Transform a cell's input: YAML becomes ``%%manifest``, bare kubectl lines ``%kubectl``, and Python is unchanged.

    A Prometheus rule file becomes ``%%rules``. A command may continue over lines that end in a backslash. Lines inside
    strings and cell magics are left alone.
    """
    first = next((line for line in lines if line.strip()), "")
    if first.lstrip().startswith("%%"):
        return lines
    lines = _as_typed(lines)
    if is_manifest("".join(lines)):
        return ["%%manifest\n", *lines]
    if is_rule_file("".join(lines)):
        return ["%%rules\n", *lines]
    if any(line.startswith("lab.") for line in lines) and (is_script(lines) or not _is_python_with_commands(lines)):
        mixed = with_scripts(lines, is_script)
        if mixed != lines and _is_python_with_commands(mixed):
            return bare_kubectl(mixed)
    if is_script(lines) or _is_full_width_script(lines):
        return ["%%terminal\n", *lines]
    return bare_kubectl(lines)


def _is_python_with_commands(lines: list[str]) -> bool:
    """Check whether a cell is Python apart from its magics and its kubectl, helm and ssh lines."""
    joined = "".join(bare_kubectl(lines)).replace("\\\n", " ")
    return is_python(re.sub(r"(?m)^([ \t]*)(?:\w+ *= *)?[%!].*", r"\1pass", joined))


def first_other_line(lines: list[str]) -> str:
    """Return a cell's first line of code that runs neither kubectl nor helm, or ""."""
    return next((line for line in _without_commands(lines) if line.strip() and not line.startswith("#")), "")


def _without_commands(lines: list[str]) -> list[str]:
    joined = "".join(lines).replace("\\\n", " ").splitlines(keepends=True)
    return [line for line in joined if not _is_command(line)]


def _is_command(line: str) -> bool:
    return bool(_BARE.match(line.rstrip("\n")) or _HELM.match(line) or _ALIAS.match(line))


def _is_full_width_script(lines: list[str]) -> bool:
    """Check whether a cell that is not Python would be a shell script if it had no full-width characters."""
    text = "".join(lines)
    return not text.isascii() and not is_python(text) and is_script([fullwidth.to_ascii(line) for line in lines])


def hint_at_full_width(result: Any = None) -> None:
    """Print a hint after a cell whose commands or Python code have full-width punctuation.

    IPython calls this after each cell. A cell of YAML gets its hints when it is applied.
    """
    text = (result.info.raw_cell or "") if result is not None else ""
    if text.isascii():
        return
    lines = text.splitlines(keepends=True)
    mistakes = fullwidth.in_python(result.error_before_exec)
    start = next((number for number, line in enumerate(lines) if line.strip()), 0)
    magic = "".join(speak_kubernetes(lines[start:])[:1]).split()[:1]
    if magic in (["%%terminal"], ["%%node"]):
        mistakes += fullwidth.in_script(text)
    elif magic in (["%%kubectl"], ["%%apply"]):
        mistakes += fullwidth.in_script(lines[start], start + 1)
        mistakes += fullwidth.in_yaml("".join(lines[start + 1 :]), "", start + 2) if magic == ["%%kubectl"] else []
    elif not "".join(magic).startswith("%%"):
        commands, is_continued = [], False
        for line, translated in zip(lines, bare_kubectl(lines), strict=True):
            is_command = is_continued or translated != line or line.lstrip().startswith(_LINE_MAGICS)
            commands.append(line if is_command else "\n")
            is_continued = is_command and line.endswith("\\\n")
        mistakes += fullwidth.in_script("".join(commands))
    sys.stderr.write(fullwidth.report(mistakes))


def _as_typed(lines: list[str]) -> list[str]:
    """Remove what is copied along with an example: a Markdown code fence, and the prompt in ``$ kubectl ...``."""
    filled = [line.strip() for line in lines if line.strip() and not line.startswith("#")]
    if filled and filled[0].startswith(_FENCES):
        # Blank lines keep the line numbers in error messages right.
        return _as_typed(["\n" if line.strip().startswith(filled[0][:3]) else line for line in lines])
    if filled and filled[0].startswith("$ "):
        return _without_prompts(lines)
    return lines


def _without_prompts(lines: list[str]) -> list[str]:
    """Return a session that was pasted from documentation as its commands, without ``$`` and without their output."""
    kept: list[str] = []
    end_marker = ""
    for line in lines:
        if end_marker:
            kept.append(line)
            end_marker = "" if line.strip() == end_marker else end_marker
        elif line.startswith("$ ") or _is_code(line) or (kept and kept[-1].endswith("\\\n")):
            kept.append(line.removeprefix("$ "))
            end_marker = here[1] if (here := HERE_DOCUMENT.search(line)) else ""
    return kept


def _is_code(line: str) -> bool:
    return bool(_BARE.match(line.rstrip("\n"))) or (bool({"(", "="} & set(line)) and is_python(line))


def is_script(lines: list[str]) -> bool:
    """Return whether a cell is a shell script, which means that it is not Python even without its kubectl lines.

    Its first other line must start like a script, with a node command, an assignment or a loop. A here-document
    (`<<EOF`) also makes it a script.
    """
    if any(line.startswith(("%", "!", "?")) for line in lines):
        return False
    here = next((line for line in lines if HERE_DOCUMENT.search(line)), "")
    if (hit := HERE_DOCUMENT.search(here)) and hit[1] in [line.strip("\t\n") for line in lines]:
        # `mask = 1 << n` before a line `n` is Python, and so is, by chance, `cat > pod.yaml <<'EOF'`.
        return not is_python("".join(lines)) or (_COMMAND.match(here) is not None and _is_own(here))
    rest = _without_commands(lines)
    # `ssh NODE` can open a session for the lines below it, but a call of the lab is never a part of one.
    if any(line.startswith("lab.") for line in rest):
        rest = [line for line in rest if not _SSH.match(line)]
    first = first_other_line(rest)
    return _SCRIPT.match(first) is not None and not is_python("".join(rest)) and _is_own(first.strip())


def _is_own(line: str) -> bool:
    from k8slab.notebook.terminal.command_line import is_own  # takes long to import

    return is_own(line)


def is_manifest(text: str) -> bool:
    """Return whether a cell is a manifest: its first line is a key or ``---``, and it has a kind or an apiVersion.

    Anything that parses as Python, such as ``kind: str = "x"``, counts as Python unless it has both of these keys.
    """
    if (
        not text.isascii()
        and (plain := yaml_pasted.without_invisible(fullwidth.to_ascii(text))) != text
        and not is_python(text)
    ):
        text = plain.lstrip() if yaml_pasted.is_invisible(text[0]) else plain
    first = next((line for line in text.splitlines() if line.strip() and not line.startswith(("#", "%YAML"))), "")
    if _VERSION.match(first):
        return True
    if not (first.startswith("---") or _KEY.match(first) or _GLUED.match(first)):
        return False
    keys = {match["name"] for pattern in (_KEY, _GLUED) for match in pattern.finditer(text)}
    return bool(keys & set(_HEAD)) and (keys.issuperset(_HEAD) or not is_python(text))


def is_rule_file(text: str) -> bool:
    """Return whether a cell is a Prometheus rule file, or a part of one: it starts with one of its keys.

    Anything that parses as Python, such as ``groups: list``, counts as Python unless it has ``alert`` and ``expr``.
    """
    plain = text if text.isascii() else yaml_pasted.without_invisible(fullwidth.to_ascii(text))
    lines = [line for line in plain.splitlines() if line.strip(" \t-") and not line.lstrip().startswith("#")]
    keys = [found["name"] if (found := _RULE_KEY.match(line)) else "" for line in lines]
    if not keys or not (keys[0] in ("groups", "rules", "alert", "expr") or (keys[0] and "expr" in keys)):
        return False
    return not _ANNOTATED.match(lines[0]) and ({"alert", "expr"} <= set(keys) or not is_python(text))


def manifest_of(text: str) -> int | None:
    """Return the offset of the YAML in an unfinished cell: 0, or after ``%%apply``; None for other cells."""
    first, newline, _ = text.partition("\n")
    if first.startswith("%%"):
        return len(first) + 1 if newline and first.split()[0] == "%%apply" else None
    began = _KEY.match(text.lstrip("-\n "))
    return 0 if is_manifest(text) or (began and began["name"] in _HEAD) else None


def bare_kubectl(lines: list[str]) -> list[str]:
    """Turn top-level lines ``kubectl ...`` and ``helm ...`` into magics, and ``!kubectl`` into an error."""
    if lines and lines[0].lstrip().startswith("%%"):
        return lines
    out: list[str] = []
    quote = ""
    for line in lines:
        if not quote and _is_command(command := line.removeprefix("$ ")):
            out.append("%" + _ALIAS.sub("kubectl", command))
            continue
        if not quote and (_SSH.match(line) or _is_full_width_command(line)):
            out.append(f"get_ipython().run_cell_magic('terminal', '', {line!r})\n")
            continue
        misspelt = None if quote else _WORDS.match(line.rstrip("\n"))
        if misspelt and _is_nearly_kubectl(misspelt["name"]):
            out.append(f"%misspelt {misspelt['name']} {misspelt['rest']}\n")
            continue
        elsewhere = None if quote else _SHELL.match(line)
        if elsewhere and not _CHOSEN.search(elsewhere["rest"]):
            indent = line[: len(line) - len(line.lstrip())]
            out.append(f"{indent}%elsewhere kubectl{elsewhere['rest']}")
            continue
        quote = _open_quote(line, quote)
        out.append(line)
    return out


def _is_full_width_command(line: str) -> bool:
    """Check whether a line would be a command if it had no full-width characters."""
    if line.isascii():
        return False
    plain = fullwidth.to_ascii(line).rstrip("\n")
    plain = plain.lstrip() if line.startswith("\u3000") else plain
    return any(pattern.match(plain) for pattern in (_BARE, _HELM, _SSH))


def _is_nearly_kubectl(name: str) -> bool:
    return bool(get_close_matches(name.lower(), ["kubectl"], cutoff=0.75))


def _open_quote(line: str, quote: str) -> str:
    """Return the triple quote that is still open after a line. Comments and short strings are skipped."""
    index = 0
    while index < len(line):
        three = line[index : index + 3]
        if quote:
            if three == quote:
                quote, index = "", index + 2
        elif three in ('"""', "'''"):
            quote, index = three, index + 2
        elif line[index] == "#":
            break
        elif line[index] in "\"'":
            end = line.find(line[index], index + 1)
            index = len(line) if end < 0 else end
        index += 1
    return quote
