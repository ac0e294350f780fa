"""What PostgreSQL 17 and MySQL 9 refuse: to users without a right, and values that do not fit."""

import pytest

from k8slab.programs.plugins.apps.sql.mysql.client import mysql
from k8slab.programs.plugins.apps.sql.mysql.server import MySQL
from k8slab.programs.plugins.apps.sql.postgres.pg_dump import pg_dump, pg_dumpall
from k8slab.programs.plugins.apps.sql.postgres.psql import created, psql
from k8slab.programs.runtime.program import Program
from tests.programs.plugins.apps.test_sql import postgres
from tests.programs.runtime.sandbox import Sandbox

TABLES = "create table t (n int, s varchar(3)); insert into t values (1, 'a')"
DENIED = "ERROR:  permission denied "


def ask(box, user, text, db="postgres"):
    return box.run(psql, "psql", "-qAt", "-U", user, db, "-c", text)[1].partition("\n")[0]


@pytest.mark.parametrize(
    ("given", "asked", "said"),
    [
        ("", "select n from t", DENIED + "for table t"),
        ("grant all on database postgres to ann", "create table u (n int)", DENIED + "for schema public"),
        ("grant all on schema public to ann", "create table u (n int); select count(*) from u", "0"),
        ("alter database postgres owner to ann", "create table u (n int)", ""),
        ("grant select on all tables in schema public to ann", "select n from t", "1"),
        ("grant select on t to ann", "delete from t", DENIED + "for table t"),
        ("grant all on t to ann; revoke select on t from ann", "select n from t", DENIED + "for table t"),
        ("create role r; grant select on t to r; grant r to ann", "select n from t", "1"),
        ("grant all on t to ann", "drop table t", "ERROR:  must be owner of table t"),
        ("alter table t owner to ann; alter table t rename to u", "select n from u", "1"),
        ("alter default privileges grant select on tables to ann; create table u (n int)", "table u", ""),
        ("", "table t", DENIED + "for table t"),
        ("", "create database d", DENIED + "to create database"),
        ("alter user ann createdb", "create database d", ""),
    ],
)
def test_roles_need_rights(given, asked, said):
    box = postgres()
    assert ask(box, "postgres", f"{TABLES}; create user ann; {given}") == ""
    assert ask(box, "ann", asked) == said


@pytest.mark.parametrize(
    ("text", "said"),
    [
        ("insert into t values (2, 'long')", "value too long for type character varying(3)"),
        ("update t set n = 'x'", 'invalid input syntax for type integer: "x"'),
        ('insert into t values (2, "b")', 'column "b" does not exist'),
        ("create database my-db", 'syntax error at or near "-"'),
        (
            "create user a; grant select on t to a; drop user a",
            'role "a" cannot be dropped because some objects depend on it',
        ),
    ],
)
def test_mistakes_change_nothing_in_postgres(text, said):
    box = postgres()
    ask(box, "postgres", TABLES)
    assert ask(box, "postgres", text) == f"ERROR:  {said}"
    assert ask(box, "postgres", "select count(*), max(n) from t") == "1|1"


def test_dumps_keep_rights_and_passwords():
    box, other = postgres(), postgres()
    ask(box, "postgres", f"{TABLES}; create user ann password 'secret'; grant select on t to ann")
    ask(box, "postgres", "create user bob")
    assert box.run(pg_dump, "pg_dump", "-U", "bob", "postgres")[0] == 1
    assert "GRANT" not in box.run(pg_dump, "pg_dump", "-U", "postgres", "-x")[1]
    text = box.run(pg_dumpall, "pg_dumpall", "-U", "postgres")[1]
    other.run(psql, "psql", "-U", "postgres", stdin=text)
    assert "secret" not in text and ask(other, "ann", "select n from t") == "1"
    assert '"ann": "secret"' in other.files["/var/lib/postgresql/data/global/roles.json"]


def test_the_server_copies_rows_from_its_own_file():
    box = postgres()
    box.files["/tmp/t.csv"] = "2,b\n"
    assert ask(box, "postgres", f"{TABLES}; copy t from '/tmp/t.csv' delimiter ',' csv; select max(s) from t") == "b"


def test_tools_make_users_and_databases():
    box = postgres()
    assert box.run(created, "createuser", "-U", "postgres", "-d", "ann") == (0, "")
    script = "select 'create database d' where not exists (select from pg_database where datname = 'd')\\gexec\n"
    assert box.run(psql, "psql", "-U", "ann", "postgres", stdin=script * 2) == (0, "CREATE DATABASE\n")
    failed = 'dropdb: error: database removal failed: ERROR:  database "e" does not exist\n'
    assert box.run(created, "dropdb", "-U", "postgres", "e") == (1, failed)


@pytest.fixture
def box():
    names = {"ROOT_PASSWORD": "r", "DATABASE": "shop", "USER": "ann", "PASSWORD": "a"}
    box = Sandbox(env={"HOME": "/root", **{f"MYSQL_{name}": value for name, value in names.items()}})
    box.served = Program(ports=(3306,), server=MySQL("9.5.0"))
    box.files["/root/.my.cnf"] = "[client]\nuser = root\npassword = r\n"
    assert box.run(mysql, "mysql", "shop", "-e", TABLES) == (0, "")
    return box


@pytest.mark.parametrize(
    ("user", "text", "said"),
    [
        ("ann", "create database d", "Access denied for user 'ann'@'%' to database 'd'"),
        ("ann", "select user from mysql.user", "SELECT command denied to user 'ann'@'localhost' for table 'user'"),
        ("ann", "create user b", "you need (at least one of) the CREATE USER privilege(s) for this operation"),
        ("ann", "insert into t values (2, 'long')", "Data too long for column 's' at row 1"),
        ("ann", "select * from T", "Table 'shop.T' doesn't exist"),
        ("ann", "select 7/2, 7 div 2 from t", "3.5000\t3"),
        ("root", "show slave status", "near 'slave status' at line 1"),
        ("root", "create user b identified with mysql_native_password by 'b'", "is not loaded"),
    ],
)
def test_mysql_answers(box, user, text, said):
    assert box.run(mysql, "mysql", f"-u{user}", f"-p{user[0]}", "shop", "-e", text)[1].endswith(said + "\n")


def test_each_account_of_a_user_has_its_password(box):
    box.run(mysql, "mysql", "-e", "alter user root@localhost identified by 'new'")
    tried = [(host, word) for host in ("localhost", "127.0.0.1") for word in ("r", "new")]
    assert [box.run(mysql, "mysql", "-h", host, f"-p{word}", "-e", "select 1")[0] for host, word in tried] == [
        1,
        0,
        0,
        1,
    ]
