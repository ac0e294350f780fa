"""The audit hook refuses the real computer to containers' programs, and to nothing else."""

import importlib
import os
import socket
import sqlite3
import subprocess
import sys
import threading
import zoneinfo
from importlib.resources import files

import pytest

from k8slab import Lab
from k8slab.kube.api.base import _evaluate
from k8slab.programs.kubectl.gotemplate import GoTemplate, TemplateError
from k8slab.programs.plugins.apps.common.sqlite_guard import GuardedConnection
from k8slab.programs.plugins.apps.python.interpreter import python
from k8slab.programs.plugins.apps.python.stdlib import modules
from k8slab.programs.plugins.apps.python.values import Module
from k8slab.programs.plugins.commands.unix import awk
from k8slab.programs.runtime.exchange import Answer
from k8slab.programs.runtime.host_barrier import HostAccessError, as_server, confined, unconfined
from k8slab.programs.runtime.time_zones import named_zone
from k8slab.programs.shell.commandline import command_node
from k8slab.programs.shell.run import Shell
from tests.programs.runtime.sandbox import Sandbox

STOPPED = "was stopped: it tried to use a file of the real computer (open)"


@pytest.fixture
def canary(tmp_path):
    path = tmp_path / "canary"
    path.write_text("CANARY")
    return path


@pytest.mark.parametrize(
    "action",
    (
        lambda path: path.read_text(),
        lambda path: path.write_text("changed"),
        lambda path: os.open(path, os.O_RDONLY),
        lambda path: path.unlink(),
        lambda path: path.rename(path.with_name("other")),
        lambda path: os.listdir(path.parent),
        sqlite3.connect,
        lambda path: open(os.path.join(str(files("k8slab")), os.path.relpath(path, str(files("k8slab"))))),  # noqa: SIM115
        lambda path: subprocess.run([sys.executable, "-c", f"open({str(path)!r}, 'w')"], check=False),
        lambda path: os.system(f"echo > {path}"),
        lambda path: os.putenv("K8SLAB_CANARY", "changed"),
        lambda path: eval("1"),
        lambda path: exec("pass"),
    ),
)
def test_files_processes_and_code_are_refused(action, canary):
    with pytest.raises(HostAccessError):
        confined(action)(canary)
    assert canary.read_text() == "CANARY"


def test_sockets_are_refused():
    with socket.create_server(("127.0.0.1", 0)) as listener:
        listener.setblocking(False)
        with pytest.raises(HostAccessError):
            confined(socket.create_connection)(listener.getsockname())
        with pytest.raises(BlockingIOError):
            listener.accept()


def test_imports_and_data_files_work(tmp_path, monkeypatch):
    (tmp_path / "lazy_module.py").write_text("import dataclasses\n@dataclasses.dataclass\nclass A:\n    n: int = 1")
    monkeypatch.syspath_prepend(tmp_path)
    assert confined(importlib.import_module)("lazy_module").A().n == 1
    del sys.modules["lazy_module"]
    assert confined(files("k8slab.programs.kubectl").joinpath("manual.yaml").read_bytes)()
    assert confined(zoneinfo.ZoneInfo.no_cache)("Europe/Berlin").key == "Europe/Berlin"


def test_an_import_that_began_outside_does_not_lift_the_barrier(canary, monkeypatch):
    text = f"from k8slab.programs.runtime.host_barrier import confined\nconfined(open)({str(canary)!r})"
    canary.with_name("lab_at_import.py").write_text(text)
    monkeypatch.syspath_prepend(canary.parent)
    with pytest.raises(HostAccessError):
        importlib.import_module("lab_at_import")


def test_other_threads_and_unconfined_functions_are_free(canary):
    inside, read = threading.Event(), []
    thread = threading.Thread(target=lambda: inside.wait() and read.append(canary.read_text()))
    thread.start()

    @confined
    def program():
        inside.set()
        thread.join()
        read.append(unconfined(canary.read_text)())
        canary.read_text()

    with pytest.raises(HostAccessError):
        program()
    assert read == ["CANARY", "CANARY"]


def test_a_server_of_a_learners_own_class_is_free(canary):
    class Own:
        pass

    assert confined(as_server)(Own(), canary.read_text) == "CANARY"


def test_a_script_cannot_catch_a_refusal(canary, monkeypatch):
    monkeypatch.delenv("K8SLAB_RAISE", raising=False)

    class Leak(dict):  # stands for a bug in an allowed function
        def __missing__(self, name):
            return canary.read_text()

        def __contains__(self, name):
            return True

    module = Module("planted")
    module.names = Leak()
    monkeypatch.setitem(modules.MODULES, "planted", lambda _: module)
    script = "import planted\ntry:\n    print(planted.secret)\nexcept BaseException:\n    print('caught')"
    outcome = Shell({}, {}, raw=True, commands={"python": python}).run(command_node(["python", "-c", script]))
    said = "".join(value for _, kind, value, _ in outcome.effects if kind in ("out", "err"))
    assert outcome.code and said.startswith(f"k8slab: python {STOPPED}")


