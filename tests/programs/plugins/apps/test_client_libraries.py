"""Packages of Python and JavaScript with which scripts in Pods reach databases, the API server and Prometheus."""

import json
import shlex

import pytest

from k8slab import Lab
from k8slab.programs.plugins.apps.python.interpreter import python
from k8slab.programs.plugins.apps.python.packages import pip
from k8slab.programs.plugins.apps.python.pypi.fastapi import uvicorn
from k8slab.programs.plugins.apps.sql.driver import filled, literal
from k8slab.programs.runtime.exchange import HTTPRequest, Site
from tests.programs.runtime.sandbox import WALL, Sandbox

SERVERS = """
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: all}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
subjects: [{kind: ServiceAccount, name: default, namespace: default}]
---
apiVersion: v1
kind: Pod
metadata: {name: db}
spec:
  containers:
  - {name: pg, image: "postgres:16", env: [{name: POSTGRES_PASSWORD, value: secret}]}
  - name: my
    image: mysql:8.4
    env: [{name: MYSQL_ROOT_PASSWORD, value: secret}, {name: MYSQL_DATABASE, value: shop}]
  - {name: mongo, image: "mongo:7"}
  - {name: redis, image: "redis:7"}
  - {name: node, image: "node:20", command: [sh, -c, "npm install pg mysql2 redis mongodb axios; sleep 9999"]}
  - {name: py, image: "python:3.12", command: [sh, -c, "pip install psycopg2 pymysql pymongo kubernetes; sleep 9999"]}
"""
TABLE = "cur.execute('create table t (id serial primary key, name varchar(9), price decimal(5,2), ok boolean)')\n"
ROWS = (
    "cur.executemany('insert into t (name, price, ok) values (%s, %s, %s)', "
    '[("it\'s", 1.5, True), (None, None, False)])\ndb.commit()\n'
    "cur.execute('select id, name, price, ok from t where id < %s order by id', (9,))\n"
    "print(cur.rowcount, cur.fetchone(), cur.fetchall())\ntry:\n    cur.execute('select * from nope')\n"
    "except Exception as e:\n    print(type(e).__name__, str(e).split('\\n')[0])"
)


@pytest.fixture(scope="module")
def lab():
    lab = Lab()
    lab.apply(SERVERS)
    assert lab.run_until_ready("2m")
    lab.run("10s")
    return lab


@pytest.mark.parametrize(
    ("script", "said"),
    (
        (
            "import psycopg2\ndb = psycopg2.connect(host='localhost', dbname='postgres', user='postgres', "
            f"password='secret')\ncur = db.cursor()\n{TABLE}{ROWS}",
            "2 (1, \"it's\", Decimal('1.50'), True) [(2, None, None, False)]\n"
            'ProgrammingError relation "nope" does not exist\n',
        ),
        (
            "import pymysql\ndb = pymysql.connect(host='127.0.0.1', user='root', password='secret', database='shop')\n"
            f"cur = db.cursor()\n{TABLE}{ROWS}",
            "2 (1, \"it's\", Decimal('1.50'), 1) [(2, None, None, 0)]\n"
            "ProgrammingError (1146, \"Table 'shop.nope' doesn't exist\")\n",
        ),
        (
            "import psycopg2\ntry:\n    psycopg2.connect('postgresql://ann:x@localhost:1/shop')\n"
            "except psycopg2.OperationalError as e:\n    print(e, end='')",
            'connection to server at "localhost" (127.0.0.1), port 1 failed: Connection refused\n'
            "\tIs the server running on that host and accepting TCP/IP connections?\n",
        ),
        (
            "from pymongo import MongoClient\ndb = MongoClient('mongodb://localhost:27017/').shop\n"
            "db.hats.insert_many([{'name': 'bowler', 'n': 2}, {'name': 'cap', 'n': 5}])\n"
            "print([hat['name'] for hat in db.hats.find({'n': {'$gt': 1}}).sort('n', -1)], "
            "db.hats.count_documents({}))\n"
            "print(db.list_collection_names(), db.hats.create_index([('name', 1), ('n', -1)], unique=True))\n"
            "try:\n    db.hats.insert_one({'name': 'cap', 'n': 5})\nexcept Exception as e:\n    print(str(e)[:6])",
            "['cap', 'bowler'] 2\n['hats'] name_1_n_-1\nE11000\n",
        ),
        (
            "from kubernetes import client, config\nconfig.load_incluster_config()\nv1 = client.CoreV1Api()\n"
            "v1.create_namespaced_config_map('default', client.V1ConfigMap(metadata=client.V1ObjectMeta(name='made'), "
            "data={'a': 'b'}))\nprint(v1.read_namespaced_config_map('made', 'default').data)\n"
            "for pod in v1.list_namespaced_pod('default').items:\n    print(pod.metadata.name, pod.status.phase, "
            "pod.spec.containers[0].image, pod.metadata.owner_references)\n"
            "try:\n    v1.list_node()\nexcept client.ApiException as e:\n    print(e.status, e.reason)",
            "{'a': 'b'}\ndb Running postgres:16 None\n403 Forbidden\n",
        ),
    ),
)
def test_scripts_reach_servers(lab, script, said):
    result = lab.kubectl(f"exec db -c py -- python -c {shlex.quote(script)}", echo=False)
    assert str(result.stdout) == said


APP = """
from fastapi import FastAPI, HTTPException
from pydantic import BaseModel
from prometheus_client import Counter, generate_latest, start_http_server
app, hats = FastAPI(), {}
SOLD = Counter("sold_total", "Hats sold", ["kind"])
class Hat(BaseModel):
    name: str
    price: float = 1
@app.get("/hats/{number}")
async def one(number: int, q: str | None = None):
    if number not in hats:
        raise HTTPException(404, "No such hat")
    return {"hat": hats[number], "q": q}
@app.post("/hats/{number}", status_code=201)
def sell(number: int, hat: Hat):
    hats[number] = hat
    SOLD.labels(kind=hat.name).inc()
    return hat
@app.get("/metrics")
def metrics():
    return generate_latest().decode().splitlines()[2]
"""


