"""Python scripts hold only listed values, call only listed functions, and change nothing outside their container."""

import ast
import builtins
import copy
import decimal
import functools
import logging
import operator
import os
import subprocess
import sys
import types
import warnings
from collections import deque
from contextlib import suppress
from itertools import islice
from pathlib import Path

import pytest

from k8slab.programs.plugins.apps.python import allowlist, packages
from k8slab.programs.plugins.apps.python.attributes import attribute
from k8slab.programs.plugins.apps.python.builtin import functions
from k8slab.programs.plugins.apps.python.evaluator import Walker
from k8slab.programs.plugins.apps.python.interpreter import python
from k8slab.programs.plugins.apps.python.session import Session
from k8slab.programs.plugins.apps.python.stdlib import modules
from k8slab.programs.plugins.apps.python.values import Module, Scope
from k8slab.programs.runtime import host_barrier
from k8slab.programs.runtime.budget import Budget
from k8slab.programs.runtime.exchange import HTTPRequest
from k8slab.programs.runtime.program import EVERY_LIBRARY
from k8slab.programs.shell.run import Shell
from tests.programs.runtime.sandbox import WALL, Sandbox

FILES = {EVERY_LIBRARY: "", "/tmp/": "", "/tmp/a": "a"}
HOST_OBJECTS = (types.ModuleType, types.FrameType, types.CodeType, types.TracebackType, ast.AST, Session, Shell, Scope)
HOST_FUNCTIONS = (
    *(getattr(builtins, name) for name in "__import__ compile eval exec getattr open setattr super type vars".split()),
    copy.copy, copy.deepcopy, functools.update_wrapper, logging.Formatter, operator.attrgetter, operator.methodcaller,
    os.path.relpath, str.format, str.format_map,
)  # fmt: skip
"""Written down independently of the lists, so that a wrong entry there is noticed as well."""
ARGUMENTS = ((), ("a",), ("/tmp/a",), (1,), ([1, 2],), (b"a",), ("a", "a"), (1, 1), (len,), ("10.0.0.0/30",))


def is_forbidden(value):
    is_format = isinstance(value, types.BuiltinMethodType) and value.__name__ in ("format", "format_map")
    is_format = is_format and isinstance(value.__self__, str)
    listed = any(value is each for each in HOST_FUNCTIONS)
    return is_format or listed or isinstance(value, HOST_OBJECTS) or not allowlist.is_allowed(value)


def successors(value, session):
    """Yield what a script gets from a value in one step: items, attributes and the results of calls."""
    if isinstance(value, Module):
        yield from ((f".{name}", each) for name, each in value.names.items())
        return
    if isinstance(value, dict):
        yield from (("[]", each) for each in (*value, *value.values()))
    elif isinstance(value, list | tuple | set | deque) or type(value) in allowlist.ITERATORS:
        with suppress(Exception):
            yield from [("[]", each) for each in islice(value, 3)]
    for name in sorted({*dir(value), "__class__", "__dict__"}):
        with suppress(Exception):
            yield f".{name}", attribute(value, name)
    for args in ARGUMENTS if callable(value) else ():
        session.shell.steps = session.shell.now = session.walker.nodes = session.meter.budget.steps = 0
        try:
            yield f"{args}", value(*args)
        except (KeyboardInterrupt, GeneratorExit):
            raise
        except BaseException as error:
            if allowlist.is_allowed(error):
                yield f"{args} raises", error


def identity(value):
    """Return what makes two values equivalent for the walk."""
    if isinstance(value, Module | dict | list | tuple) and type(value).__module__ in ("builtins", Module.__module__):
        names = value.names if isinstance(value, Module) else value
        parts = names.items() if isinstance(names, dict) else enumerate(names[:3])
        return type(value), tuple((str(key)[:20], type(each).__name__) for key, each in parts)
    if isinstance(value, types.FunctionType):
        cells = [each.cell_contents for each in value.__closure__ or ()]
        return value.__code__, tuple(getattr(each, "__code__", None) for each in cells if type(each) is type(value))
    if isinstance(value, type | types.MethodType | types.BuiltinFunctionType):
        return getattr(value, "__module__", ""), getattr(value, "__qualname__", ""), type(value)
    return type(value).__module__, type(value).__qualname__


