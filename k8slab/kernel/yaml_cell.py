"""Running a YAML cell: apply it, explain its errors, and record it as a possible answer."""

from __future__ import annotations

import re
from typing import Any

from k8slab.base.i18n import N_, _, translate
from k8slab.course.checks.answers import field, objects_in, opened, yaml_cells
from k8slab.course.exercises.cell_history import take_replayed
from k8slab.explain.hints import fullwidth, pasted_text
from k8slab.explain.hints.commands import hint_line, without_backticks
from k8slab.explain.hints.manifest import for_rejection
from k8slab.explain.hints.yaml_errors import pointed
from k8slab.explain.hints.yaml_syntax import command_line
from k8slab.notebook.desired_state import YamlCell
from k8slab.notebook.lab import Lab, Output

COMMAND_IN_YAML = N_("error: line {line}: a YAML cell cannot contain commands. Move this line to a cell of its own.")
#: kubectl's error for one object, up to the next one.
_INVALID = re.compile(
    r'(?P<kind>\w+)(?:\.[\w.]+)? "(?P<name>[^"]+)" is invalid:(?P<faults>.*?)(?=^The |^Error |\Z)', re.S | re.M
)
_APPLIED = re.compile(r"^(\w+)[\w.-]*(/\S+) (?:created|configured|unchanged)$", re.M)
_IMMUTABLE = re.compile(r"immutable|may not change|updates to statefulset spec")
#: Deleting these objects loses no data, so an exercise can re-create them.
_REPLACEABLE = ("Pod", "Job", "Deployment", "ReplicaSet", "DaemonSet", "StatefulSet", "Service")


def apply_cell(shell: Any, lab: Lab, text: str, options: str, first_line: int, is_recorded: bool = False) -> Output:
    """Run ``kubectl apply`` with these options on a cell's YAML, which starts at line ``first_line`` of the cell.

    In an exercise, an object from an earlier YAML cell is re-created if the new version changes an immutable field.
    An answer is skipped once if a recorded cell has replayed its apply. The text of that cell ``is_recorded``.
    """
    if not is_recorded and take_replayed(shell, text):
        return Output(_("A recorded cell above has already applied this manifest.") + "\n", "", 0)
    cells, request = yaml_cells(shell.user_ns), _request(shell)
    first_entry = len(lab.cluster.journal)
    output = lab.kubectl(f"apply {options} -f -", stdin=text, echo=False)
    stuck = _immutable(output.stderr, text) if output.exit_code else []
    exercise = opened(shell.user_ns)
    if stuck and exercise is not None and exercise.is_graded and set(stuck) <= cells.created:
        for target in stuck:
            lab.kubectl(f"delete {target}", echo=False)
        output = lab.kubectl(f"apply {options} -f -", stdin=text, echo=False)
        note = _("You changed an immutable field, so the lab first ran: kubectl delete {object}") + "\n"
        output.stdout, stuck = "".join(note.format(object=one) for one in stuck) + output.stdout, []
    for one in objects_in(text):
        created = rf"^{re.escape(str(one.get('kind')))}[\w.]*/{re.escape(str(field(one, 'metadata', 'name')))} created"
        if one.get("kind") in _REPLACEABLE and re.search(created, output.stdout, re.I | re.M):
            cells.created.add(_target(one))
    mistakes = fullwidth.in_yaml(text, output.stderr if output.exit_code else "", first_line)
    is_syntax = bool(output.exit_code) and any(one.is_syntax for one in mistakes)
    is_pasted = not is_syntax and bool(output.exit_code) and pasted_text.breaks_syntax(text)
    if is_syntax:
        output.stderr = ""  # kubectl's errors are only caused by the full-width characters.
    elif is_pasted:
        output.stderr = f"error: {pasted_text.describe(text, first_line)}\n"
    elif "error parsing" in output.stderr and (index := command_line(text)) is not None:
        output.stderr = _(COMMAND_IN_YAML).format(line=index + first_line) + "\n"
    elif output.exit_code and lab._help.gives_hints:
        fix = _("This field is immutable. Run `kubectl delete {object}`, then run this cell again.")
        advice = [fix.format(object=one) for one in stuck] or [translate(for_rejection(output.stderr, text, lab))]
        output.stderr = pointed(output.stderr, text, lab, first_line)
        output.stderr += "".join(
            hint_line(without_backticks(line)) for line in advice if line and (exercise is not None or stuck)
        )
    if not is_pasted:
        output.stderr += pasted_text.hint(text, first_line, ignored=pasted_text.FULL_WIDTH_SPACE)
    output.stderr += fullwidth.report(mistakes, is_error=is_syntax)
    if not options.strip():
        accepted = ["".join(one).lower() for one in _APPLIED.findall(output.stdout)] if output.exit_code else None
        entries = range(first_entry, len(lab.cluster.journal))
        cell = YamlCell(request.get("cellId"), text, lab, entries, lab.namespace, accepted)
        cells.add(cell, request.get("deletedCells") or (), exercise)
    return output


def _request(shell: Any) -> dict[str, Any]:
    """Return the front end's metadata for the running cell, which is empty without a front end."""
    get_parent = getattr(getattr(shell, "kernel", None), "get_parent", None)
    return dict(field(get_parent(), "metadata") or {}) if get_parent else {}


def _immutable(errors: str, text: str) -> list[str]:
    """Return the objects of a manifest that were rejected for an immutable field, as arguments of kubectl."""
    named = {
        (found["kind"], found["name"]) for found in _INVALID.finditer(errors) if _IMMUTABLE.search(found["faults"])
    }
    return [
        _target(one) for one in objects_in(text) if (str(one.get("kind")), str(field(one, "metadata", "name"))) in named
    ]


def _target(one: dict[str, Any]) -> str:
    namespace = field(one, "metadata", "namespace")
    option = f" -n {namespace}" if namespace not in (None, "default") else ""
    return f"{str(one.get('kind')).lower()} {field(one, 'metadata', 'name')}{option}"
