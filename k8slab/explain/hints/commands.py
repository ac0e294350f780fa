"""Hints for kubectl commands whose own message does not tell a beginner what to do."""

from __future__ import annotations

import re

from k8slab.base.i18n import _
from k8slab.explain.diagnosis.help_policy import HelpPolicy
from k8slab.programs.kubectl.output import Output

_EXISTS = re.compile(r'\b(?P<type>[a-z]+)s(?:\.[\w.]+)? "(?P<name>[^"]+)" already exists')
#: Deleting these objects loses no stored data, so a hint may suggest it.
_REPLACEABLE = ("pod", "deployment", "job", "cronjob", "service", "horizontalpodautoscaler")
_NAMESPACE = re.compile(r"\s(?:-n|--namespace)[ =]*[\w-]+")
_TAINT = re.compile(r"\S+:(?:NoSchedule|PreferNoSchedule|NoExecute)(?!\S)")
_TIMED_OUT = re.compile(
    r"(?:timed out waiting for the condition on|stopped waiting for the deletion of) "
    r"(?P<type>[\w.]+)/(?P<name>[^\s,]*[^\s,.])"
)
_DESCRIBE = re.compile(r"describe +(?:pods?|po|replicasets?|rs|deployments?|deploy|jobs?|statefulsets?|sts|pvc)\b")


def command_hint(command: str, output: Output, policy: HelpPolicy) -> str:
    """Return a "Hint:" line for a kubectl command and its output; empty if none fits."""
    hint = _for_error(command, output.stderr) if output.exit_code else _for_result(command, output.stdout)
    hint = hint or policy.advice(_for_stuck_deletion(command, output.stderr) if output.exit_code else "", "")
    return hint_line(hint) if hint else ""


def line_hint(line: str, has_cells: bool = True) -> str:
    """Return a "Hint:" line for something typed in a terminal that works only in a cell, or ""."""
    if not re.match(r"\s*(?:lab|lesson|exercise)\.\w+\(", line):
        return ""
    if not has_cells:
        return hint_line(_("This terminal runs shell commands, such as kubectl. Lab time passes by itself."))
    return hint_line(_("This line is Python, so it belongs in a cell. In the terminal, lab time passes by itself."))


def hint_line(hint: str) -> str:
    """Return a hint as a line of a command's output."""
    return _("Hint: {hint}").format(hint=hint) + "\n"


def with_timeout(command: str) -> str:
    """Return a ``kubectl delete`` command with ``--timeout=10m`` added; others are unchanged.

    Without a timeout, deleting a Pod on a failed node would use up a day of lab time.
    """
    return command if "--timeout" in command else re.sub(r"^\s*delete ", "delete --timeout=10m ", command)


def without_backticks(hint: str) -> str:
    """Replace Markdown code spans with quotes, because standard error is shown as plain text."""
    return re.sub(r"`([^`]+)`", lambda code: code[1] if '"' in code[1] else f'"{code[1]}"', hint)


def _for_error(command: str, errors: str) -> str:
    words = command.split()
    namespace = found[0] if (found := _NAMESPACE.search(command)) else ""
    if (found := _EXISTS.search(errors)) and found["type"] in _REPLACEABLE and "being deleted" not in errors:
        return _(
            'This command does not change an existing object. To replace it, run "kubectl delete {type} '
            '{name}{namespace}", then run this command again.'
        ).format(type=found["type"], name=found["name"], namespace=namespace)
    # A "-" that stands alone is read as a taint with an empty key.
    is_misplaced = "--overwrite is false" in errors or "invalid taint spec: ," in errors
    if "taint" in words and is_misplaced and (found := _TAINT.search(command)):
        taint = found[0]
        return _(
            'To remove the taint, put "-" directly after it, with no space: {taint}-\n      Use --overwrite '
            "only to change its value."
        ).format(taint=taint)
    return ""


def _for_stuck_deletion(command: str, errors: str) -> str:
    namespace = found[0] if (found := _NAMESPACE.search(command)) else ""
    if "delete" in command.split() and (found := _TIMED_OUT.search(errors)):
        if found["type"] != "pods":
            return _("The object stays until its finalizers are removed. Add --wait=false to continue without waiting.")
        return _(
            "The Pod is still Terminating, and lab time passed while kubectl waited. If its node is down, "
            "the kubelet cannot confirm that the Pod has stopped. You can leave the Pod, or remove it with "
            '"kubectl delete pod {name}{namespace} --force".'
        ).format(name=found["name"], namespace=namespace)
    return ""


def _for_result(command: str, printed: str) -> str:
    is_plain = _DESCRIBE.match(command.strip()) and not re.search(r"[|>]|--show-events", command)
    if is_plain and printed.startswith("Name:") and "\nEvents:" not in printed:
        return _("kubectl omits the events for a name prefix or several objects. Add --show-events to see them.")
    return ""