def test_an_application_with_types():
    box = Sandbox({"/main.py": APP, "/var/lib/dpkg/installed/": ""})
    assert box.run(pip, "pip", "install", "-q", "fastapi", "uvicorn", "prometheus-client") == (0, "")
    code, said = box.run(uvicorn, "uvicorn", "main:app", "--host", "0.0.0.0", "--port", "80")
    assert code is None and said.endswith("INFO:     Uvicorn running on http://0.0.0.0:80 (Press CTRL+C to quit)\n")

    def ask(method, path, body=""):
        found = box.served.server.answer(HTTPRequest(path, method, body=body), Site(box.env, box.files, WALL, WALL))
        box.keep(found.files)
        return found.status, json.loads(found.body)

    assert ask("GET", "/hats/1") == (404, {"detail": "No such hat"})
    assert ask("POST", "/hats/1", '{"name": "cap", "price": 2}') == (201, {"name": "cap", "price": 2.0})
    assert ask("GET", "/hats/1?q=x") == (200, {"hat": {"name": "cap", "price": 2.0}, "q": "x"})
    assert ask("GET", "/metrics") == (200, 'sold_total{kind="cap"} 1.0')
    assert ask("POST", "/hats/2", "{}")[1]["detail"][0]["msg"] == "Field required"
    assert ask("GET", "/hats/x")[0] == 422 and ask("DELETE", "/hats/1")[0] == 405


@pytest.mark.parametrize(
    ("script", "said"),
    (
        (
            "const {Pool} = require('pg'); const p = new Pool({host: 'localhost', user: 'postgres', password: "
            "'secret'});"
            "(async () => { await p.query('create table n (id serial, name text, cost numeric, ok boolean)');"
            "const r = await p.query('insert into n (name, cost, ok) values ($1, $2, $3) returning *', [\"it's\", 2.5, "
            "true]); console.log(r.rowCount, r.rows); console.log((await p.query('select count(*) from n')).rows[0]);"
            "try { await p.query('select * from nope') } catch (e) { console.log(e.code, e.message) } })()",
            "1 [ { id: 1, name: \"it's\", cost: '2.5', ok: true } ]\n{ count: '1' }\n"
            '42P01 relation "nope" does not exist\n',
        ),
        (
            "const m = require('mysql2').createConnection({host: '127.0.0.1', user: 'root', password: 'secret', "
            "database: "
            "'shop'}); m.query('create table n (id int auto_increment primary key, name text)', () => m.query("
            "'insert into n (name) values (?)', ['a'], (e, r) => { console.log(r.insertId, r.affectedRows); "
            "m.query('select * from n', (e, rows) => console.log(rows)) }))",
            "1 1\n[ { id: 1, name: 'a' } ]\n",
        ),
        (
            "const c = require('redis').createClient({url: 'redis://localhost:6379'}); (async () => { await "
            "c.connect(); "
            "await c.set('a', 5); console.log(await c.incr('a'), await c.get('a')); await c.quit() })()",
            "6 6\n",
        ),
        (
            "const {MongoClient} = require('mongodb'); (async () => { const c = new "
            "MongoClient('mongodb://localhost'); "
            "await c.connect(); const hats = c.db('n').collection('hats'); await hats.insertOne({name: 'cap', n: 2}); "
            "console.log((await hats.find({n: 2}).toArray()).map(h => h.name), await hats.countDocuments()) })()",
            "[ 'cap' ] 1\n",
        ),
        ("require('axios').get('http://localhost:1').catch(e => console.log(e.code))", "ECONNREFUSED\n"),
    ),
)
def test_scripts_in_javascript_reach_them_too(lab, script, said):
    assert str(lab.kubectl(f"exec db -c node -- node -e {shlex.quote(script)}", echo=False).stdout) == said


def test_a_field_that_only_the_real_axios_has_is_refused(lab):
    script = "require('axios').get('http://localhost:8080').then(r => console.log(r.status, r.request.res))"
    server = "require('http').createServer((q, s) => s.end('a')).listen(8080)"
    line = shlex.quote(f"node -e {shlex.quote(server)} & sleep 1; node -e {shlex.quote(script)}; kill %1")
    assert "response.request" in lab.kubectl(f"exec db -c node -- sh -c {line}", echo=False).stderr


def test_values_are_put_into_statements_as_each_driver_has_them():
    assert literal("it's") == "'it''s'" and literal([1, "a"]) == "1, 'a'" and literal(True) == "true"
    assert filled("select $2, $1", [1, "a"]) == "select 'a', 1"
    assert filled("x = %s and y like '%s' and z = ?", (2, None)) == "x = 2 and y like '%s' and z = NULL"
    assert filled("x = :id::int and y = %(name)s", {"id": 3, "name": "n"}) == "x = 3::int and y = 'n'"


@pytest.mark.parametrize(
    ("package", "script", "said"),
    (
        ("pymysql", "pymysql.connect(host='nowhere')", "pymysql.err.OperationalError: (2003, "),
        (
            "pymongo",
            "pymongo.MongoClient('nowhere').a.b.find_one()",
            "pymongo.errors.ServerSelectionTimeoutError: nowh",
        ),
    ),
)
def test_tracebacks_name_the_drivers(package, script, said):
    box = Sandbox()
    box.run(pip, "pip", "install", "-q", package)
    code, output = box.run(python, "python", "-c", f"import {package}; {script}")
    assert code == 1 and output.splitlines()[-1].startswith(said)
