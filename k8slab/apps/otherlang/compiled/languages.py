"""The languages whose short programs a lab follows: how each begins, prints, waits and ends."""

from __future__ import annotations

from typing import NamedTuple

Call = tuple[str, str]
"""A pattern whose groups are the arguments, and what it does: `line`, `text`, `form`, `braces`, `stream`, `exit`, or
`sleep` with the seconds that one unit takes."""


class Language(NamedTuple):
    """What differs between languages with braces.

    Args:
        name: as messages call it.
        main: a pattern up to the brace that opens the main function.
        around: what may stand outside of it without a meaning for what is printed.
        calls: the calls that are known.
        ends: signs that end a statement.
        glues: `+` joins texts with numbers.
        held: what it prints waits in a buffer unless a terminal reads it.
    """

    name: str
    main: str
    around: str
    calls: tuple[Call, ...]
    ends: str = ";"
    glues: bool = False
    held: bool = False


GO = Language(
    "Go",
    r"\bfunc\s+main\s*\(\s*\)\s*\{",
    r"\s*package\s+main\b|\s*import\s*(\([^)]*\)|\"[\w/]+\")|[\s;]+",
    (
        (r"fmt\.Println\((.*)\)", "line"), (r"fmt\.Print\(([^,]*)\)", "text"), (r"fmt\.Printf\((.*)\)", "form"),
        (r"os\.Exit\((.*)\)", "exit"), (r"time\.Sleep\((?:(\w+)\s*\*\s*)?time\.Second\)", "sleep 1"),
        (r"time\.Sleep\((\w+)\s*\*\s*time\.Millisecond\)", "sleep 0.001"),
    ),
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
    glues=True,
)  # fmt: skip
BY_ENDING = {"go": GO, "java": JAVA, "c": C, "cc": C, "cpp": C, "cxx": C, "rs": RUST, "cs": CSHARP}