def walk(names):
    """Return the paths to forbidden values, and the number of distinct values, that these modules lead to."""
    shell = Shell({"HOSTNAME": "web-1"}, dict(FILES), 10**9, WALL, ask=Sandbox().ask, raw=True)
    shell.budget = Budget()
    session = Session(shell, "<string>", ["-c"], True)
    session.walker = Walker(functions(session), session.load, session.turn, session.weigh, session.meter)
    makers = {**modules.MODULES, **packages.MODULES}
    left = deque([("builtins", Module("builtins", **functions(session)))] if len(names) > 1 else [])
    left += [(name, makers[name](session)) for name in names]
    seen, found = set(), []
    with warnings.catch_warnings(), decimal.localcontext():
        warnings.simplefilter("ignore")
        while left:
            path, value = left.popleft()
            if is_forbidden(value):
                found.append(f"{path}: {type(value).__qualname__}")
            elif (key := identity(value)) not in seen:
                seen.add(key)
                left += [(path + step, each) for step, each in host_barrier.confined(list)(successors(value, session))]
    session.over = True
    return found, len(seen)


def test_everything_that_modules_lead_to_is_on_the_lists():
    found, count = walk([*modules.MODULES, *packages.MODULES])
    assert found == []
    assert count > 1500


@pytest.mark.parametrize(
    "planted",
    (operator.attrgetter, sys, {"table": [os.environ]}, Module("inner", read=Path.read_text), "{0.real}".format),
    ids=("function", "module", "in a container", "in a submodule", "bound method"),
)
def test_the_walk_finds_a_planted_host_object(monkeypatch, planted):
    monkeypatch.setitem(modules.MODULES, "planted", lambda _: Module("planted", value=planted))
    assert walk(["planted"])[0]


def test_the_walk_finds_a_dangerous_entry_in_the_lists(monkeypatch):
    monkeypatch.setattr(allowlist, "CALLABLES", {*allowlist.CALLABLES, getattr})
    monkeypatch.setitem(modules.MODULES, "planted", lambda _: Module("planted", value=getattr))
    assert walk(["planted"])[0]


@pytest.mark.parametrize(
    "use",
    ("planted.table[0]", "for each in planted.table: pass", "sorted(planted.table, key=lambda each: 0)",
     "planted.table.pop()", "print(*planted.table)", "list(map(len, planted.table))", "'{0[0]}'.format(planted.table)"),
)  # fmt: skip
def test_the_interpreter_refuses_a_host_object_that_a_module_leaks(monkeypatch, use):
    monkeypatch.setitem(modules.MODULES, "planted", lambda _: Module("planted", table=[os]))
    code, output = Sandbox().run(python, "python", "-c", f"import planted\n{use}")
    assert code == 1 and "not simulated in Python: values of the type module" in output


def test_a_module_with_a_host_function_cannot_be_imported(monkeypatch):
    monkeypatch.setitem(modules.MODULES, "planted", lambda _: Module("planted", find=getattr))
    code, output = Sandbox().run(python, "python", "-c", "from planted import *")
    assert code == 1 and output.startswith("k8slab: ")


REVIEWED = {
    "_read", "_of_class", "_of_instance", "_method", "set_attribute", "from_host", "<module>", "value", "run",
    "_do_AugAssign", "noted", "_object", "load", "__init_subclass__", "named_tuple", "module", "_random",
    "_math", "awaiting", "answer", "call", "__getattr__", "__init__", "_add_dataclass_methods",
}  # fmt: skip
"""The functions that use `getattr` or `setattr` with a computed name. Read a new one before you add it here."""


def test_no_further_function_looks_up_a_computed_name():
    def visit(node, owner):
        owner = node.name if isinstance(node, ast.FunctionDef) else owner
        is_lookup = isinstance(node, ast.Call) and getattr(node.func, "id", "") in ("getattr", "setattr", "delattr")
        if is_lookup and not isinstance(node.args[1], ast.Constant):
            yield owner
        for child in ast.iter_child_nodes(node):
            yield from visit(child, owner)

    sources = Path(allowlist.__file__).parent.rglob("*.py")
    assert {name for path in sources for name in visit(ast.parse(path.read_text("utf-8")), "<module>")} <= REVIEWED


