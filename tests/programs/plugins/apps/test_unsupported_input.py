"""SQL, Node.js and compilers give the real answer or a `k8slab:` refusal.

`real_answers.json` has what PostgreSQL 15, MySQL 8.4 and Node.js 20 answered to each text, in this order. For an error
it has the message alone. `null` marks a text that the real program runs and the lab must refuse.
"""

import json
from pathlib import Path

import pytest

from k8slab.programs.plugins.apps.javascript.node import node
from k8slab.programs.plugins.apps.sql.mysql.client import mysql
from k8slab.programs.plugins.apps.sql.mysql.server import MySQL
from k8slab.programs.plugins.apps.sql.postgres.pgbench import pgbench
from k8slab.programs.plugins.apps.sql.postgres.psql import psql
from k8slab.programs.plugins.commands.network.git import git
from k8slab.programs.runtime.exchange import Answer
from k8slab.programs.runtime.program import Program
from tests.programs.plugins.apps.test_compilers import GO, JAVA, RUST, C, ran
from tests.programs.plugins.apps.test_sql import postgres
from tests.programs.runtime.sandbox import Sandbox

ANSWERS = json.loads(Path(__file__).with_name("real_answers.json").read_text(encoding="utf-8"))


def mysql8():
    box = Sandbox(env={"MYSQL_ALLOW_EMPTY_PASSWORD": "1", "MYSQL_DATABASE": "t"})
    box.served = Program(ports=(3306,), server=MySQL("8.4.2"))
    return box


CLIENTS = {
    "postgres": (postgres, psql, "psql", "-U", "postgres", "-qAtc"),
    "mysql": (mysql8, mysql, "mysql", "-uroot", "-N", "t", "-e"),
    "node": (Sandbox, node, "node", "-e"),
}


@pytest.mark.parametrize("name", CLIENTS)
def test_answers_are_real_or_refused(name):
    make, *command = CLIENTS[name]
    box = make()
    for text, fails, real in ANSWERS[name]:
        code, said = box.run(*command, text)
        if real is None:
            assert code and "k8slab:" in said, text
        elif fails:
            assert code and real in said, text
        else:
            assert (code, said) == (0, real), text


TOOLS = {
    "a.go": "go run a.go",
    "Hello.java": "java Hello.java",
    "a.c": "gcc a.c && ./a.out",
    "a.rs": "rustc a.rs && ./a",
}


@pytest.mark.parametrize(
    ("name", "valid", "old", "new"),
    [
        ("a.c", C % 'puts("a");', '");', '")'),
        ("a.c", C % 'int n = 1; printf("%d", n);', "%d", "%s"),
        ("a.c", C % 'const int n = 1; puts("a");', 'puts("a")', "n = 2"),
        ("a.c", C % 'int n = 1; if (n) { puts("a"); }', "(n)", "n"),
        ("a.c", C % 'for (int i = 0; i < 2; i++) { puts("a"); } return 0;', "return 0", "return i"),
        ("a.go", GO % "n := 1\nfmt.Println(n)", "(n)", "(1)"),
        ("a.go", GO % "fmt.Println(1)", '"fmt"', '"fmt"\n"os"'),
        ("a.go", GO % "fmt.Println(1)", "(1)", "(1)\nos.Exit(0)"),
        ("a.go", GO % "n := 1\nn = 2\nfmt.Println(n)", "n = 2", "n := 2"),
        ("a.go", GO % "n := 1\nn = 2\nfmt.Println(n)", "n = 2", 'n = "a"'),
        ("a.go", GO % "n := 1\nif n > 0 {\nfmt.Println(n)\n}", "n > 0", "n"),
        ("Hello.java", JAVA.replace("args)", "args) throws Exception") % "Thread.sleep(1);", "throws Exception", ""),
        ("Hello.java", JAVA % "int n = 1; System.out.println(n);", "= 1", '= "a"'),
        ("Hello.java", JAVA % 'while (true) { break; } System.out.println("a");', "break", "System.exit(0)"),
        ("a.rs", RUST % 'let mut n = 1; n += 1; println!("{}", n)', "mut ", ""),
        ("a.rs", RUST % 'println!("{}", 1);', "{}", "a"),
        ("a.rs", "use std::process;\n" + RUST % "process::exit(0);", "use std::process;", ""),
    ],
)
def test_a_program_that_does_not_compile_is_not_run(name, valid, old, new):
    assert ran(valid, f"/{name}", TOOLS[name], "go", "jdk", "gcc", "rust")[0] == 0
    code, said = ran(valid.replace(old, new), f"/{name}", TOOLS[name], "go", "jdk", "gcc", "rust")
    assert code == 1 and said.startswith("k8slab:")


def test_invented_results_are_marked():
    code, said = Sandbox(world=lambda query: Answer(200)).run(git, "git", "clone", "https://git.test/a.git")
    assert code == 0 and "k8slab: the repository's content is not simulated" in said
    box = postgres()
    assert box.run(pgbench, "pgbench", "-U", "postgres", "-i")[0] == 0
    code, said = box.run(pgbench, "pgbench", "-U", "postgres")
    assert code == 0 and "k8slab: the load is not simulated" in said


def test_expression_indexes_and_generated_columns_work():
    box = postgres()
    text = (
        "create table t (s text, n numeric(5,2), r numeric generated always as (round(n, 1)) stored);"
        "create unique index on t (lower(s)); insert into t (s, n) values ('É', 1.25); select lower(s), r from t"
    )
    assert box.run(psql, "psql", "-U", "postgres", "-qAtc", text) == (0, "é|1.3\n")


def test_a_numeric_without_a_scale_keeps_its_trailing_zeros_or_is_refused():
    box = postgres()
    text = "create function f(p numeric) returns numeric as $$ begin return round(p * 1.2, 2); end $$ language plpgsql"
    assert box.run(psql, "psql", "-U", "postgres", "-qAtc", f"{text}; select f(10)") == (0, "12.00\n")
    text = "create table t (p numeric); insert into t values (15.50)"
    assert box.run(psql, "psql", "-U", "postgres", "-qAtc", f"{text}; select round(p, 2) from t") == (0, "15.50\n")
    code, said = box.run(psql, "psql", "-U", "postgres", "-qAtc", "select p from t")
    assert code == 1 and "k8slab: trailing zeros" in said
