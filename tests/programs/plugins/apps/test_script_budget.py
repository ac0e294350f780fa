"""Python, PHP, awk and jq charge the budget of their process, and Ctrl-C always ends them."""

import pytest

from k8slab.programs.plugins.apps.php.command import page, php
from k8slab.programs.plugins.apps.python.interpreter import python
from k8slab.programs.plugins.apps.python.stdlib import sqlite3_module
from k8slab.programs.plugins.commands.unix.awk import awk
from k8slab.programs.plugins.commands.unix.jq import jq
from k8slab.programs.runtime.budget import REQUEST_STEPS, Budget, OutOfMemory, OutOfSteps
from k8slab.programs.runtime.exchange import HTTPRequest, Site
from k8slab.programs.shell.run import Shell
from tests.programs.runtime.sandbox import WALL, Sandbox

COMMANDS = {"python": (python, "-c"), "php": (php, "-r"), "awk": (awk,), "jq": (jq, "-n")}
ENDLESS_QUERY = "with recursive c(x) as (select 1 union all select x + 1 from c) select count(*) from c"


def run(name, script, steps=50_000, memory=1 << 20):
    command, *options = COMMANDS[name]
    shell = Shell({}, {"/tmp/": ""}, raw=True)
    shell.budget = Budget(steps, memory)
    code = command(shell, [name, *options, script])
    return code, "".join(value for _, kind, value, _ in shell.effects if kind in ("out", "err"))


@pytest.mark.parametrize(
    ("name", "script"),
    (
        ("python", "x = [1]\nwhile True: x += x"),
        ("python", "x = []\nwhile True: x.append('a' * 60000)"),
        ("python", "x = []\nwhile True: x.append([0] * 6000)"),
        ("python", "x = '\\\\'\nwhile True: x = repr(x)"),
        ("python", "str(['a' * 60000] * 1000)"),
        ("python", "import io\nf = io.StringIO()\nwhile True: f.write('a' * 60000)"),
        ("python", "import itertools; itertools.product([1, 2], repeat=10 ** 9)"),
        ("python", "import random; random.choices([1], k=10 ** 10)"),
        ("python", "import re; re.sub('a', 'b' * 60000, 'a' * 100)"),
        ("python", "import struct; struct.pack('999999999x')"),
        ("python", "try:\n    format(1, '>999999999')\nexcept BaseException:\n    pass"),
        ("php", "$s = 'a'; while (true) $s = \"$s$s\";"),
        ("php", "while (true) $a[] = str_repeat('a', 100000);"),
        ("php", "while (true) echo str_repeat('a', 100000);"),
        ("php", "function f() { try { range(1, 10000000000); } finally { return; } } f();"),
        ("php", "sprintf('%999999999d', 1);"),
        ("awk", 'BEGIN { s = "a"; for (i = 0; i < 16; i++) s = s s; while (1) a[i++] = s i }'),
        ("jq", '[range(100) | "a" * 100000]'),
        ("jq", '"a" | until(false; "\\(.)\\(.)")'),
    ),
)
def test_growing_values_run_out_of_memory(name, script):
    with pytest.raises(OutOfMemory):
        run(name, script, steps=500_000)


@pytest.mark.parametrize(
    ("name", "script"),
    (
        ("python", "import itertools; list(itertools.permutations(range(13)))"),
        ("python", "import itertools; sum(itertools.count())"),
        ("python", "import itertools; ''.join(itertools.cycle('ab'))"),
        ("python", "import itertools; -1 in itertools.count()"),
        ("python", "import statistics; statistics.mean(range(10 ** 10))"),
        ("python", "list(map(list, [range(10 ** 11)]))"),
        ("python", "sorted(iter(int, 1))"),
        ("python", "a = [3, 1, 2] * 9000\nwhile True: sorted(a)"),
        ("python", "t = ()\nfor i in range(80): t = (t, t)\n{t}"),
        ("python", "import re\nwhile True: re.findall('a', 'a' * 9000)"),
        ("python", "import time\nwhile True:\n    for i in range(9000): str(i)\n    time.sleep(1)"),
        ("python", "def f():\n    try:\n        f()\n    except RecursionError:\n        f()\nf()"),
        ("python", f"import sqlite3; sqlite3.connect(':memory:').execute({ENDLESS_QUERY!r})"),
        ("php", "function f($n) { return $n < 2 ? 1 : f($n - 1) + f($n - 2); } f(60);"),
        ("php", "$a = range(1, 2000); while (true) sort($a);"),
        ("awk", "function f(n) { return n < 2 ? 1 : f(n - 1) + f(n - 2) } BEGIN { f(60) }"),
        ("jq", "try [range(1e12)] catch 1"),
    ),
)
def test_endless_work_runs_out_of_steps(name, script):
    with pytest.raises(OutOfSteps):
        run(name, script)


