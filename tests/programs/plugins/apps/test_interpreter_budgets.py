"""Runaway JavaScript and SQL end at the budget, and Ctrl-C gets through."""

import pytest

from k8slab.programs.plugins.apps.javascript.node import node
from k8slab.programs.plugins.apps.sql.engine import Engine
from k8slab.programs.plugins.apps.sql.postgres.psql import psql
from k8slab.programs.runtime.budget import Budget, OutOfMemory, OutOfSteps
from tests.programs.plugins.apps.test_sql import postgres
from tests.programs.runtime import sandbox
from tests.programs.runtime.sandbox import Sandbox


def run(script, steps=300_000):
    def limited(shell, argv):
        shell.budget = Budget(steps, 8 << 20)
        return node(shell, argv)

    return Sandbox().run(limited, "node", "-e", script)


@pytest.mark.parametrize(
    ("script", "error"),
    [
        ("a = []; while (1) a.push('x'.repeat(1e6))", OutOfMemory),
        ("s = 'x'; while (1) s += s", OutOfMemory),
        ("'x'.padStart(1e12, 'ab')", OutOfMemory),
        ("Array(1e9).fill(0)", OutOfMemory),
        ("Array(1e4).fill('x'.repeat(1e6)).join('')", OutOfMemory),
        ("s = 'a'.repeat(1e5); s.replaceAll('a', s)", OutOfMemory),
        ("while (1) try { 'x'.repeat(1e12) } catch (e) {} finally { continue }", OutOfMemory),
        ("a = [1]; while (1) a = a.concat(a)", OutOfSteps),
        ("'x'.repeat(4e6).split('')", OutOfSteps),
        ("a = {}; for (i = 0; i < 60; i++) a = {a, b: a}; JSON.stringify(a)", OutOfSteps),
        ("s = 'a'.repeat(1e6); s.replace(/a/g, 'b')", OutOfSteps),
        ("function f() { Promise.resolve().then(f) } f()", OutOfSteps),
    ],
)
def test_runaway_scripts_are_stopped(script, error):
    with pytest.raises(error):
        run(script)


def test_dropped_values_do_not_count():
    script = "n = 0; for (i = 0; i < 40; i++) n += 'x'.repeat(1e6).length; console.log(n)"
    assert run(script) == (0, "40000000\n")


@pytest.mark.parametrize(
    "text",
    [
        "do $$ begin loop end loop; end $$",
        "do $$ begin loop begin insert into t values (1); exception when others then null; end; end loop; end $$",
        "do $$ declare s text := 'x'; begin loop s := s || s; end loop; end $$",
        "with recursive r(s) as (select 'x' union select s || 'x' from r) select count(*) from r",
        "select count(*) from generate_series(1, 100000) a, generate_series(1, 100000) b",
        "select repeat('x', 600000) from generate_series(1, 100000)",
        "select repeat('x', 1000000000)",
    ],
)
def test_runaway_statements_fail_and_change_nothing(text, monkeypatch):
    monkeypatch.setattr(sandbox, "REQUEST_STEPS", 30_000)
    box, client = postgres(), (psql, "psql", "-U", "postgres", "-qAtc")
    assert box.run(*client, "create table t (n int)") == (0, "")
    code, said = box.run(*client, text)
    assert code == 1 and said.startswith("ERROR:  k8slab:")
    assert box.run(*client, "select count(*) from t") == (0, "0\n")


def interrupt(*_):
    raise KeyboardInterrupt


@pytest.mark.parametrize(
    "install",
    [
        lambda link: link.create_function("abs", 1, interrupt),
        lambda link: link.set_progress_handler(interrupt, 1),
        lambda link: link.set_authorizer(interrupt),
    ],
)
def test_sqlite_does_not_swallow_ctrl_c(install):
    engine = Engine({"db": ""}, 0, {})
    install(engine.link)
    with pytest.raises(KeyboardInterrupt):
        engine.run("select abs(1)")


def test_finally_does_not_swallow_ctrl_c():
    script = "function f() { try { require('dns').promises.lookup('a') } finally { return } } f()"
    with pytest.raises(KeyboardInterrupt):
        Sandbox(world=interrupt).run(node, "node", "-e", script)
