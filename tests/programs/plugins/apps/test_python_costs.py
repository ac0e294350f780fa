"""Python scripts that send many requests or build large values stay cheap and deterministic."""

import pytest

from k8slab import Lab
from k8slab.programs.shell.run import Shell


@pytest.fixture(scope="module")
def lab():
    made = Lab(workers=1)
    made.kubectl("run web --image=nginx:1.29 --port=80 --expose", echo=False)
    made.kubectl("run py --image=python:3.13 -- sleep infinity", echo=False)
    made.run("3m")
    return made


def python(lab, script):
    return lab.kubectl(["exec", "py", "--", "python", "-c", script], echo=False)


def test_batches_of_requests_do_not_each_run_the_script_again(lab, monkeypatch):
    runs, run = [], Shell.run
    monkeypatch.setattr(Shell, "run", lambda self, node: runs.append(node) or run(self, node))
    script = "import urllib.request as u\nprint(sum(u.urlopen('http://web').status for _ in range(1000)))"
    assert python(lab, script).stdout == "200000\n"
    assert len(runs) < 12  # the client waits 20 times


def test_sqlite_draws_the_same_random_values_in_a_fork(lab):
    script = "import sqlite3; print(sqlite3.connect(':memory:').execute('select random(), randomblob(8)').fetchall())"
    assert python(lab.fork(), script).stdout == python(lab, script).stdout != ""


def test_sorting_huge_blobs_is_stopped(lab):
    rows = "with recursive c(x) as (select 1 union all select x + 1 from c limit 900)"
    query = f"{rows} select zeroblob(1000000) from c order by -x limit 800, 1"
    done = python(lab, f"import sqlite3; sqlite3.connect(':memory:').execute({query!r})")
    assert (done.exit_code, done.stderr[:7]) == (137, "k8slab:")


def test_the_text_of_a_range_and_of_a_huge_value(lab):
    done = python(lab, "print(str(range(3))); print(str('x' * 10**10))")
    assert (done.stdout, done.stderr[:7]) == ("range(0, 3)\n", "k8slab:")
