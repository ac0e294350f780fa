"""Reads the recordings of a real API server."""

import json

import pytest

from tests.golden.files import RECORDINGS, read_lines

FOLDER = RECORDINGS / "api"


def records(*files):
    """Return all recorded requests of some files."""
    return [json.loads(line) for name in files for line in read_lines(FOLDER / f"{name}.jsonl")]


def created(*files):
    """Recorded creations that succeeded: pytest parameters of body and answer."""
    found = [
        pytest.param(record["request"]["body"], record["response"]["body"], id=record["id"])
        for record in records(*files)
        if record["request"]["method"] == "POST" and record["response"]["code"] == 201
    ]
    return [param for param in found if "apiVersion" in param.values[0]]
