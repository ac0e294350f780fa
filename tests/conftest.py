"""What tests of several folders share."""

from __future__ import annotations

import gc
import os

import pytest

from k8slab.runtime import crash

os.environ[crash.SWITCH] = "1"  # for the processes that tests start, too


@pytest.fixture(scope="session")
def playwright():
    """Drives browsers; a process can have only one."""
    from playwright.sync_api import sync_playwright

    with sync_playwright() as started:
        yield started


def pytest_unconfigure():
    # Each IPython shell of the tests runs a full garbage collection at exit, which took minutes in all.
    gc.freeze()
