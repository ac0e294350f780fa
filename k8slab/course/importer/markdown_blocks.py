"""Splitting of a Markdown page into text and commands.

Text changes only at the positions of the parser's tokens, so code, comments and escaped text stay as they are.
"""

from __future__ import annotations

import html
import re
from bisect import bisect_left, bisect_right
from collections import deque
from collections.abc import Callable, Iterator
from typing import NamedTuple
from urllib.parse import unquote

from markdown_it.token import Token

from k8slab.course.importer.markdown_parser import Link, Marker, Page, Tag, lines_of
from k8slab.course.importer.shell_code import changes_directory, commands_and_output, fenced

#: JupyterLab runs the command that an HTML attribute with this prefix names, and some commands run Python.
COMMAND_LINK = "data-commandlinker"
_WEB = re.compile(r"https?:|mailto:|data:image/", re.I)
_TRAFFIC = re.compile(r"\{\{TRAFFIC_(\w+)\}\}")


class Block(NamedTuple):
    """The source of one cell: Markdown, or shell commands with the number of their line in the page."""

    text: str
    is_command: bool = False
    line: int = 0
    keeps_directory: bool = False
    """Whether the cell continues in the directory of an earlier one. Otherwise it starts in the home directory."""
    shows_error: bool = False

    @property
    def script(self) -> str:
        """The commands, with the lines that carry the working directory from one cell to the next."""
        before = 'cd "$WORKDIR"\n' if self.keeps_directory else ""
        return before + self.text + ("\nWORKDIR=$PWD" if changes_directory(self.text) else "")


class Target(NamedTuple):
    """What becomes of a link: its new URL, or else its label followed by a remark."""

    url: str = ""
    remark: str = ""


class _Edit(NamedTuple):
    start: int
    end: int
    text: str


class _Cut(NamedTuple):
    """The lines of a page that other blocks replace. An empty range inserts the blocks."""

    lines: range
    blocks: list[Block]


Relink = Callable[[str], Target]


