"""Splitting of Markdown into text and commands, with the markers that Killercoda adds to code."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import NamedTuple

from markdown_it import MarkdownIt
from markdown_it.token import Token

_SHELLS = frozenset("bash sh shell zsh console shell-session shellsession terminal".split())
_MARKER = r"\{\{ *((?:exec(?:ute)?|copy|open)\b[\w ]{0,30}|)\}\}"
_FENCE_MARKER = re.compile(rf"^([ \t>]*`{{3,}}) *{_MARKER}.*")
_INLINE_MARKER = re.compile(rf"(`([^`\n]+)`{{1,3}}){_MARKER}")
_TRAFFIC = re.compile(r"\[([^\[\]\n]*)\]\(\{\{TRAFFIC_(\w+)\}\}[^)\s]*\)")
_HERE_DOCUMENT = re.compile(r"(?<!<)<<-?[ \t]*['\"]?(\w+)")


class Block(NamedTuple):
    """The source of one cell: Markdown, or shell commands."""

    text: str
    is_command: bool = False


def split(text: str, needs_marker: bool = False) -> list[Block]:
    """Split Markdown into blocks. Code inside `<details>` stays text, because it is a tip or a solution.

    With `needs_marker`, only code with `{{exec}}` is a command. Otherwise all blocks of shell code are.
    """
    lines = text.split("\n")
    # A marker after a closing fence would keep the parser from seeing the end of the code.
    markers = {at: found[2] for at, line in enumerate(lines) if (found := _FENCE_MARKER.match(line))}
    lines = [_FENCE_MARKER.sub(r"\1", line) for line in lines]
    blocks, done, paragraph = [], 0, ""
    for token, start, end in _unfolded("\n".join(lines)):
        if token.type == "inline":
            paragraph, start, output = token.content, end, ""
            commands = [one[2] for one in _INLINE_MARKER.finditer(paragraph) if one[3].startswith("exec")]
        else:
            marker = markers.get(end - 1, "" if needs_marker else None)
            command, output = _command(token, marker, paragraph)
            commands, paragraph = [command] * bool(command.strip()), ""
        if commands:
            blocks += [_text(lines[done:start]), *(Block(one.rstrip("\n"), True) for one in commands)]
            blocks += [Block(f"{token.markup}text\n{output}\n{token.markup}")] * bool(output)
            done = end
    return [one for one in (*blocks, _text(lines[done:])) if one.text.strip()]


def _unfolded(text: str) -> Iterator[tuple[Token, int, int]]:
    """Yield the paragraphs and code blocks outside `<details>`, each with its range of lines."""
    depth = 0
    # With HTML on, a tag would swallow a fence that follows it without a blank line.
    for token in MarkdownIt("commonmark", {"html": False}).parse(text):
        prose = re.sub(r"`[^`]*`", "", token.content).lower() if token.type == "inline" else ""
        depth += prose.count("<details") + prose.count("<!--")
        if not depth and token.type in ("inline", "fence", "code_block") and token.map:
            yield token, token.map[0], token.map[1]
        depth = max(depth - prose.count("</details") - len(re.findall(r"-->$", prose, re.M)), 0)


def _command(token: Token, marker: str | None, paragraph: str) -> tuple[str, str]:
    """Return the commands of a code block, or "", and the sample output that it shows between them."""
    code, language = token.content, re.split(r"[\s{]", token.info.strip().lower())[0]
    if marker is not None:
        return code if marker.startswith("exec") else "", ""
    names = set(re.findall(r"`([\w.-]+\.ya?ml)`", paragraph))
    if len(names) == 1 and re.match(r"(?:---\n|#.*\n)*apiVersion:", code) and not re.search(r"^ *\.\.\.", code, re.M):
        return f"cat > {names.pop()} <<'END_OF_FILE'\n{code}END_OF_FILE", ""
    if language not in _SHELLS and (language or not re.match(r"(#.*\n)*(\$|kubectl|helm|minikube) ", code)):
        return "", ""
    if re.match(r"(?:#.*\n|\n)*\$ ", code):
        commands, output = _without_prompts(code)
        return commands, output if token.markup else ""
    # Authors often mark sample output as shell code too.
    return "" if re.match(r"NAME\w* {2}|[\w.]+/\S+ (created|configured|deleted)$", code, re.M) else code, ""


def _without_prompts(session: str) -> tuple[str, str]:
    commands: list[str] = []
    output, end = [], ""
    for line in session.split("\n"):
        if end:
            commands.append(line.removeprefix("> "))
            end = "" if commands[-1].strip() == end else end
        elif line.startswith("$ ") or (commands and commands[-1].endswith(("\\", "|", "&&"))):
            commands.append(line.removeprefix("$ "))
            end = found[1] if (found := _HERE_DOCUMENT.search(line)) else ""
        else:
            output.append(line)
    return "\n".join(commands), "\n".join(output).strip("\n")


def _text(lines: list[str]) -> Block:
    """Return lines as a Markdown cell, without markers. The rest of a list item loses its indentation."""
    first = next((line for line in lines if line.strip()), "")
    indent = first[: len(first) - len(first.lstrip())]
    count = next((at for at, line in enumerate(lines) if line.strip() and not line.startswith(indent)), len(lines))
    text = "\n".join([*(line.removeprefix(indent) for line in lines[:count]), *lines[count:]])
    return Block(_TRAFFIC.sub(_browser_advice, _INLINE_MARKER.sub(r"\1", text)).strip("\n"))


def _browser_advice(link: re.Match[str]) -> str:
    port = link[2].rpartition("_")[2]
    return f"{link[1]} (use the **Browser** tab{f', port {port}' if port.isdigit() else ''})"
