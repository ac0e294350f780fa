"""MySQL's and PostgreSQL's clients: the recorded answers of MariaDB 10.11 and PostgreSQL 15 to the same statements."""

import json
from pathlib import Path

import pytest

from k8slab.programs.plugins.apps.sql.mysql.client import mysql, mysqladmin
from k8slab.programs.plugins.apps.sql.mysql.mysqldump import mysqldump
from k8slab.programs.plugins.apps.sql.mysql.server import MySQL
from k8slab.programs.plugins.apps.sql.postgres.psql import pg_isready, psql
from k8slab.programs.plugins.apps.sql.postgres.server import Postgres
from k8slab.programs.runtime.program import Program
from tests.programs.runtime.sandbox import Sandbox

RECORDED = json.loads(Path(__file__).with_name("answers.json").read_text(encoding="utf-8"))
LAYOUT = "concat('a', 'b')"
"""A column that is wider than its longest value in reality: its declared length counts."""


def maria(**env):
    box = Sandbox(env={"MARIADB_VERSION": "10.11", "MARIADB_ROOT_PASSWORD": "", **env})
    box.served = Program(ports=(3306,), server=MySQL("10.11.19-MariaDB-0+deb12u1", True))
    return box


def postgres(**env):
    box = Sandbox(env={"POSTGRES_PASSWORD": "x", **env})
    box.served = Program(ports=(5432,), server=Postgres("15.18 (Debian 15.18-0+deb12u1)"))
    return box


def test_mariadb_answers_as_recorded():
    box = maria()
    for (*options, text), code, output in RECORDED["mariadb"]:
        if not (options and LAYOUT in text):
            assert box.run(mysql, "mariadb", "-uroot", *options, "-e", text) == (code, output), text


def test_postgres_answers_as_recorded():
    box = postgres()
    for (*options, text), code, output in RECORDED["psql"]:
        assert box.run(psql, "psql", "-U", "postgres", *options, "-c", text) == (code, output), text


def test_postgres_tells_of_itself_as_recorded():
    box = postgres()
    for (*options, text), code, output in RECORDED["catalogs"]:
        assert box.run(psql, "psql", "-U", "postgres", *options, "-c", text) == (code, output), text


def test_show_and_current_setting_tell_the_same():
    box = postgres()
    for name, value in (("shared_buffers", "128MB"), ("wal_level", "replica"), ("TimeZone", "Etc/UTC")):
        shown = f" {name} \n{'-' * (len(name) + 2)}\n {value}\n(1 row)\n\n"
        assert box.run(psql, "psql", "-U", "postgres", "-c", f"show {name.lower()}") == (0, shown)
        asked = f"select current_setting('{name}')"
        assert box.run(psql, "psql", "-U", "postgres", "-Atc", asked) == (0, f"{value}\n")


def test_the_image_makes_accounts_databases_and_runs_scripts():
    box = maria(MYSQL_ROOT_PASSWORD="r", MYSQL_DATABASE="shop", MYSQL_USER="ann", MYSQL_PASSWORD="p")
    box.files["/docker-entrypoint-initdb.d/a.sql"] = "create table t(a int);\ninsert into t values (7);"
    assert box.run(mysql, "mysql", "-uann", "-pp", "shop", "-Ne", "select a from t") == (0, "7\n")
    refused = "ERROR 1045 (28000): Access denied for user 'root'@'localhost' (using password: YES)\n"
    assert box.run(mysql, "mysql", "-uroot", "-pwrong", "-e", "select 1") == (1, refused)
    assert box.run(mysqladmin, "mysqladmin", "-uroot", "-pr", "ping") == (0, "mysqld is alive\n")
    denied = "error: 'Access denied for user 'root'@'localhost' (using password: NO)'\n"
    assert box.run(mysqladmin, "mysqladmin", "ping") == (
        0,
        f"mysqladmin: connect to server at 'localhost' failed\n{denied}",
    )


