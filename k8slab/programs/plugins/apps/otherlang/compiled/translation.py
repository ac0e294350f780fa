"""Translation of short compiled-language programs to Python: printing, counting, loops, sleeping and exiting.

Everything else is rejected, because a program that behaves differently from the real one would mislead learners.
Numbers are 32-bit integers, because the languages differ beyond that range.
"""

from __future__ import annotations

import re

from k8slab.programs.plugins.apps.otherlang.compiled.languages import CSHARP, GO, JAVA, RUST, C, Language
from k8slab.programs.plugins.apps.otherlang.perl import cut
from k8slab.programs.plugins.apps.python.limits import Unfollowed

PRELUDE = """\
import sys, time
def whole(value):
    if isinstance(value, int) and not -2147483648 <= value <= 2147483647:
        sys.exit("k8slab: integers of more than 32 bits are not simulated, so the program exits here")
    return value
def plus(left, right):
    return whole(left + right) if isinstance(left, int) and isinstance(right, int) else str(left) + str(right)
def rest(left, right):
    return left % right if left >= 0 else -(-left % right)
"""
STRANGE = """\
except (TypeError, ValueError, NameError, ArithmeticError):
    sys.exit("k8slab: this program's computation is not simulated, so it exits with code 1")
"""
_TEXT = r'"(?:\\.|[^"\\\n])*"'
_PIECES = re.compile(rf"({_TEXT}|`[^`]*`|'(?:\\.|[^'\\\n])')|//[^\n]*|/\*.*?\*/", re.DOTALL)
_TOKENS = re.compile(rf"\s*({_TEXT}|`[^`]*`|\d+\b(?!\.)|[A-Za-z_]\w*|==|!=|<=|>=|&&|\|\||[-+*%<>!()])")
_WORDS = {"&&": " and ", "||": " or ", "!": " not "}
_COMPARES = frozenset(("==", "!=", "<", ">", "<=", ">=", "&&", "||", "!"))
_FORMS = re.compile(r"%(%|n|([-0]?\d*)(?:l|ll|h)?([a-zA-Z]))")
_HOLE = re.compile(r"\{\{|\}\}|\{(\w*)\}|[{}]")
_TYPES = r"(?:const\s+|final\s+)?(?:int|long|String|string|var|(?:const\s+)?char\s*\*|auto|std::string)"
_NAME = r"([A-Za-z_]\w*)"


def plain(source: str) -> str:
    """Return a program's source without its comments."""
    return _PIECES.sub(lambda hit: hit[1] or " ", source)


def body_of(source: str, language: Language) -> str:
    """Return the body of the main function. Raises Unfollowed if the program has other code."""
    found = re.search(language.main, source)
    if found is None:
        if language is not CSHARP:
            raise Unfollowed("a program without a main function")
        return re.sub(r"^\s*using\s+[\w.]+;", "", source, flags=re.MULTILINE)
    at, depth = found.end(), 1
    while depth:
        piece = re.compile(rf"{_TEXT}|`[^`]*`|'(?:\\.|[^'\\\n])'|[{{}}]").search(source, at)
        if piece is None:
            raise Unfollowed("a function that nothing closes")
        depth += {"{": 1, "}": -1}.get(piece[0], 0)
        at = piece.end()
    rest = source[: found.start()] + source[at:]
    while rest and (shorter := re.sub(language.around, "", rest, count=1)) != rest:
        rest = shorter
    if rest:
        raise Unfollowed(rest.strip()[:60])
    return source[found.end() : at - 1]


def translate(source: str, language: Language) -> str:
    """Translate a program to Python. Raises Unfollowed."""
    source = plain(source)
    body = body_of(source, language)
    code = _PIECES.sub(lambda hit: hit[0][0] * 2, body)
    faults = [hit[0] for hit in re.finditer(language.invalid, code)]
    for used, needed in language.needs.items():
        faults += [hit[0] or source.strip()[:40] for hit in re.finditer(used, code) if not re.search(needed, source)]
    if language is GO:
        faults += [f'"{name}"' for name in re.findall(r'(\w+)"', source.partition("func")[0]) if f"{name}." not in code]
        for name in map("".join, re.findall(r"(\w+)\s*:=|\bvar\s+(\w+)", code)):
            faults += [] if re.search(rf"\b{name}\b(?!\s*:?=[^=]|\s+(int|string)\b)", code) else [f"{name} (unused)"]
    if faults:
        raise Unfollowed(faults[0])
    return PRELUDE + "try:\n" + Translation(language).block(body, "    ") + STRANGE


