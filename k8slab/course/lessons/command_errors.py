"""The test of whether a cell's commands have failed, for `k8slab course check` and `k8slab course import`."""

from __future__ import annotations

import re

#: The tag of a cell whose command is meant to fail.
SHOWS_ERROR = "shows-error"
_ERROR = re.compile(
    r"\b(?:error|fatal|fail(?:s|ed|ure)?|not (?:found|available)|no such|denied|refused|forbidden|cannot|can't"
    r"|could not|unable|invalid|unknown|usage|timed out|(?:exited|terminated) with)\b|^(?:k8slab|bash|sh|curl): ",
    re.I,
)
_WARNING = re.compile(r"warning|hint:|W\d{4} |\w+: this command keeps running", re.I)
#: These commands answer a question with their exit code.
_QUESTION = re.compile(r"\b(?:can-i|diff)\b")


def command_error(source: str, stderr: str, exit_code: int) -> str:
    """Return one line that says how a cell's commands have failed, or "" if they have not.

    A script's exit code is that of its last command, so the errors of earlier commands are recognized by their text.

    >>> command_error("kubectl get pods", "No resources found in default namespace.", 0)
    ''
    >>> command_error("cat a; ls", "cat: a: No such file or directory", 0)
    'cat: a: No such file or directory'
    """
    lines = [line.strip()[:300] for line in stderr.splitlines() if line.strip()]
    others = [line for line in lines if not _WARNING.match(line)]
    if error := next(filter(_ERROR.search, others), ""):
        return error
    is_answer = exit_code == 1 and _QUESTION.search(source) and not others
    if not exit_code or is_answer or "keeps running in the background" in stderr:
        return ""
    return others[-1] if others else f"exit code {exit_code}"