def test_every_row_gets_a_uuid_of_its_own():
    make = "create table t(id uuid default gen_random_uuid() primary key, n int); insert into t(n) values (1),(2)"
    box = postgres()
    assert box.run(psql, "psql", "-U", "postgres", "-c", make) == (0, "CREATE TABLE\nINSERT 0 2\n")
    box = maria(MYSQL_ROOT_PASSWORD="r")
    make = "create database a; use a; create table t(id char(36) primary key); insert into t values (uuid()),(uuid())"
    assert box.run(mysql, "mysql", "-uroot", "-pr", "-e", make) == (0, "")
    query = "select count(*), min(length(id)) from a.t"
    assert box.run(mysql, "mysql", "-uroot", "-pr", "-Ne", query) == (0, "2\t36\n")


def test_who_changes_the_own_password_stays_connected():
    box = maria(MYSQL_ROOT_PASSWORD="old")
    text = "alter user 'root'@'localhost' identified by 'new'; select 1"
    assert box.run(mysql, "mysql", "-uroot", "-pold", "-Ne", text) == (0, "1\n")
    assert box.run(mysql, "mysql", "-uroot", "-pold", "-Ne", "select 1")[0] == 1
    assert box.run(mysql, "mysql", "-uroot", "-pnew", "-Ne", "select 1") == (0, "1\n")


def test_postgres_wants_its_password_from_elsewhere():
    box = postgres(POSTGRES_USER="ann", POSTGRES_DB="shop")
    assert box.run(psql, "psql", "-U", "ann", "-d", "shop", "-tAc", "select 1") == (0, "1\n")
    box.address = "10.0.0.9"
    code, output = box.run(psql, "psql", "-h", "db", "-U", "ann", "shop", "-c", "select 1")
    assert code == 2 and output.endswith("fe_sendauth: no password supplied\n")
    box.env["PGPASSWORD"] = "x"
    assert box.run(psql, "psql", "-h", "db", "-U", "ann", "shop", "-tAc", "select 1") == (0, "1\n")


def test_nobody_there():
    refused = "ERROR 2002 (HY000): Can't connect to server on 'db' (115)\n"
    assert Sandbox(env={"MARIADB_VERSION": "10"}).run(mysql, "mariadb", "-h", "db", "-e", "select 1") == (1, refused)
    assert Sandbox().run(pg_isready, "pg_isready") == (2, "/var/run/postgresql:5432 - no response\n")


@pytest.mark.parametrize(
    "text",
    (
        "attach ':memory:' as x",
        "pragma database_list",
        "select load_extension('x')",
        "with recursive a(x) as (select 1 union all select x + 1 from a) select max(x) from a",
        "select randomblob(1000000000)",
        "select hex(zeroblob(600000))",
        "select * from generate_series(1, 400) a, generate_series(1, 400) b",
    ),
)
def test_statements_stay_within_their_bounds(text):
    code, output = postgres().run(psql, "psql", "-U", "postgres", "-c", text)
    assert code == 1 and output.startswith("ERROR:")


def test_a_table_is_shown_as_the_statement_that_makes_it():
    box = Sandbox(env={"MYSQL_VERSION": "8.0.44-1.el9", "MYSQL_ALLOW_EMPTY_PASSWORD": "1"})
    box.served = Program(ports=(3306,), server=MySQL("8.0.44", False))
    made = "create database d; create table d.t(id int primary key auto_increment, n varchar(9) not null, v text);"
    assert box.run(mysql, "mysql", "-e", made)[0] == 0
    code, shown = box.run(mysql, "mysql", "-N", "-e", "show create table d.t")
    assert (code, shown) == (
        0,
        "t\tCREATE TABLE `t` (\\n  `id` int NOT NULL AUTO_INCREMENT,\\n  `n` varchar(9) NOT NULL,\\n  `v` text,\\n"
        "  PRIMARY KEY (`id`)\\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci\n",
    )


FOLDER = "/docker-entrypoint-initdb.d/"