@pytest.mark.parametrize(
    ("name", "script"),
    (
        ("python", "for i in range(200): s = 'a' * 50000 + str(i)\nprint(len(s))"),
        ("python", "def f(i):\n    s = 'a' * 50000 + str(i)\n    def g(): return s\n    return len(g())\n"
                   "print([f(i) for i in range(200)][-1])"),
        ("php", "for ($i = 0; $i < 200; $i++) $s = str_repeat('a', 50000) . $i; echo strlen($s), \"\\n\";"),
        ("awk", 'BEGIN { t = sprintf("%5000s", ""); t = t t t t t; while (i < 200) s = t t i++; print length(s) }'),
        ("jq", 'reduce range(200) as $i (0; "a" * 50000 + ($i | tostring)) | length'),
    ),
)  # fmt: skip
def test_dropped_values_are_released(name, script):
    assert run(name, script, steps=5_000_000) == (0, "50003\n")


def test_a_request_has_its_own_budget():
    script = (
        "import http.server, itertools\nclass H(http.server.BaseHTTPRequestHandler):\n"
        "    def do_GET(self): sum(itertools.count())\nhttp.server.HTTPServer(('', 80), H).serve_forever()"
    )
    box = Sandbox()
    box.run(python, "python", "-c", script)
    with pytest.raises(OutOfSteps):
        box.served.server.answer(HTTPRequest(port=80), Site(box.env, {}, WALL, WALL, request_budget=Budget(1000)))


def test_the_page_of_the_autoscaling_walkthrough_fits_into_a_request():
    script = '<?php $x = 0.0001; for ($i = 0; $i <= 1000000; $i++) { $x += sqrt($x); } echo "OK!";'
    site = Site({}, {}, WALL, WALL, request_budget=Budget(REQUEST_STEPS // 4))
    assert page("/var/www/html/index.php", script, HTTPRequest(), site, "/var/www/html", "Apache").status == 200


def press_ctrl_c(*_):
    raise KeyboardInterrupt


@pytest.mark.parametrize(
    ("name", "script"),
    (
        ("python", "import time\ntry:\n    time.sleep(9)\nexcept:\n    pass"),
        ("python", "import time\ntry:\n    time.sleep(9)\nexcept KeyboardInterrupt:\n    pass"),
        ("python", "import time\ndef f():\n    try:\n        time.sleep(9)\n    finally:\n        return\nf()"),
        ("python", "import contextlib, time\nwith contextlib.suppress(BaseException):\n    time.sleep(9)"),
        ("php", "function f() { try { sleep(9); } finally { return; } } f();"),
    ),
)
def test_ctrl_c_of_the_user_is_not_swallowed(name, script, monkeypatch):
    monkeypatch.setattr(Shell, "sleep", lambda shell, delay: press_ctrl_c() if delay > 10**6 else None)
    with pytest.raises(KeyboardInterrupt):
        run(name, script)


def test_ctrl_c_gets_through_sqlite(monkeypatch):
    monkeypatch.setattr(sqlite3_module.Connection, "_tired", press_ctrl_c)
    script = f"import sqlite3\ntry:\n    sqlite3.connect('').execute({ENDLESS_QUERY!r})\nexcept Exception:\n    pass"
    with pytest.raises(KeyboardInterrupt):
        run("python", script)


@pytest.mark.parametrize(("error", "code"), (("KeyboardInterrupt", 130), ("GeneratorExit", 1), ("BaseException", 1)))
def test_what_a_script_raises_stays_in_its_container(error, code):
    found, output = run("python", f"raise {error}")
    assert (found, output.splitlines()[-1]) == (code, error)
