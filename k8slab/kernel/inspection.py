"""Shift-Tab help in Kubernetes cells: `kubectl explain` for a manifest's field, or a command's help."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import Any

from k8slab.explain.hints.fields import resource_of
from k8slab.kernel.cells import manifest_of
from k8slab.kernel.completion import command_of
from k8slab.kernel.magics import existing_lab
from k8slab.kernel.yaml_cursor import place
from k8slab.notebook.lab import Lab


def inspect(text: str, offset: int, namespace: dict[str, Any]) -> str:
    """Return the help text for the cursor position, or "" if the cursor is in ordinary Python."""
    lab = existing_lab(namespace)
    if lab is None:
        return ""
    begin, end = text.rfind("\n", 0, offset) + 1, text.find("\n", offset)
    command = command_of(text[begin : end if end >= 0 else len(text)])
    if command is not None:
        words = command.split("#")[0].split()
        verbs = [word for word in words[:2] if word.isalpha()]
        return lab._kubectl_without_files(f"{' '.join(verbs)} --help").stdout
    start = manifest_of(text)
    return _field(lab, text[start:], offset - start) if start is not None and offset >= start else ""


def _field(lab: Lab, text: str, offset: int) -> str:
    found = place(text, offset)
    resource = resource_of(lab.client.scheme, found.version, found.kind)
    if resource is None:
        return ""
    version = f"{resource.group}/{resource.version}".lstrip("/")
    path = [name for name in found.field if name]
    while path:
        explained = lab._kubectl_without_files(f"explain {'.'.join((resource.plural, *path))} --api-version={version}")
        if not explained.exit_code:
            return explained.stdout
        # A label key or resource name is not a field, so explain its parent.
        path.pop()
    return lab._kubectl_without_files(f"explain {resource.plural} --api-version={version}").stdout


def teach(kernel: Any, namespace: dict[str, Any]) -> None:
    """Patch an IPython kernel to return the results of `inspect`, with its usual help as the fallback."""
    name = "do_inspect" if hasattr(kernel, "do_inspect") else "inspect"  # the method's name in the Pyodide kernel
    method = getattr(kernel, name)
    usual = getattr(method, "usual", method)
    taught = partial(_do_inspect, usual, namespace)
    taught.usual = usual  # type: ignore[attr-defined]
    setattr(kernel, name, taught)


def _do_inspect(
    usual: Callable[..., Any], namespace: dict[str, Any], code: str, cursor_pos: int, *more: Any, **options: Any
) -> Any:
    text = inspect(code, cursor_pos, namespace)
    if not text:
        return usual(code, cursor_pos, *more, **options)
    return {"status": "ok", "found": True, "data": {"text/plain": text}, "metadata": {}}
