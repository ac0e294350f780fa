"""Definitions of the supported compiled languages: how a program starts, prints, sleeps and exits in each."""

from __future__ import annotations

from typing import NamedTuple

Call = tuple[str, str]
"""A pattern whose groups are a call's arguments, and its action: `line`, `text`, `form`, `braces`, `stream`, `exit`, or
`sleep` with the seconds per unit.
"""


class Language(NamedTuple):
    """The syntax of one curly-brace language.

    Args:
        name: the language's name in messages.
        main: a pattern that matches up to the opening brace of the main function.
        around: a pattern for code outside the main function that does not affect the output.
        calls: the supported calls.
        invalid: a pattern for code that the compiler rejects, matched with the strings emptied.
        needs: for each construct, what a source that uses it must also contain.
        ends: the characters that end a statement.
        glues: whether `+` concatenates strings with numbers.
        held: whether output is buffered unless it goes to a terminal.
    """

    name: str
    main: str
    around: str
    calls: tuple[Call, ...]
    invalid: str
    needs: dict[str, str]
    ends: str = ";"
    glues: bool = False
    held: bool = False


_UNENDED = r"[^\s;{}]\s*\}|[^\s;{}]\s*\Z"
_FOREIGN = r"`|\b(let|loop)\b|\b(if|while|for)\b\s*[^\s(]|\b(if|while)\s*\([^{]*[^\s)]\s*\{"
"""Matches Go and Rust syntax, which is invalid in the other languages."""
GO = Language(
    "Go",
    r"\bfunc\s+main\s*\(\s*\)\s*\{",
    r"\s*package\s+main\b|\s*import\s*(\([^)]*\)|\"[\w/]+\")|[\s;]+",
    (
        (r"fmt\.Println\((.*)\)", "line"), (r"fmt\.Print\(([^,]*)\)", "text"), (r"fmt\.Printf\((.*)\)", "form"),
        (r"os\.Exit\((.*)\)", "exit"), (r"time\.Sleep\((?:(\w+)\s*\*\s*)?time\.Second\)", "sleep 1"),
        (r"time\.Sleep\((\w+)\s*\*\s*time\.Millisecond\)", "sleep 0.001"),
    ),
    r"\b(while|loop|let|final|auto)\b|\b(int|long|[sS]tring)[ \t]+\w+\s*=|\n\s*(else\b|\{)|\bfor\s*\(.*;|\d\.\."
    r"|Sleep\([a-z_]\w*\s*\*",
    {r"\A": r"\A\s*package\s+main\b", **{rf"\b{name}\.": f'"{name}"' for name in ("fmt", "os", "time")}},
    ends=";\n",
)  # fmt: skip
JAVA = Language(
    "Java",
    r"\b(public\s+)?static\s+void\s+main\s*\(\s*(final\s+)?String\s*(\[\]|\.\.\.)?\s*\w+\s*(\[\])?\s*\)"
    r"\s*(throws\s+\w+\s*)?\{",
    r"\s*(package|import)\s+[\w.*\s]+;|\s*(public\s+)?(final\s+)?class\s+\w+\s*\{\s*\}|\s+",
    (
        (r"System\.out\.println\((.*)\)", "line"), (r"System\.out\.print\((.*)\)", "text"),
        (r"System\.out\.(?:printf|format)\((.*)\)", "form"), (r"System\.exit\((.*)\)", "exit"),
        (r"Thread\.sleep\((.*)\)", "sleep 0.001"),
    ),
    rf"{_UNENDED}|{_FOREIGN}|\b(string|const|auto|char)\b|\b(break|return)\s*;\s*[^\s}}]|\bprint(ln)?\([^()]*,",
    {r"Thread\.sleep": r"throws\s+(InterruptedException|Exception|Throwable)", r"\A": r"\bclass\b"},
    glues=True,
)  # fmt: skip
C = Language(
    "C",
    r"\b(int|void)\s+main\s*\([^)]*\)\s*\{",
    r"\s*#\s*include\s*[<\"][\w./]+[>\"]|\s*using\s+namespace\s+std\s*;|\s+",
    (
        (r"puts\((.*)\)", "line"), (r"printf\((.*)\)", "form"), (r"(?:std::)?cout\s*<<(.*)", "stream"),
        (r"exit\((.*)\)", "exit"), (r"return\b(.*)", "exit"), (r"sleep\((.*)\)", "sleep 1"),
        (r"usleep\((.*)\)", "sleep 0.000001"),
    ),
    rf"{_UNENDED}|{_FOREIGN}|\b(String|final|var)\b|\bputs\((\d|[^()]*,)",
    {r"\b(printf|puts)\(": r"<(stdio\.h|cstdio|iostream)>", r"\bcout\b": "<iostream>",
     r"\b(?<![:<])(cout|endl|string)\b": r"using\s+namespace\s+std", r"\bu?sleep\(": r"<unistd\.h>",
     r"\bexit\(": r"<(stdlib\.h|cstdlib|iostream)>"},
    held=True,
)  # fmt: skip
RUST = Language(
    "Rust",
    r"\bfn\s+main\s*\(\s*\)\s*\{",
    r"\s*use\s+[\w:{},\s]+;|\s+",
    (
        (r"println!\((.*)\)", "braces line"), (r"print!\((.*)\)", "braces"),
        (r"(?:std::)?process::exit\((.*)\)", "exit"),
        (r"(?:std::)?(?:thread::)?sleep\((?:std::)?(?:time::)?Duration::from_secs\((.*)\)\)", "sleep 1"),
        (r"(?:std::)?(?:thread::)?sleep\((?:std::)?(?:time::)?Duration::from_millis\((.*)\)\)", "sleep 0.001"),
    ),
    r"`|\b(int|long|[sS]tring|var|final|auto)\s+\w+\s*=|\+\+|--|\bfor\s*[({]|\blet\b[^;]*\}|\bwhile\s*1\b",
    {rf"(?<![:\w]){name}(::|\()": rf"\buse\b[^;]*\b{name}\b" for name in "process thread time Duration sleep".split()},
)  # fmt: skip
CSHARP = Language(
    "C#",
    r"\b(public\s+|private\s+|internal\s+)?static\s+(void|int)\s+Main\s*\([^)]*\)\s*\{",
    r"\s*using\s+[\w.]+;|\s*namespace\s+[\w.]+\s*(;|\{\s*\})"
    r"|\s*((public|internal|static)\s+)*class\s+\w+\s*\{\s*\}|\s+",
    (
        (r"(?:System\.)?Console\.WriteLine\((.*)\)", "braces line"), (r"(?:System\.)?Console\.Write\((.*)\)", "braces"),
        (r"(?:System\.)?Environment\.Exit\((.*)\)", "exit"), (r"return\b(.*)", "exit"),
        (r"(?:System\.Threading\.)?Thread\.Sleep\((.*)\)", "sleep 0.001"),
    ),
    rf"{_UNENDED}|{_FOREIGN}|\b(final|auto|char)\b", {},
    glues=True,
)  # fmt: skip
BY_ENDING = {"go": GO, "java": JAVA, "c": C, "cc": C, "cpp": C, "cxx": C, "rs": RUST, "cs": CSHARP}