def test_postgres_runs_shell_scripts_among_the_others_at_its_first_start():
    """The script is the one that the image's own page shows."""
    box = postgres(POSTGRES_DB="shop")
    box.files[FOLDER + "1.sh"] = """#!/bin/bash
set -e
psql -v ON_ERROR_STOP=1 --username "$POSTGRES_USER" --dbname "$POSTGRES_DB" <<-EOSQL
	CREATE USER docker;
	CREATE DATABASE docker;
	CREATE TABLE t (a int);
	GRANT ALL PRIVILEGES ON DATABASE docker TO docker;
EOSQL
echo done > /tmp/marker
"""
    box.files[FOLDER + "2.sql"] = "INSERT INTO t VALUES (7);"
    box.files[FOLDER + "3.txt"] = "DROP TABLE t;"
    assert box.run(psql, "psql", "-U", "postgres", "-d", "shop", "-tAc", "select a from t") == (0, "7\n")
    assert box.run(psql, "psql", "-U", "docker", "-d", "docker", "-tAc", "select 1") == (0, "1\n")
    assert box.files["/tmp/marker"] == "done\n"


def test_mysql_runs_shell_scripts_among_the_others_at_its_first_start():
    box = maria(MYSQL_ROOT_PASSWORD="r", MYSQL_DATABASE="shop")
    box.files[FOLDER + "1.sh"] = 'mysql -uroot -p"$MYSQL_ROOT_PASSWORD" "$MYSQL_DATABASE" -e "create table t(a int)"'
    box.files[FOLDER + "2.sql"] = "insert into t values (7);"
    assert box.run(mysql, "mysql", "-uroot", "-pr", "shop", "-Ne", "select a from t") == (0, "7\n")


def test_a_dump_of_mysql_makes_the_same_database_again():
    box = maria()
    box.run(mysql, "mysql", "-uroot", "-e", "create database shop; create database copy")
    made = r"""
        create table users (id int auto_increment primary key, name varchar(50) unique, n int(10) unsigned);
        create table posts (id int primary key, uid int, foreign key (uid) references users(id));
        create view names as select name from users;
        insert into users(name) values ('ann'), ('o''k');
        insert into posts values (1, 2);
    """
    assert box.run(mysql, "mysql", "-uroot", "shop", stdin=made) == (0, "")
    code, text = box.run(mysqldump, "mysqldump", "-uroot", "--skip-comments", "shop")
    assert code == 0 and "INSERT INTO `users` VALUES\n(1,'ann',NULL),\n(2,'o\\'k',NULL);\n" in text
    assert box.run(mysql, "mysql", "-uroot", "copy", stdin=text) == (0, "")  # posts come before their users
    assert box.run(mysqldump, "mysqldump", "-uroot", "--skip-comments", "copy") == (0, text)
    assert box.run(mysql, "mysql", "-uroot", "-N", "copy", "-e", "select * from names") == (0, "ann\no'k\n")
    assert box.run(mysql, "mysql", "-uroot", "copy", "-e", "insert into posts values (2, 9)")[0] == 1
    whole = box.run(mysqldump, "mysqldump", "-uroot", "--all-databases")[1]
    assert box.run(mysql, "mysql", "-uroot", stdin=whole) == (0, "")
    assert box.run(mysqldump, "mysqldump", "-uroot", "nope")[0] == 2


def test_variables_of_mysql_keep_their_values():
    order = ("mysql", "-uroot", "-N", "-e", "set @a = 2 + 3, @b = 'x'; select @a * 2, @b")
    assert maria().run(mysql, *order) == (0, "10\tx\n")


