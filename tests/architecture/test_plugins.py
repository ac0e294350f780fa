"""Plug-ins: their manifests are complete, and the engine works without them."""

import shutil
import subprocess
import sys
from importlib import import_module
from pathlib import Path

import pytest

import k8slab
from k8slab.programs.containers.catalog import REPOSITORIES
from k8slab.programs.runtime.plugin import Later, Plugin, ServerSpec
from k8slab.programs.runtime.registry import PACKAGES, manifests, merged, plugins
from k8slab.programs.shell.builtin.table import BUILTINS

PACKAGE = Path(k8slab.__file__).parent


def references(value):
    if isinstance(value, Later):
        yield value
    elif isinstance(value, dict | tuple):
        for each in value.values() if isinstance(value, dict) else value:
            yield from references(each)


def test_every_manifest_is_registered():
    found = {".".join(path.relative_to(PACKAGE.parent).parent.parts) for path in PACKAGE.rglob("plugin.py")}
    assert found - {"k8slab.programs.runtime"} >= set(manifests()) == set(PACKAGES)
    assert {name for name in found if name.startswith("k8slab.programs.plugins.apps.")} <= set(PACKAGES)


def test_every_lazy_reference_leads_to_a_function():
    found = list(references((vars(plugins()), BUILTINS)))
    assert len(found) > 500
    assert [(each.module, each.function) for each in found if not callable(each.command)] == []


def test_administered_servers_answer_some_protocol():
    modules = [import_module(spec.administered) for spec in plugins().servers.values() if spec.administered]
    assert len(modules) == 11
    assert [module.__name__ for module in modules if not {"serve", "web", "wire"} & set(vars(module))] == []


def test_every_image_names_a_registered_client():
    images = [repository.expect("latest") for repository in REPOSITORIES.values()]
    assert {image.program.client for image in images if image} - {""} <= set(plugins().clients)


def test_two_plugins_cannot_define_one_name():
    with pytest.raises(ValueError, match="two plug-ins define 'db' in servers"):
        merged([Plugin(servers={"db": ServerSpec()})] * 2)
    with pytest.raises(ValueError, match="'ls' in packages"):
        merged([Plugin(packages={"tools": {"ls": print}})] * 2)
    assert set(merged(Plugin(packages={"tools": {name: print}}) for name in "ab").packages["tools"]) == {"a", "b"}


def test_a_busybox_pod_runs_without_the_applications(tmp_path):
    left_out = {str(PACKAGE / "programs/plugins"): ["apps"]}
    shutil.copytree(PACKAGE, tmp_path / "k8slab", ignore=lambda folder, _: left_out.get(folder, []))
    program = """
import importlib.util
from k8slab import Lab
assert importlib.util.find_spec("k8slab.programs.plugins.apps") is None
lab = Lab(workers=1)
lab.kubectl("run bb --image=busybox:1.37 -- sh -c 'echo b a | tr a-z A-Z; sleep 1d'", echo=False)
lab.run("30s")
lab.kubectl("logs bb")
lab.kubectl("exec bb -- sh -c 'ps | wc -l; id -un; nslookup kubernetes.default.svc.cluster.local | grep -c 10.96.0.1$'")
"""
    done = subprocess.run([sys.executable, "-c", program], cwd=tmp_path, capture_output=True, text=True, check=False)
    assert done.stderr == ""
    said = done.stdout.splitlines()
    assert (said[0], said[2:]) == ("B A", ["root", "1"])
