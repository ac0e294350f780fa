"""Module names of earlier releases can still be imported."""

import pickle
from importlib import import_module

import pytest

from k8slab.base import moved


def test_every_old_name_leads_to_its_contents():
    assert len(moved.table()) > 700
    for old, news in moved.table().items():
        module = import_module(old)
        for new in news:
            own = [name for name, value in vars(import_module(new)).items() if getattr(value, "__module__", "") == new]
            assert [name for name in own if not hasattr(module, name)] == [], old


def test_a_module_that_moved_whole_is_the_same_object():
    from k8slab.cluster.keeping import savedlab as old

    from k8slab.engine.cluster.persistence import savedlab as new

    assert old is new
    assert new.__name__ == new.__spec__.name == "k8slab.engine.cluster.persistence.savedlab"


@pytest.mark.parametrize("name", ["addons", "apps.redis.plugin", "commands.unix.jq", "nodetools.minikube"])
def test_a_plugin_is_the_same_object_under_its_old_name(name):
    assert import_module(f"k8slab.{name}") is import_module(f"k8slab.programs.plugins.{name}")
    with pytest.raises(ModuleNotFoundError):
        import_module(f"k8slab.{name}.absent")


def test_a_module_that_became_a_package_keeps_its_names():
    from k8slab.cluster.faults import Faults, injection

    assert Faults is injection.Faults


def test_an_assignment_to_an_old_module_reaches_the_moved_variable(monkeypatch):
    from k8slab.course import records
    from k8slab.course.records import results

    with monkeypatch.context() as patch:
        patch.setattr(records, "restoring", True)
        assert results.restoring is True
    assert results.restoring is False


def test_an_old_module_does_not_replace_the_function_of_the_same_name():
    from k8slab import course

    for name in ("check", "path", "predict"):
        module = import_module(f"k8slab.course.{name}")
        assert getattr(course, name) is getattr(module, name)


def test_a_pickle_that_names_an_old_module_loads():
    from k8slab.programs.runtime.program import Program

    assert pickle.loads(b"ck8slab.containers.program\nProgram\n.") is Program