@pytest.mark.parametrize(
    ("text", "said"),
    (
        ("select '{\"a\": {\"b\": [1, 2]}}'::jsonb #>> '{a,b,1}'", "2"),
        ("select jsonb_set('{\"a\": 1}'::jsonb, '{a}', '2')", '{"a": 2}'),
        ("create table d(j jsonb); insert into d values ('{\"a\": 1}'); update d set j = j || '{\"b\": 2}'; select j "
         "from d",
         'CREATE TABLE\nINSERT 0 1\nUPDATE 1\n{"a": 1, "b": 2}'),
        ("select date '2024-02-28' + 2, '2024-01-31'::date - 31", "2024-03-01|2023-12-31"),
        ("create sequence s start 100 increment 5; select nextval('s'), nextval('s')", "CREATE SEQUENCE\n100|105"),
        ("select 'a'::int", "ERROR:  invalid input syntax for type integer: \"a\"\nLINE 1: select 'a'::int\n         "
                            "      ^"),
        ("create table p(id int primary key); create table c(p int references p); drop table p",
         "CREATE TABLE\nCREATE TABLE\nERROR:  cannot drop table p because other objects depend on it\nDETAIL:  "
         "constraint "
         "c_p_fkey on table c depends on table p\nHINT:  Use DROP ... CASCADE to drop the dependent objects too."),
        ("create table p(id int primary key); create table c(p int references p); drop table p cascade; "
         "insert into c values (7)",
         "CREATE TABLE\nCREATE TABLE\nNOTICE:  drop cascades to constraint c_p_fkey on table c\n"
         "DROP TABLE\nINSERT 0 1"),
    ),
)  # fmt: skip
def test_more_of_postgres(text, said):
    """As PostgreSQL 15 answers."""
    assert postgres().run(psql, "psql", "-U", "postgres", "-tA", "-c", text)[1].strip() == said


@pytest.mark.parametrize(
    ("order", "code", "said"),
    [
        (("-Ne", "show databases"), 0, "information_schema\nshop\n"),
        (("-Ne", "use mysql"), 1, "Access denied for user 'ann'@'%' to database 'mysql'"),
        (("nope", "-Ne", "select 1"), 1, "ERROR 1044 (42000): Access denied for user 'ann'@'%' to database 'nope'"),
        (("shop", "-Ne", "select 1"), 0, "1\n"),
    ],
)
def test_users_see_the_databases_in_which_they_may_do_something(order, code, said):
    box = maria(MYSQL_ROOT_PASSWORD="r", MYSQL_DATABASE="shop", MYSQL_USER="ann", MYSQL_PASSWORD="p")
    found = box.run(mysql, "mysql", "-uann", "-pp", *order)
    assert found[0] == code and said in found[1]


def ask(box, text):
    return box.run(psql, "psql", "-U", "postgres", "-qAt", "-c", text)


# The order of `sort` with glibc 2.36 in en_US.UTF-8.
EN_US = [
    "1",
    "10",
    "1-1",
    "11",
    "2",
    "_a",
    "a",
    "A",
    "a1",
    "a b",
    "a.b",
    "ab",
    "aB",
    "Ab",
    "a-c",
    "b",
    "B",
    "e",
    "é",
    "f",
]


@pytest.mark.parametrize("order", ["n", "1", "n || ''"])
def test_postgres_sorts_text_by_its_locale(order):
    box = postgres()
    ask(box, "create table t (n text); insert into t values " + ", ".join(f"('{each}')" for each in sorted(EN_US)))
    assert ask(box, f"select n from t order by {order}")[1].splitlines() == EN_US
    assert ask(box, "select min(n), max(n), count(*) from t where n > 'a' and n < 'e'")[1] == "A|B|10\n"


def test_postgres_on_alpine_sorts_text_by_code_point():
    box = postgres()
    box.served = Program(ports=(5432,), server=Postgres("15.18", image="postgres:15-alpine"))
    assert ask(box, "select 'a' < 'B'")[1] == "f\n"


@pytest.mark.parametrize("name", ["total", "report"])
def test_an_outdated_materialized_view_is_refused_until_it_is_refreshed(name):
    box = postgres()
    ask(box, "create table t (n int); create materialized view total as select count(*) as n from t")
    ask(box, "create view report as select n from total")
    assert ask(box, f"select * from {name}") == (0, "0\n")
    ask(box, "insert into t values (1)")
    code, output = ask(box, f"select * from {name}")
    assert code == 1 and "k8slab: " in output and "REFRESH MATERIALIZED VIEW total" in output
    assert ask(box, "select count(*) as total from t") == (0, "1\n")
    ask(box, "refresh materialized view total")
    assert ask(box, f"select * from {name}") == (0, "1\n")
    ask(box, "drop materialized view total cascade; create view total as select count(*) from t")
    assert ask(box, "insert into t values (2); select * from total") == (0, "2\n")
