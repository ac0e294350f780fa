"""Cell outputs from a worker, validated and limited in size."""

from __future__ import annotations

from typing import Any

from k8slab.classroom.grader.model.plaintext import clean, clean_all

#: The limits for one cell in the executed notebook: the number of outputs, and their total size in characters.
MAX_OUTPUTS = 500
MAX_OUTPUT = 4_000_000


def checked(outputs: list[Any], keeps_json: bool = False) -> list[dict[str, Any]]:
    """Return the valid outputs, up to the limits. A worker is untrusted and may send anything.

    With ``keeps_json``, they keep their JSON data and metadata, which programs read from papermill's notebooks.
    """
    kept: list[dict[str, Any]] = []
    room = MAX_OUTPUT
    for output in outputs[:MAX_OUTPUTS]:
        clean_one = _output(output) if isinstance(output, dict) else None
        if clean_one is not None:
            if keeps_json and "data" in clean_one:
                _copy_json(output, clean_one)
            room -= sum(len(str(part)) for part in (*clean_one.values(), *clean_one.get("data", {}).values()))
            if room < 0:
                break
            kept.append(clean_one)
    return kept


def _output(output: dict[str, Any]) -> dict[str, Any] | None:
    kind = output.get("output_type")
    if kind == "stream" and output.get("name") in ("stdout", "stderr"):
        return {"output_type": kind, "name": output["name"], "text": clean(_text(output.get("text")))}
    if kind == "error":
        lines = output.get("traceback")
        traceback = [clean(_text(line)) for line in lines[:200]] if isinstance(lines, list) else []
        names = {name: clean(_text(output.get(name))) for name in ("ename", "evalue")}
        return {"output_type": kind, **names, "traceback": traceback}
    if kind in ("display_data", "execute_result") and isinstance(output.get("data"), dict):
        # Only strings are kept, because nested data (widgets, plots) would not render in a static copy.
        data = {clean(mime): clean(value) for mime, value in output["data"].items() if isinstance(value, str)}
        shown: dict[str, Any] = {"output_type": kind, "data": data, "metadata": {}}
        return {**shown, "execution_count": None} if kind == "execute_result" else shown
    return None


def _copy_json(output: dict[str, Any], shown: dict[str, Any]) -> None:
    # A widget's view would refer to a model that the notebook does not have.
    types = (mime for mime in output["data"] if mime.endswith(("/json", "+json")) and "jupyter.widget" not in mime)
    shown["data"] |= clean_all({mime: output["data"][mime] for mime in types})
    if isinstance(output.get("metadata"), dict):
        shown["metadata"] = clean_all(output["metadata"])


def _text(value: object) -> str:
    return value if isinstance(value, str) else ""


def last_words(status: str) -> dict[str, Any]:
    """Return the error output for a cell that was stopped with the status ``timeout``, ``crashed`` or ``memory``."""
    why = {
        "timeout": "this cell took too long and was stopped",
        "crashed": "this cell ended the process that ran it",
        "memory": "this cell needed more memory than is allowed",
    }[status]
    return {"output_type": "error", "ename": status.capitalize(), "evalue": why, "traceback": [why]}
