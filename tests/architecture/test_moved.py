"""Module names of earlier releases can still be imported."""

import logging
import pickle
import subprocess
import sys
from importlib import import_module
from importlib.metadata import entry_points

import pytest

import k8slab
from k8slab.base import moved

#: The packages and modules that were directly in `k8slab` in release 1.2.0.
TOP_LEVEL = """
    advice analysis api apiserver chaos cli client cluster containers controllers course demo diagnosis errors etcd
    export gradebook grader helm hints hub hub_client i18n installer kernel kubectl kubelet kubernetes_version lab lazy
    locales machine moved network objects patterns pki plugins raft rules runtime sandbox scheduler serve shell sim
    storage terminal terminal_escaping textfile views widgets
""".split()


def output_of(*arguments):
    return subprocess.run([sys.executable, *arguments], capture_output=True, text=True, check=True).stdout.strip()


def test_every_top_level_name_leads_to_the_one_module_of_that_name():
    for name in TOP_LEVEL:
        module = import_module(f"k8slab.{name}")
        assert module.__name__.endswith(f".{name}") and module.__name__ == module.__spec__.name
        assert module is sys.modules[module.__name__] is getattr(k8slab, name)


def test_a_module_in_a_moved_package_is_not_loaded_twice():
    import k8slab.api.core_v1
    from k8slab.helm.charts import Chart

    assert k8slab.api.core_v1 is import_module("k8slab.kube.api.core_v1")
    assert Chart is import_module("k8slab.programs.helm.charts").Chart
    with pytest.raises(ModuleNotFoundError, match=r"'k8slab\.api\.absent'"):
        import_module("k8slab.api.absent")


def test_an_old_package_is_an_attribute_without_an_import():
    assert output_of("-c", "import k8slab; print(k8slab.api.__name__, hasattr(k8slab, 'absent'))") == (
        "k8slab.kube.api False"
    )


def test_an_old_name_does_not_replace_a_function_that_its_package_exports():
    program = "import k8slab.programs.shell as shell, k8slab.shell.endless; print(callable(shell.endless))"
    assert output_of("-c", program) == "True"


def test_an_old_name_runs_as_a_program(tmp_path):
    (tmp_path / "sample.py").write_text("print(__name__, 'ran')")
    program = f"""
import runpy, k8slab.notebook.demo as demo
demo.__path__.append({str(tmp_path)!r})
runpy.run_module("k8slab.demo.sample", run_name="__main__")
"""
    assert output_of("-c", program) == "__main__ ran"


def test_loggers_and_the_entry_point_keep_their_names():
    from k8slab.engine.cluster.persistence import savedlab
    from k8slab.engine.serve import app

    assert (logging.getLogger("k8slab.cluster"), logging.getLogger("k8slab.serve")) == (savedlab.LOG, app.LOG)
    (engine,) = entry_points(group="papermill.engine", name="k8slab")
    assert engine.value == "k8slab.grader.engine:LabEngine"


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


def test_a_pickle_that_names_a_renamed_class_loads():
    from k8slab.engine.kubelet.pod.steps import LifecycleStep

    assert pickle.loads(b"ck8slab.kubelet.pod.steps\nStep\n.") is LifecycleStep


def test_the_old_names_of_a_module_include_those_before_both_moves():
    names = moved.old_names("k8slab.engine.cluster.faults.injection")
    assert names[:2] == ["k8slab.cluster.faults", "k8slab.cluster.faults.injection"]
    assert moved.old_names("k8slab.errors") == ["k8slab.errors"]