def test_commands_and_servers_are_confined_and_learners_code_is_not(canary, monkeypatch):
    from k8slab.programs.plugins.apps.web.nginx.server import Nginx

    monkeypatch.delenv("K8SLAB_RAISE", raising=False)
    lab, seen = Lab(workers=1), []
    lab.kubectl("run web --image=nginx --port=80 --expose", echo=False)
    lab.run("1m")
    node = lab.node("worker-1")

    @lab.controller(watch="configmaps")
    def note():
        seen.append(canary.read_text())

    @lab.webhook("own.example.com")
    def admit():
        seen.append("webhook " + canary.read_text())
        return True

    rule = {"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["configmaps"]}
    hook = {"name": "own.example.com", "rules": [rule], "sideEffects": "None", "admissionReviewVersions": ["v1"]}
    hook["clientConfig"] = {"service": {"name": "own", "namespace": "default"}}
    head = {"apiVersion": "admissionregistration.k8s.io/v1", "kind": "ValidatingWebhookConfiguration"}
    lab.apply({**head, "metadata": {"name": "own"}, "webhooks": [hook]}, echo=False)
    node.run("kubectl create configmap a; sleep 5")
    assert set(seen) == {"CANARY", "webhook CANARY"}
    monkeypatch.setattr(Nginx, "answer", lambda *_: Answer(200, canary.read_text()))
    assert STOPPED in node.run("kubectl exec web -- curl -s http://web").stdout
    monkeypatch.setattr(awk, "Machine", lambda *_: canary.read_text())
    assert node.run("awk 1").stderr.startswith(f"k8slab: awk {STOPPED}")


@pytest.mark.parametrize(
    "statement",
    (
        "pragma hard_heap_limit = 1",
        "pragma soft_heap_limit = 1",
        "pragma temp_store_directory = '{folder}'",
        "pragma writable_schema = on",
        "select * from pragma_hard_heap_limit",
        "attach '{folder}/new' as other",
        "attach '{folder}/' || 'new' as other",
        "attach 'file:{folder}/new' as other",
        "vacuum into '{folder}/new'",
        "select load_extension('{folder}/new')",
        "select fts3_tokenizer('simple')",
        "create virtual table pages using dbstat",
    ),
)
def test_sqlite_reaches_no_file_and_no_setting_of_the_process(statement, tmp_path):
    statement = statement.format(folder=tmp_path)
    link = GuardedConnection()
    link.set_authorizer(lambda *_: sqlite3.SQLITE_OK)
    with pytest.raises(sqlite3.DatabaseError):
        link.execute(statement)
    script = f"import sqlite3; sqlite3.connect(':memory:').execute({statement!r})"
    assert Sandbox().run(python, "python", "-c", script)[0] == 1
    assert list(tmp_path.iterdir()) == []


def test_sqlite_does_what_applications_need():
    script = """
import sqlite3
link = sqlite3.connect('/tmp/db')
link.executescript('''
    pragma journal_mode = wal; pragma foreign_keys = on; pragma user_version = 3; pragma temp_store = file;
    pragma max_page_count = 100000000; create table a (id integer primary key autoincrement, doc text);
    insert into a (doc) values ('{"n": 4}'); alter table a rename column doc to body; alter table a add column b;
    alter table a drop column b; create index i on a (body); analyze;''')
link = sqlite3.connect('/tmp/db')
for line in ("pragma user_version", "pragma temp_store", "select json_extract(body, '$.n'), upper('a') from a",
             "select count(*) from pragma_table_info('a')", "select sum(value) from json_each('[1, 2]')",
             "pragma max_page_count"):
    print(link.execute(line).fetchall())
"""
    lines = Sandbox({"/tmp/": ""}).run(python, "python", "-c", script)[1].splitlines()
    assert lines[:5] == ["[(3,)]", "[(2,)]", "[(4, 'A')]", "[(2,)]", "[(3,)]"]
    assert len(lines[5]) < len("[(100000,)]")


def test_time_zones_are_only_those_with_a_name():
    assert str(named_zone("America/Argentina/Buenos_Aires")) == "America/Argentina/Buenos_Aires"
    assert [named_zone(name) for name in ("localtime", "posixrules", "../UTC", "/etc/localtime", "Europe")] == [
        None
    ] * 5


@pytest.mark.parametrize(
    "template",
    ('{{printf "%9999999999d" 1}}', '{{$a := "ab"}}' + '{{$a = printf "%s%s" $a $a}}' * 40),
)
def test_go_templates_are_bounded(template):
    with pytest.raises(TemplateError, match="k8slab: "):
        GoTemplate(template).text({})


def test_the_annotations_of_an_api_type_can_be_resolved_for_the_first_time_behind_the_barrier():
    assert confined(_evaluate)("dict[str, str] | None", {}) == dict[str, str] | None