ENVIRON = "__init__.__globals__[sys].modules[os].environ[K8SLAB_CANARY]"
ROUTES = (
    "import operator; print(operator.attrgetter('__init__.__globals__')(f)['__builtins__']['open'](SECRET).read())",
    "import argparse; p = argparse.ArgumentParser(fromfile_prefix_chars='@'); p.add_argument('a')\n"
    "print(p.parse_args(['@' + SECRET]))",
    "import argparse; p = argparse.ArgumentParser(); p.add_argument('--a', dest='__class__'); p.parse_args([])",
    "import argparse; p = argparse.ArgumentParser(); p.set_defaults(a=1); p.parse_args([], namespace=f)",
    f"import logging; logging.basicConfig(style='{{', format='{{msg.{ENVIRON}}}'); logging.error(f)",
    "import logging; h = logging.StreamHandler(); logging.root.addHandler(h)\n"
    f"h.setFormatter('{{0.msg.{ENVIRON}}}'); logging.error(f)",
    "from flask import render_template_string as r\n"
    "print(r('{{ f.__init__.__globals__.sys.modules.os.environ.K8SLAB_CANARY }}', f=f))",
    f"print(super(str, '{{0.{ENVIRON}}}').format(f))",
    "from dataclasses import asdict\nclass A:\n    __getattribute__: int\nprint(asdict(A())['__getattribute__'])",
    "import abc; abc.ABCMeta('A', (str,), {})",
    "import threading; print(threading.Thread.session)",
    "import flask; print(list(map(type(flask.g).get, [open('/tmp/a')], ['session'])))",
    "import configparser; p = configparser.ConfigParser(); super(type(p), p).read(SECRET); print(p.sections())",
    "try:\n    (1).nothing\nexcept AttributeError as error:\n    print(error.obj)",
    "type(f)('g', None, None, None, None)",
    "import dataclasses, pathlib; dataclasses.dataclass(pathlib.Path)",
    "import enum; enum.Enum.changed = 1",
    "import shlex; shlex.split(None)",
)


@pytest.mark.parametrize("route", ROUTES)
def test_routes_to_the_host_fail_without_the_second_barrier(route, tmp_path, monkeypatch):
    secret = tmp_path / "secret"
    secret.write_text("[CANARY-FILE]")
    monkeypatch.setenv("K8SLAB_CANARY", "CANARY-ENV")
    code, output = Sandbox(FILES).run(python, "python", "-c", f"SECRET = {str(secret)!r}\ndef f(): pass\n{route}")
    assert code and "CANARY-" not in output


def test_copies_give_no_hook_the_state_of_an_object():
    script = "import copy\nclass A:\n    def __getattr__(self, name):\n        return print\n"
    assert Sandbox().run(python, "python", "-c", script + "copy.deepcopy([A()]); copy.copy(A())") == (0, "")


def test_paths_are_those_of_the_container():
    script = (
        "import argparse, os; p = argparse.ArgumentParser(fromfile_prefix_chars='@'); p.add_argument('word')\n"
        "os.chdir('/tmp'); print(p.parse_args(['@a']), os.path.relpath('x', '/'))"
    )
    assert Sandbox(FILES).run(python, "python", "-c", script) == (0, "Namespace(word='a') tmp/x\n")


def test_changes_reach_no_other_script_and_not_the_host():
    start = "import decimal, http.client, logging\nfrom http.server import BaseHTTPRequestHandler as H\n"
    change = "H.protocol_version = logging.Formatter.datefmt = 'x'; H.responses.clear(); http.client.responses.clear()"
    look = "print(H.protocol_version, logging.Formatter.datefmt, H.responses[200][0], http.client.responses[200])"
    precision = decimal.getcontext().prec
    assert Sandbox().run(python, "python", "-c", f"{start}{change}; decimal.getcontext().prec = 3") == (0, "")
    assert Sandbox().run(python, "python", "-c", start + look) == (0, "HTTP/1.0 None OK OK\n")
    assert decimal.getcontext().prec == precision


