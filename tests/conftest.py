"""What tests of several folders share."""

from __future__ import annotations

import gc
import os

import pytest

from k8slab.base import i18n
from k8slab.base.sim import gc_tuning
from k8slab.engine.cluster.cache import booted
from k8slab.programs.runtime import crash
from tests import lock_guard, tiers
from tests.runner import costs, retry, shards, shuffle

os.environ[crash.SWITCH] = "1"  # for the processes that tests start, too


@pytest.fixture(scope="module", autouse=True)
def _freeze_earlier_objects():
    """Keep the modules and caches of earlier test files out of garbage collections, which would scan them all."""
    gc.collect()
    gc.freeze()


@pytest.fixture(autouse=True)
def _cluster_is_used_with_its_lock():
    """Fail a test in which a cluster that threads share was used without its lock."""
    yield
    found = list(lock_guard.violations.values())
    lock_guard.violations.clear()
    if found:
        pytest.fail("\n".join(found), pytrace=False)


@pytest.fixture(autouse=True)
def _language_is_reset():
    """Forget the language that a test chose, for example by opening a lesson."""
    yield
    i18n.set_language(None)


def pytest_addoption(pluginmanager):
    for plugin in (tiers, costs, retry, shards, shuffle):
        pluginmanager.register(plugin)


def pytest_configure():
    lock_guard.install()
    gc.set_threshold(gc_tuning.SELDOM)
    # The tests use many more cluster set-ups than a notebook.
    booted.MAX_MOULDS = 64


def pytest_runtest_protocol(item):
    """Let Hypothesis scan newly imported modules for constants before a test starts, because that can take seconds."""
    if item.get_closest_marker("hypothesis"):
        from hypothesis.internal.conjecture import providers

        getattr(providers, "_get_local_constants", tuple)()


def pytest_unconfigure():
    # Each IPython shell of the tests runs a full garbage collection at exit, which took minutes in all.
    gc.freeze()
