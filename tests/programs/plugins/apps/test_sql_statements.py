"""Several hundred statements as lessons have them, one after another on the same server, with the recorded answers of
PostgreSQL 15 and MariaDB 10.11. Where an answer depends on the machine, the statement only runs."""

import json
from pathlib import Path

import pytest

from k8slab.programs.plugins.apps.sql.mysql.client import mysql
from k8slab.programs.plugins.apps.sql.postgres.psql import psql
from tests.programs.plugins.apps.test_sql import maria, postgres

RECORDED = json.loads(Path(__file__).with_name("statements.json").read_text(encoding="utf-8"))
CLIENTS = {
    "psql": (postgres, psql, ("-U", "postgres", "-d", "shop"), "-c"),
    "mariadb": (maria, mysql, ("-uroot", "shop"), "-e"),
}


@pytest.mark.parametrize("name", RECORDED)
def test_statements_are_answered_as_recorded(name):
    make, command, connection, letter = CLIENTS[name]
    box = make()
    box.run(command, name, *(word for word in connection if word not in ("-d", "shop")), letter, "create database shop")
    for options, text, typed, answer in RECORDED[name]:
        order = (name, *connection, *options, *(() if typed else (letter, text)))
        code, said = box.run(command, *order, stdin=text if typed else "")
        if answer is not None:  # two streams, whose lines come in any order
            assert (code, sorted(said.splitlines())) == (answer[0], sorted(answer[1].splitlines())), text