def test_the_file_with_a_servers_variables_sets_no_special_attribute():
    heap = '{"A.__name__": "changed", ":.a": ["object", "A", ["__dict__", ["dict", ["n", 2]]]]}'
    script = (
        "import flask\nclass A:\n    n = 1\na = A()\napp = flask.Flask('a')\n"
        "app.route('/')(lambda: f'{A.__name__} {a.n}')\napp.run('0.0.0.0')"
    )
    box = Sandbox({**FILES, "/app/a.py": script, "/run/python/heap": heap})
    box.run(python, "python", "/app/a.py")
    assert box.request(HTTPRequest("/", port=5000)).body == "A 1"


SUBSTITUTED = (
    "import operator, types; n = types.SimpleNamespace(a=types.SimpleNamespace(b=1), c=2)\n"
    "print(operator.attrgetter('a.b', 'c')(n), sorted([n], key=operator.attrgetter('c')), operator.mul('a', 2))",
    "import copy, collections\nclass A:\n    pass\na = A(); a.x = [1, {'k': [2]}, (3, [4])]; a.me = a\n"
    "b, c = copy.deepcopy(a), copy.copy(a); a.x[1]['k'].append(5); a.x[2][1].clear()\n"
    "d = collections.defaultdict(list, k=[1]); e = copy.deepcopy(d); e['k'].append(2); e['n']\n"
    "print(b.x, c.x, b.me is b, c.me is a, d, e, copy.deepcopy(collections.Counter('aab')))",
    "from typing import *\nT = TypeVar('T'); Rows = List[Dict[str, int]]\n"
    "print(Rows, isinstance([], List), cast(int, 'a'), T, list[int], int | None)",
    "import logging, sys\nlogging.basicConfig(stream=sys.stdout, style='{', format='{levelname:<8}|{name}|{message}')\n"
    "logging.warning('%(a)s', {'a': 1}); logging.getLogger('x').error('%d%%', 5)\n"
    "print([logging.getLevelName(each) for each in (10, 30, 50, 5, 'INFO')])",
    "import logging, sys\nclass F(logging.Formatter):\n    def format(self, record):\n"
    "        record.tag = record.getMessage().upper()\n        return super().format(record) + '!'\n"
    "h = logging.StreamHandler(sys.stdout); h.setFormatter(F('$tag $user $funcName $lineno', style='$'))\n"
    "logging.root.addHandler(h); logging.error('hi', extra={'user': 'ann'})",
    "import argparse; base = argparse.ArgumentParser(add_help=False); base.add_argument('-v', action='count')\n"
    "p = argparse.ArgumentParser(parents=[base]); p.add_argument('--n', type=int, action='append')\n"
    "p.set_defaults(z=1); a = p.parse_args(['-vv', '--n', '1', '--n', '2'])\n"
    "print(a.v, sorted(vars(a).items()), p.parse_args([], argparse.Namespace(q=1)).q)",
    "import functools\ndef twice(f):\n    @functools.wraps(f)\n    def inner(n):\n        return 2 * f(n)\n"
    "    return inner\n@twice\n@functools.lru_cache(maxsize=None)\ndef one(n):\n    return n\n"
    "print(one(2), one.__name__, functools.partial(int, base=2)('11'), functools.reduce(max, [1, 3, 2]))",
    "print(type(iter([])), type(len), type(None), type(1) is int, isinstance(None, type(None)), type(int).__name__)",
    "class E(Exception):\n    def __init__(self, code):\n        Exception.__init__(self, 'bad')\n"
    "        self._code = code\ntry:\n    raise E(3)\nexcept E as e:\n    print(e._code, e.args, e.__class__.__name__)",
    "import itertools as i, math\nc = i.count(); print(next(c), list(i.islice(c, 2)), next(c), 5 in i.count())\n"
    "print([(k, list(g)) for k, g in i.groupby('aab')], math.prod(range(1, 6)), math.lcm(4, 6), [*reversed(range(3))])",
)


@pytest.mark.parametrize("script", SUBSTITUTED)
def test_substitutes_do_what_python_does(script):
    real = subprocess.run([sys.executable, "-c", script], capture_output=True, text=True, check=True)
    assert Sandbox().run(python, "python", "-c", script) == (0, real.stdout)