class LessonPage(Page):
    """A page of the material. Code inside `<details>` stays text, because it is a tip or a solution.

    Args:
        text: the Markdown.
        needs_marker: treat only code with `{{exec}}` as a command. That also holds if `follows_markers` is set and
            the page has such code. Otherwise each block of shell code is a command.

    Attributes:
        commands: all shell code in the order of the page, including the code inside `<details>`.
        folded_lines: the line numbers of the blocks of shell code inside `<details>`.
    """

    def __init__(self, text: str, needs_marker: bool = False, follows_markers: bool = False) -> None:
        super().__init__(text)
        self._elements = [list(self.elements(token)) for token in self.tokens]
        has_markers = any(_is_exec(one) for elements in self._elements for one in elements)
        self._needs_marker = needs_marker or (follows_markers and has_markers)
        self.commands: list[str] = []
        self.folded_lines: list[int] = []
        self._cuts = list(self._command_cuts())
        self._anchors = {_slug(title): title.replace(" ", "-") for _, title in reversed(list(self.headings()))}

    def take_title(self) -> str:
        """Remove the first heading if it is of the first level and precedes all commands. Return its text, or ""."""
        heading, title = next(self.headings(), (None, ""))
        if heading is None or heading.tag != "h1" or heading.level:
            return ""
        if self._cuts and self._cuts[0].lines.start <= lines_of(heading).start:
            return ""
        self._cuts.insert(0, _Cut(lines_of(heading), []))
        self._anchors.pop(_slug(title), None)
        return title

    def blocks(self, relink: Relink) -> list[Block]:
        """Return the page's cells. `relink` decides about each link to a local file."""
        edits = [edit for elements in self._elements for one in elements for edit in self._edits(one, relink)]
        edits = sorted([*edits, *self._number_edits()])
        items = deque(token for token in self.tokens if "indent" in token.meta)
        open_items: list[Token] = []
        blocks, done = [], 0
        for cut in (*self._cuts, _Cut(range(len(self.lines), len(self.lines)), [])):
            start, end = self.offset(done), self.offset(cut.lines.start)
            inside = edits[bisect_left(edits, (start,)) : bisect_left(edits, (end,))]
            while items and lines_of(items[0]).start < done:
                open_items.append(items.popleft())
            open_items = [item for item in open_items if lines_of(item).stop > done]
            parts = []
            for edit in sorted([*inside, *self._indent_edits(open_items, range(done, cut.lines.start))]):
                parts += [self.text[start : edit.start], edit.text]
                start = max(start, edit.end)
            blocks += [Block("".join([*parts, self.text[start:end]]).strip("\n")), *cut.blocks]
            done = cut.lines.stop
        return [block for block in blocks if block.text.strip()]

    def _command_cuts(self) -> Iterator[_Cut]:
        depth, paragraph = 0, None
        for token, elements in zip(self.tokens, self._elements, strict=True):
            lines = lines_of(token)
            if token.type in ("fence", "code_block"):
                command, output = self._command(token, paragraph)
                paragraph = None
                self.commands += [command] if command else []
                if command and depth:
                    self.folded_lines.append(lines.start + 1)
                elif command:
                    sample = [Block(fenced(output, "text"))] if output else []
                    yield _Cut(lines, [Block(command, True, lines.start + 1), *sample])
                continue
            paragraph = token if token.type == "inline" else paragraph
            marked = []
            for one in elements:
                if isinstance(one, Tag):
                    depth = max(depth + {"details": 1, "/details": -1}.get(one.name, 0), 0)
                elif isinstance(one, Marker) and _is_exec(one):
                    self.commands.append(one.code)
                    marked += [] if depth else [Block(one.code, True, lines.start + 1)]
            if marked:
                yield _Cut(range(lines.stop, lines.stop), marked)

    def _command(self, token: Token, paragraph: Token | None) -> tuple[str, str]:
        """Return the commands of a code block, or "", and the sample output that it shows between them."""
        code = token.content.rstrip("\n")
        if "action" in token.meta or self._needs_marker:
            return code if token.meta.get("action", "").startswith("exec") else "", ""
        if name := _manifest_name(code, paragraph):
            end = "END_OF_FILE"
            while end in code:
                end += "_"
            return f"cat > {name} <<'{end}'\n{code}\n{end}", ""
        commands, output = commands_and_output(code, re.split(r"[\s{]", token.info.strip().lower())[0])
        return commands.strip("\n"), output

    def _number_edits(self) -> Iterator[_Edit]:
        """Give the items of an interrupted list their numbers, because each cell's list starts with its first one."""
        cuts = [cut.lines.start for cut in self._cuts if cut.blocks]
        numbers: dict[int, tuple[int, int]] = {}
        for token in self.tokens:
            first = lines_of(token).start
            if token.type == "ordered_list_open":
                numbers[token.level + 1] = int(token.attrs.get("start", 1)), bisect_left(cuts, first)
            elif token.type == "list_item_open" and token.info:
                number, earlier_cuts = numbers[token.level]
                numbers[token.level] = number + 1, earlier_cuts
                is_plain = self.lines[first].lstrip().startswith(token.info)
                # A longer number would change the indentation that the item's content needs.
                if is_plain and bisect_right(cuts, first) > earlier_cuts and len(str(number)) == len(token.info):
                    start = self.offset(first) + self.lines[first].index(token.info)
                    yield _Edit(start, start + len(token.info), str(number))

    def _indent_edits(self, items: list[Token], lines: range) -> Iterator[_Edit]:
        """Remove the indentation from the rest of the list items that a cut has interrupted, the outermost first."""
        indents: dict[int, int] = {}
        for item in items:
            indents |= dict.fromkeys(range(lines.start, min(lines.stop, lines_of(item).stop)), item.meta["indent"])
        for number, indent in indents.items():
            line, start = self.lines[number], self.offset(number)
            spaces = len(line) - len(line.lstrip(" "))
            yield _Edit(start, start + (1 if line.startswith("\t") else min(indent, spaces)), "")

    def _edits(self, element: Link | Tag | Marker, relink: Relink) -> Iterator[_Edit]:
        if isinstance(element, Marker):
            yield _Edit(element.start, element.end, "")
        elif isinstance(element, Tag):
            yield from self._tag_edits(element, relink)
        elif not (target := self._target(element.target, relink)).url:
            yield _Edit(element.start, element.label_start, "")
            yield _Edit(element.label_end, element.end, target.remark)
        elif target.url != element.target or element.is_reference:
            # A reference becomes an inline link, because its definition may end up in another cell.
            url = f"<{target.url}>" if set("() ") & set(target.url) else target.url
            title = f' "{html.escape(element.title)}"' if element.title else ""
            yield _Edit(element.label_end, element.end, f"]({url}{title})")

    def _tag_edits(self, tag: Tag, relink: Relink) -> Iterator[_Edit]:
        attributes = {name: value for name, value in tag.attributes.items() if not name.startswith(COMMAND_LINK)}
        name = {"a": "href", "img": "src"}.get(tag.name, "")
        if name in attributes:
            attributes[name] = self._target(attributes[name], relink).url
            if not attributes[name]:
                del attributes[name]
        if attributes == tag.attributes:
            return
        if tag.name == "img" and "src" not in attributes:
            yield _Edit(tag.start, tag.end, html.escape(attributes.get("alt", "")))
        else:
            listed = "".join(f' {name}="{html.escape(value)}"' for name, value in attributes.items())
            yield _Edit(tag.start, tag.end, f"<{tag.name}{listed}>")

    def _target(self, url: str, relink: Relink) -> Target:
        if _WEB.match(url):
            return Target(url)
        if traffic := _TRAFFIC.match(unquote(url)):
            port = traffic[1].rpartition("_")[2]
            return Target(remark=f" (use the **Browser** tab{f', port {port}' if port.isdigit() else ''})")
        if url.startswith("#") and (anchor := self._anchors.get(unquote(url[1:]).lower())):
            return Target("#" + html.escape(anchor.replace("%", "%25")))
        return relink(unquote(url))


def split(text: str, needs_marker: bool = False) -> list[Block]:
    """Split Markdown into blocks, without its links to local files."""
    return LessonPage(text, needs_marker).blocks(lambda url: Target())


def _is_exec(element: Link | Tag | Marker) -> bool:
    return isinstance(element, Marker) and element.action.startswith("exec")


def _slug(title: str) -> str:
    """Return GitHub's anchor for a heading. JupyterLab's anchor keeps the case and the punctuation."""
    return re.sub(r"[^\w -]", "", title.lower()).replace(" ", "-")


def _manifest_name(code: str, paragraph: Token | None) -> str:
    """Return the file name of a whole manifest if the paragraph before it names exactly one file, or else ""."""
    spans = [one.content for one in (paragraph and paragraph.children) or () if one.type == "code_inline"]
    names = {span for span in spans if re.fullmatch(r"[\w.-]+\.ya?ml", span)}
    lines = [line.strip() for line in code.split("\n") if line != "---" and not line.startswith("#")]
    is_whole = lines and lines[0].startswith("apiVersion:") and not any(line.startswith("...") for line in lines)
    return names.pop() if is_whole and len(names) == 1 else ""