def literal(text: str) -> str:
    """Return the value of a string literal. Raises Unfollowed for unsupported escapes."""
    if text.startswith("`"):
        return text[1:-1]
    if strange := re.search(r"\\[^nt\"\\']", re.sub(r"\\\\", "", text)):
        raise Unfollowed(strange[0])
    signs = {"n": "\n", "t": "\t"}
    return re.sub(r"\\(.)", lambda hit: signs.get(hit[1], hit[1]), text[1:-1])


class Translation:
    """The translator for one program. `names` maps each variable to the indent at which it was declared."""

    def __init__(self, language: Language) -> None:
        self.language = language
        self.names: dict[str, str] = {}
        self.texts, self.fixed = set[str](), set[str]()  # The variables that are strings, and the constants.

    def block(self, text: str, indent: str) -> str:
        """Translate statements to lines of Python."""
        pieces = cut(text, self.language.ends)
        lines: list[str] = []
        while pieces:
            piece = pieces.pop(0)
            # Go has no parentheses around the three clauses of a for loop
            if re.match(r"for\b[^({]*$", piece) and len(pieces) > 1:
                last, brace, rest = pieces.pop(1).partition("{")
                piece = f"for ({piece[3:]}; {pieces.pop(0)}; {last}) {brace}{rest}"
            if self.language is JAVA and lines and re.match(r"(?s)\s*while True(?!.*break)", lines[-1]):
                raise Unfollowed(f"{piece[:60]} (unreachable)")
            lines.append(self.statement(piece, indent))
        self.names = {name: own for name, own in self.names.items() if len(own) < len(indent)}
        return "".join(lines) or f"{indent}pass\n"

    def statement(self, text: str, indent: str) -> str:
        """Translate one statement. Raises Unfollowed."""
        for pattern, kind in self.language.calls:
            if found := re.fullmatch(pattern, text, re.DOTALL):
                return indent + self._call(kind, (found[1] or "").strip()) + "\n"
        if text in ("break", "return"):
            return f"{indent}{'break' if text == 'break' else 'sys.exit(0)'}\n"
        if found := re.fullmatch(r"(.*?)\{(.*)\}", text, re.DOTALL):
            return self._compound(found[1].strip(), found[2], indent)
        return f"{indent}{self._assignment(text, indent)}\n"

    def _compound(self, head: str, body: str, indent: str) -> str:
        inner = indent + "    "
        if found := re.fullmatch(r"(else\s+)?if\b(.+)", head, re.DOTALL):
            return f"{indent}{'elif' if found[1] else 'if'} {self.condition(found[2])}:\n" + self.block(body, inner)
        if head == "else":
            return f"{indent}else:\n" + self.block(body, inner)
        if re.fullmatch(r"for|loop|(for|while)\s*\(?\s*(true|1|;\s*;)\s*\)?", head):
            return f"{indent}while True:\n" + self.block(body, inner)
        if found := re.fullmatch(r"for\s*\((.*);(.*);(.*)\)", head, re.DOTALL):
            first = f"{indent}{self._assignment(found[1].strip(), inner)}\n{indent}while {self.condition(found[2])}:\n"
            step = f"{inner}{self._assignment(found[3].strip(), inner)}\n"
            return first + self.block(body, inner) + step
        if found := re.fullmatch(rf"for\s+{_NAME}\s+in\s+(\w+)\.\.(=?)(\w+)", head):
            end = self.value(found[4]) + (" + 1" if found[3] else "")
            return f"{indent}for {self._new(found[1], inner)} in range({self.value(found[2])}, {end}):\n" + self.block(
                body, inner
            )
        if found := re.fullmatch(r"(?:while|for)\b([^;]+)", head):
            return f"{indent}while {self.condition(found[1])}:\n" + self.block(body, inner)
        raise Unfollowed(head[:60] or "a block of its own")

    def _new(self, name: str, indent: str) -> str:
        if name in self.names and (self.names[name] != indent or self.language is not RUST):
            # Python would assign to the outer variable instead of shadowing it
            raise Unfollowed(f"another {name} in a block")
        self.names[name] = indent
        return f"{name}_"

    def _assignment(self, text: str, indent: str) -> str:
        variables = self.names.keys() - self.fixed
        if (found := re.fullmatch(rf"{_NAME}\s*(\+\+|--)", text)) and found[1] in variables:
            return f"{found[1]}_ = whole({found[1]}_ {found[2][0]} 1)"
        if (found := re.fullmatch(rf"{_NAME}\s*([-+*]?)=\s*([^=].*)", text, re.DOTALL)) and found[1] in variables:
            value = self.value(found[3])
            if found[2] == "+" and self.language.glues and found[1] in self.texts:
                return f"{found[1]}_ = plus({found[1]}_, {value})"
            if self._is_text(found[3]) != (found[1] in self.texts):
                raise Unfollowed(text[:60])
            return f"{found[1]}_ = whole({f'{found[1]}_ {found[2]} ({value})' if found[2] else value})"
        declared = rf"(?:{_TYPES}\s*|let\s+(?:mut\s+)?){_NAME}(?:\s*:\s*i32|\s+int|\s+string)?\s*=\s*(.+)"
        found = re.fullmatch(declared, text, re.DOTALL)
        if found is None and self.language is GO:
            found = re.fullmatch(rf"{_NAME}\s*:=\s*(.+)", text, re.DOTALL)
        if found is None:
            raise Unfollowed(text[:60])
        value, head, is_text = self.value(found[2]), text.partition("=")[0], self._is_text(found[2])
        if re.search(r"\b(int|long|i32)\b" if is_text else r"\b([sS]tring|char)\b", head):
            raise Unfollowed(text[:60])
        constant = re.match(r"final\b|const\s+(?!char)|let\s+(?!mut\b)", head)
        (self.texts.add if is_text else self.texts.discard)(found[1])
        (self.fixed.add if constant else self.fixed.discard)(found[1])
        return f"{self._new(found[1], indent)} = whole({value})"

    def _is_text(self, text: str) -> bool:
        return any(token[0] in '"`' or token in self.texts for token in _TOKENS.findall(text))

    # -- values ------------------------------------------------------------------------------------------------------

    def condition(self, text: str) -> str:
        """Translate the condition of an `if` or a loop."""
        if self.language is not C and not _COMPARES & {*_TOKENS.findall(text)}:
            raise Unfollowed(text.strip()[:60])
        return self._expression(text, True)

    def value(self, text: str) -> str:
        """Translate a string or integer expression. Raises Unfollowed."""
        parts = cut(text, "+") if self.language.glues else []
        if len(parts) < 2:
            return self._expression(text, False)
        value, *others = [f"whole({self._expression(part, False)})" for part in parts]
        for other in others:
            value = f"plus({value}, {other})"
        return value

    def _expression(self, text: str, compares: bool) -> str:
        found: list[str] = []
        at, text = 0, text.strip()
        while at < len(text):
            token = _TOKENS.match(text, at)
            if token is None or (token[1] in _COMPARES and not compares):
                raise Unfollowed(text[:60])
            found.append(self._token(token[1], text))
            at = token.end()
        for at in range(len(found) - 1, -1, -1):
            if found[at] == "%":
                if not 0 < at < len(found) - 1 or not found[at - 1].endswith("_") or found[at - 2 : at - 1] == ["*"]:
                    raise Unfollowed(text[:60])
                found[at - 1 : at + 2] = [f"rest({found[at - 1]}, {found[at + 1]})"]
        if self.language in (RUST, C) and self._is_text(text) and found[1:]:
            raise Unfollowed(text[:60])  # Strings are pointers in C and slices in Rust.
        if not found:
            raise Unfollowed(text or "a call without a value")
        return " ".join(found)

    def _token(self, token: str, text: str) -> str:
        if token[0] in '"`':
            return repr(literal(token))
        if token.isidentifier():
            if token not in self.names:
                raise Unfollowed(text[:60])
            return f"{token}_"
        if token.isdigit() and len(token) > 1 and token[0] == "0":
            raise Unfollowed(text[:60])  # octal in some languages
        return _WORDS.get(token, token)

    # -- calls -------------------------------------------------------------------------------------------------------

    def _call(self, kind: str, given: str) -> str:
        if kind == "exit":
            return f"sys.exit({self.value(given) if given else 0})"
        if kind.startswith("sleep"):
            return f"time.sleep(({self.value(given) if given else 1}) * {kind.partition(' ')[2]})"
        parts = cut(given, ",")
        if kind == "form":
            return f"print({self._form(parts)}, end='')"
        if kind == "stream":
            return f"print({self._stream(given)}, sep='', end='')"
        if kind.startswith("braces"):
            return f"print({self._braces(parts)}, end={chr(10) if 'line' in kind else ''!r})"
        values = "".join(f"whole({self.value(part)}), " for part in parts)
        return f"print({values}end={chr(10) * (kind == 'line')!r})"

    def _form(self, parts: list[str]) -> str:
        """Translate the arguments of `printf`."""
        if not parts or not re.fullmatch(_TEXT, parts[0]):
            raise Unfollowed(", ".join(parts)[:60])

        def form(hit: re.Match[str]) -> str:
            if hit[1] == "n" and self.language.glues:
                return "\n"
            if hit[1] != "%" and (hit[3] not in ("d", "s", "v") or (hit[3] == "v" and self.language is not GO)):
                raise Unfollowed(hit[0])
            return "%%" if hit[1] == "%" else f"%{hit[2]}{hit[3].replace('v', 's')}"

        text = literal(parts[0])
        if _FORMS.sub("", text).count("%") or len([hit for hit in _FORMS.finditer(text) if hit[3]]) != len(parts) - 1:
            raise Unfollowed(", ".join(parts)[:60])
        for letter, part in zip((hit[3] for hit in _FORMS.finditer(text) if hit[3]), parts[1:], strict=True):
            if letter == "sd"[self._is_text(part)] and self.language is not JAVA:
                raise Unfollowed(", ".join(parts)[:60])
        values = "".join(f"whole({self.value(part)}), " for part in parts[1:])
        return f"{_FORMS.sub(form, text)!r} % ({values})"

    def _stream(self, given: str) -> str:
        """Translate the operands of `cout << ...`."""
        parts = cut(given, "<")
        ends = ("endl", "std::endl")
        return ", ".join(repr("\n") if part.strip() in ends else f"whole({self.value(part)})" for part in parts)

    def _braces(self, parts: list[str]) -> str:
        """Translate a format string with the placeholders `{}`, `{0}` and `{name}`."""
        if not parts:
            return "''"
        filled = self.language is not CSHARP or parts[0].startswith("$") or len(parts) > 1
        text = parts[0].removeprefix("$") if self.language is CSHARP else parts[0]
        if not filled:
            return f"whole({self.value(text)})"
        if not re.fullmatch(_TEXT, text):
            raise Unfollowed(parts[0][:60])
        values, used, pieces, at = parts[1:], 0, [], 0
        said = literal(text)
        for hole in _HOLE.finditer(said):
            pieces.append(repr(said[at : hole.start()]))
            at, name = hole.end(), hole[1]
            if hole[0] in ("{{", "}}"):
                pieces.append(repr(hole[0][0]))
                continue
            if name is None or (not name and self.language is CSHARP):
                raise Unfollowed(parts[0][:60])
            if name == "" or name.isdigit():
                number = int(name) if name else used
                used += not name
                if number >= len(values):
                    raise Unfollowed(parts[0][:60])
                name = values[number]
            pieces.append(f"str(whole({self.value(name)}))")
        if self.language is RUST and used < len(values) and not re.search(r"\{\d", said):
            raise Unfollowed(", ".join(parts)[:60])
        return " + ".join([*pieces, repr(said[at:])])
